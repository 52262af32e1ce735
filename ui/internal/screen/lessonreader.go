package screen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/internal/act"
	"raftviz/ui/internal/walk"
	"raftviz/ui/views/lesson"
	"raftviz/walkthrough"
)

// reader adds the text and the keys of a lesson to another mode. It runs no commands. The modes lessonMode and
// followedLesson embed it.
type reader struct {
	Mode
	walk *walk.Walk
	// comeBack shows the state of the cluster that the lesson explains.
	comeBack Action
	// unsaved is set once the reader knows that the progress cannot be saved.
	unsaved bool
}

// walkOf returns the lesson on a screen, nil for none.
func walkOf(m *Model) *walk.Walk {
	if r, ok := m.mode.(interface{ shownWalk() *walk.Walk }); ok {
		return r.shownWalk()
	}
	return nil
}

func (r *reader) shownWalk() *walk.Walk { return r.walk }

// supplyKeys supplies the keys for reading and answering. answered is called after an answer, and whyNoAnswer has further
// reasons against one.
func (r *reader) supplyKeys(km *keymap, answered func(m *Model, option int), whyNoAnswer ...Reason) {
	km.Supply(act.LessonChecks, r.openCommands, r.whyNoCommands)
	km.Supply(act.LessonReadOn, func(m *Model) { r.Scroll(m, 1) })
	km.Supply(act.LessonReadBack, func(m *Model) { r.Scroll(m, -1) })
	why := append([]Reason{r.whyNoQuestion}, whyNoAnswer...)
	for option := 1; option <= walkthrough.MaxOptions; option++ {
		km.Supply(act.Answer(option), r.answer(option, answered), why...)
	}
}

// Show adds the lesson to a frame. While the reader can answer a question or the step plays for the first time, the frame
// does not show what happens next, even if the later steps have run already.
func (r *reader) Show(m *Model, f *frame.Frame) {
	w, away := r.walk, m.Away()
	f.Title, f.Lesson = m.T("lesson"), w.Shown(m.Language, away)
	f.Lesson.CommandsKey = m.KeyOf(act.LessonChecks)
	if !m.noKeys {
		f.Lesson.Task.Buttons = r.taskButtons(m)
	}
	if w.OpenTask() != nil {
		f.Lesson.Task.Allows = func(action string) bool { return isAllowed(m, m.named(action)) }
	}
	f.Lesson.Words, f.Lesson.OptionRows = m.lessonWords, f.OptionRows()
	if w.OpenQuestion() != nil && !away {
		f.Newest, f.Upcoming, f.Breaches = f.At, "", nil // a breach names the fault
	}
	if w.Pending && !away {
		f.Newest = f.At
	}
	if where, _ := w.Place(w.Position); !away || where.Branch == f.Branch {
		f.Branch = "" // the lesson has made it, and not the reader
	}
	r.Mode.Show(m, f)
}

func (r *reader) speak(m *Model, f *frame.Frame) spoken {
	s := r.Mode.speak(m, f)
	s.lesson = lesson.Spoken(m.Language, f.Lesson)
	return s
}

// bindingOf prefers the lesson's action if it can run, or if the key has no other one.
func (r *reader) bindingOf(m *Model, k tea.KeyMsg) *binding {
	other := r.Mode.bindingOf(m, k)
	if own := m.boundIn(onLesson, k); own != nil && (other == nil || own.whyNot(m) == "") {
		return own
	}
	return other
}

func (*reader) reaches(m *Model, b *binding) bool {
	return b.place == onLesson || !slices.Contains(m.row(act.LessonNext).keys, b.keys[0])
}

func (r *reader) Words() []PromptWord {
	return []PromptWord{{Name: "return", About: "return to the lesson", Run: withoutArguments(r.comeBack)}}
}

func (r *reader) Escape(m *Model) {
	if m.below != nil {
		quit(m)
		return
	}
	focusMainPane(m)
	m.ShowNote(r.quitNote(m))
}

