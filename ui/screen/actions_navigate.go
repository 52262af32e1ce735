package screen

import (
	"fmt"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/seek"
	"raftviz/ui/screen/status"
)

// This file has the actions that go to another step, without changing the cluster.

// look returns the action that runs a line to go to another step. It pauses a lab that plays.
func look(line string) Action {
	return func(m *Model) {
		m.Pause()
		m.Viewer.NoteSeen()
		m.Run(line)
	}
}

// Forward shows the next step. At the newest one, it makes a step.
func Forward(m *Model) {
	if m.Viewer.Past() {
		m.trail.noteDeparture(m, byStep)
		look("forward")(m)
	} else {
		step(m)
	}
}

// stepBack shows the previous step.
func stepBack(m *Model) {
	if !m.trail.retrace(m, byStep) {
		look("back")(m)
	}
}

// LookAt pauses, and goes to a step.
func (m *Model) LookAt(step int) { look(fmt.Sprintf("goto %d", step))(m) }

// ToNewest is the command that goes to the newest step. The screen then also shows the steps that follow.
const ToNewest = "goto newest"

func lookAtNewest(m *Model) {
	m.Viewer.Deselect(frame.SpaceTimePane) // else a live cluster's screen stays there: see staysAtStep
	look(ToNewest)(m)
}

// Undo takes back the last command, and then calls a function, unless it fails.
// If the lab plays, it pauses first, because it would make the same steps again.
func Undo(m *Model, then func()) {
	m.Pause()
	m.Begin("undo", func(out Outcome) {
		m.Report(out, 0)
		if out.Err != nil {
			return
		}
		m.Status.Show(frame.Status{Line: out.Text, Note: m.Status.Join(strings.TrimSpace(m.Say(out.Output)), m.F("%s runs it again", m.Keys.Of(keyaction.Redo)))})
		then()
	})
}

// redo runs the command again that undo has taken back.
func redo(m *Model) {
	before := m.Viewer.At()
	m.Begin("redo", func(out Outcome) {
		m.Report(out, 0)
		if m.mode.Traits().Narrated && !out.hasResult(m) {
			m.Tell(before)
		}
	})
}

func lookAtOldest(m *Model) { m.LookAt(m.Viewer.Oldest()) }

// lookAtConflict goes to the step in which the violation was found, or from there to the earlier
// step that it contradicts. It says which property is violated, and names both steps.
func lookAtConflict(m *Model) {
	v := violation(&m.Viewer)
	step := v.Steps[1]
	if m.Viewer.At() == step {
		step = v.Steps[0]
	}
	m.Pause()
	m.Begin(fmt.Sprintf("goto %d", step), func(out Outcome) {
		m.Report(out, 0)
		if out.Err != nil {
			return
		}
		m.Status.SetNote(m.Say(v))
		if m.CutsStatus() {
			m.OpenText(out.Text, m.Status.Current().Note)
		}
	})
}

// backOver returns the action that goes to the step before the last one of this kind.
func backOver(k seek.Kind) Action {
	return func(m *Model) { m.LookAt(k.Last(&m.Viewer, m.Viewer.At()) - 1) }
}

// whyNone returns a function that says why backOver(k) can do nothing.
func whyNone(k seek.Kind) Reason {
	return func(m *State) string {
		switch {
		case k.Last(&m.Viewer, m.Viewer.At()) > 0:
			return ""
		case m.Viewer.At()-m.Viewer.Oldest() < frame.LookBack:
			return m.Say(k.None)
		}
		return m.F(string(k.NoneNear), status.Thousands(frame.LookBack))
	}
}

// toNext returns the action that goes to the next recorded step of the selected node for which is reports true. none
// says that there is no such step, and line is the command that makes one.
func toNext(is func(*view.Step) bool, none say.Word, line string) Action {
	return func(m *Model) {
		for i := m.Viewer.At() + 1; i <= m.Viewer.Newest(); i++ {
			if s := m.Viewer.Step(i); s.Node == m.Viewer.Selected() && is(s) {
				m.LookAt(i)
				return
			}
		}
		problem := m.F(string(none), m.Viewer.Selected())
		if WhyNoChange(&m.State) == "" {
			problem = m.Status.Join(problem, m.F("the command :%s starts a branch here", LineFor(&m.Viewer, line)))
		}
		m.Status.ShowError(problem)
	}
}

