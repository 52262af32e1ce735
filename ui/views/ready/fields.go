package ready

import (
	"cmp"
	"fmt"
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
	// value is the content in one line. It is nil if the field is empty. short replaces a value that does not fit, unless
	// it is nil.
	value, short []paint.Piece
	// entries and messages are the content of a field that is a list, nil for other fields.
	entries  []raftpb.Entry
	messages []*view.Message
}

// parts is the number of the fields that a node must save, send or apply.
const parts = 5

// fields returns the five parts, and then the other fields. Without a Ready it returns five empty parts.
func (v *readyView) fields() []field {
	rd := cmp.Or(v.rd, &view.Ready{})
	all := append(make([]field, 0, parts+3),
		field{name: "HardState"},
		v.entries("Entries", rd.Entries),
		field{name: "Messages", value: text(v.messageList(rd)), messages: rd.Messages},
		v.entries("CommittedEntries", rd.CommittedEntries),
		field{name: "Snapshot"})
	if v.rd == nil {
		return all
	}
	hard, snapshot := &all[0], &all[parts-1]
	hard.value, hard.short = v.hardState(true), v.hardState(false)
	snapshot.value = v.snapshot()
	snapshot.short = snapshot.value[:min(len(snapshot.value), 2)]
	return append(all, []field{
		{name: "SoftState", value: v.softState()},
		{name: "ReadStates", value: v.readStates()},
		{name: "MustSync", value: []paint.Piece{
			paint.In(paint.Strong, fmt.Sprintf("%-5t", rd.MustSync)), paint.Label(v.whySynced()),
		}},
	}...)
}

// text returns the value of a field that has only a plain text, nil for "".
func text(s string) []paint.Piece {
	if s == "" {
		return nil
	}
	return []paint.Piece{paint.Plain(s)}
}

func (v *readyView) softState() []paint.Piece {
	s := v.rd.Soft
	if s == nil {
		return nil
	}
	return []paint.Piece{
		paint.Label(v.T("lead ")), paint.Plain(v.Node(view.NodeID(s.Lead))), paint.Label(v.T("  role ")), paint.Plain(v.Say(view.Role(s.RaftState))),
	}
}

// hardState returns the HardState. A value that has changed has its old value before it: "4→5". The other
// values are left out unless all is set.
func (v *readyView) hardState(all bool) []paint.Piece {
	hs, before := v.rd.Hard, v.before()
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
		return v.taken.Disk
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
		paint.In(paint.Term(s.Term), fmt.Sprintf("%d/%d", s.Term, s.Index)),
		paint.Plain(" " + s.Config.String()), paint.Label(v.F("  %d bytes", len(s.Data))),
	}
}

// messageList returns the types and receivers of the messages of a Ready: "MsgApp → n1 n3".
func (v *readyView) messageList(rd *view.Ready) string {
	parts := say.Each(rd.MessageGroups(), func(g view.MessageGroup) string { return g.Types() + " → " + v.NodeList(g.To, " ") })
	return strings.Join(parts, ", ")
}
