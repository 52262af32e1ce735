package ready

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/paint"
)

// field is one field of raft's Ready struct.
type field struct {
	name string
	// value is the content in one line. It is nil if the field is empty. short replaces a value that does not fit, and
	// shortest a short one that does not fit, unless they are nil.
	value, short, shortest []paint.Piece
	// entries and messages are the content of a field that is a list, nil for other fields.
	entries  []raftpb.Entry
	messages []*view.Message
	// threads has the receivers of the storage messages, which follow the other messages.
	threads []view.Lane
	// staysInNode is set for a field with messages if none of them goes to the network.
	staysInNode bool
}

// parts is the number of the fields that a node must save, send or apply.
const parts = 5

// messagesPart is the index of Messages among them.
const messagesPart = 2

// fields returns the five parts of the Ready, and then its other fields.
func (v *readyView) fields() []field {
	rd := v.rd
	all := v.parts(rd, rd.MessageGroups(), v.before())
	snapshot := &all[parts-1]
	snapshot.value = v.snapshot()
	snapshot.short = snapshot.value[:min(len(snapshot.value), 2)]
	snapshot.shortest = snapshot.value[:min(len(snapshot.value), 1)]
	mustSync := []paint.Piece{paint.In(paint.Strong, fmt.Sprintf("%-5t", rd.MustSync)), paint.Label(v.whySynced())}
	if v.inLanes() {
		v.addStorageMessages(&all[messagesPart])
		all = append(all, v.responses())
	}
	return append(all, []field{
		{name: "SoftState", value: v.softState(rd)},
		{name: "ReadStates", value: v.readStates()},
		{name: "MustSync", value: mustSync, short: mustSync[:1]},
	}...)
}

// parts returns the five parts of a Ready with these messages. The Snapshot has no value yet. before has the HardState
// with which that of the Ready is compared.
func (v *readyView) parts(rd *view.Ready, groups []view.MessageGroup, before *view.Disk) []field {
	hs := rd.Hard
	unchanged := &view.Disk{Term: hs.Term, Vote: view.NodeID(hs.Vote), Commit: hs.Commit}
	return append(make([]field, 0, parts+3),
		field{name: "HardState", value: v.hardState(hs, before, true), short: v.hardState(hs, before, false), shortest: v.hardState(hs, unchanged, true)},
		v.entries("Entries", rd.Entries),
		field{name: "Messages", value: text(v.messageList(groups)), short: text(messageTotals(groups)), messages: rd.Messages},
		v.entries("CommittedEntries", rd.CommittedEntries),
		field{name: "Snapshot"})
}

// text returns the value of a field that has only a plain text, nil for "".
func text(s string) []paint.Piece {
	if s == "" {
		return nil
	}
	return []paint.Piece{paint.Plain(s)}
}

func (v *readyView) softState(rd *view.Ready) []paint.Piece {
	s := rd.Soft
	if s == nil {
		return nil
	}
	return []paint.Piece{
		paint.Label(v.T("lead ")), paint.Plain(v.Node(view.NodeID(s.Lead))), paint.Label(v.T("  role ")), paint.Plain(v.Say(view.Role(s.RaftState))),
	}
}

// hardState returns the HardState. A value that has changed has its old value before it: "4→5". The other
// values are left out unless all is set.
func (v *readyView) hardState(hs raftpb.HardState, before *view.Disk, all bool) []paint.Piece {
	if raft.IsEmptyHardState(hs) {
		return nil
	}
	var ps []paint.Piece
	add := func(label, old, value string) {
		if old == value && !all {
			return
		}
		if ps == nil {
			label = strings.TrimLeft(label, " ")
		}
		ps = append(ps, paint.Label(label))
		if old == value {
			ps = append(ps, paint.Plain(value))
		} else {
			ps = append(ps, paint.Label(old), paint.In(paint.Accent, "→"), paint.In(paint.Strong, value))
		}
	}
	add(v.T("term "), fmt.Sprint(before.Term), fmt.Sprint(hs.Term))
	add(v.T("  vote "), v.Node(before.Vote), v.Node(view.NodeID(hs.Vote)))
	add(v.T("  commit "), fmt.Sprint(before.Commit), fmt.Sprint(hs.Commit))
	return ps
}

