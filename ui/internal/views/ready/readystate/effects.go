package readystate

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/node"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/traffic"
)

// This file says what the shown Ready does to the store and to the clients.

// getsToPublish returns the entries that the stage publish gets. These are the CommittedEntries,
// unless the node breaks a rule.
func (v *Shown) getsToPublish() []raftpb.Entry {
	switch {
	case v.Breaks(rule.ApplyUncommittedEntries):
		return v.Value.Entries
	case v.Breaks(rule.ApplyBeforeCommit) && v.Taken != nil:
		return node.Unapplied(v.Taken.Log, v.Taken.Role, v.Taken.Applied, v.Value.CommittedEntries)
	}
	return v.Value.CommittedEntries
}

// Skips returns the first ones of the entries for the stage publish, which a store that has survived a restart has already.
func (v *Shown) Skips() []raftpb.Entry {
	return cmp.Or(v.Taken, v.Owner).Replay().Skipped(v.getsToPublish())
}

// Publishes returns the entries that the stage publish applies.
func (v *Shown) Publishes() []raftpb.Entry { return v.getsToPublish()[len(v.Skips()):] }

// CommitsChange reports whether the Ready's CommittedEntries have a change of the members.
func (v *Shown) CommitsChange() bool {
	return slices.ContainsFunc(v.Value.CommittedEntries, func(e raftpb.Entry) bool { return e.Type != raftpb.EntryNormal })
}

// TakenSnapshot returns the event of the last snapshot that the node has taken since the beginning of the shown Ready, or
// in the shown step. It is nil for none.
func (v *Shown) TakenSnapshot() *view.Event {
	first := v.At
	if v.Value != nil && len(v.Ready) > 0 {
		first = v.Ready[0].Step
	}
	last := v.At
	if v.IsReadyOfTick { // a later Ready can have taken one
		last = v.Ready[len(v.Ready)-1].Step
	}
	for i, left := last, frame.LookBack; i >= first && left > 0 && v.Owner.Disk.Snapshot > 0; i, left = i-1, left-1 {
		if v.KeepsReady {
			for _, idle := range v.Summary.IdleIn(i, i) {
				i = idle.First
			}
		}
		if e := EventOf(v.Step(i), view.TriggeredSnapshot); e != nil && e.Node == v.Owner.ID {
			return e
		}
	}
	return nil
}

// AnswersIn returns the requests whose clients the node has answered in some steps, oldest first.
func (v *Shown) AnswersIn(steps ...*view.Step) (answered []*view.Request) {
	for _, s := range steps {
		for i := range s.Events {
			e := &s.Events[i]
			if r := e.Request(); r != nil && e.Node == v.ReadyNode() && isAnswer(s, e.Kind, r) {
				answered = append(answered, r)
			}
		}
	}
	return answered
}

// WaitsHere reports whether the client of an open request waits for the node.
func (v *Shown) WaitsHere(r *view.Request) bool {
	return r.Node == v.ReadyNode() && !traffic.Has204(v.Frame, r)
}

// isAnswer reports whether the client of a request gets its answer with an event of a step.
func isAnswer(s *view.Step, kind view.EventKind, r *view.Request) bool {
	if r.NoWait {
		return kind == view.Proposed && s.Refusal() == nil
	}
	return kind == view.Acknowledged || kind == view.Got
}
