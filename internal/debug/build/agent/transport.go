//go:build unix && go1.26

package agent

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"raftviz/cluster/debuggee/wire"
)

var (
	transport  atomic.Pointer[func(wire.Command)]
	hasHandler atomic.Bool

	connectedMu sync.Mutex
	// connected has the time since which raftviz connects this node with another one.
	connected = map[uint64]time.Time{}
)

// AttachTransport sets the function that does the commands for rafthttp.
func AttachTransport(clusterID uint64, do func(wire.Command)) {
	transport.Store(&do)
	reportSetup(clusterID)
}

// NoteHandler reports a call of Transport.Handler.
func NoteHandler(clusterID uint64) {
	hasHandler.Store(true)
	reportSetup(clusterID)
}

func reportSetup(clusterID uint64) {
	write(wire.Note{Kind: wire.Setup, Transport: &wire.Transport{ClusterID: clusterID, HasHandler: hasHandler.Load()}})
}

// awaitHandler gives a program that starts its server late some time. The ticks of a lab take almost none.
func awaitHandler() {
	const limit = time.Second
	if transport.Load() == nil || hasHandler.Load() {
		return
	}
	for began := time.Now(); !hasHandler.Load() && time.Since(began) < limit; {
		time.Sleep(10 * time.Millisecond)
	}
	awaitRest()
}

func giveToTransport(c wire.Command) {
	do := transport.Load()
	if do == nil {
		Refuse("a transport other than rafthttp")
		return
	}
	(*do)(c)
}

// connect notes the nodes with which this one has a connection now.
func connect(ids []uint64) {
	connectedMu.Lock()
	defer connectedMu.Unlock()
	maps.DeleteFunc(connected, func(id uint64, _ time.Time) bool { return !slices.Contains(ids, id) })
	for _, id := range ids {
		if connected[id].IsZero() {
			connected[id] = time.Now()
		}
	}
}

// ActiveSince returns when the connection to a peer began, which was added at some time. It is zero if there is none.
func ActiveSince(id uint64, added time.Time) time.Time {
	connectedMu.Lock()
	defer connectedMu.Unlock()
	if since := connected[id]; since.IsZero() || since.After(added) {
		return since
	}
	return added
}
