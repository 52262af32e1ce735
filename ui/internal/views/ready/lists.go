package ready

import (
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// This file has the fields that the notation writes: the lists, and the Snapshot.

// entryField returns a field with entries. saver is the node whose stored entries they can replace, nil for none.
func (v *readyView) entryField(name view.ReadyPart, entries []raftpb.Entry, saver *view.Node) field {
	d := field{name: name}
	if len(entries) > 0 {
		d.entries = entries
		d.writes, d.lastChange = v.notation.Survey(entries)
		d.fit = func(width int) []paint.Piece { return notate.Paint(v.notation.Entries(entries, saver, width)) }
	}
	return d
}

// saver returns the state of the node before it took the Ready, nil if that step is not known.
func (v *readyView) saver() *view.Node {
	if v.taken == nil {
		return nil
	}
	return v.nodeBefore(v.Ready[0])
}

func (v *readyView) messageField(name view.ReadyPart, messages []*view.Message) field {
	d := field{name: name, messages: messages}
	if len(messages) > 0 {
		d.fit = func(width int) []paint.Piece { return notate.Paint(v.notation.Messages(messages, nil, width)) }
	}
	if len(messages) == 1 && v.isAskedAbout("messages") {
		d.fit = func(width int) []paint.Piece { return notate.Paint(v.notation.MessageWithHint(messages[0], width)) }
	}
	return d
}

// snapshotField returns the field Snapshot.
func (v *readyView) snapshotField(s *view.Snapshot) field {
	d := field{name: view.PartSnapshot}
	if s == nil {
		return d
	}
	d.fit = func(width int) []paint.Piece { return notate.Paint(v.notation.Snapshot(s, width)) }
	if knowsSize := v.rd != nil && v.node.Kind != view.RecordedProgram; knowsSize {
		d.size = []paint.Piece{paint.Label(v.F("  %d bytes", len(s.Data)))}
	}
	return d
}

// entryRow describes a row of view.Folded.
func (v *readyView) entryRow(row []raftpb.Entry) []paint.Piece {
	if len(row) == 1 {
		return notate.Paint(v.notation.Entry(&row[0], notate.Whole))
	}
	return notate.Paint(v.notation.Entries(row, nil, runWidth))
}

// runWidth has room for the range and the count of some no-op entries.
const runWidth = 40

// messageList returns the types and receivers of messages for a sentence: "MsgApp → n1 n3".
func (v *readyView) messageList(groups []view.MessageGroup) string {
	parts := say.Each(groups, func(g view.MessageGroup) string { return g.Types() + " → " + v.NodeList(g.To, " ") })
	return strings.Join(parts, ", ")
}
