package programsearch

import (
	"cmp"
	"fmt"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// This file judges the nodes that stop by themselves.

// failedNode returns the first node that has stopped by itself, nil for none. A removed node may exit with any status, and refuse
// to start again. But it must not panic while it runs.
func failedNode(l *cluster.Lab, v *view.View) *view.Node {
	for _, n := range v.Nodes {
		if n.Failure != nil && (!wasRemoved(l, v, n) || hasPanickedAfterStart(l, v, n.ID)) {
			return n
		}
	}
	return nil
}

// wasRemoved reports whether a node was removed. After a restart, the node itself need not know it.
func wasRemoved(l *cluster.Lab, v *view.View, n *view.Node) bool {
	if n.Removed {
		return true
	}
	_, removal := l.Kept().Last(v.Step, func(_ int, e *view.Event) bool {
		return e.Kind == view.ConfigChanged && nodefacts.Removes(e.Entry(), n.ID)
	})
	return removal != nil && !engine.NewestMembers(v).Has(n.ID)
}

func hasPanickedAfterStart(l *cluster.Lab, v *view.View, id view.NodeID) bool {
	if exit := l.Processes().Debuggee.Exits[id]; exit == nil || exit.Panic == "" {
		return false
	}
	step, stop := l.Kept().Last(v.Step, func(_ int, e *view.Event) bool { return e.Kind == view.Stopped && e.Node == id })
	return stop != nil && l.Step(step).Kind != view.KindStart
}

// stopped returns the finding for a node that has stopped in a line, and the line for its script.
func (j *harmJudge) stopped(l engine.Line, n *view.Node, before int) (engine.Line, *finding) {
	f := &finding{Node: n.ID, kind: stoppedNode, detail: n.Failure, check: fmt.Sprintf(`expect node(%d).failure == ""`, n.ID)}
	if wasRemoved(j.Lab, j.Lab.View(), n) {
		f.kind, f.isExplained = removalPanic, true
		f.check = fmt.Sprintf(`expect not (node(%d).failure startsWith %q)`, n.ID, strings.Fields(n.Failure.String())[0])
	}
	hasFailed := fmt.Sprintf(`node(%d).failure != ""`, n.ID)
	if waitsFor(l, caughtUp) && hasNoFault(j.Lab, &j.Lab.Step(before-1).View) {
		return engine.Parsef("%s || %s", caughtUpLine, hasFailed), f
	}
	return j.runPast(l, j.FailedAt(n.ID, before), hasFailed), f
}

// runPast returns a line that replaces l as the last one of a script, and runs at least up to a step. It counts no steps,
// because each added statement of the program makes more of them. It may end early at one of some conditions.
//
// The condition of an "until" need not come true in a fixed program, so the new line waits for the end of the step's tick.
func (j *harmJudge) runPast(l engine.Line, step int, conditions ...string) engine.Line {
	if !l.Does(command.RunsUntil) {
		return l.Uncut()
	}
	tick := j.Lab.Step(step).Tick
	wait := engine.Parse("until " + strings.Join(append(conditions, fmt.Sprint("tick > ", tick)), " || "))
	if tick >= wait.Args.Int("within") {
		return wait.With("within", tick+1)
	}
	return wait
}

// exit returns how the process of a stopped node has ended. It is the zero value for another finding, and for nil.
func (f *finding) exit() *debuggee.Exit {
	if f == nil || f.kind != stoppedNode {
		return &debuggee.Exit{}
	}
	return cmp.Or(f.lab.Processes().Debuggee.Exits[f.Node], &debuggee.Exit{})
}
