package agreement

import (
	"maps"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// Past is what the steps of a run say about the stores.
type Past struct {
	// keys has the keys of the clients' requests.
	keys map[string]bool
	// puts has the clients' puts by their IDs, and committed the IDs of the committed ones by their indexes.
	puts      map[uint64]*view.Request
	committed map[uint64]uint64
	// putsOf has the puts of each key, and indexesOf their committed indexes in order.
	putsOf    map[string][]*view.Request
	indexesOf map[string][]uint64
	// hasEntry has the IDs of the puts that were recognized in an entry or a proposal. The others can be in any entry.
	hasEntry map[uint64]bool
	// returned is the highest index that the raft of a node has returned as committed, in any of its lives.
	returned map[view.NodeID]uint64
}

// Read reads the steps of a run. walk is history.Kept.Walk.
func Read(walk func(from int, each func(step int, events []view.Event) bool)) *Past {
	p := &Past{
		keys: map[string]bool{}, puts: map[uint64]*view.Request{}, committed: map[uint64]uint64{},
		putsOf: map[string][]*view.Request{}, indexesOf: map[string][]uint64{},
		hasEntry: map[uint64]bool{}, returned: map[view.NodeID]uint64{},
	}
	walk(0, func(_ int, events []view.Event) bool {
		for i := range events {
			p.read(&events[i])
		}
		return true
	})
	for _, index := range slices.Sorted(maps.Keys(p.committed)) {
		if put := p.puts[p.committed[index]]; put != nil { // its request can be forgotten, or from another process
			p.indexesOf[put.Key] = append(p.indexesOf[put.Key], index)
		}
	}
	return p
}

func (p *Past) read(e *view.Event) {
	if r := e.Request(); r != nil {
		p.keys[r.Key] = true
		if e.Kind == view.Proposed && r.Kind == view.PutRequest {
			p.puts[r.ID] = r
			p.putsOf[r.Key] = append(p.putsOf[r.Key], r)
		}
	}
	if rd := e.Ready(); rd != nil {
		if e.Kind == view.Took {
			p.readReady(e.Node, rd)
		}
	}
}

func (p *Past) readReady(id view.NodeID, rd *view.Ready) {
	for i := range rd.Entries {
		p.hasEntry[putIn(&rd.Entries[i])] = true
	}
	for _, m := range rd.Messages {
		for i := range m.Entries {
			p.hasEntry[putIn(&m.Entries[i])] = true
		}
	}
	for i := range rd.CommittedEntries {
		e := &rd.CommittedEntries[i]
		p.returned[id] = max(p.returned[id], e.Index)
		if put := putIn(e); put != 0 {
			p.committed[e.Index] = put
		} else {
			delete(p.committed, e.Index) // after a restore, an index is committed again
		}
	}
	if rd.Snapshot != nil {
		p.returned[id] = max(p.returned[id], rd.Snapshot.Index)
	}
}

// putIn returns the ID of the put in an entry, 0 for none.
func putIn(e *raftpb.Entry) uint64 {
	if e.Type != raftpb.EntryNormal || len(e.Data) == 0 {
		return 0
	}
	put, _ := kv.Peek(e.Data, 0)
	return put.ID
}

// Keys returns the keys of the requests, sorted.
func (p *Past) Keys() []string { return slices.Sorted(maps.Keys(p.keys)) }

// KeysAnd is Keys, but it adds the keys in the stores of some nodes.
func (p *Past) KeysAnd(nodes []*view.Node) []string {
	keys := maps.Clone(p.keys)
	for _, n := range nodes {
		for key := range n.KV.All {
			keys[key] = true
		}
	}
	return slices.Sorted(maps.Keys(keys))
}

// MayBeAhead reports whether a node has restarted, and had got later entries before. A store on disk can still have them.
func (p *Past) MayBeAhead(n *view.Node) bool { return n.Applied < p.returned[n.ID] }

// Allowed returns the last put of a key up to an index, with its value as Found. It also returns all values that the key can
// have there, if a put replaces the value. It returns nil if no put is known to be committed.
func (p *Past) Allowed(key string, applied uint64) (last *view.Request, values []string) {
	isApplied := map[uint64]bool{}
	for _, index := range p.indexesOf[key] {
		put := p.puts[p.committed[index]]
		switch {
		case index > applied:
		case isApplied[put.ID]: // a program may skip the copy of a proposal
			values = append(values, put.Value)
		default:
			last, values, isApplied[put.ID] = new(*put), []string{put.Value}, true
			last.Found = true
		}
	}
	if last == nil {
		return nil, nil
	}
	for _, put := range p.putsOf[key] {
		if !p.hasEntry[put.ID] {
			values = append(values, put.Value)
		}
	}
	return last, values
}
