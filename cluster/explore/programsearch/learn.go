package programsearch

import (
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file fills the profile. Each of its parts gets a new cluster without faults.

// learnKeys learns what a put and a read do, or that the program has no keys.
func (r *programRun) learnKeys() {
	p := r.profile
	r.ask("get x", mayBeAnswered)
	before := r.answer()
	reason := r.whyNoKeys()
	if p.hasKeys = reason == nil; !r.GoesOn() {
		return
	}
	if !p.hasKeys {
		r.Err = p.doWithoutKeys(reason)
		return
	}
	r.ask(r.putLine("x", ""), isAnswered)
	r.recoverAndCompare() // it waits for a store that applies late
	began := r.lab.View().Tick
	if r.ask("get x", isAnswered); r.lab.View().Tick > began {
		p.remark(say.New("the keys are not compared: %s", say.New("a get needs ticks, and a comparison makes none")))
	}
	p.replacesValue = r.answer().Means(view.Answer{Status: 200, Body: fmt.Sprint(r.puts)})
	if !r.answer().Means(before) {
		p.change = &debuggee.Change{Writes: []wire.Request{p.putForm().Fill("x", "1")}, Get: p.forms.Get.Fill("x", ""), Before: before}
	}
	r.learnRead()
}

// whyNoKeys sends the first put. It returns why the program is no store of keys, nil if it is one or if the run has ended.
func (r *programRun) whyNoKeys() *say.Text {
	p, begin := r.profile, r.lab.View().Committed.Index
	if r.askTwice(r.putLine("x", ""), isAnswered) == refused && r.GoesOn() {
		if p.declaresPut() {
			r.Err = say.Errorf("the program answers a put with %d; if its request is not %s, give it with --put", r.answer().Status, p.putForm().String())
		}
		return say.New("%s gets %d", p.putForm().String(), r.answer().Status)
	}
	if r.recover(); r.lab.View().Committed.Index == begin && p.mayLackKeys() {
		return say.New("%s commits no entry", p.putForm().String())
	}
	r.recoverAndCompare()
	status := statusWithoutValue(r.lab.View().Timing.Compared)
	hasLostPut := status == 404 && p.forms.GetShowsPut() && !p.mayLackKeys()
	if status == 0 || hasLostPut {
		return nil
	}
	if r.Finding != nil && r.Finding.kind == wrongStore {
		r.Finding = nil
	}
	return say.New("%s gets %d after a put", p.forms.Get.String(), status)
}

// statusWithoutValue returns the status for the first key of a comparison, if no node has a value. Otherwise it returns 0.
func statusWithoutValue(c *view.Comparison) int {
	if c == nil || len(c.Rows) == 0 || len(c.Nodes) == 0 || slices.ContainsFunc(c.Rows[0].Answers, view.Answer.HasValue) {
		return 0
	}
	return c.Rows[0].Answers[0].Status
}

// learnRead tries the linearizable read. If the leader refuses it, the guess or the declaration is wrong.
func (r *programRun) learnRead() {
	forms := &r.profile.forms
	if !forms.Read.Exists() || r.askTwice("read x", isAnswered) != refused || !r.GoesOn() {
		return
	}
	if forms.ReadGuess == nil {
		r.Err = say.Errorf("the program answers a read with %d; if its request is not %s, give it with --read", r.answer().Status, forms.Read.String())
	}
	r.profile.remark(say.New("%s gets %d; does the program have this request?", forms.Read.String(), r.answer().Status))
	forms.Read = debuggee.Form{}
}

// learnFollowersPut learns whether followers serve a put. A program may leave that to its leader.
func (r *programRun) learnFollowersPut() {
	if id := r.anyFollower(); id != 0 {
		r.profile.followersPut = r.ask(fmt.Sprintf("put y 1 via %d", id), isAnswered)
	}
}

func (r *programRun) learnFollowersRead() {
	if id := r.anyFollower(); id != 0 {
		r.ask("put y 1", isAnswered)
		r.profile.followersRead = r.ask(fmt.Sprintf("read y via %d", id), isAnswered)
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
		r.profile.failsAtFill = r.Finding != nil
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
	if exit := r.Finding.exit(); exit.IsUsage {
		r.profile.changesMembers = false
		r.profile.remark(say.New("a new member does not start: %s", exit.Say()))
	}
	if !r.profile.changesMembers && r.Finding != nil && r.Finding.Node > view.NodeID(r.Nodes) {
		r.Finding = nil
	}
}

// has reports whether an event of a kind has occurred from a step on.
func (r *programRun) has(from int, kind view.EventKind) (found bool) {
	r.lab.Kept().Walk(from, func(_ int, events []view.Event) bool {
		found = slices.ContainsFunc(events, func(e view.Event) bool { return e.Kind == kind })
		return !found
	})
	return found
}
