package node

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func (n *Node) publish(j *job) (err error) {
	defer n.observe(&err)
	es := j.toApply
	if n.calls != nil {
		es = n.part(j).Entries
	}
	if es = n.skipApplied(es); len(es) == 0 {
		return nil
	}
	last := &es[len(es)-1]
	if n.threads != nil && n.threads.overtaken(j) {
		n.emit(view.Event{Kind: view.Overtaken, Count: int32(len(es)), Term: last.Term, Index: last.Index, Subject: view.ApplyLane})
		return nil
	}
	if err := n.checkPublish(j); err != nil {
		return err
	}
	n.size.appliedBytes += dataBytes(es)
	n.emit(view.Event{Kind: view.Published, Count: int32(len(es)), Term: last.Term, Index: last.Index})
	for i := range es {
		e := &es[i]
		if n.breaks(rule.ReorderApply) {
			e = &es[len(es)-1-i]
		}
		n.applied = max(n.applied, e.Index)
		switch e.Type {
		case raftpb.EntryConfChange, raftpb.EntryConfChangeV2:
			n.applyConfChange(e)
		default:
			n.applyPut(e)
		}
		if err := n.loadLate(e.Index); err != nil {
			return err
		}
	}
	return nil
}

// loadLate loads the snapshot that the store should have loaded at the restart. It
// does so after the store has applied the entries that the log had at the restart
// (rule.LoadSnapshotLate, rule.WaitForNil).
func (n *Node) loadLate(applied uint64) error {
	if n.late.after == 0 || applied < n.late.after {
		return nil
	}
	s := n.late.snapshot
	n.forgetLate()
	if n.waitsForNil {
		return n.receiveNil()
	}
	if err := n.recoverStore(s); err != nil {
		return err
	}
	n.omit(rule.LoadSnapshotLate, "keep the replayed entries: snapshot %d/%d has overwritten them in the store", s.Metadata.Term, s.Metadata.Index)
	return nil
}

// forgetLate makes the store wait for no entry any more.
func (n *Node) forgetLate() { n.late.snapshot, n.late.after = raftpb.Snapshot{}, 0 }

func (n *Node) applyPut(e *raftpb.Entry) {
	if len(e.Data) == 0 {
		return
	}
	put, err := n.store.Apply(e.Index, e.Data)
	if err != nil {
		n.emit(view.Event{Kind: view.Undecodable, Index: e.Index, Reason: say.OfError(err), Subject: e})
		return
	}
	n.emit(view.Event{Kind: view.Applied, Index: e.Index, Subject: e})
	n.cfg.Applied(put, e)
}

// applyConfChange applies a committed change. raft panics on a change that is not
// possible in its configuration, so the node skips it. All nodes skip the same
// changes, because they have the same configuration at the same index.
func (n *Node) applyConfChange(e *raftpb.Entry) {
	if n.breaks(rule.DropConfChangeApply) {
		n.omit(rule.DropConfChangeApply, "call ApplyConfChange for %s", view.SayEntry(e))
		return
	}
	cc, err := view.DecodeConfChange(e)
	if err == nil {
		err = n.possible(cc.AsV2())
	}
	if err != nil {
		n.emit(view.Event{Kind: view.ConfigRejected, Index: e.Index, Reason: say.OfError(err), Subject: e})
		return
	}
	was, wasVoter, transferee := n.seen.config.Has(n.cfg.ID), n.isVoter(), n.transferee()
	wasLeader := n.leads()
	n.confState = *n.raw.ApplyConfChange(cc)
	n.observeConfig()
	n.emit(view.Event{Kind: view.ConfigChanged, Index: e.Index, Reason: say.New("%v", n.seen.config), Subject: e})
	if n.leads() && wasVoter && !n.isVoter() {
		n.emit(view.Event{Kind: view.LeaderNotVoter, Index: e.Index, Subject: e})
	}
	if wasLeader && !n.leads() {
		n.emitSteppedDown(0, say.New("it is no voter after %s (StepDownOnRemoval)", view.SayEntry(e)))
	}
	if n.aborted(transferee) {
		n.emitAborted(transferee, say.New("%v is not a voter any more", transferee))
	}
	// In a joint configuration, a node that will be removed is still a voter. A
	// node that joins applies entries from before it was a member, and is not
	// removed either.
	// Without raft's validation, a leader can apply a further change together with its removal.
	staysRemoved := n.removed && n.cfg.Newer.DisableConfChangeValidation
	n.removed = (was || staysRemoved) && !n.seen.config.Has(n.cfg.ID)
	n.configured(cc.AsV2())
}

// isVoter reports whether the node is a voter in the configuration that it has applied.
func (n *Node) isVoter() bool { return n.seen.config.IsVoter(n.cfg.ID) }

// configured reports a new configuration to the driver.
func (n *Node) configured(cc raftpb.ConfChangeV2) {
	if n.cfg.Configured != nil {
		n.cfg.Configured(cc, n.seen.config)
	}
}

// possible returns an error if the current configuration does not allow the change.
func (n *Node) possible(cc raftpb.ConfChangeV2) error {
	if _, err := Reconfigure(n.seen.config, cc); err != nil {
		return say.Errorf("%s; raft's ApplyConfChange panics on this, so the lab skips it", say.OfError(err))
	}
	return nil
}