// quitNote says what the key that quits does on the first screen.
func (r *reader) quitNote(m *Model) string {
	key := m.KeyOf(act.Quit)
	_, presents := m.role.(*presenter)
	switch {
	case presents:
		return m.F("%s ends the class", key)
	case m.role.inClass():
		return m.F("%s leaves the class", key)
	case r.unsaved:
		return m.F("%s leaves the lesson", key)
	}
	return m.F("%s leaves the lesson; your progress is saved", key)
}

func (r *reader) Press(m *Model, button string) {
	own := map[string]act.ID{act.Step.Name(): act.LessonNext, act.Back.Name(): act.LessonBack, ReplayButton: act.LessonReplay}[button]
	if own == nil || m.Away() {
		r.Mode.Press(m, button)
	} else {
		m.row(own).perform(m)
	}
}

// answer returns the action that answers the open question. Options count from 1.
func (r *reader) answer(option int, then func(m *Model, option int)) Action {
	return func(m *Model) {
		if n := len(r.walk.OpenQuestion().Options); option > n {
			m.ShowError(m.joined(m.F("there is no answer %d; answers are 1 to %d", option, n),
				m.F("%s and %s show other views", m.KeyOf(act.PreviousView), m.KeyOf(act.NextView))))
			return
		}
		r.walk.Answers[r.walk.Step] = option
		m.ShowNote(m.F("you chose answer %d; %s shows what happens", option, m.KeyOf(act.LessonNext)))
		then(m, option)
	}
}

// whyNoCommands returns why there are no commands to show, "" if there are some.
func (r *reader) whyNoCommands(m *Model) string {
	return Unless(r.walk.Current() != nil && len(r.walk.Current().Lines) > 0, m.T("this step has no commands"))
}

// openCommands shows the commands of the step. It shows those that only check the cluster after the step
// has run, because they would tell the answer to the question.
func (r *reader) openCommands(m *Model) {
	s := r.walk.Current()
	lines := s.Acts()
	if r.walk.ShowsResult() {
		lines = commandsOf(s.Lines)
	}
	if s.Task != nil && !r.walk.Ran {
		lines = slices.Concat(lesson.Goal(m.Language, s.Task, r.walk.Attempt.Held), []string{""}, taskLines(r.walk))
	}
	m.overlay = textPager(s.Title, strings.Join(lines, "\n"))
}

// whyNoQuestion returns why the reader can answer no question now, "" if they can.
func (r *reader) whyNoQuestion(m *Model) string {
	return Unless(r.walk.OpenQuestion() != nil, m.T("there is no open question"))
}

func (r *reader) Scroll(m *Model, by int) {
	f, l := m.Frame(), m.Layout()
	r.walk.Scroll = lesson.Scrolled(m.Language, f.Lesson, l.Lesson, l.Lesson.W < m.width, by)
}

// hints returns the hints of the lesson's keys that can do something now. taken has all
// these keys, also those without a hint.
func (r *reader) hints(m *Model) (hints []frame.Hint, taken []string) {
	w := r.walk
	for i := range m.keys {
		b := &m.keys[i]
		if b.place != onLesson || b.whyNot(m) != "" {
			continue
		}
		taken = append(taken, b.keys...)
		h := frame.Hint{Key: b.label, Does: m.keyText(b.does), Action: b.id.Name()}
		switch {
		case b.hint.rank == unranked || b.id == act.LessonNext && w.Current() == nil && w.Next() == nil:
			continue
		case b.id == act.Answer(1):
			h.Action = "" // a click cannot say which answer
			h.Key = fmt.Sprintf("%s … %s", m.KeyOf(act.Answer(1)), m.KeyOf(act.Answer(len(w.OpenQuestion().Options))))
		case b.id == act.LessonSteps && m.Away():
			h.Does = m.Within("key", "return")
		case b.caption != nil:
			h.Does = cmp.Or(b.caption(m), h.Does)
		}
		hints = append(hints, h)
	}
	return hints, taken
}

// viewsHint returns the hint for other views while the digits answer a question, else nil.
func (r *reader) viewsHint(m *Model) []frame.Hint {
	if r.walk.OpenQuestion() == nil {
		return nil
	}
	return []frame.Hint{{Key: m.KeyOf(act.PreviousView) + " " + m.KeyOf(act.NextView), Does: m.Within("key", "views"), Action: act.NextView.Name()}}
}
