package explore

import (
	"fmt"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/random"
	"raftviz/cluster/view"
)

// schedule makes the commands of a plain run, one line at a time. It alternates between bursts of
// faults and calm rounds, in which the cluster has time to recover. The lines depend on the
// seed and on the state of the cluster.
//
// A seed must keep its lines in later releases. So a new kind of fault draws random numbers only if a new option asks for it.
type schedule struct {
	Options
	chance *random.Stream
	// lab is the cluster for which the next line is made.
	lab *cluster.Lab
	// election is the cluster's election timeout in ticks. snapshot is the number of entries
	// between two snapshots.
	election, snapshot int

	// lines has the next lines.
	lines []string
	// faults has the moves that can be used in a burst, each as often as its weight.
	faults []func(*schedule)
	// burst is the number of faults left in the current burst. calm is the number of calm
	// rounds left before the next one.
	burst, calm int
	// singleSteps is the number of rounds left in which the cluster makes only one step.
	singleSteps int
	// puts is the number of puts so far. Each put has its number as its value.
	puts int
}

func newSchedule(o Options, seed uint64) *schedule {
	s := &schedule{Options: o, chance: random.NewStream(seed), calm: 1}
	for _, m := range moves {
		for range m.weight {
			if o.Faults.Any(m.kinds) {
				s.faults = append(s.faults, m.do)
			}
		}
	}
	if o.isAsync() && o.Faults.Any(stalls) {
		s.faults = append(s.faults, slices.Repeat([]func(*schedule){(*schedule).stallThread}, stallWeight)...)
	}
	s.setUp(seed)
	return s
}

// setUp adds the line that starts a cluster with frequent elections and snapshots, the Setup, and
// the lines that break the rules of the Options.
func (s *schedule) setUp(seed uint64) {
	c := s.chance
	s.election, s.snapshot = c.Between(3, 9), c.Between(2, 12)
	line := fmt.Sprintf("cluster nodes=%d seed=%d election=%d snapshot=%d catchup=%d", s.Nodes, seed, s.election, s.snapshot, c.Below(s.snapshot))
	if c.OneIn(5) {
		line += " prevote=true"
	}
	if c.OneIn(4) {
		line += " checkquorum=true"
	}
	if s.Faults.Any(Delay) && c.OneIn(4) {
		line += fmt.Sprintf(" delay=%d", c.Between(1, 2))
	}
	s.start(line, 2)
}

// start adds a line that starts a cluster, with the versions of the Options. Then it adds the Setup, and the lines that
// break the rules. In one of `odds` cases only one node breaks a rule.
func (s *schedule) start(line string, odds int) {
	if len(s.Raft) > 0 {
		line += " raft=" + s.Raft.String()
	} else if s.isAsync() {
		line += " raft=" + view.Raft37.String()
	}
	if s.isAsync() {
		line += " async=true"
	}
	s.add("%s", line)
	s.lines = append(s.lines, s.Setup...)
	for _, r := range s.Violate {
		if s.chance.Below(odds) < odds-1 {
			s.add("violate %v", r)
		} else {
			s.add("violate %v on %d", r, s.chance.Between(1, s.Nodes))
		}
	}
}

// next returns the next line for cluster l. The first line starts the cluster, so l is nil there.
func (s *schedule) next(l *cluster.Lab) string {
	s.lab = l
	for len(s.lines) == 0 {
		s.round()
	}
	line := s.lines[0]
	s.lines = s.lines[1:]
	return line
}

// round adds the lines of one round.
func (s *schedule) round() {
	switch {
	case s.anyNode(engine.IsUp) == 0:
		s.restartAll()
	case s.singleSteps > 0:
		s.singleSteps--
		s.stepOrCrash()
	case s.burst > 0:
		s.burst--
		s.fault()
	case s.calm > 0:
		s.calm--
		for range s.chance.Between(1, 3) {
			s.request()
		}
		s.steps(30, 200)
	default:
		s.repair()
	}
}

// fault adds a fault and a few steps. Sometimes it also adds a request or a restart.
func (s *schedule) fault() {
	c := s.chance
	if len(s.faults) > 0 {
		s.faults[c.Below(len(s.faults))](s)
	}
	if c.OneIn(2) {
		s.request()
	}
	s.fewSteps()
	if id := s.anyNode(engine.IsDown); id != 0 && c.OneIn(2) {
		s.add("restart %d", id)
	}
}

// fewSteps adds a line that runs one stage or one Ready of a node, some ticks, or some steps.
func (s *schedule) fewSteps() {
	c := s.chance
	id := s.anyNode(engine.HasReady)
	switch {
	case id != 0 && s.isAsync() && c.OneIn(3):
		s.add("stage %d lane=%v", id, view.Lanes()[c.Below(len(view.Lanes()))])
	case id != 0 && c.OneIn(6):
		s.add("stage %d", id)
	case id != 0 && c.OneIn(6):
		s.add("ready %d", id)
	case c.OneIn(12):
		s.add("tick all %d", c.Between(1, s.election))
	case c.OneIn(3):
		s.steps(1, 8)
	default:
		s.steps(8, 80)
	}
}

// repair ends a burst. It repairs the network, restarts the nodes and gives them time to elect
// a leader.
func (s *schedule) repair() {
	s.add("heal")
	s.restartAll()
	s.steps(30, 200)
	s.calm, s.burst = s.chance.Below(4), s.chance.Between(2, 9)
}

// restartAll restarts the nodes that are down. It seldom restarts a removed node, because that node
// stops as soon as it applies its removal again.
func (s *schedule) restartAll() {
	before := len(s.lines)
	for _, n := range s.lab.View().Nodes {
		if !n.Up && (!n.Removed || s.chance.OneIn(20)) {
			s.add("restart %d", n.ID)
		}
	}
	if len(s.lines) == before && s.anyNode(engine.IsUp) == 0 {
		s.add("restart %d", s.anyNode(engine.IsAny))
	}
}

// add adds a line.
func (s *schedule) add(format string, args ...any) {
	s.lines = append(s.lines, fmt.Sprintf(format, args...))
}

// steps adds a line that makes a random number of steps, low..high.
func (s *schedule) steps(low, high int) { s.add("step %d", s.chance.Between(low, high)) }

// keys has few keys, so that requests conflict.
var keys = []string{"x", "y"}

func (s *schedule) anyKey() string { return keys[s.chance.Below(len(keys))] }

// request adds a client's put or read, which goes to the leader or to a random node.
func (s *schedule) request() {
	key, via := s.anyKey(), ""
	if s.chance.OneIn(2) {
		via = fmt.Sprintf(" via %d", s.anyNode(engine.IsUp))
	}
	if s.chance.OneIn(4) {
		s.add("read %s%s", key, via)
	} else {
		s.put(key, via)
	}
}

// put adds a put. via is "" or " via N".
func (s *schedule) put(key, via string) {
	s.puts++
	s.add("put %s %d%s", key, s.puts, via)
}

func hasSnapshot(n *view.Node) bool {
	rd, _ := n.Work(n.BusyLane())
	return engine.IsBusy(n) && rd != nil && rd.Snapshot != nil
}

func (s *schedule) anyNode(keep func(*view.Node) bool) view.NodeID {
	return engine.AnyNode(s.chance, s.lab, keep)
}

func (s *schedule) newNode() view.NodeID { return engine.NewNode(s.chance, s.lab) }
