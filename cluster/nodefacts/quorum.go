package nodefacts

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Quorum has the voters of a node's configuration, and says which of them the node reaches. A joint configuration has two
// halves, the incoming one first.
type Quorum []half

// half is the set of voters of a configuration, or of one half of a joint configuration. A majority
// of each half must agree.
type half struct {
	voters []view.NodeID
	// missing has the voters that are not reached.
	missing []view.NodeID
}

// need returns how many voters are a majority.
func (h half) need() int { return view.Quorum(len(h.voters)) }

// have returns how many voters are reached.
func (h half) have() int { return len(h.voters) - len(h.missing) }

// lost reports whether the voters that are reached are no majority.
func (h half) lost() bool { return h.have() < h.need() }

// QuorumOf returns the quorum of a configuration. reaches reports whether a voter is reached.
func QuorumOf(c *view.Config, reaches func(view.NodeID) bool) Quorum {
	all := Quorum{{voters: c.Voters}}
	if c.Joint() {
		all = append(all, half{voters: c.Outgoing})
	}
	for i := range all {
		for _, id := range all[i].voters {
			if !reaches(id) {
				all[i].missing = append(all[i].missing, id)
			}
		}
	}
	return all
}

// LeaderQuorum returns the voters that answer a leader now.
func LeaderQuorum(v *view.View, l *view.Node) Quorum {
	return QuorumOf(l.Config, func(id view.NodeID) bool { return !v.Exchange(l.ID, id).Exists() })
}

// IsStartingNode reports whether an obstacle is a node that is starting. Such an obstacle ends by itself.
func IsStartingNode(v *view.View, o view.Obstacle) bool {
	return o.Kind == view.NodeDown && v.Node(o.Node).Starting()
}

// CandidateQuorum returns the voters that can answer a node's request for votes in a later term.
func CandidateQuorum(v *view.View, n *view.Node) Quorum {
	return QuorumOf(n.Config, func(id view.NodeID) bool { return !v.Exchange(n.ID, id).Lasting() })
}

// Lost reports whether a majority of a half is not reached.
func (q Quorum) Lost() bool { return slices.ContainsFunc(q, half.lost) }

// reached returns how many voters are reached. A voter of both halves counts twice.
func (q Quorum) reached() (n int) {
	for _, h := range q {
		n += h.have()
	}
	return n
}

// Missing returns the voters that are not reached, sorted by ID. It leaves out a half that has a majority.
func (q Quorum) Missing() []view.NodeID {
	var all []view.NodeID
	for _, h := range q {
		if h.lost() {
			all = append(all, h.missing...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// SayReached returns the end of a sentence that begins with "it reaches": "2 of 3 voters and needs 2".
func (q Quorum) SayReached() *say.Text {
	in := q[0]
	if len(q) == 1 {
		return say.New("%d of %d voters and needs %d", in.have(), len(in.voters), in.need())
	}
	out := q[1]
	return say.New("%d of %d incoming voters (it needs %d) and %d of %d outgoing ones (it needs %d)",
		in.have(), len(in.voters), in.need(), out.have(), len(out.voters), out.need())
}

// SayMajority says how many voters a configuration needs: "2 of 3 voters".
func SayMajority(c *view.Config) say.Sayer {
	in, out := half{voters: c.Voters}, half{voters: c.Outgoing}
	if c.Joint() {
		return say.New("%d of %d voters, and %d of %d outgoing voters", in.need(), len(in.voters), out.need(), len(out.voters))
	}
	return say.New("%d of %d voters", in.need(), len(in.voters))
}

// AllVoters returns the voters of both halves of a configuration by ID, without duplicates.
func AllVoters(c *view.Config) []view.NodeID {
	ids := slices.Concat(c.Voters, c.Outgoing)
	slices.Sort(ids)
	return slices.Compact(ids)
}

// NeedsQuorum reports whether a node is up, and is a voter or a leader in a known configuration.
func NeedsQuorum(n *view.Node) bool {
	knowsVoters := n.Config != nil && len(n.Config.Voters) > 0
	return n.Up && knowsVoters && (n.Config.IsVoter(n.ID) || n.Role == view.Leader)
}

// BestQuorum returns the node with the best quorum among those that need one, 0 for none.
func BestQuorum(v *view.View) (best view.NodeID, q Quorum) {
	for _, id := range v.Where(NeedsQuorum) {
		if other := CandidateQuorum(v, v.Node(id)); best == 0 || other.isBetter(q) {
			best, q = id, other
		}
	}
	return best, q
}

// isBetter reports whether q has a majority and the other has none, or else whether it reaches more voters.
func (q Quorum) isBetter(other Quorum) bool {
	if q.Lost() != other.Lost() {
		return other.Lost()
	}
	return q.reached() > other.reached()
}
