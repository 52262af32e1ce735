package viewer

import (
	"raftviz/cluster"
	"raftviz/cluster/history"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/code/usercode"
	"raftviz/ui/internal/summary"
	"raftviz/ui/screen/cmdrunner"
)

// At returns the number of the shown step.
func (v *Viewer) At() int { return v.at }

// Oldest returns the number of the oldest step that is kept.
func (v *Viewer) Oldest() int { return v.trace.oldest }

// Newest returns the number of the newest step, -1 if there is none.
func (v *Viewer) Newest() int { return v.trace.len - 1 }

// Len returns the number of steps, with those that are no longer kept. It is 0 until the cluster has started.
func (v *Viewer) Len() int { return v.trace.len }

// Lab returns the lab that has made the steps, nil before the first command.
func (v *Viewer) Lab() *cluster.Lab { return v.trace.lab }

// Kept returns the steps. They stay readable when the lab drops them.
func (v *Viewer) Kept() *history.Kept { return v.trace.kept }

// Summary returns the summary of all steps.
func (v *Viewer) Summary() *summary.Summary { return &v.summary }

// Report returns the report of a recording, nil for other steps.
func (v *Viewer) Report() *frame.Report { return v.report }

// ShowReport makes the steps those of a recording, and shows its report.
func (v *Viewer) ShowReport(r *frame.Report) { v.report, v.page = r, frame.ReportPage }

// SetState takes the state of the session after a command.
func (v *Viewer) SetState(s cmdrunner.State) { v.state = s }

// GoTo shows a step. Adapt must follow.
func (v *Viewer) GoTo(step int) { v.at = step }

// Step returns step number i of the current branch, or the oldest step if i is less.
func (v *Viewer) Step(i int) *view.Step { return v.trace.kept.Step(i) }

// State returns the state of the session after the last command.
func (v *Viewer) State() cmdrunner.State { return v.state }

// Past reports whether the screen shows an older step than the newest.
func (v *Viewer) Past() bool { return v.at < v.Newest() }

// View returns the cluster after the shown step.
func (v *Viewer) View() *view.View { return &v.Step(v.at).View }

// Recorded reports whether the screen shows the recording of a real cluster.
func (v *Viewer) Recorded() bool { return v.report != nil }

// RunsProgram reports whether the nodes are processes of the user's program.
func (v *Viewer) RunsProgram() bool { return v.trace.program != nil }

// RunsExample reports whether the nodes are processes of the raftexample that raftviz has downloaded.
func (v *Viewer) RunsExample() bool { return v.RunsProgram() && v.trace.lab.Program().Example != nil }

// RecordsLines reports whether the nodes are processes that record their lines.
func (v *Viewer) RecordsLines() bool {
	return v.RunsProgram() && v.trace.lab.Processes().Lines(0) != nil
}

// ClusterRuns reports whether a live cluster makes steps by itself.
func (v *Viewer) ClusterRuns() bool { return v.isRealTime() && !v.state.Paused }

// Playing reports whether the shown step changes without a key press.
func (v *Viewer) Playing() bool { return v.player.On() || v.ClusterRuns() && !v.Past() }

// HasOwnLoop reports whether the nodes are those of a lab, with a loop that the command "loop" can replace.
func (v *Viewer) HasOwnLoop() bool {
	return !v.isRealTime() && !v.Recorded() && !v.RunsProgram() && !v.state.Settings.Async
}

// Grow updates the trace, the summary and the filter, so that they have the steps 0..steps-1 of a
// lab. If it is another lab than before, they start again.
func (v *Viewer) Grow(lab *cluster.Lab, steps int) {
	if lab != v.trace.lab {
		isFirstLab := v.trace.lab == nil
		v.trace, v.summary = trace{lab: lab, program: usercode.Of(lab)}, summary.Summary{}
		if isFirstLab && v.trace.program != nil {
			v.showsCode = true
		}
		*v.language = v.language.Naming(lab.View()).Brief(true)
		if v.found != nil {
			v.startSearch(v.found.Filter, steps)
		}
		v.seenUpTo = 0
	}
	*v.language = v.language.ForEntriesOf(lab.View())
	v.trace.len, v.trace.kept = steps, lab.Kept()
	if v.trace.oldest = v.trace.kept.Oldest(); v.trace.oldest >= steps {
		v.trace.len = v.trace.kept.Len() // the lab has dropped all of these steps
	}
	v.at = max(v.at, v.trace.oldest)
	v.forget(v.trace.oldest, v.Newest())
	v.summary.Grow(lab, v.trace.len)
	if v.found != nil {
		v.tops[frame.EventsPane] -= v.found.Drop(v.trace.oldest)
	}
}

// trace has the steps that the screen knows: those with the numbers oldest..len-1.
type trace struct {
	// lab has made the steps. It is nil before the first command.
	lab *cluster.Lab
	// program is the source that the lab runs, nil for raftviz's own nodes.
	program *usercode.Program
	// kept stays readable when the lab drops steps.
	kept        *history.Kept
	oldest, len int
}

// tickCache keeps the last summary, because an update asks for it several times.
type tickCache struct {
	lab        *cluster.Lab
	oldest, at int
	summary    *ticksummary.Summary
}

// shownTick returns the summary of the shown tick, nil unless the user goes by ticks.
func (v *Viewer) shownTick() *ticksummary.Summary {
	if !v.byTicks || v.trace.len == 0 {
		return nil
	}
	return v.tickOfStep()
}

// tickOfStep returns the summary of the tick of the shown step, up to that step.
func (v *Viewer) tickOfStep() *ticksummary.Summary {
	if c := v.tick; c.lab != v.trace.lab || c.oldest != v.trace.oldest || c.at != v.at {
		if c.lab != v.trace.lab {
			c.summary = nil
		}
		v.tick = tickCache{v.trace.lab, v.trace.oldest, v.at, ticksummary.Update(c.summary, v.trace.kept, v.at)}
	}
	return v.tick.summary
}
