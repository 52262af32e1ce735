package realtime

import (
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Clients that do not wait for commits can be faster than the disks. A process holds several copies of each put until all
// its nodes have applied it. So new puts wait while busy nodes have a large backlog.

const (
	// maxBacklogBytes is the backlog from which new puts wait.
	maxBacklogBytes = 8 << 20
	// backlogCheckBytes is the size of the puts between two checks, because a check reads all unapplied entries.
	backlogCheckBytes = 1 << 20
	// maxBacklogWaits limits the calls of Outside.WaitForWire for one put, to a few seconds.
	maxBacklogWaits = 2_000
)

// awaitBacklog returns when the local nodes can take more puts. The cluster is unlocked while it waits.
func (d *Driver) awaitBacklog() {
	if d.uncheckedBytes < backlogCheckBytes || d.outside.WaitForWire == nil {
		return
	}
	for waits := 0; waits < maxBacklogWaits && !d.paused && d.backlogBytes() > maxBacklogBytes; waits++ {
		d.locks.State.Unlock()
		d.outside.WaitForWire()
		d.locks.State.Lock()
	}
	d.uncheckedBytes = 0
}

// backlogBytes returns the size of the puts that a busy local node has not applied. Waiting does not help a node that is
// cut off or stalled, so it is 0 if no node is busy.
func (d *Driver) backlogBytes() int {
	var slowest *view.Node
	var longest *view.Log
	unanswered := 0
	for _, m := range d.sim.Members.All {
		if m.Node == nil {
			continue
		}
		if m.Now.Log.Last() > longest.Last() {
			longest = m.Now.Log
		}
		if !d.isBusy(m) {
			continue
		}
		unanswered += d.sim.Requests.BytesAt(m.ID)
		if slowest == nil || m.Now.Applied < slowest.Applied {
			slowest = &m.Now
		}
	}
	if slowest == nil {
		return 0
	}
	unapplied := 0
	for i := max(slowest.Applied+1, longest.First()); i <= longest.Last(); i++ {
		unapplied += len(longest.Entry(i).Data)
	}
	return max(unanswered, unapplied)
}

// isBusy reports whether a node that is up has work, or entries on the wire.
func (d *Driver) isBusy(m *sim.Member) bool {
	if m.Now.StalledTicks > 0 {
		return false
	}
	for _, f := range d.sim.Net.InFlight() {
		if f.Due == view.OnWire && len(f.Entries) > 0 && (f.From == m.ID || f.To == m.ID) {
			return true
		}
	}
	return m.HasNews()
}
