package nodefacts

import (
	"raftviz/cluster/view"
)

// AnyReachesQuorum reports whether a voter or a leader reaches a quorum of the configuration that it has applied.
func AnyReachesQuorum(v *view.View) bool {
	id, q := BestQuorum(v)
	return id != 0 && !q.Lost()
}
