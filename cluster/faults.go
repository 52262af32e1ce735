package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"raftviz/cluster/disk"
	"raftviz/cluster/internal/userfile"
	"raftviz/cluster/node"
	"raftviz/cluster/program"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Crash kills the process of node id, so that the data in the WAL's buffer is lost. If power is
// set, its machine loses power, and all data without an fsync is lost too.
func (l *Lab) Crash(id view.NodeID, power bool) error {
	if l.isDamaged(id) {
		return l.needless(id, downWithDamage(id, l.members.get(id).damage))
	}
	m, err := l.process("crash", id)
	if err != nil {
		return err
	}
	return l.crash(m, power)
}

// CrashAt makes node id crash when it next reaches stage `at`, before that stage runs. It replaces
// an earlier plan. power has the same meaning as in Crash. The node can be down if `at` is a stage of its
// start.
func (l *Lab) CrashAt(id view.NodeID, at view.Stage, power bool) error {
	find := l.process
	if at.InStart() {
		find = l.member
	}
	m, err := find("crash", id)
	if err := cmp.Or(err, l.settings.checkStage("crash", at)); err != nil {
		return err
	}
	m.crash = plannedCrash{at, power}
	m.now.CrashAt = at
	l.recorder.Change(&m.now)
	l.recorder.Emit(view.Event{Kind: view.Armed, Node: id, Subject: at})
	return l.done(m, nil, view.Step{Kind: view.KindControl})
}

// writingStages are the stages that write to the disk.
var writingStages = []view.Stage{view.SaveSnapshot, view.SaveWAL, view.TriggerSnapshot}

// FailDisk makes the next write of node id in stage `at` fail, as on a full disk. The node stops
// then, and does not acknowledge anything that is not saved.
func (l *Lab) FailDisk(id view.NodeID, at view.Stage) error {
	m, err := l.up("fail-disk", id)
	if err != nil {
		return err
	}
	if !slices.Contains(writingStages, at) {
		return say.Errorf("fail-disk: stage %v does not write to the disk; allowed are %s", at, say.Join(writingStages, ", "))
	}
	m.failDisk = at
	l.recorder.Emit(view.Event{Kind: view.DiskArmed, Node: id, Subject: at})
	return l.done(m, nil, view.Step{Kind: view.KindControl})
}

func (l *Lab) crash(m *member, power bool) error {
	lost := m.now.Disk.BufferedBytes
	if power {
		lost += m.now.Disk.UnsyncedBytes
	}
	return l.end(m, m.process().Files().Crash(power), view.CrashedEvent(m.id, power, int32(lost)))
}

// Stop ends the process of node id in the orderly way: it closes the files first, so no data is lost.
func (l *Lab) Stop(id view.NodeID) error {
	if l.isDamaged(id) {
		return l.needless(id, downWithDamage(id, l.members.get(id).damage))
	}
	m, err := l.process("stop", id)
	if err != nil {
		return err
	}
	return l.end(m, m.process().Files().Close(), view.StoppedEvent(m.id, view.StoppedByUser, say.New("a user has stopped it")))
}

// stop stops a node that was removed from the cluster.
func (l *Lab) stop(m *member) error {
	removed := say.New("it was removed from the cluster")
	return l.end(m, m.node.Files().Close(), view.StoppedEvent(m.id, view.StoppedByRemoval, removed))
}

// end marks m as down and records a step. e is the event that says why. closing is the error of
// closing its files, or nil. If the node has crashed, end adds to e what is lost.
func (l *Lab) end(m *member, closing error, e view.Event) error {
	var failure *say.Text
	if closing != nil {
		failure = say.OfError(closing)
		l.noteMachineError(closing)
	}
	before, at := m.now, len(l.recorder.Events)
	l.recorder.Emit(e)
	damaged := l.down(m, failure)
	m.now.Disk.Closed = e.Kind == view.Stopped
	if e.Kind == view.Crashed {
		l.recorder.Events[at].Subject = lost(&before, m, damaged || closing != nil)
	}
	return l.record(view.Step{Kind: view.KindControl, Node: m.id})
}

