package screen

import (
	"time"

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
	attempt frame.Attempt
	// pending is that of the lesson's walk. plays is set while a step of the lesson plays.
	pending, plays bool
	// news is the result of newsInStep. motion is that of the frame, if the class is small enough to see things move.
	news   int
	motion float64
}

// stageOf returns what a screen shows to others. ok is false if they keep what they have.
func stageOf(m *Model) (now stage, ok bool) {
	if m.trace.lab == nil || !m.mode.arrived() {
		return now, false
	}
	now.commands = m.state.Commands
	now.scenery = scenery{lab: m.trace.lab, steps: m.trace.len, at: m.at, selection: m.selection, raftLog: m.raftLog,
		disk: m.shownDisk(), verdict: m.shownVerdict()}
	now.tops = [len(now.tops)]int{} // they depend on the size of the terminal
	if w := walkOf(m); w != nil {
		now.lesson, now.Position, now.pending, now.done = w.Lesson, w.Position, w.Pending, w.Done
		now.attempt = w.Attempt
	}
	if l, runsLesson := m.mode.(*lessonMode); runsLesson {
		now.plays, now.news = l.stepPlays(m), l.newsInStep(m)
	}
	if f := followedBy(m); f != nil {
		now.reader, now.disk, now.student = f.reading, f.seen.disk, f.student
		return now, f.toClass
	}
	return now, true
}

// publish gives a copy of the stage to the screens that follow, unless they have the same one.
func (s stage) publish(to *published[*stage]) {
	before := to.get()
	switch {
	case before != nil && before.lab == s.lab:
		s.reader = before.reader
	case s.reader == nil:
		s.reader = s.lab.Reader()
	}
	if before == nil || before.scenery != s.scenery {
		to.set(&stage{scenery: s.scenery, commands: s.commands, done: s.done, since: time.Now()})
	}
}
