package debuggee

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Call is an HTTP request of the lab.
type Call struct {
	// Request is nil for a change of the members, and after Send.
	Request *view.Request
	Purpose Purpose
	// Waits is set for a put that the program answers after its commit.
	Waits bool
	wire.Response
	http wire.Request
	// IsEarly is set if the answer has come before the node had the request's own entry as committed.
	IsEarly bool
	entries entriesOfCall
}

// Purpose says who wants the answer to a Call.
type Purpose uint8

// These are the purposes.
const (
	OfLab        Purpose = iota // a put, a read, a get or a change of the members
	OfUser                      // the command "http"
	OfComparison                // the command "compare"; no event has the answer
)

// Answer returns the answer so far.
func (c *Call) Answer() view.Answer { return view.Answer{Status: c.Status, Body: c.Body} }

// HasProposed reports whether the request is known to have proposed an entry.
func (c *Call) HasProposed() bool { return c.entries.isProposed }

// Succeeded reports whether the program has done what was asked. A key without a value is no failure.
func (c *Call) Succeeded() bool {
	asksForValue := c.Request != nil && !c.isPut()
	return c.Status/100 == 2 || c.Status == 404 && asksForValue
}

func (c *Call) isPut() bool { return c.Request != nil && c.Request.Kind == view.PutRequest }

// Say returns the request with its answer.
func (c *Call) Say() *say.Text {
	const maxColumns = 100
	request := say.Cut(c.http.String(), maxColumns)
	body := say.Cut(say.OneLine(strings.TrimSpace(c.Body)), maxColumns)
	switch {
	case c.Status == 0:
		return say.New("%s has failed: %s", request, body)
	case c.Succeeded() && c.Purpose == OfLab || c.Body == "":
		return say.New("%s gets %d", request, c.Status)
	}
	return say.New("%s gets %d: %s", request, c.Status, body)
}

// clients has the lab's requests to a process.
type clients struct {
	calls         int
	open, settled []*Call
	// unseen has the puts and the reads that have not reached raft. asking is the request of the current command, or nil.
	unseen []*view.Request
	asking *view.Request
	// isComparing is set while the current command is a request that makes no step.
	isComparing bool
}

// Ask sends a put, a read or a get. wantsCommit is set for a put that is to wait for its commit, if the program can do that.
func (p *Process) Ask(r *view.Request, wantsCommit bool) *Call {
	form := p.Forms.Get
	switch {
	case r.Kind == view.ReadRequest:
		form = p.Forms.Read
	case r.Kind == view.PutRequest && wantsCommit:
		form = cmp.Or(p.Forms.Put, p.Forms.PlainPut)
	case r.Kind == view.PutRequest:
		form = p.Forms.PlainPut
	}
	c := &Call{Request: r, Waits: form == p.Forms.Put, http: form.Fill(r.Key, r.Value)}
	if r.Kind != view.GetRequest {
		p.unseen = append(p.unseen, r)
	}
	p.send(c)
	return c
}

// Send sends any request to the process's own port.
func (p *Process) Send(r wire.Request, purpose Purpose) *Call {
	c := &Call{Purpose: purpose, http: r}
	if purpose == OfUser {
		p.UserCalls = append(p.UserCalls, c)
	}
	p.send(c)
	return c
}

// AskForChange asks to add a voter, or to remove a member.
func (p *Process) AskForChange(change raftpb.ConfChangeSingle) {
	c := &Call{http: wire.Request{Method: "DELETE", Target: fmt.Sprint("/", change.NodeID)}}
	if change.Type == raftpb.ConfChangeAddNode {
		c.http.Method, c.http.Body = "POST", p.URL(view.NodeID(change.NodeID))
	}
	p.send(c)
}

func (p *Process) send(c *Call) {
	p.calls++
	c.http.Number = p.calls
	p.open, p.asking, p.isComparing = append(p.open, c), c.Request, c.Purpose == OfComparison
	p.Do(wire.Command{Kind: wire.Ask, Request: &c.http})
	p.asking, p.isComparing = nil, false
	if c.Purpose != OfComparison && slices.Contains(p.open, c) {
		p.lines.Hang(p.id, c.http)
	}
}

func (p *Process) answered(r *wire.Response) {
	cs := &p.clients
	p.lines.Answer(p.id, r.Number)
	i := slices.IndexFunc(cs.open, func(c *Call) bool { return c.http.Number == r.Number })
	c := cs.open[i]
	c.Response, c.IsEarly = *r, c.entries.isPending()
	if r.Binary != nil {
		c.Body, c.Binary = string(r.Binary), nil
	}
	cs.open, cs.settled = slices.Delete(cs.open, i, i+1), append(cs.settled, c)
	if mayStillPropose := c.Succeeded() && c.isPut(); !mayStillPropose {
		cs.claim(func(r *view.Request) bool { return r == c.Request })
	}
}

// Answers returns the calls that have got their answers since its last call, in the order of the requests.
func (cs *clients) Answers() (all []*Call) {
	all, cs.settled = cs.settled, nil
	slices.SortFunc(all, func(a, b *Call) int { return cmp.Compare(a.Number, b.Number) })
	return all
}

// claim removes the oldest unseen request that fits, and returns it. It returns nil if none does.
func (cs *clients) claim(fits func(*view.Request) bool) (r *view.Request) {
	if i := slices.IndexFunc(cs.unseen, fits); i >= 0 {
		r = cs.unseen[i]
		cs.unseen = slices.Delete(cs.unseen, i, i+1)
	}
	return r
}

// claimCause returns the request for which the program calls raft with some data, nil if that is not known. It is the one
// that the program has just got, or else a put whose key and value are in the data.
func (cs *clients) claimCause(kind view.RequestKind, data []byte) *view.Request {
	if r := cs.claim(func(r *view.Request) bool { return r == cs.asking && r.Kind == kind }); r != nil || kind != view.PutRequest {
		return r
	}
	return cs.claim(func(r *view.Request) bool {
		return r.Kind == kind && bytes.Contains(data, []byte(r.Key)) && bytes.Contains(data, []byte(r.Value))
	})
}
