package sim

import (
	"errors"
	"strings"
	"syscall"

	"raftviz/cluster/disk"
	"raftviz/cluster/network"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Member is a node of the cluster, which can be up or down.
type Member struct {
	ID view.NodeID
	// Node is nil if the member is down or runs in another process.
	Node *node.Node
	// Now is the current state, which the next step records.
	Now view.Node
	node.Behaviour
	// Removed is set after it has applied its own removal. It stays set if its files are removed. In a lab
	// from copies it is set as soon as any node has applied the removal.
	Removed bool
	// Wiped is set after the files were removed. The member then starts with an empty log, and not
	// with the first configuration.
	Wiped bool
	// HasCodeFailed is set if its last failure came from its loop in Go.
	HasCodeFailed bool
	// Store is its store as it was when it last went down, nil if it has not run since it got its files.
	Store *node.KeptStore
	// Traffic has the statistics of the node, without Waiting.
	Traffic view.Counts

	memory
	// crash is the crash that a user has planned.
	crash plannedCrash
	// failDisk is the stage in which the next write fails, NoStage for none.
	failDisk view.Stage
	speed    speed
	// startsWithoutSync is set if its last process would have left a valid commit index without the lab's fsync after a
	// received snapshot.
	startsWithoutSync bool
	// appliedBefore is the highest index of its present log that it has applied before it went down.
	appliedBefore uint64
	// leadership is the one at the end of the last step: see abandonReads.
	leadership leadership
	resends    resends
	// past knows its files at earlier steps.
	past disk.Past
}

// memory is the state of a member that ends with its process.
type memory struct {
	// starting is the node while it starts in stages, else nil.
	starting *node.Node
	// begins says how a start in stages began.
	begins beginning
	stall  stall
	ticker ticker
	fsync  fsyncWait
	// retiring is set while a removed node still runs, until tick stopAt.
	retiring bool
	stopAt   int
	// failure is an error that occurred while the node waited for the disk. The node stops when
	// that write has ended.
	failure error
	// responsesAfter has an element for each of Now.Threads.Responses: the number of the newest message that was in flight
	// to the node when they arrived, 0 for none.
	responsesAfter []int
}

// plannedCrash is a crash before the stage `at`. If at is NoStage, no crash is planned.
type plannedCrash struct {
	at    view.Stage
	power bool
}

// stall is the time in which a process does not run, for example because its machine is paused. The
// process keeps its memory, and messages to it wait.
type stall struct {
	// left is the number of remaining ticks, 0 if the process runs. total is the number at the
	// beginning.
	left, total int
	// reports are those that the node's raft receives after the stall.
	reports []network.Report
}

// leadership is a node's term, and whether the node is the leader of that term.
type leadership struct {
	term  uint64
	leads bool
}

// Process returns the member's node, also while it starts in stages. It returns nil if the process does
// not run here.
func (m *Member) Process() *node.Node {
	if m.Node != nil {
		return m.Node
	}
	return m.starting
}

// HasReady reports whether a member has a Ready or a stage of its start that it can process now.
func (m *Member) HasReady() bool {
	return m.IsBusy() || m.Process() != nil && m.Now.ReadyWaiting && m.stall.left == 0
}

// IsBusy reports whether a member can go on with a start, or with a Ready that it has taken.
func (m *Member) IsBusy() bool {
	return m.Process() != nil && (m.Now.BusyLane() != view.NoLane || m.Now.HasResponses())
}

// HasNews is like HasReady, but false for a Ready that raft only repeats. A schedule that takes such a Ready
// again and again would never end.
func (m *Member) HasNews() bool { return m.HasReady() && !m.Process().Repeats() }

// retires reports whether a node must stop at a tick because it was removed. It is false while the
// node waits for the disk.
func (m *Member) retires(tick int) bool {
	return m.Node != nil && m.retiring && tick >= m.stopAt && !m.Node.Writing()
}

// NotServing returns an error if m runs but serves no clients: see view.Node.WaitsForNil.
func (m *Member) NotServing() error {
	if !m.Now.WaitsForNil {
		return nil
	}
	return say.Errorf("its HTTP server has not started, because newKVStore still waits for a nil on commitC")
}

// Stall pauses one lane of m, which is up, for a number of ticks. NoLane stands for the whole process.
func (m *Member) Stall(lane view.Lane, ticks int) {
	switch threads := m.Node.Threads(); {
	case lane == view.AppendLane || lane == view.ApplyLane:
		threads.Stall(lane, ticks)
		return
	case lane == view.NoLane && threads != nil:
		for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
			threads.Stall(lane, max(ticks, int(m.Now.StalledIn(lane))))
		}
	}
	m.stall.left, m.stall.total = ticks, ticks
}

// PlanCrash makes m crash before a stage. power has the same meaning as in Host.Crash.
func (m *Member) PlanCrash(at view.Stage, power bool) {
	m.crash, m.Now.CrashAt = plannedCrash{at, power}, at
}

// PlanFullDisk makes the next write of a stage fail.
func (m *Member) PlanFullDisk(at view.Stage) { m.failDisk = at }

// Wipe notes that the files of m were removed.
func (m *Member) Wipe() { m.Wiped, m.Store, m.appliedBefore = true, nil, 0 }

// failIfPlanned makes the next write fail, as on a full disk, if PlanFullDisk has named this stage.
func (m *Member) failIfPlanned(stage view.Stage) {
	if m.failDisk != stage {
		return
	}
	m.failDisk = view.NoStage
	if stage == view.SaveWAL {
		m.Node.Files().FailNext(errPlannedFull)
	} else {
		m.Node.Files().FailNextSnapshot(errPlannedFull)
	}
}

// errPlannedFull is the error of a write after "fail-disk". It has only the text of a disk that is really full.
var errPlannedFull = errors.New(strings.ToLower(syscall.ENOSPC.Error())) // GOOS=js has a capital
