package ready

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/view"
)

// This file has what differs for a Ready with AsyncStorageWrites. Its stages run in three lanes, and other Readies can be
// before it in the queues.

// inLanes reports whether the shown Ready is one of a node with lanes.
func (v *readyView) inLanes() bool { return v.rd != nil && v.rd.Async && !v.rd.Foreign }

// stateInLane returns the state of a stage of a Ready on a node that is up.
func stateInLane(n *view.Node, rd *view.Ready, s view.Stage) state {
	switch first, stage := n.Work(s.Lane()); {
	case first == rd && stage == s:
		return next
	case slices.Contains(n.StagesLeftOf(rd), s):
		return toCome
	}
	return done
}

// stateWithoutStep returns the state of a stage of the shown Ready that none of the known steps has run.
func (v *readyView) stateWithoutStep(s view.Stage) state {
	if v.node.Up {
		return stateInLane(v.node, v.rd, s)
	}
	if v.taken == nil && stateInLane(v.nodeBefore(v.Ready[0]), v.rd, s) == done { // its step is too old
		return done
	}
	return v.notRun()
}

// nodeBefore returns the node before one of the steps of its Ready.
func (v *readyView) nodeBefore(s *view.Step) *view.Node {
	return v.Step(max(s.Step-1, v.Oldest)).View.Node(s.Node)
}

// currentInLanes is current for a Ready in progress. It prefers a stage that can run now.
func (v *readyView) currentInLanes() view.Stage {
	left := v.node.StagesLeftOf(v.rd)
	canRun := func(s view.Stage) bool { return v.state(s) == next && v.node.StalledIn(s.Lane()) == 0 }
	return left[max(slices.IndexFunc(left, canRun), 0)]
}

// placeInQueue returns the number of messages before that of the shown Ready in the queue of a stage's thread. It returns
// -1 if the queue does not have the message.
func (v *readyView) placeInQueue(s view.Stage) int {
	if v.node.Threads == nil || s.Lane() == view.RaftLane {
		return -1
	}
	return slices.Index(v.node.Threads.Thread(s.Lane()).Queue, v.rd)
}

// ownResponses returns the types of the responses that the append thread gives its own node, "" for none.
func (v *readyView) ownResponses() string {
	return strings.Join(view.Responses{Lane: view.AppendLane, Ready: v.rd}.Types(), ", ")
}

// allResponses lists the responses of the MsgStorageAppend with their receivers.
func (v *readyView) allResponses() string {
	var parts []string
	if toPeers := v.rd.PeerResponses(); len(toPeers) > 0 {
		parts = append(parts, v.messageList(groupsOf(toPeers)))
	}
	if own := v.ownResponses(); own != "" {
		parts = append(parts, own+" → "+v.Node(v.node.ID))
	}
	return strings.Join(parts, ", ")
}

// hardBefore returns the HardState that a node has got from raft before its current Ready. It is on disk, or in the
// queue of the append thread.
func hardBefore(n *view.Node) *view.Disk {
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

// hasLanes reports whether the node runs with AsyncStorageWrites.
func (v *readyView) hasLanes() bool { return v.node != nil && v.node.Threads != nil }

// groupsOf groups messages by type and receiver.
func groupsOf(messages []*view.Message) []view.MessageGroup {
	return (&view.Ready{Messages: messages}).MessageGroups()
}
