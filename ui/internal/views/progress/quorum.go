package progress

import (
	"fmt"
	"slices"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/majority"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// fact is a text about the majority, with a label before it.
type fact struct {
	label paint.Piece
	text  []paint.Piece
}

const labelWidth = len("old voters ")

// drawFacts draws the facts from row y on, each on at most maxRows rows. It returns the row below.
func drawFacts(c grid.Canvas, y, maxRows int, facts []fact) int {
	for _, f := range facts {
		c.Text(3, y, f.label.Style, f.label.Text)
		y = paint.Paragraph(c, 3+labelWidth, y, c.W()-1, maxRows, f.text...)
	}
	return y
}

// fitFacts returns the most rows that a fact can have on a canvas, and the height of all facts. It cuts facts only if
// they would hide the table of the members.
func fitFacts(c grid.Canvas, facts []fact) (maxRows, height int) {
	const minTableRows, minFactRows = 3, 2
	counter := c.Sub(grid.Rect{W: c.W()}) // a canvas without rows, so drawFacts only counts them
	for maxRows = max(c.H(), minFactRows); ; maxRows-- {
		height = drawFacts(counter, 0, maxRows, facts)
		if height+minTableRows <= c.H() || maxRows == minFactRows {
			return maxRows, height
		}
	}
}

// quorum says which entries a majority has acknowledged, and which nodes are missing to commit the
// next entry.
func quorum(f *frame.Frame, lead *view.Node) []fact {
	in, t := f.Language, majority.Of(lead)
	if len(t.Halves) == 0 {
		return []fact{{paint.Label(in.T("majority")), []paint.Piece{paint.In(paint.Warn, in.T("no voter is in the configuration"))}}}
	}
	var facts []fact
	for i := range slices.Backward(t.Halves) { // the old voters come first
		facts = append(facts, halfFact(in, &t, i))
	}
	return append(facts, nextFacts(f, &t, lead)...)
}

// nameHalf names half i of a joint configuration.
func nameHalf(in lang.Language, i int) string {
	if i == 0 {
		return in.T("new voters")
	}
	return in.T("old voters")
}

// halfFact says which index a majority of half i of the configuration has. It lists the voters, the highest match first.
func halfFact(in lang.Language, t *majority.Tally, i int) fact {
	h := &t.Halves[i]
	var name, has string
	if len(t.Halves) > 1 {
		name, has = nameHalf(in, i), in.T("a majority has index ")
	} else {
		name, has = in.T("majority"), in.T("has index ")
	}
	ps := []paint.Piece{paint.Label(has), paint.In(paint.Strong, fmt.Sprint(h.Index())), paint.Label(" (")}
	for k, a := range h.Acks {
		voter := in.Node(a.ID)
		switch {
		case k == len(h.Acks)-1:
			voter += in.F(" at %d", a.Match)
		case h.Acks[k+1].Match != a.Match:
			voter += in.F(" at %d,", a.Match) + " "
		default:
			voter += " "
		}
		ps = append(ps, paint.Label(voter))
	}
	ps = append(ps, paint.Label(")"))
	if isLastOfTwo := len(t.Halves) > 1 && i == 0; isLastOfTwo {
		ps = append(ps, paint.Label(in.T("  both: index ")), paint.In(paint.Strong, fmt.Sprint(t.Index)))
	}
	return fact{paint.Label(name), ps}
}

// nextFacts says why the next entry is not committed yet.
func nextFacts(f *frame.Frame, t *majority.Tally, lead *view.Node) []fact {
	in := f.Language
	next := fact{label: paint.Label(in.T("to commit"))}
	switch {
	case lead.Commit >= lead.Log.Last():
		all := in.F("all entries, up to %v", raftlog.At(lead.Log.Term(lead.Commit), lead.Commit))
		return []fact{{paint.Label(in.T("committed")), []paint.Piece{paint.Label(all)}}}
	case !f.View().RunsRaft():
		return nil
	case t.Next == 0:
		next.text = []paint.Piece{paint.Label(in.F("the leader has no entry of its term %d yet, so it commits nothing", lead.Term))}
		return []fact{next}
	}
	var facts []fact
	if first := lead.Commit + 1; first < t.Next {
		which := notate.Position(lead.Log.Term(first), first)
		if last := t.Next - 1; last > first {
			which += "…" + notate.Position(lead.Log.Term(last), last)
		}
		facts = append(facts, fact{paint.In(paint.Warn, in.T("held back")), []paint.Piece{paint.Plain(which), paint.Label(
			in.F(" from an earlier term: the leader commits it only together with %v (§5.4.2, figure 8)", raftlog.At(lead.Term, t.Next)))}})
	}
	next.text = []paint.Piece{paint.In(paint.Term(lead.Term), notate.Of(f).Entry(lead.Log.Entry(t.Next), notate.Whole).String()), paint.Label(in.T(": "))}
	for k := range slices.Backward(t.Halves) {
		if k < len(t.Halves)-1 {
			next.text = append(next.text, paint.Label(in.T("; ")))
		}
		if len(t.Halves) > 1 {
			next.text = append(next.text, paint.In(paint.Strong, nameHalf(in, k)), paint.Label(in.T(": ")))
		}
		next.text = append(next.text, acknowledged(in, &t.Halves[k], t.Next)...)
	}
	next.text = append(next.text, paint.Label(prospect(f, t, lead)))
	return append(facts, next)
}

// prospect returns the end of the text about the next entry if further acknowledgements do not decide its fate, else "".
func prospect(f *frame.Frame, t *majority.Tally, lead *view.Node) string {
	switch term, index := f.View().SupersededBy(lead.Term, t.Next); {
	case index > 0:
		return f.F("; it is lost: %s", view.SaySuperseded(term, index, t.Next))
	case f.View().IsCommitted(lead, t.Next):
		return f.F("; it is committed, but %v does not know it", lead.ID)
	case t.Index >= t.Next:
		return f.T("; raft commits it the next time it counts acknowledgements")
	}
	return ""
}

// acknowledged returns which voters of a half have acknowledged the entry at an index, and which
// others can complete the majority.
func acknowledged(in lang.Language, h *majority.Half, index uint64) []paint.Piece {
	has, lacks := h.Split(index)
	ps := []paint.Piece{paint.Label(in.T("acknowledged by ")), paint.Plain(names(in, has))}
	if missing := h.Need - len(has); missing > 0 {
		return append(ps, paint.Label(in.F(", needs %d more of ", missing)), paint.In(paint.Warn, in.NodeList(lacks, " ")))
	}
	return append(ps, paint.In(paint.Good, in.T(", a majority")))
}

// names lists nodes: "n1 n3", or "nobody".
func names(in lang.Language, ids []view.NodeID) string {
	if len(ids) == 0 {
		return in.T("nobody")
	}
	return in.NodeList(ids, " ")
}
