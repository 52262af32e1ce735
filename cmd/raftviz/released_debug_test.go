//go:build linux

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// From 0.8.0 on, a release has stepped its own small node: see testdata/released/record-debug. If the steps or the state
// differ from a saved session, raftviz says so on stderr. From 0.17.0 on, lines.raft has crashes before a line.
func TestReleasedSessionsOfAProgramKeepTheirSteps(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	sessions, _ := filepath.Glob("testdata/released/*/debug/*.raft")
	if len(sessions) < 2 {
		t.Fatalf("sessions are missing: %v", sessions)
	}
	sample := labtest.Sample(sessions, 8)
	for _, session := range sessions {
		if !slices.Contains(sample, session) && !strings.Contains(session, newestRelease) {
			continue
		}
		dir := t.TempDir()
		if output, err := exec.Command("tar", "-C", dir, "-xzf", filepath.Dir(session)+"/program.tar.gz").CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, output)
		}
		run, complaints := exec.Command("raftviz", "debug", "--run", session, dir+"/stepped", "--", "--snapshot", "5"), new(strings.Builder)
		run.Stderr = complaints
		output, err := run.Output()
		steps := submatches(`end: (\d+) steps`, releasedText(t, ".", session))[0][1]
		if err != nil || complaints.Len() > 0 || submatches(`\nsteps +`+steps+` `, string(output)) == nil {
			t.Errorf("%s does not make its %s steps: %v\n%s%s", session, steps, err, output, complaints)
		}
	}
}

// From 0.9.0 on, a release has searched a program with a bug: see testdata/released/record-explore.
func TestReleasedFindingsStillShowTheirBug(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	findings, _ := filepath.Glob("testdata/released/*/explore/*.raft")
	if len(findings) == 0 {
		t.Fatal("the findings are missing")
	}
	for _, finding := range labtest.Sample(findings, 8) {
		dir := t.TempDir()
		if output, err := exec.Command("tar", "-C", dir, "-xzf", filepath.Dir(finding)+"/program.tar.gz").CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, output)
		}
		run := exec.Command("raftviz", "debug", "--run", finding, dir+"/faulty", "--", "--snapshot", "5")
		output, _ := run.CombinedOutput()
		released := releasedText(t, ".", strings.TrimSuffix(finding, ".raft")+".txt")
		for _, pattern := range []string{`\nsteps +\d+ `, `[a-z-]+ is violated`} {
			if want := submatches(pattern, released)[0][0]; run.ProcessState.ExitCode() != 1 || !strings.Contains(string(output), want) {
				t.Errorf("%s does not fail with %q:\n%s", finding, want, output)
			}
		}
	}
}

// The program is the small node of 0.9.0, but GET /log/KEY goes through the log, and with --forget it ignores snapshots. Each
// release has saved its session itself. They have repeated the GETs of "compare" in different ways.
func TestReleasedComparisonsThroughTheLogKeepTheirSteps(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	const folder = "testdata/released/compare/"
	dir := t.TempDir()
	if output, err := exec.Command("tar", "-C", dir, "-xzf", folder+"program.tar.gz").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	fixSizeOfRequestIDs(t, dir+"/var/wait.go")
	for _, release := range []string{"037236a7", "d031c00f"} {
		run := exec.Command("raftviz", "debug", "--quiet", "--run", folder+release+".raft", dir+"/var", "--", "--snapshot", "10", "--forget")
		if output, err := run.CombinedOutput(); err != nil || len(output) > 0 {
			t.Errorf("%s: %v\n%s", release, err, output)
		}
	}
}

// fixSizeOfRequestIDs sets the highest bit of a small node's random IDs. gob encodes one in 256 of them a byte shorter, and
// the state of a session covers the size of each entry that is no put.
func fixSizeOfRequestIDs(t *testing.T, file string) {
	source := strings.Replace(releasedText(t, "/", file), "rand.Uint64()", "rand.Uint64() | 1<<63", 1)
	if err := os.WriteFile(file, []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
}
