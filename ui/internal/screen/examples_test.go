package screen

import (
	"strings"
	"testing"
	"time"
)

func TestAnExampleShowsEachCaptionLongEnough(t *testing.T) {
	for _, name := range []string{"figure8", "send-before-save", "raftexample", "raftexample-2020"} {
		p := openAtHome(t, 80, 24)
		p.press(":examples "+name, "enter")
		for _, caption := range exampleNamed(name).captions {
			if caption == "" {
				continue
			}
			for !strings.HasPrefix(p.m.status.Note, string(caption)) {
				if !p.m.play.On() {
					t.Fatalf("%s ends without %q:\n%s", name, caption, p.m.View())
				}
				p.send(p.m.play.Due(p.m.playSteps))
			}
			if d := p.m.untilNextStep(); d < time.Second {
				t.Errorf("%q stays for %v", caption, d)
			}
		}
		if p.m.Past() {
			t.Errorf("%s has its last caption at step %d, before its end", name, p.m.at)
		}
	}
}

func TestCaptionsEndWhenTheUserChangesAnExample(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press(":examples send-before-save", "enter", " ", ":campaign 2", "enter", " ")
	p.shows("n2 has started an election")
}

func TestASnapshotSaysWhichEntriesAreKept(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "until leader != 0", "put a 1", "put b 1", "put c 1", "settle")
	s.press("alt+3", "Z")
	s.status("snapshot 3", "at index 7. Its log keeps 5 entries")
}

func TestThePresentersHeaderHasTheAddressAndTheLeader(t *testing.T) {
	for _, width := range []int{80, 110} {
		s := open(t, width, 24, "cluster seed=1", "until leader != 0", "settle")
		h := NewHall(1)
		s.m.role = &presenter{hall: h}
		h.Join = "ssh -p 2222 192.168.100.100 · code 123456"
		s.shows(h.Join, "leader ★ n3")
		s.press("{")
		s.shows(h.Join, "◀ step 0", "no leader")
	}
}

func TestTheNextStepIsWholeAtTheFirstStep(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "settle")
	s.press("{")
	s.shows("next step 1: n1 took Ready #1 ")
}
