//go:build unix && go1.26

package agent

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"unicode/utf8"

	"raftviz/cluster/debuggee/wire"
)

// The client runs in the program's process, so that awaitRest sees both ends of a request.
var (
	client     = http.Transport{DialContext: dial} // it uses no proxy, and follows no redirect
	clientPort int
	unanswered atomic.Int64
)

// An answer keeps its first keptAnswerBytes, and has a hash in place of the rest. maxAnswerBytes ends an endless one.
const keptAnswerBytes, maxAnswerBytes = 1 << 20, 1 << 30

func ask(r *wire.Request) {
	defer unanswered.Add(-1)
	status, body, err := roundTrip(r)
	if err != nil {
		// Only the last part is the same in each run. The others have ports.
		parts := strings.Split(err.Error(), ": ")
		status, body = 0, []byte(parts[len(parts)-1])
	}
	response := &wire.Response{Number: r.Number, Status: status, Body: string(body)}
	if !utf8.Valid(body) {
		response.Body, response.Binary = "", body
	}
	write(wire.Note{Kind: wire.Answer, Response: response})
}

func roundTrip(r *wire.Request) (status int, body []byte, err error) {
	request, err := http.NewRequest(r.Method, fmt.Sprintf("http://127.0.0.1:%d%s", clientPort, r.Target), strings.NewReader(r.Body))
	if err != nil {
		return 0, nil, err
	}
	// The server can leave a body unread. Before Transport keeps such a connection, it delays the answer by the real clock.
	request.Close = r.Body != ""
	if r.ContentType != "" {
		request.Header.Set("Content-Type", r.ContentType)
	}
	response, err := client.RoundTrip(request)
	if err != nil {
		return 0, nil, err
	}
	defer response.Body.Close()
	body, err = readBody(response.Body)
	return response.StatusCode, body, err
}

// readBody returns different results for different bodies, also for long ones.
func readBody(from io.Reader) ([]byte, error) {
	body, err := io.ReadAll(io.LimitReader(from, keptAnswerBytes))
	if err != nil || len(body) < keptAnswerBytes {
		return body, err
	}
	hash := sha256.New()
	rest, err := io.Copy(hash, io.LimitReader(from, maxAnswerBytes))
	if rest == maxAnswerBytes {
		return nil, errors.New("the answer has more than 1 GiB")
	}
	if rest > 0 {
		body = fmt.Appendf(body, "… (%d more bytes with the SHA-256 %x)", rest, hash.Sum(nil))
	}
	return body, err
}

var (
	// asking is the number of the request that the current command sends, 0 for none.
	asking atomic.Int64
	// handlers has the last request for which the goroutine of a handler has proposed.
	handlers sync.Map
)

// reportDirectRequest gets the addresses of the arguments with which a goroutine enters the user's module. A command that sends a
// request lasts until that has reached its handler, so a handler that begins at another time has another client.
func reportDirectRequest(arguments []any) {
	if asking.Load() != 0 || !inHandler() {
		return
	}
	note := wire.Note{Kind: wire.Direct}
	for _, argument := range arguments {
		if r, isRequest := argument.(**http.Request); isRequest && *r != nil {
			if local, isTCP := (*r).Context().Value(http.LocalAddrContextKey).(*net.TCPAddr); isTCP {
				note.Port = local.Port
			}
		}
	}
	write(note)
}

// currentRequest returns the number of the request for which the caller proposes, 0 if that is not known.
func currentRequest() int {
	number := int(asking.Load())
	if !inHandler() {
		return number
	}
	if number != 0 {
		handlers.Store(ownGoroutine(), number)
	}
	known, _ := handlers.Load(ownGoroutine())
	number, _ = known.(int)
	return number
}
