package node

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/node/internal/raw"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Stage returns the current stage, NoStage if there is no current Ready.
func (n *Node) Stage() view.Stage { return n.stage() }

// Take gets the next Ready and plans its stages. All stages of the previous Ready
// must have run. The Ready ends at once if the node's loop has no stage for it.
func (n *Node) Take() (err error) {
	defer n.guard(&err)
	if n.threads == nil {
		n.ready = n.raw.Ready()
	} else {
		n.ready, n.responses = n.raw.(raw.AsyncNode).AsyncReady()
	}
	n.ready.CommittedEntries = n.fromLog(n.ready.CommittedEntries)
	n.seen.waiting = false
	n.readies++
	n.stageIndex, n.snapshotFileMissing, n.asCode = 0, false, n.runsAsCode()
	calls, err := n.runProgram()
	if err != nil {
		return err
	}
	n.toApply = n.entriesToApply()
	if n.cfg.Program != nil || n.cfg.Code != nil {
		n.loop = LoopOf(n.withIdle(calls), n.cfg.Broken)
	}
	n.reads = append(n.reads, n.ready.ReadStates...)
	n.readyView = n.viewOfReady()
	n.readyView.Plan = n.plan()
	if n.cfg.Code != nil {
		n.readyView.Plan = n.planCalls()
		n.readyView.Code = n.process.Code(n.calls)
	}
	n.readyView.Messages, err = n.messages()
	if n.threads != nil {
		n.readyView.Append = n.threads.appendView(&n.job)
	}
	// The first event describes the step. A loop in Go may have printed others.
	n.events = slices.Insert(n.events, 0, view.Event{Kind: view.Took, Node: n.cfg.ID, Index: uint64(n.readies), Subject: n.readyView})
	n.endReady()
	return err
}

// viewOfReady returns the Ready that was just taken, without its messages and its plan.
func (n *Node) viewOfReady() *view.Ready {
	rd := &view.Ready{
		Number:           n.readies,
		Soft:             n.ready.SoftState,
		Hard:             n.ready.HardState,
		ReadStates:       n.ready.ReadStates,
		Entries:          n.ready.Entries,
		CommittedEntries: n.ready.CommittedEntries,
		MustSync:         n.ready.MustSync,
		Async:            n.threads != nil,
	}
	if !raft.IsEmptySnap(n.ready.Snapshot) {
		rd.Snapshot = fromSnapshot(&n.ready.Snapshot)
	}
	return rd
}

// viewOfMessage converts a message of the Ready for views, and gives it the next number.
func (n *Node) viewOfMessage(m *raftpb.Message) *view.Message {
	v := FromMessage(n.cfg.Number(), m)
	if m.Type == raftpb.MsgApp {
		v.Entries = n.fromLog(m.Entries)
	}
	return v
}

// fromLog returns the same entries as a part of seen.log, or else a copy. A step that kept raft's slice would keep a
// whole array of MemoryStorage alive, and each compaction makes a new one.
func (n *Node) fromLog(entries []raftpb.Entry) []raftpb.Entry {
	if len(entries) == 0 || !n.seen.log.Has(entries) {
		return slices.Clip(slices.Clone(entries))
	}
	return n.seen.log.Slice(entries[0].Index, len(entries))
}

// messages returns the messages of the Ready, with their numbers. It replaces the
// snapshot in each MsgSnap: see currentSnapshot.
func (n *Node) messages() ([]*view.Message, error) {
	if len(n.ready.Messages) == 0 {
		return nil, nil
	}
	list := make([]*view.Message, len(n.ready.Messages))
	for i := range n.ready.Messages {
		m := &n.ready.Messages[i]
		if m.Type == raftpb.MsgSnap && (m.Snapshot.Data == nil || !n.breaks(rule.SkipSnapshotConfState)) {
			var err error
			if m.Snapshot, err = n.currentSnapshot(); err != nil {
				return nil, err
			}
		}
		list[i] = n.numbered(m)
	}
	return list, nil
}

// RunStage runs the current stage of the current Ready.
func (n *Node) RunStage() (err error) {
	if n.follower != nil {
		n.runStatement()
		return nil
	}
	// Other goroutines can ask for the stage while it writes to the disk. So it stays
	// the current one until it has ended.
	defer func() {
		n.stageIndex++
		n.endReady()
		if err == nil {
			err = n.advanceLate() // the loop can have changed during this Ready
		}
	}()
	if n.calls != nil {
		n.source.Line = n.calls[n.stageIndex].Line
	}
	return n.runStage(&n.job)
}

