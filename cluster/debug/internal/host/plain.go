package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"raftviz/cluster/internal/debuggee"
	"raftviz/cluster/internal/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file runs a program without raftviz's changes: with its own clock, and its real transport.

const (
	// plainPatience is the time in which a cluster must elect a leader and commit a put. raftexample needs two seconds.
	plainPatience = 20 * time.Second
	// requestPatience limits a request. A program can hold a put back until there is a leader.
	requestPatience = time.Second
	// plainPause is the time between two requests.
	plainPause = 50 * time.Millisecond
)

// plainNode is a process of such a program.
type plainNode struct {
	id     view.NodeID
	cmd    *exec.Cmd
	group  *group
	output *output
	// printed is closed when the process has closed its output, usually by its end.
	printed chan struct{}
}

// RunPlain starts a cluster, and waits until a put has committed. failure says why none has, and is nil if one has.
func RunPlain(ctx context.Context, c Config, nodes int, forms debuggee.Requests) (failure *say.Text, err error) {
	h, err := New(ctx, c)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, ctx.Err(), h.Close()) }()
	var all []*plainNode
	for id := range view.NodeID(nodes) {
		n, err := h.startPlain(debuggee.Place{ID: id + 1, LastPeer: view.NodeID(nodes)})
		if err != nil {
			return nil, err
		}
		defer n.end()
		all = append(all, n)
	}
	return h.awaitCommit(all, forms), nil
}

func (h *Host) startPlain(place debuggee.Place) (*plainNode, error) {
	dir := filepath.Join(h.dir, place.ID.String())
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	printed, writeOutput, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer writeOutput.Close()
	n := &plainNode{id: place.ID, cmd: h.command(place, dir, writeOutput), printed: make(chan struct{})}
	if n.group, err = startGroup(n.cmd); err != nil {
		closeAll(printed)
		return nil, err
	}
	n.output = readOutput(printed, h)
	go func() {
		for range n.output.batches {
		}
		close(n.printed)
	}()
	return n, nil
}

func (n *plainNode) end() {
	n.group.end(n.cmd)
	closeAll(n.output.from) // a child that has left the group can still have the other end
	<-n.printed
}

// exit returns why the process has ended, nil while it runs.
func (n *plainNode) exit() error {
	select {
	case <-n.printed:
		n.end()
		return n.output.exit(n.cmd.ProcessState)
	default:
		return nil
	}
}

// awaitCommit sends puts through each node in turn. A put has committed if a node that was not asked has its key. If the put
// waits for its commit, or there is only one node, the asked node counts too.
func (h *Host) awaitCommit(nodes []*plainNode, forms debuggee.Requests) (failure *say.Text) {
	put := forms.Put
	if !put.Exists() {
		put = forms.PlainPut
	}
	for round, began := 0, time.Now(); time.Since(began) < plainPatience && h.ctx.Err() == nil; round++ {
		time.Sleep(plainPause)
		for _, n := range nodes {
			if err := n.exit(); err != nil {
				return say.New("%v stopped: %s", n.id, say.OfError(err))
			}
		}
		asked := nodes[round%len(nodes)].id
		key := fmt.Sprint("plain-", asked) // so the value of an earlier round counts too
		if answer := h.ask(asked, put.Fill(key, "1")); !answer.HasValue() {
			failure = say.New("after %d s, %s gives %s", int(plainPatience.Seconds()), put.String(), say.New("%s on %v", answer, asked))
			continue
		}
		time.Sleep(plainPause)
		for _, n := range nodes {
			counts := n.id != asked || len(nodes) == 1 || forms.Put.Exists()
			if counts && h.hasKey(n.id, forms.Get, key) {
				return nil
			}
		}
		failure = say.New("after %d s, no other node has the value of a put", int(plainPatience.Seconds()))
	}
	return failure
}

// hasKey reports whether a node answers a GET for a key other than for a key without a put.
func (h *Host) hasKey(id view.NodeID, get debuggee.Form, key string) bool {
	answer := h.ask(id, get.Fill(key, ""))
	return answer.HasValue() && !answer.Means(h.ask(id, get.Fill("unused", "")))
}

// ask sends a request to the port of a node. It uses no proxy, and follows no redirect.
func (h *Host) ask(id view.NodeID, r wire.Request) view.Answer {
	const maxBodyBytes = 1 << 20
	ctx, cancel := context.WithTimeout(h.ctx, requestPatience)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, r.Method, fmt.Sprintf("http://127.0.0.1:%d%s", h.clientPort(id), r.Target), strings.NewReader(r.Body))
	if err != nil {
		return view.Answer{}
	}
	if r.ContentType != "" {
		request.Header.Set("Content-Type", r.ContentType)
	}
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(request)
	if err != nil {
		return view.Answer{}
	}
	defer response.Body.Close()
	body, _ := io.ReadAll(io.LimitReader(response.Body, maxBodyBytes)) // a part of it is enough
	return view.Answer{Status: response.StatusCode, Body: string(body)}
}
