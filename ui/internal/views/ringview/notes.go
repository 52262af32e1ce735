package ringview

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file has the texts about the whole cluster: its quorums, its network and its members.

// gauge is the quorum of a node. Its title names the node, and what the answers are for.
type gauge struct {
	nodestate.Gauge
	title string
}

// findGauges returns a gauge for each leader and candidate that collects answers.
func (p *picture) findGauges() (all []gauge) {
	if !p.LessonDetail.HasMessages() {
		return nil
	}
	for _, n := range p.nodes {
		g, ok := nodestate.Of(p.Frame, n).Quorum()
		if isOfEntry := g.Subject != ""; ok && !(isOfEntry && isPlain(p.Frame)) {
			all = append(all, gauge{g, p.Node(n.ID) + ": " + cmp.Or(p.nameEntryOfGauge(n, g), g.Label)})
		}
	}
	return all
}

// nameEntryOfGauge returns "" for an election. It names an entry by its content, because "2/5" before a meter reads as two of
// five. The text of a lesson has explained the position.
func (p *picture) nameEntryOfGauge(n *view.Node, g nodestate.Gauge) string {
	e := n.Log.Entry(g.Index)
	if g.Subject == "" || e == nil || p.isToldByText() {
		return g.Subject
	}
	return cmp.Or(p.notation.Content(e, shortWriteWidth).String(), g.Subject)
}

// disagreementNotes says for whom a change has taken effect, while only some nodes have applied it.
func (p *picture) disagreementNotes() (notes []paint.Piece) {
	if p.isToldByText() || p.HasOpenQuestion {
		return nil
	}
	const marginAndCutSign = 2
	for _, d := range p.members.Disagreements() {
		notes = append(notes, paint.In(paint.Warn, d.Format(p.Frame, p.formatNodes, p.plan.List.W-marginAndCutSign)))
	}
	return notes
}

// formatQuorums returns a meter for each gauge. They lose their words if they do not
// fit in width columns.
func (p *picture) formatQuorums(width int) []paint.Piece {
	var long, short, bare []paint.Piece
	for _, g := range p.gauges {
		meter := func(form string) paint.Piece { return paint.In(g.Style, g.title+" "+form) }
		long, short, bare = append(long, meter(g.Forms[0])), append(short, meter(g.Short)), append(bare, meter(g.Squares))
	}
	for _, meters := range [...][]paint.Piece{long, short} {
		if _, rest := fillLine(nil, meters, width); rest == nil && !isPlain(p.Frame) {
			return meters
		}
	}
	return bare
}

// networkNotes names the cuts within the sides of a partition, and the rules for delay and loss. It ends with p.tagNotes.
func (p *picture) networkNotes() (notes []paint.Piece) {
	links := p.View().Links
	if links == nil {
		return p.tagNotes
	}
	for _, cut := range links.Cut {
		switch w := (way{p.indexOf(cut.From), p.indexOf(cut.To)}); {
		case w.from < 0 || w.to < 0 || !p.isCut(w):
		case !links.Severed(cut.To, cut.From):
			notes = append(notes, paint.In(paint.Warn, p.F("cut %v→%v", cut.From, cut.To)))
		case cut.From < cut.To:
			notes = append(notes, paint.In(paint.Warn, p.F("cut %v↔%v", cut.From, cut.To)))
		}
	}
	for _, rule := range traffic.Faults(p.Language, &view.Links{Rules: links.Rules}) {
		notes = append(notes, paint.In(paint.Warn, rule))
	}
	return append(notes, p.tagNotes...)
}

// memberNotes names the voters while they change. If leaders disagree about them, it names those of each leader.
func (p *picture) memberNotes() (notes []paint.Piece) {
	leaders := slices.DeleteFunc(slices.Clone(p.nodes), func(n *view.Node) bool {
		return !n.Up || n.Role != view.Leader || n.Config == nil || n.Unknown.Has(view.FactConfig)
	})
	disagrees := func(n *view.Node) bool { return !slices.Equal(n.Config.Voters, leaders[0].Config.Voters) }
	pending := p.members.SayPending()
	switch {
	case pending != "" && p.HasOpenQuestion: // it may ask which voters count
	case slices.ContainsFunc(leaders, disagrees):
		for _, n := range leaders {
			note, voters := p.formatVoters(n), len(n.Config.Voters)
			if !n.Config.Joint() && !p.HasOpenQuestion {
				note.Text += p.T(", ") + p.F("quorum %d of %d", view.Quorum(voters), voters)
			}
			notes = append(notes, note)
		}
	case p.members.Matter() && !isPlain(p.Frame) && !p.namesOnlyDisagreement():
		source := p.members.Source()
		notes = append(notes, p.formatVoters(source))
		for _, n := range p.findMarkedDissenters(source) {
			notes = append(notes, p.formatVoters(n))
		}
	}
	if pending != "" { // a short list has room for only one note
		notes = slices.Insert(notes, 0, paint.In(paint.Warn, pending))
	}
	return notes
}

// namesOnlyDisagreement reports whether disagreementNotes says enough about the members for somebody who watches.
func (p *picture) namesOnlyDisagreement() bool {
	return !p.hasNumbers() && !p.isToldByText() && !p.members.Source().Config.Joint() && p.members.Disagreements() != nil
}

// findMarkedDissenters returns the nodes that a lesson points at, and that count other voters than a source.
func (p *picture) findMarkedDissenters(source *view.Node) (all []*view.Node) {
	for _, m := range p.marksOf("node") {
		n := p.View().Node(view.NodeID(m.Number))
		hasVoters := n != nil && n.Up && n.Config != nil && len(n.Config.Voters) > 0
		if hasVoters && !p.HasOpenQuestion && !slices.Equal(n.Config.Voters, source.Config.Voters) && !slices.Contains(all, n) {
			all = append(all, n)
		}
	}
	return all
}

// formatVoters returns the configuration that a node has applied.
func (p *picture) formatVoters(n *view.Node) paint.Piece {
	c, owner := n.Config, p.F("on %v: ", n.ID)
	if c.Joint() {
		both := func(old string) string { return owner + p.F("old voters %s, new %s", old, p.formatNodes(c.Voters)) }
		onlyNew := owner + p.F("joint, new voters %s", p.formatNodes(c.Voters))
		text := grid.Fit(p.plan.List.W-1, both(p.formatNodes(c.Outgoing)), both(p.notation.Nodes(c.Outgoing, true)), "")
		return paint.In(paint.Warn, cmp.Or(text, onlyNew))
	}
	text := owner + p.F("voters %s", p.formatNodes(c.Voters))
	if len(c.Learners) > 0 {
		text += p.T(", ") + p.F("learners %s", p.formatNodes(c.Learners))
	}
	return paint.Plain(text)
}
