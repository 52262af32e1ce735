package command

import (
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// stillJoint says that raft has missed leaving the joint configuration that the change of a story has begun. It returns nil
// otherwise.
func stillJoint(s *trace.Story, v *view.View) *say.Text {
	l := v.Node(v.Leader())
	if s.Request != nil || s.Fate != trace.Committed || l == nil || l.Config == nil || !l.Config.AutoLeave {
		return nil
	}
	isLastChange := s.Entries[0].Index == l.PendingConfIndex
	if !isLastChange || l.Applied < l.PendingConfIndex || !why.MissedAutoLeave(l) {
		return nil
	}
	return say.New(`%v is still in the joint configuration, and raft has missed the moment to leave it; "leave-joint" leaves it`, l.ID)
}
