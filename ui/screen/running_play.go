package screen

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/story"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/player"
	"raftviz/ui/screen/viewer"
)

// This file has the actions that play and pause a cluster.

// Playback is the player of a screen, with the commands that it runs.
type Playback struct{ player.Player }

// PlayRecorded starts the player at the shown step, for steps that exist already.
func (pb *Playback) PlayRecorded(m *Model) {
	pb.Start(true)
	pb.scheduleSteps(m)
}

// scheduleSteps starts a timer for the next steps if the player is on.
func (pb *Playback) scheduleSteps(m *Model) {
	if !pb.On() {
		return
	}
	due := pb.Due(func() { pb.playSteps(m) })
	m.Async(After(pb.untilNextStep(m), due))
}

// untilNextStep returns how long the player shows the present step.
func (pb *Playback) untilNextStep(m *Model) time.Duration {
	if m.Finding.IsShown(&m.State) {
		return cmp.Or(m.Finding.run.stay(m), pb.Interval())
	}
	return m.mode.Stay(m)
}

// Stay shows a tick that has no effect for one frame only, so that nobody has to watch how the nodes wait. The first view
// gives the eyes time to follow a message. The ring takes that time from the stages in which nothing travels.
func (labMode) Stay(m *Model) time.Duration {
	switch s := m.Viewer.Step(m.Viewer.At()); {
	case s.Kind == view.KindTick && len(s.Events) == 1:
		return player.Frame
	case m.Viewer.Page() != frame.ClusterPage || m.Player.Speed > player.Normal:
	case slices.ContainsFunc(s.Events, travels):
		return max(m.Player.Interval(), travelTime)
	case showsRing(&m.State) && (s.Kind == view.KindTake || s.Kind == view.KindStage && !s.Stage.Sends()):
		return m.Player.Interval() / 2
	}
	return m.Player.Interval()
}

// travelTime is enough for a motion with all its pictures.
const travelTime = 500 * time.Millisecond

// travels reports whether an event moves a client's request, its answer, or a message that is no heartbeat.
func travels(e view.Event) bool {
	isNews := func(m *view.Message) bool { return !m.IsPlainHeartbeat() }
	switch e.Kind {
	case view.Sent:
		return slices.ContainsFunc(e.Ready().Messages, isNews)
	case view.Delivered:
		return isNews(e.Message())
	}
	return e.Kind == view.Proposed || e.Kind == view.Acknowledged
}

// motionTime returns how long things move in the present step.
func (pb *Playback) motionTime(m *Model) time.Duration {
	if m.mode.PlaysStep(m) {
		return m.mode.Stay(m)
	}
	return min(pb.untilNextStep(m), max(pb.Interval(), labMode{}.Stay(m)))
}

// step runs the next step, or shows the next recorded one. If steps come without a key press, it only pauses them.
func step(m *Model) {
	if m.Viewer.Playing() {
		TogglePlay(m)
		return
	}
	if !m.Busy() {
		m.trail.noteDeparture(m, byStep)
	}
	m.Run(m.nextStep(1))
}

// TogglePlay plays or pauses, and says so.
func TogglePlay(m *Model) {
	switch {
	case m.Player.On():
		m.Pause()
		m.Status.Show(frame.Status{Line: m.Status.Current().Line, Note: m.T("paused")})
		m.Tell(m.Viewer.At())
	case m.Viewer.ClusterRuns() && !m.Viewer.Past():
		m.Run("pause")
	case m.mode.Traits().RealTime && !m.Viewer.Past():
		m.Run("resume")
	default:
		m.Player.startPlaying(m)
		m.Player.playSteps(m)
	}
}

// pausesPlayer lets a typed "pause" stop the player of a lab, and reports whether it has. "resume" does not start the player,
// because a pasted script must make the steps that it makes in a file.
func pausesPlayer(m *Model, line command.Line) bool {
	if !m.Player.On() || m.mode.Traits().RealTime || !line.Is("pause") {
		return false
	}
	m.Perform(keyaction.Play)
	return true
}

func (pb *Playback) startPlaying(m *Model) {
	pb.Start(m.replays())
	m.Status.Show(frame.Status{Line: m.nextStep(1), Note: m.F("playing; %s or %s pauses", m.Keys.Of(keyaction.Play), m.Keys.Of(keyaction.Step))})
}