// lost says what m, which is down, has lost since the state before. damaged is set if its files are damaged.
func lost(before *view.Node, m *member, damaged bool) *say.Text {
	if damaged {
		return say.New("its files are damaged")
	}
	if m.now.Unknown.Has(view.FactDisk) {
		return say.New("its next start shows what it has kept")
	}
	if loss := view.Loss(before, &m.now); loss != nil {
		return say.New("it lost %s", loss)
	}
	return say.New("nothing is lost")
}

// Restart starts node id from its WAL and snapshots. A member that was never started joins the
// cluster with an empty log. If the node cannot start from its files, it stays down. The new step
// then says why, and Restart returns nil.
func (l *Lab) Restart(id view.NodeID) error {
	m := l.members.get(id)
	if m == nil && l.isMember(id) && l.mode.local(id) {
		return l.join(id)
	}
	if l.mode.startedByItself(id) {
		return l.needless(id, say.New("%v has started from its files already", id))
	}
	if m == nil || !m.crash.at.InStart() {
		return l.restart(id, l.reopen)
	}
	err := l.RestartInStages(id)
	for err == nil && m.starting != nil { // until the crash
		err = l.runStage(m)
	}
	return err
}

// StartBehind starts a member for the first time, from a snapshot at index. index must be at most Settings.Index, where
// the other nodes have started. So the member lacks the entries between the two.
func (l *Lab) StartBehind(id view.NodeID, index uint64) error {
	s := l.settings
	isFirstMember := slices.Contains(s.Voters, id) || slices.Contains(s.Learners, id)
	if l.members.get(id) != nil || !isFirstMember {
		return say.Errorf("restart: index= is allowed only for a node in voters= or learners= that has never run")
	}
	if index < 1 || index > s.Index {
		return say.Errorf("restart: index=%d is out of range; allowed is 1..%d", index, s.Index)
	}
	if err := l.startFromSnapshot(id, index); err != nil {
		return err
	}
	return l.record(view.Step{Kind: view.KindStart, Node: id})
}

// restart starts node id, which must be down, and records a step. reopen opens its files and starts it.
func (l *Lab) restart(id view.NodeID, reopen func(view.NodeID) error) error {
	m, err := l.startable(id)
	if err != nil {
		return err
	}
	if err := reopen(id); err != nil {
		var damaged *disk.Damaged
		if !errors.As(err, &damaged) {
			return say.Errorf("restart: %w", err)
		}
		l.foundDamage(m, damaged)
	}
	return l.record(view.Step{Kind: view.KindStart, Node: id})
}

// startable returns node id, which must be down and have usable files.
func (l *Lab) startable(id view.NodeID) (*member, error) {
	m, err := l.member("restart", id)
	switch {
	case err != nil:
		return nil, err
	case m.process() != nil:
		return nil, say.Errorf("restart: %v is up; these nodes are down: %s", id, l.names(isDown))
	case m.damage != nil:
		return nil, errDamaged("restart", id, m.damage)
	}
	return m, nil
}

// foundDamage records that a node cannot start from its damaged files, and marks it as down.
func (l *Lab) foundDamage(m *member, damaged *disk.Damaged) {
	l.recorder.Emit(view.StoppedEvent(m.id, view.StoppedByFailure, say.New("its files are damaged: %s", damaged.Cause)))
	l.down(m, nil)
}

// RestartInStages begins the start of node id, which must be down, and runs only the first stage. Stage,
// Ready and the schedule run the others. The node is up after the last one.
func (l *Lab) RestartInStages(id view.NodeID) error {
	m, err := l.startable(id)
	if err != nil {
		return err
	}
	m.starting = node.Begin(l.config(id), l.dir.Closed(id), func(r *disk.Recovered) []view.NodeID {
		m.begins = l.beginning(id, r)
		return m.begins.peers
	})
	m.now.Failure = nil
	m.starting.View(&m.now)
	return l.runStage(m)
}

