package raftrec

import (
	"bytes"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// bootstrap has the entries that raft.StartNode or Bootstrap wrote on a member: one of term 1 for each peer, in the order
// of the list. Each member writes them itself and commits them at once, so raft never compares them.
type bootstrap struct {
	member  view.NodeID
	entries []raftpb.Entry
	peers   []view.NodeID
	source  view.Source
}

// bootstrapOf returns the first entries of a member, nil if its records do not have them.
func bootstrapOf(m Member) *bootstrap {
	for i := range m.Records {
		r := &m.Records[i]
		if r.Ready == nil || len(r.Stored)+len(r.Ready.Entries) == 0 {
			continue
		}
		b := &bootstrap{member: m.ID, source: r.Source}
		for n, e := range slices.Concat(r.Stored, r.Ready.Entries) {
			var change raftpb.ConfChange
			if e.Index != uint64(n+1) || e.Term != 1 || e.Type != raftpb.EntryConfChange || change.Unmarshal(e.Data) != nil {
				break
			}
			b.entries, b.peers = append(b.entries, e), append(b.peers, view.NodeID(change.NodeID))
		}
		if b.entries == nil {
			return nil
		}
		return b
	}
	return nil
}

// differsAt reports whether two members began with different entries at an index. One of them can have none there.
func (b *bootstrap) differsAt(other *bootstrap, index uint64) bool {
	at := func(b *bootstrap) []byte {
		if index == 0 || index > uint64(len(b.entries)) {
			return nil
		}
		return b.entries[index-1].Data
	}
	return !bytes.Equal(at(b), at(other))
}

// explainBootstraps replaces the violations that follow from different lists of peers by the first one, with its cause.
func explainBootstraps(members []Member, findings []evidence.Finding) (kept []evidence.Finding) {
	var all []*bootstrap
	for _, m := range members {
		if b := bootstrapOf(m); b != nil {
			all = append(all, b)
		}
	}
	explained := false
	for _, f := range findings {
		a, b := differingBootstraps(all, f.Violation)
		switch {
		case a == nil:
			kept = append(kept, f)
		case !explained:
			f.Cause, f.Fix = a.difference(b)
			f.Detail = say.New("%v began with the peers %s, and %v with %s", a.member, say.Join(a.peers, ", "), b.member, say.Join(b.peers, ", "))
			f.Sources = []view.Source{a.source, b.source}
			kept, explained = append(kept, f), true
		}
	}
	return kept
}

// differingBootstraps returns two members whose first entries differ at the index of a violation, which can be nil. It
// returns nil if there are none.
func differingBootstraps(all []*bootstrap, v *view.Violation) (a, b *bootstrap) {
	for _, other := range all {
		if v != nil && other.differsAt(all[0], v.Index) {
			return all[0], other
		}
	}
	return nil, nil
}

// difference says how the lists of two members differ, and what to do about it.
func (b *bootstrap) difference(other *bootstrap) (cause, fix *say.Text) {
	switch {
	case slices.Equal(b.peers, other.peers):
		return say.New("the members were started with different values of Peer.Context"),
			say.New("give raft.StartNode or Bootstrap the same Context for a peer on all members")
	case slices.Equal(slices.Sorted(slices.Values(b.peers)), slices.Sorted(slices.Values(other.peers))):
		return say.New("the members were started with their peers in different orders"),
			say.New("sort the peers by ID before raft.StartNode or Bootstrap. The order of a Go map differs in each process")
	}
	return say.New("the members were started with different lists of peers"),
		say.New("give the same peers to all first members. Start a member that joins later with raft.RestartNode and an empty storage")
}
