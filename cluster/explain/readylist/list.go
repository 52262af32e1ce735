// Package readylist lists the Readies of all nodes in the order of time, with the faults between them. The table on the
// screen and the command "show readies" print its rows.
package readylist

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
)

// List reads each step once, so that a screen needs to read only the steps of its visible rows. The zero value is empty.
type List struct {
	rows []Row
	// hard has the last HardState that each node has got since its start.
	hard map[view.NodeID]raftpb.HardState
	// next is the number of the step after the last one that was read.
	next int
}

// Row stands for an event: a node has taken a Ready, has gone down or has started, or the network has changed.
type Row struct {
	// Step is the number of the step, and Event the position among its events.
	Step, Event int
	// Node is 0 for the network.
	Node view.NodeID
	// Fold is the same for consecutive Readies with only heartbeats. Otherwise it grows from row to row.
	Fold int
	// CutAt is the step in which the node went down before it had finished this Ready, 0 for none.
	CutAt                   int
	IsReady, OnlyHeartbeats bool
	changed                 hardChange
	// replaces is set if the Entries overwrite others.
	replaces bool
	// number is that of the Ready.
	number int32
	// happened has the kinds of the events in the stages that have run, and those that a new SoftState reports.
	happened kindSet
}

// kindSet has a bit for each view.EventKind.
type kindSet [4]uint64

func (s *kindSet) add(k view.EventKind)      { s[k/64] |= 1 << (k % 64) }
func (s *kindSet) has(k view.EventKind) bool { return s[k/64]&(1<<(k%64)) != 0 }

// hardChange says which fields of a HardState are new.
type hardChange struct{ term, vote, commit bool }

// Reports says whether the row's Ready reports an event of a kind, or whether one of its stages has had such an event. A new
// vote in its HardState reports Voted. Its CommittedEntries count as Applied only when the stage publish has run.
func (r Row) Reports(steps Steps, kind view.EventKind) bool {
	switch kind {
	case view.TermChanged:
		return r.changed.term
	case view.Voted:
		return r.changed.vote && r.Ready(steps).Hard.Vote != 0
	case view.CommitAdvanced:
		return r.changed.commit
	}
	return r.happened.has(kind)
}

// Rows returns all rows. The caller must not change them, and the next call of Add or Forget invalidates them.
func (l *List) Rows() []Row { return l.rows }

// Find returns the position of the row of an event, or of the next row if the event has none.
func (l *List) Find(step, event int) (position int, found bool) {
	return slices.BinarySearchFunc(l.rows, step, func(r Row, step int) int {
		return cmp.Or(cmp.Compare(r.Step, step), cmp.Compare(r.Event, event))
	})
}

// Add reads the next step. before is the step before it, or the step itself if that one is not kept.
func (l *List) Add(s, before *view.Step) {
	if hasGap := s.Step != l.next; hasGap || l.hard == nil {
		l.hard = map[view.NodeID]raftpb.HardState{}
	}
	l.next = s.Step + 1
	if position, ok := l.FindWorkedOn(s, before); ok {
		l.rows[position].noteStage(s)
	}
	for i := range s.Events {
		e := &s.Events[i]
		row := Row{Step: s.Step, Event: i, Node: e.Node}
		switch e.Kind {
		case view.Took:
			rd := e.Ready()
			row.IsReady, row.OnlyHeartbeats, row.number = true, rd.OnlyHeartbeats(), int32(rd.Number)
			row.changed = l.noteHardState(e.Node, rd.Hard, before)
			row.replaces = notation.Replaces(before.View.Node(e.Node), rd.Entries)
			row.noteSoftState(rd.Soft, before.View.Node(e.Node))
		case view.Crashed, view.Stopped, view.Ended:
			l.markCuts(s, before, e.Node)
		case view.Started, view.Watched:
			delete(l.hard, e.Node)
		case view.LinksChanged, view.Wiped, view.Unwatched:
		default:
			continue
		}
		if startsCluster := s.Step == 0 && !row.IsReady; !startsCluster {
			l.addRow(row)
		}
	}
}

