package screen

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/internal/caption/subject"
)

// openCase opens commands with semicolons between them, as a script with a narrator.
func openCase(t *testing.T, commands string) *screen {
	return openNarrated(t, strings.Join(labtest.Lines(commands), "\n")+"\n")
}

func TestTheCaptionSaysWhyTheLeaderSendsWhatItSends(t *testing.T) {
	const (
		led      = ";until leader != 0;settle;"
		snapshot = "catchup=0" + led + `crash 1;put a 1;settle;snapshot 3;restart 1;until any(messages, .type == "MsgSnap");`
		window   = "inflight=2" + led + "cut 1->3;put a 1;settle;put b 1"
		transfer = "prevote=true checkquorum=true" + led + "transfer 1"
	)
	for _, tt := range []struct{ commands, keys, want string }{
		{snapshot + "drop MsgSnap", "left right", "its snapshot for n1 was lost"},
		{snapshot + "drop MsgSnap", ")", "a snapshot for n1 again"},
		{snapshot + "delay MsgSnap 3;put b 1;settle;snapshot 3;until node(3).progress[1].match == 5", ")", "it compacted entry 6 while the one at index 5"},
		{window, ")", "(b=1) to its log. The window of n3 for n1 is full"},
		{window, "S", "The window of n3 for n1 is full"},
		{window + ";settle;put c 1;settle;mend 1->3", ".", "a heartbeat's answer frees"},
		{led + "cut 1->3;put a 1;settle;mend 1->3;link 3->1 delay=2", ". . .", "an empty MsgApp to ask again"},
		{led + "crash 1;put x 1", "s s s", "ReportUnreachable has told n3 of a failed send to n1"},
		{led + "crash 1;put x 1", ") )", "answers. ReportUnreachable has told n3"},
		{"msgsize=120" + led + "crash 1;put a 1;put b 1;put c 1;settle;restart 1;next 2", ")", "a probe for n1: one MsgApp from index 5 on"},
		{transfer, ") )", "A transfer has let n1 skip the pre-vote."},
		{transfer, ") ) )", "has overridden the lease on n2."},
	} {
		for _, version := range labtest.Sample([]string{"3.5", "3.7"}, 2) {
			t.Run(version+" "+tt.want, func(t *testing.T) {
				s := openCase(t, "cluster seed=1 raft="+version+" "+tt.commands)
				s.Resize(120, 35)
				s.Press(strings.Fields(tt.keys)...)
				s.caption(tt.want)
			})
		}
	}
}

func TestAReasonWithoutRoomStandsInTheWholeCaption(t *testing.T) {
	s := openCase(t, "cluster seed=1 msgsize=120;until leader != 0;settle;crash 1;put a 1;put b 1;put c 1;settle;restart 1;next 2")
	s.Resize(80, 24)
	s.Press(")")
	s.caption("n3 offers n1 its log from index 5 on.")
	s.Lacks("MaxSizePerMsg")
	s.Press(`"`)
	s.Shows("n3 offers n1", "MaxSizePerMsg")
}

func TestAReasonFollowsTheCommitOfItsStep(t *testing.T) {
	s := openCase(t, "cluster seed=2 inflight=1;until leader != 0;settle;put a 1;until node(1).commit == 5")
	s.caption("A majority has saved a=1, so it is committed.")
	s.Lacks("new entries wait")
}

func TestAStepDownAfterCheckQuorumIsTold(t *testing.T) {
	s := openCase(t, `cluster seed=2 checkquorum=true;until leader != 0;settle;isolate 1;until node(1).role != "leader"`)
	s.caption("n1 has stepped down: it has no quorum")
}

// A reason would give away the answer of a lesson.
func TestACaptionWithoutANarratorHasNoReason(t *testing.T) {
	s := openCase(t, "cluster seed=1 inflight=2;until leader != 0;settle;cut 1->3;put a 1;settle;put b 1")
	s.Press(")")
	for _, narrates := range []bool{true, false} {
		c := s.M.captions.caption(&s.M.State, subject.Voice{Narrates: narrates})
		if text := c.Text(""); strings.Contains(text, "is full") != narrates {
			t.Errorf("with a narrator: %t; the caption is %q", narrates, text)
		}
	}
}

