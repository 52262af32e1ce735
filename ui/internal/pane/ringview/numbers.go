package ringview

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/paint"
)

// This file chooses and fills the columns of the two levels. The fields of a leader have raft's names in all languages.

// Columns that the entries keep.
const (
	widthOfOneEntry    = 20 // the folds, and one entry with its content
	widthOfTwoEntries  = 29
	widthOfFourEntries = 48
)

// chooseLevelColumns returns the columns beside logs of that width, and those below them.
func (p *picture) chooseLevelColumns(width int) (beside, below []column) {
	if p.plan.Boxes[0].H == 1 {
		beside = append(beside, p.measureColumn(termField, width))
	}
	if p.hasNumbers() {
		var numbers []column
		numbers, below = p.moveNumbersBelow(p.rankNumbers())
		beside = p.fitNumbers(beside, numbers, width-widthOfOneEntry)
	}
	store := p.measureStoreColumn(width)
	hasRoom := width-widthOf(beside)-store.width-1 >= widthOfTwoEntries
	hasRoom = hasRoom || !p.hasNumbers() && len(beside) == 0
	if p.hasStoreColumn = !p.Unknown().Has(view.FactStore) && (hasRoom || p.marksKey()); p.hasStoreColumn {
		beside = slices.Insert(beside, 0, store)
	}
	isCommit := func(c column) bool { return c.field == commitField }
	p.hasCommitColumn = slices.ContainsFunc(beside, isCommit) || slices.ContainsFunc(below, isCommit)
	p.widenNumbers(beside, width-widthOfFourEntries)
	p.widenNumbers(below, p.plan.Numbers.W-p.nameEnd())
	return beside, below
}

// measureStoreColumn returns the column of the stores for logs of that width. It can still get more: see widenStores.
func (p *picture) measureStoreColumn(width int) column {
	const roomyWidth = 115 // the numbers leave room for four entries and the stores
	store := p.measureColumn(storeField, width)
	switch {
	case p.marksKey():
	case width >= roomyWidth:
		store.width = max(store.width, p.measureStoresOnce(width*3/10))
	case p.hasNumbers():
		store.width = max(store.width/2, len("color=red"))
	}
	return store
}

// measureStoresOnce is measureStores with the cache of the frame. The marks of a lesson can change the result.
func (p *picture) measureStoresOnce(most int) int {
	type key struct {
		step *view.Step
		most int
	}
	if p.Lesson != nil {
		return p.measureStores(most)
	}
	return memo.Get(p.Memo, key{p.Step(p.At), most}, func() int { return p.measureStores(most) })
}

// rankNumbers returns the columns that the source knows, by their right to room.
func (p *picture) rankNumbers() []column {
	all := make([]column, 0, storeField)
	fields := [...]field{matchField, nextField, commitField, stateField, timerField, appliedField, voteField}
	if p.isElecting() {
		fields = [...]field{voteField, timerField, commitField, appliedField, matchField, nextField, stateField}
	}
	for _, f := range fields {
		isInBox := f == timerField && p.plan.Boxes[0].W >= wordedBox
		if !isInBox && !p.Unknown().Has(fieldFacts[f]) {
			all = append(all, p.measureColumn(f, 0))
		}
	}
	return all
}

// isElecting reports whether the votes matter more than the progress.
func (p *picture) isElecting() bool {
	return p.progressOwner() == nil || slices.ContainsFunc(p.nodes, func(n *view.Node) bool { return n.Up && n.Role == view.Candidate })
}

// moveNumbersBelow takes as many of the last fields as fit below the logs, and returns the others in their old order.
func (p *picture) moveNumbersBelow(ranked []column) (rest, below []column) {
	if p.plan.Numbers.Empty() {
		return ranked, nil
	}
	below = slices.SortedFunc(slices.Values(ranked), compareFields)
	for below != nil && widthOf(below) > p.plan.Numbers.W-p.nameEnd() {
		below = below[1:]
	}
	isBelow := func(c column) bool { return len(below) > 0 && c.field >= below[0].field }
	return slices.DeleteFunc(ranked, isBelow), below
}

