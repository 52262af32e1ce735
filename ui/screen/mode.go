package screen

import (
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/story"
	"raftviz/ui/internal/link"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
)

// Mode is what a screen shows: a lab, a lab with a narrator, a lesson, a live cluster, a recording, or the screen of
// somebody else in a class. Each mode embeds another one, such as Lab, and replaces what differs. Other code learns
// about a mode only from these methods.
type Mode interface {
	modeInput
	modePlaying
	modeSharing
	modeTeaching
	Traits() Traits
	// Start supplies the mode's keys, and runs the first lines. There is at least one.
	Start(m *Model, lines []string)
	// Update is called after each message. It provides what the view needs besides the steps: see package lookup.
	Update(m *Model, msg tea.Msg)
	// Show adds the mode's part to a frame.
	Show(m *Model, f *frame.Frame)
	// Describe changes the status row after a command that has ended without an error. Its note is the output.
	Describe(m *Model, out Outcome, s *frame.Status)
	// WayBack returns the action that returns to the step which the mode is about, nil if the screen shows it.
	WayBack(m *Model) Action
	// WhyFixed returns why no command can ever change the cluster, "" if one can.
	WhyFixed(m *Model) string
	Close() error
	// Shelve is called before a Restart closes the screen. The result continues the mode on a screen with the restored
	// branches. It must not refer to a step or a cluster.
	Shelve() (resume Action)
	// isWork reports whether the user has made the commands of the cluster, and so may want to save them.
	isWork(s cmdrunner.State) bool
	// Welcome is called when the user sees the cluster for the first time, after the home screen.
	Welcome(m *Model)
}

// modeInput is how a mode takes keys, clicks and lines.
type modeInput interface {
	// FirstKeys returns the keys with which the bottom line begins. ofLesson has those of a lesson that can do something
	// now. The keys of the main screen follow if more is set.
	FirstKeys(m *Model, ofLesson []frame.Hint) (keys []frame.Hint, more bool)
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
	// WhyForbidden returns why the mode refuses a line, "" if it does not. The line need not be complete.
	WhyForbidden(m *Model, line string) string
	// Suggestions returns the values that menus offer first for an argument of commands, such as KEY.
	Suggestions(m *Model, argument string) []string
}

// modePlaying is how a mode shows steps one after another.
type modePlaying interface {
	// Beginning returns the step from which the cluster plays again.
	Beginning(m *Model) int
	// PlayNext makes or shows the steps for one frame.
	PlayNext(m *Model)
	// Stay returns how long the player shows the present step.
	Stay(m *Model) time.Duration
	// News returns the step whose events an empty status row names, 0 for none.
	News(m *Model) int
	// Tell says what happens at the shown step: see Model.Tell.
	Tell(m *Model, before int)
}

// modeSharing is how a mode appears outside its screen.
type modeSharing interface {
	// Share returns a link for other people. No command runs meanwhile.
	Share(m *Model) (SharedLink, error)
	// Place returns the title for a browser, and the link that opens the screen again. The link is zero if none can.
	Place(m *Model) (title string, l link.Link)
	// Header returns what the command "save" writes above a branch, nil for nothing.
	Header(m *Model, b session.Branch) *grade.Header
}

// modeTeaching is what the screen and a class need to know about a lesson. Without one, the methods do nothing.
type modeTeaching interface {
	// Lesson returns the lesson that the screen shows, nil for none. While there is one, its keys work.
	Lesson() *lessonstate.Walk
	// PlaysStep reports whether a step of the lesson plays now.
	PlaysStep(m *Model) bool
	// AwaitsMove reports whether a task has asked the user to change the cluster.
	AwaitsMove(m *Model) bool
	// NoteMoves brings the attempt in Lesson up to date. Update does that too, but one message can run several commands.
	NoteMoves(m *Model)
	// PlayMoves repeats the lines of a script in a new attempt at the task, and plays it. student is its author's number, or 0.
	PlayMoves(m *Model, moves string, student int)
}

