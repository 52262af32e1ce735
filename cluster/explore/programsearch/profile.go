package programsearch

import (
	"cmp"
	"slices"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/say"
)

// profile is what the search has learnt about a program in runs without faults. The other runs ask only what it can do.
type profile struct {
	forms debuggee.Requests
	// hasKeys is set if a put succeeds, and a GET of its key then has a value. replacesValue is set if that is the put's value.
	hasKeys, replacesValue bool
	// followersPut and followersRead say what followers do with these requests. Without keys, the user's writes count as puts.
	followersPut, followersRead outcome
	// change shows a commit of the plain build. It is nil if no GET has shown a write.
	change     *debuggee.Change
	readsClock bool
	// fill is the number of entries that causes a snapshot, 0 if none was seen.
	fill int
	// failsAtFill is set if the search for that number has ended with a finding.
	failsAtFill bool
	// changesMembers is set if the program has raftexample's requests for members.
	changesMembers bool
	// requests are the user's own ones that the runs send. remarks says what is odd about any.
	requests []ownRequest
	remarks  []*say.Text
	// atLeader has the outcome of each request in a new cluster.
	atLeader map[ownRequest]outcome
}

func (p *profile) remark(text *say.Text) { p.remarks = append(p.remarks, text) }

func (p *profile) putForm() debuggee.Form { return cmp.Or(p.forms.Put, p.forms.PlainPut) }

func (p *profile) declaresPut() bool { return p.forms.Put.Exists() && p.forms.PutGuess == nil }

// mayLackKeys reports whether the user has given other writes, and has declared no read of a key.
func (p *profile) mayLackKeys() bool {
	declaresRead := p.forms.Read.Exists() && p.forms.ReadGuess == nil
	return hasWrite(p.requests) && !declaresRead
}

// doWithoutKeys leaves the search only the requests that the user has declared. It fails if none of them writes.
func (p *profile) doWithoutKeys(reason *say.Text) error {
	if put := p.forms.Put; p.declaresPut() {
		p.requests = append(p.requests, ownRequest{put.Method, put.Target, put.Body})
	}
	if !hasWrite(p.requests) {
		return say.Errorf("%s; give the program's put and read with --put and --read, or its other requests with --request", reason)
	}
	p.forms.Read = debuggee.Form{}
	p.remark(say.New("no keys: %s, so the runs send only your requests", reason))
	return nil
}

// learnt returns the profile in sentences.
func (p *profile) learnt() []*say.Text {
	var all []*say.Text
	if p.hasKeys {
		all = append(all, p.sayPut(), p.sayRead(), sayFollowers(say.Word("a put"), p.followersPut), sayFollowers(say.Word("a read"), p.followersRead))
		all = slices.DeleteFunc(all, func(t *say.Text) bool { return t == nil })
	}
	all = append(all, p.saySnapshots())
	if !p.changesMembers {
		all = append(all, say.New("members: %s adds no member, so no run changes them", "POST /ID"))
	}
	return append(all, p.remarks...)
}

// sayFollowers returns nil for a request that was not tried.
func sayFollowers(request any, o outcome) *say.Text {
	switch o {
	case served:
		return say.New("a follower serves %s", request)
	case refused:
		return say.New("a follower refuses or redirects %s", request)
	case unanswered:
		return say.New("a follower does not answer %s", request)
	}
	return nil
}

func (p *profile) sayPut() *say.Text {
	promise := say.New("%s promises nothing with its answer (see --put)", p.forms.PlainPut.String())
	if p.forms.Put.Exists() {
		promise = cmp.Or(p.forms.PutGuess, say.New("%s answers after the commit", p.forms.Put.String()))
	}
	if !p.replacesValue {
		return say.New("a put: %s; %s does not return just its value, so values are compared only between nodes", promise, p.forms.Get.String())
	}
	return say.New("a put: %s; it replaces the value", promise)
}

func (p *profile) sayRead() *say.Text {
	if !p.forms.Read.Exists() {
		return say.New("a read: %s may return a stale value (see --read)", p.forms.Get.String())
	}
	return say.New("a read: %s", cmp.Or(p.forms.ReadGuess, say.New("%s is linearizable", p.forms.Read.String())))
}

// quickThreshold is the highest threshold with which the empty entries take little of a run's time.
const quickThreshold = 1000

func (p *profile) saySnapshots() *say.Text {
	switch threshold := p.fill - 1; {
	case p.fill == 0 && p.failsAtFill:
		return say.New("snapshots: unknown, because the program fails before its first one")
	case p.fill == 0:
		return say.New("snapshots: it takes none within %d empty entries; if a flag lowers its threshold, give that after --", slices.Max(thresholds))
	case threshold > quickThreshold:
		return say.New("snapshots: it takes one after at most %d entries; if it has a flag that lowers this to 100, give that after -- for a faster search", threshold)
	default:
		return say.New("snapshots: it takes one after at most %d entries", threshold)
	}
}

// unseen returns what the runs cannot show about the program.
func (p *profile) unseen() []say.Word {
	all := []say.Word{say.Word("state that no GET shows"), say.Word("a wrong answer to your own requests on which all nodes agree")}
	if len(p.requests) == 0 {
		all = append(all, say.Word("your other requests (see --request)"))
	}
	if !p.forms.Read.Exists() || !p.replacesValue {
		all = append(all, say.Word("stale reads"))
	}
	if hasWrite(p.requests) {
		all = append(all, say.Word("a write of your own that gets no answer after a fault"))
	}
	if p.change == nil {
		all = append(all, say.Word("the real transport and ticks, because no GET has shown a write"))
	}
	if p.fill == 0 {
		all = append(all, say.Word("snapshots"))
	}
	if !p.changesMembers {
		all = append(all, say.Word("membership changes"))
	}
	return append(all, say.Word("clocks that differ between nodes"), say.Word("data races"), say.Word("faults of power and disks"))
}
