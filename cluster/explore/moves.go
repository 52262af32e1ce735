package explore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/view"
)

// move adds the commands of one fault to a schedule.
type move struct {
	// kinds are the kinds of faults that the move can cause. The move is used if the options have
	// one of them.
	kinds Faults
	// weight says how often the move is used, in comparison with the others.
	weight int
	do     func(*schedule)
}

var moves = []move{
	{Crash | Power, 3, (*schedule).crash},
	{Crash | Power, 5, (*schedule).crashAtStage},
	{Crash | Power, 2, (*schedule).crashSeveral},
	{Crash | Power, 2, (*schedule).makeFollowerLag},
	{Disk, 1, (*schedule).failDisk},
	{Partition, 4, (*schedule).partition},
	{Partition, 3, (*schedule).isolateLeader},
	{Loss | Delay, 2, (*schedule).link},
	{Messages | Delay, 4, (*schedule).message},
	{Elections, 4, (*schedule).campaign},
	{Elections, 5, (*schedule).campaignTwice},
	{Elections, 2, (*schedule).tickOrTransfer},
	{Members, 4, (*schedule).member},
	{AllFaults, 1, func(s *schedule) { s.add("snapshot %d", s.anyNode(engine.IsUp)) }},
}

// power returns the end of a crash command: " power" if the machine loses power, or "" if only the
// process is killed. If the options have both kinds, it chooses one.
func (s *schedule) power() string {
	if s.Faults.Any(Power) && (!s.Faults.Any(Crash) || s.chance.OneIn(2)) {
		return " power"
	}
	return ""
}

// crash crashes a node, and usually restarts it at once.
func (s *schedule) crash() {
	id := s.anyNode(engine.IsUp)
	s.add("crash %d%s", id, s.power())
	if !s.chance.OneIn(4) {
		s.add("restart %d", id)
	}
}

// crashAtStage makes a node crash before a stage, and usually restarts it later.
func (s *schedule) crashAtStage() {
	id, stages := s.anyNode(engine.IsUp), view.Stages()
	if s.isAsync() {
		stages = slices.DeleteFunc(view.AllStages(), func(s view.Stage) bool { return s.Lane() == view.NoLane })
	}
	s.add("crash %d at %v%s", id, stages[s.chance.Below(len(stages))], s.power())
	s.steps(5, 40)
	if !s.chance.OneIn(4) {
		s.add("restart %d", id)
	}
}

// crashAndRestart crashes a node and restarts it at once. In a mixed cluster the node can get another version of raft.
func (s *schedule) crashAndRestart(id view.NodeID) {
	s.add("crash %d%s", id, s.power())
	if len(s.Raft) > 0 && slices.Min(s.Raft) != slices.Max(s.Raft) {
		s.add("restart %d raft=%v", id, s.Raft[s.chance.Below(len(s.Raft))])
		return
	}
	s.add("restart %d", id)
}

// crashSeveral crashes several nodes together and restarts them. So the cluster can lose entries
// that only some nodes had saved. Then one of these nodes campaigns.
func (s *schedule) crashSeveral() {
	power := s.power()
	var down []view.NodeID
	for _, n := range s.lab.View().Nodes {
		if n.Up && !s.chance.OneIn(3) {
			s.add("crash %d%s", n.ID, power)
			down = append(down, n.ID)
		}
	}
	for _, id := range down {
		s.add("restart %d", id)
	}
	if len(down) > 0 && s.Faults.Any(Elections) {
		s.add("campaign %d", down[s.chance.Below(len(down))])
	}
}

// makeFollowerLag keeps a node down until the others have compacted the entries that it needs.
// After the restart it gets a snapshot. The cluster then makes single steps, so that stepOrCrash
// can crash a node at any point of this.
func (s *schedule) makeFollowerLag() {
	id := s.anyNode(engine.IsUp)
	s.add("crash %d%s", id, s.power())
	for range s.snapshot + s.chance.Below(s.snapshot) {
		s.put("x", "")
		s.steps(5, 15)
	}
	s.add("step 40")
	s.add("restart %d", id)
	s.singleSteps = 40
}

// stepOrCrash makes one step. If a node is processing a snapshot, it sometimes crashes this node
// instead.
func (s *schedule) stepOrCrash() {
	if id := s.anyNode(hasSnapshot); id != 0 && s.Faults.Any(Crash|Power) && s.chance.OneIn(4) {
		s.crashAndRestart(id)
		return
	}
	s.add("step")
}

// With AsyncStorageWrites, a slow disk or another delay can stall a thread. stallWeight is the weight of this move.
const (
	stalls      = Disk | Delay
	stallWeight = 8
)

// stallThread stalls a storage thread of a node, often for longer than an election takes.
func (s *schedule) stallThread() {
	s.add("stall %d %d lane=%v", s.anyNode(engine.IsUp), s.chance.Between(1, 3*s.election), s.anyThread())
}

func (s *schedule) anyThread() view.Lane {
	if s.chance.OneIn(2) {
		return view.AppendLane
	}
	return view.ApplyLane
}

