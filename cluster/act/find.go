// Package act has the commands of a cluster, as functions without state. Each checks its arguments, and calls the parts of
// package sim. A Service and Rules decide what differs between the kinds of cluster.
//
// A function that does something records steps. If raft refuses a request, for example because there is no leader, a step
// has an event for that, and the function returns no error. If the call itself is wrong, the function returns an error and
// does not change the cluster. A function that has to end early also returns an error, such as a *safety.Violated. The steps
// before that are recorded.
//
// A fault of a node, such as Stall, has its function in faults.go, its state in sim/member.go, and its effect in one part of
// sim, such as Wire.Send. A row in package command calls the function.
package act

import (
	"cmp"
	"fmt"

	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Local returns node id, which can be down. It is an error if the node runs in another process.
func Local(c *sim.Cluster, command string, id view.NodeID) (*sim.Member, error) {
	if err := Known(c, command, id); err != nil {
		return nil, err
	}
	m := c.Members.Get(id)
	if m.Now.Remote {
		return nil, say.Errorf("%s: %v runs in another process; nodes in this process: %s", command, id, names(c, func(m *sim.Member) bool { return !m.Now.Remote }))
	}
	return m, nil
}

// Known returns an error if node id does not exist. Nodes in other processes exist too.
func Known(c *sim.Cluster, command string, id view.NodeID) error {
	if c.Members.Get(id) == nil {
		return say.Errorf("%s: unknown node %d; nodes are %s", command, id, names(c, func(*sim.Member) bool { return true }))
	}
	return nil
}

// withProcess returns node id, whose process must run.
func withProcess(c *sim.Cluster, command string, id view.NodeID) (*sim.Member, error) {
	if m := c.Members.Get(id); m != nil && isStarting(m) {
		return m, nil
	}
	return up(c, command, id)
}

// working returns node id, which must be starting, or up and not stalled. It is enough if one of its threads runs.
func working(c *sim.Cluster, command string, id view.NodeID) (*sim.Member, error) {
	m, err := withProcess(c, command, id)
	if err == nil && !m.IsBusy() {
		return running(c, command, id)
	}
	return m, err
}

// running returns node id, which must be up and not stalled.
func running(c *sim.Cluster, command string, id view.NodeID) (*sim.Member, error) {
	m, err := up(c, command, id)
	if err == nil && m.Now.StalledTicks > 0 {
		return nil, say.Errorf("%s: %v is stalled for %d more ticks; it continues after \"run %d\"", command, id, m.Now.StalledTicks, m.Now.StalledTicks)
	}
	return m, err
}

// up returns node id, which must be up.
func up(c *sim.Cluster, command string, id view.NodeID) (*sim.Member, error) {
	m, err := Local(c, command, id)
	if err != nil {
		return nil, err
	}
	if isStarting(m) {
		return nil, say.Errorf("%s: %v is still starting; \"ready %d\" runs the rest of its start", command, id, id)
	}
	if m.Node == nil {
		return nil, say.Errorf("%s: %s; these nodes are up: %s", command, c.Members.Absence(id), names(c, isUp))
	}
	return m, nil
}

func isUp(m *sim.Member) bool { return m.Node != nil }

func isStarting(m *sim.Member) bool { return m.Node == nil && m.Process() != nil }

func isDown(m *sim.Member) bool { return m.Process() == nil && !m.Now.Remote }

// names returns the IDs of the members for which keep returns true, as text: "1, 2, 4", or "none".
func names(c *sim.Cluster, keep func(*sim.Member) bool) say.Sayer {
	var ids []view.NodeID
	for _, m := range c.Members.All {
		if keep(m) {
			ids = append(ids, m.ID)
		}
	}
	return listOf(ids)
}

// listOf returns nodes as a command takes them: "1, 2, 4", the names of real members, or "none".
func listOf(ids []view.NodeID) say.Sayer {
	if len(ids) == 0 {
		return say.Word("none")
	}
	return say.Join(say.Each(ids, func(id view.NodeID) nodeWord { return nodeWord(id) }), ", ")
}

// nodeWord is a node that is printed as its name, or else as its number.
type nodeWord view.NodeID

func (w nodeWord) String() string { return fmt.Sprintf("%d", view.NodeID(w)) }

func (w nodeWord) In(p say.Printer) string {
	if p.NodeName == nil {
		return w.String()
	}
	return cmp.Or(p.NodeName(uint64(w)), w.String())
}

// anyUp returns an error if no node is up.
func anyUp(c *sim.Cluster, command string) error {
	if c.Members.NextUp(0) == nil {
		return say.Errorf("%s: no node is up; restart one", command)
	}
	return nil
}

// canRun returns an error if no node is up or starting.
func canRun(c *sim.Cluster, command string) error {
	if c.Members.AllDown() {
		return anyUp(c, command)
	}
	return nil
}

// refuse records a step in which node id does not do what it is asked for.
func refuse(c *sim.Cluster, kind view.Kind, id view.NodeID, why *say.Text) error {
	c.Log.Emit(view.Event{Kind: view.Refused, Node: id, Reason: why})
	return c.Log.Record(view.Step{Kind: kind, Node: id})
}

// checkPaused returns an error if the cluster is live and not paused.
func checkPaused(c *sim.Cluster, command string) error {
	if c.Mode.RunsByItself() {
		return say.Errorf("%s: the cluster is running; pause it first", command)
	}
	return nil
}