func TestAStepEndsWhatTheStoryHasAnnounced(t *testing.T) {
	s := openCase(t, "cluster nodes=5;settle;campaign 1;settle;put x 1;ready 1;deliver 1->2;ready 2;deliver 2->1")
	s.caption("the leader has an answer only from n2")
	s = openCase(t, "cluster;settle;campaign 1;settle;put x 1;stage 1")
	s.caption("The others still wait")
	s.Press("s")
	s.Lacks("The others still wait")
}

func TestTheCountBelongsToTheLastKeyAndIsNeverCut(t *testing.T) {
	const led = ";settle;campaign 1;settle;"
	s := openCase(t, "cluster"+led+"crash 1")
	s.Press(")", ")", "(")
	s.caption("votes for itself. On the way: 12 ticks.")
	s.Press("(")
	s.Lacks("On the way") // these ticks are in the future of the shown step

	s = openCase(t, "cluster nodes=5 checkquorum=true"+led+"crash 2;crash 3;crash 4;crash 5")
	s.Resize(80, 24)
	s.M.Viewer.SetRing(true)
	s.Press(")")
	s.Shows("On the way: 20 ticks and 19 Readies with heartbeats.")
}

func TestTheKeyForTheNextReadyStopsAtTheOneInTheBox(t *testing.T) {
	s := openCase(t, "cluster;settle;campaign 1;settle;put x 1;ready 1;deliver all")
	waits := s.M.Viewer.At()
	for _, back := range []string{"(", "u"} { // the second round has recorded steps, and one undo takes back the first key
		s.Press(")")
		s.Shows("Ready #5 of n3", "On the way: 1 Ready.")
		if s.Press(back); s.M.Viewer.At() != waits {
			t.Fatalf("%s has gone to step %d, want %d", back, s.M.Viewer.At(), waits)
		}
	}
}

func TestAStopShowsItsCauseAndTheReadyThatWaits(t *testing.T) {
	s := afterElection(t, 80, 24)
	s.Press("p", "enter", "enter", "b", "c", "b", "f")
	s.Status("continue", "from n1 on n3; changes commit 4→5")
	s.Shows("Ready of n3")

	s = openToTick(t, "cluster seed=1 checkquorum=true", "run 15 settled", "isolate 3", "watch node(3).role")
	s.Press(".", "b", "f")
	s.Status("continue", "CheckQuorum")
	s.Shows("Ready of n3")
	s.Press(")")
	s.caption("n3 steps down")
}

func TestAStopInAReadySaysWhyItHasItsMessages(t *testing.T) {
	const reason = "had compacted the next entry for n1"
	for stop, hasReason := range map[string]bool{"MsgSnap": true, "Snapshot": false} { // the second Ready is the follower's
		s := openCase(t, "cluster seed=1 catchup=0;until leader != 0;settle;crash 1;put a 1;settle;snapshot 3;restart 1")
		s.Press(":breakpoint "+stop, "enter", "b", "f")
		if !s.M.Status.Current().Paused || strings.Contains(s.M.Status.Current().Note, reason) != hasReason {
			t.Errorf("the stop at %s has the status %+v", stop, s.M.Status.Current())
		}
	}
}

func TestAStopAtANewRoleSaysWhy(t *testing.T) {
	s := openCase(t, "cluster seed=1 checkquorum=true;until leader != 0;settle;isolate 3")
	s.Press(":breakpoint SoftState on 3", "enter", "b", "f")
	s.Shows("n3 steps down", "(CheckQuorum)")

	s = openCase(t, "cluster seed=1;until leader != 0;settle;put x 1")
	s.Press(":breakpoint Entries on 1", "enter", "b", "f")
	if note := s.M.Status.Current().Note; !s.M.Status.Current().Paused || strings.Contains(note, "has received") {
		t.Errorf("a stop without a new role says %q", note)
	}
}

