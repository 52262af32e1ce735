package nodestate

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// Members says who belongs to the cluster. Each node has its own configuration, so its
// text names the node whose configuration it shows.
type Members struct {
	f *frame.Frame
	// on is the leader, or else the node that has applied most. It is nil if no configuration is known.
	on *view.Node
	// pending is a change that this node has not applied, nil for none.
	pending *raftpb.Entry
	// joining and outside are the nodes that run and are not in its configuration. Those that are joining have empty logs.
	joining, outside []view.NodeID
}

// MembersOf returns the members at the shown step.
func MembersOf(f *frame.Frame) Members {
	v := f.View()
	m := Members{f: f, on: bestInformed(v)}
	if m.on == nil {
		return m
	}
	m.pending = m.pendingChange()
	for _, n := range v.Nodes {
		switch {
		case !n.Up || m.on.Config.Has(n.ID):
		case n.Log.Last() == 0 && !n.Removed && !n.Unknown.Has(view.FactLog):
			m.joining = append(m.joining, n.ID)
		default:
			m.outside = append(m.outside, n.ID)
		}
	}
	return m
}

func bestInformed(v *view.View) (best *view.Node) {
	leader := v.Leader()
	for _, n := range v.Nodes {
		isKnown := n.Kind == view.SteppedProgram || n.Config != nil && !n.Unknown.Has(view.FactConfig|view.FactLog|view.FactCommit|view.FactApplied)
		switch {
		case !n.Up || !isKnown || len(n.Config.Voters) == 0:
		case n.ID == leader:
			return n
		case best == nil || n.Applied > best.Applied || n.Applied == best.Applied && n.Log.Last() > best.Log.Last():
			best = n
		}
	}
	return best
}

// pendingChange searches a limited number of entries. A leader also knows the index of a later change.
func (m *Members) pendingChange() *raftpb.Entry {
	n := m.on
	for i := n.Applied + 1; i <= min(n.Log.Last(), n.Applied+frame.LookBack); i++ {
		if e := n.Log.Entry(i); m.isChange(e) {
			return e
		}
	}
	if e := n.Log.Entry(n.PendingConfIndex); m.isChange(e) && e.Index > n.Applied {
		return e
	}
	return nil
}

// isChange reports whether somebody has proposed an entry to change the members. Those of the bootstrap are in effect
// from the start. e can be nil.
func (m *Members) isChange(e *raftpb.Entry) bool {
	return e != nil && e.Type != raftpb.EntryNormal && !m.f.View().IsBootstrapTerm(e.Term)
}

// Matter reports whether the screen must name the members: the members change or have just changed, or not all nodes that run are voters.
func (m *Members) Matter() bool {
	if m.on == nil {
		return false
	}
	c := m.on.Config
	changes := m.pending != nil || c.Joint() || m.isChange(m.on.Log.Entry(m.on.Applied))
	return changes || len(c.Learners)+len(m.joining)+len(m.outside) > 0 || m.shownDisagreements() != nil
}

// shownDisagreements leaves the pictures of lessons as they are.
func (m *Members) shownDisagreements() []Disagreement {
	if m.f.Lesson != nil {
		return nil
	}
	return m.Disagreements()
}

// Source returns the node whose configuration counts, nil if none is known.
func (m *Members) Source() *view.Node { return m.on }

// StateOf returns the state of a node. A new node does not know yet what it is, so its state comes from the others.
func (m *Members) StateOf(n *view.Node) paint.State {
	switch {
	case slices.Contains(m.joining, n.ID):
		return paint.Joining()
	case m.on != nil && n.Up && slices.Contains(m.on.Config.Learners, n.ID) && !n.Config.Has(n.ID):
		learner := *n
		learner.Learner = true
		return paint.StateOf(&learner)
	}
	return paint.StateOf(n)
}

// Draw names the members in a row. With little room it has numbers for names, and then leaves out its last parts.
func (m *Members) Draw(c grid.Canvas) {
	if all := m.shownDisagreements(); all != nil {
		m.drawDisagreements(c, all)
		return
	}
	parts := m.parts(m.f.Node, math.MaxInt)
	if paint.Width(slices.Concat(parts...)) > c.W()-2 {
		parts = m.parts(func(id view.NodeID) string { return strconv.Itoa(m.f.View().Number(id)) }, c.W()-2)
	}
	if m.pending != nil && paint.Width(slices.Concat(parts[:2]...)) > c.W()-2 {
		paint.Write(c, 1, 0, c.W()-1, slices.Concat(parts...)...) // a part of the change is better than none
		return
	}
	paint.Write(c, 1, 0, c.W()-1, paint.Fitting(c.W()-2, parts...)...)
}

