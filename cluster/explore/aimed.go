package explore

import (
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/random"
	"raftviz/cluster/view"
)

// aimedRun is a short run of episodes. Most of them have the run's aim: they cause one kind of input, and its receiver
// crashes between two stages of the Ready that follows. A crash at a random moment seldom hits such a place.
type aimedRun struct {
	// schedule has the random numbers, and makes the lines that plain runs have too.
	*schedule
	engine.Run[Finding]
	judge *violationJudge
	aim   *aim
	// possible has the aims that the faults of the Options allow.
	possible []*aim
}

// The number of episodes in a run. Shorter runs would spend most of their time in the start of the cluster.
const minEpisodes, maxEpisodes = 2, 7

// newAimedRun returns a run with an aim. If that is nil, the seed chooses one.
func newAimedRun(o Options, g goal, seed uint64, at *aim) *aimedRun {
	r := &aimedRun{schedule: &schedule{Options: o, chance: random.NewStream(seed)}, judge: g.inMemory(), aim: at}
	r.Run = engine.NewRun[Finding](r.judge.Embedded(), o.Steps)
	for _, a := range aims {
		if a.isPossible(o.Faults) {
			r.possible = append(r.possible, a)
		}
	}
	if o.isAsync() && atThreads.isPossible(o.Faults) {
		r.possible = append(r.possible, &atThreads)
	}
	if !slices.Contains(r.possible, at) {
		r.aim = r.anyAim()
	}
	r.setUp(seed)
	return r
}

func (r *aimedRun) anyAim() *aim { return r.possible[r.chance.Below(len(r.possible))] }

// setUp adds the first lines. A snapshot compacts the whole log, so that a follower soon needs one.
func (r *aimedRun) setUp(seed uint64) {
	c := r.chance
	if r.FewerNodes && !c.OneIn(3) {
		r.Nodes = min(r.aim.minNodes, r.Nodes)
	}
	line := fmt.Sprintf("cluster nodes=%d seed=%d catchup=0", r.Nodes, seed)
	if c.OneIn(3) {
		line += fmt.Sprintf(" snapshot=%d", c.Between(1, 4))
	}
	if c.OneIn(8) {
		line += " prevote=true"
	}
	if len(r.Setup) == 0 {
		r.Setup = []string{"settle"} // the first configuration is the same in every run, and teaches nothing
	}
	odds := 5 // a strike finds more if each node breaks the rule
	if r.judge.passSymptoms && r.aim == &atMembers {
		odds = 1 // only nodes that differ get different quorums
	}
	r.start(line, odds)
}

// play makes the run, and returns its finding.
func (r *aimedRun) play() (*Finding, error) {
	r.settle()
	for left := r.chance.Between(minEpisodes, maxEpisodes); left > 0 && r.GoesOn(); left-- {
		r.elect()
		if r.chance.OneIn(3) {
			r.anyAim().episode(r)
		} else {
			r.aim.episode(r)
		}
	}
	if r.GoesOn() {
		r.readEverywhere()
	}
	if r.Finding == nil && r.Err == nil {
		r.Finding, r.Err = r.judge.finish()
	}
	return r.Finding, errors.Join(r.Err, r.judge.Close())
}

// flush runs the lines that the schedule has. After the end of the run it only removes them.
func (r *aimedRun) flush() {
	for _, line := range r.lines {
		if r.GoesOn() {
			r.Finding, r.Err = r.judge.do(line)
		}
	}
	r.lines, r.lab = r.lines[:0], r.judge.Lab
}

// do runs the lines that the schedule has, and then another one.
func (r *aimedRun) do(format string, args ...any) {
	r.add(format, args...)
	r.flush()
}

// settle settles the cluster, also if a symptom ends the command early.
func (r *aimedRun) settle() {
	for passed := -1; passed != r.judge.Passed; {
		passed = r.judge.Passed
		r.do("settle")
	}
}

func (r *aimedRun) leader() view.NodeID { return r.lab.View().Leader() }

// other returns a random node that is up and is not node id. It returns 0 if there is none.
func (r *aimedRun) other(id view.NodeID) view.NodeID {
	return r.anyNode(func(n *view.Node) bool { return n.Up && n.ID != id })
}

// elect restarts the nodes. If no node leads, one campaigns, as it would after its timeout.
func (r *aimedRun) elect() {
	r.restartAll()
	r.settle()
	for range r.lab.View().Nodes { // a node with a short log loses
		if r.leader() == 0 {
			r.campaign()
			r.settle()
		}
	}
}

// heartbeat lets the leader learn what its followers lack.
func (r *aimedRun) heartbeat() { r.do("tick %d", r.leader()) }

// readEverywhere reads the key of the puts through each node, so that a wrong store gives a client a wrong answer.
func (r *aimedRun) readEverywhere() {
	r.elect()
	for _, id := range r.lab.View().Where(engine.IsUp) {
		r.do("read x via %d", id)
		r.settle()
	}
}

// maxWalk limits the Readies and messages that walk handles. An election of nine nodes needs fewer.
const maxWalk = 150

// walk processes Readies and delivers messages in the order of the command settle. It calls stop before it delivers a
// message. If that returns true, walk returns the message. It returns nil if nothing is left.
func (r *aimedRun) walk(stop func(*view.Message) bool) *view.Message {
	r.flush()
	for i := 0; i < maxWalk && r.GoesOn(); i++ {
		v := r.lab.View()
		if ready := slices.IndexFunc(v.Nodes, engine.HasReady); ready >= 0 {
			r.do("ready %d", v.Nodes[ready].ID)
			continue
		}
		due := slices.IndexFunc(v.Messages, func(m view.InFlight) bool { return int(m.Due) <= v.Tick })
		if due < 0 {
			return nil
		}
		m := v.Messages[due].Message
		if stop(m) {
			return m
		}
		r.do("deliver #%d", m.ID)
	}
	return nil
}

// strike lets the cluster work up to a message of a type. Then the message is lost, or its receiver is interrupted. It
// spares candidates, whose vote is decided.
func (r *aimedRun) strike(t raftpb.MessageType) {
	m := r.walk(func(m *view.Message) bool {
		to := r.lab.Node(m.To)
		return m.Type == t && to != nil && to.Role != view.Candidate
	})
	switch {
	case m == nil:
	case r.Faults.Any(Messages|Loss) && r.chance.OneIn(5):
		r.do("drop #%d", m.ID)
	default:
		r.do("deliver #%d", m.ID)
		r.interrupt(m.To)
	}
	r.settle()
}

// The largest number of stages before an aimed crash. Few Readies have more before Advance. With AsyncStorageWrites, the
// stages of the three lanes follow each other.
const maxStages, maxAsyncStages = 4, 7

// interrupt lets a node run some stages of its Ready. Then the node crashes and restarts.
func (r *aimedRun) interrupt(id view.NodeID) {
	if !r.Faults.Any(Crash|Power) || id == 0 {
		return
	}
	most := maxStages
	if r.isAsync() {
		most = maxAsyncStages
	}
	for range r.chance.Between(1, most) {
		r.do("stage %d", id)
	}
	r.crashAndRestart(id)
	r.flush()
}
