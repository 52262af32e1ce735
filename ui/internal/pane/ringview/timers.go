package ringview

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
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
	var text [3]paint.Piece
	if b.hasNumbers() && c.W() >= wordedBox {
		text[0] = b.formatCount(room, true)
	} else if timer, ok := b.timer(); ok {
		text = b.formatLabelledBar(timer, room)
	}
	var before, after paint.Piece
	if width := paint.Width(text[:]); width > 0 && width < room {
		before = blank
		if width+1 < room {
			after = blank
		}
	}
	pieces := [...]paint.Piece{before, text[0], text[1], text[2], after}
	paint.Write(c, (c.W()-paint.Width(pieces[:]))/2, 0, c.W()-1, pieces[:]...)
}

func (b box) formatLabelledBar(timer nodestate.Timer, room int) [3]paint.Piece {
	const shortBar, usualBar, longBar = 2, 5, 7
	word := b.T(string(timer.Short)) + " "
	cells := min(room-grid.Width(word), longBar)
	if cells < shortBar {
		word, cells = "", usualBar
	}
	full, rest := b.formatRisingBar(timer, cells)
	return [...]paint.Piece{paint.Label(word), paint.In(timer.Style, full), paint.In(paint.Faint, rest)}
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

// countText has all that decides the text of a timer. It is the key of that text in the cache.
type countText struct {
	nodestate.Timer
	old, width int
	hasLabel   bool
}

// formatCount returns a timer as "3→4 of 17", as far as width has room for the old value. With hasLabel, it says what it counts.
func (b box) formatCount(width int, hasLabel bool) paint.Piece {
	if !b.hasTimer() {
		return paint.Piece{}
	}
	timer := nodestate.TimerOf(b.Frame, b.n.Node)
	style, count := paint.Dim, countText{Timer: timer, old: timer.Now, width: width, hasLabel: hasLabel}
	if timer.Style == paint.Warn {
		style = paint.Warn
	}
	if old, hasChanged := b.findOldCount(timer); hasChanged {
		style, count.old = paint.Changed, old
	}
	return paint.In(style, memo.Get(b.Memo, count, func() string { return grid.Fit(width, b.listCounts(count)...) }))
}

// listCounts returns the texts for a timer, the longest first.
func (b box) listCounts(t countText) []string {
	now := t.Count(b.Frame)
	changed := now
	if t.old != t.Now && t.old <= t.Limit { // a higher count belongs to the timeout before, and would look overdue
		changed = strconv.Itoa(t.old) + "→" + now
	}
	switch {
	case !t.hasLabel:
		return []string{changed, now}
	case t.Label == "heartbeat": // the sign would make it an election timer
		return []string{b.T("beat") + " " + changed, b.T("beat") + " " + now, ""}
	}
	forms := []string{b.T(string(t.Short)) + " " + changed, timerSign + " " + changed, timerSign + changed}
	if changed != now {
		forms = append(forms, changed, timerSign+" "+now, timerSign+now)
	}
	return forms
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
