package session

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// pressed runs commands. Those that begin with * come from keys.
func pressed(t *testing.T, lines string) *Session {
	t.Helper()
	s := newSession(t)
	for line := range strings.SplitSeq(lines, "; ") {
		var options []Option
		if line[0] == '*' {
			line, options = line[1:], []Option{ByKey}
		}
		if _, err := s.Do(line, options...); err != nil {
			t.Fatal(line, err)
		}
	}
	return s
}

// ledByThree elects n3 with the default seed, and other nodes with other seeds.
const ledByThree = "cluster; until leader != 0; settle; "

func TestAKeyKeepsItsMeaningInOtherRuns(t *testing.T) {
	t.Parallel()
	for lines, want := range map[string]string{
		ledByThree + "*crash 3":                                                                         "leader == 0",
		ledByThree + "crash 3":                                                                          "!node(3).up",
		ledByThree + "*crash 1; *crash 2":                                                               "leader != 0 && count(1..5, !node(#).up) == 2",
		ledByThree + "*crash 3; *crash 1; *restart 3":                                                   "count(1..5, !node(#).up) == 1",
		ledByThree + "*crash 3; run 25; *restart 3":                                                     "all(1..5, node(#).up)",
		ledByThree + "crash leader; run 25; restart crashed-node":                                       "all(1..5, node(#).up)",
		ledByThree + "*add 4 learner; run 9":                                                            "node(6).up",
		ledByThree + "*cut 3->1; *cut 3->2; run 3; *mend 3->1; *mend 3->2; put x 1; run 9":              `all(1..5, node(#).kv["x"] == "1")`,
		ledByThree + "*clock 1 200%; *clock 2 200%; crash leader; run 40; *clock 1 100%; *clock 2 100%": "all(1..5, node(#).clockSkew == 0)",
		"cluster; run 15 settled; *crash 3":                                                             "leader == 0 && term > 1",
		"cluster; next 14; put x 1; next 6":                                                             `node(leader).kv["x"] == "1"`,
		ledByThree + "*crash 3; step 90":                                                                "leader != 0",
	} {
		s, file := pressed(t, lines), command.Quote(t.TempDir()+"/a.raft")
		mustDo(t, s, "save "+file)
		mustDo(t, s, "load "+file)
		for seed := range labtest.Size(3, 12) {
			mustDo(t, s, "branch a")
			// The second run repeats the first one, and not the original.
			for _, rerun := range []string{fmt.Sprint("rerun nodes=5 seed=", seed), "rerun election=20 delay=1"} {
				output := mustDo(t, s, rerun)
				if _, err := s.Do("expect " + want); err != nil || strings.Contains(output, "stops") {
					t.Fatalf("%s; %s (seed %d): %v\n%s", lines, rerun, seed, err, output)
				}
			}
			mustDo(t, s, "fork") // it fails unless the commands of the new branch make its steps
		}
	}
}

func TestAKeyOnACandidateWaitsForACandidate(t *testing.T) {
	t.Parallel()
	for _, steps := range []string{"next 4", "run 9 settled; next 1"} {
		s := pressed(t, "cluster seed=1; "+steps+"; *crash 3; run 30 settled")
		mustDo(t, s, "fork original")
		for seed := range labtest.Size(3, 12) {
			mustDo(t, s, "branch original")
			for _, rerun := range []string{fmt.Sprint("rerun seed=", 2+seed), "rerun prevote=true nodes=5"} {
				output, lab := mustDo(t, s, rerun), s.Lab()
				at, crash := lab.Kept().Last(lab.Len()-1, func(_ int, e *view.Event) bool { return e.Kind == view.Crashed })
				if crash == nil || lab.Step(at-1).View.Node(crash.Node).Role != view.Candidate || lab.Step(at).Term() > 2 {
					t.Fatalf("%s; %s has crashed no candidate of the first election:\n%s", steps, rerun, output)
				}
			}
			mustDo(t, s, "fork") // it fails unless the commands of the new branch make its steps
		}
	}
}

