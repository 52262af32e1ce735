package copies

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

// plan runs the commands, which semicolons separate, and returns the output of "plan".
func plan(t *testing.T, s *session.Session, commands string) string {
	t.Helper()
	do(t, s, "", labtest.Lines(commands)...)
	output, err := s.Do("plan")
	if err != nil {
		t.Fatal(err)
	}
	return s.View().Names.Printer().Say(output)
}

func TestThePlanSaysWhetherTheRepairWorks(t *testing.T) {
	dir := backup(t, "stalled-leader-with-data")
	before := state(t, dir)
	const down = "stop gamma; run 40;"
	cases := map[string]string{
		down + "remove gamma; run 5; add 4; run 20":         "it works",
		down + "remove gamma; run 5; add 4; run 20; goto 1": "there is no leader yet",
		down + "remove gamma; run 5; add 4":                 "does not know",
		down + "stop beta; run 40":                          "it fails: no majority",
		down + "add 4":                                      "unhealthy cluster",
		down + "remove beta":                                "unhealthy cluster",
		down + "wipe gamma; restart gamma; run 20":          "needs a restart of all members",
		down: "gamma is a member, and does not run",
		"run 40; add 4 learner; run 5; add 5 learner":                "only one learner",
		"run 40; change +4 +5; run 20":                               "has no step in production",
		"stop alpha; stop beta; stop gamma; wipe beta; restart beta": "only if it reaches a member",
		// In production, another member can have been the leader.
		"run 40; stop beta; wipe beta; run 40; restart beta; run 20": "does not know whether it works: beta has lost entries",
	}
	for _, commands := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 4) {
		want := cases[commands]
		s, _ := lab(t, dir)
		if text := strings.ReplaceAll(plan(t, s, commands), "\n#", ""); !strings.Contains(text, want) {
			t.Errorf("after %s, the plan lacks %q:\n%.300s", commands, want, text)
		}
	}
	if state(t, dir) != before {
		t.Error("the directories have changed")
	}
}

func TestTheVersionAndTheStrictCheckAreSettings(t *testing.T) {
	e := read(t, backup(t, "stalled-leader-with-data"))
	e.Lines = nil
	for _, m := range e.Members {
		m.Data.Etcd.Minor = 4
	}
	l, err := Start(e, 1, State{NoStrictCheck: true})
	if err != nil {
		t.Fatal(err)
	}
	s := session.Copied(l, nil)
	defer s.Close()
	text := plan(t, s, "stop gamma; run 60; add 4; run 20; expect node(4).commit > 0")
	if l.Settings().PreVote || !strings.Contains(text, "--strict-reconfig-check=false") {
		t.Errorf("pre-vote is %t, and the plan is\n%s", l.Settings().PreVote, text)
	}
}

func TestASnapshotOfTheDatabaseHasNoValues(t *testing.T) {
	s, _ := lab(t, backup(t, "stalled-leader-with-data"))
	do(t, s, "", "run 40", "add 4", "run 20", `expect node(4).kv["after"] == "(5 bytes)"`)
}

// The shell gets functions in place of all programs. They print their arguments.
func TestNamesAndURLsAreOnlyDataForTheShell(t *testing.T) {
	sh, err := exec.LookPath("sh")
	if err != nil {
		t.Skip(err)
	}
	for _, name := range labtest.Sample([]string{"a'; : >made; '", "$(: >made)`: >made`", "a\n: >made\n\x1b[2J", `-a "b\`, "#*", strings.Repeat("x", 70) + " ; : >made"}, 3) {
		e := read(t, backup(t, "stalled-leader-with-data"))
		gamma := e.Members[2]
		gamma.Name = name
		for _, m := range e.Members {
			described := m.Data.Etcd.Members[gamma.ID]
			described.Name, described.PeerURLs, described.ClientURLs = name, []string{name}, []string{name}
			m.Data.Etcd.Members[gamma.ID] = described
		}
		l, err := Start(e, 1, State{})
		if err != nil {
			t.Fatal(err)
		}
		s := session.Copied(l, nil)
		text := plan(t, s, fmt.Sprintf("stop %d; run 40; remove %[1]d; run 5; add 4 learner; run 20; promote 4; run 5", gamma.ID))
		s.Close()
		const stubs = `for p in etcd etcdctl sleep mktemp cp mv ls grep cut flock; do eval "$p() { printf '<%s>' \"\$@\"; }"; done` + "\n"
		cmd := exec.Command(sh, "-c", stubs+text+"wait")
		cmd.Dir = t.TempDir()
		cmd.Env = []string{"PATH=" + cmd.Dir, "DATA_DIR=data", "BACKUP=backup", "STOP=:", "FLAGS=-f"}
		output, err := cmd.CombinedOutput()
		made, _ := os.ReadDir(cmd.Dir)
		want := "<--name=" + strings.NewReplacer("\n", `\n`, "\x1b", `\x1b`).Replace(name) + ">"
		if err != nil || len(made) > 0 || !bytes.Contains(output, []byte(want)) || strings.Contains(text, "\x1b") {
			t.Errorf("with the name %q, the shell made %v (%v):\n%s", name, made, err, output)
		}
	}
}

func TestAForcedClusterIsRestartedWithoutTheFlag(t *testing.T) {
	s, _ := lab(t, backup(t, "stalled-leader-with-data"))
	text := plan(t, s, "stop alpha; stop beta; stop gamma; restart alpha alone; run 30")
	starts := strings.Split(text, "  etcd ${FLAGS")[1:]
	if len(starts) != 2 || !strings.Contains(starts[0], "--force-new-cluster &") || strings.Contains(starts[1], "--force-new-cluster") {
		t.Errorf("want a start with the flag, and then one without it:\n%s", text)
	}
}
