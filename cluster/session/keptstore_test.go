package session

import (
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

const (
	// withPut has the put 2/5, which each node has applied. Its commit is only in the buffers of the WALs.
	withPut = "; settle; campaign 1; settle; put n 7; settle; "
	// savedNotApplied stops n2 after it has saved the commit of the put 2/6, and before it has applied it.
	savedNotApplied = withPut + "put m 1; ready 1; settle 2,3; settle 1; deliver ->2; stage 2; stop 2; "
)

var eachRaft = []string{"cluster", "cluster raft=3.7", "cluster raft=3.7 async=true"}

// sinceStart returns the events of a kind that a node has had since its last start.
func sinceStart(s *Session, id view.NodeID, kind view.EventKind) (events []view.Event) {
	s.Lab().Kept().Last(s.Lab().Len()-1, func(_ int, e *view.Event) bool {
		if e.Node == id && e.Kind == kind {
			events = append(events, *e)
		}
		return e.Node == id && e.Kind == view.Started
	})
	return events
}

func flatOutput(t *testing.T, s *Session, line string) string {
	t.Helper()
	return strings.Join(strings.Fields(mustDo(t, s, line)), " ")
}

func TestAKeptStoreAppliesNoEntryTwice(t *testing.T) {
	t.Parallel()
	for _, cluster := range eachRaft {
		for _, c := range []struct {
			script  string
			skipped int32
		}{
			{"stop 2; restart 2 applied=store", 0},
			{"stop 2; restart 2 applied=0", 5},
			{"stop 2; restart 2 applied=3", 2},
			{"stop 2; restart 2 slowly applied=0; ready 2", 5},
			{"add 4; settle; stop 2; restart 2 applied=0", 6},
			{"change +4 -3 explicit; settle; leave-joint; settle; stop 2; restart 2 applied=0", 7},
		} {
			s := scripted(t, cluster+withPut+c.script+`; expect node(2).kv.n == "7" && node(2).voters == node(1).voters; put m 1; run 3`)
			mustDo(t, s, `expect node(2).kv.m == "1" && len(violations) == 0`)
			var skipped int32
			for _, e := range sinceStart(s, 2, view.SkippedApplied) {
				skipped += e.Count
			}
			applied, changes := len(sinceStart(s, 2, view.Applied)), len(sinceStart(s, 2, view.ConfigChanged))
			if breaches := s.Lab().History.Breaches(s.Lab().Len() - 1); skipped != c.skipped || applied != 1 || changes != 0 || len(breaches) > 0 {
				t.Errorf("%s; %s: %d skipped, %d puts, %d changes, breaches %v; want %d, 1, 0 and none", cluster, c.script, skipped, applied, changes, breaches, c.skipped)
			}
		}
	}
}

func TestSkippedChangesAreNoBreachOfAnApplyThread(t *testing.T) {
	t.Parallel()
	s := scripted(t, "cluster raft=3.7 async=true"+withPut+"stall 2 9 lane=apply; put m 1; settle; stop 2; restart 2 applied=0; settle; expect node(2).applied == 6")
	if breaches := s.Lab().History.Breaches(s.Lab().Len() - 1); len(breaches) > 0 {
		t.Errorf("the run has the breach %v", breaches[0].Text)
	}
}

func TestAnAppliedIndexAboveTheStoreSkipsEntries(t *testing.T) {
	t.Parallel()
	for _, cluster := range eachRaft[:2] {
		s := scripted(t, cluster+savedNotApplied+"expect node(2).commit == 6")
		_, err := s.Do("restart 2 applied=6")
		if want := "n2 skipped 2/6 put m=1"; err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "only the entries up to index 5") {
			t.Errorf("%s: the restart gives %v, want %s", cluster, err, want)
		}
		mustDo(t, s, "put k 1")
		mustDo(t, s, "run 3")
		mustDo(t, s, `expect node(2).kv.k == "1" && !("m" in node(2).kv)`)
		for _, c := range [][2]string{{"why 2 6", "although its store was at index 5"}, {"why 2 7", "it is applied"}, {"stop 2", ""}, {"restart 2", ""}, {"settle", ""}, {"why 2 6", "it is applied"}} {
			if got := flatOutput(t, s, c[0]); !strings.Contains(got, c[1]) {
				t.Errorf("%s; %s: want %q in %s", cluster, c[0], c[1], got)
			}
		}
	}
}

