package spacetime

import (
	"sort"

	"raftviz/ui/frame"
)

// window is the part of a diagram that is drawn: the rows from lo up to, but not including, hi.
type window struct {
	*diagram
	lo, hi int
}

// choose returns the rows for a sheet of the given size. The current step is among them, unless the
// selected item is too far away. Then choose scrolls only as far as necessary to show the item.
//
// While the window is around the current step, the pane's value in Tops is 0. After scrolling, it
// is the last step of the window, plus 1, so that it is never 0.
func choose(f *frame.Frame, width, rows int) window {
	selected, scrolled := f.Cursors[frame.SpaceTimePane], &f.Tops[frame.SpaceTimePane]
	if selected.Kind == frame.Nothing || *scrolled > f.Newest+1 {
		*scrolled = 0
	}
	if *scrolled <= f.Oldest {
		d := read(f, f.At, width, rows)
		now := d.rowOf(f.At)
		below := rows / 3
		if f.Recorded() {
			below = rows * 2 / 3
		}
		w := d.window(now+1+max(below, rows-1-now), rows)
		r := d.rowOfItem(selected)
		atEdge := r == 0 && d.from > f.Oldest // the arrow keys need the steps before the diagram
		if selected.Kind == frame.Nothing || r >= w.lo && r < w.hi && !atEdge {
			*scrolled = 0
			return w
		}
		*scrolled = d.rows[w.hi-1].last + 1
	}
	step := min(max(selected.Step, f.Oldest), f.Newest)
	d := read(f, step, width, rows)
	row := max(d.rowOfItem(selected), 0)
	if !d.newest && row+rows >= len(d.rows) {
		// The selected message arrives long after it was sent.
		d = read(f, d.rows[row].last, width, rows)
		row = max(d.rowOfItem(selected), 0)
	}
	w := d.window(min(max(d.rowOf(*scrolled-1), row)+1, row+rows), rows)
	*scrolled = d.rows[w.hi-1].last + 1
	return w
}

// window returns the given number of rows that end before row hi. If the diagram does not have them
// all, the window is moved, or has fewer rows.
func (d *diagram) window(hi, rows int) window {
	hi = min(max(hi, rows), len(d.rows))
	return window{d, max(hi-rows, 0), hi}
}

// stepsPerRow is an estimate: most rows have no more steps.
const stepsPerRow = 6

// read returns a diagram of the steps around a step. It has enough rows to scroll by a whole window
// in both directions, unless this needs more steps than a screen may read.
func read(f *frame.Frame, step, width, rows int) *diagram {
	around := func(back, ahead int) *diagram {
		return build(f, firstStep(f, step, reach(f, step, back, -1)), min(step+reach(f, step, ahead, 1), f.Newest), width)
	}
	if few := rows * stepsPerRow; !mayFold(f) || !seemsIdle(f, firstStep(f, step, few), min(step+few, f.Newest)) {
		d := around(few, few)
		row := d.rowOf(step)
		enoughAbove, enoughBelow := row >= rows || d.from == f.Oldest, row+rows < len(d.rows) || d.newest
		if enoughAbove && enoughBelow {
			return d
		}
	}
	return around(frame.LookBack*3/4, frame.LookBack/2)
}

// seemsIdle looks at some of the steps from..to, and reports whether they have only heartbeats. Then the folded steps
// fill few rows, and it would be a waste to build their diagram.
func seemsIdle(f *frame.Frame, from, to int) bool {
	const every = 16
	for i := from; i <= to; i += every {
		if !isIdle(f.Step(i)) {
			return false
		}
	}
	return true
}

// firstStep returns the first step of a diagram that has about back steps before the given one. If
// possible, it is the first step of a tick. A new tick always begins a new row, so the rows after
// it do not depend on where the diagram begins.
func firstStep(f *frame.Frame, step, back int) int {
	const every = 128 // without a new tick nearby, the first step changes only every 128 steps
	first := max(max(step-back, 0)/every*every, f.Oldest)
	for i := first; i > f.Oldest && i < min(first+every, step); i++ {
		if f.Step(i).Tick != f.Step(i-1).Tick {
			return i
		}
	}
	return first
}

// rowOf returns the last row that begins with the given step or an earlier one, and the first row
// if there is none.
func (d *diagram) rowOf(step int) int {
	return max(sort.Search(len(d.rows), func(i int) bool { return d.rows[i].first > step })-1, 0)
}
