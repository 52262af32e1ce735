package screen

import (
	"context"
	"io"
	"slices"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/display"
	"raftviz/ui/screen/heapguard"
	"raftviz/walkthrough"
)

// Role is the part that a user has: alone at this machine, the presenter of a class, or a guest. It is chosen when the
// program starts, and all of the user's screens share it.
type Role interface {
	Rights() Rights
	// Display returns the first guess about the user's terminal. A message of that type replaces it.
	Display() display.Display
	// NewSession returns the session for a new lab, with the user's limits.
	NewSession(o Options) *session.Session
	// OpenProgress returns the user's positions in the lessons. Any goroutine may call it.
	OpenProgress() (*walkthrough.Progress, error)
	// Program returns the program for the user's screens. Its work in the background ends with ctx.
	Program(ctx context.Context, s *Screens, options ...tea.ProgramOption) *tea.Program
	// Equip prepares a new screen, and supplies the role's keys.
	Equip(m *Model)
	// Words returns the lines of the prompt that only this role has.
	Words() []PromptWord
	// Accept sees each key first, and reports whether the screen gets it.
	Accept(m *Model, k tea.KeyMsg) bool
	// Updated is called after the screens have handled a message. It can return nil.
	Updated(s *Screens, msg tea.Msg) tea.Cmd
	// Worked is called when the user may have solved a task, or have had help with it.
	Worked(m *Model)
	// Answered is called when the user has changed their answer to the question of a lesson that the screen runs.
	Answered(m *Model)
	// Show adds the mode's part to a frame, and the role's part around it.
	Show(m *Model, f *frame.Frame)
	// Reconnect says how the user comes back if their connection breaks: a note for the home screen, and the command for
	// the help. Both are "" for a user without a connection.
	Reconnect(m *Model) (note, command string)
	// Quit is called when the user wants to end the program. It may ask them first. End does not ask.
	Quit(m *Model)
	End(m *Model)
}

// Rights say what a user may do and use. The zero value allows nothing.
type Rights struct {
	// Files allows the files of this machine: those that the user names, and the program's saved state.
	Files bool
	// InClass is set if a student can see the user's clusters. Presents is set if the class ends when the user quits.
	InClass, Presents bool
	// links allows opening links, whose sessions do not count towards the user's limits.
	links bool
	// Solutions allows the solutions that a lesson withholds.
	Solutions bool
	// GetsNoSolutions withholds the solutions of all lessons, because a withheld task can be a copy of another lesson's.
	GetsNoSolutions bool
	// OpenVote is the question whose answer the user may not see yet. It is zero for none.
	OpenVote Vote
	// Homework has the lessons whose questions stay open until the user has seen their results.
	Homework []*walkthrough.Lesson
	// AllowedInClass is that of lessonstate.Walk. It is nil unless the user follows a presenter.
	AllowedInClass func(w *lessonstate.Walk, p lessonstate.Position) (allowed lessonstate.Position, question int)
	// LacksVotes reports whether students are connected, and none has voted on the open question. Only a presenter has it.
	LacksVotes func() bool
	// suspend allows suspending the process.
	suspend bool
	// motion allows moving pictures. ShortestPicture is the least time for a picture of a lesson that plays.
	motion          bool
	ShortestPicture time.Duration
	// Screens is how many screens can be open. The nodes of each keep files open.
	Screens int
}

// Vote names the question on which a class votes. Step counts from 0.
type Vote struct {
	Lesson *walkthrough.Lesson
	Step   int
}

// user is the person at a screen: their terminal, their settings, and their part in a class.
type user struct {
	appearance Appearance
	palette    *grid.Palette
	// Width and height are the size of the terminal in cells, 0 until it is known.
	Width, Height int
	// noKeys is set for pictures on paper: see frame.Frame.NoKeys.
	noKeys bool
	// clipboard writes a text to the system's clipboard. It is nil if there is none. Then terminal gets the
	// copied texts.
	clipboard func(text string) error
	terminal  io.Writer
	role      Role
	Lessons   Lessons
	// raft has the versions of raft for new clusters: see Options.Raft.
	raft view.Versions
	// newTools is Options.Tools.
	newTools func() []Tool
	// usualHTTP is Options.UsualHTTP.
	usualHTTP string
	// raftexample is Options.Raftexample.
	raftexample *Raftexample
	features    Features
}

// Role returns the role of the user.
func (u *user) Role() Role { return u.role }

// Touch reports whether the user has a touch screen.
func (u *user) Touch() bool { return u.appearance.touch }

// NoMotion reports whether the user wants only still pictures.
func (u *user) NoMotion() bool { return u.appearance.NoMotion }

// UseServer equips the screen of a guest. Copied texts go to their terminal, and their commands take turns with those of others.
// The account counts their memory.
func (m *Model) UseServer(terminal io.Writer, turns *cmdrunner.Turns, account *heapguard.Account) {
	m.terminal = terminal
	m.Engine.Share(turns, account)
}

// GuestLimits limit what the clusters of a guest can use. A step needs about 1 KB of memory.
var GuestLimits = session.Limits{Steps: 50_000, Kept: 4000, Branches: 8, Line: 1000}

// WhyNoFiles returns why the user can name no files, "" if they can.
func WhyNoFiles(m *Model) string {
	return Unless(m.role.Rights().Files && m.Engine.UsesFiles(), m.T("files cannot be used over the network"))
}

// Offers reports whether the user can run a command.
func (m *Model) Offers(s *command.Spec) bool {
	return (!s.NamesFiles() || WhyNoFiles(m) == "") && !(InPage && s.OnlyPauses)
}

// ProgressFile returns the file with the reader's progress in the lessons, "" if the user has no
// directory for it.
func ProgressFile() string { return config.StateFile("progress.toml") }

// withVersion adds the user's version to a line that starts a cluster and names none. So a saved session has it too.
func (u *user) withVersion(line command.Line) command.Line {
	if !u.choseNewerRaft() {
		return line
	}
	c, err := line.Command()
	if err != nil || c.Spec == nil || !c.StartsCluster() {
		return line
	}
	s := script.Script{Lines: []script.Line{{Command: c}}}
	s.UseRaft(u.raft)
	return s.Lines[0].Command.Line()
}

// choseNewerRaft reports whether the user wants another version than the default for some node.
func (u *user) choseNewerRaft() bool { return len(u.raft) > 0 && slices.Max(u.raft) != view.Raft35 }

// ExplainLessonsVersion tells a user who has chosen a newer raft why the lesson runs raft 3.5.
func (m *Model) ExplainLessonsVersion() {
	if version, mixed := m.Viewer.View().RaftVersion(); m.choseNewerRaft() && version == view.Raft35 && !mixed {
		m.Status.Explain(m.T("This lesson runs raft 3.5, because its text describes the steps of that version."))
	}
}

// LinkLimits returns the limits for the commands of a link.
func LinkLimits() session.Limits {
	limits := GuestLimits
	limits.Kept = 2 * limits.Steps // a link can show any of its steps
	limits.Branches = 50           // each step of a lesson can start a cluster
	return limits
}
