package progress

import (
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// table has a row for each member, with what the leader knows of it.
type table struct {
	*paint.Table
	f     *frame.Frame
	lead  *view.Node
	track track
	// ofLimit follows each number in the column inflight.
	ofLimit string
	// paused follows the state of a member to which the leader sends no entries now.
	paused string
}

// minWideTable is the least width of a table with all its columns.
const minWideTable = 62

// minWordedTable is the least width of a table that has the word "paused", and not only its sign.
const minWordedTable = 76

func newTable(f *frame.Frame, lead *view.Node, width int) *table {
	digits := max(len(strconv.FormatUint(lead.Log.Last()+1, 10)), len("match"))
	narrow, name := width < minWideTable, f.NodeWidth()+len(" learner")
	ofLimit := f.F(" of %v", f.Settings.Inflight) // " of %d" is translated as a total, and this is a limit
	paused, stateWidth := " ▮▮", len("replicate ||")
	if width >= minWordedTable {
		paused = f.T(", ") + f.T("paused")
		stateWidth = len("replicate") + grid.Width(paused)
	}
	columns := []paint.Column{
		{Title: f.T("member"), Width: name},
		{Title: f.T("state"), Width: stateWidth},
		{Title: "match", Width: digits, Right: true},
		{Title: "next", Width: digits, Right: true},
		{},
		// Without CheckQuorum, raft never resets RecentActive during a term.
		{Title: f.T("active"), Width: len("active"), Hidden: width < 76 || !f.Settings.CheckQuorum},
		{Title: f.T("inflight"), Width: max(len("inflight"), 1+grid.Width(ofLimit)), Right: true, Hidden: narrow},
	}
	const logColumn = 4
	t := &table{Table: paint.NewTable(width, columns...), f: f, lead: lead, ofLimit: ofLimit, paused: paused}
	t.track = newTrack(f, lead, columns[logColumn].Width) // t has the same columns
	columns[logColumn].Title = t.track.label(f.Language, columns[logColumn].Width)
	return t
}

// member draws the row of a member.
func (t *table) member(c grid.Canvas, p *view.Progress) {
	name := paint.Strong
	if p.ID == t.f.Selected {
		name = paint.AccentStrong
		if t.f.Cursors[frame.ProgressPane].Kind == frame.Nothing { // else the selected row has the mark
			c.Text(1, 0, name, "▸")
		}
	}
	role := paint.In(paint.Faint, "–")
	if n := t.f.View().Node(p.ID); p.Learner {
		role = paint.Label(t.f.T("learner"))
	} else if n != nil {
		s := paint.StateOf(n)
		role = paint.In(s.Style, s.Glyph)
	}
	state, active, inflight := paint.CellOf(paint.Good, t.f.T("leads")), paint.CellOf(paint.Faint, "–"), paint.CellOf(paint.Faint, "–")
	if p.ID != t.lead.ID {
		state, active, inflight = paint.CellOf(paint.ProgressStyle(p.State), p.State.String()), paint.CellOf(paint.Text, t.f.T("no")), t.inflight(p)
		if p.Paused {
			state[0].Text += t.paused
		}
		if p.RecentActive {
			active[0].Text = t.f.T("yes")
		}
	}
	t.Row(c,
		paint.Cell{paint.In(name, t.f.Node(p.ID)+" "), role}, state,
		paint.CellOf(paint.Strong, strconv.FormatUint(p.Match, 10)), paint.CellOf(paint.Text, strconv.FormatUint(p.Next, 10)),
		t.track.cell(p), active, inflight)
}

// inflight returns the number of MsgApps with entries that the member has not answered yet, and the largest
// number that raft allows: "3 of 256".
func (t *table) inflight(p *view.Progress) paint.Cell {
	style, limit := paint.Text, t.f.Settings.Inflight
	if int(p.Inflight) >= limit {
		style = paint.Warn
	}
	return paint.CellOf(style, strconv.Itoa(int(p.Inflight))+t.ofLimit)
}

// details returns why the leader sends a member no entries, or why the member does not answer. It
// returns nil if everything is normal.
func (t *table) details(p *view.Progress) []paint.Piece {
	if p.ID == t.lead.ID || t.f.HasOpenQuestion {
		return nil
	}
	var ps []paint.Piece
	add := func(style grid.Style, text string) {
		if n := len(ps); n > 0 {
			// The semicolon has the style of the text before it.
			separator := t.f.T("; ")
			semicolon := strings.TrimRight(separator, " ")
			ps[n-1].Text += semicolon
			text = separator[len(semicolon):] + text
		}
		ps = append(ps, paint.In(style, text))
	}
	if p.Paused {
		add(paint.Warn, t.pausedWhy(p))
	}
	obstacle := t.f.View().Exchange(t.lead.ID, p.ID)
	if isCertain := obstacle.Kind != view.TermTooLow || t.f.View().RunsRaft(); obstacle.Exists() && isCertain {
		add(paint.Bad, t.f.Say(obstacle.Text()))
	}
	if !p.RecentActive {
		add(paint.Dim, t.inactivity(p))
	}
	if p.Learner {
		add(paint.Dim, t.f.T("a learner does not count for a majority"))
	}
	return ps
}

// inactivity says since when a member that is not RecentActive has not answered. Only CheckQuorum resets this field
// during a term.
func (t *table) inactivity(p *view.Progress) string {
	if timing := t.f.View().Timing; timing != nil && !timing.CheckQuorum {
		return t.f.F("%v has not answered this leader yet", p.ID)
	}
	return t.f.F("%v has not answered since the last CheckQuorum", p.ID)
}

// pausedWhy returns why raft sends the member no MsgApp now (tracker.Progress.IsPaused). In state
// probe, raft waits for the answer to a MsgApp or a heartbeat. After a snapshot it waits for the member although
// no MsgApp is in flight (raft.go, MsgSnapStatus).
func (t *table) pausedWhy(p *view.Progress) string {
	switch p.State {
	case view.StateReplicate:
		if s := t.f.Settings; s.InflightBytes > 0 && int(p.Inflight) < s.Inflight {
			return t.f.F("paused: the MsgApps that are not acknowledged have reached the limit of %d bytes", s.InflightBytes)
		}
		return t.f.F("paused: %d MsgApps are not acknowledged, which is the limit", p.Inflight)
	case view.StateSnapshot:
		return t.f.F("paused until %v acknowledges index %d, or answers after the snapshot is reported as received or failed", p.ID, p.PendingSnapshot)
	}
	for _, m := range slices.Backward(t.f.View().Messages) {
		switch {
		case m.Term != t.lead.Term:
		case m.From == t.lead.ID && m.To == p.ID && isProbe(m.Message, p):
			return t.f.F("paused until MsgApp #%d or a heartbeat is answered", m.ID)
		case m.From == p.ID && m.To == t.lead.ID && endsProbe(m.Message, p):
			return t.f.F("paused until MsgAppResp #%d or another answer arrives", m.ID)
		}
	}
	return t.f.F("paused until %v answers with a MsgAppResp or a MsgHeartbeatResp", p.ID)
}

// isProbe reports whether a message is a MsgApp whose answer ends the pause of a probe, whether it is a rejection or not.
func isProbe(m *view.Message, p *view.Progress) bool {
	return m.Type == raftpb.MsgApp && m.Index == p.Next-1 && m.Index+uint64(len(m.Entries)) > p.Match
}

// endsProbe reports whether a message is a MsgAppResp that ends the pause of a probe. raft ignores an outdated one
// (tracker.Progress.MaybeUpdate and MaybeDecrTo).
func endsProbe(m *view.Message, p *view.Progress) bool {
	switch {
	case m.Type != raftpb.MsgAppResp:
		return false
	case m.Reject:
		return m.Index == p.Next-1
	}
	return m.Index > p.Match
}
