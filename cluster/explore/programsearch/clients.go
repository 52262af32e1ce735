package programsearch

import (
	"fmt"
	"slices"

	"raftviz/cluster/view"
)

// This file has the requests that clients send in a run.

// putLine returns a put with a new value. via is "" or " via N".
func (r *programRun) putLine(key, via string) string {
	r.puts++
	return fmt.Sprintf("put %s %d%s", key, r.puts, via)
}

// via returns "" for the leader, or " via N" for any member if followers serve a request.
func (r *programRun) via(atFollowers outcome) string {
	if id := r.anyMember(); atFollowers == served && id != 0 && id != r.leader() {
		return fmt.Sprintf(" via %d", id)
	}
	return ""
}

// write sends a put, or one of the user's requests. via is "" or " via N".
func (r *programRun) write(via string) {
	c := r.chance
	if len(r.ownRequests) == 0 || r.profile.hasKeys && c.OneIn(3) {
		r.do("%s", r.putLine(r.keys[c.Below(len(r.keys))], via))
		return
	}
	request := r.numbered(r.ownRequests[c.Below(len(r.ownRequests))])
	if len(r.sent) > 0 && c.OneIn(4) { // as a client does that has got no answer
		request = r.sent[c.Below(len(r.sent))]
	}
	r.sent = append(r.sent, request)
	r.send(request, via)
}

// putAll gives each key a value, so that a later write has something to change.
func (r *programRun) putAll() {
	if !r.profile.hasKeys {
		r.sendAll()
		return
	}
	for _, key := range r.keys {
		r.do("%s", r.putLine(key, ""))
	}
	r.do("settle")
}

// writeSome sends some writes through any members. Some of them overlap.
func (r *programRun) writeSome() {
	most := 2
	if len(r.ownRequests) > 0 {
		most = 4
	}
	for left := r.chance.Between(1, most); left > 0; left-- {
		if r.write(r.via(r.profile.followersPut)); left == 1 || r.chance.OneIn(2) {
			r.do("settle")
		}
	}
}

// read asks a node for a key, if the program has a linearizable read.
func (r *programRun) read(id view.NodeID) {
	if r.profile.forms.Read.Exists() && id != 0 {
		for _, key := range usualKeys {
			r.do("read %s via %d", key, id)
		}
	}
}

// sentRequest is one of the user's requests that a run has sent.
type sentRequest struct {
	given, filled ownRequest
}

// numbered fills the placeholders of a request with a new number.
func (r *programRun) numbered(given ownRequest) sentRequest {
	return sentRequest{given, given.filled(len(r.sent) + 1)}
}

// send sends one of the user's requests, and keeps its call.
func (r *programRun) send(request sentRequest, via string) {
	before := len(r.lab.Processes().Debuggee.UserCalls)
	r.do("%s", request.filled.line(via))
	r.calls[request.given] = append(r.calls[request.given], r.lab.Processes().Debuggee.UserCalls[before:]...)
}

// sendAll sends each of the run's own requests to the leader.
func (r *programRun) sendAll() {
	for _, given := range r.ownRequests {
		request := r.numbered(given)
		r.sent = append(r.sent, request)
		r.send(request, "")
	}
	r.do("settle")
}

// chooseRequests sets the requests and the keys of the run.
func (r *programRun) chooseRequests() {
	p := r.profile
	var leftOut []ownRequest
	for _, request := range p.requests {
		switch {
		case request.isGet() && request == request.filled(1):
			r.ownGets = append(r.ownGets, request)
		case len(p.requests) == 1 || !r.chance.OneIn(4):
			r.ownRequests = append(r.ownRequests, request)
		default: // so a known bug of one request does not end each run
			leftOut = append(leftOut, request)
		}
	}
	if !p.hasKeys && !hasWrite(r.ownRequests) {
		r.ownRequests = append(r.ownRequests, leftOut...)
	}
	for _, request := range r.ownRequests {
		if key := p.forms.Get.KeyIn(request.filled(1).target); key != "" && !request.isGet() && !slices.Contains(r.keys, key) {
			r.keys = append(slices.Clip(r.keys), key)
		}
	}
}

func hasWrite(all []ownRequest) bool {
	return slices.ContainsFunc(all, func(r ownRequest) bool { return !r.isGet() })
}

// hasSent reports whether a GET of a comparison repeats one of the user's requests.
func (r *programRun) hasSent(given ownRequest, get string) bool {
	isSame := func(s sentRequest) bool { return s.given == given && s.filled.onWire().String() == get }
	return isSame(sentRequest{given, given}) || slices.ContainsFunc(r.sent, isSame)
}