// runStartStage runs the next stage of a start, and records a step. After the last stage the node is up.
func (l *Lab) runStartStage(m *member) error {
	s := view.Step{Kind: view.KindStage, Stage: m.now.Stage, Node: m.id}
	n := m.starting
	err := n.RunStart()
	var damaged *disk.Damaged
	switch {
	case errors.As(err, &damaged):
		_ = n.Files().Close()
		l.foundDamage(m, damaged)
	case err == nil && n.Stage() == view.NoStage:
		m.starting = nil
		if err = l.started(m.id, n, m.begins); err != nil { // it has closed the files
			l.recorder.Emit(view.StoppedEvent(m.id, view.StoppedByFailure, say.OfError(err)))
			l.down(m, say.OfError(err))
		}
	case err != nil:
		l.recorder.EmitAll(n.Events())
		l.fail(m, err)
	default:
		l.recorder.EmitAll(n.Events())
		n.View(&m.now)
		l.recorder.Change(&m.now)
	}
	return l.record(s)
}

// Wipe removes all files of node id, which must be down. After a restart the node has lost its log
// and its vote. Raft does not allow that, and the cluster can lose data.
func (l *Lab) Wipe(id view.NodeID) error {
	m, err := l.member("wipe", id)
	if err != nil {
		return err
	}
	if m.process() != nil {
		return say.Errorf("wipe: %v is up; use \"crash %d\" first", id, id)
	}
	if err := l.dir.Wipe(id); err != nil {
		return say.Errorf("wipe: %w", err)
	}
	m.wiped, m.database, m.damage, m.keys = true, 0, nil, nil
	l.recorder.Emit(view.Event{Kind: view.Wiped, Node: id, Index: m.now.Log.Last()})
	l.down(m, nil)
	return l.record(view.Step{Kind: view.KindControl, Node: id})
}

// isMember reports whether node id is in the configuration of a node that is up.
func (l *Lab) isMember(id view.NodeID) bool {
	return slices.ContainsFunc(l.members, func(m *member) bool {
		return m.node != nil && m.now.Config.Has(id)
	})
}

// join starts a new node with an empty log, like raftexample's --join, and records a step.
func (l *Lab) join(id view.NodeID) error {
	if err := l.startEmpty(id, beginning{how: view.StartToJoin}); err != nil {
		return err
	}
	return l.record(view.Step{Kind: view.KindStart, Node: id})
}

// Violate makes node `on` break a rule from now on. The node can be down. If `on` is 0, all nodes
// break the rule, including those that join later.
func (l *Lab) Violate(r rule.Rule, on view.NodeID) error {
	if rule.Algorithm.Has(r) && (l.Live() != nil || l.settings.Async) {
		return say.Errorf("violate: %v changes the algorithm; that needs a lab in virtual time without async=true", r)
	}
	if err := l.settings.checkRule(r); err != nil {
		return err
	}
	return l.changeBehaviour("violate", on, func(b *behaviour) { b.broken = b.broken.With(r) }, view.Event{Kind: view.RuleBroken, Node: on, Subject: r})
}

// Obey makes node `on` follow a rule again. If `on` is 0, all nodes follow it, including those that
// join later.
func (l *Lab) Obey(r rule.Rule, on view.NodeID) error {
	return l.changeBehaviour("obey", on, func(b *behaviour) { b.broken = b.broken.Without(r) }, view.Event{Kind: view.RuleObeyed, Node: on, Subject: r})
}

// SetLoop sets the stages that node `on` runs for each Ready from now on. The node can be down, and it
// finishes its current Ready as before. If `on` is 0, all nodes get the loop, including those that join later.
func (l *Lab) SetLoop(loop view.Loop, on view.NodeID) error {
	if err := l.settings.checkOwnLoop(); err != nil {
		return err
	}
	e := view.LoopChangedEvent(on, loop == view.Loop{}, say.New("%s", loop.String()))
	return l.changeBehaviour("loop", on, func(b *behaviour) { b.loop, b.program = loop, nil }, e)
}

// UseFiles sets the access with which commands reach the files that they name. A session sets that of its user.
func (l *Lab) UseFiles(a userfile.Access) { l.files = a }

// SetProgram is SetLoop for a loop that a user has written in Go. It reads the file.
func (l *Lab) SetProgram(file string, on view.NodeID) error {
	return l.SetProgramWith(file, on, program.Options{})
}

