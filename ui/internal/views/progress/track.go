package progress

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// track draws the match and next indexes of a member as positions in the leader's log:
//
//	■  the member has acknowledged the entry
//	□  the leader has sent the entry and has no answer yet: see sent
//	?  the leader probes the member, and guesses that it has the entry
//	·  the leader has to send the entry, for the first time or again
//
// The tracks of all members begin at the same index, so that they can be compared.
type track struct {
	view *view.View
	lead *view.Node
	// withholds is set if the leader sends nothing, or has ever left out a message of a Ready.
	withholds bool
	// first is the index at which the first column begins.
	first uint64
	// columns is the number of columns, and perColumn the number of entries in each.
	columns, perColumn uint64
}

// newTrack returns a track with at most maxColumns columns. It covers the end of the leader's log,
// including the match indexes of all members.
func newTrack(f *frame.Frame, lead *view.Node, maxColumns int) track {
	last := lead.Log.Last()
	room := uint64(max(maxColumns, 1))
	t := track{view: f.View(), lead: lead, first: last + 1 - min(room, last)}
	breached := slices.ContainsFunc(f.Breaches, func(b *view.Breach) bool { return b.Node == lead.ID && b.Obligation == rule.SendAll })
	hangs := lead.Waiting != nil && lead.Waiting.Withheld
	t.withholds = breached || hangs || !lead.Loop.Has(view.Send) || lead.Kind == view.SteppedProgram
	for _, p := range lead.Progress {
		t.first = min(t.first, p.Match)
	}
	t.first = max(t.first, 1)
	entries := last + 1 - t.first
	t.perColumn = max((entries+room-1)/room, 1)
	t.columns = (entries + t.perColumn - 1) / t.perColumn
	return t
}

// label returns the title of the track: "log 1…9", or "log 1…90, 10 per ■". A narrow title keeps the scale, without
// which the track would be misread.
func (t *track) label(in lang.Language, width int) string {
	last := t.lead.Log.Last()
	if last < t.first {
		return in.T("log, empty")
	}
	if t.perColumn > 1 {
		return grid.Fit(width, in.F("log %d…%d, %d per ■", t.first, last, t.perColumn), in.F("%d per ■", t.perColumn), fmt.Sprint(t.perColumn, "/■"))
	}
	return grid.Fit(width, in.F("log %d…%d", t.first, last), fmt.Sprintf("%d…%d", t.first, last))
}

// legend returns the meaning of each sign in the tracks of the tables.
func legend(f *frame.Frame, tables []leaderTable) (groups [][]paint.Piece) {
	drawn := map[string]bool{}
	for _, table := range tables {
		t := table.track
		for i := range t.lead.Progress {
			for _, sign := range t.cell(&t.lead.Progress[i]) {
				drawn[sign.Text] = true
			}
		}
	}
	add := func(sign string, meaning ...paint.Piece) {
		if groups == nil {
			meaning[0].Text = strings.TrimLeft(meaning[0].Text, " ")
		}
		if drawn[sign] {
			groups = append(groups, meaning)
		}
	}
	add("■", paint.Plain("■"), paint.Label(f.T(" acknowledged")))
	add("□", paint.Plain("  □"), paint.Label(f.T(" sent")))
	add("·", paint.Label(f.T("  · to send")))
	add("?", paint.Label(f.T("  ? guessed")))
	return groups
}

// cell returns the track of one member. Each column has the sign of its last entry.
func (t *track) cell(p *view.Progress) paint.Cell {
	cell, sent := make(paint.Cell, 0, t.columns), t.sent(p)
	for k := range t.columns {
		i := min(t.first+(k+1)*t.perColumn-1, t.lead.Log.Last())
		style, sign := paint.Faint, "·"
		switch {
		case i <= p.Match:
			style, sign = paint.Term(t.lead.Log.Term(i)), "■"
		case i < p.Next && p.State == view.StateProbe:
			sign = "?"
		case i <= sent:
			style, sign = paint.Term(t.lead.Log.Term(i)), "□"
		}
		cell = append(cell, paint.In(style, sign))
	}
	return cell
}

// sent returns the index of the last entry that the leader has sent to a member. In state replicate, raft raises Next
// when it prepares a message. So while the leader can have messages that it has not sent, sent looks for the entry
// in the messages in flight and in the member's log.
func (t *track) sent(p *view.Progress) uint64 {
	if p.ID == t.lead.ID { // raft 3.7 acknowledges the leader's own entries after the save
		return p.Match
	}
	prepared := t.lead.ReadyWaiting || t.lead.Ready != nil || t.withholds
	if p.State == view.StateReplicate && !prepared {
		return p.Next - 1
	}
	last := p.Match
	for _, m := range t.view.Messages {
		if n := len(m.Entries); n > 0 && m.From == t.lead.ID && m.To == p.ID {
			last = max(last, m.Entries[n-1].Index)
		}
	}
	// An entry of the leader's own term can only come from this leader, unless a safety property is violated.
	if n := t.view.Node(p.ID); n != nil && len(t.view.Violations) == 0 && n.Log.Term(n.Log.Last()) == t.lead.Term {
		last = max(last, n.Log.Last())
	}
	return last
}
