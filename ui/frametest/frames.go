package frametest

import (
	"fmt"
	"strings"
	"testing"
	"unicode"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// CheckFrames checks an English screen: its frames are closed, no word touches their sides, and nothing covers the side of a node.
func CheckFrames(t testing.TB, screen string, l frame.Layout, areas []frame.HitArea) {
	t.Helper()
	var cells [][]rune
	for row := range strings.SplitSeq(screen, "\n") {
		cells = append(cells, []rune(fmt.Sprintf("%-*s", l.Screen.W, row)))
	}
	isWord := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	checkSides := func(r grid.Rect, signs string, needsAir bool) {
		for y, row := range cells[r.Y:r.Bottom()] {
			if !strings.ContainsRune(signs, row[r.X]) || !strings.ContainsRune(signs, row[r.Right()-1]) {
				t.Fatalf("%v is open in its row %d:\n%s", r, y, screen)
			}
			if needsAir && (isWord(row[r.X+1]) || isWord(row[r.Right()-2])) {
				t.Fatalf("a word touches %v in its row %d:\n%s", r, y, screen)
			}
		}
	}
	for _, p := range l.Panels() {
		p.H-- // the timeline or the stages can stand where a divider meets the lower border
		checkSides(p.Rect, "│╭╮╰╯├┤┬┴┼", true)
	}
	checkSides(grid.Rect{X: l.Foot.X - 1, Y: l.Foot.Y, W: l.Foot.W + 2, H: 1}, "╰╯┴", false)
	for _, a := range areas {
		if a.Item.Kind == frame.Node && a.Pane == frame.NodesPane && a.Rect.H > 2 {
			checkSides(a.Rect, "│╭╮╰╯┃┏┓┗┛╎╏┆┇", false)
		}
	}
}
