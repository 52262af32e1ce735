package screen

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/story"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/player"
	"raftviz/ui/screen/status"
)

// Live is a live cluster, which makes steps by the wall clock.
type Live struct {
	// Session runs the commands. About describes the cluster: "3 nodes on 127.0.0.1".
	Session *session.Session
	About   string
	// Address returns the address of a member, "" if it is unknown. It is nil if the members have
	// no addresses.
	Address func(view.NodeID) string
	// Hint and Warning are one line each, or "". The first status row shows the warning. Without
	// a warning, it shows the hint.
	Hint, Warning string
	// Warnings has later warnings for the status row. It can be nil.
	Warnings <-chan *say.Text
	// APIAddress returns the address of a member's REST API, "" for none. The screen uses it in the curl command that it
	// shows. The function can be nil.
	APIAddress func(view.NodeID) string
}

// liveMode shows a live cluster.
type liveMode struct {
	labMode
	*Live
	// halt is the last reason that the user has seen why the cluster paused itself.
	halt  error
	hints shownHints
}

func (*liveMode) Traits() Traits {
	return Traits{RealTime: true, Back: "Back to your cluster", Newest: "this is the newest step",
		Past: "You can look at older steps, but commands work only at the newest one."}
}

func (l *liveMode) Start(m *Model, lines []string) {
	m.Begin(lines[0], func(Outcome) {
		m.Viewer.MoveFrame(m.Viewer.Situation().BeforePlaying())
		m.Status.Show(frame.Status{Note: cmp.Or(l.Warning, l.Hint, inviteCurl(m)), Error: l.Warning != ""})
	})
	l.poll(m, player.Frame)
}

func (l *liveMode) Show(m *Model, f *frame.Frame) {
	f.Live, f.Title, f.About, f.Address = true, m.T("live"), l.About, l.Address
	if !m.Player.On() {
		f.Speed = ""
	}
}

func (l *liveMode) Describe(m *Model, out Outcome, s *frame.Status) {
	switch back := out.Moved && m.Viewer.Past(); {
	case out.Text == ToNewest:
		*s = frame.Status{Note: m.T("the screen follows the newest step")}
	case back && out.State.Paused:
		s.Note = m.F("%s plays the recorded steps; the cluster is paused", m.Keys.Of(keyaction.Play))
	case back:
		s.Note = m.F("%s plays the recorded steps; the cluster keeps running", m.Keys.Of(keyaction.Play))
	case s.Note != "":
	case out.State.Paused:
		s.Note = m.Keys.pausedNote()
		l.Tell(m, m.Viewer.At())
	default:
		s.Note = m.T("the cluster is running")
	}
}

// Tell says what happens at the shown step while the cluster is paused.
func (l *liveMode) Tell(m *Model, _ int) {
	if !m.narrates() {
		if c := m.captions.caption(&m.State, subject.Voice{}); c.Topic == subject.Ready || c.Topic == subject.Tick && m.Viewer.Past() {
			showCaption(m, c, "")
		} else {
			m.Status.DropExplanation()
		}
		return
	}
	c, keys := m.captions.caption(&m.State, subject.Voice{Narrates: true, Story: m.Say(story.Live(m.Viewer.Step, m.Viewer.Summary(), m.Viewer.At()))}), ""
	if c.Topic != subject.Nothing && c.Topic != subject.Idle && c.Topic != subject.Tick && !m.Viewer.Past() {
		keys = l.hints.once(m.Viewer.At(), m.F("Press %s for the next Ready, %s for one step, or %s to resume.", m.Keys.Of(keyaction.NextReady), m.Keys.Of(keyaction.Step), m.Keys.Of(keyaction.Play)))
	}
	showCaption(m, c, keys)
}

// poll reads the state of the live cluster after a wait, and then again for each frame.
func (l *liveMode) poll(m *Model, wait time.Duration) {
	m.Async(tea.Tick(wait, func(time.Time) tea.Msg {
		command := m.Engine.Last()
		now := m.Engine.Snapshot()
		return Timer(func() {
			l.poll(m, player.NextPoll(now.Steps-m.Viewer.Len(), wait))
			if m.Engine.Last() == command { // else a command has ended meanwhile, and the state is stale
				l.polled(m, now)
			}
		})
	}))
}

// polled shows the newest step of a live cluster. If the user looks at an older step, the screen
// stays at that step.
func (l *liveMode) polled(m *Model, now cmdrunner.Outcome) {
	if now.Lab == nil || m.running != nil {
		return
	}
	before, ran := m.Viewer.At(), m.Viewer.ClusterRuns()
	m.Viewer.Grow(now.Lab, now.Steps)
	m.Viewer.SetState(now.State)
	at := m.Viewer.State().At(m.Viewer.Oldest(), m.Viewer.Newest())
	if at != before && staysAtStep(&m.State) {
		m.Run(fmt.Sprintf("goto %d", before))
		return
	}
	if at != before {
		m.Viewer.GoTo(at)
		m.Viewer.Adapt()
		m.deselectSpaceTime()
	}
	m.noteLivePause(ran)
	if m.Status.Current().Explains && (at != before || !m.Viewer.State().Paused) { // a client can send a request, or resume the cluster
		l.Tell(m, m.Viewer.At())
	}
	if len(l.Warnings) > 0 {
		m.Status.ShowError(m.Say(<-l.Warnings))
	}
	if halt := m.Viewer.State().Halt; halt != nil && halt != l.halt {
		atBreakpoint := errors.As(halt, new(*session.Break))
		m.Status.Show(frame.Status{Line: m.T("paused"), Note: status.OneLine(m.Say(halt)), Error: !atBreakpoint, Paused: atBreakpoint})
		if atBreakpoint {
			m.Status.SetNote(m.F("%s; stages that were running can add later steps", m.Status.Current().Note))
			m.Viewer.SelectActingNode()
		}
	}
	l.halt = m.Viewer.State().Halt
}

// staysAtStep reports whether the screen must stay at its step while a live cluster makes steps.
// This is so if an item in the space-time view is selected, because the item would scroll away at
// once.
func staysAtStep(m *State) bool {
	return m.Viewer.ClusterRuns() && m.Viewer.Page() == frame.SpaceTimePage && m.Viewer.Item(frame.SpaceTimePane) != (frame.Item{}) && m.Viewer.At() >= m.Viewer.Oldest()
}
