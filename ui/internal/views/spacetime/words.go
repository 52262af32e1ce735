package spacetime

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/eventlook"
	"raftviz/ui/paint"
)

// drawWords writes beside the marks what happened, if there is room. At the current step it names
// the next stage of each node that has a Ready.
func (p *picture) drawWords() {
	for i := range p.marks {
		m := &p.marks[i]
		if !p.visible(m.row) {
			continue
		}
		side := cmp.Or(m.side, 1)
		for _, words := range p.describeMark(m) {
			if p.writeBeside(m.lane, m.row, paint.Text, words, side, -side) {
				break
			}
		}
	}
	if p.rows[p.hi-1].kind != present {
		return
	}
	for i, id := range p.lanes {
		if n := p.rows[p.hi-1].after.Node(id); n != nil && n.Stage != view.NoStage {
			p.writeBeside(i, p.hi-1, paint.Accent, p.f.F("next: %s", n.Stage), 1, -1)
		}
	}
}

// writeBeside writes words on the first of the given sides of a lane that has room for them. It
// reports whether one has.
func (p *picture) writeBeside(lane, row int, style grid.Style, words string, sides ...int) bool {
	w := grid.Width(words)
	for _, side := range sides {
		if x, ok := p.room(p.x[lane], p.y(row), side, w); ok {
			if side < 0 {
				x -= w - 1
			}
			p.write(x, p.y(row), style, words)
			return true
		}
	}
	return false
}

// room looks for a place for words of the given width on one side of column x. It returns the
// column of the place that is nearest to x. There is a blank column on both sides of the words.
// There can be tracks between x and the words.
func (p *picture) room(x, y, side, width int) (start int, ok bool) {
	free := 0
	for i := 1; i <= p.gap; i++ {
		c := p.at(x+side*i, y)
		switch {
		case c != nil && c.empty():
			free++
		case c == nil && free > width: // the edge of the sheet needs no blank column
			return x + side*(i-width), true
		case c == nil || c.r != 0 && i == 1:
			return 0, false
		default:
			free = 0
		}
		if free == width+2 {
			return x + side*(i-width), true
		}
	}
	return 0, false
}

// describeMark returns the texts for a mark: a long one for all of its events, a short one for
// the most important event, and that one without a sign that the mark has too.
func (p *picture) describeMark(m *mark) [3]string {
	id, committed := p.lanes[m.lane], uint64(0)
	var all []string
	main, rank := "", 0
	for _, s := range m.steps {
		for i := 0; s != nil && i < len(s.Events); i++ {
			e := &s.Events[i]
			g := eventlook.GlyphOf(e)
			if e.Node != id || g.Rank == 0 || implied(s, e) {
				continue
			}
			words := p.shortText(e)
			if g.Rank >= rank {
				main, rank = words, g.Rank
			}
			if e.Kind == view.Published && e.Index == committed {
				words = p.f.T("applied")
			}
			if e.Kind == view.CommitAdvanced {
				committed = e.Index
			}
			all = append(all, words)
		}
	}
	return [...]string{strings.Join(all, p.f.T(", ")), main, strings.TrimSuffix(main, " ✓")}
}

// impliedBy has the events that make another event of the same step unnecessary.
var impliedBy = map[view.EventKind]view.EventKind{
	view.TermChanged: view.RoleChanged, view.Published: view.ConfigChanged, view.Campaigned: view.RoleChanged,
}

// implied reports whether another event of the step makes e unnecessary.
func implied(s *view.Step, e *view.Event) bool {
	other, ok := impliedBy[e.Kind]
	if !ok || e.Kind == view.TermChanged && s.View.Node(e.Node).Role == view.Follower {
		return false
	}
	return slices.ContainsFunc(s.Events, func(o view.Event) bool { return o.Kind == other && o.Node == e.Node })
}

// shortText returns the shortest text for an event.
func (p *picture) shortText(e *view.Event) string {
	switch e.Kind {
	case view.Crashed, view.ConfigProposed:
		return p.f.Say(e.Reason)
	case view.Started:
		return p.f.T("starts")
	case view.Stopped, view.Ended:
		return p.f.T("stopped")
	case view.RoleChanged:
		if e.Became(view.Leader) {
			return p.f.F("leads term %d", e.Term)
		}
		return p.f.Say(e.Role())
	case view.TermChanged:
		return p.f.F("term %d", e.Term)
	case view.Voted:
		return p.f.F("votes %v", e.Peer)
	case view.VoteIgnored:
		return p.f.F("ignores %v", e.Peer)
	case view.CommitAdvanced:
		return p.f.F("commit %d", e.Index)
	case view.Published:
		return p.f.F("applied %d", e.Index)
	case view.TriggeredSnapshot, view.AppliedSnapshot:
		return p.f.F("snapshot %d", e.Index)
	case view.ConfigChanged:
		return p.f.F("applied %s", view.SayData(e.Entry()))
	case view.Proposed:
		return p.request(e)
	case view.Acknowledged:
		return p.request(e) + p.answerSign(e)
	case view.Abandoned:
		return p.request(e) + " ✗"
	case view.LaneStalled:
		return p.f.F("%s stalls", e.Lane().Title())
	case view.Filled:
		return "fill " + number(uint64(e.EntryCount()))
	case view.Compared:
		return "compare"
	case view.Refused:
		return p.f.T("refused")
	}
	return strings.TrimPrefix(p.f.Say(e), p.f.Node(e.Node)+" ")
}

// request returns what a client asked for: "put x=1". If a read has an answer, it has the value
// too: "read x=1".
func (p *picture) request(e *view.Event) string {
	r := e.Request()
	switch {
	case r == nil:
		return p.f.T("request")
	case r.Kind == view.ReadRequest && r.Found:
		return r.Brief().Asks() + "=" + r.Brief().Value
	}
	return r.Brief().Asks()
}

// answerSign returns the sign after an answered request.
func (p *picture) answerSign(e *view.Event) string {
	if p.f.Summary.IsStale(e) || p.f.Summary.IsDisputed(e, p.f.At) {
		return " ≠"
	}
	return " ✓"
}