// fitNumbers adds the first ranked columns that fit in width. If match and next do not, it goes on without the leader's fields.
func (p *picture) fitNumbers(columns, ranked []column, width int) []column {
	first := len(columns)
	columns = slices.Grow(columns, len(ranked)+1) // and one for the stores
	for count := len(ranked); count > 0; count-- {
		if ranked[count-1].field == matchField { // it does not stand without next
			continue
		}
		columns = append(columns[:first], ranked[:count]...)
		p.nameLeaderAtMatch(columns)
		if widthOf(columns) <= width {
			slices.SortFunc(columns, compareFields)
			return columns
		}
	}
	if len(ranked) > 0 && ranked[0].field == matchField {
		return p.fitNumbers(columns[:first], slices.DeleteFunc(ranked, func(c column) bool { return c.field.isOfLeader() }), width)
	}
	return columns[:first]
}

// nameLeaderAtMatch says whose match and next the columns have, if they lack the state, whose title says that.
func (p *picture) nameLeaderAtMatch(columns []column) {
	match := slices.IndexFunc(columns, func(c column) bool { return c.field == matchField })
	if match < 0 || slices.ContainsFunc(columns, func(c column) bool { return c.field == stateField }) {
		return
	}
	c := &columns[match]
	if lead := p.progressOwner(); lead != nil {
		c.title = p.Node(lead.ID) + ": " + c.title
	}
	c.width = max(c.width, p.NodeWidth()+len(": match"))
}

func compareFields(a, b column) int { return cmp.Compare(a.field, b.field) }

// widenNumbers gives the columns room for their longest changes, as far as they then fit in width.
func (p *picture) widenNumbers(columns []column, width int) {
	for i := range slices.Backward(columns) {
		c, wanted := &columns[i], 0
		switch c.field {
		case commitField, appliedField, matchField, nextField:
			wanted = 2*p.indexDigits() + 1
		case stateField:
			wanted = grid.Width("repl.→probe paused")
		}
		if wanted > c.width && widthOf(columns)+wanted-c.width <= width {
			c.width = wanted
		}
	}
}

// indexDigits returns the digits of the highest index that a column can have.
func (p *picture) indexDigits() int {
	var last uint64
	for _, n := range p.nodes {
		last = max(last, n.Log.Last(), n.Commit)
	}
	return countDigits(last + 1)
}

// measureNumber returns the least width of a column with numbers.
func (p *picture) measureNumber(f field) int {
	const ofChange = 5 // "10→11"
	switch f {
	case timerField:
		return len("10 of 20")
	case voteField:
		return max(p.NodeWidth(), ofChange)
	case termField:
		return len("1000")
	case stateField:
		return len("probe paused") + 1 // and an arrow
	}
	return max(p.indexDigits(), ofChange)
}

// progressOwner returns the leader whose progress the columns have, nil for none. Of two leaders, it is the selected one.
func (p *picture) progressOwner() *view.Node {
	if n := p.View().Node(p.Selected); n != nil && n.Up && n.Role == view.Leader {
		return n
	}
	return p.leader()
}

// formatNumberCell returns the value of a node in a column of that width. Its text is "" if the field does not apply.
func (p *picture) formatNumberCell(f field, n nodestate.Node, width int) paint.Piece {
	switch {
	case f == timerField:
		return p.boxOf(n.Node).formatCount(width, false)
	case f == voteField:
		return p.formatVoteChange(n, width)
	case f == appliedField && n.Down():
		return noValue
	}
	return p.formatCounter(n, width, func(n *view.Node) (uint64, bool) {
		switch f {
		case termField:
			return n.Term, isKnown(f, n) && !hidesTerm(n)
		case commitField:
			return n.Commit, isKnown(f, n)
		}
		return n.Applied, isKnown(f, n) && !n.Down()
	})
}

