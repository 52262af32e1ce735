package ui

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/engine"
	"raftviz/ui/internal/walk"
	"raftviz/ui/views/lesson"
	"raftviz/walkthrough"
)

// Walk says which lesson to show.
type Walk struct {
	Lesson *walkthrough.Lesson
	// Course has the next lesson, nil for none.
	Course *walkthrough.Course
	// Progress keeps the reader's position.
	Progress *walkthrough.Progress
	// Again starts at the first step, and ignores the progress.
	Again bool
	// Presents sends the position to the speaker's notes on another terminal, nil for none.
	Presents *walkthrough.Presentation
	// linked is the position that a link names, nil for none.
	linked *walk.Position
	// untrusted is set if the text of the lesson comes from a link.
	untrusted bool
}

func newWalk(w Walk) *walk.Walk { return walk.New(w.Lesson, w.Progress, w.Course, w.Presents) }

// lessonMode is a lab in which a lesson runs the commands.
type lessonMode struct {
	labMode
	stepPlayer
	again bool
	// linked is the position that a link names, until it is shown. A link alone does not change the progress.
	linked *walk.Position
	// unsaved is set once the reader knows that the progress cannot be saved.
	unsaved bool
}

// teach makes the screen show a lesson.
func (w Walk) teach(m *Model) {
	m.mode, m.walk = &lessonMode{again: w.Again, linked: w.linked}, newWalk(w)
}

// lesson returns the mode of a screen that runs a lesson. It panics for other screens.
func (m *Model) lesson() *lessonMode { return m.mode.(*lessonMode) }

func (l *lessonMode) traits() traits {
	return traits{reopens: true, back: "Back to the lesson", past: l.labMode.traits().past}
}

func (*lessonMode) show(m *Model, f *frame.Frame) {
	showLesson(m, f, m.hall)
	showNews(m, f, m.newsInStep())
}

func (*lessonMode) wayBack(m *Model) action {
	return when(m.walk.Away(m.here()) && !m.midStep(), returnToLesson)
}

// showLesson adds the lesson to a frame, with the votes of a class unless that is nil. While the reader can answer a
// question or the step plays for the first time, the frame does not show what happens next, even if the later steps have
// run already.
func showLesson(m *Model, f *frame.Frame, class *Hall) {
	w, away := m.walk, m.away()
	f.Title, f.Lesson = m.T("lesson"), w.Shown(m.Language, away)
	f.Lesson.CommandsKey = m.keyOf("lesson-checks")
	if q := w.Question(); class != nil && q != nil && (m.hall != nil || w.ShowsResult()) {
		f.Lesson.Votes, f.Lesson.Voters = class.count(asked{w.Lesson.Key(), w.Step}, len(q.Options))
	}
	if w.OpenQuestion() != nil && !away {
		f.Newest, f.Upcoming, f.Breaches = f.At, "", nil // a breach names the fault
	}
	if w.Pending && !away {
		f.Newest = f.At
	}
	if where, _ := w.Place(w.Position); !away || where.Branch == f.Branch {
		f.Branch = "" // the lesson has made it, and not the reader
	}
}

// start starts the cluster of a lesson, and goes to the position at which the reader has
// left it.
func (l *lessonMode) start(m *Model, lines []string) {
	m.begin(lines[0], func(outcome) {
		m.walk.Begin(m.here())
		saved := m.walk.Resume(l.again)
		l.walkTo(m, *cmp.Or(l.linked, &saved))
	}, session.OfLesson)
}

// walkTo goes to a position of the lesson at once.
func (l *lessonMode) walkTo(m *Model, p walk.Position) { l.reach(m, p, func() {}) }

// reach goes to a position of the lesson, and calls then if it arrives. First it runs the steps up to there that have not run
// yet, one after another. Then it shows the step of the cluster that belongs to the position. It
// calls itself after each command, until nothing is left to do.
func (l *lessonMode) reach(m *Model, p walk.Position, then func()) {
	if m.refuse(whyBusy(m)) {
		return
	}
	m.play.Pause()
	m.deadline = time.Now().Add(8 * m.maxWait) // keys that are typed ahead must not be lost
	w := m.walk
	w.Running, w.Pending = true, false
	where, reached := w.Place(p)
	line := fmt.Sprintf("goto %d", where.At)
	if where.Branch != m.state.Branch.Name {
		line = "branch " + where.Branch
	}
	switch {
	case where != m.here():
		m.begin(line, func(out outcome) {
			if out.Err != nil {
				l.stopLesson(m, out, 0)
				return
			}
			m.status = frame.Status{}
			l.reach(m, p, then)
		}, session.OfLesson)
	case !reached:
		l.runLines(m, w.Advance(), nil, func() { l.reach(m, p, then) })
	default:
		w.Position, w.Scroll, w.Running = p, 0, false
		if !m.status.Error {
			m.status = frame.Status{} // the last command can be a check
		}
		l.showStepView(m)
		if l.linked == nil {
			l.saveProgress(m)
		}
		l.linked = nil
		then()
	}
}

