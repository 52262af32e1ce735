package ringview

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/ticksummary"
	"raftviz/ui/paint"
)

// This file has the timers of the two levels: a bar that rises with each tick, or the numbers.

// timerSign stands for the word in a narrow box. Without it, a count below a candidate looks like its votes.
const timerSign = "◷"

// drawLevelFoot draws the timer into the lower border. A box without room for the numbers has the bar.
func (b box) drawLevelFoot(c grid.Canvas) {
	room := c.W() - len("||")
	var pieces []paint.Piece
	if b.hasNumbers() && c.W() >= wordedBox {
		pieces = []paint.Piece{b.formatCount(room, true)}
	} else if timer, ok := b.timer(); ok {
		pieces = b.formatLabelledBar(timer, room)
	}
	if width := paint.Width(pieces); width > 0 && width < room {
		pieces = slices.Insert(pieces, 0, blank)
		if width+1 < room {
			pieces = append(pieces, blank)
		}
	}
	paint.Write(c, (c.W()-paint.Width(pieces))/2, 0, c.W()-1, pieces...)
}

func (b box) formatLabelledBar(timer nodestate.Timer, room int) []paint.Piece {
	const shortBar, usualBar, longBar = 2, 5, 7
	word := b.T(string(timer.Short)) + " "
	cells := min(room-grid.Width(word), longBar)
	if cells < shortBar {
		word, cells = "", usualBar
	}
	full, rest := b.formatRisingBar(timer, cells)
	return []paint.Piece{paint.Label(word), paint.In(timer.Style, full), paint.In(paint.Faint, rest)}
}

// formatRisingBar returns the filled part of a bar and its rest. It is empty only at 0, and full only at the timeout.
func (b box) formatRisingBar(t nodestate.Timer, cells int) (full, rest string) {
	parts, empty := []string{"", "▏", "▎", "▍", "▌", "▋", "▊", "▉", "█"}, "▁"
	if b.Signs.ASCII {
		parts, empty = []string{"", ":", "=", "#"}, "."
	}
	perCell, limit := len(parts)-1, max(t.Limit, 1)
	level := cells * perCell
	if t.Now < limit {
		level = min((t.Now*level+limit-1)/limit, level-1)
	}
	full = strings.Repeat(parts[perCell], level/perCell) + parts[level%perCell]
	return full, strings.Repeat(empty, cells-(level+perCell-1)/perCell)
}

// formatCount returns a timer as "3→4 of 17", as far as width has room for the old value. With hasLabel, it says what it counts.
func (b box) formatCount(width int, hasLabel bool) paint.Piece {
	if !b.hasTimer() {
		return paint.Piece{}
	}
	timer := nodestate.TimerOf(b.Frame, b.n.Node)
	style, counts := paint.Dim, []string{timer.Count(b.Frame)}
	if timer.Style == paint.Warn {
		style = paint.Warn
	}
	if old, hasChanged := b.findOldCount(timer); hasChanged {
		style = paint.Changed
		if old != timer.Now { // otherwise only the timeout is new
			counts = slices.Insert(counts, 0, strconv.Itoa(old)+"→"+counts[0])
		}
	}
	if !hasLabel {
		return paint.In(style, grid.Fit(width, counts...))
	}
	word, changed := b.T(string(timer.Short)), counts[0]
	if timer.Label == "heartbeat" { // the sign would make it an election timer
		word = b.T("beat")
		return paint.In(style, grid.Fit(width, word+" "+changed, word+" "+counts[len(counts)-1], ""))
	}
	forms := []string{word + " " + changed, timerSign + " " + changed, timerSign + changed}
	if len(counts) > 1 {
		forms = append(forms, changed, timerSign+" "+counts[1], timerSign+counts[1])
	}
	return paint.In(style, grid.Fit(width, forms...))
}

// findOldCount returns the count of a timer before it has changed, or before its timeout has.
func (b box) findOldCount(now nodestate.Timer) (count int, ok bool) {
	old, ok := findOldValue(b.picture, b.n, func(n *view.Node) ([2]int, bool) {
		t := nodestate.TimerOf(b.Frame, n)
		return [2]int{t.Now, t.Limit}, n.Up && t.Label == now.Label && !n.Unobserved()
	})
	if !ok || b.Tick == nil {
		return old[0], ok
	}
	i := slices.IndexFunc(b.Tick.Rows, func(r ticksummary.Row) bool { return r.Now.ID == b.n.ID })
	if r := &b.Tick.Rows[i]; r.ResetBy != nil && now.Now == 0 && !r.RanOut { // it has ticked before the reset, as the summary says
		return int(r.ResetAt), true
	}
	return old[0], true
}
