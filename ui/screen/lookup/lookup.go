// Package lookup finds the data that some views need besides the steps: the files of a node, and whether the operations of the
// clients are linearizable. It owns the last results. It reads the viewer, and the lab through the engine.
package lookup

import (
	"cmp"
	"math"
	"slices"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/summary"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/viewer"
)

// Lookups has the last results. A lookup runs in the background, and only while no command runs.
type Lookups struct {
	// isRunning is set during a lookup.
	isRunning bool
	finding
	// endedAt is when the last lookup has ended.
	endedAt time.Time
	// checkedStep is the step at which the user has run the command "check".
	checkedStep int
}

// finding is the result of lookups in a lab. disk and verdict are nil if they were not looked up. It is
// empty if a command started before the lookup.
type finding struct {
	lab     *cluster.Lab
	disk    *frame.Disk
	verdict *frame.Verdict
}

const (
	// lookupInterval is the shortest time between two lookups while the cluster makes steps.
	lookupInterval = 300 * time.Millisecond
	// MaxAutoChecked is the number of operations that are checked without the command "check".
	MaxAutoChecked = 2000
	// newestFiles stands for the newest step of the lab. In a live cluster, that is ahead of the screen.
	newestFiles = math.MaxInt
)

// take adds the result of a lookup. If this is the first one in a new lab, it drops the results of
// the old lab.
func (l *Lookups) take(f finding) {
	l.isRunning = false
	l.NoteEnd(time.Now())
	if f.lab != nil && f.lab != l.lab {
		l.finding = finding{lab: f.lab}
	}
	l.disk = cmp.Or(f.disk, l.disk)
	l.verdict = cmp.Or(f.verdict, l.verdict)
}

// Next returns the lookup that the view needs, nil for none. No command may be running. The lookup can run in any goroutine,
// and returns the function that takes its result. paced is set while the steps change too fast for a lookup at each one.
func (l *Lookups) Next(v *viewer.Viewer, e *cmdrunner.Engine, paced bool) (look func() (take func())) {
	if l.isRunning || v.Lab() == nil {
		return nil
	}
	var find func() finding
	lab, id, at, waits := v.Lab(), v.Selected(), v.At(), paced && time.Since(l.endedAt) < lookupInterval
	switch {
	case v.Page() == frame.DiskPage && l.wantsFiles(v, waits):
		if !v.Past() {
			at = newestFiles
		}
		find = func() finding { return findFiles(e, lab, id, at) }
	case (v.Page() == frame.KeyValuePage || hasAnsweredRead(v)) && !waits && l.wantsVerdict(v):
		find = func() finding { return findVerdict(e, lab, at) }
	default:
		return nil
	}
	l.isRunning = true
	return func() func() {
		found := find()
		return func() { l.take(found) }
	}
}

// IsRunning reports whether a lookup has begun, and its result was not taken yet.
func (l *Lookups) IsRunning() bool { return l.isRunning }

// NoteCheck asks for a verdict at a step, however many operations it has.
func (l *Lookups) NoteCheck(step int) { l.checkedStep = step }

// Use replaces the results by those that were found elsewhere. files and verdict can be nil.
func (l *Lookups) Use(lab *cluster.Lab, files *frame.Disk, verdict *frame.Verdict) {
	l.finding = finding{lab, files, verdict}
}

// NoteEnd sets the time at which the last lookup has ended.
func (l *Lookups) NoteEnd(at time.Time) { l.endedAt = at }

// Show adds the results for the viewer's step to a frame.
func (l *Lookups) Show(v *viewer.Viewer, f *frame.Frame) {
	f.Disk, f.Verdict, f.Checks = l.Disk(v), l.Verdict(v), fewOperations(v)
}

