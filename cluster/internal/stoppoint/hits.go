package stoppoint

import (
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Hit says that a node is at a point in a step.
type Hit struct {
	Text *say.Text
	// waiting is zero for something that the step has done.
	waiting position
}

// position is a place in a Ready. A node stays there while others make steps.
type position struct {
	node        view.NodeID
	ready, call int
}

// IsNew reports whether a run stops for the hit. before has the hits of the previous step.
func (h Hit) IsNew(before []Hit) bool {
	return h.waiting == position{} || !slices.ContainsFunc(before, func(old Hit) bool { return old.waiting == h.waiting })
}

// Hits returns the hits of a step.
func (p *Point) Hits(s *view.Step) (hits []Hit) {
	for _, n := range s.Nodes {
		if p.node == 0 || p.node == n.ID {
			hits = append(hits, p.hits(s, n)...)
		}
	}
	if t, isMessage := p.target.(messageTarget); isMessage {
		hits = append(hits, p.findArrivals(s, t)...)
	}
	return hits
}

// findEvent returns a node's first event of a kind in a step, nil for none.
func findEvent(s *view.Step, n *view.Node, kind view.EventKind) *view.Event {
	for i := range s.Events {
		if e := &s.Events[i]; e.Kind == kind && e.Node == n.ID {
			return e
		}
	}
	return nil
}

// takenReady returns the Ready that a node takes in a step, nil for none.
func takenReady(s *view.Step, n *view.Node) *view.Ready {
	if e := findEvent(s, n, view.Took); e != nil {
		return e.Ready()
	}
	return nil
}

// field stops when a node takes a Ready in which the field is not empty.
type field view.ReadyPart

// anyReady stops at each Ready.
const anyReady = "Ready"

var fields = []view.ReadyPart{
	anyReady, view.PartSoftState, view.PartHardState, view.PartReadStates, view.PartEntries, view.PartSnapshot,
	view.PartCommittedEntries, view.PartMessages, view.PartResponses, view.PartMustSync,
}

func (f field) String() string { return string(f) }

func (f field) hits(s *view.Step, n *view.Node) []Hit {
	switch rd := takenReady(s, n); {
	case rd == nil || !f.isSetIn(rd):
		return nil
	case f == anyReady:
		return []Hit{{Text: say.New("%v has taken Ready #%d", n.ID, rd.Number)}}
	default:
		return []Hit{{Text: say.New("Ready #%d of %v has %s", rd.Number, n.ID, f.String())}}
	}
}

func (f field) isSetIn(rd *view.Ready) bool {
	switch view.ReadyPart(f) {
	case view.PartSoftState:
		return rd.Soft != nil
	case view.PartHardState:
		return !raft.IsEmptyHardState(rd.Hard)
	case view.PartReadStates:
		return len(rd.ReadStates) > 0 || rd.RecordedReads > 0
	case view.PartEntries:
		return len(rd.Entries) > 0
	case view.PartSnapshot:
		return rd.Snapshot != nil
	case view.PartCommittedEntries:
		return len(rd.CommittedEntries) > 0
	case view.PartMessages:
		return len(rd.Messages) > 0
	case view.PartResponses:
		return len(rd.PeerResponses())+len(rd.OwnResponses()) > 0
	case view.PartMustSync:
		return rd.MustSync
	}
	return f == anyReady
}

// FieldsOf returns the names of the fields of a Ready that have data, and "ConfChange" if it has one.
func FieldsOf(rd *view.Ready) (names []string) {
	for _, f := range fields {
		if f != anyReady && f != view.PartMustSync && field(f).isSetIn(rd) {
			names = append(names, string(f))
		}
	}
	if slices.ContainsFunc(rd.Entries, isConfChange) || slices.ContainsFunc(rd.CommittedEntries, isConfChange) {
		names = append(names, confChange{}.String())
	}
	return names
}

// confChange stops when a node takes a Ready that has a membership change in Entries or CommittedEntries.
type confChange struct{}

func (confChange) String() string { return "ConfChange" }

func (confChange) hits(s *view.Step, n *view.Node) (hits []Hit) {
	rd := takenReady(s, n)
	if rd == nil {
		return nil
	}
	search := func(part view.ReadyPart, entries []raftpb.Entry) {
		if i := slices.IndexFunc(entries, isConfChange); i >= 0 {
			hits = append(hits, Hit{Text: say.New("Ready #%d of %v has %s in %s", rd.Number, n.ID, view.SayEntry(&entries[i]), string(part))})
		}
	}
	search(view.PartEntries, rd.Entries)
	search(view.PartCommittedEntries, rd.CommittedEntries)
	return hits
}

func isConfChange(e raftpb.Entry) bool { return e.Type != raftpb.EntryNormal }

// entry stops when a node takes a Ready that has this index in Entries or CommittedEntries.
type entry uint64

func (e entry) String() string { return fmt.Sprint("entry ", uint64(e)) }

func (e entry) hits(s *view.Step, n *view.Node) (hits []Hit) {
	rd := takenReady(s, n)
	if rd == nil {
		return nil
	}
	search := func(part view.ReadyPart, entries []raftpb.Entry) {
		if i := slices.IndexFunc(entries, func(other raftpb.Entry) bool { return other.Index == uint64(e) }); i >= 0 {
			hits = append(hits, Hit{Text: say.New("Ready #%d of %v has %d/%d in %s", rd.Number, n.ID, entries[i].Term, uint64(e), string(part))})
		}
	}
	search(view.PartEntries, rd.Entries)
	search(view.PartCommittedEntries, rd.CommittedEntries)
	return hits
}

// stage stops before a node runs it. The next stage of another program is unknown, so there it stops afterwards.
type stage view.Stage

func (t stage) String() string { return view.Stage(t).String() }

// eventOfStage has the stages that raftviz sees in a user's program. One statement can run several of them.
var eventOfStage = map[view.Stage]view.EventKind{
	view.SaveSnapshot: view.SavedSnapshot, view.SaveWAL: view.SavedWAL, view.ApplySnapshot: view.AppliedSnapshot,
	view.AppendStorage: view.AppendedStorage, view.Send: view.Sent, view.TriggerSnapshot: view.TriggeredSnapshot,
	view.Advance: view.Advanced,
}

func (t stage) hits(s *view.Step, n *view.Node) []Hit {
	if t.ranUnannounced(s, n) {
		return []Hit{{Text: say.New("%v has run %s", n.ID, t.String())}}
	}
	for lane := view.RaftLane; lane <= view.ApplyLane; lane++ {
		if rd, next := n.Work(lane); next == view.Stage(t) && rd != nil && !rd.Foreign {
			// The plan gets shorter with each call if a user's loop repeats the stage.
			return []Hit{{say.New("%v runs %s next", n.ID, t.String()), position{n.ID, rd.Number, len(rd.Plan)}}}
		}
	}
	return nil
}

// ranUnannounced reports whether a node has run the stage in a step, although no step had it as the next one.
func (t stage) ranUnannounced(s *view.Step, n *view.Node) bool {
	switch own := view.Stage(t); {
	case n.Kind != view.OwnNode:
		kind, isSeen := eventOfStage[own]
		return isSeen && findEvent(s, n, kind) != nil || s.Node == n.ID && s.Stage == own
	case own.InStart():
		return s.Kind == view.KindStart && n.Up && findEvent(s, n, view.Started) != nil
	default:
		return own == view.TriggerSnapshot && s.Kind != view.KindStage && findEvent(s, n, view.TriggeredSnapshot) != nil
	}
}
