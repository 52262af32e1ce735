package readystate

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/view"
)

// This file has what differs for a Ready with AsyncStorageWrites. Its stages run in three lanes, and other Readies can be
// before it in the queues.

// InLanes reports whether the shown Ready is one of a node with lanes.
func (v *Shown) InLanes() bool { return v.Value != nil && v.Value.Async && !v.Value.Foreign }

// StateInLane returns the state of a stage of a Ready on a node that is up.
func StateInLane(n *view.Node, rd *view.Ready, s view.Stage) State {
	switch first, stage := n.Work(s.Lane()); {
	case first == rd && stage == s:
		return Next
	case slices.Contains(n.StagesLeftOf(rd), s):
		return ToCome
	}
	return Done
}

// stateWithoutStep returns the state of a stage of the shown Ready that none of the known steps has run.
func (v *Shown) stateWithoutStep(s view.Stage) State {
	if v.Owner.Up {
		return StateInLane(v.Owner, v.Value, s)
	}
	if v.Taken == nil && StateInLane(v.NodeBefore(v.Ready[0]), v.Value, s) == Done { // its step is too old
		return Done
	}
	return v.NotRun()
}

// NodeBefore returns the node before one of the steps of its Ready.
func (v *Shown) NodeBefore(s *view.Step) *view.Node {
	return v.Step(max(s.Step-1, v.Oldest)).View.Node(s.Node)
}

// currentInLanes is CurrentStage for a Ready in progress. It prefers a stage that can run now.
func (v *Shown) currentInLanes() view.Stage {
	left := v.Owner.StagesLeftOf(v.Value)
	canRun := func(s view.Stage) bool { return v.StateOf(s) == Next && v.Owner.StalledIn(s.Lane()) == 0 }
	return left[max(slices.IndexFunc(left, canRun), 0)]
}

// PlaceInQueue returns the number of messages before that of the shown Ready in the queue of a stage's thread. It returns
// -1 if the queue does not have the message.
func (v *Shown) PlaceInQueue(s view.Stage) int {
	if v.Owner.Threads == nil || s.Lane() == view.RaftLane {
		return -1
	}
	return slices.Index(v.Owner.Threads.Thread(s.Lane()).Queue, v.Value)
}

// ownResponses returns the types of the responses that the append thread gives its own node, "" for none.
func (v *Shown) ownResponses() string {
	return strings.Join(view.Responses{Lane: view.AppendLane, Ready: v.Value}.Types(), ", ")
}

// AllResponses lists the responses of the MsgStorageAppend with their receivers.
func (v *Shown) AllResponses() string {
	var parts []string
	if toPeers := v.Value.PeerResponses(); len(toPeers) > 0 {
		parts = append(parts, v.MessageList(GroupsOf(toPeers)))
	}
	if own := v.ownResponses(); own != "" {
		parts = append(parts, own+" → "+v.Node(v.Owner.ID))
	}
	return strings.Join(parts, ", ")
}

// HardBefore returns the HardState that a node has got from raft before its current Ready. It is on disk, or in the
// queue of the append thread.
func HardBefore(n *view.Node) *view.Disk {
	if n.Threads == nil {
		return n.Disk
	}
	for _, rd := range slices.Backward(n.Threads.Append.Queue) {
		if hs := rd.Hard; !raft.IsEmptyHardState(hs) {
			return &view.Disk{Term: hs.Term, Vote: view.NodeID(hs.Vote), Commit: hs.Commit}
		}
	}
	return n.Disk
}

// HasLanes reports whether the node runs with AsyncStorageWrites, or will when it is up again.
func (v *Shown) HasLanes() bool {
	return v.Owner != nil && (v.Owner.Threads != nil || v.Settings.Async && !v.Owner.Up)
}

// GroupsOf groups messages by type and receiver.
func GroupsOf(messages []*view.Message) []view.MessageGroup {
	return (&view.Ready{Messages: messages}).MessageGroups()
}
