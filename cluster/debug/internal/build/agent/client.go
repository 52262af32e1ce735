//go:build unix && go1.22

package agent

import (
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"strings"
	"sync/atomic"
	"syscall"

	"raftviz/cluster/internal/wire"
)

// The client runs in the program's process, so that awaitRest sees both ends of a request.
var (
	client     http.Transport // it uses no proxy, and follows no redirect
	clientPort int
	unanswered atomic.Int64
)

const maxAnswerBytes = 1 << 20

func ask(r *wire.Request) {
	defer unanswered.Add(-1)
	status, body, err := roundTrip(r)
	if err != nil {
		// Only the last part is the same in each run. The others have ports.
		parts := strings.Split(err.Error(), ": ")
		status, body = 0, []byte(parts[len(parts)-1])
	}
	write(wire.Note{Kind: wire.Answer, Response: &wire.Response{Number: r.Number, Status: status, Body: string(body)}})
}

func roundTrip(r *wire.Request) (status int, body []byte, err error) {
	request, err := http.NewRequest(r.Method, fmt.Sprintf("http://127.0.0.1:%d%s", clientPort, r.Target), strings.NewReader(r.Body))
	if err != nil {
		return 0, nil, err
	}
	// Without a body, the server has a goroutine that ends with the handler. Otherwise that of the connection must: see isQuiet.
	request.Close = r.Body != ""
	if r.ContentType != "" {
		request.Header.Set("Content-Type", r.ContentType)
	}
	response, err := client.RoundTrip(request)
	if err != nil {
		return 0, nil, err
	}
	defer response.Body.Close()
	body, err = io.ReadAll(io.LimitReader(response.Body, maxAnswerBytes))
	return response.StatusCode, body, err
}

// reportListeners reports each socket of the process that other machines can reach.
func reportListeners() {
	const searchedFDs = 256
	for fd := range searchedFDs {
		_, noPeer := syscall.Getpeername(fd)
		if own := addressOf(fd); noPeer != nil && own.Port() != 0 && !own.Addr().IsLoopback() {
			write(wire.Note{Kind: wire.Listens, Text: strings.TrimSuffix(own.String(), fmt.Sprint(":", own.Port()))})
		}
	}
}

// addressOf returns the zero value if fd is no internet socket.
func addressOf(fd int) netip.AddrPort {
	switch address, _ := syscall.Getsockname(fd); a := address.(type) {
	case *syscall.SockaddrInet4:
		return netip.AddrPortFrom(netip.AddrFrom4(a.Addr), uint16(a.Port))
	case *syscall.SockaddrInet6:
		return netip.AddrPortFrom(netip.AddrFrom16(a.Addr), uint16(a.Port))
	}
	return netip.AddrPort{}
}
