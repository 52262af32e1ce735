// Package readytable draws the table of Readies: a row for each Ready of each node, with its five fields as columns.
//
// The table has no cursor of its own. Its highlighted row is the Ready that the screen shows, and the keys that move in it
// go to another step. The table of a tick has the same rows. A frame finds its rows by binary search, and reads only the steps of the visible ones.
package readytable

import (
	"slices"
	"sort"

	"raftviz/cluster/explain/readylist"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// ReplacesEvents reports whether frame.EventsPane has the table, and not the list of events. The arguments are those of
// the frame.
func ReplacesEvents(page frame.Page, unknown view.Facts, isCopied bool) bool {
	return (page == frame.ClusterPage && !isCopied || page == frame.ReadyPage) && !unknown.Has(view.FactReady)
}

// table has the rows that the filter matches. A position is an index among these.
type table struct {
	*frame.Frame
	isFiltered bool
	// story has the places of a lesson's rows among all rows. It is nil if the table has all of them.
	story []int
	// len is the number of rows, and listed the number of those that can be visible.
	len, listed int
}

// line is a line of the table. It has the rows from first to last, which are several only for folded heartbeats.
type line struct{ first, last int }

// gap is a line that stands for the rows between the highlighted one and the present.
var gap = line{-1, -1}

func (l line) has(position int) bool { return l.first <= position && position <= l.last }

func (l line) isFold() bool { return l.last > l.first }

func newTable(f *frame.Frame) table {
	t := table{Frame: f, len: len(f.Summary.Readies.Rows())}
	if f.Found != nil && f.Found.Readies != nil {
		t.isFiltered, t.len = true, min(len(f.Found.Events), t.len) // a live cluster can have dropped rows since the search
	}
	if t.story = findStory(f); t.story != nil {
		t.len = len(t.story)
	}
	t.len = t.countUpTo(f.Newest)
	t.listed = t.countUpTo(max(f.At, f.SeenUpTo))
	return t
}

func (t *table) row(position int) readylist.Row {
	list := &t.Summary.Readies
	if t.isFiltered {
		ref := t.Found.Events[position]
		position, _ = list.Find(ref.Step, ref.Number)
	}
	if t.story != nil {
		position = t.story[position]
	}
	return list.Rows()[position]
}

// countUpTo returns the number of rows in a step and before it.
func (t *table) countUpTo(step int) int {
	return sort.Search(t.len, func(i int) bool { return t.row(i).Step > step })
}

// lineAt returns the line with a position, if the table has so many rows.
func (t *table) lineAt(position, rows int) line {
	r := t.row(position)
	if !r.OnlyHeartbeats || t.Unfolded {
		return line{position, position}
	}
	first := sort.Search(position, func(i int) bool { return t.row(i).Fold >= r.Fold })
	end := sort.Search(rows, func(i int) bool { return t.row(i).Fold > r.Fold })
	return line{first, end - 1}
}

// highlighted returns the position of the Ready that the screen shows, -1 if the table does not have it.
func (t *table) highlighted() int {
	shown := Shown(t.Frame)
	position := t.countUpTo(shown.Step - 1)
	if shown.Kind == frame.Nothing || position == t.len || itemOf(t.row(position)) != shown {
		return -1
	}
	return position
}

// visibleLines returns the lines around the shown step. If the user has chosen a node whose Ready is older than these, that
// Ready and a gap replace the first ones.
func (t *table) visibleLines(height int) []line {
	if t.listed == 0 || height <= 0 {
		return nil
	}
	present := max(t.countUpTo(t.At)-1, 0)
	lines := t.linesAround(present, height)
	highlighted := t.highlighted()
	isHidden := highlighted >= 0 && highlighted < lines[0].first
	followsTime := t.Playing || t.InTransit || t.Pinned
	if hasRoom := height > 2; !isHidden || followsTime || !t.ReadyOwner().Up || !hasRoom {
		return lines
	}
	return append([]line{t.lineAt(highlighted, t.listed), gap}, t.linesAround(present, height-2)...)
}

// linesAround returns the last lines of the table, or earlier ones that have the position after their first third.
func (t *table) linesAround(position, height int) []line {
	end := t.lineAt(position, t.listed).last + 1
	for later := 1; later < height-height/3 && end < t.listed; later++ {
		end = t.lineAt(end, t.listed).last + 1
	}
	lines := make([]line, 0, height)
	for first := end; first > 0 && len(lines) < height; first = lines[len(lines)-1].first {
		lines = append(lines, t.lineAt(first-1, t.listed))
	}
	slices.Reverse(lines)
	for ; end < t.listed && len(lines) < height; end = lines[len(lines)-1].last + 1 {
		lines = append(lines, t.lineAt(end, t.listed))
	}
	return lines
}
