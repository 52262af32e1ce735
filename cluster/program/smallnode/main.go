// This program is one node of a replicated key-value store on etcd's raft. Its flags, entries and requests are
// those of etcd's raftexample. Begin to read at readyLoop.
// A real service would add: an answer to a put only after its commit, request IDs against repeated puts, reads
// through ReadIndex, PreVote and CheckQuorum, TLS and passwords, streamed snapshots, and the removal of old files.
package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/gob"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
	"unicode/utf8"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v2stats"
	etcdwal "go.etcd.io/etcd/server/v3/wal"
	"go.etcd.io/etcd/server/v3/wal/walpb"
	"go.uber.org/zap"
)

var (
	id        = flag.Uint64("id", 1, "the ID of this member")
	cluster   = flag.String("cluster", "http://127.0.0.1:9021", "the peer URLs of the members 1,2,...")
	join      = flag.Bool("join", false, "join a cluster that runs already")
	port      = flag.String("port", "9121", "the port for clients, on the host of this member's peer URL")
	snapEvery = flag.Uint64("snapshot", 10000, "take a snapshot after more than this number of entries")

	node      raft.Node
	storage   = raft.NewMemoryStorage() // raft reads its log here
	wal       *etcdwal.WAL              // the same log on disk
	snapshots = snap.New(logger, "snap")
	transport *rafthttp.Transport
	logger    = zap.NewExample(zap.IncreaseLevel(zap.ErrorLevel))
	urls      = map[uint64]string{} // the peer URLs from --cluster

	mu                   sync.Mutex            // guards store, which only readyLoop changes
	store                = map[string]string{} // the state machine
	applied, snapshotted uint64                // the index of the store, and that of the last snapshot
	confState            raftpb.ConfState      // the members at index applied
)

type put struct{ Key, Val string } // its gob is the data of a normal entry
type receiver struct{}             // gets the messages of other members, and the reports of the transport

// readyLoop gives raft its ticks, and does what each Ready asks for. The order matters:
//   - Save a snapshot before the HardState, whose commit index can be beyond the end of the old log.
//   - Sync after a snapshot. Save only buffers a HardState in which only the commit index is new, and a restart
//     ignores a snapshot above the saved commit index.
//   - Apply the snapshot before the entries, because it replaces the whole log and the whole store.
//   - Save before Send. A vote or an acknowledgement promises that its data survives a crash.
//   - Save before apply. The only voter of a cluster commits entries in the Ready that saves them.
//   - Append before maybeSnapshot, which reads the term of the last applied entry from storage.
//   - Advance last. From then on, raft reads these entries from storage, and counts the committed ones as applied.
func readyLoop(ctx context.Context, ticker *time.Ticker) {
	for ctx.Err() == nil {
		select {
		case <-ticker.C:
			node.Tick()
		case rd := <-node.Ready():
			saveSnapshot(rd.Snapshot)
			must(wal.Save(rd.HardState, rd.Entries))
			if !raft.IsEmptySnap(rd.Snapshot) {
				must(wal.Sync())
			}
			applySnapshot(rd.Snapshot)
			setHardState(rd.HardState)
			must(storage.Append(rd.Entries))
			transport.Send(refresh(rd.Messages))
			apply(rd.CommittedEntries)
			maybeSnapshot()
			node.Advance()
		}
	}
}

// saveSnapshot writes the file before the WAL's record. A restart ignores a file without a record.
func saveSnapshot(s raftpb.Snapshot) {
	if !raft.IsEmptySnap(s) {
		must(snapshots.SaveSnap(s))
		at := s.Metadata
		must(wal.SaveSnapshot(walpb.Snapshot{Index: at.Index, Term: at.Term, ConfState: &at.ConfState}))
	}
}

// applySnapshot replaces the log and the store by the leader's snapshot.
func applySnapshot(s raftpb.Snapshot) {
	if !raft.IsEmptySnap(s) {
		must(storage.ApplySnapshot(s))
		loadStore(s)
	}
}

// setHardState keeps storage complete. raft reads the HardState there only when it starts.
func setHardState(hs raftpb.HardState) {
	if !raft.IsEmptyHardState(hs) {
		must(storage.SetHardState(hs))
	}
}

// refresh puts the present state into each MsgSnap. A member ignores a snapshot from before it has joined.
func refresh(messages []raftpb.Message) []raftpb.Message {
	for i, m := range messages {
		if m.Type == raftpb.MsgSnap {
			at := raftpb.SnapshotMetadata{Index: applied, Term: get(storage.Term(applied)), ConfState: confState}
			messages[i].Snapshot = raftpb.Snapshot{Metadata: at, Data: get(json.Marshal(store))}
		}
	}
	return messages
}