// runStage runs the next stage of a job.
func (n *Node) runStage(j *job) error {
	switch j.stage() {
	case view.SaveSnapshot:
		return n.saveSnapshot(j)
	case view.SaveWAL:
		return n.saveWAL(j)
	case view.ApplySnapshot:
		return n.applySnapshot(j)
	case view.AppendStorage:
		return n.appendStorage(j)
	case view.Send:
		if n.threads != nil {
			n.sendAndQueue(j)
		} else {
			n.send(j)
		}
	case view.Publish:
		return n.publish(j)
	case view.TriggerSnapshot:
		return n.triggerSnapshot(j)
	case view.Advance:
		return n.advance()
	}
	return nil
}

// withHardState is the Reason of each SavedWAL event whose write has a HardState.
var withHardState = say.New("HardState")

func (n *Node) saveWAL(j *job) error {
	rd := n.part(j)
	hs := rd.Hard
	if n.breaks(rule.ForgetHardState) && !raft.IsEmptyHardState(hs) {
		n.omit(rule.ForgetHardState, "save the HardState")
		hs = raftpb.HardState{}
	}
	needsFsync := j.needsFsync() || n.isLive() && n.commitsConfChange(hs)
	var w disk.Written
	err := n.write(func() (err error) {
		w, err = n.files.Save(hs, rd.Entries)
		if err == nil && needsFsync && !w.Synced {
			w.Synced, err = n.files.Sync()
		}
		return err
	})
	if err != nil {
		return err
	}
	n.observeSaved(rd.Entries)
	e := view.Event{Kind: view.SavedWAL, Count: int32(len(rd.Entries)), Bytes: int32(w.Bytes), Synced: w.Synced, Subject: rd}
	if !raft.IsEmptyHardState(hs) {
		e.Reason = withHardState
	}
	n.emit(e)
	return nil
}

// commitsConfChange reports whether a HardState commits a change that is not applied yet. A live node fsyncs such a
// HardState. If it forgot the commit of a removal, it could wait for ever for the vote of the removed member. A node in
// virtual time does not, like raftexample, because the steps of released scripts must not change.
func (n *Node) commitsConfChange(hs raftpb.HardState) bool {
	log := n.seen.log // the Ready's CommittedEntries can end before the commit index
	for i := max(n.applied+1, log.First()); i <= min(hs.Commit, log.Last()); i++ {
		if log.Entry(i).Type != raftpb.EntryNormal {
			return true
		}
	}
	return false
}

// isLive reports whether the node runs in real time. Only such a node waits for a disk.
func (n *Node) isLive() bool { return n.cfg.Unlocked != nil }

func (n *Node) appendStorage(j *job) (err error) {
	defer n.guard(&err)
	rd := n.part(j)
	if err := n.checkAppend(j, rd.Entries); err != nil {
		return err
	}
	if !raft.IsEmptyHardState(j.ready.HardState) {
		if err := n.storage.SetHardState(j.ready.HardState); err != nil {
			return err
		}
	}
	if err := n.storage.Append(rd.Entries); err != nil {
		return err
	}
	n.observeAppended(rd.Entries)
	return nil
}

func (n *Node) observeAppended(entries []raftpb.Entry) {
	e := view.Event{Kind: view.AppendedStorage, Count: int32(len(entries))}
	if e.Count > 0 {
		n.observeStorage(entries[0].Index)
		last := &entries[e.Count-1]
		e.Term, e.Index = last.Term, last.Index
	}
	n.emit(e)
}

func (n *Node) send(j *job) {
	rd := n.part(j)
	n.emit(view.Event{Kind: view.Sent, Count: int32(len(rd.Messages)), Subject: rd})
	n.cfg.Send(rd.Messages)
}

// sendAndQueue is the stage send with AsyncStorageWrites.
func (n *Node) sendAndQueue(j *job) {
	if len(j.ready.Messages) > 0 {
		n.send(j)
	}
	n.threads.enqueue(j)
}

func (n *Node) advance() (err error) {
	defer n.observe(&err)
	if err := n.checkStored(); err != nil {
		if !n.asCode {
			return err
		}
		n.hasDropped = true
	}
	if n.postponesReads {
		defer n.observeReleased(n.raw.ReadCounts())
	}
	first := len(n.events) // the first event describes the step, and raft can log lines
	n.raw.Advance(n.ready)
	n.events = slices.Insert(n.events, first, view.AdvancedEvent(n.cfg.ID, n.readies, false))
	return nil
}
