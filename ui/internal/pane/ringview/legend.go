package ringview

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// This file draws the lines below the logs: their key, how far the log is really committed, and the stores.

// drawLegend explains the fill of an entry, and its position.
func (r *ruler) drawLegend(c grid.Canvas) {
	if c.H() == 0 {
		return
	}
	e := r.anyEntry(r.last)
	if len(r.open) > 0 {
		e = r.anyEntry(r.open[len(r.open)-1].Last)
	} else if e == nil || isPlain(r.Frame) {
		return
	}
	x := 1
	drawSample := func(isFilled bool, text string) {
		width := grid.Width(text) + len("[]")
		notate.DrawTile(r.Frame, c.Sub(grid.Rect{X: x, W: width, H: 1}), e.Term, isFilled, text)
		x += width + 1
	}
	if isPlain(r.Frame) {
		drawSample(false, r.T("not final"))
		drawSample(true, r.T("final")+" ✓")
		return
	}
	drawSample(true, r.T("filled"))
	long, short := r.T("its node knows that it is committed"), r.T("known as committed")
	at := "  " + notate.Position(e.Term, e.Index)
	spelled, terse := at+r.F(": term %d, index %d", e.Term, e.Index), at+r.T(": term/index")
	if r.lacksRoomForWord {
		spelled = "  " + conflictSign + " " + r.T("conflict")
		terse = spelled
	}
	if r.Lesson != nil && !r.lacksRoomForWord { // an open question hides the line that says what is really committed
		short = r.T("its node knows of the commit")
	}
	forms := []string{long + spelled, short + spelled, short + terse, short}
	const boxWithWord = len("| timer 10 of 20 |")
	hasTimerSign := r.plan.Boxes[0].W >= wordedBox && r.plan.Boxes[0].W < boxWithWord
	if r.hasNumbers() && !r.Unknown().Has(view.FactTimers) && hasTimerSign {
		timer := "  " + timerSign + " " + r.T("timer")
		forms = []string{short + spelled + timer, short + terse + timer, short + timer, short}
	} else if r.hasLevels() {
		forms = forms[1:]
	}
	c.Text(x, 0, paint.Dim, grid.Fit(c.W()-x, forms...))
}

// fillFreeRows draws into the rows that the list has left: the stores if they have no column, and the key. The key has the
// last row, because directly below the logs it would look like one of them.
func (r *ruler) fillFreeRows(free freeRows) {
	const leastListWithKey = 5
	list := free.list
	if stores := r.formatStores(); stores != nil {
		row := free.quorum
		if row.Empty() && list.H > 0 {
			row, list.H = grid.Rect{X: list.X, Y: list.Y, W: list.W, H: 1}, list.H-1
		}
		paint.Write(r.c.Sub(row), 1, 0, row.W, stores...)
	}
	if list.H > 0 && r.plan.List.H >= leastListWithKey {
		r.drawLegend(r.c.Sub(grid.Rect{X: list.X, Y: r.plan.List.Bottom() - 1, W: list.W, H: 1}))
	}
}

// needsStoreLine reports whether a store has a key, and the stores have no column.
func (p *picture) needsStoreLine() bool {
	lacksColumn := p.hasLevels() && !p.hasStoreColumn && !p.plan.Logs.Empty()
	hasKey := func(n *view.Node) bool { return showsStore(n) && n.KV.Len() > 0 }
	return lacksColumn && !p.Unknown().Has(view.FactStore) && slices.ContainsFunc(p.nodes, hasKey)
}

func showsStore(n *view.Node) bool { return n.Up && isKnown(storeField, n) }

