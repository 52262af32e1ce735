// This program is one node of a replicated key-value store on etcd's raft. Its flags, entries and requests are
// those of etcd's raftexample. Begin to read at readyLoop.
//
// A real service would add: an answer to a put only after its commit, request IDs against repeated puts, reads
// through ReadIndex, PreVote and CheckQuorum, TLS and passwords, streamed snapshots, and the removal of old files.
package main

import (
	"bytes"
	"context"
	"encoding/gob"
	"encoding/json"
	"errors"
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
	cluster   = flag.String("cluster", "http://127.0.0.1:9021", "the peer URLs of the members 1, 2, …, with commas between them")
	join      = flag.Bool("join", false, "join a cluster that runs already")
	listen    = flag.String("listen", "127.0.0.1", "the address for clients")
	port      = flag.String("port", "9121", "the port for clients")
	snapEvery = flag.Uint64("snapshot", 10000, "take a snapshot after more than this number of entries")
)

// A process has one node, so its parts are package variables.
var (
	node      raft.Node
	storage   = raft.NewMemoryStorage() // raft reads its log here
	wal       *etcdwal.WAL              // the same log on disk
	snapshots *snap.Snapshotter
	transport *rafthttp.Transport
	dir       string // has all files of the node
	stop      context.CancelCauseFunc
	logger    = zap.NewExample(zap.IncreaseLevel(zap.ErrorLevel))

	applied, snapshotted uint64           // the index of the store, and that of the last snapshot
	confState            raftpb.ConfState // the members at index applied

	mu    sync.Mutex            // guards both maps; only readyLoop changes them
	store = map[string]string{} // the state machine
	urls  = map[uint64]string{} // the peer URL of each member, "" after its removal
)

// put is the data of a normal entry, as a gob.
type put struct{ Key, Val string }

// readyLoop gives raft its ticks, and does what each Ready asks for. The order matters:
//
//   - Save a snapshot before the HardState. Its commit index would point behind the end of the old log.
//   - Sync after a snapshot. Save only buffers a HardState in which only the commit index is new, and a restart
//     ignores a snapshot above the saved commit index.
//   - Apply the snapshot before the entries, because they follow it.
//   - Save before Send. A vote or an acknowledgement promises that its data survives a crash.
//   - Save before apply. The only voter of a cluster commits entries in the Ready that saves them.
//   - Take a snapshot after apply, so that the store has all entries up to the snapshot's index.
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
		must(wal.SaveSnapshot(walpb.Snapshot{Index: s.Metadata.Index, Term: s.Metadata.Term, ConfState: &s.Metadata.ConfState}))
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
	for _, e := range entries {
		switch {
		case e.Type == raftpb.EntryConfChange:
			var cc raftpb.ConfChange
			must(cc.Unmarshal(e.Data))
			changeMembers(cc.AsV2())
		case e.Type == raftpb.EntryConfChangeV2:
			var cc raftpb.ConfChangeV2
			must(cc.Unmarshal(e.Data))
			changeMembers(cc)
		case len(e.Data) > 0: // a new leader appends an empty entry
			var p put
			must(gob.NewDecoder(bytes.NewReader(e.Data)).Decode(&p))
			mu.Lock()
			store[p.Key] = p.Val
			mu.Unlock()
		}
		applied = e.Index
	}
}

// changeMembers applies a committed change. A change that adds a member has its URL.
func changeMembers(cc raftpb.ConfChangeV2) {
	for _, c := range cc.Changes {
		if c.Type == raftpb.ConfChangeRemoveNode && len(cc.Changes) == 1 && slices.Equal(confState.Voters, []uint64{c.NodeID}) {
			return // raft would panic, because no voter is left
		}
		if _, err := types.NewURLs([]string{string(cc.Context)}); err == nil {
			setURL(c.NodeID, string(cc.Context))
		}
	}
	setMembers(*node.ApplyConfChange(cc))
}

// maybeSnapshot saves the store after many entries. The log keeps those since the snapshot before: slow followers
// need them, and until Advance raft can still read the entries of this Ready.
func maybeSnapshot() {
	if applied-snapshotted > *snapEvery {
		saveSnapshot(get(storage.CreateSnapshot(applied, &confState, get(json.Marshal(store)))))
		if err := storage.Compact(snapshotted); !errors.Is(err, raft.ErrCompacted) {
			must(err)
		}
		snapshotted = applied
	}
}

// start reads the node's files, and starts raft. It then returns the committed entries after the snapshot again.
func start(peers []raft.Peer) {
	if !etcdwal.Exist(dir + "/wal") {
		must(get(etcdwal.Create(logger, dir+"/wal", nil)).Close())
	}
	etcdwal.Repair(logger, dir+"/wal") // cuts off a record that a crash has torn; ReadAll reports other damage
	s, err := snapshots.LoadNewestAvailable(get(etcdwal.ValidSnapshotEntries(logger, dir+"/wal")))
	if errors.Is(err, snap.ErrNoSnapshot) {
		s, err = &raftpb.Snapshot{}, nil
	}
	must(err)
	wal = get(etcdwal.Open(logger, dir+"/wal", walpb.Snapshot{Index: s.Metadata.Index, Term: s.Metadata.Term}))
	_, hs, entries, err := wal.ReadAll()
	must(err)
	if !raft.IsEmptySnap(*s) {
		must(storage.ApplySnapshot(*s))
	}
	setHardState(hs)
	must(storage.Append(entries))
	c := &raft.Config{ID: *id, ElectionTick: 10, HeartbeatTick: 1, Storage: storage,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256, MaxUncommittedEntriesSize: 1 << 30}
	if isNew := get(storage.LastIndex()) == 0; isNew && !*join {
		node = raft.StartNode(c, peers)
	} else {
		node = raft.RestartNode(c)
	}
	if !raft.IsEmptySnap(*s) {
		loadStore(*s)
	}
}

