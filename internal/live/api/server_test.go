package api

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/endpoint"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// pipeListener has connections in memory, so that a server can run in the virtual time of synctest.
type pipeListener struct {
	connections chan net.Conn
	closed      chan struct{}
}

func (l pipeListener) Addr() net.Addr { return &net.TCPAddr{} }
func (l pipeListener) Close() error   { close(l.closed); return nil }

func (l pipeListener) Accept() (net.Conn, error) {
	select {
	case c := <-l.connections:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// dial can run after Close, because a request does not wait for its dial if another connection becomes idle.
func (l pipeListener) dial(context.Context, string, string) (net.Conn, error) {
	client, server := net.Pipe()
	select {
	case l.connections <- server:
		return client, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// start serves a handler like Ports, and returns its client. All URLs lead to the handler.
func start(t *testing.T, errors *log.Logger, h http.HandlerFunc) *http.Client {
	s, l := newServer(t.Context(), h, errors), pipeListener{make(chan net.Conn), make(chan struct{})}
	go s.Serve(l)
	t.Cleanup(func() { s.Close() })
	return &http.Client{Transport: &http.Transport{DialContext: l.dial}}
}

func TestAPanicEndsOnlyItsRequest(t *testing.T) {
	var logged bytes.Buffer
	client := start(t, log.New(&logged, "", 0), func(w http.ResponseWriter, r *http.Request) {
		if r.RequestURI == "/panic" {
			panic("no")
		}
	})
	for uri, status := range map[string]int{"/panic": 500, "/": 200} {
		got, err := client.Get("http://localhost" + uri)
		if err != nil {
			t.Fatal(err)
		}
		got.Body.Close()
		if got.StatusCode != status {
			t.Errorf("%s gets status %d, want %d", uri, got.StatusCode, status)
		}
	}
	if want := `a bug: GET "/panic" panics: no`; !strings.HasPrefix(logged.String(), want) {
		t.Errorf("the log is %q, want %s", logged.String(), want)
	}
}

func TestTheReadTimeoutDoesNotEndAWaitingRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := start(t, nil, func(w http.ResponseWriter, r *http.Request) {
			if _, err := body(w, r); err != nil {
				t.Error(err)
			}
			if time.Sleep(3 * readTime); r.Context().Err() != nil {
				t.Error("the read timeout has ended a request that was read")
			}
			_, _ = io.WriteString(w, "late\n")
		})
		got, err := client.Post("http://localhost", "", strings.NewReader("x"))
		if err != nil {
			t.Fatal(err)
		}
		defer got.Body.Close()
		if line, err := bufio.NewReader(got.Body).ReadString('\n'); line != "late\n" {
			t.Errorf("the answer is %q (error: %v), want late", line, err)
		}
	})
}

// largeValue is a member with a value that is larger than the buffers of a connection. read is
// closed when a client reads it.
type largeValue struct {
	*store
	read chan struct{}
}

func (m *largeValue) Get(context.Context, string, bool) (string, bool, error) {
	close(m.read)
	return strings.Repeat("v", 64<<20), true, nil
}

func TestAClientThatReadsNothingLosesItsConnection(t *testing.T) {
	t.Parallel()
	lab, err := cluster.New(setting.Defaults(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer lab.Close()
	ports, err := Listen("127.0.0.1", func(view.NodeID) int { return 0 }, 1)
	if err != nil {
		t.Fatal(err)
	}
	defer ports.Close()
	ports.stallTime = 100 * time.Millisecond
	m := &largeValue{&store{lab: lab}, make(chan struct{})}
	ports.Serve(func() []endpoint.Member { return []endpoint.Member{m} }, nil)
	client, err := net.Dial("tcp", ports.Address(1))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	if _, err := io.WriteString(client, "GET /x HTTP/1.1\r\nHost: x\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	<-m.read
	// Shutdown waits for the connection.
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	if err := ports.servers[1].Shutdown(ctx); err != nil {
		t.Errorf("the client still has its connection: %v", err)
	}
}

func TestTheReadTimeoutEndsAnIncompleteRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began, ended := time.Now(), make(chan error, 1)
		client := start(t, nil, func(w http.ResponseWriter, r *http.Request) {
			_, err := body(w, r)
			ended <- err
		})
		r, stop := io.Pipe()
		defer stop.Close()
		go func() {
			if got, err := client.Post("http://localhost", "", r); err == nil {
				got.Body.Close()
			}
		}()
		if err := <-ended; err == nil || err.Error() != "Failed on POST" || time.Since(began) != readTime {
			t.Errorf("reading the body ends after %v with the error %v, want %v and Failed on POST", time.Since(began), err, readTime)
		}
		time.Sleep(time.Second) // net/http sleeps before it closes the connection, and no goroutine may remain
	})
}

// The read timeout does not end a stream. The stream ends when its client disconnects, even if there is no
// new step.
func TestAStreamEndsWhenItsClientDisconnects(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lab, err := cluster.New(setting.Defaults(), "")
		if err != nil {
			t.Fatal(err)
		}
		defer lab.Close()
		var ended atomic.Bool
		client := start(t, nil, func(w http.ResponseWriter, r *http.Request) {
			NewHandler(&store{lab: lab}).ServeHTTP(w, r)
			ended.Store(true)
		})
		got, err := client.Get("http://localhost/_raftviz/events")
		if err != nil {
			t.Fatal(err)
		}
		if time.Sleep(3 * readTime); ended.Load() {
			t.Error("the stream has ended before its client disconnects")
		}
		got.Body.Close()
		time.Sleep(50 * time.Millisecond) // net/http's client drains the body for this long before it disconnects
		if synctest.Wait(); !ended.Load() {
			t.Error("the stream continues after its client has disconnected")
		}
	})
}

func TestABodyIsTheSameWithAndWithoutItsLength(t *testing.T) {
	t.Parallel()
	for _, size := range []int{0, 1, smallBodyBytes, smallBodyBytes + 1} {
		want := strings.Repeat("v", size)
		for _, length := range []int{size, -1} {
			r := httptest.NewRequest("PUT", "/x", iotest.OneByteReader(strings.NewReader(want)))
			r.ContentLength = int64(length)
			if got, err := body(httptest.NewRecorder(), r); got != want || err != nil {
				t.Errorf("%d bytes with the length %d: got %d bytes and the error %v", size, length, len(got), err)
			}
		}
	}
}
