package screen

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// ledByN1 returns a screen of 80×24 whose cluster has elected n1.
func ledByN1(t *testing.T, settings string) *screen {
	return open(t, 80, 24, "cluster seed=1 "+settings, "settle", "campaign 1", "settle")
}

// lacks fails if one of the texts is on the screen.
func (s *screen) lacks(texts ...string) {
	s.t.Helper()
	for _, text := range texts {
		if got := s.m.View(); strings.Contains(got, text) {
			s.t.Fatalf("the screen has %q:\n%s", text, got)
		}
	}
}

var raftVariants = []string{"raft=3.5", "raft=3.7", "raft=3.7 async=true"}

func TestMembersAreSeenOnASmallScreen(t *testing.T) {
	for _, settings := range raftVariants {
		s := ledByN1(t, settings)
		s.do("add 4 learner")
		s.shows("voters 1 2 3", "add learner n4 is not committed", "not a member yet: 4", "n4 ◌ joining")
		s.do("until node(1).commit == 5")
		s.shows("is committed, not applied")
		s.do("settle")
		s.shows("learners n4", "n4 ○ learner")
		s.do("run 3", "change +4 ~1 explicit", "settle")
		s.shows("joint voters n2 n3 n4 & n1 n2 n3")
		s.do("leave-joint", "settle")
		s.shows("n1 ★ learner")
	}
	s := ledByN1(t, "nodes=8")
	s.do("add 9")
	s.shows("voters 1 2 3 4 5 6 7 8", "add n9 is not committed", "not a member yet: 9")
}

func TestASnapshotIsSeenWhenItIsTakenSentAndRestored(t *testing.T) {
	for _, settings := range raftVariants {
		s := ledByN1(t, settings)
		s.do("put x 1", "settle", "snapshot 2")
		s.shows(" snapshot at 5  ", "n2 wrote its own snapshot at 5", "applied, in a snapshot")
		s.do("crash 2", "restart 2")
		s.shows("snapshot 5 restored", "started from the snapshot at 5")

		lines := frametest.SendingSnapshot()
		lines[0] += " " + settings
		s = open(t, 80, 24, lines...)
		s.shows("snapshot → n3", "the MsgSnap for n3 has a snapshot at 9")
		s.do("until node(3).commit == 9")
		s.shows("snapshot 9 received", "Snapshot         2/9")
		s.do("until node(3).applied == 9")
		s.shows("snapshot 9 restored")
	}
}

func TestChoosingANodeForAnActionDoesNotPinTheReady(t *testing.T) {
	for _, keys := range []string{"tab m r", "m right r", "2 m right r", "tab c", "tab Z", "tab f i"} {
		s := ledByN1(t, "")
		s.press(strings.Fields(keys)...)
		if !strings.HasSuffix(s.m.status.Line, " 2") {
			t.Errorf("%s runs %q, want a command for n2", keys, s.m.status.Line)
		}
		s.press("S", "p", "enter", "enter", " ")
		s.shows("of n1, in progress")
	}
}

func TestAPinnedReadyNamesTheKeyThatFreesIt(t *testing.T) {
	s := ledByN1(t, "")
	s.m.remap(map[string][]string{"follow-node": {"f1"}})
	s.press("tab", "t", "p", "enter", "enter", "S")
	s.shows("of n2 (pinned, f1 frees it)")
	s.press("f1")
	s.lacks("pinned")
}

func TestARemovalIsNeverRed(t *testing.T) {
	t.Parallel()
	for _, settings := range labtest.Sample(slices.Concat(raftVariants, []string{"linger=2", "delay=1"}), 5) {
		s := ledByN1(t, settings)
		s.do("run 6", "remove 2")
		s.press("alt+2")
		for end := s.m.view().Tick + 5; s.m.view().Tick < end; s.press(" ") {
			for _, s.m.page = range []frame.Page{frame.ReadyPage, frame.SpaceTimePage, frame.EventsPage, frame.InsidePage, frame.ClusterPage} {
				s.m.draw().Canvas().Restyle(func(style grid.Style) grid.Style {
					if style&^grid.Highlight == paint.Bad {
						t.Fatalf("%s: the screen has red text:\n%s", settings, s.m.View())
					}
					return style
				})
			}
		}
		s.shows("n2 was removed")
	}
}
