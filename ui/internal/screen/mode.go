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

// Mode is what a screen shows: a lab, a lab with a narrator, a lesson, a live cluster, a recording, or the screen of
// somebody else in a class. Each mode embeds another one, and replaces what differs. It has its own state, which no other
// code reads. It gives actions to keys when its screen opens: see keymap.supply.
type Mode interface {
	modeInput
	modePlaying
	modeSharing
	Traits() Traits
	// Start runs the first lines. There is at least one.
	Start(m *Model, lines []string)
	// Update is called after each message. It provides what the view needs besides the steps: see lookups.
	Update(m *Model, msg tea.Msg)
	// Show adds the mode's part to a frame.
	Show(m *Model, f *frame.Frame)
	// Describe changes the status row after a command that has ended without an error. Its note is the output.
	Describe(m *Model, out Outcome, s *frame.Status)
	// WayBack returns the action that returns to the step which the mode is about, nil if the screen shows it.
	WayBack(m *Model) Action
	// WhyFixed returns why no command can ever change the cluster, "" if one can.
	WhyFixed(m *Model) string
	// isWork reports whether the user has made these commands of the cluster, and so may want to save them.
	isWork(commands []string) bool
	Close() error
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
	// Words returns the lines of the prompt that only this mode has.
	Words() []PromptWord
	// Escape handles esc when there is nothing to stop, to close or to return to.
	Escape(m *Model)
	// Scroll scrolls the text beside the panes by this number of rows, up if by is negative.
	Scroll(m *Model, by int)
	// Press handles a button below the page's screen.
	Press(m *Model, button string)
	// Buttons returns the buttons of a touch screen that follow those of the menus.
	Buttons(m *Model) []Button
	// AwaitsMove reports whether the mode has asked the user to change the cluster.
	AwaitsMove(m *Model) bool
	// WhyForbidden returns why the mode refuses a line, "" if it does not. The line need not be complete.
	WhyForbidden(m *Model, line string) string
	// beforeSave is called before a command writes the current branch to a file.
	beforeSave(m *Model)
	// Suggestions returns the values that menus offer first for an argument of commands, such as KEY.
	Suggestions(m *Model, argument string) []string
}

// modePlaying is how a mode shows steps one after another.
type modePlaying interface {
	// Beginning returns the step from which the cluster plays again.
	Beginning(m *Model) int
	// PlayNext makes or shows the steps for one frame.
	PlayNext(m *Model)
	// Stay returns how long the player shows the present step, and motionTime how long things move in it.
	Stay(m *Model) time.Duration
	motionTime(m *Model) time.Duration
	// tell says what happens at the shown step: see Model.tell.
	tell(m *Model, before int)
}

// modeSharing is how a mode appears outside its screen.
type modeSharing interface {
	// Share returns a link for other people. No command runs meanwhile.
	Share(m *Model) (SharedLink, error)
	// Place returns the title for a browser, and the link that opens the screen again. The link is zero if none can.
	Place(m *Model) (title string, l link.Link)
	// arrived reports whether the mode has run the commands that lead to its place.
	arrived() bool
	// speak returns the texts of a frame for a screen reader, without those of overlays.
	speak(m *Model, f *frame.Frame) spoken
}

// Traits are the facts about a mode that never change.
type Traits struct {
	// realTime is set if the cluster makes steps by the wall clock, and readOnly if the user cannot make any.
	realTime, ReadOnly bool
	// recorded is set for the recording of a real cluster.
	recorded bool
	// narrated is set if the status row says what happens in the cluster.
	narrated bool
	// saves is set if the user loses their commands unless they save them.
	saves bool
	// Reopens is set if the user can open the same screen again from the home screen.
	Reopens bool
	// Resumes is set if the user's position is saved, so that another such screen can replace this one.
	Resumes bool
	// byHand is set for the cluster that the home screen offers for stepping by hand.
	byHand bool
	// CopiesSelection is set if another screen decides which node is selected.
	CopiesSelection bool
	// hasText is set if the screen shows the text of a lesson, with its own keys.
	hasText bool
	// HidesBranches is set if the mode makes branches that the user need not know.
	HidesBranches bool
	// Lingers is set if the player stays at older steps, so that each one needs its lookups at once.
	Lingers bool
	// Back is the item of the home screen that returns to the screen.
	Back say.Word
	// Past says what a user can do at an older step. Newest is the note when the player has reached the last
	// step, "" if it can make new ones.
	Past, Newest say.Word
}

// labMode is a cluster in virtual time, which makes steps when the user asks for them.
type labMode struct {
	// keepsFiles is set if the nodes' files stay on the disk when the program ends.
	keepsFiles bool
}

func (l labMode) Traits() Traits {
	return Traits{saves: !l.keepsFiles, Back: "Back to your cluster", Past: "A command at an older step starts a branch. The later steps are kept."}
}

func (labMode) Start(m *Model, lines []string) {
	if !m.engine.Copied() {
		m.runScript(lines, true)
		return
	}
	m.Begin(lines[0], func(Outcome) {
		m.ShowNote(m.F("this lab has copies of your files; %s runs it, %s takes commands", m.KeyOf(act.Play), m.KeyOf(act.Command)))
	})
}

func (labMode) Update(m *Model, _ tea.Msg) { m.known.lookUp(m) }

func (labMode) Show(*Model, *frame.Frame) {}

func (labMode) Describe(m *Model, out Outcome, s *frame.Status) {
	switch {
	case out.Moved && m.Past() && !m.mode.Traits().ReadOnly:
		s.Note = m.F("%s plays the recorded steps; a new command here starts a branch", m.KeyOf(act.Play))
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

func (labMode) WayBack(m *Model) Action { return when(m.Past(), lookAtNewest) }

func (labMode) WhyFixed(*Model) string { return "" }

func (labMode) isWork([]string) bool { return true }

func (labMode) Words() []PromptWord { return nil }

func (labMode) AwaitsMove(*Model) bool { return false }

func (labMode) WhyForbidden(*Model, string) string { return "" }

func (labMode) beforeSave(*Model) {}

func (labMode) Suggestions(*Model, string) []string { return nil }

func (labMode) Scroll(*Model, int) {}

func (labMode) Beginning(*Model) int { return 0 }

func (labMode) Close() error { return nil }

// when returns the action if the condition holds, else nil.
func when(holds bool, do Action) Action {
	if holds {
		return do
	}
	return nil
}

func whyFixed(m *Model) string { return m.mode.WhyFixed(m) }

// Away reports whether the screen shows another state of the cluster than its mode is about.
func (m *Model) Away() bool { return m.mode.WayBack(m) != nil }