func TestARunWithoutACandidateSaysSo(t *testing.T) {
	t.Parallel()
	s := pressed(t, "cluster; settle; campaign 1; settle; isolate 3; run 25 settled; *crash 3")
	if got := strings.Join(strings.Fields(mustDo(t, s, "rerun nodes=3 index=1 learners=3")), " "); !strings.Contains(got, "n3 was a candidate, but no node became one") {
		t.Errorf("the rerun prints %s", got)
	}
}

func TestAKeyMakesTheStepsAndTheLineOfItsCommand(t *testing.T) {
	t.Parallel()
	key, typed := pressed(t, ledByThree+"*crash 3; run 3"), pressed(t, ledByThree+"crash 3; run 3")
	sameRun(t, key.current, typed.current)
	if got, want := key.current.commands(), typed.current.commands()+"# line 4: by key\n"; got != want {
		t.Errorf("the session is saved as\n%s\nwant\n%s", got, want)
	}
}

func TestCrashedNodeIsTheNodeThatIsDown(t *testing.T) {
	t.Parallel()
	s := scripted(t, withLeader+"; crash leader")
	mustFail(t, s, "restart leader", "restart: leader means a node that is up; write crashed-node for one that is down")
	mustDo(t, s, "restart crashed-node")
	mustFail(t, s, "restart crashed-node", "restart: no node is down at this step")
	scripted(t, "cluster names=a,follower,crashed-node; crash crashed-node; crash follower; restart follower; expect !node(3).up")
	if c, err := command.Parse("Restart crashed"); err == nil {
		t.Errorf("a sentence reads as %v", c)
	}
}

func TestACaveatStandsAboveTheFigures(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ script, changes, want string }{
		{ledByThree + "crash leader; restart 3", "", "write crashed-node"},
		{ledByThree + "crash leader; crash follower; restart crashed-node", "", "several nodes are down"},
		{ledByThree + "crash leader; run 14", "election=50", "≥ means at least"},
		{ledByThree + "put x 1; next 2; *crash 3", "", "in the middle of some work"},
		{ledByThree + "*partition 1,2 | 3", "nodes=5", "another number of nodes"},
		{"cluster; settle; campaign 1; ready 1; *drop #1", "", "another message"},
		{withLeader + "; slow-disk 1 20", "", "etcd's leader sends before it saves"},
	} {
		for _, line := range []string{"seeds 2 ", "rerun "} {
			got := strings.Join(strings.Fields(mustDo(t, pressed(t, c.script), line+c.changes)), " ")
			if !strings.Contains(got[:strings.LastIndex(got, "ticks of the run")], c.want) {
				t.Errorf("%s; %s prints %s, want %s", c.script, line, got, c.want)
			}
		}
	}
}

func TestARunThatElectsNobodyIsTheWorst(t *testing.T) {
	t.Parallel()
	for _, script := range []string{"cluster; until leader != 0 within 20; run 5", "cluster; run 20; crash leader"} {
		output, _ := scripted(t, script).Do("seeds 20")
		got := output.(*Seeds)
		if text := got.String(); got.OpenWorst != "rerun seed=20" || strings.Contains(text, "leave out") || !strings.Contains(text, "≥20") {
			t.Errorf("%s gives\n%s", script, text)
		} else if !strings.Contains(text, "1 of the runs never had a leader") {
			t.Errorf("%s does not count the run without a leader:\n%s", script, text)
		}
	}
}

func TestALoopAndARuleTakeARole(t *testing.T) {
	t.Parallel()
	s := scripted(t, withLeader+"; loop follower save-wal send as-code; violate no-fsync on leader")
	if got, want := strings.Join(setupFor(s.current.behaviour()), "; "), "settle; loop 2 save-wal send as-code; violate no-fsync on 1"; got != want {
		t.Errorf("explore begins with %q, want %q", got, want)
	}
	s = scripted(t, "cluster; until leader != 0; first 1 violate no-fsync on leader")
	for seed := range 4 {
		mustDo(t, s, fmt.Sprint("rerun seed=", seed))
		mustDo(t, s, `expect "no-fsync" in node(leader).broken`)
	}
	mustFail(t, newSession(t), "loop leader send", `loop: no node leads at this step; "until leader != 0" waits for one`)
}