func lookAtSelected(m *Model) {
	step, _ := seek.SelectedStep(&m.Viewer)
	m.LookAt(step)
}

func whyNoSelectedStep(m *State) string {
	switch step, ok := seek.SelectedStep(&m.Viewer); {
	case !ok:
		return m.F("the selected item has no step; %s and %s select another one", m.Keys.Of(keyaction.Down), m.Keys.Of(keyaction.Up))
	case step == m.Viewer.At():
		return m.F("this is step %d already", step)
	}
	return ""
}

// Jump shows a step at once, and lets the screen know only a number of the session's steps. No command may be running.
func (m *Model) Jump(step, steps int) {
	out := m.Engine.Run(command.Line{Text: fmt.Sprint("goto ", step), Spec: command.Find("goto")})
	out.Steps = steps
	m.applyOutcome(out)
}

// A trail lets ",", "(" and "←" return to the picture that ".", ")" and space have left. The steps alone do not say where that
// was, because a key can begin in the middle of a tick or of a Ready. Nor do they say what the box has shown.

// stride is the distance that a pair of keys goes.
type stride uint8

const (
	byTick stride = iota
	byReady
	byStep
)

// departure is the picture at which the user has pressed a key that goes forward.
type departure struct {
	stride stride
	// from is the step of the picture, and to the step at which the key has ended.
	from, to int

	choice  subject.Choice
	byTicks bool
	status  frame.Status
	caption status.Caption
}

// trail has the departures that have led to the shown step, oldest first.
type trail struct {
	departures []departure
	// pending is that of the key whose command runs, nil for none.
	pending *departure
	// retraced has the departures to which the user has returned since, the last one last.
	retraced []departure
}

// maxDepartures limits the memory of a trail. Before these, the keys go back by the steps alone.
const maxDepartures = 1000

// ledElsewhere reports whether the key for the next Ready has gone from a step to another one than `to`, before the user
// came back.
func (t *trail) ledElsewhere(from, to int) bool {
	if len(t.retraced) == 0 {
		return false
	}
	d := t.retraced[len(t.retraced)-1]
	return d.stride == byReady && d.from == from && d.to != to
}

// resume lets the next command continue the last departure, because one key runs both.
func (t *trail) resume() {
	if last := len(t.departures) - 1; last >= 0 {
		t.pending, t.departures = new(t.departures[last]), t.departures[:last]
	}
}

// retrace goes back to the picture of the last departure, and reports whether it has this stride and has led to the shown step.
func (t *trail) retrace(m *Model, by stride) bool {
	all := t.departures
	if len(all) == 0 {
		return false
	}
	d := all[len(all)-1]
	if d.stride != by || d.to != m.Viewer.At() || d.from < m.Viewer.Oldest() {
		return false
	}
	m.Pause()
	if hasChosenSince := m.Viewer.Choice().Chosen && (!d.choice.Chosen || m.Viewer.Selected() != d.choice.Framed); hasChosenSince && by == byTick { // a tick ends no choice
		d.choice.Framed, d.choice.Chosen, d.choice.Asked, d.status = m.Viewer.Selected(), true, 0, frame.Status{}
	}
	m.Viewer.NoteSeen()
	m.Begin(fmt.Sprintf("goto %d", d.from), func(out Outcome) {
		if m.Report(out, 0); out.Err == nil {
			restorePicture(m, d)
		}
	})
	return true
}

// restorePicture shows the step of a departure as it was. A note or an error does not come back, but a caption does.
func restorePicture(m *Model, d departure) {
	m.Viewer.ShowTicks(d.byTicks)
	m.Viewer.RestoreChoice(d.choice)
	if d.status.Explains && d.choice.Framed == m.Viewer.Selected() {
		m.Status.Show(d.status)
		m.Status.SetCaption(d.caption)
	} else {
		m.Tell(d.to)
	}
}
