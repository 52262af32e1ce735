package programsearch

import (
	"cmp"
	"fmt"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file judges the answers to requests. In a healthy cluster, a member must answer. It may refuse, unless it has served
// the same kind of request before, and has had time to get ready.

// outcome is what has become of a request.
type outcome uint8

const (
	untried outcome = iota
	served
	refused
	unanswered
)

// The judge requires these two conditions.
const (
	isAnswered = "answer.status != 0"
	isServed   = "answer.status in 200..299"
)

// mayBeAnswered is isAnswered for a request that can wait for ever, such as that for a lock. The judge does not require it.
const mayBeAnswered = "answer.status > 0"

const (
	// answerTicks is the time in which a healthy cluster must answer a request. It needs no tick, unless the program sleeps.
	answerTicks = 100
	// A server error that comes after minTimeoutTicks is the timeout of a request that has got no answer.
	minTimeoutTicks = 2
	// refusalTicks is the time that a script waits for a request that the mistake refuses.
	refusalTicks = 10
)

// outcomeOf judges an answer that has taken some ticks. A read is also served if it finds no value.
func outcomeOf(a view.Answer, ticks int, isRead bool) outcome {
	const requestTimeout, serverError = 408, 500
	mayBeTimeout := a.Status >= serverError || a.Status == requestTimeout
	switch {
	case a.HasValue(), isRead && a.ShowsStore():
		return served
	case a.Status == 0, mayBeTimeout && ticks >= minTimeoutTicks:
		return unanswered
	}
	return refused
}

// isReadLine reports whether a request only asks for a value.
func isReadLine(l engine.Line) bool {
	if r := requestIn(l); r.method != "" {
		return r.isGet()
	}
	_, isPut := l.Args["VALUE"]
	return !isPut
}

// owedRequest is a request to a member of a healthy cluster.
type owedRequest struct {
	line                       engine.Line
	step                       *view.Step
	isAfterPause, mustBeServed bool
}

// noteRequest updates owed and hasPaused after a line that has made steps.
func (j *harmJudge) noteRequest(ran ranLine, wasHealthy bool) {
	s := j.Lab.Step(ran.before)
	_, hasKey := ran.Args["KEY"]
	isRequest := hasKey || requestIn(ran.Line).method != ""
	if j.owed = nil; wasHealthy && isRequest && takesRequests(&s.View, s.Node) {
		j.owed = &owedRequest{line: ran.Line, step: s, isAfterPause: j.hasPaused}
	}
	if !waitsFor(ran.Line, caughtUp) {
		j.hasPaused = wasHealthy && ran.Spec.Does(command.RunsTicks) && ran.Args.Int("TICKS") >= j.Lab.Settings().Election
	}
}

// takesRequests reports whether raft passes on the requests of a node. A leader drops proposals during a transfer.
func takesRequests(v *view.View, id view.NodeID) bool {
	leader := v.Node(v.Leader())
	return leader != nil && leader.Config.Has(id) && leader.Transferee == 0
}

// judgeAnswer returns the finding for a request whose wait has ended, nil for none, and the line that fails.
func (j *harmJudge) judgeAnswer(r *owedRequest) (engine.Line, *finding) {
	then, now := r.step, j.Lab.View()
	if then.Leader() != now.Leader() || then.Term() != now.Term() || !takesRequests(now, then.Node) {
		return engine.Line{}, nil
	}
	answer, ticks := now.Timing.Answer, now.Tick-then.Tick
	isDecidedByStore := answer.Status/100 == 4 && now.Committed.Index > then.Committed.Index
	switch result := outcomeOf(answer, ticks, isReadLine(r.line)); {
	case result == unanswered: // the script gives up before the program's own timeout
		detail := say.New("%s has not answered %s within %d ticks", r.sayNode(), r.name(), ticks/2)
		return engine.Parsef("until %s within %d", isAnswered, ticks/2), j.failedRequest(r, 0, detail)
	case result == refused && r.mustBeServed && r.isAfterPause && !isDecidedByStore:
		const maxBytes = 100
		last := servedLine(r.line, ticks+refusalTicks)
		_ = j.Run(last) // it fails as in the script. The shrinker keeps only lines with steps
		detail := say.New("%s answers %s with %d %q", r.sayNode(), r.name(), answer.Status, say.Shorten(strings.TrimSpace(answer.Body), maxBytes))
		return last, j.failedRequest(r, answer.Status, detail)
	}
	return engine.Line{}, nil
}

// servedLine returns the line that requires that a request is served.
func servedLine(request engine.Line, ticks int) engine.Line {
	if isReadLine(request) {
		return engine.Parsef("until %s || answer.status == 404 within %d", isServed, ticks)
	}
	return engine.Parsef("until %s within %d", isServed, ticks)
}

func (j *harmJudge) failedRequest(r *owedRequest, status int, detail *say.Text) *finding {
	own := requestIn(r.line)
	f := &finding{Node: r.step.Node, kind: noAnswer, detail: detail, needsAllLines: own.method != ""}
	f.subject = fmt.Sprintln(r.line.Spec.Name, own, r.isAtLeader(), status)
	for _, id := range j.Lab.View().Lagging() {
		if id == f.Node || r.isAtLeader() {
			f.explain(snapshotCause(j.Lab, id))
		}
	}
	return f
}

func (r *owedRequest) isAtLeader() bool { return r.step.Node == r.step.Leader() }

func (r *owedRequest) sayNode() *say.Text {
	if r.isAtLeader() {
		return say.New("the leader %v", r.step.Node)
	}
	return say.New("the follower %v", r.step.Node)
}

func (r *owedRequest) name() string {
	return cmp.Or(requestIn(r.line).String(), r.line.With("via", view.NodeID(0)).Text)
}

// ask sends a request in a healthy cluster, and waits for a condition on its answer.
func (r *programRun) ask(request, condition string) outcome {
	r.recover()
	began := r.lab.View().Tick
	r.do("%s", request)
	if !r.GoesOn() {
		return untried
	}
	r.do("until %s within %d", condition, answerTicks)
	return outcomeOf(r.answer(), r.lab.View().Tick-began, isReadLine(engine.Parse(request)))
}

// askTwice asks again after a refusal and a pause, because a node may first wait for a lease. The condition is for that answer.
func (r *programRun) askTwice(request, condition string) outcome {
	if first := r.ask(request, isAnswered); first != refused {
		return first
	}
	r.recover()
	r.do("run %d settled", 2*r.lab.Settings().Election)
	return r.ask(request, condition)
}
