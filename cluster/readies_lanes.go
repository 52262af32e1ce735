package cluster

import (
	"cmp"
	"slices"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// This file has the commands for the lanes of a node with AsyncStorageWrites. The schedule runs a node's lanes in the
// order of view.Node.BusyLane. Then it gives raft the responses, and only then it takes the next Ready.

// StageIn runs the next count stages of one lane of node id. Raft's lane takes the next Ready if it has none. If no Ready
// waits, it gives raft the oldest responses.
func (l *Lab) StageIn(id view.NodeID, lane view.Lane, count int) error {
	for range count {
		m, err := l.workingLane("stage", id, lane)
		if err != nil {
			return err
		}
		if err := l.stageIn(m, lane); err != nil || m.node == nil {
			return err
		}
	}
	return nil
}

// ReadyIn runs the remaining stages that one lane of node id has for its next Ready.
func (l *Lab) ReadyIn(id view.NodeID, lane view.Lane) error {
	m, err := l.workingLane("ready", id, lane)
	if err != nil {
		return err
	}
	return l.readyIn(m, lane)
}

// StallIn stalls one lane of node id for a number of ticks. The other lanes go on.
func (l *Lab) StallIn(id view.NodeID, lane view.Lane, ticks int) error {
	m, err := l.withLanes("stall", id)
	if err != nil {
		return err
	}
	if lane == view.RaftLane {
		m.stall.left, m.stall.total = ticks, ticks
	} else {
		m.node.Threads().Stall(lane, ticks)
	}
	l.recorder.Emit(view.Event{Kind: view.LaneStalled, Node: id, Count: int32(ticks), Subject: lane})
	return l.done(m, nil, view.Step{Kind: view.KindControl})
}

// withLanes returns node id, which must be up and have lanes.
func (l *Lab) withLanes(command string, id view.NodeID) (*member, error) {
	if !l.settings.Async {
		return nil, say.Errorf("%s: a node has lanes only with AsyncStorageWrites; \"cluster raft=3.7 async=true\" starts such a cluster", command)
	}
	return l.up(command, id)
}

// workingLane returns node id, whose lane must have work and must not be stalled.
func (l *Lab) workingLane(command string, id view.NodeID, lane view.Lane) (*member, error) {
	m, err := l.withLanes(command, id)
	if err != nil {
		return nil, err
	}
	if left := m.now.StalledIn(lane); left > 0 {
		return nil, say.Errorf("%s: the %s of %v is stalled for %d more ticks; it continues after \"run %d\"", command, lane.Title(), id, left, left)
	}
	rd, _ := m.now.Work(lane)
	switch {
	case rd != nil:
	case lane != view.RaftLane:
		return nil, say.Errorf("%s: the %s of %v has no %s in its queue", command, lane.Title(), id, lane.Message())
	case !m.now.ReadyWaiting && !m.now.HasResponses():
		return nil, noReady(command, m, 0)
	}
	return m, nil
}

// stageIn is StageIn for one stage of a lane that has work.
func (l *Lab) stageIn(m *member, lane view.Lane) error {
	if rd, _ := m.now.Work(lane); rd != nil {
		return l.runStageIn(m, lane)
	}
	if !m.now.ReadyWaiting {
		return l.stepResponses(m)
	}
	if err := l.take(m); err != nil || m.now.Stage == view.NoStage {
		return err
	}
	return l.runStageIn(m, lane)
}

// readyIn is ReadyIn for a lane that has work.
func (l *Lab) readyIn(m *member, lane view.Lane) error {
	first, _ := m.now.Work(lane)
	for {
		if err := l.stageIn(m, lane); err != nil {
			return err
		}
		if now, _ := m.now.Work(lane); now == nil || now != first {
			return nil
		}
	}
}

// runThread runs the next stage of a thread. If the thread responds to its own node, runThread notes the place of the
// responses among the messages to the node.
func (l *Lab) runThread(m *member, lane view.Lane) error {
	if _, stage := m.now.Work(lane); stage.Responds() {
		defer l.noteResponses(m, len(m.now.Threads.Responses))
	}
	return m.node.Threads().Run(lane)
}

// noteResponses extends member.responsesAfter if more than `had` responses wait now.
func (l *Lab) noteResponses(m *member, had int) {
	m.node.View(&m.now)
	if len(m.now.Threads.Responses) == had {
		return
	}
	newest := 0
	for _, f := range l.net.InFlight() {
		if f.To == m.id {
			newest = f.ID
		}
	}
	m.responsesAfter = append(m.responsesAfter, newest)
}

// stepResponses gives the raft of m the oldest responses of its threads.
func (l *Lab) stepResponses(m *member) error {
	m.responsesAfter = m.responsesAfter[1:]
	return l.done(m, m.node.Threads().StepResponses(), view.Step{Kind: view.KindResponses})
}

// stepOlderResponses gives the raft of node id the responses that are older than all messages in flight to it.
func (l *Lab) stepOlderResponses(id view.NodeID) error {
	m := l.memberUp(id)
	isOlder := func(f view.InFlight) bool { return f.ID == m.responsesAfter[0] }
	for m != nil && m.now.HasResponses() && !slices.ContainsFunc(l.net.InFlight(), isOlder) {
		if err := l.stepResponses(m); err != nil {
			return err
		}
	}
	return nil
}

// stepAllResponses gives the raft of node id all responses that wait.
func (l *Lab) stepAllResponses(id view.NodeID) error {
	for m := l.memberUp(id); m != nil && m.now.HasResponses(); {
		if err := l.stepResponses(m); err != nil {
			return err
		}
	}
	return nil
}

// emptyQueues runs the append threads of some nodes until their queues are empty, and then the apply threads.
func (l *Lab) emptyQueues(ids []view.NodeID) error {
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
		for _, id := range ids {
			for m := l.members.get(id); m.now.Threads != nil && m.now.Threads.Thread(lane).Runs(); {
				if err := l.runStageIn(m, lane); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// stallThreads stalls the threads of m, if it has any, for at least a number of ticks.
func stallThreads(m *member, ticks int) {
	if threads := m.node.Threads(); threads != nil {
		for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
			threads.Stall(lane, max(ticks, int(m.now.StalledIn(lane))))
		}
	}
}

// tickThreads counts a tick of the stalled threads of m. If they continue together with raft's lane, the Ticked event
// has said so.
func (l *Lab) tickThreads(m *member, stallHasEnded bool) {
	threads := m.node.Threads()
	if threads == nil {
		return
	}
	for _, lane := range threads.Tick() {
		if !stallHasEnded {
			l.recorder.Emit(view.Event{Kind: view.LaneResumed, Node: m.id, Subject: lane})
		}
	}
}

// checkStage returns an error if the nodes never run a stage.
func checkStage(s setting.Settings, command string, stage view.Stage) error {
	switch {
	case s.Async && stage == view.Advance:
		return say.Errorf("%s: with AsyncStorageWrites there is no stage advance; the threads end with send-responses and report-applied", command)
	case !s.Async && stage.Responds():
		return say.Errorf("%s: the stage %v needs \"cluster raft=3.7 async=true\"", command, stage)
	}
	return nil
}

// checkRule returns an error if the nodes cannot break a rule.
func checkRule(s setting.Settings, r rule.Rule) error {
	switch {
	case r.Applies(s.Async):
		return nil
	case s.Async:
		return say.Errorf("violate: %v is a mistake in the usual Ready loop, which async=true does not have; try %v", r, rule.RespondBeforeSave)
	}
	return say.Errorf("violate: %v needs \"cluster raft=3.7 async=true\"", r)
}

// checkOwnLoop returns an error if the nodes cannot run a loop of the user.
func checkOwnLoop(s setting.Settings) error {
	if s.Async {
		return say.Errorf("loop: with async=true a node has three lanes and no single loop; \"violate\" changes the order of their stages")
	}
	return nil
}

// upcomingInLanes is upcomingWork for a node with lanes. It returns nil if raft's lane goes on with a Ready.
func upcomingInLanes(n *view.Node) *say.Text {
	lane := cmp.Or(n.BusyLane(), view.RaftLane)
	rd, stage := n.Work(lane)
	switch {
	case rd == nil && n.HasResponses():
		return say.New("%v gives raft the responses of its %s", n.ID, n.Threads.Responses[0].Lane.Title())
	case lane == view.RaftLane:
		return nil
	case stage == n.CrashAt:
		return say.New("%v crashes before %v of Ready #%d", n.ID, stage, rd.Number)
	}
	return say.New("the %s of %v runs %v of Ready #%d", lane.Title(), n.ID, stage, rd.Number)
}
