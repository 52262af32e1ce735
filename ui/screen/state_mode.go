package screen

import (
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/internal/link"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/cmdrunner"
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
	WayBack(m *State) Action
	// WhyFixed returns why no command can ever change the cluster, "" if one can.
	WhyFixed(m *State) string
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
	WhyForbidden(m *State, line string) string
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
	AwaitsMove(m *State) bool
	// NoteMoves brings the attempt in Lesson up to date. Update does that too, but one message can run several commands.
	NoteMoves(m *Model)
	// PlayMoves repeats the lines of a script in a new attempt at the task, and plays it. student is its author's number, or 0.
	// It asks first if the lesson withholds its solutions.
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
func (m *State) Mode() Mode { return m.mode }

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

func whyFixed(m *State) string { return m.mode.WhyFixed(m) }

// Away reports whether the screen shows another state of the cluster than its mode is about.
func (m *State) Away() bool { return m.mode.WayBack(m) != nil }

// HasLesson reports whether the screen shows the text of a lesson, with its own keys.
func (m *State) HasLesson() bool { return m.mode.Lesson() != nil }

// Arrived reports whether the mode has run the commands that lead to its place.
func (m *Model) Arrived() bool { return !m.HasLesson() || !m.mode.Lesson().Running }
