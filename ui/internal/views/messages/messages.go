// Package messages draws the messages in flight, and explains them.
package messages

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// Draw draws the messages in flight as arrows between the boxes of the nodes, which must be drawn first. With many
// nodes or messages, it lists them, oldest first. The zoomed list also describes the selected message, the clients that
// wait for an answer, and the faults of the network.
func Draw(f *frame.Frame, c grid.Canvas) {
	if showsWaves(f) {
		drawWaves(f, c)
		return
	}
	if drawWires(f, c) {
		return
	}
	v := f.View()
	list := frame.List{
		Pane: frame.MessagesPane, Len: len(v.Messages), Chosen: chosen(f),
		Item: func(i int) frame.Item { return item(f, v.Messages[i]) },
	}
	rows := grid.Rect{W: c.W(), H: max(c.H()-1, 0)}
	if f.Zoom == frame.MessagesPane {
		rows = details{f, selected(f)}.draw(c.Sub(grid.Rect{Y: 1, W: rows.W, H: rows.H}))
	}
	body := drawHeading(f, c, f.Top(&list, rows.H), rows.H).Sub(rows)
	if len(v.Messages) == 0 {
		return
	}
	table := tableFor(f, body.W())
	list.Draw = func(row grid.Canvas, i int) { drawMessage(f.Language, table, row, v.Messages[i], v.Tick) }
	f.List(body, list)
}

// Caption returns the number, the fields and the meaning of the message that the user has selected, "" for none. The zoomed
// list has these itself.
func Caption(f *frame.Frame) string {
	if f.Focus != frame.MessagesPane || f.Zoom == frame.MessagesPane {
		return ""
	}
	m := selected(f)
	if m == nil {
		return ""
	}
	fields := fmt.Sprintf("#%d %v  %s%d", m.ID, m.Type, f.T("term "), m.Term)
	for _, p := range Content(f.Language, m) {
		fields += p.Text
	}
	return f.F("%s: %s", fields, ExplainIn(f.View(), m))
}

// chosen returns the index of the selected message, -1 for none.
func chosen(f *frame.Frame) int {
	return slices.IndexFunc(f.View().Messages, func(m view.InFlight) bool { return item(f, m) == f.Cursors[frame.MessagesPane] })
}

// selected returns the selected message, nil for none.
func selected(f *frame.Frame) *view.Message {
	if i := chosen(f); i >= 0 {
		return f.View().Messages[i].Message
	}
	return nil
}

// tableFor returns the columns for the messages in flight. There must be one.
func tableFor(f *frame.Frame, width int) *paint.Table {
	last, kind := f.View().Messages[len(f.View().Messages)-1], len("MsgHeartbeatResp")
	return paint.NewTable(width,
		paint.Column{Width: max(len(fmt.Sprint("#", last.ID)), len("#999"))}, paint.Column{Width: 2*f.NodeWidth() + len(">")}, paint.Column{Width: kind},
		paint.Column{}, paint.Column{Width: 1, Right: true, Optional: true}, paint.Column{Width: 1, Right: true})
}

func item(f *frame.Frame, m view.InFlight) frame.Item { return traffic.Trip{InFlight: m}.Item(f) }

// drawHeading draws the heading of the list: the number of messages, which of them are visible, which clients wait, and the
// faults of the network. top is the first visible message, and rows the number of rows for messages. With little room it
// leaves out the clients, and then what the faults are. It returns the canvas below the heading.
func drawHeading(f *frame.Frame, c grid.Canvas, top, rows int) grid.Canvas {
	count := inFlight(f)
	if n := len(f.View().Messages); n > rows && rows > 0 {
		count[1].Text = f.F(" · %d–%d of %d", top+1, top+rows, n)
	}
	faults := links(f.Language, f.View().Links)
	if faults != nil && paint.Beside(c.W(), count, faults...) == nil {
		faults = []paint.Piece{paint.In(paint.Bad, "✗ "), paint.In(paint.Warn, f.T("network"))}
	}
	room := paint.TitleRoom(c.W(), faults)
	title := paint.Fitting(room, count, waiting(f, room-paint.Width(count)))
	return paint.Heading(c, title, faults...)
}