// playFrom goes to a step, and plays from there. It calls arrived before it tells the first step.
func playFrom(m *Model, step int, arrived func()) {
	m.Begin(fmt.Sprintf("goto %d", step), func(out Outcome) {
		if out.Err != nil {
			m.Fail(out, 0)
			return
		}
		arrived()
		m.Player.startPlaying(m)
		m.Tell(m.Viewer.At())
		m.Player.scheduleSteps(m)
	})
}

// PauseLab pauses the player if it works, and says so. A live cluster goes on.
func (pb *Playback) PauseLab(m *Model) {
	if pb.On() {
		TogglePlay(m)
	}
}

// playSteps makes or shows the steps for one frame, unless a command runs. It schedules the next ones.
func (pb *Playback) playSteps(m *Model) {
	switch {
	case m.running != nil:
	case m.Finding.IsShown(&m.State) && m.Finding.run.ofProgram && m.Viewer.At() < m.Finding.run.End:
		pb.PlayOn(m, m.Finding.run.stride(m.Viewer.At(), pb.Steps()))
	default:
		m.mode.PlayNext(m)
	}
	pb.scheduleSteps(m)
}

func (labMode) PlayNext(m *Model) { m.Player.PlayOn(m, m.Player.Steps()) }

// PlayOn makes or shows some steps for the player.
func (pb *Playback) PlayOn(m *Model, steps int) {
	before := m.Viewer.At()
	m.Begin(m.nextStep(steps), func(out Outcome) {
		switch {
		case errors.Is(out.Err, cmdrunner.ErrStopped):
			m.Report(out, 0)
		case out.Err != nil:
			m.Report(out, 0)
			m.Viewer.SelectActingNode() // its step has reached a breakpoint, or has violated a property
		case out.problem(&m.State) != "" || out.ReadValue(&m.State) != "":
			m.Report(out, 0)
			m.HoldResult()
		case pb.Replays() && !m.Viewer.Past():
			m.Pause()
			m.Status.ShowNote(cmp.Or(m.Say(m.mode.Traits().Newest), m.F("this is the newest step; %s runs new steps", m.Keys.Of(keyaction.Play))))
			m.Tell(before)
		default:
			m.Tell(before)
		}
	}, session.Continued)
}

// changeSpeed returns an action that chooses the next higher speed, or the next lower one if by is
// -1.
func changeSpeed(by int) Action {
	return func(m *Model) {
		if !m.Player.ChangeSpeed(by) {
			m.Status.ShowError(m.F("%v is the limit", m.Player.Speed))
			return
		}
		m.Status.ShowNote(m.F("speed %v: %s per second", m.Player.Speed, m.Status.Steps(int(m.Player.Speed))))
		m.Player.scheduleSteps(m)
	}
}

// nextStep returns the command for the next steps, new or recorded ones.
func (m *Model) nextStep(steps int) string {
	line := "step"
	if m.replays() {
		line = "forward"
	}
	if steps > 1 {
		line += fmt.Sprintf(" %d", steps)
	}
	return line
}

func storyAt(v *viewer.Viewer, step int) story.Line { return story.At(v.Step, v.Summary(), step) }

// Pause stops the player, and selects the node that the screen is about.
func (m *Model) Pause() {
	if m.Player.On() {
		m.notePause()
	}
	m.Player.Pause()
}

// noteLivePause is notePause if a live cluster has paused at the shown step. ran says whether it was running before.
func (m *Model) noteLivePause(ran bool) {
	if ran && !m.Viewer.ClusterRuns() && !m.Viewer.Past() {
		m.notePause()
	}
}

// notePause moves the frame at a pause, unless the user is about to act on the selected node.
func (m *Model) notePause() {
	if !m.choosesNode() {
		m.Viewer.SelectByRule(m.Viewer.Situation().AtPause())
	}
}

// Tell shows in the status row what happens at the shown step, and what the user can do next. before is the step
// that was shown before. If the cluster plays, tell pauses it at the end of each part of the story.
func (m *Model) Tell(before int) {
	if m.Finding.IsShown(&m.State) {
		m.Finding.run.tell(m)
		return
	}
	m.mode.Tell(m, before)
}

// isOfPlayer reports whether a line only lets the cluster go on, as the keys of the player do.
func isOfPlayer(line command.Line) bool {
	return line.Spec.Does(command.RunsSteps, command.RunsToReady) || line.GoesByTick()
}

// narrates reports whether the status row tells the story of the cluster.
func (m *Model) narrates() bool {
	return m.Finding.IsShown(&m.State) || m.mode.Traits().Narrated || m.mode.Traits().RealTime && m.Viewer.State().Paused
}
