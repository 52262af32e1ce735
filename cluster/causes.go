package cluster

import (
	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/explain/stack"
)

type (
	// Causes finds the calls into raft that have made a Ready, a message or an entry. The zero value finds none.
	Causes = readycause.Finder
	// Cause is one of these calls in words.
	Cause = readycause.Note
	// Reason says why a leader sends what it sends.
	Reason = readycause.Reason
	// Stack is the output of the command "stack".
	Stack = stack.Tree
)

// Causes returns the causes of what the cluster has after a step. It is safe to call at any time.
func (l *Lab) Causes(at int) Causes { return readycause.At(l.Kept(), at) }
