package notate

import (
	"slices"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/paint"
)

// This file keeps the texts of the notation in the cache of a frame. A caller must not change the elements of a result.

// The keys of a message's forms in the cache.
type (
	labelsKey  *view.Message
	payloadKey *view.Message
	valuesKey  *view.Message
)

// Labels returns the labels of one message, from long to short: "MsgApp x=1", "MsgApp".
func Labels(f *frame.Frame, m *view.Message) []string {
	return memo.Get(cacheFor(f, m), labelsKey(m), func() []string { return slices.Clip(Of(f).Labels(m, 1)) })
}

// Payload returns what matters most in a message, from long to short: "✓ up to 5", "✓".
func Payload(f *frame.Frame, m *view.Message) []string {
	return memo.Get(cacheFor(f, m), payloadKey(m), func() []string { return slices.Clip(Of(f).Payload(m)) })
}

// Values is Details, but a refusal keeps its hint.
func Values(f *frame.Frame, m *view.Message) []string {
	return memo.Get(cacheFor(f, m), valuesKey(m), func() []string { return slices.Clip(Of(f).Values(m)) })
}

// cacheFor returns no cache for a partial message, because each frame can make such a message anew.
func cacheFor(f *frame.Frame, m *view.Message) memo.Cache {
	if m.Partial {
		return nil
	}
	return f.Memo
}

// Quorum returns how many voters agree with a node in the shown step, from long to short. index is that of the entry that they
// acknowledge, and 0 for an election.
func Quorum(f *frame.Frame, n *view.Node, agrees func(view.NodeID) bool, index uint64) []string {
	type key struct {
		step  *view.Step
		node  view.NodeID
		index uint64
	}
	return memo.Get(f.Memo, key{f.Step(f.At), n.ID, index}, func() []string { return slices.Clip(Of(f).Quorum(n.Config, agrees, index != 0)) })
}

// PaintWaiting colours a field of the Ready that waits on a node in the shown step. write returns its text for that width.
func PaintWaiting(f *frame.Frame, id view.NodeID, part view.ReadyPart, width int, write func() notation.Text) []paint.Piece {
	type key struct {
		step    *view.Step
		node    view.NodeID
		part    view.ReadyPart
		width   int
		isPlain bool
	}
	return memo.Get(f.Memo, key{f.Step(f.At), id, part, width, f.HasPlainNames()}, func() []paint.Piece { return slices.Clip(Paint(write())) })
}
