package membernews

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/notate"
)

// This file tells how a membership change takes effect: each node switches its configuration when it applies the entry.

// maxChangeColumns is the room for a membership change in a sentence.
const maxChangeColumns = 40

// configSwitch is a step in which a running node has got another configuration.
type configSwitch struct {
	was, now *view.Node
	// change is the last entry that the node has applied for it. It is nil if a snapshot has brought the configuration.
	change *raftpb.Entry
}

// findSwitch returns the switch of a step. ok is false if it has none, or only one to the first members of the cluster.
func findSwitch(before *view.View, s *view.Step) (sw configSwitch, ok bool) {
	sw = configSwitch{was: before.Node(s.Node), now: s.View.Node(s.Node)}
	if !hasKnownConfig(sw.was) || !hasKnownConfig(sw.now) || isSameConfig(sw.was.Config, sw.now.Config) {
		return sw, false
	}
	for i := range s.Events {
		if e := &s.Events[i]; e.Kind == view.ConfigChanged {
			sw.change = e.Entry()
		}
	}
	if sw.change == nil {
		return sw, s.Message != nil && s.Message.Snapshot != nil
	}
	return sw, !s.IsBootstrapTerm(sw.change.Term)
}

func hasKnownConfig(n *view.Node) bool {
	if n == nil || !n.Up || n.Config == nil {
		return false
	}
	return !n.Unknown.Has(view.FactConfig) && !n.Unobserved() && !n.IsRecorded()
}

func isSameConfig(a, b *view.Config) bool {
	return a == b || hasSameVoters(a, b) && slices.Equal(a.Learners, b.Learners)
}

func hasSameVoters(a, b *view.Config) bool {
	return slices.Equal(a.Voters, b.Voters) && slices.Equal(a.Outgoing, b.Outgoing)
}

// quorum says whom a configuration counts: "2 of n1 n2 n3".
func quorum(c *view.Config) *say.Text {
	half := func(voters []view.NodeID) *say.Text {
		return say.New("%d of %s", view.Quorum(len(voters)), say.Join(voters, " "))
	}
	if c.Joint() {
		return say.New("%s and %s", half(c.Outgoing), half(c.Voters))
	}
	return half(c.Voters)
}

// isAlike reports whether one sentence is true of two switches.
func (sw configSwitch) isAlike(other configSwitch) bool {
	if sw.change == nil || other.change == nil || sw.leaves() || other.leaves() {
		return false
	}
	return sw.change.Index == other.change.Index && isSameConfig(sw.now.Config, other.now.Config) && sw.keepsVoters() == other.keepsVoters()
}

func (sw configSwitch) leaves() bool { return sw.now.Removed && sw.change != nil }

func (sw configSwitch) keepsVoters() bool { return hasSameVoters(sw.was.Config, sw.now.Config) }

// tell returns the sentence about some nodes that have all made this switch.
func (sw configSwitch) tell(ids []view.NodeID) *say.Text {
	c := sw.now.Config
	if sw.change == nil {
		return say.New("%v has the members of a snapshot, and counts %s.", sw.now.ID, quorum(c))
	}
	at, who := notate.Position(sw.change.Term, sw.change.Index), say.Join(ids, " ")
	switch {
	case sw.leaves():
		return say.New("%v has applied entry %s, which removes it.", sw.now.ID, at)
	case sw.keepsVoters():
		return say.New("%s applied entry %s; the quorum is still %s.", who, at, quorum(c))
	case c.Joint():
		return say.New("%s applied entry %s; the quorum there is joint: %s.", who, at, quorum(c))
	}
	return say.New("%s applied entry %s; the quorum there is now %s.", who, at, quorum(c))
}

// tellSwitches tells of the last switch of each node, and whether the change has reached all members. after is the cluster
// after these switches.
func tellSwitches(all []configSwitch, after *view.View) (sentences []*say.Text) {
	var last []configSwitch
	for i, sw := range all {
		if !slices.ContainsFunc(all[i+1:], func(later configSwitch) bool { return later.now.ID == sw.now.ID }) {
			last = append(last, sw)
		}
	}
	for rest := slices.Clone(last); len(rest) > 0; {
		first := rest[0]
		ids := []view.NodeID{first.now.ID}
		rest = slices.DeleteFunc(rest[1:], func(sw configSwitch) bool {
			if first.isAlike(sw) {
				ids = append(ids, sw.now.ID)
			}
			return first.isAlike(sw)
		})
		slices.Sort(ids)
		sentences = append(sentences, first.tell(ids))
	}
	if len(last) > 0 && isUsedByAll(last[len(last)-1].now.Config, after) {
		sentences = append(sentences, say.New("All members have switched."))
	}
	return sentences
}

// isUsedByAll reports whether a configuration is final, and each of its members runs with it.
func isUsedByAll(c *view.Config, v *view.View) bool {
	usesOther := func(id view.NodeID) bool { return !hasKnownConfig(v.Node(id)) || !isSameConfig(v.Node(id).Config, c) }
	return !c.Joint() && !slices.ContainsFunc(slices.Concat(c.Voters, c.Learners), usesOther)
}

// committedChange tells by which quorum a leader has committed the change of its switch. It returns nil for other nodes.
func (sw configSwitch) committedChange() *say.Text {
	if sw.change == nil || sw.was.Config.Joint() || !HasQuorumFor(sw.was, sw.change) {
		return nil
	}
	return SayCommitOfChange(sw.was, sw.change)
}

// HasQuorumFor reports whether a leader has a quorum for an entry of its own term, in the configuration that it uses.
func HasQuorumFor(l *view.Node, e *raftpb.Entry) bool {
	if !hasKnownConfig(l) {
		return false
	}
	acknowledged := func(id view.NodeID) bool { return l.ProgressOf(id).Match >= e.Index }
	return l.Role == view.Leader && e.Term == l.Term && len(l.Config.Voters) > 0 && l.Config.Majority(acknowledged)
}

// SayCommitOfChange tells by which quorum a leader has committed a membership change. It needs HasQuorumFor.
func SayCommitOfChange(l *view.Node, e *raftpb.Entry) *say.Text {
	return say.New("%v has committed %s with the old quorum: %s.", l.ID, notation.Writer{}.SayEntry(e, maxChangeColumns), quorum(l.Config))
}

// FindAutoLeave returns the entry with which raft itself has proposed in a step to leave a joint configuration, nil for none.
func FindAutoLeave(before *view.View, s *view.Step) *raftpb.Entry {
	was, n := before.Node(s.Node), s.View.Node(s.Node)
	isRequest := s.Kind == view.KindMember || s.Message != nil && s.Message.Type == raftpb.MsgProp
	if isRequest || !hasKnownConfig(was) || !hasKnownConfig(n) {
		return nil
	}
	if was.Role != view.Leader || n.Role != view.Leader || !n.Config.AutoLeave {
		return nil
	}
	if index := n.Log.NextConfChange(was.Log.Last() + 1); index > 0 {
		return n.Log.Entry(index)
	}
	return nil
}

// SayAutoLeave returns the sentence for a result of FindAutoLeave.
func SayAutoLeave(id view.NodeID, e *raftpb.Entry) *say.Text {
	return say.New("raft itself has appended %s on %v.", notation.Writer{}.SayEntry(e, maxChangeColumns), id)
}
