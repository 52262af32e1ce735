package api

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"raftviz/cluster/act"
	"raftviz/cluster/endpoint"
	"raftviz/cluster/realtime"
	"raftviz/cluster/record"
	"raftviz/cluster/view"
	"raftviz/internal/live/watch"
)

const (
	maxBodyBytes = 1 << 20
	maxURIBytes  = 4 << 10
	// maxRequests is the maximum number of requests that a port serves at the same time for each of
	// raftviz's own paths.
	maxRequests = 16
)

// methods are the methods of raftexample's API.
var methods = []string{http.MethodPut, http.MethodGet, http.MethodPost, http.MethodDelete}

// handler serves one member.
type handler struct {
	endpoint.Member
	// resources has the handlers of raftviz's own paths.
	resources map[string]http.Handler
}

// NewHandler returns the handler for raftexample's REST API of one member, and for raftviz's own paths.
func NewHandler(m endpoint.Member) http.Handler {
	h := &handler{Member: m}
	h.resources = map[string]http.Handler{
		"/_raftviz/view":    limit(http.HandlerFunc(h.view)),
		"/_raftviz/events":  limit(http.HandlerFunc(h.events)),
		"/_raftviz/members": limit(http.HandlerFunc(h.members)),
		"/metrics":          limit(newMetrics(m)),
	}
	// Other processes can only watch a live cluster.
	if lab := m.Record().Lab; lab.Live() != nil {
		h.resources[watch.Path] = limit(watch.Handler(lab))
	}
	return h
}

func (h *handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// A client can store a web page as a value. Browsers must show it as plain text.
	// The answer to a PUT has no content, unless it is from http.Error, which sets the same headers.
	if r.Method != http.MethodPut {
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		w.Header().Set("X-Content-Type-Options", "nosniff")
	}
	own := act.IsReservedURI(r.RequestURI)
	switch {
	case !slices.Contains(methods, r.Method):
		w.Header()["Allow"] = methods
		http.Error(w, "Method not allowed", http.StatusMethodNotAllowed)
		return
	case len(r.RequestURI) > maxURIBytes:
		http.Error(w, "the URI is longer than 4 KiB", http.StatusRequestURITooLong)
		return
	case own && r.Method != http.MethodGet:
		http.Error(w, "this path belongs to raftviz, and cannot be a key", http.StatusNotFound)
		return
	}
	text, err := body(w, r)
	if err != nil {
		h.refuse(w, r, err)
		return
	}
	switch resource := h.resources[r.URL.Path]; {
	case !own:
		if err := h.serveKey(w, r, text); err != nil {
			h.refuse(w, r, err)
		}
	case resource != nil:
		resource.ServeHTTP(w, r)
	default:
		http.Error(w, "this path does not exist; there are /_raftviz/view, /_raftviz/events, /_raftviz/members and /metrics", http.StatusNotFound)
	}
}

// body returns the body of a request. The handler reads the body for every method, so that the whole
// request must arrive before the server's read deadline. Then body removes the deadline. Otherwise it
// would end the request while it waits for its answer.
func body(w http.ResponseWriter, r *http.Request) (string, error) {
	data, err := readBody(w, r)
	switch {
	case err == nil:
		_ = http.NewResponseController(w).SetReadDeadline(time.Time{}) // the ResponseRecorders of tests return an error
	case !errors.As(err, new(*http.MaxBytesError)):
		err = &endpoint.Invalid{Reason: "Failed on " + r.Method}
	}
	return string(data), err
}

// smallBodyBytes is the size of the first buffer of io.ReadAll.
const smallBodyBytes = 512

// readBody reads at most maxBodyBytes. A small body gets a buffer of its own size, which saves a quarter of the memory
// that a small PUT allocates in its HTTP server.
func readBody(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	if r.ContentLength <= 0 || r.ContentLength > smallBodyBytes {
		return io.ReadAll(http.MaxBytesReader(w, r.Body, maxBodyBytes))
	}
	data := make([]byte, r.ContentLength)
	_, err := io.ReadFull(r.Body, data)
	return data, err
}

// refuse answers with the status and the text of an error, and with what the client can do.
func (h *handler) refuse(w http.ResponseWriter, r *http.Request, err error) {
	status, text := http.StatusServiceUnavailable, err.Error()
	switch {
	case errors.As(err, new(*http.MaxBytesError)):
		status, text = http.StatusRequestEntityTooLarge, "the body is larger than 1 MiB"
	case errors.As(err, new(*endpoint.Invalid)):
		status = http.StatusBadRequest
	case errors.Is(err, realtime.ErrPending), errors.Is(err, errLastVoter), errors.Is(err, errOtherURL):
		status = http.StatusConflict
	case errors.Is(err, context.Canceled):
		text = "the server is stopping"
	}
	canSucceedLater := status == http.StatusServiceUnavailable || errors.Is(err, realtime.ErrPending)
	if a, advises := h.Member.(adviser); advises && canSucceedLater && r.Context().Err() == nil {
		if advice := a.Advise(r.Context(), r.Method, err); advice != "" {
			text += ". " + advice
		}
	}
	http.Error(w, text, status)
}

// limit returns a handler that serves at most maxRequests at the same time, and refuses the others.
func limit(h http.Handler) http.Handler {
	served := make(chan struct{}, maxRequests)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		select {
		case served <- struct{}{}:
			defer func() { <-served }()
			h.ServeHTTP(w, r)
		default:
			http.Error(w, fmt.Sprintf("%s: too many requests; %d at once are allowed", r.URL.Path, maxRequests), http.StatusServiceUnavailable)
		}
	})
}

// node returns the member after the last step. It is nil if the shown branch of a lab has no such node.
func (h *handler) node() *view.Node { return h.Record().View().Node(h.ID()) }

// view serves GET /_raftviz/view.
func (h *handler) view(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	_ = record.WriteView(w, h.Record().View()) // an error means that the client has gone
}
