package ready

import (
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file sums up the messages of a Ready in one line: their types, their receivers, and what matters in them.

// gist is what matters in a message, in a long and a short form. It is empty if the type says everything.
type gist struct {
	style       grid.Style
	long, short string
}

// batch has the messages of one type for one receiver.
type batch struct {
	view.MessageCount
	// first and last are the ends of their entries, and newest is the last message. All are nil while the Ready waits.
	first, last *raftpb.Entry
	newest      *view.Message
}

// batchesOf returns the batches of the messages of a Ready that the node has taken.
func batchesOf(messages []*view.Message) (all []batch) {
	for _, m := range messages {
		i := slices.IndexFunc(all, func(b batch) bool { return b.Type == m.Type && b.To == m.To })
		if i < 0 {
			i, all = len(all), append(all, batch{MessageCount: view.MessageCount{Type: m.Type, To: m.To}})
		}
		all[i].add(m)
	}
	return all
}

func (b *batch) add(m *view.Message) {
	b.newest = m
	b.Count++
	if m.Reject {
		b.Rejected++
	}
	if len(m.Entries) == 0 {
		return
	}
	b.HasEntries = true
	if first := &m.Entries[0]; b.first == nil || first.Index < b.first.Index {
		b.first = first
	}
	if last := &m.Entries[len(m.Entries)-1]; b.last == nil || last.Index > b.last.Index {
		b.last = last
	}
}

// waitingBatches returns the batches of the messages of a Ready that waits.
func waitingBatches(counts view.MessageCounts) (all []batch) {
	for _, c := range counts {
		all = append(all, batch{MessageCount: c})
	}
	return all
}

func (v *readyView) gistOf(b batch) gist {
	isVote := b.Type == raftpb.MsgVoteResp || b.Type == raftpb.MsgPreVoteResp
	switch {
	case b.Rejected > 0 && int(b.Rejected) < b.Count:
		return verdict(paint.Bad, "✗ ", fmt.Sprintf("(%d %s)", b.Rejected, v.T("rejected")))
	case b.Rejected > 0 && isVote:
		return verdict(paint.Bad, "✗ ", v.T("refused"))
	case b.Rejected > 0:
		return verdict(paint.Bad, "✗ ", v.T("rejected"))
	case isVote:
		return verdict(paint.Good, "✓ ", v.T("granted"))
	case b.newest != nil && b.newest.Partial:
		return gist{}
	case b.Type == raftpb.MsgApp:
		return v.gistOfAppends(b)
	case b.newest == nil:
		return gist{}
	case b.Type == raftpb.MsgAppResp && b.newest.Index > 0: // without an index, it only tells the term
		return verdict(paint.Good, "✓ ", v.F("up to %d", b.newest.Index))
	case b.newest.Snapshot != nil:
		at := snapshotPosition(b.newest.Snapshot)
		return gist{at.Style, at.Text, at.Text}
	}
	return gist{}
}

// verdict returns a gist whose long form has a sign.
func verdict(style grid.Style, sign, words string) gist { return gist{style, sign + words, words} }

func (v *readyView) gistOfAppends(b batch) gist {
	switch {
	case b.newest == nil && b.HasEntries:
		return gist{paint.Dim, v.T("with entries"), v.T("entries")}
	case b.newest == nil:
		return gist{paint.Dim, v.T("no entries"), v.T("no entries")}
	case !b.HasEntries:
		return gist{paint.Dim, v.F("only commit %d", b.newest.Commit), v.F("commit %d", b.newest.Commit)}
	}
	style, span := paint.Term(b.last.Term), fmt.Sprintf("%d/%d", b.first.Term, b.first.Index)
	if b.first.Index == b.last.Index {
		return gist{style, v.F("entry %s", span), span}
	}
	span += fmt.Sprintf("…%d/%d", b.last.Term, b.last.Index)
	return gist{style, v.F("entries %s", span), span}
}

// mailing has the batches that differ only in their receivers.
type mailing struct {
	view.MessageGroup
	gist gist
}

func (v *readyView) mailings(batches []batch) (all []mailing) {
	for _, b := range batches {
		g := v.gistOf(b)
		i := slices.IndexFunc(all, func(m mailing) bool { return m.Type == b.Type && m.Each == b.Count && m.gist == g })
		if i < 0 {
			i, all = len(all), append(all, mailing{view.MessageGroup{Type: b.Type, Each: b.Count}, g})
		}
		all[i].To = append(all[i].To, b.To)
	}
	return all
}

// messageField returns a field with messages: "MsgApp → n2 n3 entry 2/5". Its shortest form is "2 MsgApp 2/5".
func (v *readyView) messageField(name view.ReadyPart, batches []batch, messages []*view.Message) field {
	d := field{name: name, messages: messages}
	for _, m := range v.mailings(batches) {
		add := func(line []paint.Piece, head, words string) []paint.Piece {
			if line != nil {
				head = ", " + head
			}
			if words == "" {
				return append(line, paint.Plain(head))
			}
			return append(line, paint.Plain(head), paint.In(m.gist.style, " "+words))
		}
		head := m.Types() + " → " + v.NodeList(m.To, " ")
		total := view.MessageGroup{Type: m.Type, Each: m.Each * len(m.To)}
		d.value = add(d.value, head, m.gist.long)
		d.short = add(d.short, head, m.gist.short)
		d.shortest = add(d.shortest, total.Types(), m.gist.short)
	}
	return d
}