// before returns what was on the disk when the node took the Ready. If that is not known,
// it returns the Ready's own HardState.
func (v *readyView) before() *view.Disk {
	if v.taken != nil && !v.rd.Foreign {
		return hardBefore(v.taken)
	}
	if v.taken != nil && v.taken.Ready == v.rd { // the disk of another program is unknown
		n := v.Step(max(v.Ready[0].Step-1, v.Oldest)).View.Node(v.taken.ID)
		return &view.Disk{Term: n.Term, Vote: n.Vote, Commit: n.Commit}
	}
	hs := v.rd.Hard
	return &view.Disk{Term: hs.Term, Vote: view.NodeID(hs.Vote), Commit: hs.Commit}
}

func (v *readyView) readStates() []paint.Piece {
	if v.rd.Foreign {
		return paint.CellOf(paint.Faint, v.T("unknown"))
	}
	parts := make([]string, len(v.rd.ReadStates))
	for i, r := range v.rd.ReadStates {
		parts[i] = v.F("request %s may read at index %d", r.RequestCtx, r.Index)
	}
	return text(strings.Join(parts, v.T(", ")))
}

func (v *readyView) entries(name string, es []raftpb.Entry) field {
	d := field{name: name, entries: es}
	switch n := len(es); {
	case n == 1:
		d.value = v.entry(&es[0])
	case n > 1:
		d.value = text(v.Say(paint.EntryList(es)))
		d.short = []paint.Piece{position(&es[0]), paint.Label("… "), position(&es[n-1]), paint.Plain(v.Say(view.Entries(n)))}
		d.shortest = d.short[:3]
	}
	return d
}

func (v *readyView) entry(e *raftpb.Entry) []paint.Piece {
	return []paint.Piece{position(e), paint.Plain(v.EntryText(e))}
}

func position(e *raftpb.Entry) paint.Piece {
	return paint.In(paint.Term(e.Term), fmt.Sprintf("%d/%d ", e.Term, e.Index))
}

func (v *readyView) snapshot() []paint.Piece {
	s := v.rd.Snapshot
	if s == nil {
		return nil
	}
	if v.rd.Foreign { // the size is not recorded
		return text(fmt.Sprintf("%d/%d  %v", s.Term, s.Index, &s.Config))
	}
	return []paint.Piece{
		snapshotPosition(s),
		paint.Plain(" " + s.Config.String()), paint.Label(v.F("  %d bytes", len(s.Data))),
	}
}

func snapshotPosition(s *view.Snapshot) paint.Piece {
	return paint.In(paint.Term(s.Term), fmt.Sprintf("%d/%d", s.Term, s.Index))
}

// messageTotals returns the types of messages without their receivers: "4 MsgApp".
func messageTotals(groups []view.MessageGroup) string {
	var totals view.MessageCounts
	for _, g := range groups {
		if i := slices.IndexFunc(totals, func(c view.MessageCount) bool { return c.Type == g.Type }); i >= 0 {
			totals[i].Count += g.Each * len(g.To)
		} else {
			totals = append(totals, view.MessageCount{Type: g.Type, Count: g.Each * len(g.To)})
		}
	}
	return strings.Join(say.Each(totals.Groups(), view.MessageGroup.Types), ", ")
}

// messageList returns the types and receivers of messages: "MsgApp → n1 n3".
func (v *readyView) messageList(groups []view.MessageGroup) string {
	parts := say.Each(groups, func(g view.MessageGroup) string { return g.Types() + " → " + v.NodeList(g.To, " ") })
	return strings.Join(parts, ", ")
}
