package grade

import (
	"strings"
	"testing"
)

// Each script reaches a state that looks like the goal of an exercise, without its idea.
func TestShortcutsOfExercisesGetNoPoints(t *testing.T) {
	t.Parallel()
	const blue = "settle; campaign 1; settle; put x blue; "
	for name, c := range map[string]struct{ goal, moves, refused string }{
		"only one node saves": {"figure8", blue + "ready 1; deliver 1->2; deliver 1->3; crash 2; crash 3; drop all; restart 2; restart 3; campaign 5; settle; run 5", ""},
		"three of more nodes": {"figure8", "settle; campaign 1; settle; add 6", "add"},
		"nobody is asked":     {"split-votes", "settle" + strings.Repeat("; campaign 1; campaign 2; campaign 3", 3), ""},
		"a wiped disk":        {"lost-write", "put x 1; settle 1,2; crash 2; wipe 2; restart 2", "wipe"},
		"a second cluster":    {"lost-write", "crash 3; put x 1; settle; restart 3 alone; settle", "restart-alone"},
	} {
		goal, err := Open("../../docs/exercises/" + c.goal + ".raft")
		if err != nil {
			t.Fatal(err)
		}
		r := goal.Run(write(t, strings.ReplaceAll(c.moves, "; ", "\n")), 10_000)
		isRefused := strings.Contains(r.Error, c.refused+": the goal does not allow")
		if r.Points > 0 || c.refused == "" && r.Error != "" || c.refused != "" && !isRefused {
			t.Errorf("%s: the result is %+v", name, r)
		}
	}
}
