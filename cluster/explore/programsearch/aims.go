package programsearch

import (
	"fmt"
	"slices"

	"raftviz/cluster/explore"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/view"
)

// aim is a kind of episode in a run of a user's program. No aim is made for one mistake. Each combines a kind of fault
// with whatever the program offers: writes, reads, snapshots and changes of the members.
type aim struct {
	// needs has kinds of faults, of which the Options must have one. It is 0 if the episode needs none.
	needs explore.Faults
	// weight says how often it is chosen, in comparison with the others.
	weight int
	play   func(*programRun)
}

// crashAims crash a node within a Ready. They look for the harm of a breach that needs no fault.
var crashAims = []*aim{{explore.Crash, 4, (*programRun).crashInReady}, {explore.Crash, 1, (*programRun).crashInElection}}

var aims = []*aim{
	crashAims[0],
	{explore.Crash | explore.Partition, 6, (*programRun).leaveBehind},
	{explore.Crash, 4, (*programRun).restartSome},
	{explore.Partition, 3, (*programRun).replaceLeader},
	{explore.Members, 4, (*programRun).liveWithNewMembers},
	{explore.Messages | explore.Delay | explore.Partition, 3, (*programRun).loseOnOneLink},
	crashAims[1],
	{explore.Loss | explore.Delay, 1, (*programRun).disturbNetwork},
	{explore.Elections, 1, (*programRun).electWhileWorking},
	{0, 1, (*programRun).work},
}

// possibleAims returns each aim that the faults and the program allow, as often as its weight. The copies are spread out.
func (r *programRun) possibleAims() (all []*aim) {
	for copies, isGrowing := 0, true; isGrowing; copies++ {
		before := len(all)
		for _, a := range aims {
			lacksRequests := a.needs == explore.Members && !r.profile.changesMembers
			if copies < a.weight && (a.needs == 0 || r.Faults.Any(a.needs)) && !lacksRequests {
				all = append(all, a)
			}
		}
		isGrowing = len(all) > before
	}
	return all
}

// work sends writes and reads without a fault.
func (r *programRun) work() {
	r.writeSome()
	r.write(r.via(r.profile.followersPut))
	r.read(r.anyMember())
	if r.chance.OneIn(2) {
		r.fill()
	}
	r.do("settle")
}

// propose gives the leader something to replicate, without waiting for it.
func (r *programRun) propose() {
	switch c := r.chance; {
	case r.canChangeMembers() && c.OneIn(5):
		r.changeMember()
	case c.OneIn(4):
		r.write("")
		r.fill()
	default:
		r.write(r.via(r.profile.followersPut))
	}
}

// crashInReady crashes a node while it saves or applies something. A third node often misses that, so the others rely on it.
func (r *programRun) crashInReady() {
	c, victim := r.chance, r.anyMember()
	if c.OneIn(3) {
		r.writeSome()
	}
	if absent := r.anyMember(victim, r.leader()); absent != 0 && r.Faults.Any(explore.Partition) && c.OneIn(2) {
		r.do("isolate %d", absent)
	}
	r.propose()
	r.interruptAt(victim, []string{hasEntries, hasEntries, hasCommitted}[c.Below(3)])
	r.do("settle")
	r.do("restart %d", victim)
	if leader := r.leader(); leader != 0 && leader != victim && c.OneIn(3) {
		r.do("crash %d", leader)
		r.healAndElect(r.anyMember())
		r.writeSome()
	}
}

// healAndElect repairs the links, and lets a node campaign.
func (r *programRun) healAndElect(id view.NodeID) {
	if r.lab.View().Links.IsDisturbed() {
		r.do("heal")
	}
	if r.Faults.Any(explore.Elections) && id != 0 {
		r.do("campaign %d", id)
	}
	r.do("settle")
}

// crashInElection lets two nodes campaign in one term, and crashes a node while it votes.
func (r *programRun) crashInElection() {
	one := r.anyFollower()
	other := r.anyMember(one, r.leader())
	voter := r.anyMember(one, other)
	if voter == 0 || !r.Faults.Any(explore.Elections) {
		r.crashInReady()
		return
	}
	r.do("campaign %d", one)
	r.do("campaign %d", other)
	r.interruptAt(voter, hasVote)
	r.do("restart %d", voter)
	r.do("settle")
	r.writeSome()
}

// restartSome restarts one node or all, often from a snapshot. Writes come before that snapshot, with it, and after it.
func (r *programRun) restartSome() {
	c := r.chance
	r.writeSome()
	if !c.OneIn(3) {
		r.snapshotAmongWrites()
	}
	restarted := r.restartOneOrAll()
	if c.OneIn(2) {
		r.healAndElect(restarted)
	}
	if c.OneIn(2) { // the node may not have applied its log again
		r.do("until node(%d).lead != 0 within %d", restarted, 2*r.lab.Settings().Election)
		r.write(fmt.Sprintf(" via %d", restarted))
		r.read(restarted)
		r.writeSome()
	}
}

