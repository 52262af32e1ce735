package screen

import (
	"slices"
	"testing"
)

func TestAGuessNamesItsKeyOrWord(t *testing.T) {
	s := open(t, 160, 40, "cluster seed=1")
	for line, want := range map[string]string{
		"play": "press P (play), or type run", "EXIT": "press q (quit)", "logs": "press 3 for the view logs", "view 4": "press 4 for",
		"spacetime": "press 4 for", "reset": "or type cluster", "speed 2": "press +", "tutorial": "did you mean walk?", "wlak": "did you mean walk?",
		"mouse off": "it is a setting", "colors": "did you mean theme?", "kill 1": "did you mean crash?", "del x": "no delete",
		"help zoom": "press z", "help qourum": "did you mean quorum?", "HELP dummy entry": "A new leader appends", "help StartNode": "panics",
		"walk election --present": "its list offers to present", "resume": "P plays or pauses", "timeout node 2 11": "11 ticks", "put node x 1": "✗ put:",
		"help no-fsync": "never calls fsync",
	} {
		s.Press(":"+line, "enter")
		s.Shows(want)
		s.Press("esc")
	}
}

func TestThePutFormReadsAnAssignment(t *testing.T) {
	for want, keys := range map[string][]string{
		"put a 5":   {"a=5", "enter", "enter"},
		"put a=5 7": {"tab", "7", "up", "a=5", "enter", "enter"},
		"put a=5 8": {"a=5", "tab", "7", "enter", "p", "enter", "enter"},
	} {
		s := open(t, 80, 24, "cluster seed=1", "until leader != 0", "settle")
		s.Press(append([]string{"p"}, keys...)...)
		if got := s.M.Viewer.State().Commands; !slices.Contains(got, want) {
			t.Errorf("%q runs %q, want %s", keys, got, want)
		}
	}
}

func TestATypedPauseStopsThePlayer(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("P")
	if s.Enter("pause"); s.M.Player.On() {
		t.Error("the lab plays on")
	}
}
