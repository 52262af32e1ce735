package node

import (
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// start is the state of a node that is starting.
type start struct {
	// recovered has what the stages load-snapshot and read-wal have read.
	recovered disk.Recovered
	// prepare is the function that Begin got, nil in Start.
	prepare func(*disk.Recovered) []view.NodeID
	// peers are the IDs of all nodes for the first start of a new cluster, else none.
	peers []view.NodeID
	// loaded is the snapshot that the store has loaded, empty for none.
	loaded raftpb.SnapshotMetadata
}

// Start starts a node from the state r, which was recovered from its files. r is
// empty for a new node.
//
// For a node of a new cluster, peers has the IDs of all nodes, and the first Ready
// has one ConfChange entry for each, at term 1. A new node without peers joins a
// running cluster: it receives the log and the configuration from the leader.
func Start(cfg Config, files *disk.Files, r disk.Recovered, peers []view.NodeID) (*Node, error) {
	n := Begin(cfg, files, nil)
	n.start.recovered, n.start.peers = r, peers
	for _, s := range []view.Stage{view.FillStorage, view.StartNode, view.LoadStore} {
		if err := n.startStage(s); err != nil {
			return nil, err
		}
	}
	if err := n.begin(); err != nil {
		return nil, err
	}
	return n, nil
}

// Begin begins the start of a node in stages, from files that are not open yet: see
// disk.Directory.Closed. RunStart runs the stages. The node runs once Stage returns
// NoStage. Until then, only Stage, RunStart, View, Events, Behave and Files can be
// called.
//
// prepare is called after the files were read, and can change what was recovered. It
// returns the peers of Start.
func Begin(cfg Config, files *disk.Files, prepare func(*disk.Recovered) []view.NodeID) *Node {
	n := &Node{
		cfg: cfg, files: files, store: kv.NewStore(cfg.Empty), storage: raft.NewMemoryStorage(),
		start: &start{prepare: prepare}, job: job{readyView: &view.Ready{Plan: view.StartStages()}},
	}
	if cfg.Newer.AsyncStorageWrites {
		n.threads = &Threads{node: n}
	}
	n.Behave(cfg.Loop, cfg.Program, cfg.Broken)
	return n
}

// RunStart runs the current stage of the node's start. Its first event says what the
// stage has found.
func (n *Node) RunStart() error {
	defer func() { n.stageIndex++ }()
	s := n.Stage()
	if err := n.startStage(s); err != nil {
		return err
	}
	n.events = slices.Insert(n.events, 0, view.Event{Kind: view.Recovered, Node: n.cfg.ID, Subject: s, Reason: n.found(s)})
	if s == view.StartNode {
		n.events[0].Count = int32(len(n.start.peers))
	}
	if s == view.LoadStore {
		return n.begin()
	}
	return nil
}

// startStage runs a stage of the node's start.
func (n *Node) startStage(s view.Stage) (err error) {
	defer n.guard(&err)
	switch s {
	case view.LoadSnapshot:
		return n.loadSnapshot()
	case view.OpenWAL:
		return n.openWAL()
	case view.ReadWAL:
		return n.readWAL()
	case view.FillStorage:
		return n.fillStorage()
	case view.StartNode:
		return n.explainApplied(n.startNode())
	case view.LoadStore:
		return n.loadStore()
	}
	return nil
}

// loadSnapshot loads the newest snapshot that has a record in the WAL.
func (n *Node) loadSnapshot() error { return n.files.LoadSnapshot() }

// openWAL opens the WAL at the position of the snapshot.
func (n *Node) openWAL() error { return n.files.OpenWAL() }

// readWAL reads the HardState and the entries that follow the snapshot.
func (n *Node) readWAL() (err error) {
	if n.start.recovered, err = n.files.ReadWAL(); err != nil {
		return err
	}
	n.start.peers = n.start.prepare(&n.start.recovered)
	return nil
}

// fillStorage fills MemoryStorage, from which raft reads its log.
func (n *Node) fillStorage() error {
	r := &n.start.recovered
	if m := r.Snapshot.Metadata; m.Index > 0 {
		if err := n.storage.ApplySnapshot(r.Snapshot); err != nil {
			return fmt.Errorf("snapshot %d/%d: %w", m.Term, m.Index, err)
		}
	}
	if n.breaks(rule.ForgetVoteOnRestart) && r.Hard.Vote != 0 {
		n.omit(rule.ForgetVoteOnRestart, "restore its vote for %v at term %d", view.NodeID(r.Hard.Vote), r.Hard.Term)
		r.Hard.Vote = 0
	}
	if err := n.storage.SetHardState(r.Hard); err != nil {
		return err
	}
	return n.storage.Append(r.Entries)
}

// startNode starts raft. RawNode has no RestartNode: NewRawNode reads MemoryStorage.
// Only a new cluster also needs Bootstrap, as in StartNode.
func (n *Node) startNode() (err error) {
	defer n.guard(&err)
	c := n.cfg.Raft
	c.ID, c.Storage, c.Logger, c.Applied = uint64(n.cfg.ID), n.raftStorage(), (*logger)(n), n.configApplied()
	if n.raw, err = n.newRawNode(c); err != nil {
		return err
	}
	n.raft = n.raw.Fields()
	var peers []raft.Peer
	for _, id := range n.start.peers {
		peers = append(peers, raft.Peer{ID: uint64(id)})
	}
	if len(peers) > 0 {
		return n.raw.Bootstrap(peers)
	}
	return nil
}

// loadStore loads the snapshot from which raft starts into the store. The entries
// after it follow when raft returns them as CommittedEntries. A kept store needs no snapshot.
func (n *Node) loadStore() error {
	if kept := n.keptStore(); kept != nil {
		n.store = kv.NewStore(kept.state)
		return nil
	}
	s, last := n.start.recovered.Snapshot, n.lastRecovered()
	if n.breaks(rule.WaitForNil) {
		return n.waitForNil(last)
	}
	if n.breaks(rule.LoadNewestSnapshot) {
		newest, err := n.files.NewestSnapshot()
		if err != nil {
			return err
		}
		if m := newest.Metadata; m.Index != s.Metadata.Index {
			n.omit(rule.LoadNewestSnapshot, "ask the WAL which snapshot file to load: the store has %d/%d, raft starts at %d", m.Term, m.Index, s.Metadata.Index)
		}
		s = newest
	}
	if n.breaks(rule.LoadSnapshotLate) && s.Metadata.Index > 0 && last > s.Metadata.Index {
		n.omit(rule.LoadSnapshotLate, "load snapshot %d/%d into the store before its log is replayed up to %d", s.Metadata.Term, s.Metadata.Index, last)
		n.late.snapshot, n.late.after = s, last
		return nil
	}
	return n.recoverStore(s)
}

// recoverStore replaces the content of the store by a snapshot. If the snapshot is
// empty, the store keeps Config.Empty.
func (n *Node) recoverStore(s raftpb.Snapshot) error {
	if raft.IsEmptySnap(s) {
		return nil
	}
	if err := n.store.Recover(s.Data); err != nil {
		return fmt.Errorf("snapshot %d/%d: %w", s.Metadata.Term, s.Metadata.Index, err)
	}
	if n.start != nil {
		n.start.loaded = s.Metadata
	}
	return nil
}

// lastRecovered returns the last index of the recovered log.
func (n *Node) lastRecovered() uint64 {
	r := &n.start.recovered
	if k := len(r.Entries); k > 0 {
		return r.Entries[k-1].Index
	}
	return r.Snapshot.Metadata.Index
}

// waitForNil does what newKVStore did in raftexample up to etcd 3.4. It reads commitC
// until a nil ends the replay, and only then the HTTP server starts. The raft
// goroutine sends this nil after the last entry of the WAL. If the WAL has no entry,
// replayWAL sends it at once (rule.WaitForNil).
func (n *Node) waitForNil(last uint64) error {
	n.waitsForNil = true
	if len(n.start.recovered.Entries) == 0 {
		return n.receiveNil()
	}
	n.late.after = last
	n.omit(rule.WaitForNil, "serve clients: newKVStore waits for the nil that follows entry %d on commitC", last)
	return nil
}

// receiveNil does what readCommits did with a nil. If there is a snapshot file, the
// nil means "load the snapshot", and readCommits waits for the next nil. Else the nil
// means "the replay is done".
func (n *Node) receiveNil() error {
	s, err := n.files.NewestSnapshot()
	if err != nil {
		return err
	}
	if raft.IsEmptySnap(s) {
		n.waitsForNil = false
		if n.start == nil {
			n.emit(view.Event{Kind: view.Recovered, Subject: view.LoadStore, Reason: say.New("received the nil that ends the replay, and serves clients now")})
		}
		return nil
	}
	n.omitReturn(s.Metadata)
	return n.recoverStore(s)
}

// omitReturn emits the event for a nil with which the store has loaded a snapshot.
func (n *Node) omitReturn(m raftpb.SnapshotMetadata) {
	n.omit(rule.WaitForNil, "serve clients: newKVStore took the nil as \"load the snapshot\", loaded %d/%d, and waits for another nil", m.Term, m.Index)
}

// begin prepares the node to run, after the stages of its start.
func (n *Node) begin() (err error) {
	r := &n.start.recovered
	m := r.Snapshot.Metadata
	n.snapshotted = m.Index
	n.beginReplay()
	n.seen.log = view.NewLog(m.Index, m.Term)
	for _, e := range r.Entries {
		n.seen.log = n.seen.log.Append(e)
	}
	n.seen.saved = n.seen.log.Last()
	n.seen.vote = view.NodeID(r.Hard.Vote) // so that no Voted event follows
	n.start, n.readyView = nil, nil
	n.observeStorage(0)
	n.observeConfig()
	n.observe(&err)
	return err
}

// found says what a stage of the start has found or done.
func (n *Node) found(s view.Stage) *say.Text {
	r, at := &n.start.recovered, n.start.recovered.Snapshot.Metadata
	switch s {
	case view.LoadSnapshot:
		switch p := n.files.Snapshot(); {
		case p.Index == 0:
			return say.New("found no snapshot")
		case n.cfg.Broken.HasAll(rule.Raftexample2020): // it writes the record first, so each file has one
			return say.New("loaded snapshot %s from its file", p)
		default:
			return say.New("loaded snapshot %s, the newest with a record in the WAL", p)
		}
	case view.OpenWAL:
		if p := n.files.Snapshot(); p.Index > 0 {
			return say.New("opened the WAL at snapshot %s", p)
		}
		return say.New("opened the WAL at its beginning")
	case view.ReadWAL:
		return say.New("read the WAL: %s, %s", recoveredEntries(r.Entries), recoveredHardState(r.Hard))
	case view.FillStorage:
		if at.Index > 0 {
			return say.New("filled MemoryStorage with snapshot %d/%d, the HardState and %s", at.Term, at.Index, view.Entries(len(r.Entries)))
		}
		return say.New("filled MemoryStorage with the HardState and %s", view.Entries(len(r.Entries)))
	case view.StartNode:
		return say.New("started raft at term %d with the log up to index %d", r.Hard.Term, n.lastRecovered())
	}
	if kept := n.keptStore(); kept != nil {
		return say.New("opened its store, which has the entries up to index %d", kept.index)
	}
	if m := n.start.loaded; m.Index > 0 {
		return say.New("loaded snapshot %d/%d into its store", m.Term, m.Index)
	}
	return say.New("left its store empty")
}

func recoveredEntries(es []raftpb.Entry) *say.Text {
	if len(es) == 0 {
		return view.Entries(0)
	}
	first, last := &es[0], &es[len(es)-1]
	if len(es) == 1 {
		return say.New("entry %d/%d", last.Term, last.Index)
	}
	return say.New("%s from %d/%d to %d/%d", view.Entries(len(es)), first.Term, first.Index, last.Term, last.Index)
}

func recoveredHardState(hs raftpb.HardState) *say.Text {
	switch {
	case raft.IsEmptyHardState(hs):
		return say.New("no HardState")
	case hs.Vote == 0:
		return say.New("HardState with term %d, no vote, commit %d", hs.Term, hs.Commit)
	}
	return say.New("HardState with term %d, vote %v, commit %d", hs.Term, view.NodeID(hs.Vote), hs.Commit)
}