// formatStores returns the stores in one line: "kv  n1 n3: a=1  n2: empty". It returns nil unless needsStoreLine.
func (r *ruler) formatStores() []paint.Piece {
	if !r.needsStoreLine() {
		return nil
	}
	type store struct {
		keys  []paint.Piece
		nodes []view.NodeID
	}
	var stores []store
	for _, n := range r.nodes {
		if !showsStore(n) {
			continue
		}
		keys := nodestate.Of(r.Frame, n).Keys(r.plan.List.W)
		i := slices.IndexFunc(stores, func(s store) bool {
			return slices.EqualFunc(s.keys, keys, func(a, b paint.Piece) bool { return a.Text == b.Text })
		})
		if i < 0 {
			i, stores = len(stores), append(stores, store{keys: keys})
		}
		stores[i].nodes = append(stores[i].nodes, n.ID)
	}
	line := []paint.Piece{paint.Label("kv")}
	for _, s := range stores {
		line = append(append(line, paint.Label("  "+r.formatNodes(s.nodes)+": ")), s.keys...)
	}
	return line
}

// drawCommitted says how far the log is committed, and who does not know that. Without a row, it returns that as a note, if
// a node does not know it.
func (r *ruler) drawCommitted(c grid.Canvas) (notes []paint.Piece) {
	index := r.View().Committed.Index
	if index == 0 || isPlain(r.Frame) || !r.tellsCommits() {
		return nil
	}
	var behind []view.NodeID
	for _, n := range r.logs {
		if n.Commit > index { // a leader counts its own entry before it has saved it
			return nil
		}
		if n.Commit < index && !n.Removed {
			behind = append(behind, n.ID)
		}
	}
	switch {
	case r.hasLevels() && behind == nil, r.hasCommitColumn: // the fills or the numbers say it
	case c.H() > 0:
		c.Text(1, 0, paint.Text, r.formatCommitted(index, behind, c.W()-1))
	case behind != nil:
		notes = append(notes, paint.Label(r.formatCommitted(index, behind, r.widthOfNote())))
	}
	return notes
}

// widthOfNote returns the columns for the note about the commit index. It fits beside the quorum if that leaves enough.
func (r *ruler) widthOfNote() int {
	const least = len("committed up to 10; not known to all")
	width := r.plan.List.W - 1
	if quorums := r.formatQuorums(width); r.hasLevels() && len(quorums) == 1 {
		if rest := width - paint.Width(quorums) - len(separator.Text); rest >= least {
			return rest
		}
	}
	return width
}

// formatCommitted returns the longest text for drawCommitted that fits. The text of a step is the same in each frame.
func (r *ruler) formatCommitted(index uint64, behind []view.NodeID, width int) string {
	type key struct {
		step  *view.Step
		width int
	}
	return memo.Get(r.Memo, key{r.Step(r.At), width}, func() string { return grid.Fit(width, r.listCommitted(index, behind)...) })
}

// listCommitted returns the texts for drawCommitted, the longest first.
func (r *ruler) listCommitted(index uint64, behind []view.NodeID) []string {
	short := r.F("committed up to %d", index)
	if behind == nil {
		return []string{r.F("The log is committed up to index %d.", index), short}
	}
	who := r.formatNodes(behind)
	second := r.F("%s do not know that yet.", who)
	if len(behind) == 1 {
		second = r.F("%s does not know that yet.", who)
	}
	return []string{
		r.F("The log is committed up to index %d. %s", index, second), r.F("Committed up to %d. %s", index, second),
		r.F("%s; not known to %s", short, who), r.F("%s; not known to all", short), short,
	}
}

// tellsCommits reports whether the picture may say what the cluster has committed, beyond what each node knows.
func (r *ruler) tellsCommits() bool {
	hidesCommit := func(n *view.Node) bool { return n.Unknown.Has(view.FactCommit) }
	knowsEachCommit := len(r.logs) > 0 && !slices.ContainsFunc(r.logs, hidesCommit) && !slices.ContainsFunc(r.nodes, (*view.Node).Unobserved)
	lessonAllowsIt := !r.HasOpenQuestion && r.LessonDetail.HasLogs()
	return knowsEachCommit && lessonAllowsIt
}
