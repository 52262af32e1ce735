package ui

import (
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster"
	"raftviz/ui/frame"
	"raftviz/ui/internal/walk"
	"raftviz/walkthrough"
)

// This file shows the cluster and the lesson of one screen on other screens.

// stage is what a screen shows to those that follow it. It is immutable. The steps of the cluster are shared, not copied.
type stage struct {
	scenery
	commands []string
	done     []walk.Result
	// since is when the screen has published it.
	since time.Time
}

// scenery is the part of a stage that can be compared.
type scenery struct {
	// reader has the steps of lab.
	lab    *cluster.Lab
	reader *cluster.Recording
	// steps is the number of steps, and at the shown one.
	steps, at int
	selection
	raftLog bool
	// student is the number of the student whose cluster the presenter shows, 0 for the presenter's own.
	student int
	// disk and verdict are what the screen has looked up, nil for nothing.
	disk    *frame.Disk
	verdict *frame.Verdict
	// lesson is nil for a screen without a lesson.
	lesson *walkthrough.Lesson
	walk.Position
	// pending is that of the lesson's walk. plays is set while a step of the lesson plays.
	pending, plays bool
	// news is the result of newsInStep. motion is that of the frame, if the class is small enough to see things move.
	news   int
	motion float64
}

// smallClass is the number of students up to which a class gets enough pictures to see things move.
const smallClass = 50

// pictureInterval returns the least time between two pictures that the class gets of a step that plays. The server needs
// about half a millisecond for a screen. A large class gets far fewer pictures than that allows, because a key of the
// presenter must seldom wait until all screens are drawn.
func (h *Hall) pictureInterval() time.Duration {
	students, each := h.students(), 2*time.Millisecond
	if students > smallClass {
		each = 5 * time.Millisecond
	}
	return time.Duration(students) * each
}

// classMotion returns the motion that the followers of a screen see. A large class gets still pictures.
func classMotion(m *Model) float64 {
	if m.hall == nil || !m.stepPlays() || m.hall.students() > smallClass {
		return 0
	}
	return m.play.Motion.Left()
}

// untilNextPicture returns how long the class must wait for the picture after a message, because a step plays and the last
// picture is too recent. The class gets the result of a key or a click, and the end of the step, at once.
func untilNextPicture(m *Model, msg tea.Msg, last *stage) time.Duration {
	switch msg.(type) {
	case tea.KeyMsg, tea.MouseMsg:
		return 0
	}
	if m.hall == nil || last == nil || !last.plays || !m.stepPlays() {
		return 0
	}
	return max(m.hall.pictureInterval()-time.Since(last.since), 0)
}

// publishLater returns a command after which the screen is published again, nil if there is one already. Without it, the
// class would miss a picture that stays long.
func (s *screens) publishLater(wait time.Duration) tea.Cmd {
	if s.pictureWaits {
		return nil
	}
	s.pictureWaits = true
	return tea.Tick(wait, func(time.Time) tea.Msg { return timer(func() { s.pictureWaits = false }) })
}

// publish shows the visible screen to those that follow it, after it has handled a message. It returns a command if
// they must wait for it, else nil.
func (s *screens) publish(msg tea.Msg) tea.Cmd {
	m := s.top()
	f, following := m.mode.(*follows)
	if s.stage == nil || m.trace.lab == nil || following && !f.toClass {
		return nil
	}
	before := s.stage.get()
	now := scenery{lab: m.trace.lab, steps: m.trace.len, at: m.at, selection: m.selection, raftLog: m.raftLog,
		disk: m.shownDisk(), verdict: m.shownVerdict()}
	now.tops = [len(now.tops)]int{} // they depend on the size of the terminal
	if following {
		now.disk, now.student = f.seen.disk, f.student
	}
	if m.walk != nil {
		if m.walk.Running {
			return nil // it shows the next position when it has reached it
		}
		if wait := untilNextPicture(m, msg, before); wait > 0 {
			return s.publishLater(wait)
		}
		now.lesson, now.Position = m.walk.Lesson, m.walk.Position
		now.pending, now.plays = m.walk.Pending, m.stepPlays()
		now.news, now.motion = m.newsInStep(), classMotion(m)
	}
	switch {
	case before != nil && before.lab == now.lab:
		now.reader = before.reader
	case following:
		now.reader = f.seen.reader
	default:
		now.reader = now.lab.Reader()
	}
	if before != nil && before.scenery == now {
		return nil
	}
	next := &stage{scenery: now, commands: m.state.Commands, since: time.Now()}
	if m.walk != nil {
		next.done = m.walk.Done
	}
	s.stage.set(next)
	return nil
}
