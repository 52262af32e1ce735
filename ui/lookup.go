package ui

import (
	"slices"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster"
	"raftviz/cluster/disk"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/summary"
)

// lookups has the data that some views need besides the steps: the files of a node, and whether
// the operations of the clients are linearizable. A lookup runs in the background, and only while
// no command runs.
type lookups struct {
	// looking is set during a lookup.
	looking bool
	finding
	// looked is when the last lookup has ended.
	looked time.Time
	// checked is the step at which the user has run the command "check".
	checked int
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
	// maxAutoChecked is the number of operations that are checked without the command "check".
	maxAutoChecked = 2000
)

// take adds the result of a lookup. If this is the first one in a new lab, it drops the results of
// the old lab.
func (l *lookups) take(f finding) {
	l.looking, l.looked = false, time.Now()
	if f.lab != nil && f.lab != l.lab {
		l.finding = finding{lab: f.lab}
	}
	if f.disk != nil {
		l.disk = f.disk
	}
	if f.verdict != nil {
		l.verdict = f.verdict
	}
}

// lookUp starts a lookup if the view needs one and no command runs.
func (l *lookups) lookUp(m *Model) {
	if l.looking || m.running != nil || m.trace.lab == nil {
		return
	}
	e, lab, id, at := m.engine, m.trace.lab, m.selected, m.at
	switch {
	case m.page == frame.DiskPage && l.wantsFiles(m):
		l.find(m, func() finding { return e.files(lab, id) })
	case m.page == frame.KeyValuePage && l.wantsVerdict(m):
		l.find(m, func() finding { return e.verdict(lab, at) })
	}
}

// find runs a lookup in the background, and then takes its result.
func (l *lookups) find(m *Model, look func() finding) {
	l.looking = true
	m.async(func() tea.Msg {
		found := look()
		return func() { l.take(found) }
	})
}

// shownDisk returns the files of the selected node, nil before they were read.
func (l *lookups) shownDisk(m *Model) *frame.Disk {
	if d := l.disk; d != nil && l.lab == m.trace.lab && d.Node == m.selected {
		return d
	}
	return nil
}

// wantsFiles reports whether the files are to be read now. They are if they were never read for the
// selected node, or if there are newer steps. While the cluster plays, lookupInterval must have
// passed since the last time.
func (l *lookups) wantsFiles(m *Model) bool {
	d := l.shownDisk(m)
	return d == nil || d.Step < m.trace.newest() && !l.justLooked(m)
}

// justLooked reports whether a lookup must wait, because the cluster plays and the last one has just ended.
func (l *lookups) justLooked(m *Model) bool {
	return (m.play.On() || m.clusterRuns()) && time.Since(l.looked) < lookupInterval
}

// shownVerdict returns the last verdict. It returns nil if there is none, or if that verdict is
// about a later step than the shown one.
func (l *lookups) shownVerdict(m *Model) *frame.Verdict {
	if v := l.verdict; v != nil && l.lab == m.trace.lab && v.Step <= m.at {
		return v
	}
	return nil
}

// wantsVerdict reports whether the operations are to be checked now: the user has asked for it,
// or an operation has begun or ended since the last verdict. A violation that was found stays, so it is not
// looked for again while the cluster plays.
func (l *lookups) wantsVerdict(m *Model) bool {
	v := l.shownVerdict(m)
	switch {
	case v != nil && (v.Step == m.at || m.playing() && len(v.Violations) > 0), l.justLooked(m):
		return false
	case l.checked == m.at && m.at > 0:
		return true
	case !m.fewOperations():
		return false
	case v == nil:
		return true
	}
	return slices.ContainsFunc(m.summary.OperationsUpTo(m.at), func(o summary.Operation) bool {
		return o.Asked > v.Step || o.End > v.Step && o.End <= m.at
	})
}

// files lists the files of a node. The result is empty if the engine is busy or has another lab.
// It locks the lab only while it reads the parts that can change. Listing a long WAL can take as
// long as an election timeout, and must not stop the lab for that time.
func (e *engine) files(lab *cluster.Lab, id view.NodeID) (f finding) {
	var taken *disk.Taken
	e.withLab(lab, func() {
		f = finding{lab: lab, disk: &frame.Disk{Node: id, Step: lab.Len() - 1}}
		taken, f.disk.Err = lab.TakeDisk(id)
	})
	if taken != nil {
		f.disk.Listing, f.disk.Err = taken.List()
	}
	return f
}

// verdict checks the operations of the clients up to a step. The result is empty if the engine is
// busy or has another lab.
func (e *engine) verdict(lab *cluster.Lab, at int) (f finding) {
	e.withLab(lab, func() {
		f = finding{lab: lab, verdict: &frame.Verdict{Step: at, Operations: lab.Operations(at), Violations: lab.Linearizable(at)}}
	})
	return f
}

// withLab locks the lab and calls look. It does nothing if a command runs, or if the session has
// another lab now.
func (e *engine) withLab(lab *cluster.Lab, look func()) {
	if !e.using.TryLock() {
		return
	}
	defer e.using.Unlock()
	if e.driver.Lab() == lab {
		lab.Lock()
		defer lab.Unlock()
		look()
	}
}
