package screen

import (
	"errors"
	"fmt"

	"raftviz/cluster/command"
	"raftviz/cluster/explain/moment"
	"raftviz/cluster/session"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/screen/keyaction"
)

// This file offers to run the cluster for a request that needs a leader, and then makes the request.

// maxElections is the number of election timeouts for which a request waits.
const maxElections = 20

// ticksToWait returns the limit for the "until" of a key.
func ticksToWait(m *Model) int {
	const maxTicks = 100_000
	return min(maxElections*m.Viewer.State().Settings.Election, maxTicks)
}

// untilLeaderIsReady returns the command that runs until a leader accepts puts and membership changes.
func untilLeaderIsReady(m *Model) string {
	applied := "applied"
	if m.Viewer.RunsProgram() { // its own index is unknown
		applied = "raftApplied"
	}
	return fmt.Sprintf("until leader != 0 && node(leader).transferee == 0 && node(leader).%s >= node(leader).pendingConfIndex within %d",
		applied, ticksToWait(m))
}

// finishTick is the command that ends the present tick, so that the request begins in a cluster at rest.
const finishTick = "run 0 settled"

// canRunFirst reports whether the screen offers to run the cluster until an obstacle is gone.
func (m *Model) canRunFirst(o offer.Obstacle) bool {
	if o.Remedy != offer.Elect && o.Remedy != offer.Finish || m.mode.Traits().realTime {
		return false
	}
	isAllowed := m.mode.WhyForbidden(m, untilLeaderIsReady(m)) == "" && m.mode.WhyForbidden(m, finishTick) == ""
	return isAllowed && canStep(m) && !m.needsRestart() && !m.needsHealing()
}

// runFirst runs the cluster until a leader is ready, and then makes a request. The selected node and the size of the steps stay.
func (m *Model) runFirst(request Action) {
	selected, byTicks, before := m.Viewer.Selected(), m.Viewer.ByTicks(), m.Viewer.At()
	m.Begin(untilLeaderIsReady(m), func(out Outcome) {
		switch {
		case errors.As(out.Err, new(*command.Unmet)):
			m.Status.ShowError(m.F("no leader is ready by tick %d; %s and then why leader explains it", m.Viewer.View().Tick, m.Keys.Of(keyaction.Command)))
		case out.Err != nil:
			m.failBeforeRequest(out)
		default:
			m.Begin(finishTick, func(out Outcome) {
				if out.Err != nil {
					m.failBeforeRequest(out)
					return
				}
				m.Viewer.MoveFrame(selected)
				m.Viewer.ShowTicks(byTicks)
				m.Status.ShowPrelude(describeRun(m, before))
				m.continuesKey = m.Viewer.At() != before
				request(m)
				m.continuesKey = false
			}, session.UntilFlood, session.Continued)
		}
	}, session.UntilFlood)
}

// describeRun says why the screen has gone from the step `before` to the shown one.
func describeRun(m *Model, before int) string {
	way := m.Say(m.Viewer.Situation().Distance(before))
	if way == "" {
		way = m.Status.Steps(m.Viewer.At() - before)
	}
	if m.Viewer.Summary().Count(moment.Elected, before+1, m.Viewer.At()+1) == 0 {
		return m.F("First, %s ran until the leader was ready.", way)
	}
	return m.F("First, %s ran, in which %v was elected.", way, m.Viewer.View().Leader())
}

// failBeforeRequest shows what has ended the run for a leader, such as a breakpoint.
func (m *Model) failBeforeRequest(out Outcome) {
	m.Fail(out, 0)
	m.Status.Prepend(m.T("your request was not sent"))
}

// chooseAfterRun runs the cluster, and then chooses the selected item of the menu. If that is still disabled, the menu says why.
func (me *Menu) chooseAfterRun(m *Model) {
	m.overlay = nil
	m.inTurn(func(m *Model) {
		m.runFirst(func(m *Model) {
			m.overlay = me
			me.chooseNow(m, me.selected(me.shownItems(m)))
		})
	})
}
