package cluster

import (
	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/view"
)

// These types have what a user's program records beside its steps. All are immutable.
type (
	// LineLog has the lines that one node has run, and its state after each step.
	LineLog = linelog.Log
	// Line is one run of a Site.
	Line = linelog.Line
	// Site is a line of the program's module.
	Site = linelog.Site
	// Variable is a variable with its value at a Line, or after a step.
	Variable = linelog.Variable
	// Send is a send on a channel, with its receiver.
	Send = linelog.Send
	// Memory is the state of a process after a step.
	Memory = linelog.Memory
	// Goroutine says where a goroutine of a Memory waits.
	Goroutine = linelog.Goroutine
	// Map is a map of a Memory.
	Map = linelog.Map
)

// Lines returns what a node has recorded so far, nil unless the nodes are a program that records its lines. It is safe to call
// at any time.
func (l *Lab) Lines(id view.NodeID) *LineLog {
	if l.processes == nil {
		return nil
	}
	return debuggee.LinesOf(l.processes.cluster).Log(id)
}
