package progress

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/logconflict"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/summary"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// DrawConfig draws the configuration that each node has applied, and the configuration changes that
// are pending or were refused.
func DrawConfig(f *frame.Frame, c grid.Canvas) {
	body := c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1})
	rows := slices.Concat(configRows(f, c.W()), pendingRows(f, c.W()), refusedRows(f, c.W()))
	hidden := notate.CountHiddenRows(f, drawList(f, frame.ConfigPane, body, rows), body.H(), len(rows))
	title := []paint.Piece{paint.In(paint.Title, f.T("configuration")), paint.Label(f.T("  applied by each node"))}
	if paint.Width(title) > paint.TitleRoom(c.W(), hidden) {
		title = title[:1]
	}
	paint.Heading(c, title, hidden...)
}

// group is a set of nodes for which the pane shows the same text.
type group struct {
	ids  []view.NodeID
	text []paint.Piece
}

// label names the nodes of a group: "on n1 n2:".
func (g *group) label(f *frame.Frame) string {
	if len(g.ids) > 1 && len(g.ids) == len(f.View().Nodes) {
		return f.T("on all nodes:")
	}
	return f.F("on %s:", f.NodeList(g.ids, " "))
}

// configRows returns a paragraph for each group: the names of its nodes, and the text beside or below them.
func configRows(f *frame.Frame, width int) (rows []row) {
	var groups []group
	lead := f.View().Node(f.View().Leader())
	var last *view.Node
	var text []paint.Piece
	for _, n := range f.Nodes() {
		if !shareConfig(n, last) {
			type key struct{ node, lead *view.Node }
			text, last = memo.Get(f.Memo, key{n, lead}, func() []paint.Piece { return appliedConfig(f.Language, n, lead) }), n
		}
		i := slices.IndexFunc(groups, func(g group) bool { return slices.Equal(g.text, text) })
		if i < 0 {
			i, groups = len(groups), append(groups, group{text: text})
		}
		groups[i].ids = append(groups[i].ids, n.ID)
	}
	namesWidth := 0 // of the group with the longest names
	for _, g := range groups {
		namesWidth = max(namesWidth, grid.Width(g.label(f)))
	}
	for _, g := range groups {
		item := frame.Item{Kind: frame.Configuration, Node: selectedOr(f, g.ids)}
		if namesWidth > width/3 { // the text would be a narrow column
			rows = append(rows, row{item, func(c grid.Canvas) { c.Text(3, 0, paint.Strong, g.label(f)) }})
			rows = append(rows, paragraphRows(frame.Item{}, 5, width, g.text...)...)
			continue
		}
		paragraph := paragraphRows(item, 3+namesWidth+1, width, g.text...)
		draw := paragraph[0].draw
		paragraph[0].draw = func(c grid.Canvas) {
			draw(c)
			c.Text(3, 0, paint.Strong, g.label(f))
		}
		rows = append(rows, paragraph...)
	}
	return rows
}

// shareConfig reports whether two nodes run as usual with the same configuration, so that one text describes both. b can
// be nil.
func shareConfig(a, b *view.Node) bool {
	usual := func(n *view.Node) bool { return n.Up && !n.Removed && n.Unknown == 0 && !n.Remote }
	if b == nil || !usual(a) || !usual(b) {
		return false
	}
	return a.Config != nil && b.Config != nil && a.Config.AutoLeave == b.Config.AutoLeave && sameMembers(a.Config, b.Config)
}

// selectedOr returns the selected node if ids has it, else the first node of ids.
func selectedOr(f *frame.Frame, ids []view.NodeID) view.NodeID {
	if slices.Contains(ids, f.Selected) {
		return f.Selected
	}
	return ids[0]
}

// appliedConfig describes the configuration that a node has applied, and says if it differs from
// the leader's.
func appliedConfig(in lang.Language, n, lead *view.Node) []paint.Piece {
	switch {
	case n.Unknown.Has(view.FactConfig) || n.Unobserved() && !n.Remote:
		return []paint.Piece{paint.Label(in.T("unknown"))}
	case n.Removed:
		return []paint.Piece{paint.Label(in.T("removed from the cluster"))}
	case n.Down() && n.Unknown != 0:
		return []paint.Piece{paint.Label(in.T("down"))}
	case n.Unobserved():
		return []paint.Piece{paint.Label(in.T("runs in another process, so its configuration is not known here"))}
	case n.Starting():
		return []paint.Piece{paint.Label(in.T("starting: it has applied no configuration yet"))}
	case n.Down() && max(n.Commit, n.Log.First()-1) == 0:
		return []paint.Piece{paint.Label(in.T("down: its files have no committed configuration"))}
	case n.Config == nil || n.Down():
		return []paint.Piece{paint.Label(in.T("down: it applies its configuration again after a restart"))}
	}
	words := configPieces(in, n.Config)
	if lead != nil && lead.Config != nil && !sameMembers(n.Config, lead.Config) {
		words = append([]paint.Piece{paint.In(paint.Warn, in.T("✗ differs  "))}, words...)
		lead = nil // its state says nothing about this configuration
	}
	return append(words, jointPieces(in, n.Config, lead)...)
}

// sameMembers reports whether two configurations have the same voters and learners.
func sameMembers(a, b *view.Config) bool {
	return slices.Equal(a.Voters, b.Voters) && slices.Equal(a.Outgoing, b.Outgoing) &&
		slices.Equal(a.Learners, b.Learners) && slices.Equal(a.LearnersNext, b.LearnersNext)
}