// loadStore replaces the store and the members by those of a snapshot.
func loadStore(s raftpb.Snapshot) {
	mu.Lock()
	clear(store)
	must(json.Unmarshal(s.Data, &store))
	mu.Unlock()
	applied, snapshotted = s.Metadata.Index, s.Metadata.Index
	setMembers(s.Metadata.ConfState)
}

// setMembers notes a new configuration, and disconnects the members that have left.
func setMembers(now raftpb.ConfState) {
	members := slices.Concat(now.Voters, now.Learners, now.VotersOutgoing)
	for _, old := range slices.Concat(confState.Voters, confState.Learners, confState.VotersOutgoing) {
		if !slices.Contains(members, old) {
			setURL(old, "")
		}
	}
	confState = now
}

// setURL saves the URL of a member, because a snapshot has none, and connects or disconnects it.
func setURL(member uint64, url string) {
	mu.Lock()
	urls[member] = url
	mu.Unlock()
	f := get(os.Create(dir + "/urls.new"))
	must(errors.Join(json.NewEncoder(f).Encode(urls), f.Sync(), f.Close()))
	must(os.Rename(f.Name(), dir+"/urls.json"))
	switch {
	case member == *id && url == "": // a removed leader must first tell the others about the commit
		time.AfterFunc(time.Second, func() { stop(errors.New("this member was removed")) })
	case member != *id && url != "":
		transport.AddPeer(types.ID(member), []string{url})
	case transport.Get(types.ID(member)) != nil:
		transport.RemovePeer(types.ID(member))
	}
}

// receiver gets the messages of other members and the reports of the transport.
type receiver struct{}

func (receiver) Process(ctx context.Context, m raftpb.Message) error {
	return node.Step(ctx, m)
}
func (receiver) ReportUnreachable(to uint64)                     { node.ReportUnreachable(to) }
func (receiver) ReportSnapshot(to uint64, s raft.SnapshotStatus) { node.ReportSnapshot(to, s) }
func (receiver) IsIDRemoved(member uint64) bool {
	url, known := lookUp(urls, member)
	return known && url == ""
}

// serve answers a client. 204 means that raft has got the proposal, and not that it is committed.
func serve(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), 5*time.Second) // without a leader, a proposal waits
	defer cancel()
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 1<<20))
	member, _ := strconv.ParseUint(strings.TrimPrefix(r.RequestURI, "/"), 10, 16)
	_, badURL := types.NewURLs([]string{string(body)})
	switch value, found := lookUp(store, r.RequestURI); {
	case r.Method == http.MethodGet && found:
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		fmt.Fprint(w, value)
	case r.Method == http.MethodGet:
		http.NotFound(w, r)
	case r.Method == http.MethodPut && err == nil && utf8.ValidString(r.RequestURI+string(body)): // a snapshot is JSON
		var data bytes.Buffer
		must(gob.NewEncoder(&data).Encode(put{r.RequestURI, string(body)}))
		answer(w, node.Propose(ctx, data.Bytes()))
	case r.Method == http.MethodPost && member != 0 && badURL == nil:
		cc := raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: member, Context: body}
		answer(w, node.ProposeConfChange(ctx, cc))
	case r.Method == http.MethodDelete && member != 0:
		cc := raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: member}
		answer(w, node.ProposeConfChange(ctx, cc))
	default:
		http.Error(w, "allowed are GET /KEY, PUT /KEY with a text, POST /ID with a peer URL, and DELETE /ID", http.StatusBadRequest)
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
		peers, urls[uint64(i+1)] = append(peers, raft.Peer{ID: uint64(i + 1)}), get(types.NewURLs([]string{url})).String()
	}
	if urls[*id] == "" {
		log.Fatalf("--cluster has no URL for member %d", *id)
	}
	own := get(types.NewURLs([]string{urls[*id]}))
	forPeers, forClients := get(net.Listen("tcp", own[0].Host)), get(net.Listen("tcp", net.JoinHostPort(*listen, *port)))
	dir = fmt.Sprint("node-", *id)
	must(os.MkdirAll(dir+"/snap", 0o700))
	snapshots = snap.New(logger, dir+"/snap")
	if saved, err := os.ReadFile(dir + "/urls.json"); !errors.Is(err, os.ErrNotExist) {
		must(errors.Join(err, json.Unmarshal(saved, &urls)))
	}
	ctx, _ := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	ctx, stop = context.WithCancelCause(ctx)
	transport = &rafthttp.Transport{Logger: logger, ID: types.ID(*id), URLs: own, ClusterID: 0x1000, Raft: receiver{},
		ServerStats: v2stats.NewServerStats("", ""), LeaderStats: v2stats.NewLeaderStats(logger, ""), ErrorC: make(chan error, 1)}
	must(transport.Start())
	start(peers)
	for member, url := range urls {
		setURL(member, url)
	}
	go func() { stop(<-transport.ErrorC) }()
	go func() { stop(http.Serve(forPeers, transport.Handler())) }()
	go func() { stop(http.Serve(forClients, http.HandlerFunc(serve))) }()
	readyLoop(ctx, time.NewTicker(100*time.Millisecond))
	log.Print("stopping: ", context.Cause(ctx))
	node.Stop()
	transport.Stop()
	must(wal.Close())
}

func lookUp[K comparable](m map[K]string, key K) (value string, found bool) {
	mu.Lock()
	defer mu.Unlock()
	value, found = m[key]
	return value, found
}

// must ends the process after an error. A node that cannot save or apply must not answer any more.
func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// get is must for a call that also returns a value.
func get[T any](value T, err error) T {
	must(err)
	return value
}