func TestALostCommitIndexMakesRaftRefuseTheStoresIndex(t *testing.T) {
	t.Parallel()
	for _, cluster := range eachRaft[:2] {
		s := scripted(t, cluster+withPut+"crash 2")
		if got := flatOutput(t, s, "restart 2 applied=store"); !strings.Contains(got, "at most 4") {
			t.Errorf("%s: the remark is %q", cluster, got)
		}
		const want = "raft: applied(5) is out of range [prevApplied(0), committed(4)]: Config.Applied is above the commit index on disk"
		if got := s.Lab().View().Node(2).Failure; got.String() != want {
			t.Errorf("%s: n2 has failed with %v", cluster, got)
		}
		mustDo(t, s, "undo")
		if got := s.Lab().View().Node(2).Failure; got != nil {
			t.Errorf("%s: after undo, n2 has the failure %v", cluster, got)
		}
		for _, remedy := range []string{"restart 2 applied=4", "restart 2 applied=0"} {
			s := scripted(t, cluster+withPut+"crash 2; restart 2 applied=store; "+remedy+"; expect node(2).applied == 5 && node(2).commit == 4; run 2; expect node(2).commit == 5")
			if again := sinceStart(s, 2, view.Applied); len(again) > 0 {
				t.Errorf("%s; %s: %v", cluster, remedy, again)
			}
		}
	}
}

func TestRaftRefusesAnAppliedIndexBelowTheSnapshot(t *testing.T) {
	t.Parallel()
	s := scripted(t, "cluster"+withPut+"snapshot 2; stop 2")
	remark := flatOutput(t, s, "restart 2 applied=3")
	if got := s.Lab().View().Node(2).Failure.String(); !strings.HasSuffix(got, "below the index of the snapshot") || strings.Contains(remark, "fsync") {
		t.Errorf("n2 has failed with %s, and the remark is %q", got, remark)
	}
}

func TestASavedSnapshotReplacesAnOlderKeptStore(t *testing.T) {
	t.Parallel()
	s := scripted(t, "cluster catchup=0"+withPut+"isolate 2; put m 1; settle; snapshot 1; heal; crash 2 at apply-snapshot; run 3; expect !node(2).up; "+
		`restart 2 applied=store; expect node(2).applied == 6 && node(2).kv.m == "1"`)
	if _, e := s.Lab().Kept().Last(s.Lab().Len()-1, func(_ int, e *view.Event) bool { return e.Kind == view.KeptStore }); !strings.Contains(e.String(), "loaded the newer snapshot 2/6") {
		t.Errorf("the event is %v", e)
	}
}

func TestOnlyANodeThatIsDownWithItsFilesKeepsItsStore(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]string{
		"crash 2; wipe 2": "restart: n2 has no store that it could keep; restart it without applied=",
		"crash 3":         "restart: n2 is up; these nodes are down: 3",
	} {
		mustFail(t, scripted(t, "cluster"+withPut+script), "restart 2 applied=0", want)
	}
	mustFail(t, scripted(t, "cluster; crash 2"), "restart 2 alone applied=0", `restart: applied= cannot be used together with "alone", index= or later=`)
}

func TestAKeptStoreSurvivesSaveAndRerun(t *testing.T) {
	t.Parallel()
	s, file := pressed(t, ledByThree+"put n 7; settle; *stop 1; *restart 1 applied=0; settle"), command.Quote(t.TempDir()+"/a.raft")
	for _, line := range []string{"save " + file, "load " + file, "rerun seed=5 raft=3.7"} {
		mustDo(t, s, line)
		if _, e := s.Lab().Kept().Last(s.Lab().Len()-1, func(_ int, e *view.Event) bool { return e.Kind == view.SkippedApplied }); e == nil || e.Count != 5 {
			t.Errorf("after %s, the last skip is %v", line, e)
		}
	}
}

func TestAGoalAgainstLostDataForbidsAKeptStore(t *testing.T) {
	t.Parallel()
	restart, _ := command.Parse("restart 2 applied=9")
	for _, limits := range []string{"without=restart-alone", "without=wipe", "without=restart-applied", "faults=0"} {
		if student, err := command.Parse("student " + limits); err != nil || command.Admit(student.Args, restart, 0) == nil {
			t.Errorf("student %s admits %v (%v)", limits, restart, err)
		}
	}
}

func TestAnswersExplainTheReplay(t *testing.T) {
	t.Parallel()
	const memory, changes = "only in memory, and Config.Applied is 0", "must call ApplyConfChange again from 1/1"
	for _, c := range []struct{ script, question, want, unwanted string }{
		{"stop 2; restart 2", "why ready 2", "up to index 5 come again: the store of n2 was " + memory, "now"},
		{"stop 2; restart 2 slowly; stage 2 5", "why ready 2", changes, "now"},
		{"snapshot 2; put m 1; settle; stop 2; restart 2", "why ready 2", memory, "ApplyConfChange"},
		{"stop 2; restart 2 applied=0", "why ready 2", "the loop must skip them", memory},
		{"crash 2; wipe 2; restart 2; campaign 3; settle", "why ready 2", "n2", "again"},
		{"stop 2; restart 2; next", "show readies 2", "entries up to 5 come again: store in memory", "?"},
		{"stop 2; restart 2 applied=3; next", "show readies 2", "entries 4 to 5 come again: store kept", "?"},
		{"stop 2; restart 2; next", "show readies 2", "n2 #1 replay after start", "?"},
		{"stop 2; restart 2; get n via 2", "why", "n2 had applied 2/5 before its restart", "leads"},
		{"stop 2; restart 2; get n via 2; settle", "why", "n1", "stale"},
		{"crash 2; restart 2; get n via 2; crash 1", "why", "n1", "stale"},
		{"stop 2; put n 8; settle; restart 2; get n via 2", "why", "n2", "before its restart"},
	} {
		got := flatOutput(t, scripted(t, "cluster"+withPut+c.script), c.question)
		if !strings.Contains(got, c.want) || strings.Contains(got, c.unwanted) {
			t.Errorf("%s; %s: want %q without %q:\n%s", c.script, c.question, c.want, c.unwanted, got)
		}
	}
}

