package notation

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/view"
)

// This file merges the messages of a Ready, as far as one text is true of them.

// kind is what all messages of a batch have in common, also in its shortest form.
type kind struct {
	name    raftpb.MessageType
	rejects bool
	// isAfterSave is set for a response that the append thread sends.
	isAfterSave bool
}

// payload says which values of a batch are known.
type payload uint8

const (
	noPayload payload = iota
	// someEntries and noEntries are for a Ready that waits, whose messages are only counted.
	someEntries
	noEntries
	entriesPayload
	commitPayload
	indexPayload
	snapshotPayload
)

// values are the ends of the values of some messages. Only entries and snapshots have terms.
type values struct {
	payload   payload
	low, high raftlog.Position
}

// batch has messages of one kind and one rank.
type batch struct {
	kind
	values
	rank  rank
	count int
	// to has each receiver once.
	to []view.NodeID
	// sample has the entries of a message if all have the same, and else none.
	sample []raftpb.Entry
	// place is the number of the batches that raft has begun before this one.
	place int
}

func valuesOf(m *view.Message) values {
	switch {
	case m.Partial || m.Reject || tellsOnlyTerm(m):
	case m.Snapshot != nil:
		at := raftlog.At(m.Snapshot.Term, m.Snapshot.Index)
		return values{snapshotPayload, at, at}
	case m.Type == raftpb.MsgAppResp:
		return values{indexPayload, raftlog.Position{Index: m.Index}, raftlog.Position{Index: m.Index}}
	case m.Type == raftpb.MsgApp && len(m.Entries) == 0:
		return values{commitPayload, raftlog.Position{Index: m.Commit}, raftlog.Position{Index: m.Commit}}
	case len(m.LogEntries()) > 0:
		return values{entriesPayload, positionOf(&m.Entries[0]), positionOf(&m.Entries[len(m.Entries)-1])}
	}
	return values{}
}

func comparePositions(a, b raftlog.Position) int {
	return cmp.Or(cmp.Compare(a.Index, b.Index), cmp.Compare(a.Term, b.Term))
}

// addMessages adds each message to the batch of its receiver.
func addMessages(batches []batch, messages []*view.Message, isAfterSave bool) []batch {
	for _, m := range messages {
		k, v, r := kind{m.Type, m.Reject, isAfterSave}, valuesOf(m), rankOf(m)
		i := slices.IndexFunc(batches, func(b batch) bool { return b.to[0] == m.To && b.kind == k && b.rank == r && b.payload == v.payload })
		if i < 0 {
			batches = append(batches, batch{k, v, r, 1, []view.NodeID{m.To}, m.LogEntries(), len(batches)})
			continue
		}
		b := &batches[i]
		b.count++
		if isProposal := v.low.Index == 0; v != b.values || isProposal {
			b.sample = nil
		}
		b.low = slices.MinFunc([]raftlog.Position{b.low, v.low}, comparePositions)
		b.high = slices.MaxFunc([]raftlog.Position{b.high, v.high}, comparePositions)
	}
	return batches
}

// countedBatches returns the batches of a Ready that waits.
func countedBatches(counts view.MessageCounts) (batches []batch) {
	for _, c := range counts {
		add := func(count int, rejects bool, v values) {
			if count > 0 {
				k := kind{name: c.Type, rejects: rejects}
				batches = append(batches, batch{k, v, rankOfKind(c.Type, rejects, c.HasEntries), count, []view.NodeID{c.To}, nil, len(batches)})
			}
		}
		var v values
		switch {
		case c.Type != raftpb.MsgApp:
		case !c.HasEntries:
			v.payload = noEntries
		case c.Count == 1: // of several, only one may have entries
			v.payload = someEntries
		}
		add(int(c.Rejected), true, values{})
		add(c.Count-int(c.Rejected), false, v)
	}
	return batches
}

// mergeBatches merges the batches that match. A merged one has the rank of its most important part.
func mergeBatches(batches []batch, match func(a, b *batch) bool) (merged []batch) {
	for i := range batches {
		b := &batches[i]
		at := 0
		for at < len(merged) && !match(&merged[at], b) {
			at++
		}
		if at == len(merged) {
			merged = append(merged, *b)
			merged[at].to = append(make([]view.NodeID, 0, view.MaxNodes), b.to...)
			continue
		}
		into := &merged[at]
		into.count, into.rank = into.count+b.count, min(into.rank, b.rank)
		into.to = append(into.to, b.to...)
		slices.Sort(into.to)
		into.to = slices.Compact(into.to)
	}
	return merged
}

// differOnlyInReceiver reports whether the text of a, with its values, would also be true of the messages to b's receiver.
func differOnlyInReceiver(a, b *batch) bool {
	haveSameCount := a.count == b.count*len(a.to)
	areProposals := a.payload == entriesPayload && a.low.Index == 0
	haveSameContent := a.values == b.values && len(a.sample) == len(b.sample) && !areProposals // proposals have no positions to compare
	areAlike := a.kind == b.kind && a.rank == b.rank
	return areAlike && haveSameCount && haveSameContent
}

func haveSameKind(a, b *batch) bool { return a.kind == b.kind }
