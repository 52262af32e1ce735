package ready

import (
	"fmt"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/views/messages"
	"raftviz/ui/paint"
)

// This file has the fields that the notation writes: the lists, and the Snapshot.

// entryField returns a field with entries. saver is the node whose stored entries they can replace, nil for none.
func (v fieldMaker) entryField(name view.ReadyPart, entries []raftpb.Entry, saver *view.Node) (d field) {
	if len(entries) == 0 {
		return d
	}
	d.fit = func(width int) []paint.Piece { return notate.Paint(v.Notation.Entries(entries, saver, width)) }
	d.items = func() (items []boxItem) {
		for row := range view.Folded(entries, v.View().HasFill()) {
			item := frame.Item{Kind: frame.Entry, Node: v.ReadyNode(), Number: row[0].Index, Name: string(name)}
			items = append(items, boxItem{v.ItemOfRow(frame.FieldsPane, item, view.Span{First: row[0].Index, Last: row[len(row)-1].Index}), v.entryRow(row)})
		}
		return items
	}
	return d
}

// entryRow describes a row of view.Folded.
func (v fieldMaker) entryRow(row []raftpb.Entry) []paint.Piece {
	if len(row) == 1 {
		return notate.Paint(v.Notation.Entry(&row[0], notate.Whole))
	}
	return notate.Paint(v.Notation.Entries(row, nil, runWidth))
}

// runWidth has room for the range and the count of some no-op entries.
const runWidth = 40

// saver returns the state of the node before it took the Ready, nil if that step is not known.
func (v fieldMaker) saver() *view.Node {
	if v.Taken == nil {
		return nil
	}
	return v.NodeBefore(v.Ready[0])
}

// writeMessages returns the forms of a list of messages, nil for an empty one.
func (v fieldMaker) writeMessages(list []*view.Message) func(width int) []paint.Piece {
	switch {
	case len(list) == 0:
		return nil
	case len(list) == 1 && v.IsAskedAbout(view.PartMessages):
		return func(width int) []paint.Piece { return notate.Paint(v.Notation.MessageWithHint(list[0], width)) }
	}
	return func(width int) []paint.Piece { return notate.Paint(v.Notation.Messages(list, nil, width)) }
}

// outgoingField returns the field Messages. With AsyncStorageWrites, it ends with the messages for the storage threads.
func (v fieldMaker) outgoingField() field {
	var threads []view.Lane
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
		if v.InLanes() && len(v.Value.StagesIn(lane)) > 0 {
			threads = append(threads, lane)
		}
	}
	d := field{fit: v.writeMessages(v.Value.Messages)}
	if d.fit == nil && threads != nil {
		d.fit = forms(text(strings.Join(say.Each(threads, view.Lane.Message), ", ")), text(v.F("%d for the storage threads", len(threads))))
	}
	if d.fit == nil {
		return d
	}
	d.items = func() []boxItem {
		items := say.Each(v.Value.Messages, v.messageItem)
		for _, lane := range threads {
			items = append(items, boxItem{text: text(lane.Message() + " → " + v.Say(lane.Title()))})
		}
		return items
	}
	return d
}

// responseField returns the Responses of the MsgStorageAppend, which are the votes and acknowledgements. If some are for other
// nodes, its value has only these.
func (v fieldMaker) responseField() (d field) {
	if !v.InLanes() {
		return d
	}
	if toPeers := v.Value.PeerResponses(); len(toPeers) > 0 {
		return field{fit: v.writeMessages(toPeers), items: func() []boxItem { return say.Each(v.Value.Append.Responses, v.messageItem) }}
	}
	if own := v.AllResponses(); own != "" {
		d.fit = forms(text(own))
	}
	return d
}

// messageItem returns the row of a message. One that a node gives itself has no number, and cannot be selected.
func (v fieldMaker) messageItem(m *view.Message) boxItem {
	if m.To == m.From && v.InLanes() {
		return boxItem{text: text(m.Type.String() + " → " + v.Node(m.To))}
	}
	item := frame.Item{Kind: frame.Message, Node: v.ReadyNode(), Number: uint64(m.ID)}
	if len(v.Ready) > 0 { // until the message is sent, only the step that took the Ready has it
		item.Step = v.Ready[0].View.Step
	}
	head := []paint.Piece{paint.Label(fmt.Sprintf("#%d ", m.ID)), paint.In(paint.MessageStyle(m), m.Type.String()), paint.Plain(" → " + v.Node(m.To))}
	return boxItem{item, append(head, messages.Content(v.Language, m)...)}
}

// snapshotField returns the field Snapshot. An empty one says what the node does with snapshots of its own.
func (v fieldMaker) snapshotField(s *view.Snapshot) field {
	if s == nil {
		const dash = "–  "
		return field{absent: func(width int) []paint.Piece {
			if note := v.ownSnapshot(width - grid.Width(dash)); note != "" {
				return []paint.Piece{paint.In(paint.Faint, dash), paint.In(paint.Accent, note)}
			}
			return paint.CellOf(paint.Faint, "–")
		}}
	}
	whole := notate.Paint(v.Notation.Snapshot(s, notate.Whole))
	if knowsSize := v.Value != nil && v.Owner.Kind != view.RecordedProgram; knowsSize {
		whole = append(whole, paint.Label(v.F("  %d bytes", len(s.Data))))
	}
	return field{fit: func(width int) []paint.Piece { return forms(whole, notate.Paint(v.Notation.Snapshot(s, width)))(width) }}
}

// waitingEntries returns the forms of entries that are still in the node's log, nil for none. saver is as in entryField.
func (v fieldMaker) waitingEntries(name view.ReadyPart, s view.Span, saver *view.Node) func(width int) []paint.Piece {
	if s.Len() == 0 {
		return nil
	}
	return func(width int) []paint.Piece {
		return notate.PaintWaiting(v.Frame, v.Owner.ID, name, width, func() notation.Text { return v.Notation.EntriesInLog(v.Owner.Log, s, saver, width) })
	}
}

// waitingMessages returns the forms of messages that are only counted, nil for none.
func (v fieldMaker) waitingMessages(name view.ReadyPart, counts view.MessageCounts) func(width int) []paint.Piece {
	if len(counts) == 0 {
		return nil
	}
	return func(width int) []paint.Piece {
		return notate.PaintWaiting(v.Frame, v.Owner.ID, name, width, func() notation.Text { return v.Notation.WaitingMessagesOf(v.Owner, counts, width) })
	}
}
