package processes

import (
	"maps"
	"slices"

	"raftviz/cluster/act"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// This file crashes a user's program just before one of its lines.

// LineCrash plans a crash before the Count-th run of a line. Its node can be down, or be added later. With debuggee.AnyStep, the
// runs count from now on. Otherwise only those in that step do.
type LineCrash struct {
	debuggee.Moment
	At    view.Source
	Count int
}

var errNoLines = say.Errorf("crash: only a program in raftviz debug has lines; give a stage, such as save-wal")

func (g *Group) newCrash(c LineCrash) (*debuggee.Crash, error) {
	if g == nil {
		return nil, errNoLines
	}
	crash, err := g.Program().NewCrash(c.At, c.Count)
	if err != nil {
		return nil, say.Errorf("crash: %w", err)
	}
	return crash, nil
}

// CrashAtLine replaces the plan for a node. A plan for one step makes no step itself, so a replay can add it to a run without
// changing the numbers of the steps.
func (g *Group) CrashAtLine(c LineCrash) error {
	crash, err := g.newCrash(c)
	if err != nil {
		return err
	}
	if c.Step != debuggee.AnyStep && c.Step < g.sim.Log.Len() {
		return say.Errorf("crash: step %d has run already; give a later one, or crash at the line of a walk", c.Step)
	}
	g.Debuggee.Crashes[c.Moment] = crash
	if c.Step != debuggee.AnyStep {
		return nil
	}
	plan := say.New("will crash before it next runs %s", crash.At.String())
	if c.Count > 1 {
		plan = say.New("will crash before run %d of %s", c.Count, crash.At.String())
	}
	return g.recordPlan(c.Node, &crash.At, say.New(`%s, unless you type "crash %d cancel"`, plan, c.Node))
}

// CancelCrash removes the plan of CrashAtLine for any step.
func CancelCrash(c *sim.Cluster, id view.NodeID) error {
	g, at := Of(c), c.Log.View().Timing.PlannedCrashes[id]
	if at == nil {
		return say.Errorf("crash: no crash of %v before a line is planned", id)
	}
	delete(g.Debuggee.Crashes, debuggee.Moment{Node: id, Step: debuggee.AnyStep})
	return g.recordPlan(id, nil, say.New("will not crash before %s", at.String()))
}

func (g *Group) recordPlan(id view.NodeID, at *view.Source, plan *say.Text) error {
	setOfNode(&g.sim.Log.ChangeTiming().PlannedCrashes, id, at)
	g.sim.Log.Emit(view.Event{Kind: view.CrashPlanned, Node: id, Reason: plan})
	if g.sim.Members.Get(id) == nil {
		id = 0 // the screen selects the node of a step
	}
	return g.sim.Log.Record(view.Step{Kind: view.KindControl, Node: id})
}

// WithFirstCrash is CrashAtLine for step 0, which must be the only step. It returns a new cluster.
func (g *Group) WithFirstCrash(c LineCrash) (*sim.Cluster, error) {
	crash, err := g.newCrash(c)
	if err != nil {
		return nil, err
	}
	if err := act.Known(g.sim, "crash", c.Node); err != nil {
		return nil, err
	}
	crashes := map[debuggee.Moment]*debuggee.Crash{}
	maps.Copy(crashes, g.firstCrashes)
	crashes[c.Moment] = crash
	return start(g.asked, g.Program(), crashes)
}

func (g runner) BeforeCrash(m *sim.Member) {
	setOfNode(&g.sim.Log.ChangeTiming().CrashedBefore, m.ID, g.running[m.ID].HeldAt())
}

// HasCodeFailed lets a removed member exit with any status.
func (g runner) HasCodeFailed(n *view.Node) bool {
	exit := g.Debuggee.Exits[n.ID]
	return exit == nil || exit.Panic != "" || !n.Removed && newestConfig(g.sim.Log.View()).Has(n.ID)
}

// crashed records that a process has reached the line of its plan.
func (g *Group) crashed(m *sim.Member, crash *debuggee.Crash) {
	e := view.CrashedEvent(m.ID, false, 0)
	e.Reason = say.New("crashed before %s", crash.At.String())
	e.SetSubject(say.New("it has not reached its Ready loop"))
	before, at := m.Now, len(g.sim.Log.Events)
	g.sim.Log.Emit(e)
	timing := g.sim.Log.ChangeTiming()
	setOfNode(&timing.CrashedBefore, m.ID, &crash.At)
	if g.Debuggee.Crashes[debuggee.Moment{Node: m.ID, Step: debuggee.AnyStep}] == nil {
		setOfNode(&timing.PlannedCrashes, m.ID, nil)
	}
	g.sim.Host.Down(m, nil)
	if before.Up {
		g.sim.Log.Events[at].SetSubject(view.SayCrashLoss(&before, &m.Now, false))
	}
}

// dropMissedCrashes warns of the plans for the present step that have not happened.
func (g *Group) dropMissedCrashes() {
	for id := view.NodeID(1); id <= view.MaxNodes && len(g.Debuggee.Crashes) > 0; id++ {
		moment := debuggee.Moment{Node: id, Step: g.sim.Log.Len()}
		if crash := g.Debuggee.Crashes[moment]; crash != nil {
			delete(g.Debuggee.Crashes, moment)
			g.sim.Log.Emit(view.Event{Kind: view.Warned, Node: id, Reason: say.New("warning: %s", sayNotReached(id, &crash.At))})
		}
	}
}

// pendingCrashes returns a sentence for each planned crash of a view.
func pendingCrashes(v *view.View) []*say.Text {
	planned := v.Timing.PlannedCrashes
	return say.Each(slices.Sorted(maps.Keys(planned)), func(id view.NodeID) *say.Text { return sayNotReached(id, planned[id]) })
}

func sayNotReached(id view.NodeID, at *view.Source) *say.Text {
	return say.New("%v has not crashed, because it has not come to the planned run of %s", id, at.String())
}

// setOfNode replaces a map of view.Timing, which earlier steps share. nil removes the value of the node.
func setOfNode[T any](values *map[view.NodeID]*T, id view.NodeID, value *T) {
	if (*values)[id] == value {
		return
	}
	changed := map[view.NodeID]*T{}
	maps.Copy(changed, *values)
	if changed[id] = value; value == nil {
		delete(changed, id)
	}
	*values = changed
}
