package ringview

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/plainwords"
	"raftviz/ui/paint"
)

// noteWriter writes the texts about the whole cluster: its quorums and its members.
type noteWriter struct {
	*source
	// width is that of a row of the notes.
	width int
}

// gauge is the quorum of a node. Its title names the node, and what the answers are for.
type gauge struct {
	nodestate.Gauge
	title string
	// owner names the node if others collect answers too.
	owner string
}

// findGauges returns a gauge for each leader and candidate that collects answers.
func (w noteWriter) findGauges() (all []gauge) {
	if !w.hasMessages {
		return nil
	}
	for _, n := range w.nodes {
		g, ok := nodestate.Of(w.Frame, n).Quorum()
		if isOfEntry := g.Subject != ""; ok && !(isOfEntry && w.isForBeginner) {
			title := cmp.Or(w.nameEntryOfGauge(n, g), g.Label)
			if !isOfEntry || len(w.View().Leaders()) > 1 { // else the star says whose it is
				title = w.Node(n.ID) + ": " + title
			}
			all = append(all, gauge{g, title, w.Node(n.ID) + " "})
		}
	}
	if len(all) == 1 {
		all[0].owner = ""
	}
	return all
}

// nameEntryOfGauge returns "" for an election. It names an entry by its content, because "2/5" before a meter reads as two of
// five. The text of a lesson has explained the position.
func (w noteWriter) nameEntryOfGauge(n *view.Node, g nodestate.Gauge) string {
	e := n.Log.Entry(g.Index)
	if g.Subject == "" || e == nil || w.leavesDetailsToText {
		return g.Subject
	}
	return cmp.Or(w.notation.Content(e, plainwords.ShortWriteWidth).String(), g.Subject)
}

// disagreementNotes says for whom a change has taken effect, while only some nodes have applied it.
func (w noteWriter) disagreementNotes() (notes []paint.Piece) {
	if w.leavesDetailsToText || w.HasOpenQuestion {
		return nil
	}
	for _, d := range w.members.Disagreements() {
		notes = append(notes, paint.In(paint.Warn, d.Format(w.Frame, w.formatNodes, w.width)))
	}
	return notes
}

// formatQuorums returns a meter for each gauge. They lose their words if they do not fit in width columns.
func (w noteWriter) formatQuorums(width int) []note {
	var forms [4][]note // from long to short
	for _, g := range w.findGauges() {
		for i, text := range [...]string{g.title + " " + g.Forms[0], g.title + " " + g.Short, g.title + " " + g.Squares, g.owner + g.Squares} {
			meter := noteOf(g.Style, text)
			if g.Halves != nil {
				meter.item = frame.Item{Kind: frame.Entry, Number: g.Index}
			}
			forms[i] = append(forms[i], meter)
		}
	}
	first := 0
	if w.isForBeginner {
		first = 2
	}
	for _, meters := range forms[first:] {
		if countFitting(meters, width) == len(meters) {
			return meters
		}
	}
	return forms[len(forms)-1]
}

// memberNotes names the voters while they change. If leaders disagree about them, it names those of each leader.
func (w noteWriter) memberNotes() (notes []paint.Piece) {
	leaders := slices.DeleteFunc(slices.Clone(w.nodes), func(n *view.Node) bool {
		return !n.Up || n.Role != view.Leader || n.Config == nil || n.Unknown.Has(view.FactConfig)
	})
	disagrees := func(n *view.Node) bool { return !slices.Equal(n.Config.Voters, leaders[0].Config.Voters) }
	pending := w.members.SayPending()
	switch {
	case pending != "" && w.HasOpenQuestion: // it may ask which voters count
	case slices.ContainsFunc(leaders, disagrees):
		for _, n := range leaders {
			note, voters := w.formatVoters(n), len(n.Config.Voters)
			if !n.Config.Joint() && !w.HasOpenQuestion {
				note.Text += w.T(", ") + w.F("quorum %d of %d", view.Quorum(voters), voters)
			}
			notes = append(notes, note)
		}
	case w.members.Matter() && !w.isForBeginner && !w.namesOnlyDisagreement():
		source := w.members.Source()
		notes = append(notes, w.formatVoters(source))
		for _, n := range w.findMarkedDissenters(source) {
			notes = append(notes, w.formatVoters(n))
		}
	}
	if pending != "" { // a short list has room for only one note
		notes = slices.Insert(notes, 0, paint.In(paint.Warn, pending))
	}
	return notes
}

