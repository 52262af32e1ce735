package screen

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/script"
	"raftviz/ui/grid"
	"raftviz/ui/screen/screentest"
)

const electedScript = "cluster seed=1\nuntil leader != 0\nsettle\n"

// caption fails unless the frame has a caption with the text, and no command.
func (s *screen) caption(text string) {
	s.T.Helper()
	if st := s.M.Frame().Status; !st.Explains || st.Line != "" || st.Note == "" || !strings.Contains(st.Note, text) {
		s.T.Fatalf("step %d has the status %+v, want a caption with %q", s.M.Viewer.At(), st, text)
	}
}

func TestTheKeyForTheNextReadyShowsTheHeartbeatsOfAnIdleCluster(t *testing.T) {
	s := openNarrated(t, electedScript)
	for _, node := range []string{"n3", "n1", "n2", "n3"} {
		s.Press(")")
		s.caption("The cluster is idle. " + node + " has taken a Ready that has only heartbeats")
		s.caption("To get past them, press p for a put, or . for a whole tick.")
		s.Shows("MsgHeartbeat")
	}
	s.Press("S")
	at := s.M.Viewer.At()
	if s.Do("next"); s.M.Viewer.At() != at+320 {
		t.Errorf("the command has made %d steps, want 320", s.M.Viewer.At()-at)
	}
	s.Do("crash 3")
	s.Press(")")
	s.caption("has started an election")
}

func TestSettleNamesTheKeyIfOnlyATickHelps(t *testing.T) {
	s := openNarrated(t, electedScript)
	s.Press("S")
	s.Status("settle", "nothing to do")
	s.Do("crash 3")
	s.Press("S")
	s.caption("Nothing happens without a tick. Press .")
	s.Do("campaign 1", "settle 2")
	s.Status("settle 2", "nothing to do") // n1 needs no tick
	openNarrated(t, electedScript+"crash 3\nsettle\n").caption("Press .")
}

func TestEachStepHasAShortCaptionOfItsOwn(t *testing.T) {
	s, position := withFlags(t), regexp.MustCompile(`(entry |entries |…)?\d+/\d+`)
	isFraction := func(found []string) bool { return found[1] == "" }
	check := func(key string) {
		before := s.M.Status.Current().Note
		s.Press(key)
		s.caption("")
		if note := s.M.Status.Current().Note; note == before || grid.Width(note) > 150 || slices.ContainsFunc(position.FindAllStringSubmatch(note, -1), isFraction) {
			t.Errorf("after %q, step %d has the caption %q; before, it was %q", key, s.M.Viewer.At(), note, before)
		}
	}
	for _, line := range []string{"", "put x 1", "remove 1"} {
		if line != "" {
			s.Do(line)
		}
		for range 130 {
			check(" ")
		}
	}
	for key := range strings.FieldsSeq("t s s d T S Z left left right") {
		check(key)
	}
}

func TestACaptionSaysWhatTheStepHasDone(t *testing.T) {
	s := openNarrated(t, electedScript+"put x 1\nnext 2\n")
	s.caption("n1 has received the entry 2/5 (x=1) from n3. It must save its log before it answers.")
	s.Press("s")
	s.caption("n1 has saved x=1")
	s.Press("s")
	s.caption("n1 has appended up to index 5 to MemoryStorage")
	s.Press("t")
	s.caption("n1 has ticked, and its election timer is at 1 of 1")
}

func TestOnlyATypedCommandIsShown(t *testing.T) {
	s := openNarrated(t, electedScript)
	for range 2 {
		if s.Do("step"); s.M.Frame().Status.Line != "step" {
			t.Errorf("a typed command has the status %+v", s.M.Frame().Status)
		}
		s.Press(" ")
		s.caption("")
	}
	for text, want := range map[string]string{"get x\n": "get x", "crash 9\nsettle\n": "crash 9", "crash 9\n": "crash 9", "next\n": ""} {
		if got := openNarrated(t, electedScript+text).M.Frame().Status.Line; got != want {
			t.Errorf("the end of a script shows the command %q, want %q", got, want)
		}
	}
}