// inFlight returns two pieces with the number of messages.
func inFlight(f *frame.Frame) []paint.Piece {
	count := fmt.Sprintf(" · %d", len(f.View().Messages))
	if len(f.View().Messages) == 0 {
		count = f.T(": nothing")
	}
	return []paint.Piece{paint.In(paint.Title, f.T("in flight")), paint.Label(count)}
}

// operation returns what a client asked for, and the node that it asked: "put x=1 via n2".
func operation(in lang.Language, r *view.Request) string {
	return r.Brief().Asks() + " via " + in.Node(r.Node)
}

// drawMessage draws the row of a message. If the message is not due yet, the row ends with the time
// when it will be. Otherwise it ends with the tick at which the message was sent.
func drawMessage(in lang.Language, t *paint.Table, c grid.Canvas, m view.InFlight, tick int) {
	kind := paint.MessageStyle(m.Message)
	sent, due := paint.CellOf(paint.Dim, in.F("sent at tick %d", m.Sent)), paint.Cell(nil)
	if int(m.Due) > tick {
		sent, due = nil, paint.CellOf(paint.Warn, in.Say(m.WhenDue()))
	}
	content := append(paint.Cell{paint.Label(in.T("term ")), paint.In(paint.Term(m.Term), strconv.FormatUint(m.Term, 10))}, Content(in, m.Message)...)
	t.Row(c,
		paint.CellOf(paint.Dim, "#"+strconv.Itoa(m.ID)),
		paint.Cell{paint.In(paint.Strong, in.Node(m.From)), paint.In(kind, "→"), paint.In(paint.Strong, in.Node(m.To))},
		paint.CellOf(kind, m.Type.String()), content, sent, due)
}

// listedWidth is the room for the entries of a message.
const listedWidth = 48

// Content returns the fields of a message that are not zero, without its type and term.
func Content(in lang.Language, m *view.Message) []paint.Piece {
	ps := make([]paint.Piece, 0, 8)
	add := func(label, value string) { ps = append(ps, paint.Label(label), paint.Plain(value)) }
	switch m.Type {
	case raftpb.MsgApp, raftpb.MsgVote, raftpb.MsgPreVote:
		add(in.T("  log "), notate.Position(m.LogTerm, m.Index))
	case raftpb.MsgAppResp, raftpb.MsgReadIndexResp:
		add(in.T("  index "), strconv.FormatUint(m.Index, 10))
	}
	if m.Commit > 0 {
		add(in.T("  commit "), strconv.FormatUint(m.Commit, 10))
	}
	if m.Reject {
		ps = append(ps, paint.In(paint.Bad, in.T("  rejected")))
		if m.RejectHint > 0 {
			add(in.T("  hint "), notate.Position(m.LogTerm, m.RejectHint))
		}
	} else if m.Type == raftpb.MsgVoteResp || m.Type == raftpb.MsgPreVoteResp {
		ps = append(ps, paint.In(paint.Good, in.T("  granted")))
	}
	if context := m.ReadContext(); context != "" {
		add(in.T("  context "), context)
	} else if len(m.Entries) > 0 {
		ps = append(append(ps, paint.In(paint.Append, "  + ")), notate.Paint(notate.In(in).Entries(m.Entries, nil, listedWidth))...)
	}
	if s := m.Snapshot; s != nil {
		add(in.T("  snapshot "), notate.In(in).Snapshot(s, notate.Whole).String())
	}
	return ps
}

// links returns the faults of the network in one line, nil if there are none.
func links(in lang.Language, l *view.Links) []paint.Piece {
	parts := traffic.Faults(in, l)
	if len(parts) == 0 {
		return nil
	}
	return []paint.Piece{paint.In(paint.Bad, "✗ "), paint.In(paint.Warn, grid.ClipWords(strings.Join(parts, in.T(", ")), 48))}
}
