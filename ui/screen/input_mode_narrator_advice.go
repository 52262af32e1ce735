package screen

import (
	"cmp"
	"slices"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/internal/views/faultrow"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/viewer"
)

// This file has the advice of the narrator: what the user can do next, and with which keys.

// advice says which keys the user can press now, "" if that is not needed. ended is set if the line of the story has ended.
func (n *narrator) advice(m *Model, ended, routine bool) string {
	scriptEnds := len(n.ends) > 1 && m.Viewer.Lab() == n.lab && m.Viewer.At() == n.ends[len(n.ends)-1]
	switch {
	case n.question != "" && m.Viewer.Lab() == n.lab && m.Viewer.At() == n.ends[0]:
		return m.F("Ask the nodes (%s and then %s): %s", m.Keys.Of(keyaction.Command), m.Keys.Of(keyaction.PromptOlderLine), n.question)
	case scriptEnds && !m.Viewer.Past():
		return m.F("This is the end: %s and then %s play it from the start.", m.Keys.Of(keyaction.FirstStep), m.Keys.Of(keyaction.Play))
	case m.Player.On():
		return ""
	case m.Viewer.ByTicks() && !m.Viewer.Past() && !ended:
		return keyToGoOn(&m.State)
	case ended && !m.Viewer.Past():
		return n.proposals.once(m.Viewer.At(), n.whatNext(m, routine))
	case hasStepped(m): // somebody who steps knows these keys
		return ""
	case n.example != nil && !m.Viewer.Past(): // its user expects that it plays by itself
		return n.proposals.once(m.Viewer.At(), HowToStep(&m.State))
	case !m.Viewer.Past() && showsRequest(&m.State):
		return KeyAfterRequest(&m.State)
	}
	return n.hints.once(m.Viewer.At(), HowToStep(&m.State))
}

// adviseAfterTick names the keys that help if ticks alone lead nowhere, and else returns "". ended is set if the line of the
// story has ended.
func (n *narrator) adviseAfterTick(m *State, ended bool) string {
	switch {
	case n.Traits().ByHand && m.Viewer.Situation().Tick.HasWholeElection():
		return m.F("Press %s for its Readies.", m.Keys.Of(keyaction.PreviousReady))
	case m.Viewer.Past():
	case m.needsRestart() || offer.NeedsHealing(m.Viewer.View()):
		return m.F("There is no majority: %s.", m.HowToGoOn(offer.Wait))
	case ended && !hasFault(&m.Viewer):
		return n.proposals.once(m.Viewer.At(), adviseAfterOwnSnapshot(m))
	}
	return ""
}

// keyToGoOn names the key that goes on in the user's size of step.
func keyToGoOn(m *State) string {
	if m.Viewer.ByTicks() || m.Viewer.GoesByTicks() && m.Viewer.State().Settings.Delay > 0 {
		return tickAdvice(m)
	}
	return m.F("Press %s for the next Ready.", m.Keys.Of(keyaction.NextReady))
}

// KeyAfterRequest names the keys that go on after a request or a start. A program also has the lines of these.
func KeyAfterRequest(m *State) string {
	if !m.Viewer.RecordsLines() {
		return keyToGoOn(m)
	}
	return m.F("Press %s for its lines, or %s for the next Ready.", m.Keys.Of(keyaction.NextLine), m.Keys.Of(keyaction.NextReady))
}

// showsRequest reports whether the shown step has a request that now waits, or the start of a program whose lines the user can read.
func showsRequest(m *State) bool {
	kind := m.Viewer.Step(m.Viewer.At()).Kind
	return kind == view.KindRequest || kind == view.KindMember || kind == view.KindStart && m.Viewer.RecordsLines()
}

// hasStepped reports whether the last command has gone by a step or by a Ready.
func hasStepped(m *Model) bool {
	line := m.Status.Command()
	ranOneStep := m.Viewer.Situation().WentByStep(m.captions.arrival(&m.State)) && line.Spec.OnlyRunsSchedule()
	return line.Text == m.nextStep(1) || line.GoesByReady() || ranOneStep
}

// hasFault reports whether a node waits for its restart, or a link for its repair.
func hasFault(v *viewer.Viewer) bool {
	down, _ := NodeToRestart(v)
	return down != 0 || faultrow.HasCut(v.View())
}

// whatNext proposes what the user can do when nothing new happens by itself. routine is set if the user has read the
// news, and watches heartbeats.
func (n *narrator) whatNext(m *Model, routine bool) string {
	v := m.Viewer.View()
	down, isClear := NodeToRestart(&m.Viewer)
	switch {
	case faultrow.HasCut(v):
		return m.F("Press %s and then %s to heal every link, and %s to play on.", m.Keys.Of(keyaction.Faults), m.Keys.OfHeal(), m.Keys.Of(keyaction.Play))
	case !isClear && m.mustSelect(down):
		return m.F("Select %v with %s. Then press %s to restart it, and %s to play on.", down, m.Keys.Of(keyaction.NextNode), m.Keys.Of(keyaction.Restart), m.Keys.Of(keyaction.Play))
	case down != 0:
		return m.F("Press %s to restart %v, and %s to play on.", m.Keys.Of(keyaction.Restart), down, m.Keys.Of(keyaction.Play))
	}
	return cmp.Or(adviseAfterOwnSnapshot(&m.State), n.proposeExperiment(m, routine))
}