func TestAScreenWithoutNarratorAnswersKeysButTellsNoStory(t *testing.T) {
	s := elected(t, 80, 24)
	for _, key := range []string{"t", "S", "T", "c"} {
		s.Press(key)
		if s.caption(""); strings.Contains(s.M.Status.Current().Note, "election timeout ends first") || strings.Contains(s.M.Status.Current().Note, "steps") {
			t.Errorf("%q has the caption %q", key, s.M.Status.Current().Note)
		}
	}
}

func TestAPictureOfAScriptHasACaption(t *testing.T) {
	h, err := NewHeadless(withTools(Options{}), 120, 36)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = h.Close() }()
	lines, _ := script.Parse("moment", electedScript+"put x 1\nnext\nnext\nnext\n")
	if err := h.RunScript(lines); err != nil {
		t.Fatal(err)
	}
	if st := h.Frame().Status; st.Line != "" || !st.Explains || !strings.HasPrefix(st.Note, "n2 has received the entry 2/5 (x=1) from n3.") {
		t.Errorf("the status is %+v", st)
	}
}

func TestAClusterWithoutAQuorumIsNotCalledIdle(t *testing.T) {
	s := openNarrated(t, electedScript)
	leader := s.M.Viewer.View().Leader()
	s.Do(fmt.Sprint("crash ", uint64(leader%3+1)), fmt.Sprint("crash ", uint64((leader+1)%3+1)))
	s.Press(")", ")")
	s.caption("No new Ready has come")
}

func TestAStageAtAnEarlierStepNamesTheWayToABranch(t *testing.T) {
	s := openNarrated(t, electedScript+"tick 3\n")
	s.Press("left", "alt+2", "s")
	s.offersToRead("the command :stage 2 starts a branch here")
}

func TestTheFirstStepHasNoListOfStarts(t *testing.T) {
	s := openNarrated(t, electedScript)
	s.Press("{")
	s.hides("empty disk")
}

func TestTheKeyForTheNextReadyMovesTheClockOfASingleNode(t *testing.T) {
	s := openNarrated(t, "cluster nodes=1\nuntil leader != 0\nsettle\n")
	before := s.M.Viewer.View().Tick
	if s.Press(")"); s.M.Viewer.View().Tick == before {
		t.Errorf("the clock stays at tick %d", before)
	}
	s.caption("The cluster is idle.")
}

func TestAPutWaitsForTheKeysBeforeIt(t *testing.T) {
	s := openNarrated(t, electedScript)
	s.M.running = &running{line: command.Read("next")}
	for _, k := range screentest.KeyPresses("p", "enter", "enter") {
		s.M.Update(k)
	}
	s.Send(func() { s.M.running = nil })
	s.Status("put x 1", "")
}

func TestTheCaptionSaysWhyAChangeIsSkipped(t *testing.T) {
	for _, keys := range []string{"S", "))", "."} {
		s := openNarrated(t, electedScript+"remove 1\nsettle\nremove 2\nsettle\n")
		s.Do("remove 3")
		s.Press(keys)
		s.caption("the last voter cannot be removed")
	}
}

func TestAfterACrashTheCaptionSaysWhatIsSafeThenWhatIsLostAndOffersTheRestart(t *testing.T) {
	for node, advice := range map[string]string{"2": "Press R to restart", "3": "Press P to see the election; R restarts n3."} { // n3 leads
		s := openNarrated(t, electedScript)
		s.Resize(80, 24)
		s.Do("crash " + node)
		s.Status("crash "+node, "The log of n"+node+" is safe, but it has forgotten that index 4 is committed. "+advice)
		s.Shows(advice[:len("Press R")])
	}
}
