package trouble

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// MissingAdvance says that the loop of a user's program has ended a Ready without Advance. It returns nil otherwise.
func MissingAdvance(n *view.Node) *say.Text {
	withholdsReady := n.Waiting != nil && !n.ReadyWaiting
	if !n.Unknown.Stepped() || !withholdsReady {
		return nil
	}
	return say.New("%v has not called Advance for its last Ready, so raft gives it no new one", n.ID)
}

// firstMissingAdvance returns the cause for the first node that has a MissingAdvance.
func (f Finder) firstMissingAdvance() Cause {
	for _, n := range f.v.Nodes {
		if text := MissingAdvance(n); text != nil {
			return because(text)
		}
	}
	return Cause{}
}
