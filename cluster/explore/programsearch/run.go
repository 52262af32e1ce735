package programsearch

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/explore"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/random"
	"raftviz/cluster/view"
)

// programRun is a run of a user's program. Each of its episodes begins in a healthy cluster, and ends with the recovery and a
// comparison of the stores. A later write could hide a difference, so it does not wait for the end of the run.
//
// Its lines name what they wait for, and count no steps. So they keep their meaning if others are removed, and after a fix.
type programRun struct {
	Options
	engine.Run[finding]
	chance *random.Stream
	judge  *harmJudge
	// lab is that of the judge, nil if the cluster has not started.
	lab *cluster.Lab
	// puts is the number of puts so far. Each put has its number as its value.
	puts int

	profile *profile
	// ownRequests are those of the profile that this run sends. sent has the ones that it has sent.
	ownRequests []ownRequest
	sent        []sentRequest
	// calls has the calls for each of the user's requests.
	calls map[ownRequest][]*debuggee.Call
	// ownGets are the user's GETs without placeholders. The run sends each once, and "compare" repeats them.
	ownGets []ownRequest
	// keys are the keys of its puts. They include those that the user's requests name, so that these find a value.
	keys []string
	seed uint64
	// breachedIn is the aim of the episode with the first breach, nil for none.
	breachedIn *aim
}

// newRun starts the cluster of a run.
func newRun(o Options, c criteria, p *profile, seed uint64) *programRun {
	r := &programRun{Options: o, chance: random.NewStream(seed), judge: c.newJudge(), profile: p}
	r.Run = engine.NewRun[finding](r.judge.Embedded(), o.Steps)
	r.keys, r.seed = usualKeys, seed
	r.calls = map[ownRequest][]*debuggee.Call{}
	r.chooseRequests()
	r.do("cluster nodes=%d", o.Nodes)
	return r
}

// usualKeys has few keys, so that requests conflict.
var usualKeys = []string{"x", "y"}

// maxRunSteps limits the checks of a run, because all its steps are kept in memory.
const maxRunSteps = 1_000_000

// do runs a line, unless the run has ended.
func (r *programRun) do(format string, args ...any) {
	if r.GoesOn() {
		r.Finding, r.Err = r.judge.DoLine(engine.Parsef(format, args...))
		r.lab = r.judge.Lab
	}
}

func (r *programRun) leader() view.NodeID { return r.lab.View().Leader() }

func (r *programRun) anyNode(keep func(*view.Node) bool) view.NodeID {
	return engine.AnyNode(r.chance, r.lab, keep)
}

// maxEpisodes is low, because each further episode makes a finding slower to shorten.
const maxEpisodes = 3

// play makes the episodes and the ending. If focus is not nil, most episodes have that aim.
func (r *programRun) play(focus *aim) {
	c := r.chance
	if r.Faults.Any(explore.Crash) && c.OneIn(12) {
		r.interruptAt(r.anyNode(engine.IsUp), hasEntries) // it saves the first configuration
	}
	r.recover()
	for _, request := range r.ownGets {
		r.send(sentRequest{request, request}, "")
	}
	possible := r.possibleAims()
	next := possible[r.seed%uint64(len(possible))] // so the first seeds have each aim
	for left := c.Between(1, maxEpisodes); left > 0 && r.isReady(); left-- {
		if slices.Contains(possible, focus) && !c.OneIn(4) {
			next = focus
		}
		r.playEpisode(next)
		next = possible[c.Below(len(possible))]
	}
	r.withoutLimit(r.serveAgain)
	if r.profile.readsClock && r.Faults.Any(explore.Crash) && r.seed%clockSeeds == 1 {
		r.withoutLimit(r.restartLater)
	}
}

// isReady reports whether an episode can begin.
func (r *programRun) isReady() bool { return r.GoesOn() && isHealthy(r.lab) }

func (r *programRun) playEpisode(a *aim) {
	hadBreach := r.judge.FirstBreach() != nil
	a.play(r)
	r.withoutLimit(r.recoverAndCompare)
	if !hadBreach && r.judge.FirstBreach() != nil {
		r.breachedIn = a
	}
}

// withoutLimit calls do also if the run has made all its steps.
func (r *programRun) withoutLimit(do func()) {
	defer func(steps int) { r.MaxSteps = steps }(r.MaxSteps)
	r.MaxSteps = maxRunSteps
	do()
}

// end closes the cluster. It returns the finding of the run, which can be a breach without harm.
func (r *programRun) end() (*finding, error) {
	if r.Finding == nil && r.Err == nil {
		r.Finding = r.judge.breached()
	}
	return r.Finding, errors.Join(r.Err, r.judge.Close())
}

