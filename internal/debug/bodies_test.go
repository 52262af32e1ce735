//go:build unix

package debug_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/internal/debug"
)

const serveHead = "func serve(w http.ResponseWriter, r *http.Request) {"

// servesBodies has handlers that move many bytes, or wait in the middle. Those that propose do it after their last byte.
const servesBodies = `func serve(w http.ResponseWriter, r *http.Request) {
	const size = 16 << 20 // more than the buffers of a socket take
	pause := func() { time.Sleep(100 * time.Millisecond) } // until the next tick
	mark := func() { propose(context.Background(), command{Op: opPut, Key: "/mark", Val: "1"}) }
	switch r.URL.Path {
	case "/read":
		io.Copy(io.Discard, r.Body)
		mark()
	case "/read-late":
		pause()
		io.Copy(io.Discard, r.Body)
		mark()
	case "/write":
		w.Write(make([]byte, size))
		mark()
	case "/write-and-stay":
		io.Copy(io.Discard, r.Body)
		w.Header().Set("Content-Length", fmt.Sprint(size))
		w.Write(make([]byte, size))
		w.(http.Flusher).Flush()
		<-r.Context().Done() // the client closes the connection
		mark()
	case "/file":
		os.WriteFile("large", make([]byte, size), 0o600)
		http.ServeFile(w, r, "large")
		mark()
	case "/hijack":
		conn, _, _ := w.(http.Hijacker).Hijack()
		answer := net.Buffers{[]byte("HTTP/1.0 200 OK\r\n\r\n"), make([]byte, size)}
		answer.WriteTo(conn)
		mark()
		conn.(*net.TCPConn).CloseWrite()
	case "/stream":
		part := make([]byte, size)
		for range 60 {
			w.Write(part)
		}
	case "/refuse":
		w.WriteHeader(http.StatusTeapot)
	case "/abort":
		panic(http.ErrAbortHandler)
	default:
		serveKeys(w, r)
	}
}

func serveKeys(w http.ResponseWriter, r *http.Request) {`

func TestAStepEndsAfterTheLastByteOfARequestAndOfItsAnswer(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t, serveHead, servesBodies)
	const (
		hasProposed = "node(1).last == 3"
		isWhole     = `answer.status == 200 && answer.body contains "(15728640 more bytes"`
	)
	for _, tt := range []struct{ path, then, want string }{
		{"/read", "", hasProposed + " && answer.status == 200"},
		{"/read-late", "expect node(1).last == 2; tick 1; ", hasProposed + " && answer.status == 200"},
		{"/write", "", hasProposed + " && " + isWhole},
		{"/write-and-stay", "", hasProposed + " && " + isWhole},
		{"/file", "", hasProposed + " && " + isWhole},
		{"/hijack", "", hasProposed + " && " + isWhole},
		{"/refuse", "", "answer.status == 418"},
		{"/abort", "", `answer.status == 0 && answer.body == "EOF"`},
	} {
		for _, bodyBytes := range []int{1, 6000, 65_000} {
			t.Run(fmt.Sprint(tt.path[1:], " ", bodyBytes), func(t *testing.T) {
				r := start(t, p)
				r.do("cluster nodes=1; " + elected)
				if _, err := r.Do("http POST " + tt.path + " " + strings.Repeat("v", bodyBytes)); err != nil {
					t.Fatal(err)
				}
				r.do(tt.then + "expect " + tt.want)
			})
		}
	}
}

func TestAnAnswerMayTakeLongerThanAStatement(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := module(t, edited(t, serveHead, servesBodies))
	r := start(t, must(debug.BuildWith(t.Context(), dir, debug.Options{Patience: 500 * time.Millisecond})))
	r.do(`cluster nodes=1; http GET /stream; expect answer.body contains "(1005584384 more bytes"`)
}
