package notation

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Messages returns a list of messages, in raft's order: "MsgSnap → n5 with 2/7; MsgApp ×14 → n1 n2, commit 5…11".
// "×14" counts the messages to all receivers. It is left out if each receiver gets one.
//
// afterSave has the responses that wait for the append thread, with AsyncStorageWrites. They stand in brackets.
func (w Writer) Messages(messages, afterSave []*view.Message, width int) Text {
	if w.Plain != nil {
		return w.plainMessages(slices.Concat(messages, afterSave), width)
	}
	return w.fitBatches(addMessages(addMessages(nil, messages, false), afterSave, true), width)
}

// MessageWithHint is Messages for one message. A rejected MsgApp has its hint if that fits: "MsgAppResp → n1 ✗ hint 1/2".
func (w Writer) MessageWithHint(m *view.Message, width int) Text {
	if m.Type == raftpb.MsgAppResp && m.Reject && !m.Partial && w.Plain == nil {
		head := m.Type.String() + " → " + w.Nodes([]view.NodeID{m.To}, false)
		if text := (Text{{Text: head}, {Text: " ✗ " + w.writeHint(m), Refuses: true}}); w.measure(text) <= width {
			return text
		}
	}
	return w.Messages([]*view.Message{m}, nil, width)
}

// WaitingMessagesOf returns the messages of a node's Ready that waits. Only their types, receivers and counts are known, and
// the position of a snapshot, which the node's progress has.
func (w Writer) WaitingMessagesOf(n *view.Node, counts view.MessageCounts, width int) Text {
	if w.Plain != nil {
		return w.plainMessages(standIns(counts), width)
	}
	batches := countedBatches(counts)
	for i := range batches {
		if b := &batches[i]; b.name == raftpb.MsgSnap && b.count == 1 {
			index := n.ProgressOf(b.to[0]).PendingSnapshot
			if at := raftlog.At(n.Log.Term(index), index); at.Term != 0 {
				b.values = values{snapshotPayload, at, at}
			}
		}
	}
	return w.fitBatches(batches, width)
}

// detail says how a batch is written. Each one is shorter than the one before.
type detail int

const (
	withPayload   detail = iota // MsgApp → n2 with 2/5 remove n1, 2/6 x=1
	withValues                  // MsgAppResp → n3 ✓ up to 5
	withPositions               // MsgApp → n4 with 1/1…2/6
	withNames                   // MsgApp ×4 → n1 n2
	withRanges                  // MsgApp ×8 → n1…n4
	withCount                   // MsgApp ×4
)

// minValuesWidth is the least width of a list with values. So the rows of a narrow column all look alike.
const minValuesWidth = 23

func (w Writer) fitBatches(batches []batch, width int) Text {
	if len(batches) == 0 {
		return nil
	}
	slices.SortStableFunc(batches, func(a, b batch) int { return cmp.Compare(a.rank, b.rank) })
	first := withPayload
	if width < minValuesWidth {
		first = withNames
	}
	return w.fit(width, w.withReceivers(batches, first), w.withoutReceivers(batches))
}

// withReceivers returns the forms with all batches, and then those without the least important ones.
func (w Writer) withReceivers(batches []batch, first detail) ladder {
	return func(yield func(Text) bool) {
		for kept := len(batches); kept > 0; kept = dropLast(batches[:kept]) {
			for d := first; d < withCount; d++ {
				if !w.yieldKept(yield, batches, kept, d) {
					return
				}
			}
		}
	}
}

// dropLast returns the number of batches that remain without the last kind of the last rank.
func dropLast(batches []batch) int {
	last := batches[len(batches)-1]
	isLast := func(b batch) bool { return b.rank == last.rank && b.kind == last.kind }
	slices.SortStableFunc(batches, func(a, b batch) int { return compareBools(isLast(a), isLast(b)) })
	return slices.IndexFunc(batches, isLast)
}

func compareBools(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}

