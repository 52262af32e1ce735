package class

import (
	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/screen"
	"raftviz/ui/screen/viewer"
)

// This file lets one screen show what another one shows.

// scene is what a screen shows of its cluster. Scenes can be compared, and any goroutine may read one.
type scene struct {
	// Lab has made the steps, and At is the shown one.
	Lab *cluster.Lab
	At  int
	// Playing is set while the shown step changes without a key press.
	Playing bool
	// Disk has the files that the screen has looked up, and verdict its check of the operations. Both can be nil.
	Disk    *frame.Disk
	verdict *frame.Verdict
	// steps is the number of steps.
	steps     int
	selection viewer.Selection
}

// sceneOf returns what the screen shows. ok is false while it is still on the way to its first step, or to a step of a lesson.
func sceneOf(m *screen.Model) (s scene, ok bool) {
	if m.Viewer.Lab() == nil || !m.Arrived() {
		return s, false
	}
	s = scene{Lab: m.Viewer.Lab(), At: m.Viewer.At(), Playing: m.Viewer.Playing(), Disk: m.Lookups.Disk(&m.Viewer), verdict: m.Lookups.Verdict(&m.Viewer), steps: m.Viewer.Len(), selection: m.Viewer.Selection().Shared()}
	return s, true
}

// mirror shows a scene, whose steps the session must have. commands have made them. No command may be running.
func mirror(m *screen.Model, s scene, commands []string) {
	m.Jump(s.At, s.steps)
	state := m.Viewer.State()
	state.Commands = commands
	m.Viewer.SetState(state)
	m.Viewer.GoTo(s.At)
	m.Viewer.Mirror(s.selection)
}

// mirrorSteps adds the new steps of a scene if the screen reads them from this recording. The shown step stays.
func mirrorSteps(m *screen.Model, s scene, from *cluster.Recording) {
	if from.Lab == m.Viewer.Lab() {
		m.Viewer.Grow(from.Lab, s.steps)
	}
}

// mirrorLookups uses the files and the verdict of a scene, because a screen that only reads steps cannot look them up.
func mirrorLookups(m *screen.Model, s scene) {
	files := s.Disk
	if files == nil || files.Node != m.Viewer.Selected() {
		files = &frame.Disk{Node: m.Viewer.Selected(), Step: m.Viewer.At(), Err: say.Errorf("the screen that you follow does not show these files now")}
	}
	m.Lookups.Use(m.Viewer.Lab(), files, s.verdict)
}

// hasLeft reports whether the user looks at another step, view or item than a scene has.
func hasLeft(m *screen.Model, s scene) bool {
	return m.Viewer.Len() > 0 && (m.Viewer.At() != s.At || !m.Viewer.Mirrors(s.selection))
}
