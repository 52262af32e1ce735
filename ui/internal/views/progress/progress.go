// Package progress draws what leaders know of their members, the quorum that commits the next
// entry, and the configurations.
package progress

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// Draw draws what each leader knows of its members. Below that it says which voters the first
// leader needs to commit the next entry. If there is no leader, or if a recording does not say what it
// knows, Draw draws the state of each node.
func Draw(f *frame.Frame, c grid.Canvas) {
	title := []paint.Piece{paint.In(paint.Title, f.T("progress"))}
	ls := leaders(f)
	if len(ls) == 0 {
		why := f.T("  there is no leader")
		if n := f.View().Node(f.View().KnownLeader()); n != nil {
			why = f.F("  leader %v, term %d, runs in another process", n.ID, n.Term)
		}
		drawLeaderless(f, paint.Heading(c, append(title, paint.Label(why))))
		return
	}
	lead := ls[0]
	if lead.Unknown.Has(view.FactProgress) {
		drawLeaderless(f, paint.Heading(c, append(title, paint.Label(f.F("  leader %v, term %d", lead.ID, lead.Term)))))
		return
	}
	title = append(title, paint.Label(f.F("  leader %v, term %d", lead.ID, lead.Term)))
	body := c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1})
	var facts []fact
	if !f.HasOpenQuestion { // they would answer it
		type key struct {
			step *view.Step
			lead *view.Node
		}
		ofQuorum := memo.Get(f.Memo, key{f.Step(f.At), lead}, func() []fact { return quorum(f, lead) })
		facts = slices.Concat(ofQuorum, readFacts(f, lead, max(body.H()/rowsPerRead, 1)))
	}
	if len(ls) > 1 && facts != nil {
		facts[0].text = append([]paint.Piece{paint.Label(f.T("for ")), paint.In(paint.Strong, f.Node(lead.ID)), paint.Label(f.T(": "))}, facts[0].text...)
	}
	tables := make([]leaderTable, len(ls))
	for i, l := range ls {
		tables[i] = leaderRows(f, l, i, c.W())
	}
	type legendKey struct {
		step         *view.Step
		width        int
		hidesAnswers bool
	}
	signs := memo.Get(f.Memo, legendKey{f.Step(f.At), c.W(), f.HasOpenQuestion}, func() [][]paint.Piece { return legend(f, tables) })
	right := paint.Fitting(c.W()-paint.Width(title)-9, signs...)
	whole := paint.Fitting(c.W()-4, signs...)
	legendBelow := len(ls) > 1 || paint.Width(whole) > paint.Width(right)
	if len(ls) > 1 && facts != nil {
		right = otherLeader(f, ls[1], title, c.W())
	}
	maxRows, height := fitFacts(body, facts)
	left := max(body.H()-height, 0)
	room := max(left-1, 0)
	detailRoom := room
	if legendBelow {
		detailRoom--
	}
	rows := memberRows(tables, detailRoom)
	if len(rows) > room {
		room = left // the last member instead of a blank row
	}
	top := drawList(f, frame.ProgressPane, body.Sub(grid.Rect{W: c.W(), H: room}), rows)
	if hidden := notate.CountHiddenRows(f, top, room, len(rows)); hidden != nil {
		right = hidden
	}
	y := min(len(rows)+1, left)
	if legendBelow && len(rows)+1 == left {
		y-- // the legend instead of a blank row
	}
	below := drawFacts(body, y, maxRows, facts)
	if legendBelow && below < body.H() {
		paint.Write(body, 3, min(below+1, body.H()-1), c.W()-1, whole...)
		if len(ls) == 1 {
			right = nil
		}
	}
	paint.Heading(c, title, right...)
}

// leaders returns the leaders: the selected node first, then the others from the highest term down.
func leaders(f *frame.Frame) []*view.Node {
	ls := say.Each(f.View().Leaders(), f.View().Node)
	slices.SortStableFunc(ls, func(a, b *view.Node) int {
		switch f.Selected {
		case a.ID:
			return -1
		case b.ID:
			return 1
		}
		return cmp.Compare(b.Term, a.Term)
	})
	return ls
}

// memberRows returns the rows of all leaders. room is the number of free rows. Each member gets its row first. Then each
// leader's table gets the details of its members, if they fit.
func memberRows(tables []leaderTable, room int) (rows []row) {
	for _, t := range tables {
		room -= len(t.brief)
	}
	for _, t := range tables {
		chosen := t.brief
		if more := len(t.detailed) - len(t.brief); more <= room {
			chosen, room = t.detailed, room-more
		}
		rows = append(rows, chosen...)
	}
	return rows
}

// leaderTable has the rows of a leader's members, without and with their details, and the track that they use.
type leaderTable struct {
	brief, detailed []row
	track           *track
}

// leaderRows returns the rows of leader number i: with the details of the selected member only, and with those of all
// members. They begin with its name, except for the first leader, whose name is in the heading of the pane.
func leaderRows(f *frame.Frame, lead *view.Node, i, width int) leaderTable {
	var brief, detailed []row
	t := newTable(f, lead, width)
	if i > 0 {
		brief = append(brief, row{draw: func(grid.Canvas) {}}, row{frame.Item{Kind: frame.Node, Node: lead.ID}, func(c grid.Canvas) {
			paint.Write(c, 3, 0, c.W()-1, paint.In(paint.Strong, f.Node(lead.ID)), paint.Label(f.F(" leads term %d. The progress of its members:", lead.Term)))
		}})
	}
	brief = append(brief, row{draw: t.Head})
	detailed = slices.Clone(brief)
	for k := range lead.Progress {
		p := &lead.Progress[k]
		member := row{frame.Item{Kind: frame.Member, Node: lead.ID, Number: uint64(p.ID)}, func(c grid.Canvas) { t.member(c, p) }}
		brief, detailed = append(brief, member), append(detailed, member)
		if about := t.details(p); len(about) > 0 {
			details := paragraphRows(frame.Item{}, 6, width, about...)
			detailed = append(detailed, details...)
			if member.item == f.Cursors[frame.ProgressPane] {
				brief = append(brief, details...)
			}
		}
	}
	return leaderTable{brief, detailed, &t.track}
}

