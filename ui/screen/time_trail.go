package screen

import (
	"fmt"

	"raftviz/cluster/command"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/screen/status"
)

// This file lets ",", "(" and "←" return to the picture that ".", ")" and space have left. The steps alone do not say where
// that was, because a key can begin in the middle of a tick or of a Ready. Nor do they say what the box has shown.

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

// noteDeparture keeps the picture. The caller then runs one command that goes forward.
func (m *Model) noteDeparture(by stride) {
	m.trail.pending = &departure{
		stride: by, from: m.Viewer.At(),
		choice: m.Viewer.Choice(), byTicks: m.Viewer.ByTicks(), status: m.Status.Current(), caption: m.Status.Caption(),
	}
}

// extend updates the trail after a command, which has ended at the step `at`.
func (t *trail) extend(out Outcome, at int) {
	d, last := t.pending, len(t.departures)-1
	t.pending = nil
	switch {
	case d != nil && at > d.from:
		d.to = at
		t.retraced = t.retraced[:max(len(t.retraced)-1, 0)]
		t.departures = append(t.departures[max(len(t.departures)-maxDepartures, 0):], *d)
	case last < 0 || !out.stepped:
	case t.departures[last].from == at && out.Spec.Does(command.GoesTo):
		t.departures, t.retraced = t.departures[:last], append(t.retraced, t.departures[last])
	default:
		t.departures, t.retraced = nil, nil
	}
}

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
		d := t.departures[last]
		t.pending, t.departures = &d, t.departures[:last]
	}
}

// retrace goes back to the picture of the last departure, and reports whether it has this stride and has led to the shown step.
func (m *Model) retrace(by stride) bool {
	all := m.trail.departures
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
			m.restorePicture(d)
		}
	})
	return true
}

// restorePicture shows the step of a departure as it was. A note or an error does not come back, but a caption does.
func (m *Model) restorePicture(d departure) {
	m.Viewer.ShowTicks(d.byTicks)
	m.Viewer.RestoreChoice(d.choice)
	if d.status.Explains && d.choice.Framed == m.Viewer.Selected() {
		m.Status.Show(d.status)
		m.Status.SetCaption(d.caption)
	} else {
		m.Tell(d.to)
	}
}