// Traits are the facts about a mode that never change.
type Traits struct {
	// RealTime is set if the cluster makes steps by the wall clock, and ReadOnly if the user cannot make any.
	RealTime, ReadOnly bool
	// Narrated is set if the status row says what happens in the cluster.
	Narrated bool
	// saves is set if the user loses their commands unless they save them.
	saves bool
	// Reopens is set if the user can open the same screen again from the home screen.
	Reopens bool
	// Resumes is set if the user's position is saved, so that another such screen can replace this one.
	Resumes bool
	// ByHand is set for the cluster that the home screen offers for stepping by hand.
	ByHand bool
	// CopiesPlay is set while the screen shows the steps that another screen plays.
	CopiesPlay bool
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

// Mode returns the mode of the screen.
func (m *Model) Mode() Mode { return m.mode }

// SwitchTo replaces the mode of a screen that has started. The cluster and the supplied keys stay.
func (m *Model) SwitchTo(mode Mode) {
	m.mode = mode
	m.Editor.reset(m)
}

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

// HasLesson reports whether the screen shows the text of a lesson, with its own keys.
func (m *Model) HasLesson() bool { return m.mode.Lesson() != nil }

// Arrived reports whether the mode has run the commands that lead to its place.
func (m *Model) Arrived() bool { return !m.HasLesson() || !m.mode.Lesson().Running }

// labMode is a cluster in virtual time, which makes steps when the user asks for them.
type labMode struct {
	// keepsFiles is set if the nodes' files stay on the disk when the program ends.
	keepsFiles bool
}

// Lab returns the mode of a lab without a narrator. Its methods are the defaults for the modes that embed it.
func Lab() Mode { return labMode{} }

func (l labMode) Traits() Traits {
	return Traits{saves: !l.keepsFiles, Back: "Back to your cluster", Past: "A command at an older step starts a branch. The later steps are kept."}
}

func (labMode) Start(m *Model, lines []string) {
	if !m.Engine.Copied() {
		m.runScript(lines, true)
		return
	}
	m.Begin(lines[0], func(Outcome) {
		m.Status.ShowNote(m.F("this lab has copies of your files; %s runs it, %s takes commands", m.Keys.Of(keyaction.Play), m.Keys.Of(keyaction.Command)))
	})
}

func (labMode) Update(m *Model, _ tea.Msg) {
	if m.Busy() {
		return
	}
	lingers := m.mode.Traits().Lingers && m.Viewer.Past()
	if look := m.Lookups.Next(&m.Viewer, m.Engine, !lingers && (m.Player.On() || m.Viewer.ClusterRuns())); look != nil {
		m.Async(func() tea.Msg { return look() })
	}
}

func (labMode) Show(*Model, *frame.Frame) {}

func (labMode) Describe(m *Model, out Outcome, s *frame.Status) {
	switch {
	case out.Moved && m.Viewer.Past() && !m.mode.Traits().ReadOnly:
		s.Note = m.F("%s plays the recorded steps; a new command here starts a branch", m.Keys.Of(keyaction.Play))
	case s.Note != "":
	case out.Made() == 1 && out.Spec.Does(command.TakesSnapshot):
		s.Note = m.Say(story.Taken(m.Viewer.Step(out.First)))
	case out.Made() == 0:
		describeNoSteps(m, out.Spec, s)
	case out.Made() > 1 && m.Status.Echo() != "":
		s.Note = m.Status.Steps(out.Made())
	}
}

// describeNoSteps says why a command has made no step.
func describeNoSteps(m *Model, spec *command.Spec, s *frame.Status) {
	switch {
	case spec.Does(command.RunsUntil):
		s.Note = m.T("the condition holds already")
	case spec != nil && spec.Checks:
		s.Note = m.T("the check holds")
	case spec != nil && spec.OfSession(): // such as "clear", which needs no steps
	case spec.Does(command.Settles) && m.Viewer.Situation().WaitsForTick():
		s.Explains, s.Note = true, m.F("Nothing happens without a tick. Press %s for a tick, or %s to go on to the next Ready.",
			m.Keys.Of(keyaction.NextTick), m.Keys.Of(keyaction.NextReady))
	default:
		s.Note = m.T("nothing to do")
	}
}

func (labMode) WayBack(m *Model) Action { return when(m.Viewer.Past(), lookAtNewest) }

func (labMode) WhyFixed(*Model) string { return "" }

func (labMode) isWork(cmdrunner.State) bool { return true }

func (labMode) Words() []PromptWord { return nil }

func (labMode) AwaitsMove(*Model) bool { return false }

func (labMode) WhyForbidden(*Model, string) string { return "" }

func (labMode) Header(*Model, session.Branch) *grade.Header { return nil }

func (labMode) Lesson() *lessonstate.Walk { return nil }

func (labMode) PlaysStep(*Model) bool { return false }

func (labMode) NoteMoves(*Model) {}

func (labMode) PlayMoves(*Model, string, int) {}

func (labMode) News(*Model) int { return 0 }

func (labMode) Welcome(*Model) {}

func (labMode) Suggestions(*Model, string) []string { return nil }

func (labMode) Scroll(*Model, int) {}

func (labMode) Beginning(*Model) int { return 0 }

func (labMode) Shelve() Action { return func(m *Model) { m.SwitchTo(&narrator{}) } }

func (labMode) Close() error { return nil }