// FindWorkedOn returns the position of the Ready of which a step has run a stage. before is as in Add.
func (l *List) FindWorkedOn(s, before *view.Step) (position int, found bool) {
	if s.Kind != view.KindStage || s.Stage.InStart() || s == before {
		return 0, false
	}
	inLanes := s.AsyncReady(&before.View)
	position, _ = l.Find(s.Step, 0)
	for position--; position >= 0; position-- {
		r := &l.rows[position]
		if r.Node == s.Node && r.IsReady && (inLanes == nil || int(r.number) == inLanes.Number) {
			return position, true
		}
	}
	return 0, false
}

// noteStage notes the events of a stage. A crash in it has its own row.
func (r *Row) noteStage(s *view.Step) {
	for i := range s.Events {
		switch e := &s.Events[i]; e.Kind {
		case view.Crashed, view.Stopped, view.Ended, view.Raft:
		default:
			if e.Node == r.Node {
				r.happened.add(e.Kind)
			}
		}
	}
}

// noteSoftState notes which values of a SoftState are new. n is the node before it takes the Ready, and can be nil.
func (r *Row) noteSoftState(now *raft.SoftState, n *view.Node) {
	if now == nil || n == nil {
		return
	}
	old := raft.SoftState{Lead: uint64(n.Lead), RaftState: raft.StateType(n.Role)} // a recording changes them only with a Ready
	if n.Waiting != nil {
		old = n.Waiting.SoftBefore
	}
	if old.RaftState != now.RaftState {
		r.happened.add(view.RoleChanged)
	}
	if old.Lead != now.Lead {
		r.happened.add(view.LeaderChanged)
	}
}

// Forget removes the rows before a step.
func (l *List) Forget(oldest int) {
	first, _ := l.Find(oldest, 0)
	l.rows = slices.Delete(l.rows, 0, first)
}

func (l *List) addRow(row Row) {
	if len(l.rows) > 0 {
		last := l.rows[len(l.rows)-1]
		row.Fold = last.Fold
		if !last.OnlyHeartbeats || !row.OnlyHeartbeats {
			row.Fold++
		}
	}
	l.rows = append(l.rows, row)
}

// noteHardState compares the HardState of a Ready with the node's previous one. All fields are new if that is unknown.
func (l *List) noteHardState(id view.NodeID, now raftpb.HardState, before *view.Step) hardChange {
	if raft.IsEmptyHardState(now) {
		return hardChange{}
	}
	old, isKnown := l.hard[id]
	if !isKnown {
		old = savedHardState(before.View.Node(id))
	}
	l.hard[id] = now
	if isRepeated := old == now; isRepeated { // raft returns it again if the node has not called Advance
		old = raftpb.HardState{}
	}
	votesAgain := now.Vote != 0 && now.Term != old.Term
	return hardChange{term: now.Term != old.Term, vote: now.Vote != old.Vote || votesAgain, commit: now.Commit != old.Commit}
}

// savedHardState returns the HardState in the WAL or the Storage of a node before it takes a Ready. It is empty if unknown.
func savedHardState(n *view.Node) raftpb.HardState {
	switch {
	case n == nil || n.Disk == nil:
		return raftpb.HardState{}
	case n.Kind == view.RecordedProgram: // its values change only with a Ready
		return raftpb.HardState{Term: n.Term, Vote: uint64(n.Vote), Commit: n.Commit}
	}
	return raftpb.HardState{Term: n.Disk.Term, Vote: uint64(n.Disk.Vote), Commit: n.Disk.Commit}
}

// markCuts marks the Readies that a node leaves unfinished when it goes down in a step.
func (l *List) markCuts(s, before *view.Step, id view.NodeID) {
	cuts := findCuts(s, before, id)
	for i := len(l.rows) - 1; i >= 0 && len(cuts) > 0; i-- {
		row, newest := &l.rows[i], cuts[len(cuts)-1]
		if row.Node == id && int(row.number) == newest.number {
			row.CutAt, cuts = s.Step, cuts[:len(cuts)-1]
		}
	}
}
