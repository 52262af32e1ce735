package realtime

import (
	"sync"
	"sync/atomic"
)

// Monitor has the locks of a cluster.
//
// The nodes of a live cluster run their stages by themselves. While a stage waits for the disk it
// releases State, so that other goroutines can tick, propose and deliver. A command waits until no
// stage is running.
type Monitor struct {
	// stages is locked for reading by each running stage, and for writing by a command. It is
	// locked before State.
	stages sync.RWMutex
	// queued is the number of commands that wait for stages to end.
	queued atomic.Int32
	// State protects the cluster. It is enough for a read that changes no node.
	State sync.Mutex
}

// Lock locks the cluster and waits until no stage is running. A cluster in virtual time needs no lock.
func (m *Monitor) Lock() {
	m.queued.Add(1)
	m.stages.Lock()
	m.queued.Add(-1)
	m.State.Lock()
}

// Unlock undoes Lock.
func (m *Monitor) Unlock() {
	m.State.Unlock()
	m.stages.Unlock()
}
