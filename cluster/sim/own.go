package sim

import (
	"errors"

	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// ownNodes is the Runner of raftviz's own nodes.
type ownNodes struct{ *Cluster }

func (ownNodes) Close() error { return nil }

func (o ownNodes) StartEmpty(id view.NodeID, how view.Start, peers []view.NodeID) error {
	files, err := o.Dir.Create(id)
	if err != nil {
		return err
	}
	var empty disk.Recovered
	o.Starter.addFirstMembers(&empty)
	n, err := node.Start(o.Starter.Config(id, nil), files, empty, peers)
	if err != nil {
		return err
	}
	return o.Starter.Started(id, n, how, nil)
}

func (o ownNodes) Reopen(id view.NodeID, kept *node.KeptStore) error {
	files, recovered, err := o.Dir.Reopen(id)
	if err != nil {
		return err
	}
	if err := o.Server.CannotJoin(id, &recovered); err != nil {
		return o.Starter.failedToStart(id, files, err)
	}
	b := o.Starter.beginning(id, &recovered)
	n, err := node.Start(o.Starter.Config(id, kept), files, recovered, b.peers)
	if err != nil {
		return o.Starter.failedToStart(id, files, err)
	}
	return o.Starter.Started(id, n, b.how, b.repaired)
}

func (o ownNodes) Take(m *Member) error {
	return o.Host.Done(m, m.Node.Take(), view.Step{Kind: view.KindTake})
}

func (o ownNodes) RunStage(m *Member, lane view.Lane) error {
	_, stage := m.Now.Work(lane)
	if m.crash.at == stage {
		return o.Host.crashAsPlanned(m)
	}
	if m.starting != nil {
		return o.runStartStage(m)
	}
	m.failIfPlanned(stage)
	if m.fsync.hasBegun && lane == savingLane(&o.Settings) {
		m.fsync = fsyncWait{}
	}
	var failure error
	if lane == view.RaftLane {
		failure = m.Node.RunStage()
	} else {
		failure = o.runThread(m, lane)
	}
	switch removed := m.Node.Removed(); {
	case removed && !m.retiring:
		m.retiring, m.stopAt = true, o.Log.Tick+o.Settings.Linger
	case !removed && m.retiring && o.Settings.NoValidation: // an overlapping change has added it again
		m.retiring, m.Removed = false, false
	}
	if err := o.Host.Done(m, failure, view.Step{Kind: view.KindStage, Stage: stage}); err != nil {
		return err // a retired node stops at the next tick
	}
	if m.retires(o.Log.Tick) {
		return o.Host.Stop(m, view.StoppedByRemoval)
	}
	return nil
}

// runStartStage runs the next stage of a start, and records a step. After the last stage the node is up.
func (o ownNodes) runStartStage(m *Member) error {
	s := view.Step{Kind: view.KindStage, Stage: m.Now.Stage, Node: m.ID}
	n := m.starting
	err := n.RunStart()
	switch damaged, isDamaged := errors.AsType[*disk.Damaged](err); {
	case isDamaged:
		_ = n.Files().Close()
		o.Starter.foundDamage(m, damaged)
	case err == nil && n.Stage() == view.NoStage:
		m.starting = nil
		if err = o.Starter.Started(m.ID, n, m.begins.how, m.begins.repaired); err != nil { // it has closed the files
			o.Log.Emit(view.StoppedEvent(m.ID, view.StoppedByFailure, say.OfError(err)))
			o.Host.Down(m, say.OfError(err))
		}
	case err != nil:
		o.Log.EmitAll(n.Events())
		o.fail(m, err)
	default:
		o.Log.EmitAll(n.Events())
		n.View(&m.Now)
		o.Log.Change(&m.Now)
	}
	return o.Log.Record(s)
}

// runThread runs the next stage of a thread. If the thread responds to its own node, runThread notes the place of the
// responses among the messages to the node.
func (o ownNodes) runThread(m *Member, lane view.Lane) error {
	if _, stage := m.Now.Work(lane); stage.Responds() {
		defer o.noteResponses(m, len(m.Now.Threads.Responses))
	}
	return m.Node.Threads().Run(lane)
}

// noteResponses extends Member.responsesAfter if more than `had` responses wait now.
func (o ownNodes) noteResponses(m *Member, had int) {
	m.Node.View(&m.Now)
	if len(m.Now.Threads.Responses) == had {
		return
	}
	newest := 0
	for _, f := range o.Net.InFlight() {
		if f.To == m.ID {
			newest = f.ID
		}
	}
	m.responsesAfter = append(m.responsesAfter, newest)
}

// Update can also meet the failure of a call that another goroutine made while the node waited for the disk.
func (o ownNodes) Update(m *Member, failure error) {
	o.Host.Refresh(m)
	if failure == nil {
		failure = m.failure
	}
	switch {
	case failure == nil:
	case m.Node.Writing():
		m.failure = failure // stop it after the write
	default:
		o.fail(m, failure)
	}
}

// fail stops a node after a panic of raft or a failed write, as log.Fatal would stop its process.
func (o ownNodes) fail(m *Member, failure error) {
	o.Host.noteMachineError(failure)
	m.HasCodeFailed = m.Node != nil && m.Node.HasCodeFailed()
	before, at := m.Now, len(o.Log.Events)
	o.Log.Emit(view.StoppedEvent(m.ID, view.StoppedByFailure, say.OfError(failure)))
	if err := m.Process().Files().Crash(false); err != nil {
		o.Log.Emit(view.StoppedEvent(m.ID, view.StoppedByFailure, say.OfError(err)))
	}
	damaged := o.Host.Down(m, say.OfError(failure))
	if damaged || view.Loss(&before, m.Now.Remains(false)) != nil {
		o.Log.Events[at].Reason = say.New("%s; %s", say.OfError(failure), view.SayCrashLoss(&before, &m.Now, damaged))
	}
	nameExtraSync(m, &o.Log.Events[at])
	o.nameDeviation(&o.Log.Events[at])
}

// nameExtraSync says in the event of a failed start if the lab's extra fsync is the cause.
func nameExtraSync(m *Member, stopped *view.Event) {
	if m.Now.Disk.FailsByExtraSync {
		stopped.Reason = m.Now.FailureText()
	}
}

// nameDeviation adds a failed node's last deviation to its event, because raft can panic before a property is violated.
func (o ownNodes) nameDeviation(stopped *view.Event) {
	if o.Log.Len() == 0 || o.Log.View().RunsRaft() {
		return
	}
	step, e := o.Log.History.Kept().Last(o.Log.Len()-1, func(_ int, e *view.Event) bool { return e.Kind == view.Deviated && e.Node == stopped.Node })
	if e != nil {
		stopped.Reason = say.New("%s; earlier, in step %d: %s", stopped.Reason, step, e.Reason)
	}
}

func (o ownNodes) Recover(m *Member, ran *node.Node, failure *say.Text) (damaged bool) {
	// A stopped node is still stopped after its files were replaced.
	wasClosed := m.Now.Disk != nil && m.Now.Disk.Closed && m.Now.Failure == nil && failure == nil
	m.Now = view.Node{ID: m.ID, Raft: o.Members.Version(m.ID), Failure: failure, Removed: m.Removed, CrashAt: m.crash.at, FailDiskAt: m.failDisk, Broken: m.Broken, Loop: m.Now.Loop, LoopAsCode: m.Now.LoopAsCode}
	m.showSpeed()
	o.Log.Change(&m.Now)
	recovered, err := o.Dir.Inspect(m.ID)
	if err != nil {
		o.Host.noteMachineError(err)
		m.Now.Failure = say.OfError(err)
		if failure != nil {
			m.Now.Failure = say.New("%s; %s", failure, err)
		}
	}
	m.Now.Disk = disk.Describe(recovered)
	m.Now.Disk.Closed = wasClosed
	m.Now.Disk.Bootstraps = err == nil && recovered.Empty() && o.Starter.bootstraps(m.ID)
	o.Server.Recall(m.ID, &recovered)
	o.Starter.addFirstMembers(&recovered)
	m.Now.Term, m.Now.Vote = recovered.Hard.Term, view.NodeID(recovered.Hard.Vote)
	m.Now.Commit = recovered.Hard.Commit
	m.Now.Log = view.NewLog(recovered.Snapshot.Metadata.Index, recovered.Snapshot.Metadata.Term).AppendAll(recovered.Entries)
	config := nodefacts.FromConfState(&recovered.Snapshot.Metadata.ConfState)
	m.Now.Config = &config
	o.noteExtraSync(m, ran)
	return err != nil
}

// noteExtraSync sets Disk.FailsByExtraSync of a member that has gone down. ran is its node, nil if it was not up.
func (o ownNodes) noteExtraSync(m *Member, ran *node.Node) {
	last := m.Now.Log.Last()
	if ran != nil {
		// With AsyncStorageWrites, raft itself requires this fsync.
		m.startsWithoutSync = !o.Settings.Async && ran.Files().CommitWithoutSync() <= last
		return
	}
	m.Now.Disk.FailsByExtraSync = m.startsWithoutSync && m.Now.Failure != nil && m.Now.Commit > last
}
