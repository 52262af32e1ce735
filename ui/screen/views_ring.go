package screen

import (
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/ringlayout"
)

// This file chooses between the ring with numbers and the ring without them.

// startsWithNumbers reports the level of a new screen. Whoever only watches gets no numbers, unless the configuration fixes
// the level.
func (o Options) startsWithNumbers() bool {
	switch {
	case o.Numbers, o.NoNumbers:
		return o.Numbers
	case o.example != nil:
		return o.example.isAboutNumbers()
	}
	return !o.electsFirst
}

// isAboutNumbers reports whether an example shows what the timers count.
func (e *example) isAboutNumbers() bool { return e.speed == byTicks }

// level returns the level of the shown view.
func (v *viewer) level() ringlayout.Level {
	switch {
	case !v.showsRing():
		return ringlayout.NoRing
	case v.hasLesson():
		if detail := v.mode.Lesson().Detail(); detail.HasNumbers() || v.lessonHasNumbers && detail.HasReady() {
			return ringlayout.WithNumbers
		}
		return ringlayout.WithoutNumbers
	case v.hidesNumbers:
		return ringlayout.WithoutNumbers
	}
	return ringlayout.WithNumbers
}

// whyLevelIsFixed returns why a step of a lesson keeps its picture, "" if the user can switch.
func whyLevelIsFixed(m *Model) string {
	if m.hasLesson() && (m.mode.Lesson().Detail().HasNumbers() || !m.mode.Lesson().Detail().HasReady()) {
		return m.T("this step of the lesson chooses its picture")
	}
	return ""
}

// toggleNumbers switches the level. From another view, it shows the ring with numbers.
func toggleNumbers(m *Model) {
	wantsNumbers := m.level() != ringlayout.WithNumbers
	if m.hasLesson() {
		m.lessonHasNumbers = wantsNumbers
	} else {
		m.hidesNumbers = !wantsNumbers
	}
	if !m.showsRing() {
		m.showNamedView(ringlayout.ViewName)
		return
	}
	if m.Layout().Panes[m.pane()].Empty() { // the loop has gone
		m.focus[m.page] = frame.NoPane
	}
	if m.Layout().Ring.Nodes == 0 {
		m.showView(m.page) // it says why
	}
}
