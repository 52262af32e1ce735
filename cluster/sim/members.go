package sim

import (
	"cmp"
	"slices"

	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Members has the members of a cluster, up or down.
type Members struct {
	*Env
	// All is sorted by ID.
	All []*Member
	// OfNewMembers is the behaviour of the nodes that join later.
	OfNewMembers node.Behaviour
	// Versions has the version of raft of each node that was restarted with one.
	Versions map[view.NodeID]view.RaftVersion
	// hasSpeeds is set once a member has got its own speed. Other labs skip the work for that.
	hasSpeeds bool
}

// Get returns the member with this ID, nil if there is none. id can be any number.
func (ms *Members) Get(id view.NodeID) *Member {
	all := ms.All
	if id-1 < view.NodeID(len(all)) && all[id-1].ID == id {
		return all[id-1] // the usual case: the IDs are 1, 2, 3, ...
	}
	if i := slices.IndexFunc(all, func(m *Member) bool { return m.ID == id }); i >= 0 {
		return all[i]
	}
	return nil
}

// Ensure returns member id, and adds it if it does not exist.
func (ms *Members) Ensure(id view.NodeID) *Member {
	m := ms.Get(id)
	if m == nil {
		m = &Member{ID: id, Behaviour: ms.OfNewMembers, Now: view.Node{ID: id}}
		i, _ := slices.BinarySearchFunc(ms.All, m, func(a, b *Member) int { return cmp.Compare(a.ID, b.ID) })
		ms.All = slices.Insert(ms.All, i, m)
	}
	return m
}

// Node returns the current state of node id, nil if it was never started. The result changes with
// the next command. The nodes of a View are immutable.
func (ms *Members) Node(id view.NodeID) *view.Node {
	if m := ms.Get(id); m != nil {
		return &m.Now
	}
	return nil
}

// GetUp returns node id if it is up in this process, else nil. id can be any number.
func (ms *Members) GetUp(id view.NodeID) *Member {
	if m := ms.Get(id); m != nil && m.Node != nil {
		return m
	}
	return nil
}

// NextUp returns the first member after node `after` that is up, nil for none. after is 0 for the
// first member of ms.
func (ms *Members) NextUp(after view.NodeID) *Member {
	for _, m := range ms.All {
		if m.ID > after && m.Node != nil {
			return m
		}
	}
	return nil
}

// AllDown reports whether no node is up or starting.
func (ms *Members) AllDown() bool { return ms.NextUp(0) == nil && ms.nextToWork(nil) == nil }

// nextToWork returns the node that processes its Ready next, nil for none. A node with a due tick comes first, and
// then one that has begun a Ready. If ids is not empty, it considers only these nodes.
func (ms *Members) nextToWork(ids []view.NodeID) *Member {
	if m := ms.withDueTick(ids); m != nil {
		return m
	}
	var waits *Member
	for _, m := range ms.All {
		if !m.HasNews() || !among(ids, m.ID) {
			continue
		}
		if m.IsBusy() {
			return m
		}
		if waits == nil {
			waits = m
		}
	}
	return waits
}

// withDueTick returns the first member that has a due tick, nil for none. If ids is not empty, it considers only these.
func (ms *Members) withDueTick(ids []view.NodeID) *Member {
	if !ms.hasSpeeds {
		return nil
	}
	for _, m := range ms.All {
		if m.Now.HasDueTick() && among(ids, m.ID) {
			return m
		}
	}
	return nil
}

// among reports whether id is in ids. It is true for every id if ids is empty.
func among(ids []view.NodeID, id view.NodeID) bool { return len(ids) == 0 || slices.Contains(ids, id) }

// isStalled reports whether node id is stalled. id can be any number.
func (ms *Members) isStalled(id view.NodeID) bool {
	m := ms.GetUp(id)
	return m != nil && m.stall.left > 0
}

// IsInConfig reports whether node id is in the configuration of a node that is up.
func (ms *Members) IsInConfig(id view.NodeID) bool {
	return slices.ContainsFunc(ms.All, func(m *Member) bool {
		return m.Node != nil && m.Now.Config.Has(id)
	})
}

// Absence says why a node that is not up gets no message. id can be any number.
func (ms *Members) Absence(id view.NodeID) *say.Text {
	if m := ms.Get(id); m != nil && m.Removed {
		return say.New("%v was removed and has stopped", id)
	}
	return view.SayDown(id)
}

// Version returns the version of raft with which node id starts.
func (ms *Members) Version(id view.NodeID) view.RaftVersion {
	if v, changed := ms.Versions[id]; changed {
		return v
	}
	return ms.Settings.Raft.Of(id)
}

// SaveVersions writes the version of each node into the data directory, so that the next run keeps it.
func (ms *Members) SaveVersions() error {
	var all view.Versions
	for id := range view.NodeID(view.MaxNodes) {
		all = append(all, ms.Version(id+1))
	}
	for len(all) > 1 && all[len(all)-1] == all[len(all)-2] { // the last version holds for all further nodes
		all = all[:len(all)-1]
	}
	if slices.Equal(all, view.Versions{view.Raft35}) {
		all = nil
	}
	return ms.Dir.SetVersions(all)
}
