package traffic

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/memo"
)

// Queue describes the clients that wait at one node.
type Queue struct {
	Node view.NodeID
	// Oldest is the index in View.Requests of the first request that waits there. Count is the number of these requests.
	Oldest, Count int
	// HasRead is set if one of them is a linearizable read.
	HasRead bool
}

// Queues returns the queues of the nodes at which clients wait in the shown step, in the order of their oldest requests. The
// caller must not change them. They are cached, so that a frame does not read 100,000 requests again.
func Queues(f *frame.Frame) []Queue {
	type key *view.Step
	return memo.Get(f.Memo, key(f.Step(f.At)), func() []Queue { return countQueues(f) })
}

func countQueues(f *frame.Frame) (queues []Queue) {
	for i, r := range f.View().Requests {
		if Has204(f, r) {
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
func CountWaiting(f *frame.Frame, id view.NodeID) (count int) {
	for _, q := range Queues(f) {
		if id == 0 || q.Node == id {
			count += q.Count
		}
	}
	return count
}
