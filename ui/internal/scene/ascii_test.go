package scene

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// busy makes a run that shows most symbols of the views: elections, commits, crashes, a learner,
// snapshots, partitions and lost messages.
var busy = []string{
	"cluster nodes=5 seed=3 delay=2 snapshot=4 catchup=2", "until leader != 0", "put x 1", "run 10", "put y 2",
	"crash 5", "put x 3", "put z 4", "run 12", "isolate 4", "put x 5", "run 10", "put y 6", "put y 7", "run 15", "heal", "restart 5", "run 9",
	"partition 1,2 | 3,4,5", "run 25", "add 6 learner", "run 2", "crash 2", "tick all", "put w 1", "step 3",
}

// TestViewsAreASCII checks that every symbol of the views has an ASCII character.
func TestViewsAreASCII(t *testing.T) {
	for page := range frame.Pages {
		f := frametest.Of(t, page, busy...)
		for _, size := range frametest.Screens {
			for i, change := range []func(*frame.Frame){
				func(*frame.Frame) {},
				func(f *frame.Frame) { f.Zoom = f.Focus },
				func(f *frame.Frame) { f.Zoom, f.At = frame.NoPane, f.At/2 },
				func(f *frame.Frame) { f.At, f.Branch = f.At/2, "branch-1" },
			} {
				change(f)
				checkASCII(t, fmt.Sprintf("%v, %v, change %d", page, size, i), drawInto(f, size[0], size[1]))
			}
			f.At, f.Branch = f.Newest, ""
		}
	}
}

func TestDialogsAreASCII(t *testing.T) {
	f := sampleFrame(3)
	f.Status = frame.Status{Line: "put x 1", Note: "refused", Error: true}
	f.Prompt = &frame.Prompt{Chosen: 0, Choices: make([]frame.Choice, 20), Hint: "put KEY VALUE"}
	checkASCII(t, "prompt", drawInto(f, 80, 24))
	f.Prompt = nil
	f.Dialog = &frame.Dialog{Title: "put", Lines: make([]frame.Line, 90), Menu: []frame.MenuItem{{Key: "a", Does: "b"}}}
	f.Playing, f.Speed = true, "0.25×"
	checkASCII(t, "dialog", drawInto(f, 120, 40))
	checkASCII(t, "too small", drawInto(f, 20, 10))
}

// checkASCII fails for each symbol that has no ASCII character of its own. Such a symbol stays as it is,
// or becomes "?". Only ◆ has the character "?".
func checkASCII(t *testing.T, screen string, g *grid.Grid) {
	t.Helper()
	before := []rune(g.Render(grid.Plain()))
	g.ASCII()
	after := []rune(g.Render(grid.Plain()))
	if len(before) != len(after) {
		t.Fatalf("%s: %d characters became %d", screen, len(before), len(after))
	}
	missing := map[rune]bool{}
	for i, r := range after {
		if r > '~' || r == '?' && before[i] > '~' && before[i] != '◆' {
			missing[before[i]] = true
		}
	}
	var list strings.Builder
	for r := range missing {
		fmt.Fprintf(&list, " %c %U", r, r)
	}
	if len(missing) > 0 {
		t.Errorf("%s: these symbols have no ASCII character:%s", screen, &list)
	}
}

// drawInto draws a frame, and gives it the result, as the screen does before a key.
func drawInto(f *frame.Frame, w, h int) *grid.Grid {
	p := Draw(f, w, h)
	f.Drawing = p.Drawing
	return p.Grid
}
