package act

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Add proposes that node id joins, as a learner or a voter. A new node is started with an empty
// log.
func Add(c *sim.Cluster, id view.NodeID, learner bool) error {
	t := raftpb.ConfChangeAddNode
	if learner {
		t = raftpb.ConfChangeAddLearnerNode
	}
	return changeOne(c, "add", t, id)
}

// AddAgain adds a removed node again with its old ID. Add refuses that, because it is unsafe: old
// messages can be in flight, and old files can exist. AddAgain does not start the node. Restart
// starts it from the old files.
func AddAgain(c *sim.Cluster, id view.NodeID, learner bool) error {
	if err := Known(c, "add", id); err != nil {
		return err
	}
	if m := c.Members.Get(id); m.Removed && m.Node == nil {
		m.Removed, m.Now.Removed = false, false
		c.Log.Change(&m.Now)
	}
	return Add(c, id, learner)
}

// Promote proposes that a learner becomes a voter.
func Promote(c *sim.Cluster, id view.NodeID) error {
	if err := Known(c, "promote", id); err != nil {
		return err
	}
	if m := c.Members.GetUp(c.Log.View().ClientNode()); m != nil && slices.Contains(m.Now.Config.Voters, id) {
		// raft would commit a change without an effect.
		return refuse(c, view.KindMember, m.ID, say.New("%v cannot be promoted, because it is a voter already", id))
	}
	return changeOne(c, "promote", raftpb.ConfChangeAddNode, id)
}

// Remove proposes that node id leaves. The node stops after it has applied this change.
func Remove(c *sim.Cluster, id view.NodeID) error {
	return changeOne(c, "remove", raftpb.ConfChangeRemoveNode, id)
}

// changeOne proposes a ConfChange, which changes one node.
func changeOne(c *sim.Cluster, command string, t raftpb.ConfChangeType, id view.NodeID) error {
	single := []raftpb.ConfChangeSingle{{Type: t, NodeID: uint64(id)}}
	address, err := address(c, command, single)
	if err != nil {
		return err
	}
	return change(c, command, 0, raftpb.ConfChange{Type: t, NodeID: uint64(id), Context: address}, single)
}

// Change proposes a ConfChangeV2 through node via, or through the leader if via is 0. how says whether raft uses a joint
// configuration, and whether raft leaves it by itself.
func Change(c *sim.Cluster, via view.NodeID, changes []raftpb.ConfChangeSingle, how raftpb.ConfChangeTransition) error {
	if len(changes) == 0 {
		return say.Errorf("change: no node is given; give +N, ~N or -N, or use \"leave-joint\"")
	}
	if _, err := address(c, "change", changes); err != nil {
		return err
	}
	return change(c, "change", via, raftpb.ConfChangeV2{Changes: changes, Transition: how}, changes)
}

// LeaveJoint proposes to leave a joint configuration. via is as in Change.
func LeaveJoint(c *sim.Cluster, via view.NodeID) error {
	return change(c, "leave-joint", via, raftpb.ConfChangeV2{}, nil)
}

// address returns the Context of a change that adds a node: the node's URL. It returns an error if
// the URL of an added node is unknown. A ConfChangeV2 can add several nodes and has no field for
// their URLs, so its callers use only the error.
func address(c *sim.Cluster, command string, changes []raftpb.ConfChangeSingle) (context []byte, err error) {
	for _, single := range changes {
		if single.Type == raftpb.ConfChangeRemoveNode || single.NodeID < 1 || single.NodeID > view.MaxNodes {
			continue
		}
		if context, err = c.Mode.Address(view.NodeID(single.NodeID)); err != nil {
			return nil, say.Errorf("%s: %w", command, err)
		}
	}
	return context, nil
}

