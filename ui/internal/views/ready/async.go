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

// waitsInQueue reports whether a stage cannot run yet, because its thread is stalled or has earlier work.
func (v *readyView) waitsInQueue(s view.Stage) bool {
	at := v.placeInQueue(s)
	return at > 0 || at == 0 && v.node.StalledIn(s.Lane()) > 0
}

// doesInLane is does for the sentences that differ with lanes. It returns "" for the others. What a stage will do is known
// only when its lane can begin with the Ready.
func (v *readyView) doesInLane(s view.Stage) string {
	lane, rd := s.Lane(), v.rd
	switch at := v.placeInQueue(s); {
	case v.node.StalledIn(lane) > 0:
		return v.F("This stage waits, because the %s is stalled for %d more ticks.", lane.Title(), v.node.StalledIn(lane))
	case s == view.Send:
		return v.doesSendInLane()
	case at < 0:
		return v.F("This stage runs in the %s, after the stage send has queued the %s.", lane.Title(), lane.Message())
	case at > 0:
		return v.F("This stage waits, because the %s is still busy with Ready #%d.", lane.Title(), v.node.Threads.Thread(lane).Queue[0].Number)
	case lane == view.ApplyLane && s != view.ReportApplied && v.hasEntriesToApply() && v.isOvertaken():
		return v.T("The thread skips these entries, because raft has accepted a snapshot of the leader that has them.")
	case lane == view.ApplyLane && v.removesItself() && v.runsBefore(view.Publish, s):
		return ""
	case s == view.SendResponses:
		return v.F("This stage delivers the responses: %s. A vote or an acknowledgement counts only now, also the node's own.", v.allResponses())
	case s == view.ReportApplied:
		return v.F("This stage delivers MsgStorageApplyResp. raft learns from it that index %d is applied.", rd.CommittedEntries[len(rd.CommittedEntries)-1].Index)
	}
	return ""
}

// isOvertaken reports whether a snapshot from the leader has the committed entries of the shown Ready.
func (v *readyView) isOvertaken() bool {
	es := v.rd.CommittedEntries
	return max(v.node.Applied, v.node.Log.Compacted) >= es[len(es)-1].Index
}

func (v *readyView) doesSendInLane() string {
	var sentences []string
	if len(v.rd.Messages) > 0 {
		sentences = append(sentences, v.F("This stage gives these messages to the network: %s. ", v.messageList(v.rd.MessageGroups()))+
			v.T("They need not wait for a save."))
	}
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
		if len(v.rd.StagesIn(lane)) > 0 {
			sentences = append(sentences, v.F("The %s gets a %s.", lane.Title(), lane.Message()))
		}
	}
	return strings.Join(sentences, " ")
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

// isReplaced reports whether the append thread has saved a part of the shown Ready, and then a later Ready has
// replaced it.
func (v *readyView) isReplaced(part view.ReadyPart) bool {
	if !v.inLanes() || v.state(view.SaveWAL) != done {
		return false
	}
	n, hs := v.node, v.rd.Hard
	if n.Down() {
		n = v.Ready[len(v.Ready)-1].View.Node(n.ID)
	}
	switch part {
	case view.PartHardState:
		return n.Disk.Term > hs.Term || n.Disk.Term == hs.Term && hs.Vote == 0 && n.Disk.Vote != 0
	case view.PartEntries:
		return n.Up && !v.remainsIn(part, n.Remains(false))
	}
	return false
}

// hasEntriesToApply reports whether the stage publish has not run yet, and has entries that the store lacks.
func (v *readyView) hasEntriesToApply() bool {
	return v.state(view.Publish) != done && len(v.publishes()) > 0
}
