package ui

import (
	"cmp"
	"context"
	"fmt"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/walkthrough"
)

// follows is the mode of a screen that follows another one.
type follows struct {
	labMode
	stage *published[*stage]
	// seen is the stage that was shown last.
	seen *stage
	// reading has the steps that the session of the screen reads.
	reading *cluster.Recording
	// away is set while the user looks around, and the screen does not follow.
	away bool
	// ctx ends when the screen closes.
	ctx    context.Context
	cancel context.CancelFunc
	// student is the number of the student whose screen it is, 0 for the presenter's.
	student int
	// toClass is set if the presenter shows the followed screen to the class.
	toClass bool
}

// followInterval is the shortest time between two changes of a screen that follows.
const followInterval = 50 * time.Millisecond

// followModel returns a screen that follows a stage, which must have been set.
func (o Options) followModel() *Model {
	f := &follows{stage: o.follow, student: o.student, seen: o.follow.get()}
	f.ctx, f.cancel = context.WithCancel(context.Background())
	f.reading = f.seen.reader
	m := newModel(session.Reading(f.reading, guestLimits), o.palette(), "")
	m.mode = f
	return m
}

func (f *follows) traits() traits {
	return traits{readOnly: true, reopens: f.seen.lesson != nil, back: "Back to the class", past: f.labMode.traits().past, newest: "this is the newest step"}
}

func (fs *follows) show(m *Model, f *frame.Frame) {
	if m.walk != nil {
		showLesson(m, f, m.class())
	}
	if m.at == fs.seen.at && !fs.away {
		f.Playing = f.Playing || fs.seen.plays
		showNews(m, f, fs.seen.news)
		if !m.appearance.NoMotion {
			f.Motion = max(f.Motion, fs.seen.motion)
		}
	}
	if m.guest != nil && f.Status == (frame.Status{}) {
		f.Status = frame.Status{Explains: true, Note: m.guest.back.note(&m.keymap)}
	}
}

func (f *follows) wayBack(*Model) action { return when(f.away, f.comeBack) }

func (*follows) whyFixed(m *Model) string {
	return m.F("this is not your cluster; %s starts one of your own from here", m.keyOf("try"))
}

func (f *follows) close() error {
	f.cancel()
	return nil
}

func (f *follows) start(m *Model, _ []string) {
	f.take(m, f.seen)
	f.await(m, 0)
}

// await waits for the next stage, but at least for the given time.
func (f *follows) await(m *Model, atLeast time.Duration) {
	seen := f.seen
	m.async(func() tea.Msg {
		select { // a message would draw the screen once more
		case <-time.After(atLeast):
		case <-f.ctx.Done():
		}
		next, ok := f.stage.next(f.ctx, seen)
		if !ok {
			return nil
		}
		return func() {
			if m.running == nil { // else it is shown after the next interval
				f.take(m, next)
			}
			f.await(m, followInterval)
		}
	})
}

// take shows a stage. If the user looks around, it shows only the lesson, and the cluster stays at its step.
func (f *follows) take(m *Model, next *stage) {
	f.seen = next
	f.takeLesson(m)
	if f.away {
		if next.reader.Lab == m.trace.lab {
			m.grow(next.reader.Lab, next.steps)
		}
		return
	}
	if f.reading != next.reader {
		f.reading = next.reader
		m.engine.Use(session.Reading(f.reading, guestLimits))
	}
	out := m.engine.Run(fmt.Sprintf("goto %d", next.at))
	out.Steps = next.steps
	m.applyOutcome(out)
	tops := m.tops
	m.at, m.selection, m.raftLog = next.at, next.selection, next.raftLog
	m.tops, m.state.Commands = tops, next.commands
}

// takeLesson shows the presenter's lesson in the user's language.
func (f *follows) takeLesson(m *Model) {
	lesson := f.seen.lesson
	switch {
	case lesson == nil:
		m.walk = nil
		return
	case m.walk == nil || m.walk.Lesson.Key() != lesson.Key():
		progress, _ := walkthrough.OpenProgress("")
		own := lesson.In(m.Code())
		m.walk = newWalk(Walk{Lesson: own, Course: walkthrough.Own(own.Language), Progress: progress})
	}
	m.walk.Follow(f.seen.Position, f.seen.pending, f.seen.done)
}

// files returns the files of a node if the followed screen shows them.
func (f *follows) files(m *Model) *frame.Disk {
	if d := f.seen.disk; d != nil && d.Node == m.selected {
		return d
	}
	return &frame.Disk{Node: m.selected, Step: m.at, Err: say.Errorf("the screen that you follow does not show these files now")}
}

// update notices after a key or a click that the user looks around. It takes the lookups of the followed screen.
func (f *follows) update(m *Model, msg tea.Msg) {
	switch msg.(type) {
	case tea.KeyMsg, tea.MouseMsg:
		here, there := m.selection, f.seen.selection
		here.tops, here.pinned = there.tops, there.pinned
		f.away = m.trace.len > 0 && (m.at != f.seen.at || here != there)
	}
	m.known.finding = finding{m.trace.lab, f.files(m), f.seen.verdict}
}

// comeBack shows again what the others see.
func (f *follows) comeBack(m *Model) {
	f.away = false
	m.play.Pause()
	f.take(m, f.seen)
	m.status.Note, m.status.Error = "", false
}

// following reports whether the screen follows another one.
func (s *shown) following() bool {
	_, ok := s.mode.(*follows)
	return ok
}

// whyOwnerSteps returns why a user who follows another screen cannot go on, "" if there are later steps.
func whyOwnerSteps(m *Model) string {
	f, following := m.mode.(*follows)
	if !following || m.past() {
		return ""
	}
	if student := cmp.Or(f.student, f.seen.student); student != 0 {
		return m.F("this is the newest step; student %d runs the next one", student)
	}
	return m.T("this is the newest step; the presenter runs the next one")
}

func whyNotFollowing(m *Model) string {
	return unless(m.following(), m.T("you follow no presenter"))
}

// tryIt starts a cluster of the user's own. It begins where the lesson is, or else with the commands that the followed
// cluster has run.
func tryIt(m *Model) {
	seen := m.mode.(*follows).seen
	if seen.lesson == nil {
		m.show(Options{commands: append([]string{command.Setup(seen.reader.Settings()).Full()}, seen.commands...)})
		return
	}
	progress, _ := walkthrough.OpenProgress("")
	lesson := m.walk.Lesson
	progress.Set(lesson, walkthrough.Reached{Step: min(seen.Step, len(lesson.Steps)-1), Done: seen.Ran})
	m.show(Options{Walk: &Walk{Lesson: lesson, Progress: progress}})
}
