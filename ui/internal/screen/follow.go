package screen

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
	"raftviz/ui/grid"
	"raftviz/ui/internal/act"
	"raftviz/ui/internal/walk"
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
	// walk is the lesson of the followed screen, nil for none. answered gets the user's answers to its questions.
	walk     *walk.Walk
	answered func(m *Model, q asked, option int)
}

// followInterval is the shortest time between two changes of a screen that follows.
const followInterval = 50 * time.Millisecond

// model returns the screen that follows the stage, which must have been set.
func (f *follows) model(palette *grid.Palette) *Model {
	f.ctx, f.cancel = context.WithCancel(context.Background())
	f.seen = f.stage.get()
	f.reading = f.seen.reader
	m := newModel(session.Reading(f.reading, GuestLimits), palette, "")
	m.mode = f
	m.Supply(act.Step, step, whyNoStep, f.whyOwnerSteps)
	m.Supply(act.Play, TogglePlay, WhyBusy, f.whyOwnerSteps)
	m.Supply(act.Try, f.tryIt)
	return m
}

// followedBy returns what a screen follows, nil if it has a cluster of its own.
func followedBy(m *Model) *follows {
	switch mode := m.mode.(type) {
	case *follows:
		return mode
	case *followedLesson:
		return mode.follows
	}
	return nil
}

func (f *follows) Traits() Traits {
	return Traits{hasText: f.seen.lesson != nil, ReadOnly: true, CopiesSelection: true, Reopens: f.seen.lesson != nil, Back: "Back to the class", Past: f.labMode.Traits().Past, Newest: "this is the newest step"}
}

func (fs *follows) Show(m *Model, f *frame.Frame) {
	if m.at == fs.seen.at && !fs.away {
		f.Playing = f.Playing || fs.seen.plays
		showNews(m, f, fs.seen.news)
		if !m.appearance.NoMotion {
			f.Motion = max(f.Motion, fs.seen.motion)
		}
	}
}

func (f *follows) WayBack(*Model) Action { return when(f.away, f.comeBack) }

func (*follows) WhyFixed(m *Model) string {
	return m.F("this is not your cluster; %s starts one of your own from here", m.KeyOf(act.Try))
}

func (f *follows) Close() error {
	f.cancel()
	return nil
}

func (f *follows) Start(m *Model, _ []string) {
	f.take(m, f.seen)
	f.await(m, 0)
}

// await waits for the next stage, but at least for the given time.
func (f *follows) await(m *Model, atLeast time.Duration) {
	seen := f.seen
	m.Async(func() tea.Msg {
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
		m.engine.Use(session.Reading(f.reading, GuestLimits))
	}
	out := m.engine.Run(fmt.Sprintf("goto %d", next.at))
	out.Steps = next.steps
	m.applyOutcome(out)
	tops := m.tops
	m.at, m.selection, m.raftLog = next.at, next.selection, next.raftLog
	m.tops, m.state.Commands = tops, next.commands
}

// takeLesson shows the lesson of the followed screen in the user's language.
func (f *follows) takeLesson(m *Model) {
	lesson := f.seen.lesson
	switch {
	case lesson == nil:
		m.mode, f.walk = f, nil
		return
	case f.walk == nil || f.walk.Lesson.Key() != lesson.Key():
		f.beginLesson(m, lesson.In(m.Code()))
	}
	f.walk.Follow(f.seen.Position, f.seen.pending, f.seen.done)
	f.walk.Attempt = f.seen.attempt
}

// followedLesson is the mode of a follower while the other screen has a lesson.
type followedLesson struct {
	reader
	follows *follows
}

func (f *follows) beginLesson(m *Model, lesson *walkthrough.Lesson) {
	progress, _ := walkthrough.OpenProgress("")
	f.walk = walk.New(lesson, progress, walkthrough.Own(lesson.Language), nil)
	l := &followedLesson{reader{Mode: f, walk: f.walk, comeBack: f.comeBack}, f}
	l.supplyKeys(&m.keymap, func(m *Model, option int) { f.answered(m, askedIn(l.walk), option) }, WhyBusy)
	m.Supply(act.LessonSteps, f.comeBack, f.whyNotAway, WhyBusy)
	m.mode = l
}

func (l *followedLesson) usefulKeys(m *Model) (keys, end []frame.Hint) {
	keys, taken := l.hints(m)
	return m.withMainKeys(append(keys, l.viewsHint(m)...), taken)
}

func (f *follows) whyNotAway(m *Model) string {
	return Unless(f.away, m.T("you are where the presenter is"))
}

// files returns the files of a node if the followed screen shows them.
func (f *follows) files(m *Model) *frame.Disk {
	if d := f.seen.disk; d != nil && d.Node == m.selected {
		return d
	}
	return &frame.Disk{Node: m.selected, Step: m.at, Err: say.Errorf("the screen that you follow does not show these files now")}
}

// Update notices after a key or a click that the user looks around. It takes the lookups of the followed screen.
func (f *follows) Update(m *Model, msg tea.Msg) {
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

// whyOwnerSteps returns why a user who follows another screen cannot go on, "" if there are later steps.
func (f *follows) whyOwnerSteps(m *Model) string {
	if m.Past() {
		return ""
	}
	if student := cmp.Or(f.student, f.seen.student); student != 0 {
		return m.F("this is the newest step; student %d runs the next one", student)
	}
	return m.T("this is the newest step; the presenter runs the next one")
}

// tryIt starts a cluster of the user's own. It begins where the lesson is, or else with the commands that the followed
// cluster has run.
func (f *follows) tryIt(m *Model) {
	seen := f.seen
	if seen.lesson == nil {
		m.Open(Options{Commands: append([]string{command.Setup(seen.reader.Settings()).Full()}, seen.commands...)})
		return
	}
	progress, _ := walkthrough.OpenProgress("")
	lesson := f.walk.Lesson
	progress.Set(lesson, walkthrough.Reached{Step: min(seen.Step, len(lesson.Steps)-1), Done: seen.Ran && f.walk.Task() == nil})
	m.Open(Options{Walk: &Walk{Lesson: lesson, Progress: progress}})
}
