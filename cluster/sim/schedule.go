package sim

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Schedule decides which step comes next. It first runs all pending stages and delivers all pending messages. Then it ticks
// every node once, and begins again.
type Schedule struct {
	*Env
	members *Members
	log     *Log
	host    *Host
	wire    *Wire
}

// HasWork reports whether a stage or a message is pending.
func (sc *Schedule) HasWork() bool {
	return sc.members.nextToWork(nil) != nil || sc.wire.NextDue(nil) >= 0
}

// maxSettle is the number of steps after which a settle ends with an error. A correct cluster needs
// fewer.
const maxSettle = 1_000_000

// TickRound begins a round and ticks every node that is up.
func (sc *Schedule) TickRound() error {
	if err := sc.tickNext(); err != nil {
		return err
	}
	return sc.FinishRound()
}

// FinishRound ticks the remaining nodes of the current round. Next and Until can end within a
// round.
func (sc *Schedule) FinishRound() error {
	for sc.log.Round > 0 || sc.members.withDueTick(nil) != nil {
		if err := sc.tickNext(); err != nil {
			return err
		}
	}
	return nil
}

// tickNext runs a due tick, or else ticks the next node of the round. The clock moves at the beginning of a round.
func (sc *Schedule) tickNext() error {
	if m := sc.members.withDueTick(nil); m != nil {
		return sc.host.runDueTick(m)
	}
	if sc.log.Round == 0 {
		sc.log.Tick++
		sc.Mode.BeginTick()
	}
	m := sc.members.NextUp(sc.log.Round)
	if m == nil {
		sc.log.Round = 0
		return nil
	}
	sc.log.Round = m.ID
	if sc.members.NextUp(sc.log.Round) == nil {
		sc.log.Round = 0
	}
	if m.stall.left > 0 {
		return sc.host.tickStalled(m)
	}
	if m.retires(sc.log.Tick) {
		return sc.host.Stop(m, view.StoppedByRemoval)
	}
	if sc.members.hasSpeeds {
		return sc.host.tickAtOwnSpeed(m)
	}
	return sc.host.Tick(m)
}

// maxWireWaits limits how many times a settle waits for messages on a real network. They arrive
// within some milliseconds, or are lost.
const maxWireWaits = 100

// Settle processes Readies and delivers messages until nothing is pending. If ids is not empty, it
// considers only these nodes.
func (sc *Schedule) Settle(ids []view.NodeID) error {
	for range maxSettle {
		did, err := sc.settleOne(ids)
		if err != nil || !did {
			return err
		}
	}
	return errUnsettled()
}

// SettleInRounds is Settle in the order of etcd raft's own tests. In each round every node
// processes one Ready, if it has one, and then every node receives all messages that are on their
// way to it. Then the storage threads, if there are any, empty their queues.
func (sc *Schedule) SettleInRounds(ids []view.NodeID) error {
	if len(ids) == 0 {
		for _, m := range sc.members.All {
			ids = append(ids, m.ID)
		}
	}
	for range maxSettle {
		steps := sc.log.Len()
		if err := sc.settleRound(ids); err != nil {
			return err
		}
		if sc.log.Len() > steps {
			continue
		}
		// A live cluster may have a message on the wire: settleOne waits for it.
		if did, err := sc.settleOne(ids); err != nil || !did {
			return err
		}
	}
	return errUnsettled()
}

// settleRound is one round of SettleInRounds.
func (sc *Schedule) settleRound(ids []view.NodeID) error {
	for _, id := range ids {
		if err := sc.processReady(sc.members.Get(id)); err != nil {
			return err
		}
	}
	for _, id := range ids {
		if err := sc.receiveAll(id); err != nil {
			return err
		}
	}
	return sc.emptyQueues(ids)
}

// processReady processes one Ready of a node, if it has one. It does not run the storage threads.
func (sc *Schedule) processReady(m *Member) error {
	switch n := &m.Now; {
	case n.Threads == nil && m.HasNews():
		return sc.host.Finish(m)
	case n.Threads != nil && n.StalledTicks == 0 && (n.Ready != nil || n.ReadyWaiting):
		return sc.host.ReadyIn(m, view.RaftLane)
	}
	return nil
}

// receiveAll gives a node the messages that are due, and the responses of its storage threads, oldest first.
func (sc *Schedule) receiveAll(id view.NodeID) error {
	for {
		if err := sc.host.StepResponses(id, true); err != nil {
			return err
		}
		i := sc.wire.NextDue([]view.NodeID{id})
		if i < 0 {
			return sc.host.StepResponses(id, false)
		}
		if err := sc.wire.deliverDue(i); err != nil {
			return err
		}
	}
}

// emptyQueues runs the append threads of some nodes until their queues are empty, and then the apply threads.
func (sc *Schedule) emptyQueues(ids []view.NodeID) error {
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
		for _, id := range ids {
			for m := sc.members.Get(id); m.Now.Threads != nil && m.Now.Threads.Thread(lane).Runs(); {
				if err := sc.Runner.RunStage(m, lane); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// errUnsettled returns the error of a settle that does not end.
func errUnsettled() error {
	return say.Errorf("settle: Readies or messages are still pending after %d steps", maxSettle)
}

// settleOne makes the next step of a settle: it runs a stage of a current Ready, else takes the
// next Ready of a node, else delivers the oldest message that is due. did is false if nothing is
// pending.
func (sc *Schedule) settleOne(ids []view.NodeID) (did bool, err error) {
	if m := sc.members.nextToWork(ids); m != nil {
		if m.Now.HasDueTick() {
			return true, sc.host.runDueTick(m)
		}
		return true, sc.host.Work(m)
	}
	for waits := 0; ; waits++ {
		if i := sc.wire.NextDue(ids); i >= 0 {
			return true, sc.wire.deliverDue(i)
		}
		if waits == maxWireWaits || !sc.Mode.WaitForWire() {
			return false, nil
		}
	}
}

// Next makes the next step of the schedule.
func (sc *Schedule) Next() error {
	if sc.log.Round == 0 {
		if did, err := sc.settleOne(nil); did || err != nil {
			return err
		}
	}
	return sc.tickNext()
}

// NextUpTo makes the next step of the schedule. did is false if that step would move the clock beyond a tick, or if no
// node is up.
func (sc *Schedule) NextUpTo(tick int) (did bool, err error) {
	if sc.log.Round == 0 {
		if did, err := sc.settleOne(nil); did || err != nil || sc.log.Tick >= tick {
			return did, err
		}
		if sc.members.NextUp(0) == nil {
			return false, nil
		}
	}
	return true, sc.tickNext()
}
