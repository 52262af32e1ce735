package screen

import (
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/internal/act"
	"raftviz/ui/internal/link"
	"raftviz/ui/story"
)

// mode is what a screen shows: a lab, a lab with a narrator, a lesson, a live cluster, a recording, or the screen of
// somebody else in a class. Each mode embeds another one, and replaces what differs. It has its own state, which no other
// code reads. It gives actions to keys when its screen opens: see keymap.supply.
type mode interface {
	modeInput
	modePlaying
	modeSharing
	traits() traits
	// start runs the first lines. There is at least one.
	start(m *Model, lines []string)
	// update is called after each message. It provides what the view needs besides the steps: see lookups.
	update(m *Model, msg tea.Msg)
	// show adds the mode's part to a frame.
	show(m *Model, f *frame.Frame)
	// describe changes the status row after a command that has ended without an error. Its note is the output.
	describe(m *Model, out outcome, s *frame.Status)
	// wayBack returns the action that returns to the step which the mode is about, nil if the screen shows it.
	wayBack(m *Model) action
	// whyFixed returns why no command can ever change the cluster, "" if one can.
	whyFixed(m *Model) string
	// isWork reports whether the user has made these commands of the cluster, and so may want to save them.
	isWork(commands []string) bool
	close() error
}

// modeInput is how a mode takes keys, clicks and lines.
type modeInput interface {
	// bindingOf returns the binding of a key press on the main screen, nil for none.
	bindingOf(m *Model, k tea.KeyMsg) *binding
	// usefulKeys returns the keys for the current state, the most useful first, and those that are always at the end of the
	// bottom line.
	usefulKeys(m *Model) (keys, end []frame.Hint)
	// reaches reports whether the first key of a binding usually runs its action.
	reaches(m *Model, b *binding) bool
	// words returns the lines of the prompt that only this mode has.
	words() []word
	// escape handles esc when there is nothing to stop, to close or to return to.
	escape(m *Model)
	// scroll scrolls the text beside the panes by this number of rows, up if by is negative.
	scroll(m *Model, by int)
	// press handles a button below the page's screen.
	press(m *Model, button string)
	// buttons returns the buttons of a touch screen that follow those of the menus.
	buttons(m *Model) []button
	// awaitsMove reports whether the mode has asked the user to change the cluster.
	awaitsMove(m *Model) bool
	// whyForbidden returns why the mode refuses a line, "" if it does not. The line need not be complete.
	whyForbidden(m *Model, line string) string
	// beforeSave is called before a command writes the current branch to a file.
	beforeSave(m *Model)
	// suggestions returns the values that menus offer first for an argument of commands, such as KEY.
	suggestions(m *Model, argument string) []string
}

// modePlaying is how a mode shows steps one after another.
type modePlaying interface {
	// beginning returns the step from which the cluster plays again.
	beginning(m *Model) int
	// playNext makes or shows the steps for one frame.
	playNext(m *Model)
	// stay returns how long the player shows the present step, and motionTime how long things move in it.
	stay(m *Model) time.Duration
	motionTime(m *Model) time.Duration
	// tell says what happens at the shown step: see Model.tell.
	tell(m *Model, before int)
}

// modeSharing is how a mode appears outside its screen.
type modeSharing interface {
	// share returns a link for other people. No command runs meanwhile.
	share(m *Model) (sharedLink, error)
	// place returns the title for a browser, and the link that opens the screen again. The link is zero if none can.
	place(m *Model) (title string, l link.Link)
	// arrived reports whether the mode has run the commands that lead to its place.
	arrived() bool
	// speak returns the texts of a frame for a screen reader, without those of overlays.
	speak(m *Model, f *frame.Frame) spoken
}

// traits are the facts about a mode that never change.
type traits struct {
	// realTime is set if the cluster makes steps by the wall clock, and readOnly if the user cannot make any.
	realTime, readOnly bool
	// recorded is set for the recording of a real cluster.
	recorded bool
	// narrated is set if the status row says what happens in the cluster.
	narrated bool
	// saves is set if the user loses their commands unless they save them.
	saves bool
	// reopens is set if the user can open the same screen again from the home screen.
	reopens bool
	// resumes is set if the user's position is saved, so that another such screen can replace this one.
	resumes bool
	// byHand is set for the cluster that the home screen offers for stepping by hand.
	byHand bool
	// copiesSelection is set if another screen decides which node is selected.
	copiesSelection bool
	// hasText is set if the screen shows the text of a lesson, with its own keys.
	hasText bool
	// hidesBranches is set if the mode makes branches that the user need not know.
	hidesBranches bool
	// lingers is set if the player stays at older steps, so that each one needs its lookups at once.
	lingers bool
	// back is the item of the home screen that returns to the screen.
	back say.Word
	// past says what a user can do at an older step. newest is the note when the player has reached the last
	// step, "" if it can make new ones.
	past, newest say.Word
}

// labMode is a cluster in virtual time, which makes steps when the user asks for them.
type labMode struct {
	// keepsFiles is set if the nodes' files stay on the disk when the program ends.
	keepsFiles bool
}

func (l labMode) traits() traits {
	return traits{saves: !l.keepsFiles, back: "Back to your cluster", past: "A command at an older step starts a branch. The later steps are kept."}
}

func (labMode) start(m *Model, lines []string) {
	if !m.engine.Copied() {
		m.runScript(lines, true)
		return
	}
	m.begin(lines[0], func(outcome) {
		m.showNote(m.F("this lab has copies of your files; %s runs it, %s takes commands", m.keyOf(act.Play), m.keyOf(act.Command)))
	})
}

func (labMode) update(m *Model, _ tea.Msg) { m.known.lookUp(m) }

func (labMode) show(*Model, *frame.Frame) {}

func (labMode) describe(m *Model, out outcome, s *frame.Status) {
	switch {
	case out.moved && m.past() && !m.mode.traits().readOnly:
		s.Note = m.F("%s plays the recorded steps; a new command here starts a branch", m.keyOf(act.Play))
	case s.Note != "":
	case out.Made() == 1 && out.Spec.Does(command.TakesSnapshot):
		s.Note = m.Say(story.Taken(m.trace.step(out.First)))
	case out.Made() == 0 && out.Spec.Does(command.RunsUntil):
		s.Note = m.T("the condition holds already")
	case out.Made() == 0 && out.Spec != nil && out.Spec.Checks:
		s.Note = m.T("the check holds")
	case out.Spec != nil && out.Spec.OfSession() && out.Made() == 0: // such as "clear", which needs no steps
	case out.Made() == 0:
		s.Note = m.T("nothing to do")
	case out.Made() > 1:
		s.Note = m.steps(out.Made())
	}
}

func (labMode) wayBack(m *Model) action { return when(m.past(), lookAtNewest) }

func (labMode) whyFixed(*Model) string { return "" }

func (labMode) isWork([]string) bool { return true }

func (labMode) words() []word { return nil }

func (labMode) awaitsMove(*Model) bool { return false }

func (labMode) whyForbidden(*Model, string) string { return "" }

func (labMode) beforeSave(*Model) {}

func (labMode) suggestions(*Model, string) []string { return nil }

func (labMode) scroll(*Model, int) {}

func (labMode) beginning(*Model) int { return 0 }

func (labMode) close() error { return nil }

// when returns the action if the condition holds, else nil.
func when(holds bool, do action) action {
	if holds {
		return do
	}
	return nil
}

func whyFixed(m *Model) string { return m.mode.whyFixed(m) }

// away reports whether the screen shows another state of the cluster than its mode is about.
func (m *Model) away() bool { return m.mode.wayBack(m) != nil }
