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

var raftVariants = []string{"raft=3.5", "raft=3.7", "raft=3.7 async=true"}

func TestMembersAreSeenOnASmallScreen(t *testing.T) {
	for _, settings := range raftVariants {
		s := ledByN1(t, settings)
		s.Do("add 4 learner")
		s.Shows("voters 1 2 3", "add learner n4 is not committed", "n4 ◌ joining")
		s.Do("until node(1).commit == 5")
		s.Shows("is committed, not applied")
		s.Do("settle")
		s.Shows("learners n4", "n4 ▫ learner")
		s.Do("run 3", "change +4 ~1 explicit", "settle")
		s.Shows("joint voters n2 n3 n4 & n1 n2 n3")
		s.Do("leave-joint", "settle")
		s.Shows("n1 ★ learner")
	}
	s := ledByN1(t, "nodes=8")
	s.Do("add 9")
	s.Shows("voters 1 2 3 4 5 6 7 8", "add n9 is not committed", "n9 joining")
}

func TestASnapshotIsSeenWhenItIsTakenSentAndRestored(t *testing.T) {
	for _, settings := range raftVariants {
		s := ledByN1(t, settings)
		s.Do("put x 1", "settle", "snapshot 2")
		s.Shows(" snapshot at 5 ┛", "n2 wrote its own snapshot at 5", "✓ in snapshot")
		s.Do("crash 2", "restart 2")
		s.Shows("snapshot 5 restored", "started from the snapshot at 5")

		lines := frametest.SendingSnapshot()
		lines[0] += " " + settings
		s = open(t, 80, 24, lines...)
		s.Shows("snapshot → n3", "the MsgSnap for n3 has a snapshot at 9")
		s.Do("until node(3).commit == 9")
		s.Shows("snapshot 9 received", "Snapshot    2/9")
		s.Do("until node(3).applied == 9")
		s.Shows("snapshot 9 restored")
	}
}

func TestChoosingANodeForAnActionDoesNotPinTheReady(t *testing.T) {
	for _, keys := range []string{"tab m r", "m right r", "2 m right r", "tab c", "tab Z", "tab f i"} {
		s := ledByN1(t, "")
		s.Press(strings.Fields(keys)...)
		if !strings.HasSuffix(s.M.Status.Current().Line, " 2") {
			t.Errorf("%s runs %q, want a command for n2", keys, s.M.Status.Current().Line)
		}
		s.Press("S", "p", "enter", "enter", " ")
		s.Shows("of n1 ── cause: ", "●··")
	}
}

func TestAPinNamesTheKeyThatFreesIt(t *testing.T) {
	s := ledByN1(t, "")
	s.M.Keys.remap(map[string][]string{"follow-node": {"f1"}})
	s.Press("alt+2", "f1")
	s.Shows("n2 is pinned; f1 follows the node that acts")
	s.Press("t", "p", "enter", "enter", "S")
	s.Shows("━ pinned ┛", " of n2 ─", "✓ done")
	s.Press("2")
	s.Shows("of n2 (pinned)")
	s.Press("f1")
	s.Lacks("pinned")
}

func TestARemovalIsNeverRed(t *testing.T) {
	t.Parallel()
	for _, settings := range labtest.Sample(slices.Concat(raftVariants, []string{"linger=2", "delay=1"}), 5) {
		s := ledByN1(t, settings)
		s.Do("run 6", "remove 2")
		s.Press("alt+2", "0")
		for end := s.M.Viewer.View().Tick + 5; s.M.Viewer.View().Tick < end; s.Press(" ") {
			for _, shown := range []frame.Page{frame.ReadyPage, frame.SpaceTimePage, frame.EventsPage, frame.InsidePage, frame.ClusterPage} {
				s.M.Viewer.SetPage(shown)
				s.M.draw().Canvas().Restyle(func(style grid.Style) grid.Style {
					if style&^grid.Highlight == paint.Bad {
						t.Fatalf("%s: the screen has red text:\n%s", settings, s.M.View())
					}
					return style
				})
			}
		}
		s.Shows("n2 was removed")
	}
}

func TestTheMenuAsksBeforeItRemovesTheLeader(t *testing.T) {
	t.Parallel()
	for _, keys := range []string{"m r", "m r enter", "m r r", "m down down down enter enter"} {
		s := ledByN1(t, "")
		s.Press("alt+1")
		before := s.M.Viewer.At()
		if s.Press(strings.Fields(keys)...); s.M.Viewer.At() != before {
			t.Errorf("%s has run %q", keys, s.M.Status.Current().Line)
		}
	}
	s := ledByN1(t, "")
	s.Press("alt+1", "m", "r")
	s.Shows("remove which node?", "remove the leader n1", "remove n2", "remove n3")
}

func TestTheMenuRemovesEachMemberWithoutSelectingIt(t *testing.T) {
	t.Parallel()
	for keys, want := range map[string]string{
		"alt+1 m r 1": "remove 1", "alt+1 m r 3": "remove 3", "alt+2 m R 1": "remove 1", "alt+2 m R 3": "remove 3", "alt+2 m r": "remove 2",
	} {
		s := ledByN1(t, "")
		if s.Press(strings.Fields(keys)...); s.M.Status.Current().Line != want {
			t.Errorf("%s runs %q, want %q", keys, s.M.Status.Current().Line, want)
		}
	}
	s := ledByN1(t, "")
	s.Do("remove 3", "settle")
	s.Press("m", "R")
	if rows := s.M.Frame().Dialog.Menu; slices.ContainsFunc(rows, func(it frame.MenuItem) bool { return it.Key == "3" }) {
		t.Errorf("the list has the removed n3: %+v", rows)
	}
}
