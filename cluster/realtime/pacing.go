package realtime

import "raftviz/cluster/sim"

// rest is the pause of a live node between two Readies while it gets many puts. The next Ready then has more entries,
// which share an fsync and the writes to the peers. raft still gets each put and each message at once.
type rest struct {
	active bool
	// proposals is the number of puts that the node had got at the end of its last Ready.
	proposals uint64
}

// maxRestMillis is the longest rest.
const maxRestMillis = 10

// hasTurn reports whether a node has work, and does not rest. No node rests while a client waits for a commit or a read.
func (d *Driver) hasTurn(m *sim.Member) bool {
	return m.HasNews() && (!d.rests[m.ID].active || d.clientWaits())
}

func (d *Driver) clientWaits() bool { return len(d.clients) > 0 || len(d.changes) > 0 }

// beginRest is called at the end of a Ready. The rest lasts a millisecond for each put since the end of the Ready before,
// so it grows only while the node gets more than 1,000 puts a second. A single put causes none.
func (d *Driver) beginRest(m *sim.Member) {
	before := d.rests[m.ID]
	puts := m.Traffic.Proposals - before.proposals
	d.rests[m.ID] = rest{before.active, m.Traffic.Proposals}
	if puts < 2 || d.clientWaits() || d.outside.Later == nil {
		return
	}
	d.rests[m.ID] = rest{true, m.Traffic.Proposals}
	d.outside.Later(int(min(puts, maxRestMillis)), func() {
		d.locks.State.Lock()
		defer d.locks.State.Unlock()
		d.endRest(m)
	})
}

func (d *Driver) endRest(m *sim.Member) {
	if r := d.rests[m.ID]; r.active {
		d.rests[m.ID] = rest{proposals: r.proposals}
		d.outside.Wake(m.ID)
	}
}
