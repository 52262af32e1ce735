package cluster

import (
	"slices"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/internal/steplog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the requests of clients to a user's program. Only the program's answers end them.

// request sends a put, a read or a get, and records a step. wantsCommit is set for a put that is to wait, if the program can.
func (l *processes) request(m *member, r *view.Request, wantsCommit bool) error {
	if r.Kind != view.GetRequest {
		l.lab.requests.Add(r)
	}
	l.newest = m.stepped.Ask(r, wantsCommit)
	if l.lab.updateMember(m, nil); len(l.lab.recorder.Events) == 0 { // a get has no event before its answer
		l.lab.recorder.Emit(view.Event{Kind: view.Answered, Node: m.id, Reason: say.New("%s has no answer yet", r)})
	}
	if r.Kind == view.GetRequest {
		return l.lab.recordResult(m.id, l.compareWithLastGet(m, r.Key))
	}
	return l.lab.record(view.Step{Kind: view.KindRequest, Node: m.id})
}

// sentRequest is a request of the command "http".
type sentRequest struct {
	wire.Request
	step int
}

// sendOfUser sends the request of the command "http", and records a step.
func (l *processes) sendOfUser(m *member, r wire.Request) error {
	l.ofUser = append(l.ofUser, sentRequest{r, l.lab.Len()})
	l.newest = m.stepped.Send(r, debuggee.OfUser)
	if l.newest.Answer() == (view.Answer{}) {
		l.lab.recorder.Emit(view.Event{Kind: view.Answered, Node: m.id, Reason: say.New("%s has no answer yet", say.Printable(r.String()))})
	}
	l.lab.updateMember(m, nil)
	return l.lab.record(view.Step{Kind: view.KindRequest, Node: m.id})
}

func (l *processes) read(m *member, key string) error {
	if !l.cluster.Forms.Read.Exists() {
		return say.Errorf(`read: no linearizable request of the program is known; give one to raftviz debug --read, or use "get"`)
	}
	return l.request(m, l.lab.newRequest(view.ReadRequest, m, key, ""), false)
}

// getIsRead reports whether the user has declared the request of a get as linearizable.
func (l *processes) getIsRead() bool { return l.cluster.Forms.Get == l.cluster.Forms.Read }

// readAnswers records the answers that a process has given.
func (l *processes) readAnswers(m *member) {
	for _, c := range m.stepped.Answers() {
		switch r := c.Request; {
		case c.Purpose == debuggee.OfComparison:
		case c.Purpose == debuggee.OfUser:
			l.lab.recorder.Emit(view.Event{Kind: view.Answered, Node: m.id, Reason: c.Say()})
		case !c.Succeeded() && (r == nil || r.Kind == view.GetRequest):
			l.lab.recorder.Emit(view.Event{Kind: view.Refused, Node: m.id, Reason: c.Say()})
		case c.Status == 0:
			l.lab.abandon(c.Say(), func(other *view.Request) bool { return other == r })
		case !c.Succeeded(): // only the program knows what its error means
			l.lab.requests.Remove(r)
			l.lab.recorder.Emit(view.Event{Kind: view.Abandoned, Node: m.id, Count: int32(c.Status), Subject: r, Reason: c.Say()})
		case r == nil:
			l.lab.recorder.Emit(view.Event{Kind: view.Answered, Node: m.id, Reason: c.Say()})
		case r.Kind == view.PutRequest:
			l.putAnswered(m, c)
		default:
			l.valueAnswered(m, c)
		}
	}
	l.endEarlyPuts(m)
}

func (l *processes) valueAnswered(m *member, c *debuggee.Call) {
	answer, kind := *c.Request, view.Got
	if answer.Found = c.Status != steplog.StatusNotFound; answer.Found {
		answer.Value = c.Body
	}
	if answer.Kind == view.ReadRequest {
		kind = view.Acknowledged
		l.lab.requests.Remove(c.Request)
	}
	l.lab.recorder.Emit(view.Event{Kind: kind, Node: m.id, Subject: &answer, Reason: c.Say()})
}

// putAnswered acknowledges a put that has asked to wait for its commit. The answer to a plain put promises nothing.
func (l *processes) putAnswered(m *member, c *debuggee.Call) {
	r := c.Request
	entry := l.cluster.EntryOf(r, m.now.Log)
	if isCommitted := entry != nil && entry.Index <= m.now.Commit; c.Waits || isCommitted && entry.Index <= m.now.Saved() {
		l.acknowledge(m, r, c.Say())
		return
	}
	if r.Step == l.lab.Len() { // no step has the request yet
		r.NoWait = true
	}
	m.stepped.answeredEarly[r.ID] = true
	l.earlyPuts = append(l.earlyPuts, r)
	l.lab.recorder.Emit(view.Event{Kind: view.Answered, Node: m.id, Subject: r, Reason: say.New("%s, before its commit", c.Say())})
}

// endEarlyPuts ends the plain puts that raft has returned as committed, once the program has called Advance.
func (l *processes) endEarlyPuts(m *member) {
	p, log := m.stepped, m.now.Log
	for index := max(p.finished+1, log.First()); index <= min(m.now.Applied, log.Last()); index++ {
		if id := debuggee.RequestOf(log.Entry(index)); p.answeredEarly[id] {
			delete(p.answeredEarly, id)
			l.earlyPuts = slices.DeleteFunc(l.earlyPuts, func(r *view.Request) bool { return r.ID == id })
			l.acknowledge(m, l.lab.requests.Find(id), view.FinishedReadyReason(m.id))
		}
	}
	p.finished = m.now.Applied
}

func (l *processes) acknowledge(m *member, r *view.Request, how *say.Text) {
	e := view.Event{Kind: view.Acknowledged, Node: m.id, Subject: r, Reason: how}
	if entry := l.cluster.EntryOf(r, m.now.Log); entry != nil {
		e.Term, e.Index = entry.Term, entry.Index
	}
	l.lab.recorder.Emit(e)
	l.lab.requests.Remove(r)
}
