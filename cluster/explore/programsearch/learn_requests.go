package programsearch

import (
	"fmt"
	"slices"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/agreement"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file learns what the user's own requests do.

// learnOwnRequests sends each request to the leader once.
func (r *programRun) learnOwnRequests() {
	p := r.profile
	p.requests = slices.DeleteFunc(p.requests, r.leavesOut)
	unchanged, begin := r.askGets(), r.lab.View().Committed.Index
	var writes []wire.Request
	for _, request := range p.requests {
		result := r.ask(request.filled(1).line(""), mayBeAnswered)
		p.atLeader[request] = result
		r.remarkOn(request, result)
		if result == served && !request.isGet() && p.change == nil {
			writes = append(writes, request.filled(1).onWire())
			p.change = changeOf(writes, unchanged, r.askGets())
		}
	}
	r.recover()
	if commits := r.lab.View().Committed.Index > begin; !commits && !p.hasKeys && r.GoesOn() {
		r.Err = say.Errorf("no request commits an entry; give a write that succeeds in a new cluster with --request (%s)", say.Join(p.remarks, "; "))
	}
}

// leavesOut reports whether a request is a GET that cannot be compared even before a write. It adds a remark then.
func (r *programRun) leavesOut(request ownRequest) bool {
	if !request.isGet() {
		return false
	}
	leader := r.leader()
	switch {
	case r.answersDiffer(request, leader, leader):
		r.profile.remark(agreement.SayVaries(request.String()))
	case r.answersDiffer(request, r.lab.View().Where(engine.IsUp)...):
		r.profile.remark(say.New("%s is left out, because the nodes answer it differently before any write", request.String()))
	default:
		return false
	}
	return true
}

func (r *programRun) answersDiffer(request ownRequest, nodes ...view.NodeID) bool {
	var answers []view.Answer
	for _, id := range nodes {
		r.do("%s", request.filled(1).line(fmt.Sprintf(" via %d", id)))
		r.do("settle")
		if r.answer().ShowsStore() {
			answers = append(answers, r.answer())
		}
	}
	return slices.ContainsFunc(answers, func(a view.Answer) bool { return !a.Means(answers[0]) })
}

// unknownRequest has the statuses with which a server says that it has not understood a request.
var unknownRequest = []int{400, 404, 405, 501}

func (r *programRun) remarkOn(request ownRequest, result outcome) {
	switch status := r.answer().Status; {
	case !r.GoesOn():
	case result == unanswered:
		r.profile.remark(say.New("%s gets no answer from the leader; that is right only if it waits for something", request.String()))
	case result == refused && slices.Contains(unknownRequest, status):
		r.profile.remark(say.New("%s gets %d; does the program have this request?", request.String(), status))
	}
}

// answeredGet is one of the user's GETs with the leader's answer.
type answeredGet struct {
	request ownRequest
	answer  view.Answer
}

func (r *programRun) askGets() (all []answeredGet) {
	r.recover()
	for _, request := range r.profile.requests {
		if request.isGet() {
			r.do("%s", request.filled(1).line(""))
			r.do("settle")
			all = append(all, answeredGet{request.filled(1), r.answer()})
		}
	}
	return all
}

// changeOf returns the first GET whose answer some writes have changed, nil for none.
func changeOf(writes []wire.Request, before, after []answeredGet) *debuggee.Change {
	for i, get := range before {
		if now := after[i].answer; now.ShowsStore() && !now.Means(get.answer) {
			return &debuggee.Change{Writes: writes, Get: get.request.onWire(), Before: get.answer}
		}
	}
	return nil
}

// learnOwnAtFollower sends the same requests in the same order, so each meets the store that it has met at the leader. A follower
// must answer those that the leader has served. The leader gets the others.
func (r *programRun) learnOwnAtFollower() {
	p, follower := r.profile, r.anyFollower()
	for _, request := range p.requests {
		result := untried
		if p.atLeader[request] == served && follower != 0 {
			result = r.ask(request.filled(1).line(fmt.Sprintf(" via %d", follower)), isAnswered)
		}
		if result == refused || result == unanswered {
			p.remark(sayFollowers(request.String(), result))
		}
		if result != served {
			r.ask(request.filled(1).line(""), mayBeAnswered)
		} else if !p.hasKeys && !request.isGet() {
			p.followersPut = served
		}
		r.do("settle")
	}
}

// learnRetries delays the commit of each write until its handler has given up. If that proposes again, both entries commit.
func (r *programRun) learnRetries() {
	leader := r.leader()
	r.do("isolate %d", leader)
	if r.profile.hasKeys {
		r.do("put x 1")
	}
	for _, request := range r.profile.requests {
		if !request.isGet() {
			r.do("%s", request.filled(1).line(""))
		}
	}
	r.do("tick %d %d", leader, requestTimeoutTicks)
	r.do("settle")
	r.recover()
}
