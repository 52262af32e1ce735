package processes

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/internal/steplog"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// This file has the requests of clients to a user's program. Only the program's answers end them.

// request sends a put, a read or a get, and records a step. wantsCommit is set for a put that is to wait, if the program can.
func (g *Group) request(m *sim.Member, r *view.Request, wantsCommit bool) error {
	if r.Kind != view.GetRequest {
		g.sim.Requests.Add(r)
	}
	g.newest = g.running[m.ID].Ask(r, wantsCommit)
	if g.sim.Host.Update(m, nil); len(g.sim.Log.Events) == 0 { // a get has no event before its answer
		g.sim.Log.Emit(view.Event{Kind: view.Answered, Node: m.ID, Reason: say.New("%s has no answer yet", r)})
	}
	if r.Kind == view.GetRequest {
		return act.RecordResult(g.sim, m.ID, g.compareWithLastGet(m, r.Key))
	}
	return g.sim.Log.Record(view.Step{Kind: view.KindRequest, Node: m.ID})
}

// sentRequest is a request of the command "http".
type sentRequest struct {
	wire.Request
	step int
}

func (g runner) HTTP(m *sim.Member, r wire.Request, _ pin.Pin) error {
	g.ofUser = append(g.ofUser, sentRequest{r, g.sim.Log.Len()})
	g.newest = g.running[m.ID].Send(r, debuggee.OfUser)
	if g.newest.Answer() == (view.Answer{}) {
		g.sim.Log.Emit(view.Event{Kind: view.Answered, Node: m.ID, Reason: say.New("%s has no answer yet", say.Printable(r.String()))})
	}
	g.sim.Host.Update(m, nil)
	return g.sim.Log.Record(view.Step{Kind: view.KindRequest, Node: m.ID})
}

func (g runner) Read(m *sim.Member, key string) error {
	if !g.Debuggee.Forms.Read.Exists() {
		return say.Errorf(`read: no linearizable request of the program is known; give one to raftviz debug --read, or use "get"`)
	}
	return g.request(m, g.sim.Clients.NewRequest(view.ReadRequest, m, key, ""), false)
}

func (g runner) Put(m *sim.Member, r *view.Request, noWait bool) error {
	return g.request(m, r, !noWait)
}

func (g runner) Get(m *sim.Member, key string) error {
	if isDeclaredLinearizable := g.Debuggee.Forms.Get == g.Debuggee.Forms.Read; isDeclaredLinearizable {
		return g.Read(m, key)
	}
	return g.request(m, &view.Request{Kind: view.GetRequest, Node: m.ID, Key: key, Step: g.sim.Log.Len()}, false)
}

func (g runner) Fill(m *sim.Member, count int) (dropped, failure error) {
	g.running[m.ID].Fill(count)
	return nil, nil
}

func (g runner) ProposeChange(m *sim.Member, cc raftpb.ConfChangeI) (dropped, failure error) {
	g.running[m.ID].AskForChange(cc.AsV2().Changes[0])
	return nil, nil
}

// readAnswers records the answers that a process has given.
func (g *Group) readAnswers(m *sim.Member) {
	for _, c := range g.running[m.ID].Answers() {
		switch r := c.Request; {
		case c.Purpose == debuggee.OfComparison:
		case c.Purpose == debuggee.OfUser:
			g.sim.Log.Emit(view.Event{Kind: view.Answered, Node: m.ID, Reason: c.Say()})
		case !c.Succeeded() && (r == nil || r.Kind == view.GetRequest):
			g.sim.Log.Emit(view.Event{Kind: view.Refused, Node: m.ID, Reason: c.Say()})
		case c.Status == 0:
			g.sim.Clients.Abandon(c.Say(), func(other *view.Request) bool { return other == r })
		case !c.Succeeded(): // only the program knows what its error means
			g.sim.Requests.Remove(r)
			g.sim.Log.Emit(view.Event{Kind: view.Abandoned, Node: m.ID, Count: int32(c.Status), Reason: c.Say()}.About(r))
		case r == nil:
			g.sim.Log.Emit(view.Event{Kind: view.Answered, Node: m.ID, Reason: c.Say()})
		case r.Kind == view.PutRequest:
			g.putAnswered(m, c)
		default:
			g.valueAnswered(m, c)
		}
	}
	g.endEarlyPuts(m)
}

func (g *Group) valueAnswered(m *sim.Member, c *debuggee.Call) {
	answer, kind := *c.Request, view.Got
	if answer.Found = c.Status != steplog.StatusNotFound; answer.Found {
		answer.Value = c.Body
	}
	if answer.Kind == view.ReadRequest {
		kind = view.Acknowledged
		g.sim.Requests.Remove(c.Request)
	}
	g.sim.Log.Emit(view.Event{Kind: kind, Node: m.ID, Reason: c.Say()}.About(&answer))
}

// putAnswered acknowledges a put that has asked to wait for its commit. The answer to a plain put promises nothing.
func (g *Group) putAnswered(m *sim.Member, c *debuggee.Call) {
	r := c.Request
	entry := g.Debuggee.EntryOf(r, m.Now.Log)
	if isCommitted := entry != nil && entry.Index <= m.Now.Commit; c.Waits || isCommitted && entry.Index <= m.Now.Saved() {
		g.acknowledge(m, r, c.Say())
		return
	}
	if r.Step == g.sim.Log.Len() { // no step has the request yet
		r.NoWait = true
	}
	g.running[m.ID].answeredEarly[r.ID] = true
	g.earlyPuts = append(g.earlyPuts, r)
	g.sim.Log.Emit(view.Event{Kind: view.Answered, Node: m.ID, Reason: say.New("%s, before its commit", c.Say())}.About(r))
}

// endEarlyPuts ends the plain puts that raft has returned as committed, once the program has called Advance.
func (g *Group) endEarlyPuts(m *sim.Member) {
	p, log := g.running[m.ID], m.Now.Log
	for index := max(p.finished+1, log.First()); index <= min(m.Now.Applied, log.Last()); index++ {
		if id := debuggee.RequestOf(log.Entry(index)); p.answeredEarly[id] {
			delete(p.answeredEarly, id)
			g.earlyPuts = slices.DeleteFunc(g.earlyPuts, func(r *view.Request) bool { return r.ID == id })
			g.acknowledge(m, g.sim.Requests.Find(id), view.FinishedReadyReason(m.ID))
		}
	}
	p.finished = m.Now.Applied
}

func (g *Group) acknowledge(m *sim.Member, r *view.Request, how *say.Text) {
	e := view.Event{Kind: view.Acknowledged, Node: m.ID, Reason: how}.About(r)
	if entry := g.Debuggee.EntryOf(r, m.Now.Log); entry != nil {
		e.Term, e.Index = entry.Term, entry.Index
	}
	g.sim.Log.Emit(e)
	g.sim.Requests.Remove(r)
}