// withoutReceivers returns the forms for a few columns. The last ones name no message.
func (w Writer) withoutReceivers(batches []batch) ladder {
	return func(yield func(Text) bool) {
		for kept := len(batches); kept > 0; kept = dropLast(batches[:kept]) {
			if !w.yieldKept(yield, batches, kept, withCount) {
				return
			}
		}
		if count := countMessages(batches); count == 1 || yield(minor(w.phrase("%d messages", count))) {
			yield(cutSign)
		}
	}
}

// yieldKept yields the first batches with a count of the other messages, and then with only a cut sign. It reports whether
// yield wants more forms.
func (w Writer) yieldKept(yield func(Text) bool, batches []batch, kept int, d detail) bool {
	text := w.writeBatches(batches[:kept], d)
	if kept == len(batches) {
		return yield(text)
	}
	return yield(join("; ", text, minor(w.countLeftOut(batches[kept:])))) && yield(join("; ", text, cutSign))
}

// countLeftOut returns "4 heartbeats", or "4 more messages" if not all of them are heartbeats.
func (w Writer) countLeftOut(batches []batch) string {
	count := countMessages(batches)
	areHeartbeats := !slices.ContainsFunc(batches, func(b batch) bool { return b.name != raftpb.MsgHeartbeat })
	switch {
	case areHeartbeats && count == 1:
		return w.phrase("1 heartbeat")
	case areHeartbeats:
		return w.phrase("%d heartbeats", count)
	case count == 1:
		return w.phrase("1 more message")
	}
	return w.phrase("%d more messages", count)
}

func countMessages(batches []batch) (count int) {
	for i := range batches {
		count += batches[i].count
	}
	return count
}

func (w Writer) writeBatches(batches []batch, d detail) Text {
	byPlace := func(a, b batch) int { return cmp.Compare(a.place, b.place) }
	if !slices.IsSortedFunc(batches, byPlace) { // the rank has chosen them, but raft decides their order
		batches = slices.Clone(batches)
		slices.SortFunc(batches, byPlace)
	}
	match := haveSameKind
	if d <= withPositions {
		match = differOnlyInReceiver
	}
	return join("; ", say.Each(mergeBatches(batches, match), func(b batch) Text { return w.writeBatch(&b, d) })...)
}

func (w Writer) writeBatch(b *batch, d detail) Text {
	head := b.name.String()
	if b.count > len(b.to) || d == withCount && b.count > 1 {
		head += " " + times(b.count)
	}
	if d != withCount {
		head += " → " + w.Nodes(b.to, d == withRanges)
	}
	text := Text{{Text: head, IsRare: b.rank == snapshotRank}}
	if d <= withPositions {
		text = append(text, w.writeValues(b, d)...)
	} else if b.rejects {
		text = append(text, Piece{Text: " ✗", Refuses: true})
	}
	if b.isAfterSave {
		return slices.Concat(plain("("), text, plain(")"))
	}
	return text
}

// writeValues returns what follows the receivers, nil for nothing.
func (w Writer) writeValues(b *batch, d detail) Text {
	indexes := view.Span{First: b.low.Index, Last: b.high.Index}.String()
	switch {
	case b.rejects:
		return Text{{Text: " ✗ " + w.phrase("rejected"), Refuses: true}}
	case isVoteAnswer(b.name):
		return Text{{Text: " ✓ " + w.phrase("granted"), Agrees: true}}
	case b.payload == indexPayload:
		return Text{{Text: " ✓ " + w.phrase("up to %s", indexes), Agrees: true}}
	case b.payload == commitPayload:
		return minor(", " + w.phrase("commit %s", indexes))
	case b.payload == someEntries:
		return minor(" " + w.phrase("with entries"))
	case b.payload == noEntries:
		return minor(", " + w.phrase("no entries"))
	case b.payload == noPayload:
		return nil
	}
	carried := writeRange(b.low, b.high)
	switch isProposal := b.name == raftpb.MsgProp; {
	case isProposal && b.sample == nil:
		return nil
	case b.sample == nil, !isProposal && (b.rank != changeRank || d == withPositions):
	case d == withPayload:
		carried = w.Carried(b.sample, longPayload)
	default:
		carried = w.Carried(b.sample, shortPayload)
	}
	return slices.Concat(minor(" "+w.phrase("with")+" "), carried)
}
