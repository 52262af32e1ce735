package cluster

import (
	"errors"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/internal/random"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// start starts the first nodes. On an error it closes the Lab.
func (l *Lab) start() (err error) {
	timing := l.recorder.ChangeTiming()
	timing.First, timing.NoBootstrap = l.first, l.omitsBootstrap()
	ids := slices.Concat(l.first, l.dir.Members())
	slices.Sort(ids)
	for _, id := range slices.Compact(ids) {
		if err = l.startFirst(id); err != nil {
			break
		}
	}
	if err == nil {
		err = l.dir.Started()
	}
	if err == nil {
		err = l.record(view.Step{Kind: view.KindStart})
	}
	if errors.As(err, new(*Violated)) && l.Live() == nil {
		err = nil // the files contradict each other, and step 0 says how
	}
	if l.given.Exists() {
		l.beginAfterGiven()
	}
	if err != nil {
		l.Close()
	}
	return err
}

// startFirst starts a node when the cluster starts. It does nothing for a node that joins later.
func (l *Lab) startFirst(id view.NodeID) error {
	switch {
	case l.given.Exists():
		return l.startGiven(id)
	case l.dir.Has(id):
		l.resumed = true
		return l.reopen(id)
	case !l.mode.local(id), !slices.Contains(l.first, id):
		return nil
	}
	if err := l.dir.Lacks(id); err != nil {
		return err
	}
	if l.joins {
		return l.startEmpty(id, beginning{how: view.StartToJoin})
	}
	if l.settings.Index > 0 {
		return l.startFromSnapshot(id, l.settings.Index)
	}
	return l.startEmpty(id, beginning{how: view.StartEmpty, peers: l.first})
}

// startEmpty starts a new node with new files.
func (l *Lab) startEmpty(id view.NodeID, b beginning) error {
	if l.processes != nil {
		return l.processes.launch(id)
	}
	files, err := l.dir.Create(id)
	if err != nil {
		return err
	}
	var empty disk.Recovered
	l.addFirstMembers(&empty)
	n, err := node.Start(l.config(id), files, empty, b.peers)
	if err != nil {
		return err
	}
	return l.started(id, n, b)
}

// startFromSnapshot writes the files of a node with a snapshot at an index, and starts it from them.
func (l *Lab) startFromSnapshot(id view.NodeID, index uint64) error {
	files, err := l.dir.Create(id)
	if err != nil {
		return err
	}
	voters := l.settings.Voters
	if len(voters) == 0 {
		voters = slices.DeleteFunc(slices.Clone(l.first), func(id view.NodeID) bool { return slices.Contains(l.settings.Learners, id) })
	}
	s := view.Snapshot{
		Index: index, Term: 1, Data: []byte("{}"),
		Config: view.Config{Voters: voters, Learners: l.settings.Learners},
	}
	// A snapshot is valid only if the WAL has a commit index that covers it. SaveSnapshot fsyncs
	// both.
	if _, err := files.Save(raftpb.HardState{Commit: s.Index}, nil); err != nil {
		return err
	}
	if err := files.SaveSnapshot(node.ToSnapshot(&s)); err != nil {
		return err
	}
	if err := files.Close(); err != nil {
		return err
	}
	return l.reopen(id)
}

// reopen starts a node from its files.
func (l *Lab) reopen(id view.NodeID) error { return l.reopenWith(id, nil) }

// reopenWith is reopen for a node whose store has survived. kept is nil if it has not.
func (l *Lab) reopenWith(id view.NodeID, kept *node.KeptStore) error {
	if l.processes != nil {
		return l.processes.launch(id)
	}
	files, recovered, err := l.dir.Reopen(id)
	if err != nil {
		return err
	}
	if err := l.mode.cannotJoin(id, &recovered); err != nil {
		return l.failedToStart(id, files, err)
	}
	b := l.beginning(id, &recovered)
	n, err := node.Start(l.configWith(id, kept), files, recovered, b.peers)
	if err != nil {
		return l.failedToStart(id, files, err)
	}
	return l.started(id, n, b)
}

// beginning says how a node starts.
type beginning struct {
	how view.Start
	// peers are the members with which the log of a new cluster begins, nil for any other start.
	peers []view.NodeID
	// repaired says what was repaired in the node's files, nil for nothing.
	repaired *say.Text
}

// beginning returns how a node starts from its files. If they are empty, the node stopped before its
// first save, so its log begins with the first configuration again. A node that was wiped or that
// joins the cluster starts with an empty log instead.
func (l *Lab) beginning(id view.NodeID, r *disk.Recovered) beginning {
	m := l.members.get(id)
	l.mode.recall(m, r)
	l.addFirstMembers(r)
	if l.recorder.Len() == 0 {
		l.skipRequests(r.Entries)
	}
	wiped := m != nil && m.wiped
	switch {
	case !r.Empty():
	case wiped:
		return beginning{how: view.StartWiped}
	case l.Copied():
		return beginning{how: view.StartToJoin}
	case l.bootstraps(id):
		return beginning{view.StartEmpty, l.first, r.Repaired}
	}
	return beginning{how: view.StartFromFiles, repaired: r.Repaired}
}

// bootstraps reports whether a node with empty files writes the first configuration when it starts.
func (l *Lab) bootstraps(id view.NodeID) bool {
	if m := l.members.get(id); m != nil && m.wiped {
		return false
	}
	isNewCluster := !l.omitsBootstrap() && !l.joins && !l.Copied()
	return isNewCluster && slices.Contains(l.first, id)
}

// omitsBootstrap reports whether the cluster has begun with a snapshot or with given logs.
func (l *Lab) omitsBootstrap() bool {
	return l.settings.Index > 0 || l.given.Exists() || l.dir.OmitsBootstrap()
}

// started connects node n, which has just started, to its peers, and emits its Started event.
func (l *Lab) started(id view.NodeID, n *node.Node, b beginning) error {
	if err := l.mode.connect(id, n); err != nil {
		return errors.Join(err, n.Files().Close())
	}
	m := l.ensureMember(id)
	m.node = n
	if n.Removed() { // it has kept a store that has applied its removal
		m.retiring, m.stopAt = true, l.tick+l.settings.Linger
	}
	// The Started event comes first, and refresh adds the node's own events.
	m.node.View(&m.now)
	l.recorder.Emit(view.Event{Kind: view.Started, Node: id, Index: m.now.Log.Last(), Subject: b.how, Reason: b.repaired})
	l.refresh(m)
	return nil
}

// ensureMember returns member id, and adds it if it does not exist.
func (l *Lab) ensureMember(id view.NodeID) *member {
	m := l.members.get(id)
	if m == nil {
		m = &member{id: id, behaviour: l.usual, now: view.Node{ID: id}}
		l.members.add(m)
	}
	return m
}

// config returns the configuration with which node id starts. It adds the member if it does not
// exist.
func (l *Lab) config(id view.NodeID) node.Config {
	s, told := l.settings, l.ensureMember(id).behaviour
	readOnly := raft.ReadOnlySafe
	if s.ReadOnly == "lease" {
		readOnly = raft.ReadOnlyLeaseBased
	}
	c := node.Config{
		ID: id,
		Raft: raft.Config{
			ElectionTick: s.Election, HeartbeatTick: s.Heartbeat, PreVote: s.PreVote, CheckQuorum: s.CheckQuorum,
			MaxSizePerMsg: s.MessageSize, MaxInflightMsgs: s.Inflight, MaxUncommittedEntriesSize: s.Uncommitted,
			ReadOnlyOption: readOnly, DisableProposalForwarding: s.NoForwarding, MaxCommittedSizePerReady: s.CommittedSize,
		},
		Version:         l.version(id),
		Newer:           node.NewerConfig{MaxInflightBytes: s.InflightBytes, DisableConfChangeValidation: s.NoValidation, StepDownOnRemoval: s.StepDown, AsyncStorageWrites: s.Async},
		SnapshotEntries: s.Snapshot,
		CatchUpEntries:  s.CatchUp,
		Broken:          told.broken,
		Loop:            told.loop,
		LoopAsCode:      told.asCode,
		Code:            told.program,
		Seed:            s.Seed,
		Timeout: func(term uint64, role view.Role) int {
			return s.Election + random.Below(s.Election, s.Seed, uint64(id), term, uint64(role))
		},
		AppliedBefore: l.ensureMember(id).appliedBefore,

		Calls:   &l.recorder.Calls,
		Empty:   l.empty,
		Number:  l.number,
		Send:    func(ms []*view.Message) { l.send(l.members.get(id), ms) },
		Applied: func(p kv.Put, e *raftpb.Entry) { l.acknowledgePut(id, p, e) },
	}
	l.mode.configure(&c)
	return c
}

// configWith is config for a node whose store has survived. kept is nil if it has not.
func (l *Lab) configWith(id view.NodeID, kept *node.KeptStore) node.Config {
	c := l.config(id)
	c.KeptStore = kept
	return c
}
