package ringview

import (
	"slices"
	"sort"
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file draws the entries of a node: the newest ones, and the first one that differs from another log.

// drawLog draws one entry in each row, or several in a single row.
func (b box) drawLog(c grid.Canvas) {
	log := b.n.Log
	switch last := log.Last(); {
	case b.n.Unknown.Has(view.FactLog) && last > 0:
		c.Within(1, 0, c.W()-1, paint.Text, b.F("at least %d/%d", log.Term(last), last))
	case b.n.Unknown.Has(view.FactLog) || b.n.HidesFiles() && !b.n.Up:
	case isPlain(b.Frame):
		b.drawWrites(c)
	case last == 0:
		c.Text(0, 0, paint.Faint, " "+b.T("log")+" "+b.T("empty"))
	case log.Entry(last) == nil:
		c.Within(1, 0, c.W()-1, paint.Dim, "░ "+position(log.Term(last), last))
	case c.H() > 1:
		for y, index := range b.shownIndexes(c.H()) {
			b.drawTile(c.Row(y), 0, index, b.entry(index, c.W()))
		}
	default:
		b.drawInRow(c)
	}
}

// drawInRow draws the newest entry, and before it another one if there is room. A conflict or a mark always gets its room.
func (b box) drawInRow(c grid.Canvas) {
	const pair = 2
	indexes := b.shownIndexes(pair)
	older, last := indexes[0], indexes[len(indexes)-1]
	least, room := b.entry(older, 0).width(), c.W()
	switch {
	case older == last:
	case slices.Contains(b.markedIndexes(), older):
		room -= b.entry(older, room-b.entry(last, 0).width()).width()
	case older == b.firstConflict():
		room -= least
	}
	x, newest := 0, b.entry(last, room)
	if left := c.W() - newest.width(); older != last && left >= least {
		x = b.drawTile(c, x, older, b.entry(older, left))
	}
	b.drawTile(c, x, last, newest)
}

// shownIndexes returns at most count indexes in their order: the last ones, and the first conflict instead of the oldest
// of these. The entries that only add the first members are left out, unless the log has no others. A run of empty
// entries has only its last index.
func (b box) shownIndexes(count int) []uint64 {
	log := b.n.Log
	indexes := append(make([]uint64, 0, count), log.Last())
	addsFounder := func(e *raftpb.Entry) bool { return e.Term == 1 && e.Type != raftpb.EntryNormal }
	for len(indexes) < count {
		before := log.Entry(b.folds.Around(indexes[len(indexes)-1]).First - 1)
		if before == nil || addsFounder(before) {
			break
		}
		indexes = append(indexes, before.Index)
	}
	slices.Reverse(indexes)
	if conflict := b.firstConflict(); conflict != 0 && conflict < indexes[0] {
		indexes[0] = conflict
	}
	return b.withMarked(indexes, count)
}

// firstConflict returns the first index at which another node has an entry of another term, 0 for none. Logs that agree at
// an index also agree before it.
func (b box) firstConflict() (first uint64) {
	own := b.n.Log
	for _, other := range b.all {
		if other.Unknown.Has(view.FactLog) || other.Log == nil || other.Removed {
			continue
		}
		from, to := max(own.First(), other.Log.First()), min(own.Last(), other.Log.Last())
		if from > to || own.Term(to) == other.Log.Term(to) {
			continue
		}
		differs := func(i int) bool { return own.Term(from+uint64(i)) != other.Log.Term(from+uint64(i)) }
		if index := from + uint64(sort.Search(int(to-from), differs)); first == 0 || index < first {
			first = index
		}
	}
	return first
}

func position(term, index uint64) string {
	return strconv.FormatUint(term, 10) + "/" + strconv.FormatUint(index, 10)
}

// tile is an entry as it is drawn: its position between two edges, and its content.
type tile [4]paint.Piece

func (t tile) width() int { return paint.Width(t[:]) }

func (b box) drawTile(c grid.Canvas, x int, index uint64, t tile) (end int) {
	b.Locate(c, grid.Rect{X: x, W: t.width(), H: 1}, frame.Item{Kind: frame.Entry, Number: index})
	return paint.Write(c, x, 0, c.W(), t[:]...)
}

// entry returns the position of an entry, and its content if enough of that fits in room columns. The position is filled if
// the node knows that the entry is committed. It has a ✓ if only the cluster knows that.
func (b box) entry(index uint64, room int) tile {
	const minContent = 6
	e := b.n.Log.Entry(index)
	edge, fill, left, right := paint.Term(e.Term), paint.Term(e.Term), "▕", "▏"
	text := position(e.Term, index)
	switch isCertain := !b.n.Unknown.Has(view.FactCommit) && !b.HasOpenQuestion; {
	case index <= b.n.Commit:
		fill, left, right = paint.TermFilled(e.Term), "▐", "▌"
	case isCertain && b.View().IsCommitted(b.n.Node, index):
		text += "✓"
	}
	t := tile{paint.In(edge, left), paint.In(fill, text), paint.In(edge, right)}
	content, style := traffic.EntryGist(b.Frame, e), paint.Text
	if run := b.folds.Around(index); run.Len() > 1 && run.Last == index {
		content = "×" + strconv.Itoa(run.Len())
	}
	if len(e.Data) == 0 {
		style = paint.Dim
	}
	if room -= t.width(); room >= min(grid.Width(content), minContent) {
		t[3] = paint.In(style, grid.Clip(content, room))
	}
	return t
}
