// This program is a node on raft 3.6 for the tests of package debug. calls.go lets it report what its libraries do. The
// words in the file of --variant change its behaviour, so that one build stands for many programs.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v2stats"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
)

// electionTicks is so high that only a call of Campaign starts an election.
const electionTicks = 5000

var (
	id      = flag.Uint64("id", 1, "the ID of this member")
	cluster = flag.String("cluster", "", "the peer URLs")
	port    = flag.String("port", "", "the port for clients")
	join    = flag.Bool("join", false, "join a cluster")
	variant = flag.String("variant", os.DevNull, "a file with words")

	words     []string
	urls      []string
	node      raft.Node
	storage   = raft.NewMemoryStorage()
	disk      *wal.WAL
	transport *rafthttp.Transport
	toPropose = make(chan []byte)

	requests, applied atomic.Uint64
	members           atomic.Pointer[raftpb.ConfState]
	// store has the values, results the status for each applied put, and readIndexes the index of each confirmed read.
	store, results, readIndexes sync.Map
)

// is reports whether the variant has a word, for all nodes or for this one: "skip", or "skip-2".
func is(word string) bool {
	return slices.Contains(words, word) || slices.Contains(words, fmt.Sprint(word, "-", *id))
}

func readyLoop() {
	ticker := time.NewTicker(100 * time.Millisecond)
	for {
		select {
		case <-ticker.C:
			node.Tick()
		case data := <-toPropose:
			_ = node.Propose(context.Background(), data)
		case rd := <-node.Ready():
			must(disk.Save(rd.HardState, rd.Entries))
			must(storage.Append(rd.Entries))
			transport.Send(rd.Messages)
			apply(rd)
			node.Advance()
		}
	}
}

type put struct{ ID, Key, Value string }

func apply(rd raft.Ready) {
	for _, e := range rd.CommittedEntries {
		var p put
		if e.Type == raftpb.EntryConfChange {
			var cc raftpb.ConfChange
			must(cc.Unmarshal(e.Data))
			changeMembers(cc)
		} else if json.Unmarshal(e.Data, &p) == nil {
			results.Store(p.ID, applyPut(p))
		}
		applied.Store(e.Index)
	}
	for _, state := range rd.ReadStates {
		readIndexes.Store(string(state.RequestCtx), state.Index)
	}
	if is("propose-in-statement") && rd.SoftState != nil && rd.RaftState == raft.StateCandidate {
		_ = node.Propose(context.Background(), nil)
	}
	if is("stop-in-statement") && rd.SoftState != nil && rd.RaftState == raft.StateLeader {
		node.Stop()
	}
}

func applyPut(p put) (status int) {
	switch p.Value {
	case "conflict":
		return http.StatusConflict
	case "incr":
		old, _ := store.Load(p.Key)
		n, _ := strconv.Atoi(fmt.Sprint(old))
		p.Value = strconv.Itoa(n + 1)
	}
	if is("lower-case") {
		p.Key = strings.ToLower(p.Key)
	}
	store.Store(p.Key, p.Value)
	return http.StatusNoContent
}

func changeMembers(cc raftpb.ConfChange) {
	isRemoval := cc.Type == raftpb.ConfChangeRemoveNode
	switch {
	case is("skip-all"), isRemoval && is("skip"):
		return
	case is("cancel-all"), isRemoval && is("cancel"):
		cc.NodeID = 0
	}
	members.Store(node.ApplyConfChange(cc))
	switch {
	case isRemoval && cc.NodeID != 0 && cc.NodeID != *id:
		transport.RemovePeer(types.ID(cc.NodeID))
	case len(cc.Context) > 0 && cc.NodeID != *id && !is("no-add-peer"):
		transport.AddPeer(types.ID(cc.NodeID), []string{string(cc.Context)})
	}
}

func newRequestID() string { return fmt.Sprint(*id, "-", requests.Add(1)) }

// until waits for a condition for 20 seconds.
func until(holds func() bool) bool {
	for range 1000 {
		if holds() {
			return true
		}
		time.Sleep(20 * time.Millisecond)
	}
	return false
}

func has(m *sync.Map, key string) func() bool {
	return func() bool { _, found := m.Load(key); return found }
}