// writing has the stages in which a node writes to its disk.
var writing = []view.Stage{view.SaveSnapshot, view.SaveWAL, view.TriggerSnapshot}

func (s *schedule) failDisk() {
	s.add("fail-disk %d at %v", s.anyNode(engine.IsUp), writing[s.chance.Below(len(writing))])
}

// partition cuts a link, isolates a node, splits the cluster, or repairs all links.
func (s *schedule) partition() {
	switch s.chance.Below(4) {
	case 0:
		s.add("cut %s", s.anyLink())
	case 1:
		s.add("isolate %d", s.anyNode(engine.IsUp))
	case 2:
		s.add("heal")
	default:
		s.split()
	}
}

// split puts each node into one of two groups.
func (s *schedule) split() {
	var groups [2][]string
	for _, n := range s.lab.View().Nodes {
		i := s.chance.Below(2)
		groups[i] = append(groups[i], fmt.Sprint(int(n.ID)))
	}
	if groups[0] != nil && groups[1] != nil {
		s.add("partition %s | %s", strings.Join(groups[0], ","), strings.Join(groups[1], ","))
	}
}

// isolateLeader isolates a leader while clients still send it requests. The other nodes often have
// enough time to elect a new leader.
func (s *schedule) isolateLeader() {
	c := s.chance
	id := s.anyNode(engine.IsLeader)
	if id == 0 {
		return
	}
	s.add("isolate %d", id)
	via := fmt.Sprintf(" via %d", id)
	for range c.Between(1, 3) {
		s.put(s.anyKey(), via)
	}
	if c.OneIn(2) {
		s.add("read %s%s", s.anyKey(), via)
	}
	s.steps(20, 40*s.election)
	if c.OneIn(2) {
		s.request()
		s.steps(10, 30)
	}
	s.add("heal")
}

// anyLink returns one direction between two nodes, such as "1->2".
func (s *schedule) anyLink() string {
	from := s.anyNode(engine.IsAny)
	to := s.anyNode(func(n *view.Node) bool { return n.ID != from })
	return fmt.Sprintf("%d->%d", from, cmp.Or(to, from))
}

// link makes one link or all links slow or unreliable.
func (s *schedule) link() {
	c := s.chance
	name := "all"
	if c.OneIn(2) {
		name = s.anyLink()
	}
	if s.Faults.Any(Delay) && (!s.Faults.Any(Loss) || c.OneIn(2)) {
		low := c.Below(3)
		s.add("link %s delay=%d..%d", name, low, low+c.Below(3))
	} else {
		s.add("link %s loss=%d%%", name, c.Between(5, 60))
	}
}

// message delays, drops, duplicates or delivers messages of one link.
func (s *schedule) message() {
	c, flights := s.chance, s.lab.View().Messages
	if len(flights) == 0 {
		s.steps(1, 6)
		return
	}
	m := flights[c.Below(len(flights))]
	which := fmt.Sprintf("%d->%d", m.From, m.To)
	if c.OneIn(2) {
		which += " " + m.Type.String()
	}
	switch {
	case s.Faults.Any(Delay) && (!s.Faults.Any(Messages) || c.OneIn(4)):
		s.add("delay %s %d", which, c.Between(1, 2*s.election))
	case c.OneIn(3):
		s.add("drop %s", which)
	case c.OneIn(2):
		s.add("duplicate %s", which)
	default:
		s.add("deliver %s", which)
	}
}

func (s *schedule) campaign() { s.add("campaign %d", s.anyNode(engine.IsUp)) }

// campaignTwice makes two nodes campaign at the same time. Sometimes a node crashes during the
// election.
func (s *schedule) campaignTwice() {
	s.campaign()
	s.campaign()
	s.steps(2, 25)
	if s.Faults.Any(Crash|Power) && s.chance.OneIn(2) {
		s.crashAndRestart(s.anyNode(engine.IsUp))
		s.steps(2, 25)
	}
}

// tickOrTransfer ticks only one node, sets its election timeout, or transfers the leadership to it.
func (s *schedule) tickOrTransfer() {
	c, id := s.chance, s.anyNode(engine.IsUp)
	switch c.Below(3) {
	case 0:
		s.add("tick %d %d", id, c.Between(1, 2*s.election))
	case 1:
		s.add("timeout %d %d", id, c.Between(s.election, 2*s.election-1))
	default:
		s.add("transfer %d", id)
	}
}

// member changes the membership.
func (s *schedule) member() {
	c, id := s.chance, s.anyNode(engine.IsUp)
	switch c.Below(6) {
	case 0:
		s.add("add %d", s.newNode())
	case 1:
		s.add("add %d learner", s.newNode())
	case 2:
		if learner := s.anyNode(engine.IsLearner); learner != 0 {
			s.add("promote %d", learner)
		}
	case 3:
		s.add("remove %d", id)
	case 4:
		how := []string{"auto", "implicit", "explicit"}
		s.add("change +%d -%d %s", s.newNode(), id, how[c.Below(len(how))])
	default:
		s.add("leave-joint")
	}
}
