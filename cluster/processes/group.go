// Package processes runs a cluster whose nodes are the processes of a user's program. It owns the processes, the requests to
// them, and the probes of what these mean. It calls sim, act and debuggee.
package processes

import (
	"cmp"
	"maps"
	"reflect"

	"raftviz/cluster/act"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/disk"
	"raftviz/cluster/internal/steplog"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Group has the processes of a cluster. A nil Group stands for another kind of cluster: its methods then return nothing or
// a refusal.
type Group struct {
	Debuggee *debuggee.Cluster
	sim      *sim.Cluster
	running  map[view.NodeID]*stepped
	// asked are the settings of the command "cluster". Those of sim also have the program's raft.Config.
	asked setting.Settings
	// places has the arguments of each node's first start, with which it also restarts.
	places map[view.NodeID]debuggee.Place
	// probed has the result of each probe that was run.
	probed map[string]probeResult
	// ofUser has the requests of the command "http". newest is the last request of a command, nil for none.
	ofUser []sentRequest
	newest *debuggee.Call
	// gets has the last get of each key that was answered at once.
	gets map[string]answeredGet
	// varying has the GETs whose answers change by themselves.
	varying map[wire.Request]bool
	// clockMoves has the steps before which the program's clock has moved.
	clockMoves []int
	// firstCrashes are those of step 0. hasAdopted is set once a process has told its raft.Config.
	firstCrashes map[debuggee.Moment]*debuggee.Crash
	hasAdopted   bool
	// earlyPuts are the puts that have got their 204, and whose commit no client's node has seen.
	earlyPuts []*view.Request
}

// stepped is the process of a member that is up.
type stepped struct {
	*debuggee.Process
	// outbox has the messages that the network has not got yet.
	outbox []*view.Message
	// answeredEarly has the IDs of the puts that have got their 204, and whose commit has not been seen.
	answeredEarly map[uint64]bool
	// finished is the index up to which the entries of such puts were looked for.
	finished uint64
	// halt is the last call of Stop, or of a Propose that blocks the loop, for which the lab has warned.
	halt *view.Source
}

// Start starts a cluster in virtual time with a process of a program for each node.
func Start(s setting.Settings, p *debuggee.Program) (*sim.Cluster, error) { return start(s, p, nil) }

func start(s setting.Settings, p *debuggee.Program, firstCrashes map[debuggee.Moment]*debuggee.Crash) (*sim.Cluster, error) {
	if err := cmp.Or(s.Validate(), checkForProgram(s, p)); err != nil {
		return nil, err
	}
	d, err := debuggee.NewCluster(p)
	if err != nil {
		return nil, err
	}
	c := sim.New(s, disk.InMemory(disk.Contents{Nodes: s.Nodes})) // it stays empty
	g := &Group{
		Debuggee: d, sim: c, running: map[view.NodeID]*stepped{}, asked: s,
		places: map[view.NodeID]debuggee.Place{}, probed: map[string]probeResult{}, gets: map[string]answeredGet{},
		varying: map[wire.Request]bool{}, firstCrashes: firstCrashes,
	}
	maps.Copy(d.Crashes, firstCrashes)
	d.Reaches, d.Thresholds = g.reaches, thresholds(s)
	c.Mode, c.Runner, c.Log.SkipsPastFiles = runner{g, c.Mode}, runner{g, c.Mode}, true
	return c, c.Starter.Start()
}

// Of returns the Group of a cluster, nil unless Start has started it.
func Of(c *sim.Cluster) *Group {
	r, _ := c.Runner.(runner)
	return r.Group
}

// Program returns the argument of Start. It is safe to call at any time.
func (g *Group) Program() *debuggee.Program {
	if g == nil {
		return nil
	}
	return g.Debuggee.Program
}

// RestartLater is act.Restart, but first moves the clock of a user's program forward on all nodes. raftviz's own nodes read no clock.
func RestartLater(c *sim.Cluster, id view.NodeID, seconds int) error {
	g, step := Of(c), c.Log.Len()
	if g == nil {
		return act.Restart(c, id)
	}
	g.Debuggee.LaterSeconds += seconds
	err := act.Restart(c, id)
	if isRefused := c.Log.Len() == step; isRefused {
		g.Debuggee.LaterSeconds -= seconds
	} else {
		g.clockMoves = append(g.clockMoves, step)
	}
	return err
}

// checkForProgram returns an error for a setting that a program decides itself.
func checkForProgram(s setting.Settings, p *debuggee.Program) error {
	defaults := setting.Defaults()
	for _, r := range setting.Rows {
		isAllowed := r.OfLab || r.OfExample && p.Example != nil
		if !isAllowed && !reflect.DeepEqual(r.In(&s).Interface(), r.In(&defaults).Interface()) {
			return say.Errorf("cluster: the program decides %s itself; change it in its source or its flags", r.Key)
		}
	}
	return nil
}

// thresholds returns the values for raftexample's variables. It is zero if the user has given neither, so raftexample keeps its own.
func thresholds(s setting.Settings) debuggee.Thresholds {
	if defaults := setting.Defaults(); !s.HasThresholds && s.Snapshot == defaults.Snapshot && s.CatchUp == defaults.CatchUp {
		return debuggee.Thresholds{}
	}
	return debuggee.Thresholds{Snapshot: s.Snapshot, CatchUp: s.CatchUp}
}

// adopt takes raft's settings from the first process.
func (g *Group) adopt(c *wire.Config) {
	s := &g.sim.Settings
	s.Election, s.Heartbeat, s.PreVote, s.CheckQuorum = c.ElectionTick, c.HeartbeatTick, c.PreVote, c.CheckQuorum
	s.MessageSize, s.Uncommitted, s.CommittedSize = c.MaxSizePerMsg, c.MaxUncommittedEntriesSize, c.MaxCommittedSizePerReady
	s.Inflight, s.InflightBytes = c.MaxInflightMsgs, c.MaxInflightBytes
	s.NoForwarding, s.StepDown, s.NoValidation = c.DisableProposalForwarding, c.StepDownOnRemoval, c.DisableConfChangeValidation
	s.Raft = view.Versions{g.Debuggee.Raft}
	if c.LeaseReads {
		s.ReadOnly = "lease"
	}
	timing := s.Timing()
	timing.First, g.hasAdopted = g.sim.Starter.First, true
	now := g.sim.Log.ChangeTiming()
	timing.PlannedCrashes, timing.CrashedBefore, timing.LastSeen = now.PlannedCrashes, now.CrashedBefore, now.LastSeen
	g.sim.Log.Safety, *now = steplog.NewChecker(*s), *timing
}

// Lines returns what a node has recorded so far, nil unless the nodes are a program that records its lines. It is safe to call
// at any time.
func (g *Group) Lines(id view.NodeID) *linelog.Log {
	if g == nil {
		return nil
	}
	return debuggee.LinesOf(g.Debuggee).Log(id)
}
