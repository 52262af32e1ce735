package screen

import (
	"slices"
	"time"

	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/inside"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/screen/player"
	"raftviz/ui/screen/viewer"
)

// This file has the key that goes to the next Ready. Its command runs first, and the screen then draws the steps on the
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

// SkipMotion ends the motion to the next Ready. Each key and each click does that first.
func (m *Model) SkipMotion() { m.transit.pictures = nil }

// Queued returns an action that waits for the running command, so that no fast press is lost.
func Queued(do Action) Action { return func(m *Model) { m.InTurn(do) } }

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
		if !m.Status.Refuse(WhyBusy(&m.State)) {
			runToReady(m, announced, from)
		}
		if mayMove(&m.State) && showsMotion(m) {
			t := &m.transit
			t.to, t.newest = m.Viewer.At(), newest
			t.pictures = player.Transit(m.Viewer.Step, max(from, m.Viewer.Oldest(), m.Viewer.At()-frame.LookBack), m.Viewer.At(), m.Player.Speed)
		}
	}
}

// showsMotion reports whether the steps on the way are worth drawing. The files and the report do not follow them at once, and
// the exact Ready would only flicker without a picture above it.
func showsMotion(m *Model) bool {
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
func runToReady(m *Model, announced view.NodeID, from int, options ...session.Option) {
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
		runToReady(m, announced, from, options...)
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

// whyNothingFollows returns why no later step can be shown or made, "" if one can.
func whyNothingFollows(m *State) string {
	return Unless(!m.mode.Traits().ReadOnly, whyNoNewer(m))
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
func mayMove(m *State) bool {
	isAllowed := !m.appearance.NoMotion && m.role.Rights().motion
	followsLiveCluster := m.Viewer.ClusterRuns() && !m.Viewer.Past()
	return isAllowed && !m.Busy() && !followsLiveCluster
}

// moves reports whether the shown step can move something on the screen.
func moves(m *Model) bool {
	if !mayMove(&m.State) || m.Viewer.ShowsTickBox() {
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
