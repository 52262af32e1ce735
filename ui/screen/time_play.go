package screen

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/inside"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/player"
	"raftviz/ui/screen/viewer"
)

// This file has the actions that play and pause a cluster, and the key that goes to the next Ready.

// Playback is the player of a screen, with the commands that it runs.
type Playback struct{ player.Player }

// PlayRecorded starts the player at the shown step, for steps that exist already.
func (pb *Playback) PlayRecorded(m *Model) {
	pb.Start(true)
	pb.scheduleSteps(m)
}

// EndReplay stops a player that has begun with recorded steps, if none of them is left.
func (pb *Playback) EndReplay(m *Model) {
	if pb.On() && pb.Replays() && !m.Viewer.Past() {
		m.Pause()
	}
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
	if m.Finding.IsShown(m) {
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
	case showsRing(m) && (s.Kind == view.KindTake || s.Kind == view.KindStage && !s.Stage.Sends()):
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
		return slices.ContainsFunc(e.Subject.(*view.Ready).Messages, isNews)
	case view.Delivered:
		return isNews(e.Subject.(*view.Message))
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
	case m.Finding.IsShown(m) && m.Finding.run.ofProgram && m.Viewer.At() < m.Finding.run.End:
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
		case out.problem(m) != "" || out.ReadValue(m) != "":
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

// The next part of this file has the key that goes to the next Ready. Its command runs first, and the screen then draws the steps on the
// way. So the motion changes no result, and each key acts on the step at which the command has ended.

// transit is the motion to the next Ready.
type transit struct {
	// pictures are those that are left, with the visible one first. They lead to the step `to`.
	pictures []player.Picture
	to       int
	// newest is the step that was the newest one before the command.
	newest int
	// waits is set while a timer for the next picture runs.
	waits bool
}

func (t *transit) on() bool { return len(t.pictures) > 0 }

// skip ends the motion. It is called before each key or click.
func (t *transit) skip() { t.pictures = nil }

// Queued returns an action that waits for the running command, so that no fast press is lost.
func Queued(do Action) Action { return func(m *Model) { m.InTurn(do) } }

// whyBusyWithOther is WhyBusy, unless the running command goes to a Ready or to a tick.
func whyBusyWithOther(m *Model) string {
	if m.running != nil && (m.running.line.GoesByReady() || m.running.line.GoesByTick()) {
		return ""
	}
	return WhyBusy(m)
}

// nextReady goes to the Ready that waits in the box, or else to the next one. Heartbeats count only if they wait already, or in an idle cluster. A live cluster
// that runs only pauses.
func nextReady(m *Model) {
	announced, inTick := announcedNode(&m.Viewer), readyAfterHeartbeats(&m.Viewer)
	switch {
	case m.Viewer.ClusterRuns() && !m.Viewer.Past():
		TogglePlay(m)
	case announced == 0 && inTick > 0 && !m.trail.ledElsewhere(m.Viewer.At(), inTick):
		m.trail.noteDeparture(m, byReady)
		openReady(m, inTick)
	default:
		from, newest := m.Viewer.At(), m.Viewer.Newest()
		m.Pause()
		m.trail.noteDeparture(m, byReady)
		if !m.Status.Refuse(WhyBusy(m)) {
			m.transit.runToReady(m, announced, from)
		}
		if mayMove(m) && m.transit.showsMotion(m) {
			t := &m.transit
			t.to, t.newest = m.Viewer.At(), newest
			t.pictures = player.Transit(m.Viewer.Step, max(from, m.Viewer.Oldest(), m.Viewer.At()-frame.LookBack), m.Viewer.At(), m.Player.Speed)
		}
	}
}

// showsMotion reports whether the steps on the way are worth drawing. The files and the report do not follow them at once, and
// the exact Ready would only flicker without a picture above it.
func (t *transit) showsMotion(m *Model) bool {
	if m.Viewer.HasExact() {
		return !m.Layout().Panes[frame.NodesPane].Empty()
	}
	return m.Viewer.Page() != frame.DiskPage && m.Viewer.Page() != frame.ReportPage
}

// announcedNode returns the node whose waiting Ready the box shows. It is 0 for none, and if the schedule cannot take that Ready.
func announcedNode(v *viewer.Viewer) view.NodeID {
	f := v.Content()
	n := f.ReadyOwner()
	if n == nil || !ready.ShowsWaiting(f) {
		return 0
	}
	isHeldUp := n.StalledTicks > 0 || n.FsyncLeft > 0 || n.Waiting != nil && n.Waiting.Repeats
	if isHeldUp || n.Remote {
		return 0
	}
	return n.ID
}

// runToReady runs "next", and again while the schedule takes other Readies before that of the announced node. The key was
// pressed at the step `from`.
func (t *transit) runToReady(m *Model, announced view.NodeID, from int, options ...session.Option) {
	m.Begin("next", func(out Outcome) {
		step := m.Viewer.Step(m.Viewer.Kept().BeforeArrivals(m.Viewer.At()))
		n := step.View.Node(announced)
		isOtherFirst := step.Kind == view.KindTake && step.Node != announced && n != nil && n.ReadyWaiting
		isInSameTick := from >= m.Viewer.Oldest() && step.Tick == m.Viewer.Step(from).Tick
		if out.Err != nil || !out.stepped || !isOtherFirst || !isInSameTick {
			m.ShowOutcome(out, from, false)
			return
		}
		if out.Made() > 0 {
			options = []session.Option{session.Continued}
		}
		m.trail.resume()
		t.runToReady(m, announced, from, options...)
	}, append(options, session.UnlessIdle, session.ThenHeartbeats, session.AtWaiting, session.UntilFlood)...)
}

// animate starts the timer for the next picture. It ends the motion if something else has changed the shown step.
func (t *transit) animate(m *Model) {
	if m.Viewer.At() != t.to {
		t.pictures = nil
	}
	if t.on() && !t.waits {
		t.waits = true
		m.Async(After(player.MotionFrame, t.next))
	}
}

func (t *transit) next() { t.pictures, t.waits = t.pictures[min(1, len(t.pictures)):], false }

// content returns the data of the panes for the visible picture.
func (t *transit) content(m *Model) *frame.Frame {
	if !t.on() {
		return m.Content(&m.Viewer)
	}
	f := m.Content(m.Viewer.Passing(t.pictures[0].Step))
	f.Newest, f.Motion, f.InTransit = min(f.Newest, max(t.newest, f.At)), t.pictures[0].Motion, true
	return f
}

// offersNextReady reports whether the bottom line has the key. A lesson, the report and a selected item need the room for
// their own keys.
func offersNextReady(m *Model) bool {
	hasItem := m.Viewer.HasSelected() || m.Viewer.Pane() == frame.MessagesPane
	return paused(m) && !m.HasLesson() && m.Viewer.Page() != frame.ReportPage && !hasItem
}

// whyNoReadies returns why the steps have no Readies, "" if they can have some.
func whyNoReadies(m *Model) string {
	lacks := m.Viewer.Recorded() && m.Viewer.Report().Unknown.Has(view.FactReady)
	return Unless(!lacks, m.T("the files have no Readies"))
}

// whyNothingFollows returns why no later step can be shown or made, "" if one can.
func whyNothingFollows(m *Model) string {
	if m.mode.Traits().ReadOnly {
		return WhyNoNewer(m)
	}
	return ""
}

// animate starts, continues or ends the motion after an update. before is the step that was shown before it. No key and
// no step waits for a motion.
func animate(m *Model, before int) {
	m.transit.animate(m)
	motion := &m.Player.Motion
	switch {
	case m.Viewer.At() == before:
	case m.Viewer.At() < before || !moves(m):
		motion.Stop()
	case m.Viewer.Page() == frame.InsidePage:
		animateCalls(m)
	case m.Player.On():
		motion.Start(m.Player.motionTime(m))
	default:
		motion.Start(time.Second)
	}
	if motion.NeedsTimer() {
		m.Async(After(player.MotionFrame, motion.Next))
	}
}

// animateCalls starts the motion of the view inside, in which the calls of a step run one after another.
func animateCalls(m *Model) {
	calls := inside.Motions(m.Viewer.Step(m.Viewer.At()))
	shownFor := time.Duration(calls) * time.Second
	if m.Player.On() {
		shownFor = m.Player.untilNextStep(m)
	}
	m.Player.Motion.StartSeries(shownFor, calls)
}

// mayMove reports whether the screen can show a motion now.
func mayMove(m *Model) bool {
	return !m.appearance.NoMotion && m.role.Rights().motion && m.running == nil && (!m.Viewer.ClusterRuns() || m.Viewer.Past())
}

// moves reports whether the shown step can move something on the screen.
func moves(m *Model) bool {
	if !mayMove(m) || m.Viewer.ShowsTickBox() {
		return false
	}
	shows := func(p frame.Pane) bool { return !m.Layout().Panes[p].Empty() }
	s := m.Viewer.Step(m.Viewer.At())
	if shows(frame.InsidePane) {
		return inside.Motions(s) > 0
	}
	if answers := slices.ContainsFunc(s.Events, isAnswer); (answers || s.Kind == view.KindRequest) && shows(frame.MessagesPane) {
		return true
	}
	switch s.Kind {
	case view.KindStage:
		movesPart := s.Stage < view.TriggerSnapshot || s.Stage == view.SendResponses
		return movesPart && shows(frame.FieldsPane) || s.Stage.Sends() && shows(frame.MessagesPane)
	case view.KindDeliver, view.KindNetwork, view.KindTick:
		return len(m.Viewer.Step(max(m.Viewer.At()-1, 0)).Messages) > 0 && shows(frame.MessagesPane)
	}
	return false
}

func isAnswer(e view.Event) bool { return e.Kind == view.Acknowledged }

// SkipMotion ends the motion to the next Ready.
func (m *Model) SkipMotion() { m.transit.skip() }
