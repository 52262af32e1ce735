package screen

import (
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/screen/keyaction"
)

// This file keeps the screen from offering what would be refused, and names the key that helps after a refusal.

// offersKey reports whether the screen may propose the key of an action now.
func (m *Model) offersKey(id keyaction.ID) bool { return m.row(id).offered(m) }

func (b *binding) offered(m *Model) bool {
	return b.whyNot(m) == "" && m.worksHere(b.line) && (b.offeredIf == nil || b.offeredIf(m))
}

func canPut(m *Model) bool      { return !offer.Put(m.view()).Exists() }
func canCampaign(m *Model) bool { return !offer.Campaign(m.view(), m.selected).Exists() }
func canSnapshot(m *Model) bool { return !m.snapshotObstacle(m.selected).Exists() }
func canTickAll(m *Model) bool  { return m.view().ClientNode() != 0 }
func canUndo(m *Model) bool     { return m.state.CanUndo }

func isMemberDown(m *Model) bool {
	down, _ := m.nodeToRestart()
	return down != 0
}

func canChangeMembers(m *Model) bool {
	return !offer.Change(m.view()).Exists() || !offer.LeaveJoint(m.view()).Exists()
}

func canStep(m *Model) bool {
	return m.replays() || slices.ContainsFunc(m.view().Nodes, func(n *view.Node) bool { return n.Up || n.Starting() })
}

func canTick(m *Model) bool {
	return !offer.Node(m.view(), m.selected).Exists() && m.node().FsyncLeft == 0
}

func canRunStage(m *Model) bool {
	n := m.node()
	return n != nil && (n.StalledTicks == 0 && n.FsyncLeft == 0 || n.BusyLane() != view.NoLane)
}

func canDeliver(m *Model) bool {
	v := m.view()
	return !m.clusterRuns() && !slices.ContainsFunc(v.Messages, func(f view.InFlight) bool {
		return f.ID == m.message() && v.Node(f.To) != nil && v.Node(f.To).StalledTicks > 0
	})
}

// remedyAfter names the key that helps after raft has refused the request of a command, "" for none.
func (m *Model) remedyAfter(out Outcome) string {
	s := m.trace.step(out.First)
	v := &s.View
	switch e := &s.Events[0]; {
	case e.Kind == view.Campaigned:
		return m.remedy(offer.Campaign(v, s.Node))
	case e.Kind == view.TransferStarted:
		return m.remedy(offer.Transfer(v, e.Peer))
	case out.Spec.Does(command.TakesSnapshot):
		return m.remedy(offer.Snapshot(v, s.Node))
	case e.Kind == view.ConfigProposed && !namesRemovedNode(v, e):
		return m.remedy(offer.Change(v))
	case s.Kind == view.KindRequest:
		return m.remedy(offer.Put(v))
	}
	return ""
}

// namesRemovedNode reports whether a proposed change is about a removed node. No key helps then.
func namesRemovedNode(v *view.View, proposed *view.Event) bool {
	cc := proposed.ProposedChange()
	if cc == nil {
		return false
	}
	for _, change := range cc.AsV2().Changes {
		if n := v.Node(view.NodeID(change.NodeID)); n != nil && n.Removed {
			return true
		}
	}
	return false
}

// remedy names the key that helps with an obstacle, "" for none.
func (m *Model) remedy(o offer.Obstacle) string {
	switch o.Remedy {
	case offer.Work, offer.Wait, offer.Elect, offer.Finish:
		return m.howToGoOn(o.Remedy)
	case offer.Write:
		if put := offer.Put(m.view()); put.Exists() {
			return m.remedy(put)
		}
		return m.F("%s puts a key", m.KeyOf(keyaction.Put))
	case offer.ChangeConfig:
		return m.F("%s and then J leaves it", m.KeyOf(keyaction.Members))
	case offer.OtherNode:
		if _, isMenu := m.overlay.(*Menu); isMenu {
			return m.F("%s selects another node", m.KeyOf(keyaction.MenuNextNode))
		}
		return m.F("%s selects another node", m.KeyOf(keyaction.NextNode))
	}
	return ""
}

// howToGoOn names the key for a remedy that needs steps. Without a majority, steps alone do not help.
func (m *Model) howToGoOn(r offer.Remedy) string {
	switch {
	case r == offer.Work && !m.playing():
		return m.F("%s runs the pending Readies", m.KeyOf(keyaction.Settle))
	case m.needsRestart():
		return m.howToRestart()
	case m.needsHealing():
		return m.F("%s and then h heals the network", m.KeyOf(keyaction.Faults))
	case m.playing() && r == offer.Elect:
		return m.T("try again when a node leads")
	case m.playing() || !canStep(m):
		return ""
	case r == offer.Elect && m.offersKey(keyaction.Campaign) && len(why.Candidates(m.view())) == 0 && m.node().Role == view.Follower:
		return m.F("%s starts an election", m.KeyOf(keyaction.Campaign))
	}
	return m.F("%s runs the cluster", m.KeyOf(keyaction.Play))
}

// needsRestart reports whether too many voters are down for a majority.
func (m *Model) needsRestart() bool {
	v := m.view()
	return isMemberDown(m) && !hasMajority(v, func(_, to view.NodeID) bool { return v.Node(to) != nil && !v.Node(to).Down() })
}

// needsHealing reports whether the network separates each node from a majority.
func (m *Model) needsHealing() bool {
	v := m.view()
	return v.ClientNode() != 0 && !hasMajority(v, func(from, to view.NodeID) bool { return from == to || v.Links.Between(from, to) == nil })
}

func (m *Model) howToRestart() string {
	if !m.Allows(keyaction.Restart.Name()) {
		return ""
	}
	id, isClear := m.nodeToRestart()
	if !isClear && m.mustSelect(id) {
		return m.F("select %v with %s, and %s restarts it", id, m.KeyOf(keyaction.NextNode), m.KeyOf(keyaction.Restart))
	}
	return m.F("%s restarts %v", m.KeyOf(keyaction.Restart), id)
}

// mustSelect reports whether the user must select a node before a key acts on it. It is false for 0, and on a touch screen,
// where each node has its own menu.
func (m *Model) mustSelect(id view.NodeID) bool {
	return id != 0 && id != m.selected && !m.appearance.touch
}

// hasMajority reports whether a node that is up reaches a majority of its voters, or has yet to apply the entries that add them.
func hasMajority(v *view.View, reaches func(from, to view.NodeID) bool) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
		return n.Up && (len(n.Config.Voters) == 0 && n.Log.Last() > 0 || n.Config.Majority(func(to view.NodeID) bool { return reaches(n.ID, to) }))
	})
}

// unlessObstacle disables an item if there is an obstacle for it, unless it is disabled already.
func (m *Model) unlessObstacle(o offer.Obstacle, it Item) Item {
	if o.Exists() && it.disabled == "" {
		it.disabled, it.remedy = m.Say(o.Why), m.remedyFromDialog(o, keyaction.MenuClose)
		if it.runsFirst = it.Key != "" && m.canRunFirst(o); it.runsFirst {
			it.remedy = m.F("%s first runs until a leader is ready", m.KeyOf(keyaction.MenuChoose))
		}
	}
	return it
}

// remedyFromDialog is remedy while a dialog takes the keys. closes is the action that closes the dialog.
func (m *Model) remedyFromDialog(o offer.Obstacle, closes keyaction.ID) string {
	text := m.remedy(o)
	if text == "" || o.Remedy == offer.OtherNode {
		return text
	}
	return m.F("after %s, %s", m.KeyOf(closes), text)
}