// apply gives committed entries to the store, and changes of the members back to raft.
func apply(entries []raftpb.Entry) {
	mu.Lock()
	defer mu.Unlock()
	for _, e := range entries {
		switch e.Type {
		case raftpb.EntryNormal: // all nodes skip an entry without a put, such as a new leader's empty one
			var p put
			if gob.NewDecoder(bytes.NewReader(e.Data)).Decode(&p) == nil {
				store[p.Key] = p.Val
			}
		case raftpb.EntryConfChange:
			var cc raftpb.ConfChange
			must(cc.Unmarshal(e.Data))
			changeMembers(cc.AsV2())
		case raftpb.EntryConfChangeV2:
			var cc raftpb.ConfChangeV2
			must(cc.Unmarshal(e.Data))
			changeMembers(cc)
		}
		applied = e.Index
	}
}

// changeMembers applies a committed change. The Context of a change that adds a member is its URL.
func changeMembers(cc raftpb.ConfChangeV2) {
	voters := slices.Clone(confState.Voters)
	for _, c := range cc.Changes {
		voters = slices.DeleteFunc(voters, func(v uint64) bool { return v == c.NodeID })
		if c.Type == raftpb.ConfChangeAddNode {
			voters = append(voters, c.NodeID)
		}
		if len(cc.Context) > 0 && urlOf(c.NodeID) == "" {
			setURL(c.NodeID, string(cc.Context))
		}
	}
	if len(voters) > 0 { // else raft would panic
		setMembers(*node.ApplyConfChange(cc))
	}
}

// maybeSnapshot saves the store after many entries. The log keeps those since the snapshot before: slow followers
// need them, and until Advance raft can still read the entries of this Ready.
func maybeSnapshot() {
	if applied-snapshotted > *snapEvery {
		saveSnapshot(get(storage.CreateSnapshot(applied, &confState, get(json.Marshal(store)))))
		_ = storage.Compact(snapshotted) // its only error says that the entries are gone already
		snapshotted = applied
	}
}

// start reads the node's files, and starts raft, which returns the committed entries after the snapshot again.
func start(peers []raft.Peer) {
	if !etcdwal.Exist("wal") {
		must(get(etcdwal.Create(logger, "wal", nil)).Close())
	}
	etcdwal.Repair(logger, "wal") // cuts off a record that a crash has torn; the next call reports other damage
	s, err := snapshots.LoadNewestAvailable(get(etcdwal.ValidSnapshotEntries(logger, "wal")))
	if err == snap.ErrNoSnapshot {
		s = &raftpb.Snapshot{Data: []byte("{}")}
	} else {
		must(err)
		must(storage.ApplySnapshot(*s))
	}
	at := walpb.Snapshot{Index: s.Metadata.Index, Term: s.Metadata.Term}
	wal = get(etcdwal.Open(logger, "wal", at))
	_, hs, entries, err := wal.ReadAll()
	must(err)
	if len(entries) > 0 && entries[0].Term < at.Term {
		entries = nil // the WAL still has the end of a log that the leader's snapshot has replaced
	}
	setHardState(hs)
	must(storage.Append(entries))
	c := &raft.Config{ID: *id, Storage: storage, ElectionTick: 10, HeartbeatTick: 1,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256}
	if raft.IsEmptyHardState(hs) && !*join {
		node = raft.StartNode(c, peers)
	} else {
		node = raft.RestartNode(c)
	}
	loadStore(*s)
}

func loadStore(s raftpb.Snapshot) {
	mu.Lock()
	defer mu.Unlock()
	clear(store)
	must(json.Unmarshal(s.Data, &store))
	applied, snapshotted = s.Metadata.Index, s.Metadata.Index
	setMembers(s.Metadata.ConfState)
}

// setMembers notes a new configuration, connects its members, and disconnects those that have left.
func setMembers(now raftpb.ConfState) {
	members := slices.Concat(now.Voters, now.Learners, now.VotersOutgoing)
	for _, m := range slices.Concat(members, confState.Voters, confState.Learners, confState.VotersOutgoing) {
		if !slices.Contains(members, m) {
			setURL(m, "removed")
		}
		connect(m)
	}
	confState = now
}

func connect(member uint64) {
	switch url := urlOf(member); {
	case url == "":
		log.Printf("the URL of member %d is not known; restart this node with that URL in --cluster", member)
	case url != "removed" && member != *id:
		transport.AddPeer(types.ID(member), []string{url})
	case transport.Get(types.ID(member)) != nil:
		transport.RemovePeer(types.ID(member))
	}
}

