package transcript

import (
	"bytes"
	"context"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
)

var update = flag.Bool("update", false, "rewrite the golden files")

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// scripts returns the paths of the files in cluster/testdata/scripts, and of the script of each rule with
// and without the violation.
func scripts(t *testing.T) []string {
	t.Helper()
	paths, err := filepath.Glob("../testdata/scripts/*.raft")
	if err != nil || len(paths) == 0 {
		t.Fatalf("no scripts: %v", err)
	}
	for _, r := range rule.All() {
		paths = append(paths, ruleScript(r), obeying(t, ruleScript(r)))
	}
	return paths
}

// output runs a script and returns its output in a format. The script must succeed.
func output(t *testing.T, path string, f Format) []byte {
	t.Helper()
	s, err := script.Open(path, nil)
	if err != nil {
		t.Error(err)
		return nil
	}
	on := session.New("")
	defer on.Close()
	var out bytes.Buffer
	if err := Run(context.Background(), s, on, &out, f); err != nil {
		t.Error(err)
	}
	return out.Bytes()
}

// TestRunsOfAScriptWriteTheSameBytes runs each script several times, while other scripts run.
func TestRunsOfAScriptWriteTheSameBytes(t *testing.T) {
	for _, path := range labtest.Sample(scripts(t), 16) {
		t.Run(filepath.Base(path), func(t *testing.T) {
			t.Parallel()
			want := output(t, path, JSON)
			for range labtest.Rounds(1) {
				if got := output(t, path, JSON); !bytes.Equal(got, want) {
					t.Fatalf("a run differs from the first: %s", difference(got, want))
				}
			}
		})
	}
}

// difference returns the first line that differs, in both versions.
func difference(got, want []byte) string {
	a, b := bytes.Split(got, []byte("\n")), bytes.Split(want, []byte("\n"))
	for i := range min(len(a), len(b)) {
		if !bytes.Equal(a[i], b[i]) {
			return string(a[i]) + "\nwant\n" + string(b[i])
		}
	}
	return "one output is longer"
}

func TestLinesOfATraceFitTheWidth(t *testing.T) {
	for _, path := range labtest.Sample(scripts(t), 16) {
		t.Run(filepath.Base(path), func(t *testing.T) {
			t.Parallel()
			for line := range strings.SplitSeq(string(output(t, path, Trace)), "\n") {
				if w := ansi.StringWidth(line); w > width {
					t.Errorf("the line has %d columns, want at most %d: %s", w, width, line)
				}
			}
		})
	}
}

func TestOutputMatchesItsGoldenFile(t *testing.T) {
	for golden, f := range map[string]Format{"testdata/election.trace": Trace, "testdata/election.commands": plain} {
		got := output(t, "testdata/election.raft", f)
		if *update {
			if err := os.WriteFile(golden, got, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		want, err := os.ReadFile(golden)
		if err != nil || !bytes.Equal(got, want) {
			t.Errorf("the output differs from %s; if the change is right, renew the file with: go test ./cluster/transcript -run TestOutputMatchesItsGoldenFile -update (%v)\n%s", golden, err, got)
		}
	}
}
