package node

import (
	"errors"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// reordering has the rules that are only a wrong order of the stages, or a missing stage. A node that breaks
// such a rule runs a stage before another one. It never runs the stage if before is NoStage.
var reordering = []struct {
	rule          rule.Rule
	stage, before view.Stage
}{
	{rule.SaveHardStateBeforeSnapshot, view.SaveWAL, view.SaveSnapshot},
	{rule.SnapshotBeforeApply, view.TriggerSnapshot, view.Publish},
	{rule.PublishBeforeSave, view.ApplySnapshot, view.SaveWAL}, // the store must load the snapshot first
	{rule.PublishBeforeSave, view.Publish, view.SaveWAL},
	{rule.SendBeforeSave, view.Send, view.SaveWAL},
	{rule.SendBeforeSave, view.Send, view.SaveSnapshot},
	{rule.SkipAdvance, view.Advance, view.NoStage},
}

// LoopOf returns the loop of a node that a user has told to run the loop own and to break some rules.
func LoopOf(own view.Loop, broken rule.Set) view.Loop {
	stages := own.Stages()
	for _, r := range reordering {
		switch {
		case !broken.Has(r.rule):
		case r.before == view.NoStage:
			stages = slices.DeleteFunc(stages, func(s view.Stage) bool { return s == r.stage })
		default:
			stages = moveBefore(stages, r.stage, r.before)
		}
	}
	return view.LoopOf(stages)
}

// moveBefore moves stage s before stage other. If s comes first already, or if one of them is missing, the
// stages stay unchanged.
func moveBefore(stages []view.Stage, s, other view.Stage) []view.Stage {
	from, to := slices.Index(stages, s), slices.Index(stages, other)
	if to < 0 || from <= to {
		return stages
	}
	return slices.Insert(slices.Delete(stages, from, from+1), to, s)
}

// endReady ends the current Ready if all its stages have run, or if the storage threads run the rest.
func (n *Node) endReady() {
	if s := n.stage(); s != view.NoStage && (n.threads == nil || s.Lane() == view.RaftLane) {
		return
	}
	advanced := slices.Contains(n.readyView.Plan, view.Advance)
	n.readyView = nil
	n.hangs = n.asCode && !advanced
	n.seen.waiting = !n.hangs && n.raw.HasReady()
	n.repeats = n.seen.waiting && !advanced && n.raw.RepeatsReady()
	n.owesAdvance = n.hangs || !advanced && n.threads == nil && !n.raw.RepeatsReady()
}

// Repeats reports whether the next Ready has nothing new, because the node has not called Advance for the last one.
// It is false again after the next tick, message or request. raft.Node would return no further Ready at all.
func (n *Node) Repeats() bool { return n.repeats }

// A stage can need what another stage does before it. In a wrong loop it can be missing. The following
// methods then return an error, which stops the node, as log.Fatal would stop raftexample. The small node has no
// such checks, so a loop that runs as code skips them.

// checkAppend returns an error if the Ready's entries cannot follow those in MemoryStorage.
func (n *Node) checkAppend(j *job, entries []raftpb.Entry) error {
	if len(entries) == 0 || j.asCode {
		return nil
	}
	last, err := n.storage.LastIndex()
	if e := &entries[0]; err == nil && e.Index > last+1 {
		if j.ready.Snapshot.Metadata.Index <= last {
			return say.Errorf("append-storage cannot add entry %d/%d: MemoryStorage ends with index %d", e.Term, e.Index, last)
		}
		return say.Errorf("append-storage cannot add entry %d/%d: MemoryStorage ends with index %d, because apply-snapshot has not run", e.Term, e.Index, last)
	}
	return err
}

// checkPublish returns an error if the store has not applied all entries before the committed ones. raftexample
// checks this in entriesToApply.
func (n *Node) checkPublish(j *job) error {
	es := j.ready.CommittedEntries
	if len(es) == 0 || j.asCode || es[0].Index <= n.applied+1 || n.breaks(rule.ApplyUncommittedEntries) {
		return nil
	}
	return say.Errorf("publish cannot apply entry %d/%d: the store has applied only index %d", es[0].Term, es[0].Index, n.applied)
}

// checkStored returns an error if MemoryStorage does not have the last entry of the Ready, or its snapshot if
// there are no entries. After Advance, raft reads them only there. A loop that runs as code goes on, and loses them.
func (n *Node) checkStored() error {
	last, by := raftpb.Entry{Term: n.ready.Snapshot.Metadata.Term, Index: n.ready.Snapshot.Metadata.Index}, view.ApplySnapshot
	if k := len(n.ready.Entries); k > 0 {
		last, by = n.ready.Entries[k-1], view.AppendStorage
	}
	if term, err := n.storage.Term(last.Index); errors.Is(err, raft.ErrCompacted) || err == nil && term == last.Term {
		return nil
	}
	if n.asCode {
		n.hasDropped = true
		return nil
	}
	return say.Errorf("%v has not added %d/%d", by, last.Term, last.Index)
}