// Disk returns the files of the selected node, nil before they were read. Those of an earlier step stay until the
// next ones are read. Those of a later step are not shown in the past, but a recording has no others.
func (l *Lookups) Disk(v *viewer.Viewer) *frame.Disk {
	d := l.disk
	switch {
	case d == nil || l.lab != v.Lab() || d.Node != v.Selected():
		return nil
	case d.Step <= v.At() || !v.Past() || v.Recorded():
		return d
	case hasSameFiles(v, d.Step):
		same := *d
		same.Step = v.At()
		return &same
	}
	return nil
}

// hasSameFiles reports whether the files of the selected node are the same at the shown step and at a later one.
func hasSameFiles(v *viewer.Viewer, later int) bool {
	if later > v.Newest() || v.Node() == nil || v.RunsProgram() { // its Disk does not change with a snapshot file
		return false
	}
	return v.Node().Disk == v.Step(later).View.Node(v.Selected()).Disk // steps share it until the next write
}

// wantsFiles reports whether the files are to be read now. They are if they were not read for the
// selected node, or for an earlier step than the shown one. While the cluster plays, lookupInterval must have
// passed since the last time.
func (l *Lookups) wantsFiles(v *viewer.Viewer, waits bool) bool {
	d := l.Disk(v)
	return d == nil || d.Step < v.At() && !waits
}

// Verdict returns the last verdict. It returns nil if there is none, or if that verdict is
// about a later step than the shown one.
func (l *Lookups) Verdict(v *viewer.Viewer) *frame.Verdict {
	if last := l.verdict; last != nil && l.lab == v.Lab() && last.Step <= v.At() {
		return last
	}
	return nil
}

// hasAnsweredRead reports whether a read can have violated linearizability. The header then needs a verdict in each view.
func hasAnsweredRead(v *viewer.Viewer) bool {
	return fewOperations(v) && v.Summary().HasAnsweredRead(v.At())
}

// wantsVerdict reports whether the operations are to be checked now: the user has asked for it,
// or an operation has begun or ended since the last verdict. A violation that was found stays, so it is not
// looked for again while the cluster plays.
func (l *Lookups) wantsVerdict(v *viewer.Viewer) bool {
	last := l.Verdict(v)
	switch {
	case last != nil && (last.Step == v.At() || v.Playing() && len(last.Violations) > 0):
		return false
	case l.checkedStep == v.At() && v.At() > 0:
		return true
	case !fewOperations(v):
		return false
	case last == nil:
		return true
	}
	return slices.ContainsFunc(v.Summary().OperationsUpTo(v.At()), func(o summary.Operation) bool {
		return o.Asked > last.Step || o.End > last.Step && o.End <= v.At()
	})
}

// findFiles lists the files that a node had after a step. The result is empty if the engine is busy or has another lab.
// It locks the lab only while it reads the parts that can change. Listing a long WAL can take as
// long as an election timeout, and must not stop the lab for that time.
func findFiles(e *cmdrunner.Engine, lab *cluster.Lab, id view.NodeID, at int) (f finding) {
	var taken *disk.Taken
	e.WithLab(lab, func() {
		f = finding{lab: lab, disk: &frame.Disk{Node: id, Step: min(at, lab.Len()-1)}}
		taken, f.disk.Err = act.TakeFiles(lab.Sim, id, at)
	})
	if taken != nil {
		f.disk.Listing, f.disk.Err = taken.List()
	}
	return f
}

// findVerdict checks the operations of the clients up to a step. The result is empty if the engine is
// busy or has another lab.
func findVerdict(e *cmdrunner.Engine, lab *cluster.Lab, at int) (f finding) {
	e.WithLab(lab, func() {
		f = finding{lab: lab, verdict: &frame.Verdict{Step: at, Operations: act.Operations(lab.Sim, at), Violations: act.CheckLinearizable(lab.Sim, at), Unjudged: act.Unjudged(lab.Sim, at)}}
	})
	return f
}

// fewOperations reports whether the operations are few enough to be checked without the command
// "check".
func fewOperations(v *viewer.Viewer) bool {
	return len(v.Summary().OperationsUpTo(v.At())) <= MaxAutoChecked
}