// runLines runs the lines that lead from the latest position to the next one, and calls then.
// printed has the outputs of the lines before. The violation of a property is no error if
// the lesson expects it.
func (l *lessonMode) runLines(m *Model, lines []script.Line, printed []string, then func()) {
	w := m.walk
	if len(lines) == 0 {
		if err := w.Reached(m.here(), m.view(), printed); err != nil {
			m.showError(m.Say(err))
		}
		then()
		return
	}
	m.begin(lines[0].Command.String(), func(out outcome) {
		var violated *cluster.Violated
		if out.Err != nil && !(errors.As(out.Err, &violated) && w.Lesson.Violates(violated.Property)) {
			out.Err = &script.Error{Name: w.Lesson.File, Line: lines[0].Number, Err: out.Err}
			l.stopLesson(m, out, len(lines)-1)
			return
		}
		if out.Output != nil && !lines[0].Command.StartsCluster() {
			printed = append(printed, m.Say(out.Output))
		}
		l.runLines(m, lines[1:], printed, then)
	}, session.OfLesson)
}

// stopLesson shows why the lesson has not reached a position. left is the number of lines that
// did not run.
func (l *lessonMode) stopLesson(m *Model, out outcome, left int) {
	m.walk.Running = false
	switch {
	case !errors.Is(out.Err, engine.ErrStopped):
		m.fail(out, left)
	case m.away():
		m.showNote(m.F("stopped; %s returns to the lesson", m.keyOf("lesson-steps")))
	default:
		m.showNote(m.T("stopped; nothing has changed"))
	}
}

// showStepView shows the view and selects the node that the text of the step or its open question asks
// for.
func (l *lessonMode) showStepView(m *Model) {
	s := m.walk.Current()
	if s == nil {
		return
	}
	looks := s.Looks
	if q := m.walk.OpenQuestion(); q != nil && q.Looks != (walkthrough.Look{}) {
		looks = q.Looks
	}
	if p, ok := frame.ParsePage(looks.View); ok {
		m.page, m.zoom, m.focus[p] = p, looks.Zoom, p.Main()
	}
	if m.pinned = looks.Node != 0; m.pinned {
		m.selected = view.NodeID(looks.Node)
	}
}

// whyNoCommands returns why there are no commands to show, "" if there are some.
func whyNoCommands(m *Model) string {
	return unless(m.walk.Current() != nil && len(m.walk.Current().Lines) > 0, m.T("this step has no commands"))
}

// openCommands shows the commands of the step. It shows those that only check the cluster after the step
// has run, because they would tell the answer to the question.
func openCommands(m *Model) {
	s := m.walk.Current()
	lines := s.Acts()
	if m.walk.ShowsResult() {
		lines = commandsOf(s.Lines)
	}
	m.overlay = textPager(s.Title, strings.Join(lines, "\n"))
}

// saveProgress saves the reader's position. If this fails several times, it shows only the first
// error.
func (l *lessonMode) saveProgress(m *Model) {
	if err := m.walk.Save(); err != nil && !l.unsaved {
		l.unsaved = true
		m.showFailure(err)
	}
}

// whyNotInLesson returns why the lesson cannot go on, "" if the reader has not left it.
func whyNotInLesson(m *Model) string {
	if m.away() && !m.following() {
		return m.F("you have left the lesson; %s returns to it", m.keyOf("lesson-steps"))
	}
	return ""
}

func whyNotPresented(m *Model) string {
	return unless(m.walk.Presents != nil, m.T("the lesson is not being presented"))
}

// whyNoQuestion returns why the reader can answer no question now, "" if they can.
func whyNoQuestion(m *Model) string {
	return unless(m.walk.OpenQuestion() != nil, m.T("there is no open question"))
}

// urgeAnswer asks for an answer if the reader has not answered the question, once for each question. It reports whether
// it has asked.
func urgeAnswer(m *Model) bool {
	if !m.walk.Urge() {
		return false
	}
	last := fmt.Sprintf("lesson-answer-%d", len(m.walk.Question().Options))
	m.showNote(m.F("choose an answer with %s … %s; %s again runs the step without one",
		m.keyOf("lesson-answer-1"), m.keyOf(last), m.keyOf("lesson-next")))
	return true
}

// lessonNext goes to the next position, or at the end to the next lesson. While a step plays, it goes to the end of
// that step.
func lessonNext(m *Model) {
	w := m.walk
	switch {
	case urgeAnswer(m):
	case m.midStep():
		m.showInStep(w.Passage().To)
	case m.beforeStep():
		m.status = frame.Status{}
		m.runStep(true)
	case w.Current() != nil:
		m.status = frame.Status{}
		m.lesson().walkTo(m, w.After(w.Position))
	case w.Next() == nil:
		m.showNote(m.F("this was the last lesson; %s quits", m.keyOf("quit")))
	default:
		m.openLesson(w.Course, w.Next(), w.Progress)
	}
}