// setURL saves the URL of a new member, or "removed" for one that has left for ever. A snapshot has neither.
func setURL(member uint64, url string) {
	f := get(os.Create(fmt.Sprint("url-", member)))
	get(f.WriteString(url))
	must(cmp.Or(f.Sync(), f.Close()))
}

func urlOf(member uint64) string {
	saved, _ := os.ReadFile(fmt.Sprint("url-", member)) // most members have no file
	return cmp.Or(string(saved), urls[member])
}

func (receiver) Process(ctx context.Context, m raftpb.Message) error {
	_ = node.Step(ctx, m)
	return nil // Step fails only during a stop, and rafthttp would print a panic for that
}
func (receiver) ReportUnreachable(to uint64)                     { node.ReportUnreachable(to) }
func (receiver) ReportSnapshot(to uint64, s raft.SnapshotStatus) { node.ReportSnapshot(to, s) }
func (receiver) IsIDRemoved(member uint64) bool                  { return urlOf(member) == "removed" }

// serve answers a client. A proposal waits for a leader. 204 means that raft has it, not that it is committed.
func serve(w http.ResponseWriter, r *http.Request) {
	ctx, key := r.Context(), r.RequestURI
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 1<<20))
	member, _ := strconv.ParseUint(key[1:], 10, 64)
	_, badURL := types.NewURLs([]string{string(body)})
	mu.Lock()
	value, found := store[key]
	mu.Unlock()
	switch {
	case r.Method == "GET" && found:
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		fmt.Fprint(w, value)
	case r.Method == "GET":
		http.NotFound(w, r)
	case r.Method == "PUT" && err == nil && utf8.ValidString(key) && utf8.Valid(body): // a snapshot is JSON
		var data bytes.Buffer
		must(gob.NewEncoder(&data).Encode(put{key, string(body)}))
		answer(w, node.Propose(ctx, data.Bytes()))
	case r.Method == "POST" && member != 0 && badURL == nil && urlOf(member) != "removed":
		cc := raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: member, Context: body}
		answer(w, node.ProposeConfChange(ctx, cc))
	case r.Method == "DELETE" && member != 0:
		cc := raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: member}
		answer(w, node.ProposeConfChange(ctx, cc))
	default:
		http.Error(w, "use GET /KEY, PUT /KEY with a text, POST /NEW-ID with a URL, or DELETE /ID", http.StatusBadRequest)
	}
}

func answer(w http.ResponseWriter, err error) {
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

func main() {
	flag.Parse()
	var peers []raft.Peer
	for i, url := range strings.Split(*cluster, ",") {
		peers = append(peers, raft.Peer{ID: uint64(i + 1)})
		urls[uint64(i+1)] = url
	}
	if _, err := types.NewURLs(strings.Split(*cluster, ",")); err != nil || urls[*id] == "" {
		log.Fatalf("--cluster needs a URL such as http://127.0.0.1:9021 for each member, also for member %d", *id)
	}
	own := types.MustNewURLs([]string{urls[*id]})
	peerPort := get(net.Listen("tcp", own[0].Host))
	clientPort := get(net.Listen("tcp", net.JoinHostPort(own[0].Hostname(), *port)))
	dir := fmt.Sprint("node-", *id)
	log.SetPrefix(dir + " ")
	must(os.MkdirAll(dir+"/snap", 0o700))
	must(os.Chdir(dir))
	defer get(fileutil.TryLockFile("lock", os.O_CREATE|os.O_WRONLY, 0o600)).Close()
	transport = &rafthttp.Transport{ID: types.ID(*id), URLs: own, ClusterID: 0x1000, Raft: receiver{},
		ServerStats: v2stats.NewServerStats("", ""), LeaderStats: v2stats.NewLeaderStats(logger, ""),
		Logger: logger, ErrorC: make(chan error, 1)}
	must(transport.Start())
	start(peers)
	for member := range urls {
		connect(member)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	go func() { log.Print(<-transport.ErrorC); stop() }() // the others say that this member was removed
	go func() { must(http.Serve(peerPort, transport.Handler())) }()
	go func() { must(http.Serve(clientPort, http.HandlerFunc(serve))) }()
	readyLoop(ctx, time.NewTicker(100*time.Millisecond))
	node.Stop()
	transport.Stop()
	must(wal.Close())
}

// must ends the process after an error. A node that cannot save or apply must not answer any more.
func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func get[T any](value T, err error) T {
	must(err)
	return value
}
