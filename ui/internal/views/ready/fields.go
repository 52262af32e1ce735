package ready

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/paint"
)

// This file makes the fields of the box. lists.go has the values that the notation writes, and route.go the ways.

// fieldMaker makes the fields of the shown Ready, or of the one that waits.
type fieldMaker struct{ *readystate.Shown }

// verbs say what a program does with a field.
var verbs = map[view.ReadyPart]say.Word{
	view.PartHardState: say.Word("save"), view.PartEntries: say.Word("save"), view.PartMessages: say.Word("send"),
	view.PartCommittedEntries: say.Word("apply"), view.PartSnapshot: say.Word("save+apply"), view.PartResponses: say.Word("send"),
}

// fields returns the fields with these names.
func (v fieldMaker) fields(names []view.ReadyPart) []field {
	all := make([]field, len(names))
	for i, name := range names {
		d := &all[i]
		switch {
		case v.IsAskedFor():
			d.absent = forms(paint.CellOf(paint.Accent, "?"))
		case v.Value == nil:
			*d = v.waitingField(name)
		case !v.Value.IsStart():
			*d = v.takenField(name)
		}
		d.name, d.item = name, frame.Item{Kind: frame.ReadyField, Node: v.ReadyNode(), Name: string(name)}
		if verb, ok := verbs[name]; ok {
			d.verb = v.Say(verb)
		}
		if d.fit == nil {
			d.way = nil
		}
	}
	return all
}

// takenField returns the value and the way of a field of the shown Ready.
func (v fieldMaker) takenField(name view.ReadyPart) (d field) {
	switch rd := v.Value; name {
	case view.PartHardState:
		d.fit = v.hardState(rd.Hard, v.DiskBefore())
	case view.PartEntries:
		d = v.entryField(name, rd.Entries, v.saver())
	case view.PartMessages:
		d = v.outgoingField()
	case view.PartCommittedEntries:
		d = v.entryField(name, rd.CommittedEntries, nil)
	case view.PartSnapshot:
		d = v.snapshotField(rd.Snapshot)
	case view.PartResponses:
		d = v.responseField()
	case view.PartSoftState:
		d.fit = v.softState(rd.Soft, v.softBefore())
	case view.PartReadStates:
		d.fit = v.readStates()
	case view.PartMustSync:
		value := paint.In(paint.Strong, fmt.Sprint(rd.MustSync))
		d.fit, d.isMinor = forms([]paint.Piece{value, paint.Label(explainer(v).whySynced())}, []paint.Piece{value}), true
	}
	if d.fit != nil && v.hasWay(name) {
		writes, lastChange := v.Notation.Survey(v.Value.CommittedEntries)
		d.way, d.outcome = tracker(v).way(name, routeOf(name, writes, lastChange))
	}
	return d
}

// hasWay reports whether a field of the shown Ready leaves raft. With lanes, all its messages can stay in the node.
func (v fieldMaker) hasWay(name view.ReadyPart) bool {
	switch name {
	case view.PartMessages:
		return len(v.Value.Messages) > 0
	case view.PartResponses:
		return len(v.Value.PeerResponses()) > 0
	}
	return true
}

// waitingField returns a field of the Ready that waits: raft has collected its content, and the node has not taken it yet. The
// field is empty if no Ready waits.
func (v fieldMaker) waitingField(name view.ReadyPart) (d field) {
	rd, entries, committed := v.Owner.OutlineInLog()
	w := v.Owner.Waiting
	if rd == nil {
		return v.unknownField(name)
	}
	switch name {
	case view.PartHardState:
		d.fit = v.hardState(rd.Hard, readystate.HardBefore(v.Owner))
	case view.PartEntries:
		d.fit = v.waitingEntries(name, entries, v.Owner)
	case view.PartMessages:
		d.fit = v.waitingMessages(name, w.Messages)
	case view.PartCommittedEntries:
		d.fit = v.waitingEntries(name, committed, nil)
	case view.PartSnapshot:
		d = v.snapshotField(rd.Snapshot)
	case view.PartResponses:
		d.fit = v.waitingMessages(name, w.Responses)
	case view.PartSoftState:
		d.fit = v.softState(rd.Soft, &w.SoftBefore)
	case view.PartReadStates:
		d.fit = v.readCount(w.Reads)
	case view.PartMustSync: // raft computes it when the Ready is taken
		d.absent = forms(paint.CellOf(paint.Faint, v.T("? not known until it is taken")), paint.CellOf(paint.Faint, v.T("later")))
	}
	writes, lastChange := 0, uint64(0)
	if name == view.PartCommittedEntries && committed.Len() > 0 {
		writes, lastChange = v.Notation.SurveyLog(v.Owner.Log, committed)
	}
	d.way, _ = tracker(v).way(name, routeOf(name, writes, lastChange))
	return d
}

// unknownField is waitingField if no Ready waits, or if the steps say only that one waits.
func (v fieldMaker) unknownField(name view.ReadyPart) field {
	switch {
	case v.Owner.ReadyWaiting && !slices.Contains(fiveParts, name):
		return field{absent: forms(paint.CellOf(paint.Faint, "?"))}
	case v.Owner.ReadyWaiting:
		return field{absent: func(width int) []paint.Piece {
			return paint.CellOf(paint.Faint, grid.Fit(width, v.T("? not known until it is taken"), v.T("? not known"), "?"))
		}}
	case name == view.PartSnapshot:
		return v.snapshotField(nil)
	}
	return field{}
}