// change proposes a change through node via or the leader, and starts the nodes that it adds.
func change(c *sim.Cluster, command string, via view.NodeID, cc raftpb.ConfChangeI, changes []raftpb.ConfChangeSingle) error {
	if err := checkChanges(c, command, changes); err != nil {
		return err
	}
	m, err := Client(c, command, via)
	if err != nil {
		return err
	}
	if why := cmp.Or(Spent(c, changes), rulesOf(c).RefusesChange(m, command, cc)); why != nil {
		c.Log.Emit(view.ConfigProposedEvent(m.ID, cc))
		return refuse(c, view.KindMember, m.ID, why)
	}
	if _, refused, err := ProposeChange(c, m, cc); err != nil || refused {
		return err
	}
	return startNew(c, changes)
}

// ProposeChange proposes a change through m and records a step. refused is set if the change is not
// proposed: raft has dropped it, or has replaced it with an empty entry. dropped is raft's error in
// the first case. err is the error of the step.
func ProposeChange(c *sim.Cluster, m *sim.Member, cc raftpb.ConfChangeI) (dropped error, refused bool, err error) {
	c.Log.Emit(view.ConfigProposedEvent(m.ID, cc))
	dropped, failure := serviceOf(c).ProposeChange(m, cc)
	c.Host.Update(m, failure)
	if dropped != nil {
		c.Log.Emit(view.Event{Kind: view.Refused, Node: m.ID, Reason: say.OfError(dropped)})
	}
	refused = slices.ContainsFunc(c.Log.Events, func(e view.Event) bool { return e.Kind == view.Refused })
	return dropped, refused, c.Log.Record(view.Step{Kind: view.KindMember, Node: m.ID})
}

// checkChanges returns an error if a change removes an unknown node, or adds a new one whose ID is
// above view.MaxNodes.
func checkChanges(c *sim.Cluster, command string, changes []raftpb.ConfChangeSingle) error {
	for _, single := range changes {
		id := view.NodeID(single.NodeID)
		switch {
		case c.Members.Get(id) != nil || c.Members.IsInConfig(id): // a member can exist without a node: it was never started
		case id < 1 || id > view.MaxNodes:
			return say.Errorf("%s: node %d is out of range; 1-%d is allowed", command, single.NodeID, view.MaxNodes)
		case single.Type == raftpb.ConfChangeRemoveNode:
			return Known(c, command, id)
		}
	}
	return nil
}

// Spent returns an error text if one of the changes adds a removed node, else nil. An ID must not
// be used again, because rafthttp rejects the messages of removed members.
func Spent(c *sim.Cluster, changes []raftpb.ConfChangeSingle) *say.Text {
	for _, single := range changes {
		m := c.Members.Get(view.NodeID(single.NodeID))
		if m != nil && m.Removed && single.Type != raftpb.ConfChangeRemoveNode {
			return SaySpent(c, m.ID)
		}
	}
	return nil
}

// SaySpent says that a removed node cannot be added again.
func SaySpent(c *sim.Cluster, id view.NodeID) *say.Text {
	unused := slices.DeleteFunc(c.Log.View().Unused(), func(other view.NodeID) bool { return other == id })
	return say.New("%v was removed, and a raft ID is never used twice; unused IDs: %s", id, listOf(unused))
}

// startNew starts the new nodes that a change adds.
func startNew(c *sim.Cluster, changes []raftpb.ConfChangeSingle) error {
	for _, single := range changes {
		id := view.NodeID(single.NodeID)
		if single.Type == raftpb.ConfChangeRemoveNode || c.Members.Get(id) != nil || !c.Mode.Local(id) {
			continue
		}
		if err := c.Starter.Join(id); err != nil {
			return err
		}
	}
	return nil
}

// Transfer asks the leader to transfer its leadership to node id. If the leader runs in another
// process, a local node forwards the request.
func Transfer(c *sim.Cluster, id view.NodeID) error {
	if err := Known(c, "transfer", id); err != nil {
		return err
	}
	m, err := Client(c, "transfer", 0)
	if err != nil {
		return err
	}
	c.Log.Emit(view.Event{Kind: view.TransferStarted, Node: m.ID, Peer: id})
	return c.Host.Done(m, m.Node.Transfer(id), view.Step{Kind: view.KindMember})
}
