package screen

import (
	"fmt"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/viewer"
)

// This file has the keys that go by whole ticks, and decides when the box of the tick replaces the Ready.

// NextTick goes to the end of the next tick, or of the unfinished one. A live cluster that runs only pauses.
func NextTick(m *Model) {
	m.InTurn(func(m *Model) {
		if m.Viewer.ClusterRuns() && !m.Viewer.Past() {
			TogglePlay(m)
			return
		}
		from, next := m.Viewer.At(), ticksummary.Next(m.Viewer.Kept(), m.Viewer.At(), m.Viewer.Newest())
		m.Pause()
		m.trail.noteDeparture(m, byTick)
		goToTick(m, next)
		// A live cluster can wait for a message that TCP has lost. Then the tick never comes to rest.
		if isStuck := m.mode.Traits().RealTime && m.Viewer.At() == from && !m.Busy() && !m.Status.Current().Error; isStuck {
			goToTick(m, next+1)
		}
	})
}

// TickEndAfter returns the first later step in which a tick has ended, or else the newest one.
func TickEndAfter(v *viewer.Viewer, step int) int {
	next := ticksummary.Next(v.Kept(), step, v.Newest())
	if tick := v.Kept().Tick(next, v.Newest()); tick.Number >= next {
		return tick.Last
	}
	return v.Newest()
}

func goToTick(m *Model, number int) { look(fmt.Sprintf("goto tick %d", number))(m) }

// tickAll begins a tick, and shows what that does to the timers.
func tickAll(m *Model) {
	m.Viewer.ShowTicks(true)
	m.Run("tick all")
}

func previousTick(m *Model) {
	if m.trail.retrace(m, byTick) {
		return
	}
	m.Viewer.ShowTicks(true)
	m.LookAt(ticksummary.Begin(m.Viewer.Kept(), m.Viewer.At()))
}

// previousReady opens the highlighted Ready of a whole tick, and otherwise goes to the previous Ready.
// The command skips heartbeats, but they are all that most ticks have to show.
func previousReady(m *Model) {
	if m.trail.retrace(m, byReady) {
		return
	}
	isBetweenHeartbeats := m.Viewer.ByTicks() || takesHeartbeats(m.Viewer.Step(m.Viewer.At()))
	var earlier []ticksummary.Ready
	tick := ticksummary.At(m.Viewer.Kept(), m.Viewer.At())
	if tick != nil {
		earlier = slices.DeleteFunc(tick.Readies, func(rd ticksummary.Ready) bool { return rd.Step == m.Viewer.At() })
	}
	switch highlighted := m.Viewer.Content().TickRow; {
	case highlighted > 0 && highlighted < m.Viewer.At():
		openReady(m, highlighted)
	case len(earlier) > 0 && isBetweenHeartbeats:
		openReady(m, earlier[len(earlier)-1].Step)
	default:
		look("prev")(m)
	}
}

// moveInTick moves the highlight in the table of a tick by a number of Readies. Beyond the last one, it shows the rows
// that follow. It reports whether the arrow keys belong to that table.
func moveInTick(m *Model, by int) bool {
	f, l := m.Viewer.Content(), m.Layout()
	table := l.TickTable(f)
	hasKeys := f.Focus == frame.NodesPane || f.Focus == table
	if table == frame.NoPane || !hasKeys {
		return false
	}
	row, count := max(f.Tick.Find(f.TickRow)+by, 0), len(f.Tick.Readies)
	m.Viewer.ShowTickEnd(by > 0 && row >= count)
	if count > 0 && !f.ShowsTickEnd {
		m.Viewer.SelectTickRow(f.Tick.Readies[min(row, count-1)])
		m.announceNode()
	}
	return true
}

// readyAfterHeartbeats returns the step of the next Ready of the tick, if the shown step takes one with only heartbeats.
// It returns 0 otherwise.
func readyAfterHeartbeats(v *viewer.Viewer) int {
	if !takesHeartbeats(v.Step(v.At())) || v.Recorded() {
		return 0
	}
	if later := ticksummary.Of(v.Kept(), v.At(), TickEndAfter(v, v.At())).Readies; later != nil {
		return later[0].Step
	}
	return 0
}

func takesHeartbeats(s *view.Step) bool { return s.Kind == view.KindTake && s.NewReady() == nil }

// openReady shows the step that takes a Ready.
func openReady(m *Model, step int) {
	m.Viewer.ShowTicks(false)
	m.LookAt(step)
}

// clickTickBox goes to a Ready in the table of a tick, or to a column of its chart.
func clickTickBox(m *Model, item frame.Item) {
	if item.Node != 0 {
		openReady(m, item.Step)
	} else {
		m.LookAt(item.Step)
	}
}

// WhyNoNextTick returns why NextTick can do nothing, "" if it can.
func WhyNoNextTick(m *State) string {
	if why := whyBusyWithOther(m); why != "" || m.Viewer.Past() {
		return why
	}
	return whyFixed(m)
}

// tickAdvice offers the key for a whole tick after a command that has only moved timers.
func tickAdvice(m *State) string {
	if !m.Keys.offers(m, keyaction.NextTick) || !m.Keys.Allows(m, keyaction.NextTick.Name()) {
		return ""
	}
	if ticksummary.Next(m.Viewer.Kept(), m.Viewer.At(), m.Viewer.Newest()) == m.Viewer.View().Tick {
		return m.F("Press %s to finish the tick.", m.Keys.Of(keyaction.NextTick))
	}
	return m.F("Press %s for a whole tick.", m.Keys.Of(keyaction.NextTick))
}