// forms returns a function for field.fit that chooses the first form with room, or else the last one.
func forms(all ...[]paint.Piece) func(width int) []paint.Piece {
	return func(width int) []paint.Piece {
		for _, form := range all {
			if paint.Width(form) <= width {
				return form
			}
		}
		return all[len(all)-1]
	}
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

func (v fieldMaker) nodeOrNone(id view.NodeID) string {
	if id == 0 {
		return v.T("none")
	}
	return v.Node(id)
}

// softState returns the forms of a SoftState, nil for none. The short ones have only the role if that has changed, and else the leader.
func (v fieldMaker) softState(s, before *raft.SoftState) func(width int) []paint.Piece {
	if s == nil {
		return nil
	}
	newRole := v.Say(view.Role(s.RaftState))
	role := change(v.Say(view.Role(before.RaftState)), newRole)
	lead := append(paint.CellOf(paint.Dim, v.T("lead ")), change(v.nodeOrNone(view.NodeID(before.Lead)), v.nodeOrNone(view.NodeID(s.Lead)))...)
	whole := slices.Concat(role, text("  "), lead)
	if before.RaftState == s.RaftState {
		return forms(whole, lead)
	}
	return forms(whole, role, paint.CellOf(paint.Strong, newRole))
}

// softBefore returns the SoftState that the one of the Ready replaces. If that is not known, it returns the Ready's own.
func (v fieldMaker) softBefore() *raft.SoftState {
	if v.Taken == nil || v.Taken.Ready != v.Value {
		return v.Value.Soft
	}
	switch n := v.NodeBefore(v.Ready[0]); {
	case n == nil:
	case n.Waiting != nil && n.Waiting.Soft:
		return &n.Waiting.SoftBefore
	case v.Value.Foreign && !n.Unknown.Has(view.FactRole):
		return &raft.SoftState{Lead: uint64(n.Lead), RaftState: raft.StateType(n.Role)}
	}
	return v.Value.Soft
}

// hardState returns the forms of a HardState, nil for an empty one. A value that has changed has its old value before it:
// "4→5". The shorter forms leave out the other values, and then the old ones.
func (v fieldMaker) hardState(hs raftpb.HardState, before *view.Disk) func(width int) []paint.Piece {
	if raft.IsEmptyHardState(hs) {
		return nil
	}
	var all, changes, news [][]paint.Piece
	add := func(label, old, value string) {
		name := paint.CellOf(paint.Dim, strings.TrimLeft(label, " "))
		all = append(all, slices.Concat(name, change(old, value)))
		if old != value {
			changes, news = append(changes, all[len(all)-1]), append(news, append(name, paint.In(paint.Strong, value)))
		}
	}
	add(v.T("term "), fmt.Sprint(before.Term), fmt.Sprint(hs.Term))
	add(v.T("  vote "), v.nodeOrNone(before.Vote), v.nodeOrNone(view.NodeID(hs.Vote)))
	add(v.T("  commit "), fmt.Sprint(before.Commit), fmt.Sprint(hs.Commit))
	if changes == nil {
		return forms(joinWith("  ", all), joinWith(" ", all))
	}
	whole, short := joinWith("  ", all), forms(joinWith("  ", changes), joinWith(" ", changes), joinWith(" ", news))
	return func(width int) []paint.Piece {
		if paint.Width(whole)+minArrow <= width { // the arrow says more than the unchanged values
			return whole
		}
		return short(width)
	}
}

// joinWith returns texts as one, with a separator between them.
func joinWith(separator string, texts [][]paint.Piece) (all []paint.Piece) {
	for i, t := range texts {
		if i > 0 {
			all = append(all, paint.Plain(separator))
		}
		all = append(all, t...)
	}
	return all
}

// readStates returns the forms of the ReadStates, nil for none.
func (v fieldMaker) readStates() func(width int) []paint.Piece {
	if v.Owner.Kind == view.RecordedProgram {
		return v.readCount(int(v.Value.RecordedReads))
	}
	reads := v.Value.ReadStates
	if len(reads) == 0 {
		return nil
	}
	whole := say.Each(reads, func(r raft.ReadState) string { return v.F("request %s may read at index %d", r.RequestCtx, r.Index) })
	indexes := strings.Join(say.Each(reads, func(r raft.ReadState) string { return fmt.Sprint(r.Index) }), ", ")
	return forms(text(strings.Join(whole, v.T(", "))), text(v.F("read index %s", indexes)), text(v.F("index %s", indexes)), lengthOf(len(reads)))
}

// readCount is readStates if only their number is known.
func (v fieldMaker) readCount(n int) func(width int) []paint.Piece {
	if n == 0 {
		return nil
	}
	return forms(text(v.Plural(n, "1 confirmed read", "%d confirmed reads")), lengthOf(n))
}

// lengthOf returns the shortest form of a list, as the exact Ready has it.
func lengthOf(n int) []paint.Piece { return text(fmt.Sprint("len ", n)) }