// drawDisagreements names the differences first, and then as much of the usual row as fits.
func (m *Members) drawDisagreements(c grid.Canvas, all []Disagreement) {
	list := func(ids []view.NodeID) string { return m.f.NodeList(ids, " ") }
	var parts [][]paint.Piece
	for _, d := range all {
		parts = append(parts, []paint.Piece{paint.In(paint.Warn, d.Format(m.f, list, c.W()-2))})
	}
	differences := len(parts)
	parts = append(parts, m.parts(m.f.Node, math.MaxInt)...)
	for i := 1; i <= differences; i++ {
		parts[i] = slices.Insert(parts[i], 0, paint.Label(" · "))
	}
	if own := slices.Concat(parts[:differences]...); paint.Width(own) > c.W()-2 {
		paint.Write(c, 1, 0, c.W()-1, own...) // it ends with a sign of the cut
		return
	}
	paint.Write(c, 1, 0, c.W()-1, paint.Fitting(c.W()-2, parts...)...)
}

// parts returns the parts of the row, the most important first. Beyond a width, the new nodes get fewer words.
func (m *Members) parts(name func(view.NodeID) string, width int) [][]paint.Piece {
	f, c := m.f, m.on.Config
	list := func(ids []view.NodeID) string { return strings.Join(say.Each(ids, name), " ") }
	parts := [][]paint.Piece{{paint.Label(f.F("on %v: ", m.on.ID))}}
	add := func(style grid.Style, text string) {
		parts = append(parts, []paint.Piece{paint.Label(" · "), paint.In(style, text)})
	}
	if c.Joint() {
		parts[0] = append(parts[0], paint.In(paint.Warn, f.F("joint voters %s & %s", list(c.Voters), list(c.Outgoing))))
	} else {
		parts[0] = append(parts[0], paint.Plain(f.F("voters %s", list(c.Voters))))
	}
	if m.pending != nil {
		add(paint.Warn, m.SayPending())
	}
	if len(c.Learners) > 0 {
		add(paint.Text, f.F("learners %s", list(c.Learners)))
	}
	if len(m.joining) > 0 {
		long, short := f.F("not a member yet: %s", list(m.joining)), f.F("joining: %s", list(m.joining))
		if paint.Width(slices.Concat(parts...))+grid.Width(" · "+long) > width {
			long = short
		}
		add(paint.Text, long)
	}
	if len(m.outside) > 0 {
		add(paint.Text, f.F("not a member: %s", list(m.outside)))
	}
	return parts
}

// SayPending says how far the pending change has come, "" if there is none.
func (m *Members) SayPending() string {
	if m.pending == nil {
		return ""
	}
	const usualWidth = len("add learner n4, remove n1")
	change := notate.Of(m.f).Change(m.pending, usualWidth)
	if m.f.View().IsCommitted(m.on, m.pending.Index) {
		if m.on.Unknown.Has(view.FactApplied) {
			return m.f.F("%s is committed", change)
		}
		hasApplied := func(n *view.Node) bool { return n.Applied >= m.pending.Index || n.Removed && m.pendingRemoves(n.ID) }
		if slices.ContainsFunc(m.f.View().Nodes, hasApplied) {
			return m.f.F("%s is committed, not applied on %v", change, m.on.ID)
		}
		return m.f.F("%s is committed, not applied", change)
	}
	return m.f.F("%s is not committed", change)
}

// Membership is the place of a node among the members.
type Membership struct {
	// Votes is set for a voter. It is also set if no configuration is known.
	Votes bool
	// Leaves is set if the pending change removes the node. IsOutside is set if it has a log, and is not a member.
	Leaves, IsOutside bool
}

// Of returns the membership of a node.
func (m *Members) Of(id view.NodeID) Membership {
	if m.on == nil {
		return Membership{Votes: true}
	}
	c := m.on.Config
	if !c.Has(id) && m.votesForRival(id) {
		return Membership{Votes: true}
	}
	return Membership{
		Votes: c.IsVoter(id), Leaves: c.Has(id) && m.pendingRemoves(id), IsOutside: slices.Contains(m.outside, id),
	}
}

// votesForRival reports whether a node is a voter for another leader of the same term. Neither configuration counts more then.
func (m *Members) votesForRival(id view.NodeID) bool {
	return slices.ContainsFunc(m.f.View().Nodes, func(n *view.Node) bool {
		isRival := n.Up && n.Role == view.Leader && n.Term == m.on.Term
		return isRival && n.Config.IsVoter(id)
	})
}

func (m *Members) pendingRemoves(id view.NodeID) bool {
	if m.pending == nil {
		return false
	}
	change, err := view.DecodeConfChange(m.pending)
	removal := raftpb.ConfChangeSingle{Type: raftpb.ConfChangeRemoveNode, NodeID: uint64(id)}
	return err == nil && slices.Contains(change.AsV2().Changes, removal)
}
