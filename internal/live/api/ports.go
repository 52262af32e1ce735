package api

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"runtime/debug"
	"slices"
	"strconv"
	"sync"
	"time"

	"raftviz/cluster/endpoint"
	"raftviz/cluster/view"
	"raftviz/internal/live"
)

const (
	// scanTime is the time between two checks for new nodes.
	scanTime = 200 * time.Millisecond
	// drainTime is the maximum time that Close waits for running requests.
	drainTime = time.Second
	// stallTime is the time after which the connection of a client that reads nothing is closed.
	stallTime = time.Minute
)

// Ports serves the nodes of a process. Each node has its own port. Ports is safe for concurrent use.
type Ports struct {
	host      string
	port      func(view.NodeID) int
	errors    *log.Logger
	stallTime time.Duration // the constant, unless a test has changed it

	// ctx ends all requests and the search for new nodes. Close cancels it.
	ctx     context.Context
	cancel  context.CancelFunc
	running sync.WaitGroup

	mu        sync.Mutex
	listeners map[view.NodeID]net.Listener
	// closed has the addresses of the ports that serve closed. They open there again.
	closed  map[view.NodeID]string
	servers map[view.NodeID]*http.Server
	// failed has the nodes whose port could not be opened. The error is logged once for each.
	failed map[view.NodeID]bool
}

// Listen opens a port for each of the nodes. port returns the port of a node, 0 for any free one. If a
// port cannot be opened, Listen closes the others and returns an error of one line. No request is
// answered until Serve.
func Listen(host string, port func(view.NodeID) int, ids ...view.NodeID) (*Ports, error) {
	p := &Ports{
		host: host, port: port, stallTime: stallTime,
		listeners: map[view.NodeID]net.Listener{}, closed: map[view.NodeID]string{}, servers: map[view.NodeID]*http.Server{}, failed: map[view.NodeID]bool{},
	}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	for _, id := range ids {
		if err := p.open(id); err != nil {
			return nil, errors.Join(err, p.Close())
		}
	}
	return p, nil
}

func (p *Ports) open(id view.NodeID) error {
	l, err := live.ListenAt(id, cmp.Or(p.closed[id], net.JoinHostPort(p.host, strconv.Itoa(p.port(id)))))
	if err == nil {
		p.listeners[id] = l
	}
	return err
}

// Serve starts to serve the members, even those that are down. Until Close, it calls the function
// members regularly. It starts to serve new members, and closes the ports of those that the function
// does not return any more. errors is the log for ports that cannot be
// opened and for handlers that panic. If errors is nil, nothing is logged.
func (p *Ports) Serve(members func() []endpoint.Member, errors *log.Logger) {
	p.errors = errors
	p.update(members())
	p.running.Go(func() {
		for range endpoint.Every(p.ctx, scanTime) {
			p.update(members())
		}
	})
}

// update closes the ports of nodes that are not in members, and serves the members that have no server yet.
func (p *Ports) update(members []endpoint.Member) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id, server := range p.servers {
		if p.ctx.Err() == nil && !slices.ContainsFunc(members, func(m endpoint.Member) bool { return m.ID() == id }) {
			p.closed[id] = p.listeners[id].Addr().String()
			_ = server.Close() // also closes the listener
			delete(p.servers, id)
			delete(p.listeners, id)
		}
	}
	for _, m := range members {
		if p.ctx.Err() == nil && p.servers[m.ID()] == nil {
			p.serve(m)
		}
	}
}

func (p *Ports) serve(m endpoint.Member) {
	id := m.ID()
	if p.listeners[id] == nil {
		if err := p.open(id); err != nil {
			if p.errors != nil && !p.failed[id] {
				p.errors.Print(err)
			}
			p.failed[id] = true
			return
		}
	}
	server, listener := newServer(p.ctx, NewHandler(m), p.errors), live.Timely{Listener: p.listeners[id], WriteTime: p.stallTime}
	p.servers[id] = server
	p.running.Go(func() { _ = server.Serve(listener) }) // its error says that it was closed
}

// Address returns the address of a node's port, like 127.0.0.1:12380. It returns "" if there is none.
func (p *Ports) Address(id view.NodeID) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if l := p.listeners[id]; l != nil {
		return l.Addr().String()
	}
	return ""
}

// Close ends all requests, and closes the connections and the ports. Call it before the cluster
// closes. A second call does nothing.
func (p *Ports) Close() error {
	p.mu.Lock()
	p.cancel() // update adds no server from now on
	p.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), drainTime)
	defer cancel()
	var all []error
	for _, s := range p.servers {
		if s.Shutdown(ctx) != nil { // a client does not read its answer
			all = append(all, s.Close())
		}
	}
	for _, l := range p.listeners {
		if err := l.Close(); !errors.Is(err, net.ErrClosed) {
			all = append(all, err)
		}
	}
	p.running.Wait()
	return errors.Join(all...)
}

// These limits keep clients from holding connections open.
const (
	headerTime = 5 * time.Second
	readTime   = 30 * time.Second
	idleTime   = 2 * time.Minute
	// maxHeaderBytes lets a URI that is far too long reach the handler, which names its limit. Beyond it, Go answers 431.
	maxHeaderBytes = maxBodyBytes
)

// newServer returns a server with limits, because anybody can reach the port. When ctx ends, all
// requests end. errors is the server's log, nil for none. The server's listener must be a live.Timely,
// which closes the connections of clients that read nothing.
func newServer(ctx context.Context, h http.Handler, errors *log.Logger) *http.Server {
	if errors == nil {
		errors = log.New(io.Discard, "", 0)
	}
	return &http.Server{
		Handler:           recoverPanics(errors, live.RefuseOtherSites(h, nil)),
		BaseContext:       func(net.Listener) context.Context { return ctx },
		ReadHeaderTimeout: headerTime,
		ReadTimeout:       readTime,
		IdleTimeout:       idleTime,
		MaxHeaderBytes:    maxHeaderBytes,
		ErrorLog:          errors,
	}
}

// recoverPanics returns a handler that answers with status 500, and logs the panic, if h panics.
func recoverPanics(to *log.Logger, h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			failure := recover()
			if err, ok := failure.(error); ok && errors.Is(err, http.ErrAbortHandler) {
				panic(http.ErrAbortHandler)
			}
			if failure != nil {
				to.Printf("a bug: %s %q panics: %v\n%s", r.Method, r.RequestURI, failure, debug.Stack())
				http.Error(w, "a bug in raftviz: the request's handler panicked", http.StatusInternalServerError)
			}
		}()
		h.ServeHTTP(w, r)
	})
}
