package processes

import (
	"slices"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// This file stands in for the connections of rafthttp between the processes of a user's program.

// reaches implements debuggee.Cluster.Reaches. The first members start one after the other, but count as up together.
func (g *Group) reaches(id view.NodeID) []view.NodeID {
	others, links := slices.Clone(g.sim.Starter.First), g.sim.Net.Links()
	if g.sim.Log.Len() > 0 {
		isDown := func(m *sim.Member) bool { return m.Process() == nil }
		others = say.Each(slices.DeleteFunc(slices.Clone(g.sim.Members.All), isDown), func(m *sim.Member) view.NodeID { return m.ID })
	}
	return slices.DeleteFunc(others, func(other view.NodeID) bool {
		return other == id || links.Between(id, other) != nil || links.Between(other, id) != nil
	})
}

// Deliver gives a message to the program, which usually passes it to raft.
func (g runner) Deliver(i int) error {
	msg := g.sim.Net.InFlight()[i].Message
	to := g.sim.Members.GetUp(msg.To)
	if to == nil {
		return g.Mode.Deliver(i)
	}
	if why := g.Debuggee.Refusal(msg); why != nil {
		g.sim.Net.Remove(i)
		g.sim.Wire.Lose(msg, why, true)
		return g.sim.Log.Record(view.Step{Kind: view.KindDeliver, Node: msg.To, Message: msg})
	}
	switch g.running[to.ID].Deliver(msg) {
	case debuggee.Received:
		return g.Mode.Deliver(i)
	case debuggee.ReceiverCrashed:
		g.sim.Net.Remove(i)
		g.sim.Host.Update(to, nil)
		g.sim.Wire.Lose(msg, say.New("%v has crashed before its raft got it", msg.To), true)
	case debuggee.SenderPaused:
		g.sim.Net.Remove(i)
		g.sim.Wire.Lose(msg, debuggee.SayPaused(msg.To, msg.From), false)
		g.sim.Host.Update(to, nil)
	case debuggee.SenderRemoved:
		g.sim.Net.Remove(i)
		g.sim.Wire.Lose(msg, say.New("%v rejects the messages of removed members", msg.To), false)
		g.sim.Host.Update(to, nil)
		g.dismiss(msg.From)
	}
	return g.sim.Log.Record(view.Step{Kind: view.KindDeliver, Node: msg.To, Message: msg})
}

// dismiss tells the transport of a node that the others have removed it.
func (g *Group) dismiss(id view.NodeID) {
	if m := g.sim.Members.GetUp(id); m != nil {
		m.Removed = true
		g.running[m.ID].Dismiss()
		g.sim.Host.Update(m, nil)
	}
}
