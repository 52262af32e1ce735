package paint

import (
	"strings"
	"testing"
)

func TestAMeterOfFiveCellsHasTenLevelsAndIsFullOnlyAtItsLimit(t *testing.T) {
	const cells, limit = 5, 19
	seen := map[[3]Piece]bool{}
	for now := range limit + 1 {
		m := Meter(cells, now, limit, Accent)
		text := m[0].Text + m[1].Text + m[2].Text
		isFull, isEmpty := !strings.Contains(text, "▱"), !strings.Contains(text, "▰")
		if seen[m] = true; isFull != (now == limit) || isEmpty != (now == 0) || Width(m[:]) != cells {
			t.Errorf("%d of %d is %q", now, limit, text)
		}
	}
	if len(seen) < 10 {
		t.Errorf("the meter has the levels %v", seen)
	}
}
