package programsearch

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/debuggee"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// profile is what the search has learnt about a program in runs without faults. The other runs ask only what it can do.
type profile struct {
	forms debuggee.Requests
	// putStatus is the status of a put that has succeeded. replacesValue is set if a GET then returns its value.
	putStatus     int
	replacesValue bool
	// followersPut and followersRead are set if followers serve these requests.
	followersPut, followersRead bool
	// fill is the number of entries that causes a snapshot, 0 if none was seen.
	fill int
	// failsAtFill is set if the search for that number has ended with a finding.
	failsAtFill bool
	// changesMembers is set if the program has raftexample's requests for members.
	changesMembers bool
	// requests are the user's own ones that the runs send. remarks says what is odd about any.
	requests []ownRequest
	remarks  []*say.Text
}

// learnRequests learns what a put and a read do.
func (r *programRun) learnRequests() {
	p := r.profile
	r.put("x", "")
	r.do("until answer.status != 0 within %d", answerTicks)
	if !r.goesOn() {
		return
	}
	if answer := r.answer(); !answer.HasValue() {
		r.err = say.Errorf("the program answers a put with %d; if its request is not %s, give it with --put", answer.Status, r.putForm().String())
		return
	}
	p.putStatus = r.answer().Status
	r.recoverAndCompare()
	r.putAndAwait("x", "")
	r.do("settle")
	r.do("get x")
	r.awaitValue()
	p.replacesValue = r.answer().Means(view.Answer{Status: 200, Body: fmt.Sprint(r.puts)})
	if p.forms.Read.Exists() {
		r.do("read x")
		r.awaitValue()
	}
	r.learnFollowers()
}

func (r *programRun) putForm() debuggee.Form {
	if forms := r.profile.forms; forms.Put.Exists() {
		return forms.Put
	}
	return r.profile.forms.PlainPut
}

// learnFollowers learns whether followers serve requests. A program may leave them to its leader.
func (r *programRun) learnFollowers() {
	p, follower := r.profile, r.anyFollower()
	if follower == 0 {
		return
	}
	r.recover()
	r.do("put y 1 via %d", follower)
	r.do("run 1 settled")
	p.followersPut = r.answer().Status == p.putStatus
	if r.recover(); p.forms.Read.Exists() {
		r.do("read x via %d", follower)
		r.do("run 1 settled")
		p.followersRead = r.answer().ShowsStore()
	}
}

// thresholds are the sizes of the log at which the search looks for a snapshot.
var thresholds = []int{10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000}

// learnThreshold learns after how many entries the program takes a snapshot.
func (r *programRun) learnThreshold() {
	for _, size := range thresholds {
		if !r.isReady() || r.profile.fill > 0 {
			return
		}
		begin := r.judge.Steps()
		r.do("fill %d", max(size+1-int(r.lab.Node(r.leader()).Log.Last()), 1))
		r.recover()
		if r.has(begin, view.TriggeredSnapshot) || r.has(begin, view.SavedSnapshot) {
			r.profile.fill = size + 1
		}
		r.profile.failsAtFill = r.found != nil
	}
}

// learnMembers learns whether the program adds a member as raftexample does. If not, the new node need not start.
func (r *programRun) learnMembers() {
	leader := r.leader()
	begin := r.lab.Node(leader).Log.Last()
	r.do("add %d", engine.NewNode(r.chance, r.lab))
	r.do("settle")
	added := r.lab.Node(leader).Log.Entry(begin + 1)
	r.profile.changesMembers = added != nil && added.Type != raftpb.EntryNormal
	if !r.profile.changesMembers && r.found != nil && r.found.Node > view.NodeID(r.Nodes) {
		r.found = nil
	}
}

// learnOwnRequests sends each of the user's requests once. It leaves out a GET that depends on the node from the start.
func (r *programRun) learnOwnRequests() {
	p := r.profile
	p.requests = slices.DeleteFunc(p.requests, func(request ownRequest) bool {
		dependsOnNode := request.method == "GET" && r.differsByNode(request.filled(1))
		if dependsOnNode {
			p.remarks = append(p.remarks, say.New("%s is left out, because the nodes answer it differently before any write", request.String()))
		}
		return dependsOnNode
	})
	for _, request := range p.requests {
		r.do("%s", request.filled(1).line(""))
		r.do("settle")
		if status := r.answer().Status; slices.Contains(unknownRequest, status) || status == 404 && request.method != "GET" {
			p.remarks = append(p.remarks, say.New("%s gets %d; does the program have this request?", request.String(), status))
		}
	}
}

// unknownRequest has the statuses with which a server says that it has not understood a request.
var unknownRequest = []int{400, 405, 501}

func (r *programRun) differsByNode(request ownRequest) bool {
	var answers []view.Answer
	for _, id := range r.lab.View().Where(engine.IsUp) {
		r.do("%s", request.line(fmt.Sprintf(" via %d", id)))
		r.do("settle")
		if r.answer().HasValue() {
			answers = append(answers, r.answer())
		}
	}
	return slices.ContainsFunc(answers, func(a view.Answer) bool { return !a.Means(answers[0]) })
}

// has reports whether an event of a kind has occurred from a step on.
func (r *programRun) has(from int, kind view.EventKind) (found bool) {
	r.lab.Walk(from, func(_ int, events []view.Event) bool {
		found = slices.ContainsFunc(events, func(e view.Event) bool { return e.Kind == kind })
		return !found
	})
	return found
}

// learnt returns the profile in sentences.
func (p *profile) learnt() []*say.Text {
	all := []*say.Text{p.sayPut(), p.sayRead(), p.saySnapshots()}
	if !p.changesMembers {
		all = append(all, say.New("members: %s adds no member, so no run changes them", "POST /ID"))
	}
	return append(all, p.remarks...)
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
		return say.New("snapshots: it takes one after at most %d entries; a flag after -- that lowers this to 100 makes the search faster", threshold)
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
	if p.fill == 0 {
		all = append(all, say.Word("snapshots"))
	}
	if !p.changesMembers {
		all = append(all, say.Word("changes of the members"))
	}
	return append(all, say.Word("data races"), say.Word("faults of power and disks"))
}
