package traffic

import (
	"slices"
	"sync"
	"weak"

	"raftviz/cluster/view"
)

// Queue describes the clients that wait at one node.
type Queue struct {
	Node view.NodeID
	// Oldest is the place of its first request among all requests.
	Oldest, Count int
	HasRead       bool
}

// minCachedRequests is the length from which on a lookup is faster than counting.
const minCachedRequests = 256

// requestsKey identifies the requests of a view, which never change. It keeps none of them in memory.
type requestsKey struct {
	first weak.Pointer[*view.Request]
	count int
}

// queueCache has the queues of long lists, so that a frame does not read 100,000 requests again.
var queueCache = struct {
	sync.Mutex
	byKey map[requestsKey][]Queue
}{byKey: map[requestsKey][]Queue{}}

// Queues returns the queues of the nodes at which clients wait, in the order of their oldest requests. The caller must not
// change them.
func Queues(rs []*view.Request) []Queue {
	const maxCachedLists = 256
	if len(rs) < minCachedRequests {
		return countQueues(rs)
	}
	key := requestsKey{weak.Make(&rs[0]), len(rs)}
	queueCache.Lock()
	defer queueCache.Unlock()
	queues, isKnown := queueCache.byKey[key]
	if !isKnown {
		if len(queueCache.byKey) >= maxCachedLists {
			clear(queueCache.byKey)
		}
		queues = countQueues(rs)
		queueCache.byKey[key] = queues
	}
	return queues
}

func countQueues(rs []*view.Request) (queues []Queue) {
	for i, r := range rs {
		if r.NoWait {
			continue
		}
		at := slices.IndexFunc(queues, func(q Queue) bool { return q.Node == r.Node })
		if at < 0 {
			at, queues = len(queues), append(queues, Queue{Node: r.Node, Oldest: i})
		}
		queues[at].Count++
		queues[at].HasRead = queues[at].HasRead || r.Kind == view.ReadRequest
	}
	return queues
}

// CountWaiting returns the number of requests whose clients wait for a node. The ID 0 stands for any node.
func CountWaiting(rs []*view.Request, id view.NodeID) (count int) {
	for _, q := range Queues(rs) {
		if id == 0 || q.Node == id {
			count += q.Count
		}
	}
	return count
}