func TestTheEntriesOfAForcedStartDoNotComeAgain(t *testing.T) {
	t.Parallel()
	s := scripted(t, "cluster"+withPut+"crash 2")
	_, _ = s.Do("restart 2 alone") // it writes another entry 2/5, which violates log-matching
	if got := flatOutput(t, s, "why ready 2"); !strings.Contains(got, "up to index 4 come again") {
		t.Errorf("the answer is %s", got)
	}
}

func TestWhyPutPrefersAQuickRestartToASlowElection(t *testing.T) {
	t.Parallel()
	s := scripted(t, "cluster nodes=4 seed=22 election=4; until leader != 0; settle; slow-disk leader 10; settle; snapshot follower; run 7 settled; "+
		"transfer 3; run 6 settled; campaign leader; crash leader; link all delay=0..2 loss=10%; stall 2 5; get x via 1; step 4; slow-disk follower 4; "+
		"read x via follower; read x via follower; settle; put y 1; stall 1 5; slow-disk follower 0; step 20")
	if got := flatOutput(t, s, "why put"); !strings.Contains(got, "n3 is down") || !strings.Contains(got, "restart 3") {
		t.Errorf("the answer is %s", got)
	}
}

func TestWhyPutNamesANodeThatIsDown(t *testing.T) {
	t.Parallel()
	for _, request := range []string{"put y 1", "read y"} {
		s := scripted(t, "cluster nodes=4"+withPut+request+" via 2; crash 1; stall 2 5")
		if got := flatOutput(t, s, "why "+strings.Fields(request)[0]); !strings.Contains(got, "n1 is down") {
			t.Errorf("%s: the answer is %s", request, got)
		}
	}
}

func TestARestartOfAProgramThatLacksTheArgumentIsNoFault(t *testing.T) {
	if c := (command.Command{Spec: command.Find("restart"), Args: command.Args{"N": view.NodeID(2)}}); c.IsFault() {
		t.Error("the command is a fault")
	}
}

func TestARemovedNodeStopsAlsoWithItsStore(t *testing.T) {
	t.Parallel()
	for _, cluster := range eachRaft {
		for _, restart := range []string{"restart 1 applied=store", "restart 1 applied=0", "restart 1 slowly applied=store; ready 1"} {
			s := scripted(t, cluster+withPut+"transfer 2; settle; remove 1; run 3; "+restart+"; run 1; "+restart+"; run 1")
			if n := s.View().Node(1); n.Up || !n.Removed {
				t.Errorf("%s; %s: n1 has up=%v and removed=%v", cluster, restart, n.Up, n.Removed)
			}
		}
	}
}

// 0.13.0 has saved the file itself.
func TestReleasedSessionsKeepARemovedNodeThatRanOn(t *testing.T) {
	s := newSession(t)
	loadsWhole(t, s, readFile(t, "testdata/removed-15da7045.raft"))
	if loadsWhole(t, s, mustSave(t, s)); !s.View().Node(1).Up {
		t.Error("n1 is down")
	}
}

// A follower that applies before it saves has a store that is ahead of its log, also with raft 3.7.
func TestAStoreThatIsAheadOfTheSavedCommitIndexMakesRaftPanic(t *testing.T) {
	t.Parallel()
	const appliesFirst = "loop 2 save-snapshot apply-snapshot publish save-wal append-storage send trigger-snapshot advance"
	for _, cluster := range eachRaft[:2] {
		for _, change := range []string{appliesFirst, "violate publish-before-save on 2"} {
			s := scripted(t, cluster+"; settle; campaign 1; settle; "+change+"; put x 1; until node(2).applied == 5; crash 2; restart 2 applied=store")
			if got := s.View().Node(2).Failure; got == nil || !strings.Contains(got.String(), "applied(5) is out of range") {
				t.Errorf("%s; %s: n2 has failed with %v", cluster, change, got)
			}
		}
	}
}

func TestAKeptStoreAppliesNoEntryTwiceWithAChangedLoop(t *testing.T) {
	t.Parallel()
	changes := []string{"loop 2 send save-wal append-storage publish advance"}
	for _, r := range rule.All() {
		if r.Applies(false) {
			changes = append(changes, "violate "+r.String()+" on 2")
		}
	}
	for _, change := range changes {
		s := scripted(t, "cluster"+withPut+"stop 2; "+change+`; restart 2 applied=0; ready 2; expect node(2).up && node(2).kv.n == "7"`)
		if again := sinceStart(s, 2, view.Applied); len(again) > 0 {
			t.Errorf("%s: %v", change, again)
		}
	}
}
