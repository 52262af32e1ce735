package cluster

import (
	"errors"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// RestartFrom replaces the files of node id by a copy, and starts the node. The node must be down.
func (l *Lab) RestartFrom(id view.NodeID, c *Copy) error {
	m, err := l.member("restore", id)
	switch {
	case err != nil:
		return err
	case m.process() != nil:
		return say.Errorf("restore: %v is up; use \"crash %d\" first", id, id)
	case c.ID != id:
		return say.Errorf("restore: %s is a data directory of %v, and etcd would start it as %[2]v, not as %v", c.Dir, c.ID, id)
	case c.Damaged:
		return errDamaged("restore", id, c.damage())
	}
	if err := l.replaceFiles(m, c); err != nil {
		return say.Errorf("restore: %w", err)
	}
	l.recorder.Emit(view.Event{Kind: view.Noted, Node: id, Reason: say.New("%v got a copy of the files in %s", id, c.Dir)})
	l.mode.restored(c)
	return l.Restart(id)
}

// RestartAlone starts node id as the only member of a new cluster, as etcd's flag --force-new-cluster does:
// it drops the entries that the node does not know to be committed, and removes all other members (etcd's
// restartAsStandaloneNode).
//
// It also drops a snapshot above the commit index. The new history passes that index, so the next start would load it.
func (l *Lab) RestartAlone(id view.NodeID, p pin.Pin) error {
	return l.restart(id, func(id view.NodeID) error { return l.reopenAlone(id, p) })
}

func (l *Lab) reopenAlone(id view.NodeID, p pin.Pin) error {
	files, r, err := l.dir.Reopen(id)
	if err == nil && p.Release == "" && files.HasSnapshotAbove(r.Hard.Commit) {
		files, r, err = l.dir.Rewrite(id, files, r)
	}
	if err != nil {
		return err
	}
	l.mode.recall(l.members.get(id), &r)
	l.addFirstMembers(&r)
	if r.Empty() {
		return errors.Join(say.Errorf("%v has no data from which a cluster could start", id), files.Close())
	}
	r.Entries = slices.DeleteFunc(r.Entries, func(e raftpb.Entry) bool { return e.Index > r.Hard.Commit })
	if err := l.mode.cannotForce(id, &r); err != nil {
		return l.failedToStart(id, files, err)
	}
	own := l.members.get(id)
	own.appliedBefore = min(own.appliedBefore, r.Hard.Commit) // other entries follow there now
	removals := removeOthers(id, &r)
	r.Entries = append(slices.Clip(r.Entries), removals...)
	r.Hard.Commit += uint64(len(removals))
	if _, err := files.Save(r.Hard, removals); err != nil {
		return errors.Join(err, files.Close())
	}
	n, err := node.Start(l.config(id), files, r, nil)
	if err != nil {
		return l.failedToStart(id, files, err)
	}
	for _, m := range l.members {
		if m.id != id && m.node == nil {
			m.removed, m.now.Removed = true, true
			l.recorder.Change(&m.now)
		}
	}
	return l.started(id, n, beginning{how: view.StartAlone, repaired: r.Repaired})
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

// needless answers a command that stops a member that could not start, or starts one that could. It is no mistake,
// because a script cannot know which members start from their files.
func (l *Lab) needless(id view.NodeID, why *say.Text) error {
	l.recorder.Emit(view.Event{Kind: view.Refused, Node: id, Reason: why})
	return l.record(view.Step{Kind: view.KindControl, Node: id})
}
