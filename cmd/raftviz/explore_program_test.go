//go:build linux

package main

import (
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// runIn runs raftviz in a folder, and requires an exit status.
func runIn(t *testing.T, dir string, status int, args ...string) (stdout, stderr string) {
	t.Helper()
	cmd, complaints := exec.Command("raftviz", args...), new(strings.Builder)
	cmd.Dir, cmd.Stderr = dir, complaints
	output, _ := cmd.Output()
	if cmd.ProcessState.ExitCode() != status {
		t.Fatalf("%v: %v, want status %d: %s%s", args, cmd.ProcessState, status, output, complaints)
	}
	return string(output), complaints.String()
}

// drawFinding returns a picture of the paragraph of a finding.
func drawFinding(paragraph string) string {
	lines := strings.Split(paragraph, "\n")
	g := grid.New(textColumns+2, len(lines)+2)
	for y, line := range lines {
		style := paint.Text
		if y == 0 {
			style = paint.Bad
		} else if y == len(lines)-1 {
			style = paint.Key
		}
		g.Canvas().Text(1, y+1, style, line)
	}
	theme, _ := paint.Named(paint.Auto)
	return g.SVG(theme.Look(true))
}

// TestThePictureOfABugInRaftexampleIsFresh also requires the other bug, and that both scripts fail.
func TestThePictureOfABugInRaftexampleIsFresh(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := t.TempDir()
	output, text := runIn(t, dir, 1, "explore", "--json", "--workers", "1", "--seeds", "5", "raftexample")
	var s summary
	if err := json.Unmarshal([]byte(output), &s); err != nil || len(s.Findings) != 2 {
		t.Fatalf("%v: %s", err, text)
	}
	for i, want := range []string{"is out of range", "has no peer n4"} {
		f := s.Findings[i]
		if !strings.Contains(f.Text, want) || f.Commands > 15 || f.Repeated != f.Replays {
			t.Errorf("the finding is %+v, want %q", f, want)
		}
		runIn(t, dir, 1, "debug", "--quiet", "--run", f.Script, "raftexample")
	}

	const picture = "../../docs/pictures/explore.svg"
	want := drawFinding(strings.Split(text, "\n\n")[1])
	if *update {
		if err := os.WriteFile(picture, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile(picture); string(got) != want {
		t.Errorf("%s differs from the output; renew it with: make pictures (%v)\n%s", picture, err, text)
	}
}

func TestAnInterruptedSearchKeepsItsFindingAndLeavesNothing(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir, out := programWithChild(t), filepath.Join(t.TempDir(), "bug.raft")
	store, err := os.ReadFile(dir + "/store.go")
	if err != nil {
		t.Fatal(err)
	}
	const set = "s.values[c.Key] = c.Val"
	wrong := strings.Replace(string(store), set, set+`; if c.Val == "mine" { s.values[c.Key] = fmt.Sprint(*id) }`, 1)
	if err := os.WriteFile(dir+"/store.go", []byte(wrong), 0o600); err != nil {
		t.Fatal(err)
	}
	c := startChild(t, "", "explore", "--time", "1h", "--out", out, "--request", "PUT /k mine", dir, "--", "--snapshot", "20")
	for !strings.Contains(c.line(t), "raftviz debug --run") {
	}
	if err := c.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	rest, _ := io.ReadAll(c.stdout)
	if _ = c.Wait(); c.ProcessState.ExitCode() != 1 || !strings.Contains(string(rest), "interrupted") {
		t.Errorf("%v: %s%s", c.ProcessState, rest, &c.stderr)
	}
	if script, err := os.ReadFile(out); !strings.Contains(string(script), "http PUT /k mine") {
		t.Errorf("the script is %q: %v", script, err)
	}
	awaitProcesses(t, c.tmp, 0)
	checkEmpty(t, c.tmp)
}

func TestACommandLineStaysOneLine(t *testing.T) {
	if got, want := shellLine([]string{"a b", "it's\n\\"}), `'a b' $'it\'s\n\\'`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