// servePut answers after the commit.
func servePut(w http.ResponseWriter, r *http.Request) {
	p := put{newRequestID(), r.PathValue("key"), string(get(io.ReadAll(r.Body)))}
	if r.Header.Get("Content-Type") == "application/json" {
		p.Value = "some JSON"
	}
	if is("propose-in-loop") {
		toPropose <- get(json.Marshal(p))
	} else if err := node.Propose(r.Context(), get(json.Marshal(p))); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	status := any(http.StatusGatewayTimeout)
	if until(has(&results, p.ID)) {
		status, _ = results.Load(p.ID)
	}
	w.WriteHeader(status.(int))
}

// serveRead is linearizable, unless the variant is stale.
func serveRead(w http.ResponseWriter, r *http.Request) {
	token := newRequestID()
	if is("one-token") {
		token = "token"
	}
	isApplied := func() bool {
		if is("ask-again") {
			_ = node.ReadIndex(r.Context(), []byte(token))
		}
		index, found := readIndexes.Load(token)
		return found && index.(uint64) <= applied.Load()
	}
	if !is("stale") && (node.ReadIndex(r.Context(), []byte(token)) != nil || !until(isApplied)) {
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	value, found := store.Load(r.PathValue("key"))
	switch {
	case is("panic"):
		panic("in a handler")
	case found && is("line-end"):
		fmt.Fprintln(w, value)
	case found:
		fmt.Fprint(w, value)
	case is("zero"):
		fmt.Fprint(w, 0)
	default:
		w.WriteHeader(http.StatusNotFound)
	}
}

func serveChange(w http.ResponseWriter, r *http.Request) {
	cc := raftpb.ConfChange{NodeID: get(strconv.ParseUint(r.PathValue("id"), 10, 64)), Context: get(io.ReadAll(r.Body))}
	if r.Method == "DELETE" {
		cc.Type = raftpb.ConfChangeRemoveNode
	}
	must(node.ProposeConfChange(r.Context(), cc))
}

type receiver struct{}

func (receiver) Process(ctx context.Context, m raftpb.Message) error {
	if !receivePing(m) {
		_ = node.Step(ctx, m)
	}
	return nil
}
func (receiver) IsIDRemoved(uint64) bool                         { return false }
func (receiver) ReportUnreachable(to uint64)                     { node.ReportUnreachable(to) }
func (receiver) ReportSnapshot(to uint64, s raft.SnapshotStatus) { node.ReportSnapshot(to, s) }

func main() {
	flag.Parse()
	words, urls = strings.Fields(string(get(os.ReadFile(*variant)))), strings.Split(*cluster, ",")
	logger := zap.NewNop()
	disk = get(wal.Create(logger, "wal", nil))
	transport = &rafthttp.Transport{
		ID: types.ID(*id), ClusterID: 0x10, Raft: receiver{}, Logger: logger, ErrorC: make(chan error, 1),
		ServerStats: v2stats.NewServerStats("", ""), LeaderStats: v2stats.NewLeaderStats(logger, ""),
	}
	if is("other-cluster") {
		transport.ClusterID++
	}
	startError = transport.Start()
	var peers []raft.Peer
	for i := range urls {
		peers = append(peers, raft.Peer{ID: uint64(i + 1)})
	}
	c := &raft.Config{ID: *id, Storage: storage, ElectionTick: electionTicks, HeartbeatTick: 1, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256}
	if is("short-timeout") {
		c.ElectionTick = 10
	}
	if *join {
		node = raft.RestartNode(c)
	} else {
		node = raft.StartNode(c, peers)
	}
	addPeers()
	peerPort := get(net.Listen("tcp", strings.TrimPrefix(urls[*id-1], "http://")))
	if !is("no-handler") {
		go func() {
			if is("late-handler") {
				time.Sleep(100 * time.Millisecond)
			}
			must(http.Serve(peerPort, transport.Handler()))
		}()
	}
	if is("stop") {
		node.Stop()
	}
	http.HandleFunc("PUT /kv/{key}", servePut)
	http.HandleFunc("GET /kv/{key}", serveRead)
	http.HandleFunc("GET /{call}", serveCall)
	http.HandleFunc("POST /{id}", serveChange)
	http.HandleFunc("DELETE /{id}", serveChange)
	clientPort := get(net.Listen("tcp", "127.0.0.1:"+*port))
	go func() { must(http.Serve(clientPort, nil)) }()
	readyLoop()
}

func addPeers() {
	for i, url := range urls {
		if uint64(i+1) != *id {
			transport.AddPeer(types.ID(i+1), []string{url})
		}
	}
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func get[T any](value T, err error) T {
	must(err)
	return value
}
