package api_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/view"
	"raftviz/internal/live/api"
)

// stuckResponse is the response to a client that reads nothing. A write sends to writes, and then waits until
// the client disconnects.
type stuckResponse struct {
	header               http.Header
	writes, disconnected chan struct{}
}

func (w *stuckResponse) Header() http.Header { return w.header }
func (w *stuckResponse) WriteHeader(int)     {}
func (w *stuckResponse) Flush()              {}

func (w *stuckResponse) Write([]byte) (int, error) {
	w.writes <- struct{}{}
	<-w.disconnected
	return 0, errors.New("the client has disconnected")
}

func TestRequestsBeyondTheLimitAreRefused(t *testing.T) {
	t.Parallel()
	s := serve(t)
	s.awaitLeader()
	h := api.NewHandler(api.Live(s.cluster)()[0])
	const limit = 16 // for each kind of request
	for _, uri := range []string{"/_raftviz/view", "/_raftviz/events?from=0", "/_raftviz/steps", "/metrics"} {
		// The timeout ends a stream.
		ask := func() *httptest.ResponseRecorder {
			ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
			defer cancel()
			w := httptest.NewRecorder()
			h.ServeHTTP(w, httptest.NewRequestWithContext(ctx, "GET", uri, nil))
			return w
		}
		writes, disconnected := make(chan struct{}), make(chan struct{})
		for range limit {
			w := &stuckResponse{http.Header{}, writes, disconnected}
			go h.ServeHTTP(w, httptest.NewRequest("GET", uri, nil))
			<-writes
		}
		if got := ask(); got.Code != 503 || strings.Count(got.Body.String(), "\n") != 1 || !strings.Contains(got.Body.String(), "at once are allowed") {
			t.Errorf("%s: request %d gets %d %.80q", uri, limit+1, got.Code, got.Body)
		}
		disconnected <- struct{}{} // for one of the clients
		s.eventually(uri+" serves another client", func(*view.View) bool { return ask().Code == 200 })
		close(disconnected)
	}
}