// proposeExperiment is whatNext for a cluster without a fault.
func (n *narrator) proposeExperiment(m *Model, routine bool) string {
	hasRequest := len(m.Viewer.Summary().OperationsUpTo(m.Viewer.At())) > 0
	switch {
	case n.example == nil && hasRequest:
		return afterFirstPut(m)
	case hasRequest && m.Keys.offers(&m.State, keyaction.Crash):
		return m.F("Press %s and then %s to play it all again, %s to crash %v, or %s.",
			m.Keys.Of(keyaction.FirstStep), m.Keys.Of(keyaction.Play), m.Keys.Of(keyaction.Crash), m.Viewer.Selected(), nameExperiment(&m.State))
	case hasHappened(&m.Viewer, moment.Configured) && m.Keys.offers(&m.State, keyaction.Members):
		return m.F("Press %s to change the members, or %s.", m.Keys.Of(keyaction.Members), nameExperiment(&m.State))
	case !m.Keys.offers(&m.State, keyaction.Put) && m.Viewer.Situation().EndedIdle(m.captions.arrival(&m.State)):
		return ""
	case !m.Keys.offers(&m.State, keyaction.Put):
		return HowToStep(&m.State)
	case m.Viewer.Selected() == m.Viewer.View().Leader() && !routine:
		return m.F("Press %s to write a key, %s to crash the leader, or %s.", m.Keys.Of(keyaction.Put), m.Keys.Of(keyaction.Crash), nameExperiment(&m.State))
	}
	return m.F("Press %s to write a key, or %s.", m.Keys.Of(keyaction.Put), nameExperiment(&m.State))
}

// nameExperiment names the keys for something that the user has not seen in this cluster. It follows a verb such as "press".
func nameExperiment(m *State) string {
	switch {
	case proposesSnapshot(m):
		return m.F("%s and then %s for a snapshot", m.Keys.Of(keyaction.Faults), nameNeedSnapshot(m))
	case m.Keys.offers(m, keyaction.Members) && !hasHappened(&m.Viewer, moment.Configured):
		return m.F("%s to add a member", m.Keys.Of(keyaction.Members))
	}
	return m.F("%s for more examples", m.Keys.Of(keyaction.HomeScreen))
}

func proposesSnapshot(m *State) bool {
	return !hasHappened(&m.Viewer, moment.Snapshotted) && offersSnapshot(m)
}

// hasHappened reports whether the steps up to the shown one have a moment of a kind.
func hasHappened(v *viewer.Viewer, k moment.Kind) bool {
	return v.Summary().Count(k, 0, v.At()+1) > 0
}

// afterFirstPut proposes a change of the members, and then a snapshot. It returns "" if the user has seen both.
func afterFirstPut(m *Model) string {
	switch {
	case !m.Keys.offers(&m.State, keyaction.Members):
	case !hasHappened(&m.Viewer, moment.Configured) && proposesSnapshot(&m.State):
		return m.F("Press %s to change the members, or %s.", m.Keys.Of(keyaction.Members), nameExperiment(&m.State))
	case !hasHappened(&m.Viewer, moment.Configured):
		return m.F("Press %s to add or remove a member.", m.Keys.Of(keyaction.Members))
	case !WorksHere(&m.Viewer, m.Keys.Row(keyaction.Snapshot).Command):
	case !hasHappened(&m.Viewer, moment.Snapshotted) && m.mustSelect(m.Viewer.View().Leader()):
		return m.F("For a snapshot on the leader, select %v with %s and press %s.", m.Viewer.View().Leader(), m.Keys.Of(keyaction.NextNode), m.Keys.Of(keyaction.Snapshot))
	case !hasHappened(&m.Viewer, moment.Snapshotted) && m.Keys.offers(&m.State, keyaction.Snapshot):
		return m.F("Press %s for the members, or %s for a snapshot.", m.Keys.Of(keyaction.Members), m.Keys.Of(keyaction.Snapshot))
	}
	return ""
}

// adviseAfterOwnSnapshot offers that fault if the user has taken a snapshot, and no node has applied one since. It returns ""
// otherwise.
func adviseAfterOwnSnapshot(m *State) string {
	last, exists := m.Viewer.Summary().Last(moment.Snapshotted, m.Viewer.At())
	if !exists || m.Viewer.Step(last).Kind != view.KindControl || !offersSnapshot(m) {
		return ""
	}
	return m.F("Press %s and then %s to have a snapshot sent.", m.Keys.Of(keyaction.Faults), nameNeedSnapshot(m))
}

func nameNeedSnapshot(m *State) string {
	return m.Keys.OfItem(NeedSnapshotKey, m.T("make a follower need a snapshot"))
}

// NeedSnapshotKey chooses the fault that makes a follower need a snapshot.
const NeedSnapshotKey = "S"

// offersSnapshot reports whether a caption may propose the fault that makes a follower need a snapshot.
func offersSnapshot(m *State) bool {
	faults := m.Keys.Row(keyaction.Faults)
	return faults.items != nil && faults.Offered(m) && slices.ContainsFunc(faults.items(m), func(it Item) bool {
		return it.Key == NeedSnapshotKey && it.Disabled == "" && WorksHere(&m.Viewer, it.Command())
	})
}
