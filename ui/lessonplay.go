package ui

import (
	"fmt"
	"slices"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/player"
	"raftviz/ui/internal/walk"
)

// This file plays a step of a lesson. The commands run first, as they do without motion. Then the screen goes back, and
// shows the steps of the cluster that they have made. So playing cannot change a result.

// passage returns the steps of the cluster that the shown step of the lesson plays. ok is false if it plays none, or if
// the screen shows none of them.
func (m *Model) passage() (p walk.Passage, ok bool) {
	if !m.playsLesson() {
		return p, false
	}
	p = m.walk.Passage()
	p.From = max(p.From, m.trace.oldest)
	return p, p.From < p.To && p.Has(m.here())
}

// playsLesson reports whether the screen runs a lesson whose steps play.
func (m *Model) playsLesson() bool {
	_, inLesson := m.mode.(*lessonMode)
	return inLesson && !m.appearance.NoMotion
}

// midStep reports whether the screen shows the passage of a lesson's step, but not its end.
func (m *Model) midStep() bool {
	p, ok := m.passage()
	return ok && m.at < p.To
}

// stepPlays reports whether a step of a lesson plays now.
func (m *Model) stepPlays() bool { return m.play.On() && m.midStep() }

// beforeStep reports whether the screen shows a step of a lesson that waits to be played.
func (m *Model) beforeStep() bool {
	return m.playsLesson() && m.walk.Current() != nil && !m.walk.Ran && !m.away()
}

// stepPlayer has what a lesson needs to play its steps.
type stepPlayer struct {
	// pace belongs to the passage paced. It is nil before a step has played.
	pace  *player.Pace
	paced walk.Passage
	// selectedAtEnd and displacedAtEnd are the selection after the commands of the step. Playing changes both.
	selectedAtEnd, displacedAtEnd view.NodeID
}

// guestFrame is the shortest time for which a guest's lesson shows a step, because one server draws the screens of all
// guests.
const guestFrame = 4 * player.Frame

// lessonPace returns the pace of the shown passage, and the shortest time for a picture.
func (m *Model) lessonPace() (*player.Pace, time.Duration) {
	l := m.lesson()
	if p, _ := m.passage(); l.pace == nil || l.paced != p {
		l.pace, l.paced = player.NewPace(m.trace.step, p.From, p.To, m.subjectOfStep()), p
	}
	if m.guest != nil {
		return l.pace, guestFrame
	}
	return l.pace, player.Frame
}

// subjectOfStep returns what the shown step of the lesson is about: the stages that its view shows, and the items that its
// text marks.
func (m *Model) subjectOfStep() player.Subject {
	about := player.Subject{Stages: m.showsOneNode()}
	if m.pinned {
		about.Node = m.selected
	}
	step := m.walk.Current()
	for _, mark := range slices.Concat(step.Marks(false), step.Marks(true)) {
		switch mark.Kind {
		case "message":
			about.Messages = append(about.Messages, mark.Name)
		case "entry":
			about.Entries = append(about.Entries, mark.Number)
		}
	}
	return about
}

// stayInStep returns how long the shown step of the passage stays.
func (m *Model) stayInStep() time.Duration {
	pace, shortest := m.lessonPace()
	return pace.Stay(m.at, m.play.Speed, shortest)
}

// newsInStep returns the step of the cluster whose events the status row names, 0 for none. In the middle of a
// passage, it is the latest one with an event. At the end, only the last step counts.
func (m *Model) newsInStep() int {
	_, inPassage := m.passage()
	switch {
	case m.midStep():
		pace, _ := m.lessonPace()
		return pace.LastEvent(m.at)
	case inPassage && player.HasNews(m.trace.step(m.at)):
		return m.at
	}
	return 0
}

// showNews names the events of a step in the status row, unless that row has another text or step is 0. So a reader sees
// a vote or a fault also in a view that has no place for it. The text never takes a second row from the picture.
func showNews(m *Model, f *frame.Frame, step int) {
	if step == 0 || f.Status != (frame.Status{}) {
		return
	}
	const margins = 4
	text := ""
	for _, e := range player.News(m.trace.step(step)) {
		text = m.joined(text, m.Say(e))
	}
	f.Status = frame.Status{Explains: true, Note: grid.Clip(oneLine(text), m.width-margins)}
}

// playInStep shows the next picture of the passage.
func (m *Model) playInStep() {
	pace, shortest := m.lessonPace()
	m.showInStep(pace.Next(m.at, m.play.Speed, shortest))
}

