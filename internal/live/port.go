package live

import (
	"cmp"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp"
	stats "go.etcd.io/etcd/server/v3/etcdserver/api/v2stats"
	"go.uber.org/zap"

	"raftviz/cluster/network"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// clusterID is the same as in raftexample.
const clusterID = 0x1000

// These limits protect the peer port, which accepts requests from anybody. A stream of rafthttp is a
// request that does not end, so there is no limit for the time of a request.
const (
	headerTime = 5 * time.Second
	// writeTime is etcd's rafthttp.ConnWriteTimeout.
	writeTime      = 5 * time.Second
	maxHeaderBytes = 16 << 10
	// inboxSize is the maximum number of messages that wait for the Lab. While the inbox is full,
	// rafthttp reads no further messages.
	inboxSize = 1024
	// maxMessageBytes is the largest size of a message. Snapshots are the largest ones.
	maxMessageBytes = 512 << 20
)

// promisedTime is the time after which a connected member counts as one that has acknowledged
// entries: see known.Promised.
const promisedTime = time.Second

// port is the peer port of a node: a listener and rafthttp's transport.
type port struct {
	cluster *Cluster
	id      view.NodeID
	// woken receives a value when the node has a new Ready or a new report.
	woken chan struct{}
	// reports has the reports of the transport that wait for the Lab. mu guards it.
	reports  []network.Report
	mu       sync.Mutex
	listener net.Listener
	// transport is nil while the node is down.
	transport *rafthttp.Transport
	// server is nil while the port is closed. Before the node is up, it answers only requests
	// for membersPath.
	server *http.Server
	// raft is the transport's handler, nil while the node is down.
	raft atomic.Pointer[http.Handler]
	// config is the last configuration that the node has applied since its start, nil for none.
	config *view.Config
	// gone is closed when the node goes down.
	gone chan struct{}
}

// serve starts the HTTP server of the port, unless it is running.
func (p *port) serve() {
	if p.server != nil {
		return
	}
	p.server = &http.Server{
		Handler:           RefuseOtherSites(p, p.cluster.members.hasHost),
		ReadHeaderTimeout: headerTime,
		MaxHeaderBytes:    maxHeaderBytes,
		ErrorLog:          log.New(io.Discard, "", 0),
	}
	go p.server.Serve(Timely{p.listener, writeTime})
}

// open starts the transport of a node that starts.
func (p *port) open() error {
	inbox := make(chan raftpb.Message, inboxSize) // has the messages of peers that wait for the Lab
	p.gone = make(chan struct{})
	transport := &rafthttp.Transport{
		Logger:      zap.NewNop(),
		ID:          types.ID(p.id),
		ClusterID:   clusterID,
		Raft:        &peer{port: p, inbox: inbox, gone: p.gone},
		ServerStats: stats.NewServerStats("", ""),
		LeaderStats: stats.NewLeaderStats(zap.NewNop(), types.ID(p.id).String()),
		ErrorC:      make(chan error, 1),
	}
	if err := transport.Start(); err != nil {
		return err
	}
	p.transport = transport
	h := transport.Handler()
	p.raft.Store(&h)
	p.serve()
	go p.deliver(inbox, transport.ErrorC, p.gone)
	return nil
}

// deliver gives messages to the Lab until the node is down. It gives all waiting messages to the Lab
// in one call, because each call locks the Lab.
func (p *port) deliver(inbox <-chan raftpb.Message, errs <-chan error, gone <-chan struct{}) {
	var batch []raftpb.Message
	for {
		select {
		case m := <-inbox:
			batch = append(batch[:0], m)
		case <-errs: // the peers refuse the node's messages, because it was removed from the cluster
			if p.cluster.waitForStart() {
				p.cluster.lab.Expelled(p.id)
			}
			continue
		case <-gone:
			return
		}
		for range len(inbox) {
			batch = append(batch, <-inbox)
		}
		// The Lab refuses invalid and late messages. No sender waits for the error.
		_ = p.cluster.receive(batch...)
		clear(batch)
	}
}

// close closes all connections and the listener, if the port is being served.
func (p *port) close() {
	if p.server == nil {
		return
	}
	if p.transport != nil {
		close(p.gone)
	}
	p.server.Close()
	p.listener.Close() // the goroutine of the server may not have called Serve yet
	if p.transport != nil {
		p.raft.Store(nil)
		p.transport.Stop()
	}
	p.transport, p.server, p.listener = nil, nil, nil
}

// ServeHTTP answers requests of members. It refuses etcd's snapshot format, which raftexample
// does not use. It ignores the peer URLs in the headers of a request.
func (p *port) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == membersPath || strings.HasPrefix(r.URL.Path, membersPath+"/") {
		p.cluster.members.serve(w, r)
		return
	}
	raft := p.raft.Load()
	switch {
	case r.URL.Path == rafthttp.RaftSnapshotPrefix:
		http.NotFound(w, r)
	case raft == nil:
		w.WriteHeader(http.StatusServiceUnavailable)
	default:
		if from, err := types.IDFromString(r.Header.Get("X-Server-From")); err == nil && r.Method == http.MethodGet {
			// Followers acknowledge entries only to the leader, so this node may not see the
			// acknowledgement. But a member that has been connected for promisedTime has
			// probably acknowledged entries.
			wait := cmp.Or(p.cluster.config.promisedTime, promisedTime)
			promised := time.AfterFunc(wait, func() { p.cluster.members.setPromised(uint64(from)) })
			defer promised.Stop()
		}
		r.Header.Del("X-PeerURLs")
		r.Body = http.MaxBytesReader(w, r.Body, maxMessageBytes)
		(*raft).ServeHTTP(w, r)
	}
}

// add connects the transport to a peer, unless it is connected already.
func (p *port) add(id view.NodeID, url string) {
	if id != p.id && url != "" {
		p.transport.AddPeer(types.ID(id), []string{url})
	}
}

// remove closes the connections to a peer.
func (p *port) remove(id view.NodeID) {
	if p.transport != nil && p.transport.Get(types.ID(id)) != nil {
		p.transport.RemovePeer(types.ID(id))
	}
}

// addressInUse is Windows's error for EADDRINUSE. No other system has an error with this number.
const addressInUse = syscall.Errno(10048)

// ListenAt listens for a member at host, which has the form HOST:PORT. The error is one line.
func ListenAt(id view.NodeID, host string) (net.Listener, error) {
	l, err := net.Listen("tcp", host)
	switch {
	case errors.Is(err, syscall.EADDRINUSE), errors.Is(err, addressInUse):
		return nil, say.Errorf("%v cannot listen at %s: address already in use; stop the program that uses this port, or give another one", id, host)
	case err != nil:
		return nil, say.Errorf("%v cannot listen at %s: %w; give an address of this machine", id, host, plain(err))
	}
	return l, nil
}

// plain returns the operating system's part of an error, without the operation and the address.
func plain(err error) error {
	if op, ok := errors.AsType[*net.OpError](err); ok {
		err = op.Err
	}
	text := err.Error()
	if _, after, ok := strings.Cut(text, ": "); ok {
		text = after
	}
	return errors.New(text)
}