// drawLeaderless draws the state of each node while there is no leader, and how an election begins.
func drawLeaderless(f *frame.Frame, c grid.Canvas) {
	narrow := c.W() < minWideTable
	t := paint.NewTable(c.W(),
		paint.Column{Title: f.T("node"), Width: max(f.NodeWidth(), 4)}, paint.Column{Title: f.T("role"), Width: 15},
		paint.Column{Title: f.T("term"), Width: 4}, paint.Column{Title: f.T("vote"), Width: max(f.NodeWidth(), 4)},
		paint.Column{Title: f.T("leader"), Width: max(f.NodeWidth(), 6), Hidden: narrow}, paint.Column{Title: f.T("last"), Width: 8},
		paint.Column{Title: f.T("commit"), Hidden: narrow})
	rows := []row{{draw: t.Head}}
	for _, n := range f.Nodes() {
		rows = append(rows, row{frame.Item{Kind: frame.Node, Node: n.ID}, func(c grid.Canvas) { t.Row(c, nodeCells(f.Language, n)...) }})
	}
	drawList(f, frame.ProgressPane, c.Sub(grid.Rect{W: c.W(), H: max(min(len(rows), c.H()-3), 1)}), rows)
	if f.Recorded() {
		paint.Paragraph(c, 3, min(len(rows)+1, c.H()-2), c.W()-1, 2, paint.Label(f.T("The files do not say what a leader knows about the other members.")))
		return
	}
	paint.Paragraph(c, 3, min(len(rows)+1, c.H()-2), c.W()-1, max(c.H()-len(rows)-1, 3), paint.Label(electionAdvice(f)))
}

// electionAdvice says how the selected node starts an election, or why it cannot.
func electionAdvice(f *frame.Frame) string {
	why := f.View().Obstacle(f.Selected, f.Selected).Text()
	if n := f.View().Node(f.Selected); why == nil && n.FsyncLeft > 0 {
		why = n.SayDisk()
	}
	if n := f.View().Node(f.Selected); why == nil && n.Config != nil && !n.Config.IsVoter(n.ID) {
		why = say.New("%v is not a voter in its configuration", n.ID)
	}
	if why != nil {
		return f.F("A follower starts an election after its election timeout, but %s.", why)
	}
	return f.F("A follower starts an election after its election timeout. %s runs a tick, and %s tells the selected node to campaign.",
		f.Key(keyaction.NextTick.Name(), "."), f.KeyIf(!offer.Campaign(f.View(), f.Selected).Exists(), keyaction.Campaign.Name(), "e"))
}

// nodeCells returns the cells of a node for drawLeaderless.
func nodeCells(in lang.Language, n *view.Node) []paint.Cell {
	state, value := paint.StateOf(n), paint.Text
	words := state.Words(in)
	if !n.Up {
		value = paint.Dim
	}
	cells := []paint.Cell{
		paint.CellOf(paint.Strong, in.Node(n.ID)),
		paint.CellOf(state.Style, state.Glyph+" "+grid.Fit(13, words[0], words[len(words)-1])),
		paint.CellOf(paint.Term(n.Term), fmt.Sprint(n.Term)),
	}
	if n.Unobserved() {
		return cells
	}
	known := func(facts view.Facts, text string) paint.Cell {
		if n.Unknown.Has(facts) {
			text = "–"
		}
		return paint.CellOf(value, text)
	}
	return append(cells, paint.CellOf(value, in.Node(n.Vote)), paint.CellOf(value, in.Node(n.Lead)),
		known(view.FactLog, notate.Position(n.Log.Term(n.Log.Last()), n.Log.Last())), known(view.FactCommit, fmt.Sprint(n.Commit)))
}

// row is a row of a pane.
type row struct {
	// item is the item that a click on the row selects, the zero Item for none.
	item frame.Item
	draw func(c grid.Canvas)
}

// paragraphRows returns a text as rows that begin in column x. A click on the first row selects the
// item.
func paragraphRows(item frame.Item, x, width int, text ...paint.Piece) (rows []row) {
	for i, line := range paint.Lines(width-3-x, text...) {
		r := row{item, func(c grid.Canvas) { paint.Write(c, x, 0, c.W()-1, line...) }}
		if i > 0 {
			r = row{draw: func(c grid.Canvas) { paint.Write(c, x+2, 0, c.W()-1, line...) }}
		}
		rows = append(rows, r)
	}
	return rows
}

// drawList draws the rows that fit, with the selected row among them. It returns the first visible row.
func drawList(f *frame.Frame, p frame.Pane, c grid.Canvas, rows []row) (top int) {
	selected := slices.IndexFunc(rows, func(r row) bool { return r.item.Kind != frame.Nothing && r.item == f.Cursors[p] })
	return f.List(c, frame.List{
		Pane: p, Len: len(rows), Chosen: selected,
		Item: func(i int) frame.Item { return rows[i].item },
		Draw: func(c grid.Canvas, i int) { rows[i].draw(c) },
	})
}
