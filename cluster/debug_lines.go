package cluster

import (
	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/view"
)

// Lines returns what a node has recorded so far, nil unless the nodes are a program that records its lines. It is safe to call
// at any time.
func (l *Lab) Lines(id view.NodeID) *linelog.Log {
	if l.processes == nil {
		return nil
	}
	return debuggee.LinesOf(l.processes.cluster).Log(id)
}