// SetProgramWith is SetProgram with options.
func (l *Lab) SetProgramWith(file string, on view.NodeID, o program.Options) error {
	if err := l.settings.checkOwnLoop(); err != nil {
		return err
	}
	p, err := o.Load(l.files, file)
	if err != nil {
		return fmt.Errorf("loop: %w", err)
	}
	for _, m := range l.members {
		getsLoop := !m.now.Remote && (on == 0 || m.id == on)
		if err := p.RunsOn(l.version(m.id)); getsLoop && err != nil {
			return fmt.Errorf("loop: %w", err)
		}
	}
	e := view.LoopChangedEvent(on, false, say.New("%s", file))
	return l.changeBehaviour("loop", on, func(b *behaviour) { b.loop, b.program = view.Loop{}, p }, e)
}

// changeBehaviour changes the behaviour of node `on`, or of all nodes if `on` is 0, and records a step with
// the events.
func (l *Lab) changeBehaviour(command string, on view.NodeID, change func(*behaviour), events ...view.Event) error {
	if on != 0 {
		if _, err := l.member(command, on); err != nil {
			return err
		}
	} else {
		change(&l.usual)
	}
	for _, m := range l.members {
		if m.now.Remote || on != 0 && m.id != on {
			continue
		}
		change(&m.behaviour)
		if m.broken&rule.Algorithm != 0 {
			l.recorder.ChangeTiming().Deviates = true
		}
		if n := m.process(); n != nil {
			n.Behave(m.loop, nil, m.broken)
			n.SetCode(m.program)
		}
		if m.node != nil {
			l.refresh(m)
			continue
		}
		m.now.Broken, m.now.Loop = m.broken, node.LoopOf(m.loop, m.broken)
		l.recorder.Change(&m.now)
	}
	for _, e := range events {
		l.recorder.Emit(e)
	}
	return l.record(view.Step{Kind: view.KindControl, Node: on})
}

// stall is the time in which a process does not run, for example because its machine is paused. The
// process keeps its memory, and messages to it wait.
type stall struct {
	// left is the number of remaining ticks, 0 if the process runs. total is the number at the
	// beginning.
	left, total int
	// reports are those that the node's raft receives after the stall.
	reports []Report
}

// Stall pauses the process of node id for a number of ticks. Then it continues with its old state,
// and receives the messages that have waited.
func (l *Lab) Stall(id view.NodeID, ticks int) error {
	m, err := l.running("stall", id)
	if err != nil {
		return err
	}
	m.stall = stall{left: ticks, total: ticks}
	stallThreads(m, ticks)
	l.recorder.Emit(view.Event{Kind: view.Stalled, Node: id, Count: int32(ticks)})
	return l.done(m, nil, view.Step{Kind: view.KindControl})
}

// tickStalled counts a tick of a stalled member. The member's raft does not get this tick. After
// the last tick of the stall, raft gets the reports that have waited.
func (l *Lab) tickStalled(m *member) error {
	m.stall.left--
	l.recorder.Emit(view.Event{
		Kind: view.Ticked, Node: m.id, Subject: view.StallTimer,
		Count: int32(m.stall.total - m.stall.left), Bytes: int32(m.stall.total),
	})
	l.tickThreads(m, m.stall.left == 0)
	if m.stall.left == 0 {
		reports := m.stall.reports
		m.stall = stall{}
		for _, r := range reports {
			l.passReport(m, r)
		}
	}
	l.updateMember(m, nil)
	return l.record(view.Step{Kind: view.KindTick, Node: m.id})
}

// stalled reports whether node id is stalled. id can be any number.
func (l *Lab) stalled(id view.NodeID) bool {
	m := l.memberUp(id)
	return m != nil && m.stall.left > 0
}

// passReport gives a report to a member's raft. If the member is stalled, the report waits for the
// end of the stall. Equal reports are given only once then.
func (l *Lab) passReport(m *member, r Report) {
	switch {
	case m.stall.left == 0 && r.Snapshot:
		l.passSnapshotReport(m, r.Peer, r.Status)
	case m.stall.left == 0:
		l.recorder.Emit(view.Event{Kind: view.Unreachable, Node: m.id, Peer: r.Peer})
		l.updateMember(m, m.node.ReportUnreachable(r.Peer))
	case !slices.Contains(m.stall.reports, r):
		m.stall.reports = append(m.stall.reports, r)
	}
}
