package readylist

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// batch has the messages of a Ready that have the same type, and that all reject or all do not.
type batch struct {
	kind    raftpb.MessageType
	rejects bool
	count   int
	// to has each receiver once.
	to []view.NodeID
}

// detail says how a batch is written.
type detail int

const (
	withNames   detail = iota // App → n1 n2
	withNumbers               // App → n1,2
	withCount                 // App ×2
)

// sayMessages returns the forms of the field Messages. With AsyncStorageWrites, the responses that the node sends after its
// save stand in brackets.
func sayMessages(rd *view.Ready) []say.Sayer {
	direct, afterSave := groupMessages(rd.Messages), groupMessages(rd.PeerResponses())
	if len(direct)+len(afterSave) == 0 {
		return nil
	}
	return say.Each([]detail{withNames, withNumbers, withCount}, func(d detail) say.Sayer {
		return say.Func(func(p say.Printer) string {
			texts := say.Each(direct, func(b batch) string { return b.format(p, d) })
			for _, b := range afterSave {
				texts = append(texts, "("+b.format(p, d)+")")
			}
			return strings.Join(texts, ", ")
		})
	})
}

func groupMessages(messages []*view.Message) (batches []batch) {
	for _, m := range messages {
		i := slices.IndexFunc(batches, func(b batch) bool { return b.kind == m.Type && b.rejects == m.Reject })
		if i < 0 {
			i, batches = len(batches), append(batches, batch{kind: m.Type, rejects: m.Reject})
		}
		b := &batches[i]
		b.count++
		if !slices.Contains(b.to, m.To) {
			b.to = append(b.to, m.To)
		}
	}
	return batches
}

func (b batch) format(p say.Printer, d detail) string {
	text := strings.TrimPrefix(b.kind.String(), "Msg")
	if b.rejects {
		text += " ✗"
	}
	if b.count > len(b.to) || d == withCount && b.count > 1 {
		text += fmt.Sprint(" ×", b.count)
	}
	if d == withCount {
		return text
	}
	names := say.Join(b.to, " ").In(p)
	if d == withNumbers && p.NodeName == nil {
		names = strings.ReplaceAll(names, " n", ",")
	}
	return text + " → " + names
}
