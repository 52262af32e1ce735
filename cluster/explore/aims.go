package explore

import (
	"fmt"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// aim is a kind of episode in an aimed run. An episode begins in a cluster that has settled, and leaves its links whole.
type aim struct {
	// needs has kinds of faults, of which the Options must have one. It is 0 if the episode needs none.
	needs Faults
	// minNodes is the size of the smallest cluster in which the episode does something.
	minNodes int
	episode  func(*aimedRun)
}

func (a *aim) isPossible(allowed Faults) bool { return a.needs == 0 || allowed.Any(a.needs) }

var (
	atPuts    = aim{0, 1, (*aimedRun).interruptPut}
	atMembers = aim{Members, 3, (*aimedRun).changeMembers}
	// atThreads needs AsyncStorageWrites.
	atThreads = aim{stalls, 3, (*aimedRun).workWhileStalled}

	aims = []*aim{
		&atPuts,
		&atMembers,
		{Elections, 3, (*aimedRun).interruptVote},
		{Crash | Power | Messages | Loss, 2, (*aimedRun).interruptReplication},
		{Crash | Power | Partition, 3, (*aimedRun).interruptSnapshot},
		{Crash | Power, 1, (*aimedRun).restartFromSnapshot},
		{Partition, 3, (*aimedRun).divide},
		{Replay, 3, (*aimedRun).replayToOldLeader},
	}
)

// putSome gives the leader one or two puts at once.
func (r *aimedRun) putSome() {
	for range r.chance.Between(1, 2) {
		r.put("x", "")
	}
	r.flush()
}

// interruptPut interrupts the leader while it processes puts, or lets them succeed.
func (r *aimedRun) interruptPut() {
	r.putSome()
	if !r.chance.OneIn(3) {
		r.interrupt(r.leader())
	}
	r.settle()
}

// interruptVote makes two nodes campaign in the same term, and interrupts a node that is asked for its vote.
func (r *aimedRun) interruptVote() {
	one := r.anyNode(engine.IsUp)
	r.do("campaign %d", one)
	r.do("campaign %d", r.other(one))
	r.strike(raftpb.MsgVote)
}

// interruptReplication interrupts a follower that gets entries, or the leader that gets the answer. Then the leader relies
// on what the follower has acknowledged, or another node campaigns with what it has.
func (r *aimedRun) interruptReplication() {
	r.putSome()
	if r.chance.OneIn(3) {
		r.strike(raftpb.MsgAppResp)
	} else {
		r.strike(raftpb.MsgApp)
	}
	if r.Faults.Any(Elections) && r.chance.OneIn(2) {
		r.campaign()
	} else {
		r.heartbeat()
	}
	r.settle()
}

// interruptSnapshot makes a follower miss entries that the leader then compacts, and interrupts it when the snapshot arrives.
func (r *aimedRun) interruptSnapshot() {
	r.without(r.other(r.leader()), func() {
		r.putSome()
		r.settle()
		r.do("snapshot %d", r.leader())
	})
	r.heartbeat()
	r.strike(raftpb.MsgSnap)
}

// without calls do while a node is cut off or down. If the faults allow neither, the node takes part.
func (r *aimedRun) without(id view.NodeID, do func()) {
	switch {
	case r.Faults.Any(Partition):
		r.do("isolate %d", id)
		defer r.do("heal")
	case r.Faults.Any(Crash | Power):
		r.do("crash %d%s", id, r.power())
		defer r.do("restart %d", id)
	}
	do()
}

// restartFromSnapshot restarts a node that has a snapshot, and entries after it.
func (r *aimedRun) restartFromSnapshot() {
	id := r.anyNode(engine.IsUp)
	if r.chance.OneIn(2) {
		r.do("snapshot %d", id)
	}
	r.putSome()
	r.settle()
	r.crashAndRestart(id)
	r.settle()
}

// changeMembers changes the members, often after a snapshot, or while one node does not learn of it. Then the nodes may have
// different quorums, so it sometimes divides them.
func (r *aimedRun) changeMembers() {
	c := r.chance
	if c.OneIn(3) {
		r.do("snapshot %d", r.leader())
	}
	change := func() {
		for range c.Between(1, 2) {
			if c.OneIn(2) {
				r.add("add %d", r.newNode())
			} else {
				r.member()
			}
			r.settle()
		}
	}
	if c.OneIn(3) {
		r.without(r.other(r.leader()), change)
	} else {
		change()
	}
	if r.Faults.Any(Partition) && (r.judge.passSymptoms || c.OneIn(2)) {
		r.divide()
	}
}

// divide divides the cluster into two groups. Each group tries to have a leader, and to commit a put.
func (r *aimedRun) divide() {
	r.split()
	r.flush()
	for _, group := range r.lab.View().Links.Groups {
		id := group[r.chance.Below(len(group))]
		if !engine.IsLeader(r.lab.Node(id)) && r.Faults.Any(Elections) {
			r.do("campaign %d", id)
			r.settle()
		}
		r.put("x", fmt.Sprintf(" via %d", id))
		r.settle()
	}
	r.do("heal")
	r.heartbeat()
	r.settle()
}

// workWhileStalled stalls a storage thread of a node, so that its other lanes run ahead. The node can win an election
// meanwhile, and one follower can miss its entries. In the end the thread continues, or the node crashes with what is in its queue.
func (r *aimedRun) workWhileStalled() {
	c, id := r.chance, r.anyNode(engine.IsUp)
	campaigns := r.Faults.Any(Elections) && c.OneIn(2)
	r.do("stall %d 1 lane=%v", id, r.anyThread())
	var first *view.Message // the first entries that the node sends as leader
	if campaigns {
		r.do("campaign %d", id)
		first = r.walk(func(m *view.Message) bool { return m.Type == raftpb.MsgApp })
	}
	if first != nil && r.Faults.Any(Messages|Loss) && c.OneIn(2) {
		r.do("drop #%d", first.ID)
		r.without(first.To, func() {
			r.putSome()
			r.settle()
		})
	} else {
		r.anyAim().episode(r)
	}
	if r.Faults.Any(Crash|Power) && c.OneIn(2) {
		r.crashAndRestart(id)
	}
	r.do("tick %d", id) // it ends the stall
	if r.settle(); campaigns {
		r.do("campaign %d", id)
		r.settle()
	}
	r.putSome()
	r.settle()
}

// replayToOldLeader keeps copies of the messages that the leader gets for some requests. Then another node replaces the
// leader, which does not notice it. The old leader gets another request, and the copies.
func (r *aimedRun) replayToOldLeader() {
	old := r.leader()
	var copies []int
	for range r.chance.Between(1, 2) {
		r.anyRequest(r.anyNode(engine.IsUp))
		r.walk(func(m *view.Message) bool {
			// raft does not recognize a repeated proposal, and says so. An application must.
			if m.To == old && m.Type != raftpb.MsgProp {
				copies = append(copies, r.keepCopy(m))
			}
			return false
		})
	}
	r.do("isolate %d", old)
	r.do("campaign %d", r.other(old))
	r.settle()
	r.putSome()
	r.settle()
	r.anyRequest(old)
	for _, id := range copies {
		r.do("deliver #%d", id)
	}
	r.settle()
	r.do("heal")
	r.heartbeat()
	r.settle()
}

// anyRequest gives a node a put or a read.
func (r *aimedRun) anyRequest(id view.NodeID) {
	if via := fmt.Sprintf(" via %d", id); r.chance.OneIn(2) {
		r.put("x", via)
	} else {
		r.add("read x%s", via)
	}
	r.flush()
}

// keepCopy makes a copy of a message that the schedule does not deliver, and returns its number.
func (r *aimedRun) keepCopy(m *view.Message) int {
	r.do("duplicate #%d", m.ID)
	flights := r.lab.View().Messages
	id := flights[len(flights)-1].ID
	r.do("delay #%d %d", id, setting.MaxTicks)
	return id
}
