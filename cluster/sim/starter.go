package sim

import (
	"cmp"
	"errors"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/internal/givenlogs"
	"raftviz/cluster/internal/random"
	"raftviz/cluster/node"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/safety"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// Starter starts nodes: the first ones, new members, and those that restart.
type Starter struct {
	*Env
	members *Members
	log     *Log
	clients *Clients
	host    *Host
	wire    *Wire
	// First are the members with which the cluster begins, sorted by ID. Given is the state with which they begin.
	First []view.NodeID
	Given givenlogs.State
	// Empty is the first state of every node's store.
	Empty *kv.State
	// Joins is set if the first nodes join a running cluster, so that their log is empty.
	Joins bool
	// Resumed is set if the steps depend on more than the settings, such as the files of an earlier run.
	Resumed bool
}

// Start starts the first nodes. On an error it closes the cluster.
func (st *Starter) Start() (err error) {
	timing := st.log.ChangeTiming()
	timing.First, timing.NoBootstrap = st.First, st.omitsBootstrap()
	ids := slices.Concat(st.First, st.Dir.Members())
	slices.Sort(ids)
	for _, id := range slices.Compact(ids) {
		if err = st.startFirst(id); err != nil {
			break
		}
	}
	if err == nil {
		err = st.members.SaveVersions()
	}
	if err == nil {
		err = st.Dir.Started()
	}
	if err == nil {
		err = st.log.Record(view.Step{Kind: view.KindStart})
	}
	if errors.As(err, new(*safety.Violated)) && st.Mode.IsVirtual() {
		err = nil // the files contradict each other, and step 0 says how
	}
	if st.Given.Exists() {
		st.beginAfterGiven()
	}
	if err != nil {
		st.Close()
	}
	return err
}

// startFirst starts a node when the cluster starts. It does nothing for a node that joins later.
func (st *Starter) startFirst(id view.NodeID) error {
	switch {
	case st.Given.Exists():
		return st.startGiven(id)
	case st.Dir.Has(id):
		st.Resumed = true
		return st.Runner.Reopen(id, nil)
	case !st.Mode.Local(id), !slices.Contains(st.First, id):
		return nil
	}
	if err := st.Dir.Lacks(id); err != nil {
		return err
	}
	if st.Joins {
		return st.Runner.StartEmpty(id, view.StartToJoin, nil)
	}
	if st.Settings.Index > 0 {
		return st.FromSnapshot(id, st.Settings.Index)
	}
	return st.Runner.StartEmpty(id, view.StartEmpty, st.First)
}

// FromSnapshot writes the files of a node with a snapshot at an index, and starts it from them.
func (st *Starter) FromSnapshot(id view.NodeID, index uint64) error {
	files, err := st.Dir.Create(id)
	if err != nil {
		return err
	}
	voters := st.Settings.Voters
	if len(voters) == 0 {
		voters = slices.DeleteFunc(slices.Clone(st.First), func(id view.NodeID) bool { return slices.Contains(st.Settings.Learners, id) })
	}
	s := view.Snapshot{
		Index: index, Term: 1, Data: []byte("{}"),
		Config: view.Config{Voters: voters, Learners: st.Settings.Learners},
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
	return st.Runner.Reopen(id, nil)
}

// startGiven writes the given state of a node into a new WAL, and starts the node with it.
func (st *Starter) startGiven(id view.NodeID) error {
	if err := st.Dir.OmitBootstrap(); err != nil {
		return err
	}
	state := st.Given.Of(id)
	r := disk.Recovered{Hard: state.HardState(), Entries: state.Entries()}
	if r.Empty() {
		return st.Runner.StartEmpty(id, view.StartEmpty, nil)
	}
	files, err := st.Dir.Create(id)
	if err != nil {
		return err
	}
	if _, err := files.Save(r.Hard, r.Entries); err != nil {
		return errors.Join(err, files.Close())
	}
	st.addFirstMembers(&r)
	n, err := node.Start(st.Config(id, nil), files, r, nil)
	if err != nil {
		return errors.Join(err, files.Close())
	}
	return st.Started(id, n, view.StartFromFiles, nil)
}

// beginAfterGiven tells the list of commands and the safety checks what came before step 0.
func (st *Starter) beginAfterGiven() {
	st.log.Commands = slices.Clip(st.Given.Commands)
	st.log.Safety.SetGivenTerm(st.Given.LastTerm())
	st.log.Safety.SetGivenDoubt(st.Given.DoubtfulCommit())
}

// RemoveNodes stops all nodes, and removes their files.
func (st *Starter) RemoveNodes() error {
	err := st.closeNodes()
	for _, m := range st.members.All {
		err = cmp.Or(err, st.Dir.Remove(m.ID))
	}
	return err
}

// Close stops all nodes without losing data, and removes a temporary directory.
func (st *Starter) Close() error {
	err := cmp.Or(st.closeNodes(), st.Runner.Close())
	if st.Dir != nil {
		err = cmp.Or(err, st.Dir.Close())
	}
	return err
}

// closeNodes stops all nodes, and closes their files.
func (st *Starter) closeNodes() error {
	var errs []error
	for _, m := range st.members.All {
		if n := m.Process(); n != nil {
			n.StopCode()
			st.Mode.Disconnect(m.ID)
			errs = append(errs, n.Files().Close())
			m.Node, m.starting = nil, nil
		}
	}
	return cmp.Or(errs...)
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
func (st *Starter) beginning(id view.NodeID, r *disk.Recovered) beginning {
	m := st.members.Get(id)
	st.Server.Recall(id, r)
	st.addFirstMembers(r)
	if st.log.Len() == 0 {
		st.clients.skipIDs(r.Entries)
	}
	wiped := m != nil && m.Wiped
	switch {
	case !r.Empty():
	case wiped:
		return beginning{how: view.StartWiped}
	case st.Server.HasCopies():
		return beginning{how: view.StartToJoin}
	case st.bootstraps(id):
		return beginning{view.StartEmpty, st.First, r.Repaired}
	}
	return beginning{how: view.StartFromFiles, repaired: r.Repaired}
}

// bootstraps reports whether a node with empty files writes the first configuration when it starts.
func (st *Starter) bootstraps(id view.NodeID) bool {
	if m := st.members.Get(id); m != nil && m.Wiped {
		return false
	}
	isNewCluster := !st.omitsBootstrap() && !st.Joins && !st.Server.HasCopies()
	return isNewCluster && slices.Contains(st.First, id)
}

// omitsBootstrap reports whether the cluster has begun with a snapshot or with given logs.
func (st *Starter) omitsBootstrap() bool {
	return st.Settings.Index > 0 || st.Given.Exists() || st.Dir.OmitsBootstrap()
}

// addFirstMembers sets the configuration at index 0, if no entries of the cluster list its first members. A node that
// joins later needs it too.
func (st *Starter) addFirstMembers(r *disk.Recovered) {
	if voters := st.unlistedVoters(); r.Snapshot.Metadata.Index == 0 && voters != nil {
		r.Snapshot.Metadata.ConfState = nodefacts.ToConfState(&view.Config{Voters: voters})
	}
}

// unlistedVoters returns the first members of a cluster that began with given logs, nil for another cluster.
func (st *Starter) unlistedVoters() []view.NodeID {
	if st.Dir.OmitsBootstrap() {
		return st.First
	}
	return st.Server.FirstVoters()
}

// Started connects node n, which has just started, to its peers, and emits its Started event. repaired says what was
// repaired in its files, nil for nothing.
func (st *Starter) Started(id view.NodeID, n *node.Node, how view.Start, repaired *say.Text) error {
	if err := st.Mode.Connect(id, n); err != nil {
		return errors.Join(err, n.Files().Close())
	}
	m := st.members.Ensure(id)
	m.Node = n
	if n.Removed() { // it has kept a store that has applied its removal
		m.retiring, m.stopAt = true, st.log.Tick+st.Settings.Linger
	}
	// The Started event comes first, and Refresh adds the node's own events.
	m.Node.View(&m.Now)
	st.log.Emit(view.Event{Kind: view.Started, Node: id, Index: m.Now.Log.Last(), Reason: repaired}.About(how))
	st.host.Refresh(m)
	return nil
}

// failedToStart records that a node could not start from its files, and marks it as down. failure
// is the reason.
func (st *Starter) failedToStart(id view.NodeID, files *disk.Files, failure error) error {
	if err := files.Close(); err != nil {
		return err
	}
	st.host.noteMachineError(failure)
	m := st.members.Ensure(id)
	at := len(st.log.Events)
	st.log.Emit(view.StoppedEvent(id, view.StoppedByFailure, say.OfError(failure)))
	st.host.Down(m, say.OfError(failure))
	nameExtraSync(m, &st.log.Events[at])
	return nil
}

// Config returns the configuration with which node id starts. kept is as in Runner.Reopen. It adds the member if
// it does not exist.
func (st *Starter) Config(id view.NodeID, kept *node.KeptStore) node.Config {
	s, m := st.Settings, st.members.Ensure(id)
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
		Version:         st.members.Version(id),
		Newer:           node.NewerConfig{MaxInflightBytes: s.InflightBytes, DisableConfChangeValidation: s.NoValidation, StepDownOnRemoval: s.StepDown, AsyncStorageWrites: s.Async},
		SnapshotEntries: s.Snapshot,
		CatchUpEntries:  s.CatchUp,
		Broken:          m.Broken,
		Loop:            m.Loop,
		LoopAsCode:      m.AsCode,
		Code:            m.Code,
		Seed:            s.Seed,
		Timeout: func(term uint64, role view.Role) int {
			return s.Election + random.Below(s.Election, s.Seed, uint64(id), term, uint64(role))
		},
		AppliedBefore: m.appliedBefore,
		KeptStore:     kept,

		Calls:   &st.log.Calls,
		Empty:   st.Empty,
		Number:  st.wire.Number,
		Send:    func(ms []*view.Message) { st.wire.Send(m, ms) },
		Applied: func(p kv.Put, e *raftpb.Entry) { st.clients.acknowledgePut(id, p, e) },
	}
	st.Mode.Configure(&c)
	return c
}