func lessonBack(m *Model) {
	p, ok := m.walk.Before()
	if !ok {
		m.showNote(m.T("this is the first step"))
		return
	}
	m.status = frame.Status{}
	m.lesson().walkTo(m, p)
}

// chooseAnswer returns the action that answers the open question. Options count from 1.
func chooseAnswer(option int) action {
	return func(m *Model) {
		w := m.walk
		if n := len(w.OpenQuestion().Options); option > n {
			m.showError(m.joined(m.F("there is no answer %d; answers are 1 to %d", option, n),
				m.F("%s and %s show other views", m.keyOf("previous-view"), m.keyOf("next-view"))))
			return
		}
		w.Answers[w.Step] = option
		if m.following() && m.guest != nil {
			m.guest.hall.vote(asked{w.Lesson.Key(), w.Step}, m.guest, option)
			m.showNote(m.F("you chose answer %d", option))
			return
		}
		m.showNote(m.F("you chose answer %d; %s shows what happens", option, m.keyOf("lesson-next")))
		if l, ok := m.mode.(*lessonMode); ok {
			l.saveProgress(m)
		}
	}
}

// scrollLesson scrolls the text of the lesson by this number of rows, up if by is negative.
func (m *Model) scrollLesson(by int) {
	f, l := m.frame(), m.layout()
	m.walk.Scroll = lesson.Scrolled(m.Language, f.Lesson, l.Lesson, l.Lesson.W < m.width, by)
}

// openSteps opens the menu of the steps. If the reader has left the lesson, it returns to the
// lesson instead.
func openSteps(m *Model) {
	w := m.walk
	if m.away() {
		returnToLesson(m)
		return
	}
	m.overlay = &menu{title: w.Lesson.Title, items: stepItems, at: min(w.Step, len(w.Lesson.Steps)-1), openedBy: "steps"}
}

// returnToLesson shows the state of the cluster that the lesson explains.
func returnToLesson(m *Model) {
	if f, ok := m.mode.(*follows); ok {
		f.comeBack(m)
	} else {
		m.lesson().walkTo(m, m.walk.Position)
	}
}

// whyNoSteps returns why there is no menu of the steps, "" if there is one. A user who follows the lesson can only
// return to it.
func whyNoSteps(m *Model) string {
	return unless(!m.following() || m.away(), m.T("you are where the presenter is"))
}

func stepItems(m *Model) []item {
	w := m.walk
	items := make([]item, len(w.Lesson.Steps))
	for i, s := range w.Lesson.Steps {
		sign := "  "
		if i < len(w.Done) {
			sign = "✓ "
		}
		items[i] = item{
			does: fmt.Sprintf("%s%2d  %s", sign, i+1, s.Title),
			act:  func(m *Model) { m.lesson().walkTo(m, w.Beginning(i)) },
		}
	}
	return items
}

// nextHint returns what lessonNext does now, "" if it goes to the next step.
func (m *Model) nextHint() string {
	switch {
	case m.walk.Current() == nil:
		return m.Within("key", "next lesson")
	case !m.walk.Ran:
		return m.Within("key", "run")
	case m.midStep():
		return m.Within("key", "skip")
	}
	return ""
}

// lessonHints returns the hints of the lesson's keys that can do something now. taken has all
// these keys, also those without a hint.
func (m *Model) lessonHints() (hints []frame.Hint, taken []string) {
	w := m.walk
	if w == nil {
		return nil, nil
	}
	for i := range m.keys {
		b := &m.keys[i]
		if !b.forLesson(m) {
			continue
		}
		taken = append(taken, b.keys...)
		h := frame.Hint{Key: b.label, Does: m.keyText(b.does), Action: b.name()}
		switch {
		case b.hint.rank == unranked || b.id == "next" && w.Current() == nil && w.Next() == nil:
			continue
		case b.id == "answer-1":
			h.Action = "" // a click cannot say which answer
			h.Key = fmt.Sprintf("%s … %s", m.keyOf("lesson-answer-1"), m.keyOf(fmt.Sprintf("lesson-answer-%d", len(w.OpenQuestion().Options))))
		case b.id == "steps" && m.away():
			h.Does = m.Within("key", "return")
		case b.id == "next":
			h.Does = cmp.Or(m.nextHint(), h.Does)
		}
		hints = append(hints, h)
	}
	if m.stepPlays() {
		hints = slices.Insert(hints, min(1, len(hints)), frame.Hint{Key: m.keyOf("play"), Does: m.Within("key", "pause"), Action: "play"})
	}
	if w.OpenQuestion() != nil && whyNotInLesson(m) == "" { // the digits answer
		hints = append(hints, frame.Hint{Key: m.keyOf("previous-view") + " " + m.keyOf("next-view"), Does: m.Within("key", "views"), Action: "next-view"})
	}
	return hints, taken
}

// here returns the shown place in the history of the cluster.
func (s *shown) here() walk.Location { return walk.Location{Branch: s.state.Branch.Name, At: s.at} }
