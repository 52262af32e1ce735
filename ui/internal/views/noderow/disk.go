package noderow

import (
	"fmt"
	"sort"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file draws what a node has saved in its files.

// ruler draws the indexes of the entries, and says which of them the node has not saved. With little room it says only that.
func (p *pane) ruler(c grid.Canvas) {
	first, last := firstUnsaved(p.n), p.n.Log.Last()
	if first > last {
		p.strip.Ruler(c, p.stripColumn, 0)
		return
	}
	indexes := strconv.FormatUint(first, 10)
	if first < last {
		indexes += fmt.Sprintf("…%d", last)
	}
	text, x := p.f.F("%s not saved", indexes), p.stripColumn+p.strip.Column(first)
	if fitsBelowItsTile := x >= p.stripColumn && x+grid.Width(text) <= p.room(); fitsBelowItsTile {
		p.strip.Ruler(c.Sub(grid.Rect{W: x - 1, H: 1}), p.stripColumn, 0)
		c.Text(x, 0, paint.Warn, text)
		return
	}
	c.Right(c.W(), 0, paint.Warn, grid.Fit(c.W(), p.f.F("index %s not saved", indexes), text, p.f.T("unsaved")))
}

// firstUnsaved returns the index of the node's first entry that a crash would lose. It is beyond the log if there is none,
// or if the source does not say.
func firstUnsaved(n *view.Node) uint64 {
	first, end := n.Log.First(), n.Log.Last()+1
	if !n.Up || n.Disk == nil || n.Disk.Killed == nil || first >= end {
		return end
	}
	kept := n.Remains(false)
	saved := sort.Search(int(end-first), func(i int) bool {
		index := first + uint64(i)
		return index > kept.Snapshot && kept.TermAt(index) != n.Log.Term(index)
	})
	return first + uint64(saved)
}

// minDiskRows is the number of rows in a box that has the disk.
const minDiskRows = 7

// listDisk adds two rows for what a restart would read from the node's files, in a box with so many rows.
func (p *pane) listDisk(rows int) {
	if p.n.Disk != nil && rows >= minDiskRows {
		p.rows = append(p.rows, row{diskRank, (*pane).savedLog}, row{diskRank, (*pane).savedHardState})
	}
}

// savedLog draws the last index in the files, and the snapshot.
func (p *pane) savedLog(c grid.Canvas) {
	last, snapshot, label := p.n.Disk.Last, p.n.Disk.Snapshot, p.f.T("on disk")
	if kept := p.n.Disk.Killed; kept != nil { // a restart ignores a snapshot until the WAL has its commit index
		last, snapshot = kept.Last, kept.Snapshot
	}
	if p.slim() {
		label = p.f.T("disk")
	}
	if last == 0 {
		p.labelled(c, label, paint.In(paint.Faint, p.f.T("empty")))
		return
	}
	room := p.room() - p.valueColumn(label) // the same in all boxes
	parts := [][]paint.Piece{{paint.Plain(grid.Fit(room, p.f.F("up to entry %d", last), strconv.FormatUint(last, 10)))}}
	if snapshot > 0 {
		parts = append(parts, []paint.Piece{paint.Plain(p.f.T("  snapshot ") + strconv.FormatUint(snapshot, 10))})
	}
	p.labelled(c, label, paint.Fitting(room, parts...)...)
}

// savedHardState draws the HardState in the files, below the value of savedLog.
func (p *pane) savedHardState(c grid.Canvas) {
	if d := p.n.Disk; d.Killed == nil && d.BufferedBytes > 0 { // only the buffered HardState is known
		return
	}
	kept, x := p.n.Remains(false), p.valueColumn(p.f.T("on disk"))
	if p.slim() {
		x = 1
	}
	paint.Write(c, x, 0, c.W(), paint.Fitting(p.room()-x,
		[]paint.Piece{paint.Label(p.f.T("commit") + " "), paint.Plain(strconv.FormatUint(kept.Commit, 10))},
		[]paint.Piece{paint.Label(p.f.T("  term ")), paint.Plain(strconv.FormatUint(kept.Term, 10))},
		[]paint.Piece{paint.Label(p.f.T("  vote ")), paint.Plain(p.f.Node(kept.Vote))},
	)...)
}
