package realtime

import (
	"slices"

	"raftviz/cluster/sim"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// A member of another process that no RemoteFeed reports is unobserved. Its state is inferred from
// what the local nodes know.

// observation is the state of the cluster from the view of a local node. It is zero if no node is
// up.
type observation struct {
	term   uint64
	lead   view.NodeID
	config *view.Config
}

// observe returns the observation of the local node with the highest term.
func (d *Driver) observe() (o observation) {
	for _, m := range d.sim.Members.All {
		if m.Node != nil && (o.config == nil || m.Now.Term > o.term) {
			o = observation{m.Now.Term, m.Now.Lead, m.Now.Config}
		}
	}
	return o
}

// inferMembers updates all unobserved members if the observation has changed.
func (d *Driver) inferMembers() {
	now := d.observe()
	if now == d.seen {
		return
	}
	d.seen = now
	for id := view.NodeID(1); id <= view.MaxNodes; id++ {
		m := d.sim.Members.Get(id)
		if m == nil && now.config != nil && now.config.Has(id) && !d.outside.Local(id) {
			m = d.addRemote(id)
		}
		if m != nil && m.Now.Remote && !m.Now.Watched {
			d.infer(m)
		}
	}
	d.addRemoved()
}

// addRemoved adds the remote members whose removal no step of this run has shown.
func (d *Driver) addRemoved() {
	for id := view.NodeID(1); id <= view.MaxNodes; id++ {
		if d.sim.Members.Get(id) == nil && d.isRemoved(id, d.seen.config) && !d.outside.Local(id) {
			d.infer(d.addRemote(id))
		}
	}
}

// isRemoved reports whether a member has left, and is not in a configuration. It is false for no configuration.
func (d *Driver) isRemoved(id view.NodeID, config *view.Config) bool {
	return config != nil && !config.Has(id) && d.outside.WasRemoved != nil && d.outside.WasRemoved(id)
}

// addRemote adds a member that runs in another process.
func (d *Driver) addRemote(id view.NodeID) *sim.Member {
	m := d.sim.Members.Ensure(id)
	m.Broken, d.heard[id-1] = 0, d.sim.Log.Tick
	m.Now = unknownNode(id)
	return m
}

// unknownNode returns the state of an unobserved node. Log, KV, Config and Disk are empty, not nil.
func unknownNode(id view.NodeID) view.Node {
	return view.Node{ID: id, Remote: true, Log: &view.Log{}, KV: kv.NewState(nil), Config: &view.Config{}, Disk: &view.Disk{}}
}

// infer updates an unobserved member. If no local node is up, it only becomes a follower.
func (d *Driver) infer(m *sim.Member) {
	m.Now.Role = view.Follower
	if from := d.seen; from.config != nil {
		m.Now.Term, m.Now.Learner = from.term, slices.Contains(from.config.Learners, m.ID)
		m.Now.Removed = !from.config.Has(m.ID)
		m.Removed = m.Now.Removed
		if from.lead == m.ID {
			m.Now.Role = view.Leader
		}
	}
	d.sim.Log.Change(&m.Now)
}

// noteSilence finds the remote members that have sent nothing for two election timeouts, although
// messages from them were expected. It is called once a tick. A local leader
// gets an answer from every active member at each heartbeat, and a node without a leader asks for
// votes at each election timeout. A follower of a remote leader receives messages only from that
// leader, so it expects none from the other members.
func (d *Driver) noteSilence() {
	expects := d.sim.Members.NextUp(0) != nil
	for _, m := range d.sim.Members.All {
		if m.Node != nil {
			if lead := d.sim.Members.Node(m.Now.Lead); lead != nil && lead.Remote {
				expects = false
			}
		}
	}
	for _, m := range d.sim.Members.All {
		if !m.Now.Remote {
			continue
		}
		if !expects {
			d.heard[m.ID-1] = d.sim.Log.Tick
		}
		ticks := d.sim.Log.Tick - d.heard[m.ID-1]
		silent := !m.Now.Watched && !m.Removed && ticks > 2*d.sim.Settings.Election
		if silent == m.Now.Silent {
			continue
		}
		m.Now.Silent = silent
		d.sim.Log.Change(&m.Now)
		if !silent {
			ticks = 0
		}
		d.sim.Log.Emit(view.Event{Kind: view.ActivityChanged, Node: m.ID, Count: int32(ticks)})
	}
}