func (r *programRun) answer() view.Answer { return r.lab.View().Timing.Answer }

// recover ends all faults, and waits until the members have caught up. A change of the members can commit meanwhile, and
// then another node must start or stop.
func (r *programRun) recover() {
	const maxRounds = 3
	for round := 0; round < maxRounds && r.GoesOn() && !isHealthy(r.lab); round++ {
		v := r.lab.View()
		if v.Links.IsDisturbed() {
			r.do("heal")
		}
		for _, id := range downMembers(r.lab, v) {
			r.do("restart %d", id)
		}
		for _, id := range formerMembers(r.lab.View()) {
			r.do("crash %d", id)
		}
		if r.do(caughtUpLine); r.lab.View().CaughtUp() && hasLateMessage(r.lab.View()) {
			r.do("run %d", maxDelay)
		}
	}
}

func (r *programRun) recoverAndCompare() {
	r.recover()
	r.do("compare")
	r.do("check")
}

// lastKey is the key of the put that must succeed at the end.
const lastKey = "z"

// serveAgain requires that a put and the reads succeed after all faults.
func (r *programRun) serveAgain() {
	if r.recover(); !r.profile.hasKeys {
		r.writeSome()
	} else {
		r.askTwice(r.putLine(lastKey, r.via(r.profile.followersPut)), isServed)
	}
	if r.profile.forms.Read.Exists() {
		r.recover()
		r.do("read %s%s", usualKeys[0], r.via(r.profile.followersRead))
		r.askTwice("read "+usualKeys[1]+r.via(r.profile.followersRead), isServed)
	}
	r.recoverAndCompare()
}

// clockSeeds is the number of seeds of which one moves the clock.
const clockSeeds = 4

// laterSeconds is longer than most leases.
const laterSeconds = 24 * 60 * 60

// restartLater lets a node apply its log again at a later time. Each write comes twice, so that the second meets the first.
func (r *programRun) restartLater() {
	r.putAll()
	r.sendAll()
	r.sendAll()
	r.recover()
	id := cmp.Or(r.anyFollower(), r.anyMember())
	r.do("crash %d", id)
	r.do("restart %d later=%d", id, laterSeconds)
	r.recover()
	r.do("compare")
}

// anyMember returns a member that is up and is none of some nodes, 0 if there is none.
func (r *programRun) anyMember(except ...view.NodeID) view.NodeID {
	members := engine.NewestMembers(r.lab.View())
	return r.anyNode(func(n *view.Node) bool { return n.Up && members.Has(n.ID) && !slices.Contains(except, n.ID) })
}

// anyFollower returns a member that is up and does not lead, 0 if there is none.
func (r *programRun) anyFollower() view.NodeID { return r.anyMember(r.leader()) }

// fill proposes enough entries for a snapshot, if the program takes any.
func (r *programRun) fill() {
	if r.profile.fill > 0 {
		r.do("fill %d", r.profile.fill)
	}
}

// These are conditions on the Ready of a node.
const (
	hasEntries         = "len(ready(%d).entries) > 0"
	hasCommitted       = "len(ready(%d).committedEntries) > 0"
	hasVote            = "ready(%d).hardState.vote != 0"
	hasLeadersSnapshot = "ready(%d).snapshot != nil"
)

// reach runs the cluster until a node has taken a Ready with a condition, and reports whether it has.
func (r *programRun) reach(id view.NodeID, condition string) bool {
	if id == 0 {
		return false
	}
	r.do("until %s within 1", fmt.Sprintf(condition, id))
	return r.GoesOn() && r.lab.Node(id).Ready != nil
}

// maxStatements is above the number of statements in the usual loops.
const maxStatements = 12

// interruptAt lets a node run some statements of a Ready with a condition, and then crashes it. Half of these crashes follow
// the first statement that others can notice, because a promise is then easiest to break.
func (r *programRun) interruptAt(id view.NodeID, condition string) {
	if !r.reach(id, condition) {
		return
	}
	followsPromise, count := r.chance.OneIn(2), r.chance.Between(0, maxStatements)
	for ran := 0; r.GoesOn() && r.lab.Node(id).Ready != nil && (followsPromise || ran < count); ran++ {
		before := r.judge.Steps()
		r.do("stage %d", id)
		hasPromised := r.has(before, view.Sent) || r.has(before, view.Acknowledged) || r.has(before, view.SavedSnapshot) && r.chance.OneIn(3)
		if followsPromise && hasPromised || r.judge.Steps() == before {
			break
		}
	}
	r.do("crash %d", id)
}