// showInStep goes to a step of the passage. The status row has no command then, because the reader has given none.
func (m *Model) showInStep(step int) {
	m.begin(fmt.Sprintf("goto %d", step), func(out outcome) {
		m.status = frame.Status{}
		if out.Err != nil {
			m.fail(out, 0)
		} else if !m.midStep() {
			m.endStep()
		}
	}, session.OfLesson)
}

// endStep stops at the end of the passage, and shows the text about the result.
func (m *Model) endStep() {
	m.play.Pause()
	if w := m.walk; w.Pending {
		w.Pending, w.Scroll = false, 0
		if !m.pinned {
			m.selected, m.displaced = m.lesson().selectedAtEnd, m.lesson().displacedAtEnd
		}
	}
}

// runStep runs the commands of the step, and shows the first step of the cluster that they have made. If plays is set,
// the others follow by themselves.
func (m *Model) runStep(plays bool) {
	l := m.lesson()
	l.reach(m, m.walk.After(m.walk.Position), func() {
		p, ok := m.passage()
		if !ok || p.From+1 == p.To || m.status.Error {
			return
		}
		m.walk.Pending = true
		l.selectedAtEnd, l.displacedAtEnd = m.selected, m.displaced
		m.rewindStep(p.From+1, plays)
	})
}

// rewindStep goes back to a step of the passage, and plays from there if plays is set.
func (m *Model) rewindStep(step int, plays bool) {
	m.play.Pause()
	m.walk.Running = true // followers must not see the end first
	m.begin(fmt.Sprintf("goto %d", step), func(out outcome) {
		m.walk.Running, m.status = false, frame.Status{}
		if out.Err != nil {
			m.fail(out, 0)
		} else if plays {
			m.play.Start(true)
			m.scheduleSteps()
		}
	}, session.OfLesson)
}

// update notices that the reader has reached the end of the passage with any key, or has left it with a command.
func (l *lessonMode) update(m *Model, msg tea.Msg) {
	_, inPassage := m.passage()
	switch {
	case m.running != nil:
	case inPassage && m.walk.Pending && !m.midStep():
		m.endStep()
	case m.play.On() && m.play.Replays() && !m.past(): // the command has started a branch
		m.play.Pause()
	}
	l.labMode.update(m, msg)
}

// describe leaves the status row to showNews in a passage. An advice would also take a row from the picture.
func (l *lessonMode) describe(m *Model, out outcome, s *frame.Status) {
	if out.moved && m.midStep() {
		*s = frame.Status{}
		return
	}
	l.labMode.describe(m, out, s)
}

// playOrPause is the action of the key that plays. In a lesson it plays the step, and plays on freely only after its end.
func playOrPause(m *Model) {
	switch {
	case m.stepPlays():
		m.play.Pause() // the status row keeps the latest event
	case !m.beforeStep() || m.play.On():
		togglePlay(m)
	case !urgeAnswer(m):
		m.runStep(true)
	}
}

// lookBack shows the previous step of the cluster. In a passage, it stops at the beginning.
func lookBack(m *Model) {
	if p, ok := m.passage(); ok && m.at == p.From {
		m.play.Pause()
		m.showNote(m.F("the step begins here; %s looks further back", m.keyOf("back-10")))
		return
	}
	look("back")(m)
}

// lookForward shows the next step of the cluster. In a lesson it runs the step's commands if needed, and stops at the end
// of the passage.
func lookForward(m *Model) {
	p, ok := m.passage()
	switch {
	case ok && m.at == p.To:
		m.showNote(m.F("the step ends here; %s goes on", m.keyOf("lesson-next")))
	case !m.beforeStep():
		look("forward")(m)
	case !urgeAnswer(m):
		m.runStep(false)
	}
}

// whyNoForward returns why lookForward can do nothing, "" if it can.
func whyNoForward(m *Model) string {
	if _, ok := m.passage(); ok || m.beforeStep() {
		return ""
	}
	return whyNoNewer(m)
}

func replayStep(m *Model) {
	p, _ := m.passage()
	m.rewindStep(p.From, true)
}

// whyNoReplay returns why the step cannot play again, "" if it can.
func whyNoReplay(m *Model) string {
	_, ok := m.passage()
	if m.appearance.NoMotion {
		return m.T("steps do not play, because the configuration has motion = false")
	}
	return unless(ok, m.T("there is nothing to replay"))
}