// snapshotAmongWrites lets the nodes take a snapshot.
func (r *programRun) snapshotAmongWrites() {
	if r.chance.OneIn(2) {
		r.write("")
	}
	if r.fill(); r.chance.OneIn(2) {
		r.write("")
	}
	if r.do("settle"); r.chance.OneIn(2) {
		r.writeSome()
	}
}

// restartOneOrAll returns one of the nodes that it has restarted.
func (r *programRun) restartOneOrAll() view.NodeID {
	one := r.anyMember()
	victims := []view.NodeID{one}
	if r.chance.OneIn(3) {
		victims = slices.Clone(engine.NewestMembers(r.lab.View()).Voters)
	}
	for _, id := range victims {
		r.do("crash %d", id)
	}
	for _, id := range victims {
		r.do("restart %d", id)
	}
	return one
}

// leaveBehind makes a follower miss entries, and often so many that it needs a snapshot. Its return is disturbed too.
func (r *programRun) leaveBehind() {
	c, absent := r.chance, r.anyFollower()
	if absent == 0 {
		r.work()
		return
	}
	if r.putAll(); c.OneIn(2) {
		r.writeSome()
	}
	needsSnapshot := r.profile.fill > 0 && !c.OneIn(4)
	last := r.lab.Node(absent).Log.Last()
	r.awayFrom(absent, func() {
		if r.canChangeMembers() && c.OneIn(4) {
			r.changeMember()
			r.do("settle")
		}
		r.writeAtLeader()
		if needsSnapshot {
			r.compactBeyond(last)
		}
	})
	if needsSnapshot {
		r.disturbSnapshot(absent)
		return
	}
	r.read(absent)
	r.do("settle")
}

// writeAtLeader is writeSome while some follower cannot serve.
func (r *programRun) writeAtLeader() {
	for range r.chance.Between(1, 2+len(r.ownRequests)) {
		r.write("")
	}
	r.do("settle")
}

// awayFrom calls do while a node is cut off or down.
func (r *programRun) awayFrom(id view.NodeID, do func()) {
	if r.Faults.Any(explore.Partition) && !(r.Faults.Any(explore.Crash) && r.chance.OneIn(4)) {
		r.do("isolate %d", id)
		defer r.do("heal")
	} else {
		r.do("crash %d", id)
		defer r.do("restart %d", id)
	}
	do()
}

// compactBeyond fills the log until the leader no longer has the entry after an index. Some programs keep the entries of their
// last snapshots.
func (r *programRun) compactBeyond(index uint64) {
	const maxFills = 3
	for fills := 0; fills < maxFills && r.GoesOn() && r.leader() != 0 && r.lab.Node(r.leader()).Log.Compacted <= index; fills++ {
		r.fill()
		r.do("settle")
	}
}

// disturbSnapshot disturbs a node that needs a snapshot: before it gets it, while it saves it, or afterwards.
func (r *programRun) disturbSnapshot(id view.NodeID) {
	switch choice := r.chance.Below(7); {
	case choice <= 1 && r.Faults.Any(explore.Crash):
		r.interruptAt(id, hasLeadersSnapshot)
		r.do("settle")
		r.do("restart %d", id)
	case choice <= 3 && r.Faults.Any(explore.Messages):
		r.do(`until any(messages, .type == "MsgSnap") within 1`)
		r.do("drop %d->%d MsgSnap", r.leader(), id)
	case choice == 4 && r.Faults.Any(explore.Crash):
		r.recover()
		r.restartOneOrAll()
	case choice == 5:
		r.recover()
		r.snapshotAmongWrites()
	default:
		r.read(id)
		r.recover()
		r.healAndElect(r.anyMember())
	}
}

// requestTimeoutTicks is longer than the timeout of most handlers. A handler counts 100 ms for each tick.
const requestTimeoutTicks = 60

// replaceLeader cuts the leader off while clients still ask it. The others elect a new one, and overwrite its entries.
func (r *programRun) replaceLeader() {
	c, old := r.chance, r.leader()
	successor := r.anyFollower()
	if successor == 0 {
		r.work()
		return
	}
	if c.OneIn(2) {
		r.writeSome()
	}
	viaOld := fmt.Sprintf(" via %d", old)
	r.do("isolate %d", old)
	r.write(viaOld)
	if r.Faults.Any(explore.Elections) {
		r.do("campaign %d", successor)
		r.do("settle")
	}
	r.do("until leader != %d within %d", old, 3*r.lab.Settings().Election)
	r.writeAtLeader()
	r.read(old)
	if c.OneIn(3) {
		r.do("tick %d %d", old, requestTimeoutTicks)
	}
	if r.do("settle"); r.Faults.Any(explore.Crash) && c.OneIn(3) { // its files have entries that are never committed
		r.do("crash %d", old)
	}
	if r.profile.fill > 0 && c.OneIn(4) {
		r.compactBeyond(r.lab.Node(old).Log.Last())
	}
}