func TestRunningToNoBreakpointOffersOne(t *testing.T) {
	for _, key := range []string{"f", "r"} {
		s := openCase(t, "cluster seed=1")
		s.Press("b", key)
		s.Shows("no breakpoint is set", "pauses at the next election")
		s.Press("b", "e", "b", "r")
		s.Shows("no breakpoint was hit")
		s.Lacks("the next election")
	}
}

func TestTheBoxShowsARequestUntilTheUserChoosesAgain(t *testing.T) {
	for _, request := range []string{"p enter enter", "m l"} {
		s := ledByN1(t, "")
		s.Press("alt+2")
		s.Press(strings.Fields(request)...)
		s.frames(2, 1)
		s.Press("alt+2")
		s.frames(2, 2)
	}
}

func TestEnterExplainsATickAndARestartWithoutAReady(t *testing.T) {
	for commands, want := range map[string]string{"tick 2": "its election timer is at 1", "snapshot 2;crash 2;restart 2": "it has nothing to replay"} {
		s := openCase(t, "cluster;settle;campaign 1;settle;"+commands)
		s.Press("enter")
		s.Shows("why no Ready", want)
	}
}

func TestARefusedPutNamesRaftsError(t *testing.T) {
	const led, waits = ";settle;campaign 1;settle", ": RawNode returns ErrProposalDropped, but raft.Node's Propose would wait"
	for commands, want := range map[string]string{
		"cluster;settle":                              "knows no leader at term 1" + waits,
		"cluster;settle;campaign 1":                   "knows no leader at term 2" + waits,
		"cluster linger=9" + led + ";remove 1;settle": "takes no proposals" + waits,
		"cluster" + led + ";crash 2;transfer 2":       "transfers its leadership to n2 (ErrProposalDropped)",
	} {
		s := openCase(t, commands)
		s.Press(":put x 1 via 1", "enter")
		if !strings.Contains(s.M.Status.Current().Note, want) {
			t.Errorf("%s: the status is %+v, want %q", commands, s.M.Status.Current(), want)
		}
	}
}

func TestTheFirstTickTellsOfAllNodesThatStart(t *testing.T) {
	for commands, want := range map[string]string{
		"cluster":         "The nodes start: their first entries",
		"cluster;ready 2": "n1, n3 start: their first entries",
		"cluster nodes=1": "n1 starts: its first entries",
	} {
		s := openCase(t, commands)
		s.Press(".")
		s.Shows(want)
	}
}

func TestTheRingHasAValueWhileItDecidesTheNextReady(t *testing.T) {
	const led = ";until leader != 0;settle;"
	for _, tt := range []struct{ commands, then, title string }{
		{"checkquorum=true" + led + "isolate 3;run 18", "run 1", "not active"},
		{"catchup=0" + led + "crash 1;put a 1;settle", "snapshot 3", "first"},
		{"inflight=2" + led + "cut 1->3;put a 1;settle", "put b 1", "inflight"},
	} {
		for _, size := range [][2]int{{120, 35}, {200, 50}} {
			s := openCase(t, "cluster seed=1 "+tt.commands)
			s.Resize(size[0], size[1])
			s.M.Viewer.SetRing(true)
			s.M.Viewer.BeginRing(true)
			s.Press("alt+3") // of two leaders, the ring has the progress of the selected one
			hasColumn := func() bool {
				s.M.Status.Clear()
				return strings.Contains(strings.ReplaceAll(s.M.View(), "inflight=", ""), tt.title)
			}
			had := hasColumn()
			if s.Do(tt.then); had || !hasColumn() {
				t.Errorf("%s must appear with %q; it was there before: %t\n%s", tt.title, tt.then, had, s.M.View())
			}
		}
	}
}
