package screen

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/script"
	"raftviz/ui/grid"
)

const electedScript = "cluster seed=1\nuntil leader != 0\nsettle\n"

// caption fails unless the frame has a caption with the text, and no command.
func (s *screen) caption(text string) {
	s.T.Helper()
	if st := s.M.Frame().Status; !st.Explains || st.Line != "" || st.Note == "" || !strings.Contains(st.Note, text) {
		s.T.Fatalf("step %d has the status %+v, want a caption with %q", s.M.at, st, text)
	}
}

func TestTheKeyForTheNextReadyLeavesAnIdleClusterAlone(t *testing.T) {
	s := openNarrated(t, electedScript)
	at, saved := s.M.at, s.M.state.Commands
	for _, key := range []string{")", ")", "2", ")"} {
		s.Press(key)
		s.caption("The cluster is idle.")
		s.caption("Press p to write a key")
	}
	if s.M.trace.newest() != at || s.M.unsaved || len(s.M.state.Commands) != len(saved) {
		t.Errorf("the cluster is at step %d, want %d; its commands are %q", s.M.trace.newest(), at, s.M.state.Commands)
	}
	if s.Do("next"); s.M.at != at+320 {
		t.Errorf("the command has made %d steps, want 320", s.M.at-at)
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
	s, position := withFlags(t), regexp.MustCompile(`\d/\d`)
	check := func(key string) {
		before := s.M.status.Note
		s.Press(key)
		s.caption("")
		if note := s.M.status.Note; note == before || grid.Width(note) > 150 || position.MatchString(note) {
			t.Errorf("after %q, step %d has the caption %q; before, it was %q", key, s.M.at, note, before)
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
	for _, key := range strings.Fields("t s s d T S Z left left right") {
		check(key)
	}
}

func TestACaptionSaysWhatTheStepHasDone(t *testing.T) {
	s := openNarrated(t, electedScript+"put x 1\nnext 2\n")
	s.caption("n1 has received entry 5 (put x=1) from n3. It must save its log before it answers.")
	s.Press("s")
	s.caption("n1 has saved x=1")
	s.Press("s")
	s.caption("n1 has appended up to entry 5 to MemoryStorage")
	s.Press("t")
	s.caption("n1 has ticked, and its election timer is down to 1")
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
		if s.caption(""); strings.Contains(s.M.status.Note, "election timeout ends first") || strings.Contains(s.M.status.Note, "steps") {
			t.Errorf("%q has the caption %q", key, s.M.status.Note)
		}
	}
}

func TestAPictureOfAScriptHasACaption(t *testing.T) {
	h, err := NewHeadless(Options{}, 120, 36)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = h.Close() }()
	lines, _ := script.Parse("moment", electedScript+"put x 1\nnext\nnext\nnext\n")
	if err := h.RunScript(lines); err != nil {
		t.Fatal(err)
	}
	if st := h.Frame().Status; st.Line != "" || !st.Explains || !strings.HasPrefix(st.Note, "n2 has received entry 5 (put x=1) from n3.") {
		t.Errorf("the status is %+v", st)
	}
}

func TestAClusterWithoutAQuorumIsNotCalledIdle(t *testing.T) {
	s := openNarrated(t, electedScript)
	leader := s.M.view().Leader()
	s.Do(fmt.Sprint("crash ", uint64(leader%3+1)), fmt.Sprint("crash ", uint64((leader+1)%3+1)))
	s.Press(")", ")")
	s.caption("No new Ready has come")
}

func TestATickAtAnEarlierStepNamesTheWayToABranch(t *testing.T) {
	s := openNarrated(t, electedScript)
	s.Press("(", "alt+2", "t")
	s.Shows("the command :tick 2 starts a branch here")
}

func TestTheFirstStepHasNoListOfStarts(t *testing.T) {
	s := openNarrated(t, electedScript)
	s.Press("{")
	s.hides("empty disk")
}
