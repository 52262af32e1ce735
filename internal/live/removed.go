package live

import (
	"slices"

	"raftviz/cluster/view"
)

// The ID of a removed member must not be used again. A snapshot does not have these IDs, so the file of the members
// keeps them: see known.Removed.

// removedPath is the path on the peer port at which raftviz returns the IDs of the removed members, as JSON.
const removedPath = membersPath + "/removed"

func (m *members) wasRemoved(id view.NodeID) bool { return m.get(id).Removed }

func (m *members) setRemoved(id view.NodeID) {
	m.change(id, func(one *member) { one.Removed = true })
}

// allRemoved returns the members that were removed, sorted by ID.
func (m *members) allRemoved() []view.NodeID {
	return slices.DeleteFunc(m.reachable(), func(id view.NodeID) bool { return !m.wasRemoved(id) })
}

// noteRemovals notes the members that a node's last configuration had, and that its new one lacks.
func (c *Cluster) noteRemovals(p *port, now *view.Config) {
	for id := view.NodeID(1); id <= view.MaxNodes; id++ {
		if p.config != nil && p.config.Has(id) && !now.Has(id) {
			c.members.setRemoved(id)
		}
	}
	p.config = now
}

// askForRemovals asks the members in other processes who was removed. A node that has loaded a snapshot has not seen
// the changes before it. raftexample and older releases do not know the question.
func (c *Cluster) askForRemovals(now *view.Config) {
	for _, peer := range c.members.reachable() {
		if now.Has(peer) && !c.members.local(peer) {
			c.running.Go(func() { c.copyRemovals(peer) })
		}
	}
}

func (c *Cluster) copyRemovals(from view.NodeID) {
	var removed []view.NodeID
	if _, err := c.members.fetch(c.ended, from, removedPath, &removed); err != nil || len(removed) == 0 {
		return
	}
	c.members.ask(c.ended, from) // the file has only members with a URL
	for _, id := range removed {
		if c.members.url(id) != "" {
			c.members.setRemoved(id)
		}
	}
}

// inferRemovals completes the file of an older release, which names no removed members. n is a node that has just
// started, and that will find the removals after its snapshot in its log. A member was removed before that if it has
// made promises, and neither the snapshot nor the log has it.
func (m *members) inferRemovals(n *view.Node) {
	if !m.lacksRemovals || n.Log.Compacted == 0 {
		return
	}
	for _, id := range m.reachable() {
		if m.get(id).Promised && !n.Config.Has(id) && !changesMember(n.Log, id) {
			m.setRemoved(id)
		}
	}
}

// changesMember reports whether a log has a ConfChange of a member.
func changesMember(log *view.Log, id view.NodeID) bool {
	for i := log.NextConfChange(0); i != 0; i = log.NextConfChange(i + 1) {
		cc, err := view.DecodeConfChange(log.Entry(i))
		if err != nil {
			continue
		}
		for _, change := range cc.AsV2().Changes {
			if change.NodeID == uint64(id) {
				return true
			}
		}
	}
	return false
}
