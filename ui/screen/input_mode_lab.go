package screen

import (
	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/story"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
)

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

func (labMode) WayBack(m *State) Action { return when(m.Viewer.Past(), lookAtNewest) }

func (labMode) WhyFixed(*State) string { return "" }

func (labMode) isWork(cmdrunner.State) bool { return true }

func (labMode) Words() []PromptWord { return nil }

func (labMode) AwaitsMove(*State) bool { return false }

func (labMode) WhyForbidden(*State, string) string { return "" }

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
