package cluster

import (
	"errors"
	"slices"

	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file starts a node that is down, or a new member.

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
	return l.restartAtOnce(id, nil)
}

// restartAtOnce runs the whole start of node id, or its stages up to a planned crash. kept is as in reopenWith.
func (l *Lab) restartAtOnce(id view.NodeID, kept *node.KeptStore) error {
	m := l.members.get(id)
	if m == nil || !m.crash.at.InStart() {
		return l.restart(id, func(id view.NodeID) error { return l.reopenWith(id, kept) })
	}
	err := l.beginStart(id, kept)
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
		return say.Errorf("restart: index=%d is out of range; 1-%d is allowed", index, s.Index)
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
func (l *Lab) RestartInStages(id view.NodeID) error { return l.beginStart(id, nil) }

// beginStart is RestartInStages. kept is as in reopenWith.
func (l *Lab) beginStart(id view.NodeID, kept *node.KeptStore) error {
	m, err := l.startable(id)
	if err != nil {
		return err
	}
	m.starting = node.Begin(l.configWith(id, kept), l.dir.Closed(id), func(r *disk.Recovered) []view.NodeID {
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
