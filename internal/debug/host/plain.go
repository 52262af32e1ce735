package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"time"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/debug/procgroup"
)

// This file runs a program without raftviz's changes: with its own clock, and its real transport.

// plainPause is the time between two requests.
const plainPause = 50 * time.Millisecond

// plainTimes are the waits for one cluster.
type plainTimes struct {
	// election passes before the first request. commit limits all requests, and request each.
	election, commit, request time.Duration
}

// hastyTimes are enough for most programs. raftexample needs two seconds.
var hastyTimes = plainTimes{commit: 5 * time.Second, request: time.Second}

// patientTimes returns the waits for a program with an election timeout. An election takes up to two, and votes can be split.
func patientTimes(timeout time.Duration) plainTimes {
	return plainTimes{election: 3 * timeout, commit: max(15*time.Second, 5*timeout), request: 5 * time.Second}
}

// Plain is the plain build of a program.
type Plain struct {
	// Stepped runs the build with raftviz's changes. Executable is the one without.
	Stepped    Config
	Executable string
	Nodes      int
	Forms      debuggee.Requests
	// Change replaces the put and the get of the Forms. It can be nil.
	Change *debuggee.Change
}

// plainNode is a process of such a program.
type plainNode struct {
	id     view.NodeID
	cmd    *exec.Cmd
	group  *procgroup.Group
	output *output
	// printed is closed when the process has closed its output, usually by its end.
	printed chan struct{}
}

// Run starts a cluster, and waits until a write has committed. failure says why none has, and is nil if one has.
//
// A correct program can elect slowly, or fail at a request that comes before its first leader. So a failure counts only in a
// second cluster, which gets the time for an election first.
func (p Plain) Run(ctx context.Context) (failure *say.Text, err error) {
	if failure, err = p.runOnce(ctx, hastyTimes); failure == nil || err != nil {
		return nil, err
	}
	timeout, err := p.electionTimeout(ctx)
	if err != nil {
		return nil, err
	}
	return p.runOnce(ctx, patientTimes(timeout))
}

// electionTimeout measures the program's ElectionTick on the real clock. It returns 0 if the program does not tick.
func (p Plain) electionTimeout(ctx context.Context) (time.Duration, error) {
	h, err := New(ctx, p.Stepped)
	if err != nil {
		return 0, err
	}
	defer h.Close()
	pipe, err := h.Start(debuggee.Place{ID: 1, LastPeer: view.NodeID(p.Nodes)})
	if err != nil {
		return 0, err
	}
	defer pipe.Kill()
	var ticks, tickMillis int
	for _, kind := range []wire.Kind{wire.Start, wire.TimeTick} {
		notes, err := pipe.Exchange(wire.Command{Kind: kind})
		if err != nil {
			return 0, err
		}
		for _, n := range notes {
			switch n.Kind {
			case wire.Start:
				ticks = n.Config.ElectionTick
			case wire.TimeTick:
				tickMillis = n.Millis
			}
		}
	}
	return time.Duration(ticks*tickMillis) * time.Millisecond, nil
}

// plainCluster is a cluster of a plain build.
type plainCluster struct {
	Plain
	plainTimes
	host  *Host
	nodes []*plainNode
}

func (p Plain) runOnce(ctx context.Context, times plainTimes) (failure *say.Text, err error) {
	h, err := New(ctx, p.Stepped)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, ctx.Err(), h.Close()) }()
	h.Executable = p.Executable
	c := &plainCluster{Plain: p, plainTimes: times, host: h}
	for id := range view.NodeID(p.Nodes) {
		n, err := h.startPlain(debuggee.Place{ID: id + 1, LastPeer: view.NodeID(p.Nodes)})
		if err != nil {
			return nil, err
		}
		defer n.end()
		c.nodes = append(c.nodes, n)
	}
	election, cancel := withAwakeTimeout(ctx, times.election)
	defer cancel()
	<-election.Done()
	return c.awaitCommit(), nil
}

func (h *Host) startPlain(place debuggee.Place) (*plainNode, error) {
	dir, err := h.folderOf(place.ID)
	if err != nil {
		return nil, err
	}
	printed, writeOutput, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer writeOutput.Close()
	n := &plainNode{id: place.ID, cmd: h.command(place, dir, writeOutput), printed: make(chan struct{})}
	if n.group, err = procgroup.Start(n.cmd); err != nil {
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
	n.group.End(n.cmd)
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

// awaitCommit writes through each node in turn.
func (c *plainCluster) awaitCommit() (failure *say.Text) {
	waiting, cancel := withAwakeTimeout(c.host.ctx, c.commit)
	defer cancel()
	write := c.put
	if c.Change != nil {
		write = c.change
	}
	for round := 0; round < len(c.nodes) || waiting.Err() == nil; round++ {
		time.Sleep(plainPause)
		for _, n := range c.nodes {
			if err := n.exit(); err != nil {
				return say.New("%v stopped: %s", n.id, say.OfError(err))
			}
		}
		if failure = write(c.nodes[round%len(c.nodes)].id); failure == nil {
			return nil
		}
	}
	return failure
}

func (c *plainCluster) seconds() int { return int((c.election + c.commit).Seconds()) }

// put sends a put. It has committed if a node that was not asked has its key. If the put waits for its commit, or there is only
// one node, the asked node counts too.
func (c *plainCluster) put(asked view.NodeID) (failure *say.Text) {
	put := cmp.Or(c.Forms.Put, c.Forms.PlainPut)
	key := fmt.Sprint("plain", asked) // so the value of an earlier round counts too
	if answer := c.ask(asked, put.Fill(key, "1")); !answer.HasValue() {
		return say.New("after %d s, %s gives %s", c.seconds(), put.String(), say.New("%s on %v", answer, asked))
	}
	time.Sleep(plainPause)
	for _, n := range c.nodes {
		counts := n.id != asked || len(c.nodes) == 1 || c.Forms.Put.Exists()
		if counts && c.hasKey(n.id, c.Forms.Get, key) {
			return nil
		}
	}
	return say.New("after %d s, no other node has the value of a put", c.seconds())
}

// change sends the writes of the Change. They have committed if the node shows their effect.
func (c *plainCluster) change(asked view.NodeID) (failure *say.Text) {
	for _, write := range c.Change.Writes {
		c.ask(asked, write)
	}
	time.Sleep(plainPause)
	answer := c.ask(asked, c.Change.Get)
	if answer.ShowsStore() && !answer.Means(c.Change.Before) {
		return nil
	}
	return say.New("after %d s, %s gives %s", c.seconds(), c.Change.Get.String(), say.New("%s on %v", answer, asked))
}

// hasKey reports whether a node answers a GET for a key other than for a key without a put.
func (c *plainCluster) hasKey(id view.NodeID, get debuggee.Form, key string) bool {
	answer := c.ask(id, get.Fill(key, ""))
	return answer.HasValue() && !answer.Means(c.ask(id, get.Fill("unused", "")))
}

// ask sends a request to the port of a node. It uses no proxy, and follows no redirect.
func (c *plainCluster) ask(id view.NodeID, r wire.Request) view.Answer {
	const maxBodyBytes = 1 << 20
	ctx, cancel := context.WithTimeout(c.host.ctx, c.request)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, r.Method, fmt.Sprintf("http://127.0.0.1:%d%s", c.host.clientPort(id), r.Target), strings.NewReader(r.Body))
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
