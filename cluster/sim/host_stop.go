package sim

import (
	"errors"

	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// crashAsPlanned carries out the plan of PlanCrash.
func (h *Host) crashAsPlanned(m *Member) error {
	power := m.crash.power
	m.crash = plannedCrash{}
	return h.Crash(m, power)
}

// Crash kills the process of m, and records a step. If power is set, all data without an fsync is lost too.
func (h *Host) Crash(m *Member, power bool) error {
	lost := m.Now.Disk.BufferedBytes
	if power {
		lost += m.Now.Disk.UnsyncedBytes
	}
	return h.end(m, m.Process().Files().Crash(power), view.CrashedEvent(m.ID, power, int32(lost)))
}

// Stop closes the files of m, ends its process, and records a step. The cause is a user, or its removal.
func (h *Host) Stop(m *Member, cause view.StopCause) error {
	why := say.New("a user has stopped it")
	if cause == view.StoppedByRemoval {
		why = say.New("it was removed from the cluster")
	}
	return h.end(m, m.Process().Files().Close(), view.StoppedEvent(m.ID, cause, why))
}

// end marks m as down and records a step. e is the event that says why. closing is the error of
// closing its files, or nil. If the node has crashed, end adds to e what is lost.
func (h *Host) end(m *Member, closing error, e view.Event) error {
	var failure *say.Text
	if closing != nil {
		failure = say.OfError(closing)
		h.noteMachineError(closing)
	}
	before, at := m.Now, len(h.log.Events)
	h.log.Emit(e)
	damaged := h.Down(m, failure)
	m.Now.Disk.Closed = e.Kind == view.Stopped
	if e.Kind == view.Crashed {
		h.log.Events[at].SetSubject(view.SayCrashLoss(&before, &m.Now, damaged || closing != nil))
	}
	return h.log.Record(view.Step{Kind: view.KindControl, Node: m.ID})
}

// Down marks a node as down after its files were closed. Its requests get no answer. It reports whether the files are
// damaged.
func (h *Host) Down(m *Member, failure *say.Text) (damaged bool) {
	ran := m.Node
	if ran != nil {
		ran.StopCode()
		m.Store, m.appliedBefore = ran.KeepStore(), max(m.appliedBefore, m.Now.Applied)
	}
	m.Node, m.memory = nil, memory{}
	h.Mode.Disconnect(m.ID)
	if h.members.NextUp(h.log.Round) == nil {
		h.log.Round = 0 // no node is left to tick in this round
	}
	why := say.New("%v went down", m.ID)
	if m.Removed {
		why = h.members.Absence(m.ID)
	}
	h.clients.Abandon(why, func(r *view.Request) bool { return r.Node == m.ID })
	return h.Runner.Recover(m, ran, failure)
}

// noteMachineError makes the current step end its command if this machine or the interpreter has caused the failure of
// a node. In virtual time the results after that would depend on the machine.
func (h *Host) noteMachineError(failure error) {
	if h.Mode.IsVirtual() && (disk.IsMachineError(failure) || errors.Is(failure, node.ErrUnsupported)) {
		h.log.FailWith(failure)
	}
}
