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
	name view.ReadyPart
	// value is the content in one line. It is nil if the field is empty. short replaces a value that does not fit, and
	// shortest a short one that does not fit, unless they are nil.
	value, short, shortest []paint.Piece
	// entries and messages are the content of a field that is a list, nil for other fields.
	entries []raftpb.Entry
	// rows has the entries, divided by view.Folded.
	rows     [][]raftpb.Entry
	messages []*view.Message
	// threads has the receivers of the storage messages, which follow the other messages.
	threads []view.Lane
	// staysInNode is set for a field with messages if none of them goes to the network.
	staysInNode bool
	// minor is set if the value follows from the other fields. It is shown only in a spare row.
	minor bool
}

// parts is the number of the fields that a node must save, send or apply.
const parts = 5

// messagesPart is the index of Messages among them.
const messagesPart = 2

// fields returns the five parts of the Ready, and then its other fields.
func (v *readyView) fields() []field {
	rd := v.rd
	all := v.parts(rd, batchesOf(rd.Messages), v.before())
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
		v.softState(rd.Soft, v.softBefore()),
		{name: view.PartReadStates, value: v.readStates(), short: v.shortReadStates()},
		{name: view.PartMustSync, value: mustSync, short: mustSync[:1], minor: true},
	}...)
}

// parts returns the five parts of a Ready with these messages. The Snapshot has no value yet. before has the HardState
// with which that of the Ready is compared.
func (v *readyView) parts(rd *view.Ready, messages []batch, before *view.Disk) []field {
	hs := rd.Hard
	unchanged := &view.Disk{Term: hs.Term, Vote: view.NodeID(hs.Vote), Commit: hs.Commit}
	return append(make([]field, 0, parts+3),
		field{name: view.PartHardState, value: v.hardState(hs, before, true),
			short: v.hardState(hs, before, false), shortest: v.hardState(hs, unchanged, true)},
		v.entries(view.PartEntries, rd.Entries),
		v.messageField(view.PartMessages, messages, rd.Messages),
		v.entries(view.PartCommittedEntries, rd.CommittedEntries),
		field{name: view.PartSnapshot})
}

// text returns the value of a field that has only a plain text, nil for "".
func text(s string) []paint.Piece {
	if s == "" {
		return nil
	}
	return []paint.Piece{paint.Plain(s)}
}

// change returns a value, with the old one before it if they differ: "4→5".
func change(old, value string) []paint.Piece {
	if old == value {
		return text(value)
	}
	return []paint.Piece{paint.Label(old), paint.In(paint.Accent, "→"), paint.In(paint.Strong, value)}
}

func (v *readyView) nodeOrNone(id view.NodeID) string {
	if id == 0 {
		return v.T("none")
	}
	return v.Node(id)
}

// softState returns the field SoftState. Its short form has only the role if that has changed, and else the leader.
func (v *readyView) softState(s, before *raft.SoftState) field {
	d := field{name: view.PartSoftState}
	if s == nil {
		return d
	}
	role := change(v.Say(view.Role(before.RaftState)), v.Say(view.Role(s.RaftState)))
	lead := append(paint.CellOf(paint.Dim, v.T("lead ")), change(v.nodeOrNone(view.NodeID(before.Lead)), v.nodeOrNone(view.NodeID(s.Lead)))...)
	d.value, d.short = slices.Concat(role, text("  "), lead), role
	if before.RaftState == s.RaftState {
		d.short = lead
	}
	return d
}

// softBefore returns the SoftState that the one of the Ready replaces. If that is not known, it returns the Ready's own.
func (v *readyView) softBefore() *raft.SoftState {
	if v.taken == nil || v.taken.Ready != v.rd {
		return v.rd.Soft
	}
	switch n := v.nodeBefore(v.Ready[0]); {
	case n == nil:
	case n.Waiting != nil && n.Waiting.Soft:
		return &n.Waiting.SoftBefore
	case v.rd.Foreign && !n.Unknown.Has(view.FactRole):
		return &raft.SoftState{Lead: uint64(n.Lead), RaftState: raft.StateType(n.Role)}
	}
	return v.rd.Soft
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
		ps = append(append(ps, paint.Label(label)), change(old, value)...)
	}
	add(v.T("term "), fmt.Sprint(before.Term), fmt.Sprint(hs.Term))
	add(v.T("  vote "), v.nodeOrNone(before.Vote), v.nodeOrNone(view.NodeID(hs.Vote)))
	add(v.T("  commit "), fmt.Sprint(before.Commit), fmt.Sprint(hs.Commit))
	return ps
}

// before returns what was on the disk when the node took the Ready. If that is not known,
// it returns the Ready's own HardState.
func (v *readyView) before() *view.Disk {
	if v.taken != nil && v.taken.Kind != view.RecordedProgram {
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
	if v.node.Kind == view.RecordedProgram {
		return v.readCount(int(v.rd.RecordedReads))
	}
	parts := make([]string, len(v.rd.ReadStates))
	for i, r := range v.rd.ReadStates {
		parts[i] = v.F("request %s may read at index %d", r.RequestCtx, r.Index)
	}
	return text(strings.Join(parts, v.T(", ")))
}

func (v *readyView) shortReadStates() []paint.Piece {
	var indexes []string
	for _, r := range v.rd.ReadStates {
		indexes = append(indexes, fmt.Sprint(r.Index))
	}
	if indexes == nil {
		return nil
	}
	return text(v.F("read index %s", strings.Join(indexes, ", ")))
}

// readCount returns the value of ReadStates if only their number is known.
func (v *readyView) readCount(n int) []paint.Piece {
	if n == 0 {
		return nil
	}
	return text(v.Plural(n, "1 confirmed read", "%d confirmed reads"))
}

func (v *readyView) entries(name view.ReadyPart, es []raftpb.Entry) field {
	d := field{name: name, entries: es, rows: slices.Collect(view.Folded(es, v.View().HasFill()))}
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

// entryRow describes a row of view.Folded.
func (v *readyView) entryRow(row []raftpb.Entry) []paint.Piece {
	if len(row) == 1 {
		return v.entry(&row[0])
	}
	return []paint.Piece{position(&row[0]), paint.Label("… "), position(&row[len(row)-1]), paint.Plain(v.Say(view.SayRowData(row)))}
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
	if v.node.Kind == view.RecordedProgram { // the size is not recorded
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

// messageList returns the types and receivers of messages: "MsgApp → n1 n3".
func (v *readyView) messageList(groups []view.MessageGroup) string {
	parts := say.Each(groups, func(g view.MessageGroup) string { return g.Types() + " → " + v.NodeList(g.To, " ") })
	return strings.Join(parts, ", ")
}
