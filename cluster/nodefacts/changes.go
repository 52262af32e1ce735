package nodefacts

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// NextChange returns the index of the first change of the configuration that a node has not applied, 0 if there is none up
// to the index last.
func NextChange(n *view.Node, last uint64) uint64 {
	return n.Log.ConfChangeIn(n.Applied+1, last)
}

// ConfigAfter returns the configuration of a node after it has applied its log up to an index.
func ConfigAfter(n *view.Node, last uint64) *view.Config {
	later := *n
	for index := NextChange(&later, last); index != 0; index = NextChange(&later, last) {
		later.Config, later.Applied = ConfigAfterEntry(later.Config, n.Log.Entry(index)), index
	}
	return later.Config
}

// LastTaken returns the last index that was in the Entries of a Ready whose stage publish is over. A node that applies
// Entries instead of CommittedEntries never applies the entries up to there again.
func LastTaken(n *view.Node) uint64 {
	if slices.Contains(n.StagesLeft(), view.Publish) && len(n.Ready.Entries) > 0 {
		return n.Ready.Entries[0].Index - 1
	}
	return n.Saved()
}

// ConfigAfterEntry returns a configuration after the change in an entry. Like a node, it skips a change that is not possible.
func ConfigAfterEntry(c *view.Config, e *raftpb.Entry) *view.Config {
	cc, err := view.DecodeConfChange(e)
	if err != nil {
		return c
	}
	next, err := Reconfigure(c, cc)
	if err != nil {
		return c
	}
	return next
}

// maxContent is the maximum width of an entry in an answer, in columns.
const maxContent = 40

// SayEntryAt returns the entry at an index of a node's log: "2/7 put x=1".
func SayEntryAt(n *view.Node, index uint64) say.Sayer {
	e := n.Log.Entry(index)
	if e == nil {
		return say.New("entry %d, compacted", index)
	}
	return say.Cut(view.SayEntry(e), maxContent)
}

// CanApply reports whether the change in an entry is possible in a configuration. A node skips one that is not.
func CanApply(c *view.Config, e *raftpb.Entry) bool { return ConfigAfterEntry(c, e) != c }

// Removes reports whether an entry is a change that removes a node.
func Removes(e *raftpb.Entry, id view.NodeID) bool {
	cc, err := view.DecodeConfChange(e)
	return err == nil && slices.ContainsFunc(cc.AsV2().Changes, func(c raftpb.ConfChangeSingle) bool {
		return c.Type == raftpb.ConfChangeRemoveNode && c.NodeID == uint64(id)
	})
}