func (p *picture) formatVoteChange(n nodestate.Node, width int) paint.Piece {
	name := func(id view.NodeID) string {
		if id == 0 {
			return noValue.Text
		}
		return p.Node(id)
	}
	old, hasChanged := findOldValue(p, n, func(n *view.Node) (view.NodeID, bool) {
		return n.Vote, isKnown(voteField, n) && (n.Vote != 0 || !n.IsRecorded())
	})
	switch {
	case n.Vote == 0 && n.IsRecorded(): // its files can lack the vote
		return paint.Piece{}
	case hasChanged:
		return formatChange(name(old), name(n.Vote), width)
	case n.Vote == 0:
		return noValue
	}
	return paint.Plain(name(n.Vote))
}

// formatProgressCell returns what the leader knows of a member. It sends nothing to itself, so its own row has only match.
func (p *picture) formatProgressCell(f field, id view.NodeID, width int) paint.Piece {
	owner := p.progressOwner()
	if owner == nil || owner.Unknown.Has(view.FactProgress) || owner.ProgressOf(id).ID == 0 || id == owner.ID && f != matchField {
		return paint.Piece{}
	}
	lead := nodestate.Of(p.Frame, owner)
	read := func(n *view.Node) (view.Progress, bool) {
		progress := n.ProgressOf(id)
		return progress, progress.ID != 0 && n.Term == owner.Term
	}
	if f == stateField {
		return p.formatStateChange(lead, width, read)
	}
	return p.formatCounter(lead, width, func(n *view.Node) (uint64, bool) {
		progress, has := read(n)
		if f == matchField {
			return progress.Match, has
		}
		return progress.Next, has
	})
}

func (p *picture) formatStateChange(lead nodestate.Node, width int, read func(*view.Node) (view.Progress, bool)) paint.Piece {
	type flow struct {
		state    view.ProgressState
		isPaused bool
	}
	readFlow := func(n *view.Node) (flow, bool) {
		progress, has := read(n)
		return flow{progress.State, progress.Paused && !p.HasOpenQuestion}, has
	}
	now, _ := readFlow(lead.Node)
	style, text := paint.Text, now.state.String()
	if now.isPaused {
		style, text = paint.Warn, p.F("%s paused", text)
		if grid.Width(text) > width {
			text = p.F("%s paused", abbreviateState(now.state))
		}
	}
	switch old, hasChanged := findOldValue(p, lead, readFlow); {
	case !hasChanged:
		return paint.In(style, text)
	case old.state == now.state:
		return paint.In(paint.Changed, text)
	case grid.Width(old.state.String()+"→"+text) > width:
		return formatChange(abbreviateState(old.state), text, width)
	default:
		return formatChange(old.state.String(), text, width)
	}
}

// abbreviateState returns "probe", "repl." or "snap.".
func abbreviateState(s view.ProgressState) string {
	const letters = 4
	if name := s.String(); len(name) > letters+1 {
		return name[:letters] + "."
	}
	return s.String()
}

// drawNumbersBelow draws the columns that stand below the logs, with the names of the nodes in rows.
func (p *picture) drawNumbersBelow(columns []column, rows []int) {
	c := p.c.Sub(p.plan.Numbers)
	if len(columns) == 0 {
		return
	}
	c.Repeat(0, 0, p.nameEnd(), paint.Faint, '─')
	end := p.nameEnd() + widthOf(columns) + 1
	c.Repeat(end, 0, c.W()-end, paint.Faint, '─')
	for k, i := range rows {
		c.Within(1, 1+k, p.nameEnd()-1, paint.Strong, p.Node(p.nodes[i].ID))
	}
	p.drawColumns(c.Sub(grid.Rect{X: p.nameEnd(), W: c.W() - p.nameEnd(), H: c.H()}), columns, rows)
}
