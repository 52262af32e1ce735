package command

import "testing"

func TestALineAnswersWithAndWithoutItsArguments(t *testing.T) {
	for text, want := range map[string][3]bool{ // by tick, by Ready, ticks all
		"run 1 settled": {true}, "goto tick 3": {true}, "goto 3": {}, "run x settled": {}, "next": {1: true}, "tick all": {2: true}, "": {},
	} {
		l := Read(text)
		if got := [3]bool{l.GoesByTick(), l.GoesByReady(), l.TicksAll()}; got != want {
			t.Errorf("%q has %v, want %v", text, got, want)
		}
	}
	if l := Read("crash"); !l.Is("crash") {
		t.Errorf("a line without its arguments names %v", l.Spec)
	}
}
