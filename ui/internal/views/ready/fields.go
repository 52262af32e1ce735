package ready

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// field is one field of raft's Ready struct.
type field struct {
	name view.ReadyPart
	// value is the content in one line. short replaces a value that does not fit, and shortest a short one that does not
	// fit, unless they are nil.
	value, short, shortest []paint.Piece
	// fit replaces these three for a field of the notation. It returns the longest form that has room.
	fit func(width int) []paint.Piece
	// size follows a whole value if there is room.
	size []paint.Piece
	// entries and messages are the items of a list, nil for other fields and while the Ready waits.
	entries  []raftpb.Entry
	messages []*view.Message
	// writes counts the entries for the store. lastChange is the index of the last membership change, 0 for none.
	writes     int
	lastChange uint64
	// rows has the entries, divided by view.Folded, once itemsOf has run. isOpen is set if the items have rows of their own.
	rows   [][]raftpb.Entry
	isOpen bool
	// threads has the receivers of the storage messages, which follow the other messages.
	threads []view.Lane
	// staysInNode is set for a field with messages if none of them goes to the network.
	staysInNode bool
	// minor is set if the value follows from the other fields. It is shown only in a spare row.
	minor bool
}

func (d *field) isEmpty() bool { return d.value == nil && d.fit == nil }

// within returns the first form of the value that fits in room columns, or else the narrowest one.
func (d *field) within(room int) []paint.Piece {
	if d.fit != nil {
		return d.addSize(d.fit(room), room)
	}
	best := d.value
	for _, form := range [...][]paint.Piece{d.short, d.shortest} {
		if width := paint.Width(best); form != nil && width > room && paint.Width(form) < width {
			best = form
		}
	}
	return best
}

func (d *field) addSize(value []paint.Piece, room int) []paint.Piece {
	if d.size == nil || paint.Width(d.fit(notate.Whole)) > room {
		return value
	}
	return paint.Fitting(room, value, d.size)
}

// parts is the number of the fields that a node must save, send or apply.
const parts = 5

// fields returns the five parts of the Ready, and then its other fields.
func (v *readyView) fields() []field {
	rd := v.rd
	messages := v.messageField(view.PartMessages, rd.Messages)
	if v.inLanes() {
		v.addStorageMessages(&messages)
	}
	all := append(make([]field, 0, parts+4), v.hardStateField(rd.Hard, v.before()), v.entryField(view.PartEntries, rd.Entries, v.saver()),
		messages, v.entryField(view.PartCommittedEntries, rd.CommittedEntries, nil), v.snapshotField(rd.Snapshot))
	mustSync := []paint.Piece{paint.In(paint.Strong, fmt.Sprintf("%-5t", rd.MustSync)), paint.Label(v.whySynced())}
	if v.inLanes() {
		all = append(all, v.responses())
	}
	return append(all, []field{
		v.softState(rd.Soft, v.softBefore()),
		{name: view.PartReadStates, value: v.readStates(), short: v.shortReadStates()},
		{name: view.PartMustSync, value: mustSync, short: mustSync[:1], minor: !v.isAskedAbout("mustSync")},
	}...)
}

// hardStateField returns the field HardState. before has the values with which it is compared.
func (v *readyView) hardStateField(hs raftpb.HardState, before *view.Disk) field {
	d := field{name: view.PartHardState, value: v.hardState(hs, before, true), short: v.hardState(hs, before, false)}
	if d.value != nil {
		d.shortest = text(fmt.Sprintf("t%d %s c%d", hs.Term, strings.TrimSpace(v.T("  vote "))+" "+v.nodeOrNone(view.NodeID(hs.Vote)), hs.Commit))
	}
	if d.value != nil && len(d.short) == len(d.value) { // all three have changed
		d.value = closeGaps(d.value)
		d.short = d.value
	}
	return d
}

// closeGaps returns pieces with one blank between the values, in place of two.
func closeGaps(pieces []paint.Piece) []paint.Piece {
	for i := range pieces {
		pieces[i].Text = strings.Replace(pieces[i].Text, "  ", " ", 1)
	}
	return pieces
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
