package ui

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/config"
	"raftviz/ui/frame"
)

// This file shows clusters that make steps without a key press: a lab that plays, and a live
// cluster.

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
	// halt is the last reason that the user has seen why the cluster paused itself.
	halt error
}

// player makes the next step of a lab again and again. While an older step is shown, it shows the next
// recorded step instead, also of a live cluster.
type player struct {
	// on is set while the player works.
	on bool
	// fromPast is set if it has begun at an older step. Then it ends at the newest one.
	fromPast bool
	speed    speed
	// generation changes with each start, pause and change of the speed. A timer of an older
	// generation is ignored.
	generation int
}

// speed is in steps per second.
type speed int

const normalSpeed speed = 4

func (s speed) String() string {
	if s < normalSpeed {
		return fmt.Sprintf("1/%d×", normalSpeed/s)
	}
	return fmt.Sprintf("%d×", s/normalSpeed)
}

// parseSpeed returns the normal speed multiplied by times. If times is 0, it returns the normal
// speed. ok is false if config.Speeds does not have this number.
func parseSpeed(times float64) (s speed, ok bool) {
	times = cmp.Or(times, 1)
	return speed(times * float64(normalSpeed)), slices.Contains(config.Speeds, times)
}

// framesPerSecond limits how often per second the screen shows new steps.
const framesPerSecond = 16

// scheduleSteps starts a timer for the next steps if the player is on.
func (m *Model) scheduleSteps() {
	if !m.play.on {
		return
	}
	generation := m.play.generation
	m.async(tea.Tick(m.untilNextStep(), func(time.Time) tea.Msg { return timer(func() { m.runDueSteps(generation) }) }))
}

// untilNextStep returns how long the player shows the present step. A tick that has no effect is shown for one frame
// only, so that nobody has to watch how the nodes wait. In the story, this is also so for all steps before the first
// node asks for votes.
func (m *Model) untilNextStep() time.Duration {
	if s := m.trace.step(m.at); s.Kind == view.KindTick && len(s.Events) == 1 || m.told && s.Term() <= 1 {
		return time.Second / framesPerSecond
	}
	return time.Second / time.Duration(min(m.play.speed, framesPerSecond))
}

func (p *player) set(on bool) {
	p.on = on
	p.generation++
}

// replays reports whether the keys that run steps only show recorded ones: in a recording, and at an older step.
func (m *Model) replays() bool { return m.recording != nil || m.follows != nil || m.past() }

// clusterRuns reports whether a live cluster makes steps by itself.
func (m *Model) clusterRuns() bool { return m.live != nil && !m.state.paused }

// playing reports whether the shown step changes without a key press.
func (m *Model) playing() bool { return m.play.on || m.clusterRuns() && !m.past() }

// step runs the next step, or shows the next recorded one. If steps come without a key press, it only pauses them.
func step(m *Model) {
	if m.playing() {
		togglePlay(m)
	} else {
		m.run(m.nextStep(1))
	}
}

func togglePlay(m *Model) {
	switch {
	case m.play.on:
		m.pause()
		m.status = frame.Status{Line: m.status.Line, Note: m.T("paused")}
		m.tell(m.at)
	case m.clusterRuns() && !m.past():
		m.run("pause")
	case m.live != nil && !m.past():
		m.selectForPlaying(m.view())
		m.run("resume")
	default:
		m.play.set(true)
		m.selectForPlaying(m.view())
		m.play.fromPast = m.replays()
		m.status = frame.Status{Line: m.nextStep(1), Note: m.F("playing; %s or %s pauses", m.keyOf("play"), m.keyOf("step"))}
		m.playSteps()
		m.scheduleSteps()
	}
}

// pause stops the player. A live cluster goes on.
func (m *Model) pause() { m.play.set(false) }

// pauseLab pauses the player if it works, and says so. A live cluster goes on.
func (m *Model) pauseLab() {
	if m.play.on {
		togglePlay(m)
	}
}

// runDueSteps runs the steps that are due, and schedules the next ones. It does nothing if the player has a newer
// generation.
func (m *Model) runDueSteps(generation int) {
	if !m.play.on || generation != m.play.generation {
		return
	}
	if m.running == nil {
		m.playSteps()
	}
	m.scheduleSteps()
}

// playSteps makes or shows the steps for one frame.
func (m *Model) playSteps() {
	before := m.at
	m.begin(m.nextStep(int(max(m.play.speed/framesPerSecond, 1))), func(out outcome) {
		switch {
		case out.err != nil:
			m.report(out, 0)
		case m.play.fromPast && !m.past():
			m.pause()
			m.showNote(m.newestNote())
			m.tell(before)
		default:
			m.tell(before)
		}
	}, session.Continued)
}

// newestNote says that the player has shown the last recorded step, and how to go on.
func (m *Model) newestNote() string {
	switch {
	case m.recording != nil:
		return m.T("this is the last step of the recording")
	case m.live != nil, m.follows != nil:
		return m.T("this is the newest step")
	}
	return m.F("this is the newest step; %s runs new steps", m.keyOf("play"))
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

// changeSpeed returns an action that chooses the next higher speed, or the next lower one if by is
// -1.
func changeSpeed(by int) action {
	return func(m *Model) {
		i := slices.Index(config.Speeds, float64(m.play.speed)/float64(normalSpeed)) + by
		if i < 0 || i >= len(config.Speeds) {
			m.showError(m.F("%v is the limit", m.play.speed))
			return
		}
		m.play.speed, _ = parseSpeed(config.Speeds[i])
		m.showNote(m.F("speed %v: %s per second", m.play.speed, m.steps(int(m.play.speed))))
		if m.play.on {
			m.play.generation++
			m.scheduleSteps()
		}
	}
}

// poll reads the state of the live cluster when the next frame is due.
func (m *Model) poll() {
	m.async(tea.Tick(time.Second/framesPerSecond, func(time.Time) tea.Msg {
		now := m.engine.snapshot()
		return timer(func() { m.polled(now) })
	}))
}

// polled shows the newest step of a live cluster. If the user looks at an older step, the screen
// stays at that step.
func (m *Model) polled(now outcome) {
	m.poll()
	if now.lab == nil || m.running != nil {
		return
	}
	before := m.at
	m.grow(now.lab, now.steps)
	m.state = now.state
	at := m.state.at(m.trace.oldest, m.trace.newest())
	if at != before && m.staysAtStep() {
		m.run(fmt.Sprintf("goto %d", before))
		return
	}
	if at != before {
		m.at = at
		m.adapt(m.view())
		m.deselectSpaceTime()
	}
	if len(m.live.Warnings) > 0 {
		m.showError(m.Say(<-m.live.Warnings))
	}
	if halt := m.state.halt; halt != nil && halt != m.live.halt {
		m.status = frame.Status{Line: m.T("paused"), Note: oneLine(m.Say(halt)), Error: true}
	}
	m.live.halt = m.state.halt
}

// staysAtStep reports whether the screen must stay at its step while a live cluster makes steps.
// This is so if an item in the space-time view is selected, because the item would scroll away at
// once.
func (m *Model) staysAtStep() bool {
	return m.clusterRuns() && m.page == frame.SpaceTimePage && m.cursors[frame.SpaceTimePane] != (frame.Item{}) && m.at >= m.trace.oldest
}

// welcome shows the first status row of a live cluster.
func (m *Model) welcome(outcome) {
	m.selectForPlaying(m.view())
	m.status = frame.Status{Note: cmp.Or(m.live.Warning, m.live.Hint), Error: m.live.Warning != ""}
}