// namesOnlyDisagreement reports whether disagreementNotes says enough about the members for somebody who watches.
func (w noteWriter) namesOnlyDisagreement() bool {
	return !w.hasNumbers && !w.leavesDetailsToText && !w.members.Source().Config.Joint() && w.members.Disagreements() != nil
}

// findMarkedDissenters returns the nodes that a lesson points at, and that count other voters than a source.
func (w noteWriter) findMarkedDissenters(source *view.Node) (all []*view.Node) {
	for _, m := range w.marksOf("node") {
		n := w.View().Node(view.NodeID(m.Number))
		hasVoters := n != nil && n.Up && n.Config != nil && len(n.Config.Voters) > 0
		if hasVoters && !w.HasOpenQuestion && !slices.Equal(n.Config.Voters, source.Config.Voters) && !slices.Contains(all, n) {
			all = append(all, n)
		}
	}
	return all
}

// formatVoters returns the configuration that a node has applied.
func (w noteWriter) formatVoters(n *view.Node) paint.Piece {
	c, owner := n.Config, w.F("on %v: ", n.ID)
	if c.Joint() {
		both := func(old string) string { return owner + w.F("old voters %s, new %s", old, w.formatNodes(c.Voters)) }
		onlyNew := owner + w.F("joint, new voters %s", w.formatNodes(c.Voters))
		old := w.notation.Nodes(c.Outgoing, true)
		text := grid.Fit(w.width, both(w.formatNodes(c.Outgoing)), both(old), owner+w.F("old %s, new %s", old, w.formatNodes(c.Voters)), "")
		return paint.In(paint.Warn, cmp.Or(text, onlyNew))
	}
	text := owner + w.F("voters %s", w.formatNodes(c.Voters))
	if len(c.Learners) > 0 {
		text += w.T(", ") + w.F("learners %s", w.formatNodes(c.Learners))
	}
	return paint.Plain(text)
}

// formatMarkedVoters is formatVoters, with the quorum if memberNotes has that.
func (w noteWriter) formatMarkedVoters(n *view.Node) paint.Piece {
	voters := w.formatVoters(n)
	for _, other := range w.memberNotes() {
		if strings.HasPrefix(other.Text, voters.Text) {
			return other
		}
	}
	return voters
}

// findMarkedVoters returns a note for each mark of a configuration or a snapshot.
func (w noteWriter) findMarkedVoters() (notes []note) {
	for _, m := range w.marksOf("configuration") {
		if n := w.View().Node(view.NodeID(m.Number)); n != nil && n.Up {
			notes = append(notes, note{[]paint.Piece{w.formatMarkedVoters(n)}, frame.Item{Kind: frame.Configuration, Node: n.ID}})
		}
	}
	for _, m := range w.marksOf("snapshot") {
		if n := w.findAtSnapshot(view.NodeID(m.Number)); n != nil {
			with := func(voters string) string {
				return w.F("%v's snapshot at %d: voters %s", n.ID, n.Disk.Snapshot, voters)
			}
			text := grid.Fit(w.width, with(w.NodeList(n.Config.Voters, " ")), with(w.notation.Nodes(n.Config.Voters, true)))
			notes = append(notes, note{paint.CellOf(paint.Text, text), frame.Item{Kind: frame.Configuration, Node: n.ID, Name: m.Kind}})
		}
	}
	return notes
}

// findAtSnapshot returns a node as it was when it made its newest snapshot. It returns nil if no recent step has made that one.
func (w noteWriter) findAtSnapshot(id view.NodeID) *view.Node {
	n := w.View().Node(id)
	if n == nil || n.Disk == nil {
		return nil
	}
	makesIt := func(e view.Event) bool {
		return e.Kind == view.TriggeredSnapshot && e.Node == id && e.Index == n.Disk.Snapshot
	}
	for at := w.At; at >= max(w.Oldest, w.At-frame.LookBack); at-- {
		if s := w.Step(at); slices.ContainsFunc(s.Events, makesIt) {
			return s.View.Node(id)
		}
	}
	return nil
}
