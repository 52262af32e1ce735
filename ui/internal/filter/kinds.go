package filter

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// kinds is a set of event kinds and message types. The zero value matches all events.
type kinds struct {
	events   [1 << 8]bool // by view.EventKind
	types    []raftpb.MessageType
	notEmpty bool
}

// add adds the event kinds, groups and message types with that name. If there are none, it adds
// those with a word that begins with name: "elect" adds the group election. It ignores case, and
// returns false if it has added nothing.
func (k *kinds) add(name string) bool {
	name = strings.ToLower(name)
	return k.addNamed(func(n string) bool { return n == name }) || k.addNamed(func(n string) bool {
		return strings.HasPrefix(n, name) || strings.Contains(n, "-"+name) || strings.HasPrefix(n, "msg"+name)
	})
}

// addNamed adds all kinds whose names match. It calls match with names in lower case, and returns
// false if none matches.
func (k *kinds) addNamed(match func(name string) bool) (added bool) {
	for e := range view.NumEventKinds() {
		if kind := view.EventKind(e); match(kind.String()) || slices.ContainsFunc(kind.Groups(), match) {
			k.events[e], added = true, true
		}
	}
	for _, t := range sentTypes {
		if match(strings.ToLower(t.String())) {
			k.types, added = append(k.types, t), true
		}
	}
	k.notEmpty = k.notEmpty || added
	return added
}

// groups returns the names of groups of event kinds, like "crash" and "election".
func groups() []string {
	var names []string
	for e := range view.NumEventKinds() {
		names = append(names, view.EventKind(e).Groups()...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// KindNames returns all values that the term "kind:" can have: first the groups, then the event
// kinds, then the message types.
func KindNames() []string {
	names := groups()
	for e := range view.NumEventKinds() {
		if n := view.EventKind(e).String(); !slices.Contains(names, n) {
			names = append(names, n)
		}
	}
	for _, t := range sentTypes {
		names = append(names, t.String())
	}
	return names
}

// KindName returns a value for the term "kind:" that finds events like e. It is the type of the
// event's message. For an event without a message, it is the name of the event's kind.
func KindName(e *view.Event) string {
	if m := e.Message(); m != nil {
		return m.Type.String()
	}
	return e.Kind.String()
}

// sentTypes are the types of messages that nodes send to each other.
var sentTypes = []raftpb.MessageType{
	raftpb.MsgApp, raftpb.MsgAppResp, raftpb.MsgHeartbeat, raftpb.MsgHeartbeatResp, raftpb.MsgVote, raftpb.MsgVoteResp,
	raftpb.MsgPreVote, raftpb.MsgPreVoteResp, raftpb.MsgSnap, raftpb.MsgProp, raftpb.MsgReadIndex, raftpb.MsgReadIndexResp,
	raftpb.MsgTimeoutNow, raftpb.MsgTransferLeader,
}
