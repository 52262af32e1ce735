package screen

import (
	"fmt"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/screen/viewer"
)

// This file lets one screen show what another one shows.

// Scene is what a screen shows of its cluster. Scenes can be compared, and any goroutine may read one.
type Scene struct {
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

// Scene returns what the screen shows. ok is false while it is still on the way to its first step, or to a step of a lesson.
func (m *Model) Scene() (s Scene, ok bool) {
	if m.Viewer.Lab() == nil || !m.arrived() {
		return s, false
	}
	s = Scene{Lab: m.Viewer.Lab(), At: m.Viewer.At(), Playing: m.Viewer.Playing(), Disk: m.lookups.shownDisk(&m.Viewer), verdict: m.lookups.shownVerdict(&m.Viewer), steps: m.Viewer.Len(), selection: m.Viewer.Selection().Shared()}
	return s, true
}

// Motion returns the part of the shown step's motion that is left: see frame.Frame.Motion.
func (m *Model) Motion() float64 { return m.Player.Motion.Left() }

// ReadFrom gives the screen a session that reads the steps of another screen.
func (m *Model) ReadFrom(s *session.Session) { m.Engine.Use(s) }

// Mirror shows a scene, whose steps the session must have. commands have made them. No command may be running.
func (m *Model) Mirror(s Scene, commands []string) {
	out := m.Engine.Run(command.Line{Text: fmt.Sprint("goto ", s.At), Spec: command.Find("goto")})
	out.Steps = s.steps
	m.applyOutcome(out)
	state := m.Viewer.State()
	state.Commands = commands
	m.Viewer.SetState(state)
	m.Viewer.GoTo(s.At)
	m.Viewer.Mirror(s.selection)
}

// MirrorSteps adds the new steps of a scene if the screen reads them from this recording. The shown step stays.
func (m *Model) MirrorSteps(s Scene, from *cluster.Recording) {
	if from.Lab == m.Viewer.Lab() {
		m.Viewer.Grow(from.Lab, s.steps)
	}
}

// MirrorLookups uses the files and the verdict of a scene, because a screen that only reads steps cannot look them up.
func (m *Model) MirrorLookups(s Scene) {
	files := s.Disk
	if files == nil || files.Node != m.Viewer.Selected() {
		files = &frame.Disk{Node: m.Viewer.Selected(), Step: m.Viewer.At(), Err: say.Errorf("the screen that you follow does not show these files now")}
	}
	m.lookups.finding = finding{m.Viewer.Lab(), files, s.verdict}
}

// HasLeft reports whether the user looks at another step, view or item than a scene has.
func (m *Model) HasLeft(s Scene) bool {
	return m.Viewer.Len() > 0 && (m.Viewer.At() != s.At || !m.Viewer.Mirrors(s.selection))
}
