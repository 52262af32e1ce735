package sim

import (
	"errors"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file starts a node that is down, or a new member.

// Join starts a new node with an empty log, like raftexample's --join, and records a step.
func (st *Starter) Join(id view.NodeID) error {
	if err := st.Runner.StartEmpty(id, view.StartToJoin, nil); err != nil {
		return err
	}
	return st.log.Record(view.Step{Kind: view.KindStart, Node: id})
}

// Restart runs the whole start of m, which is down, or its stages up to a planned crash. kept is as in Runner.Reopen.
func (st *Starter) Restart(m *Member, kept *node.KeptStore) error {
	if !m.crash.at.InStart() {
		return st.recordStart(m, st.Runner.Reopen(m.ID, kept))
	}
	err := st.Begin(m, kept)
	for err == nil && m.starting != nil { // until the crash
		err = st.Runner.RunStage(m, view.RaftLane)
	}
	return err
}

// RestartAlone starts m, which is down, as the only member, and records a step: see act.RestartAlone. dropsSnapshot says
// whether it drops a snapshot above the commit index.
func (st *Starter) RestartAlone(m *Member, dropsSnapshot bool) error {
	return st.recordStart(m, st.reopenAlone(m.ID, dropsSnapshot))
}

// recordStart records the step of a restart. err is the error of opening the files and starting the node.
func (st *Starter) recordStart(m *Member, err error) error {
	if damaged, ok := errors.AsType[*disk.Damaged](err); ok {
		st.foundDamage(m, damaged)
	} else if err != nil {
		return say.Errorf("restart: %w", err)
	}
	return st.log.Record(view.Step{Kind: view.KindStart, Node: m.ID})
}

// foundDamage records that a node cannot start from its damaged files, and marks it as down.
func (st *Starter) foundDamage(m *Member, damaged *disk.Damaged) {
	st.log.Emit(view.StoppedEvent(m.ID, view.StoppedByFailure, say.New("its files are damaged: %s", damaged.Cause)))
	st.host.Down(m, nil)
}

// Begin runs the first stage of the start of m, which is down. kept is as in Runner.Reopen.
func (st *Starter) Begin(m *Member, kept *node.KeptStore) error {
	m.starting = node.Begin(st.Config(m.ID, kept), st.Dir.Closed(m.ID), func(r *disk.Recovered) []view.NodeID {
		m.begins = st.beginning(m.ID, r)
		return m.begins.peers
	})
	m.Now.Failure = nil
	m.starting.View(&m.Now)
	return st.Runner.RunStage(m, view.RaftLane)
}

func (st *Starter) reopenAlone(id view.NodeID, dropsSnapshot bool) error {
	files, r, err := st.Dir.Reopen(id)
	if err == nil && dropsSnapshot && files.HasSnapshotAbove(r.Hard.Commit) {
		files, r, err = st.Dir.Rewrite(id, files, r)
	}
	if err != nil {
		return err
	}
	st.Server.Recall(id, &r)
	st.addFirstMembers(&r)
	if r.Empty() {
		return errors.Join(say.Errorf("%v has no data from which a cluster could start", id), files.Close())
	}
	r.Entries = slices.DeleteFunc(r.Entries, func(e raftpb.Entry) bool { return e.Index > r.Hard.Commit })
	if err := st.Server.CannotForce(id, &r); err != nil {
		return st.failedToStart(id, files, err)
	}
	own := st.members.Get(id)
	own.appliedBefore = min(own.appliedBefore, r.Hard.Commit) // other entries follow there now
	removals := removeOthers(id, &r)
	r.Entries = append(slices.Clip(r.Entries), removals...)
	r.Hard.Commit += uint64(len(removals))
	if _, err := files.Save(r.Hard, removals); err != nil {
		return errors.Join(err, files.Close())
	}
	n, err := node.Start(st.Config(id, nil), files, r, nil)
	if err != nil {
		return st.failedToStart(id, files, err)
	}
	for _, m := range st.members.All {
		if m.ID != id && m.Node == nil {
			m.Removed, m.Now.Removed = true, true
			st.log.Change(&m.Now)
		}
	}
	return st.Started(id, n, view.StartAlone, r.Repaired)
}

// removeOthers returns the entries that make node id the only member. They follow the last entry of r.
func removeOthers(id view.NodeID, r *disk.Recovered) (entries []raftpb.Entry) {
	conf := &r.Snapshot.Metadata.ConfState
	members := slices.Concat(conf.Voters, conf.VotersOutgoing, conf.Learners)
	for i := range r.Entries {
		if r.Entries[i].Type == raftpb.EntryNormal {
			continue
		}
		cc, err := view.DecodeConfChange(&r.Entries[i])
		if err != nil {
			continue
		}
		for _, c := range cc.AsV2().Changes {
			members = slices.DeleteFunc(members, func(m uint64) bool { return m == c.NodeID })
			if c.Type != raftpb.ConfChangeRemoveNode {
				members = append(members, c.NodeID)
			}
		}
	}
	slices.Sort(members)
	add := func(t raftpb.ConfChangeType, member uint64) {
		cc := raftpb.ConfChange{Type: t, NodeID: member}
		data, err := cc.Marshal()
		if err != nil {
			panic(err) // it has no field that could fail
		}
		entries = append(entries, raftpb.Entry{
			Type: raftpb.EntryConfChange, Term: r.Hard.Term, Index: r.Hard.Commit + uint64(len(entries)) + 1, Data: data,
		})
	}
	if !slices.Contains(members, uint64(id)) {
		add(raftpb.ConfChangeAddNode, uint64(id)) // first, because raft needs at least one voter
	}
	for _, m := range slices.Compact(members) {
		if m != uint64(id) {
			add(raftpb.ConfChangeRemoveNode, m)
		}
	}
	return entries
}