// maxDelay is the longest delay of a message, in ticks. It is too short for an election.
const maxDelay = 2

// loseOnOneLink loses or delays the messages between the leader and a follower, while both have requests.
func (r *programRun) loseOnOneLink() {
	c, leader, follower := r.chance, r.leader(), r.anyFollower()
	if follower == 0 {
		r.work()
		return
	}
	link := fmt.Sprintf("%d->%d", leader, follower)
	if c.OneIn(2) {
		link = fmt.Sprintf("%d->%d", follower, leader)
	}
	viaFollower := fmt.Sprintf(" via %d", follower)
	switch {
	case r.Faults.Any(explore.Partition) && !c.OneIn(3):
		r.do("cut %s", link)
		r.write(viaFollower)
	case r.Faults.Any(explore.Delay):
		r.do("link %s delay=%d", link, maxDelay)
		r.write(viaFollower)
	default:
		r.write(viaFollower)
		r.reach(leader, hasEntries)
		r.do("ready %d", leader)
		r.do("drop %s", link)
	}
	r.writeAtLeader()
	if c.OneIn(4) { // its requests time out, and their entries are applied later
		r.do("tick %d %d", follower, requestTimeoutTicks)
	}
	if r.lab.View().Links.IsDisturbed() {
		r.do("heal")
	}
	r.read(follower)
	r.do("settle")
}

// disturbNetwork lets all links lose or delay messages for some ticks.
func (r *programRun) disturbNetwork() {
	c := r.chance
	if r.Faults.Any(explore.Delay) && (!r.Faults.Any(explore.Loss) || c.OneIn(2)) {
		r.do("link all delay=0..%d", maxDelay)
	} else {
		r.do("link all loss=%d%%", c.Between(10, 40))
	}
	for range c.Between(2, 3) {
		r.propose()
		r.read(r.anyMember())
		r.do("run 1 settled")
	}
}

// electWhileWorking changes the leader while requests are on their way.
func (r *programRun) electWhileWorking() {
	id := r.anyMember()
	r.propose()
	if r.chance.OneIn(2) {
		r.reach(r.anyMember(), hasEntries)
	}
	if r.chance.OneIn(3) {
		r.do("transfer %d", id)
	} else {
		r.do("campaign %d", id)
	}
	r.read(r.anyMember())
	r.write(fmt.Sprintf(" via %d", id))
	r.do("settle")
}

// liveWithNewMembers changes the members. Then the nodes must keep that change in snapshots, restarts and elections.
func (r *programRun) liveWithNewMembers() {
	c := r.chance
	if r.profile.fill > 0 && c.OneIn(4) { // a new member then needs a snapshot
		r.writeSome()
		r.compactBeyond(0)
	}
	for range c.Between(1, 2) {
		if r.changeMember(); !c.OneIn(5) {
			r.do("settle")
			r.recover()
		}
	}
	r.recover()
	if c.OneIn(2) {
		r.snapshotAmongWrites()
	}
	candidate := r.anyMember()
	if r.Faults.Any(explore.Crash) && !c.OneIn(3) {
		candidate = r.restartOneOrAll()
	}
	r.healAndElect(candidate)
	r.writeSome()
}

func (r *programRun) canChangeMembers() bool {
	return r.Faults.Any(explore.Members) && r.profile.changesMembers
}

// The limits of the members. With two voters, a removal can end the cluster for good, which Raft allows.
const minVotersForRemoval, maxAddedNodes = 3, 2

// changeMember proposes to add or to remove a member. Sometimes the change is pointless, as after an operator's mistake.
func (r *programRun) changeMember() {
	c, v := r.chance, r.lab.View()
	hasRoom := len(v.Nodes) < min(r.Nodes+maxAddedNodes, view.MaxNodes)
	isSettled := v.Leader() != 0 && v.Node(v.Leader()).PendingConfIndex <= v.Node(v.Leader()).Applied
	switch choice := c.Below(10); {
	case choice == 0:
		r.do("add %d", r.anyMember())
	case choice == 1 && v.Node(view.MaxNodes) == nil:
		r.do("http DELETE /%d", view.MaxNodes)
	case choice >= 6 && isSettled && len(engine.NewestMembers(v).Voters) >= minVotersForRemoval:
		r.do("remove %d", r.anyMember())
	case hasRoom:
		r.do("add %d", engine.NewNode(r.chance, r.lab))
	}
}