// jointPieces says how a joint configuration ends. lead is the leader if it has this configuration, else nil.
func jointPieces(in lang.Language, cfg *view.Config, lead *view.Node) []paint.Piece {
	var end string
	switch {
	case !cfg.Joint():
		return nil
	case !cfg.AutoLeave:
		end = in.T(`, until it applies a "leave-joint"`)
	case lead != nil && why.MissedAutoLeave(lead):
		end = in.F(`, auto-leave, but leader %v has missed it; "leave-joint" leaves it`, lead.ID)
	default:
		end = in.T(", auto-leave: raft itself proposes to leave it")
	}
	return []paint.Piece{paint.In(paint.Warn, in.T("  joint")), paint.Label(end)}
}

// configPieces describes a configuration.
func configPieces(in lang.Language, cfg *view.Config) []paint.Piece {
	if len(cfg.Voters) == 0 {
		return []paint.Piece{paint.Label(in.T("no voters: it has applied no configuration yet"))}
	}
	return notate.Paint(notate.In(in).Config(cfg, false))
}

// refusedRows returns rows for the last changes that were refused, the newest first.
func refusedRows(f *frame.Frame, width int) (rows []row) {
	const most = 5
	all := f.Summary.RefusalsUpTo(f.At)
	for _, r := range slices.Backward(all[max(len(all)-most, 0):]) {
		change := r.Change
		if change == nil {
			change = say.New("a change")
		}
		if e := f.View().Node(r.Node).Log.Entry(r.Index); r.Index > 0 && e != nil {
			change = view.SayEntry(e)
		}
		rows = append(rows, paragraphRows(frame.Item{Kind: frame.Moment, Step: r.Step}, 3, width,
			paint.In(paint.Bad, f.T("✗ refused ")), paint.Plain(f.Say(change)), paint.Label(f.F(" by %v at step %d: %s", r.Node, r.Step, r.Why)))...)
	}
	return rows
}

// pendingChanges returns the changes that a running node has in its log and has not applied.
func pendingChanges(nodes []*view.Node) (found []*raftpb.Entry) {
	// A leader accepts one change at a time, and a node applies it soon. So the change is among the
	// next entries.
	const lookAhead = 1024
	for _, n := range nodes {
		for i := max(n.Applied+1, n.Log.First()); n.Up && i <= min(n.Log.Last(), n.Applied+lookAhead); i++ {
			e := n.Log.Entry(i)
			known := func(other *raftpb.Entry) bool { return other.Index == i && logconflict.IsSame(other, e) }
			if e.Type != raftpb.EntryNormal && !slices.ContainsFunc(found, known) {
				found = append(found, e)
			}
		}
	}
	return found
}

func pendingRows(f *frame.Frame, width int) (rows []row) {
	v := f.View()
	for _, e := range pendingChanges(f.Nodes()) {
		have := nodesWhere(f, func(n *view.Node) bool { return logconflict.IsSame(n.Log.Entry(e.Index), e) })
		committed := slices.ContainsFunc(have, func(id view.NodeID) bool { return v.IsCommitted(v.Node(id), e.Index) })
		var label, state string
		switch term, index := v.SupersededBy(e.Term, e.Index); {
		case committed && f.Kind() == view.SteppedProgram:
			label, state = "■ ", f.T(", committed")
		case committed:
			label, state = f.T("■ pending "), sayApplying(f, e, have)
		case index > 0:
			label, state = f.T("□ pending "), f.F(", lost: %s", view.SaySuperseded(term, index, e.Index))
		default:
			label, state = f.T("□ pending "), f.T(", not committed")
		}
		item := frame.Item{Kind: frame.Entry, Node: selectedOr(f, have), Number: e.Index}
		rows = append(rows, paragraphRows(item, 3, width,
			paint.In(paint.Warn, label), paint.In(paint.Term(e.Term), notate.Position(e.Term, e.Index)+" "),
			paint.Plain(notate.Of(f).Content(e, notate.Whole).String()), paint.Label(f.T(" in the logs of ")), paint.Plain(f.NodeList(have, " ")), paint.Label(state))...)
	}
	return rows
}

// sayApplying says which running nodes have yet to apply a committed change, and which have. holders have it in their logs.
// A node that is down can have applied it before.
func sayApplying(f *frame.Frame, e *raftpb.Entry, holders []view.NodeID) string {
	waiting := nodesWhere(f, func(n *view.Node) bool { return n.Up && n.Applied < e.Index && slices.Contains(holders, n.ID) })
	text := f.F(", committed, not applied by %s", f.NodeList(waiting, " "))
	if done := appliers(f, e); len(done) > 0 {
		text += f.F(", but by %s", f.NodeList(done, " "))
	}
	return text
}

// appliers returns the nodes that have applied a committed change. They can have compacted it since. If one node has
// rejected the change, all do.
func appliers(f *frame.Frame, e *raftpb.Entry) []view.NodeID {
	if slices.ContainsFunc(f.Summary.RefusalsUpTo(f.At), func(r summary.Refusal) bool { return r.Index == e.Index }) {
		return nil
	}
	return nodesWhere(f, func(n *view.Node) bool {
		return n.Applied >= e.Index && (e.Index < n.Log.First() || logconflict.IsSame(n.Log.Entry(e.Index), e))
	})
}

// nodesWhere returns the nodes for which a condition holds, in the order of the screen.
func nodesWhere(f *frame.Frame, holds func(*view.Node) bool) (ids []view.NodeID) {
	for _, n := range f.Nodes() {
		if holds(n) {
			ids = append(ids, n.ID)
		}
	}
	return ids
}
