package screen

import (
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/ui/screen/examples"
)

func TestAnExampleShowsEachCaptionLongEnough(t *testing.T) {
	for _, name := range labtest.Sample([]string{"figure8", "send-before-save", "raftexample", "raftexample-2020"}, 4) {
		p := openAtHome(t, 80, 24)
		p.Press(":examples "+name, "enter")
		for _, caption := range examples.Named(name).Captions {
			if caption == "" {
				continue
			}
			for !strings.HasPrefix(p.M.Status.Current().Note, string(caption)) {
				if !p.M.Player.On() {
					t.Fatalf("%s ends without %q:\n%s", name, caption, p.M.View())
				}
				p.PlayNext()
			}
			if d := p.M.Player.untilNextStep(p.M); d < time.Second {
				t.Errorf("%q stays for %v", caption, d)
			}
		}
		if p.M.Viewer.Past() {
			t.Errorf("%s has its last caption at step %d, before its end", name, p.M.Viewer.At())
		}
	}
}

func TestCaptionsEndWhenTheUserChangesAnExample(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press(":examples send-before-save", "enter", " ", ":campaign 2", "enter", " ")
	p.Shows("n2 has started an election")
}

func TestASnapshotSaysWhichEntriesAreKept(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "until leader != 0", "put a 1", "put b 1", "put c 1", "settle")
	s.Press("alt+3", "Z")
	s.Status("snapshot 3", "at index 7. Its log keeps 5 entries")
}

func TestTheNextStepIsWholeAtTheFirstStep(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "settle")
	s.Press("{", "3")
	s.Shows("next step 1: n1 took Ready #1: HardState, Entries 3, CommittedEntries 3")
}
