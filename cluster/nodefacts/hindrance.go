package nodefacts

import (
	"cmp"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Hindrance returns the present fact that keeps a leader from taking or committing a new entry, or that its log has its own
// removal. It returns nil for none, which is no promise that the next entry is committed.
func Hindrance(v *view.View, l *view.Node) *say.Text {
	switch quorum := LeaderQuorum(v, l); {
	case l.StalledTicks > 0:
		return l.SayStall(view.RaftLane)
	case Halt(l) != nil:
		return Halt(l)
	case l.Removed:
		return OwnRemoval(l)
	case len(l.Config.Voters) == 0: // a recording does not have the configuration
		return say.New("%v leads, but its voters are not known", l.ID)
	case quorum.Lost():
		return say.New("%v leads, but reaches %s (%s)", l.ID, quorum.SayReached(), v.Exchange(l.ID, quorum.Missing()[0]).Text())
	case l.Transferee != 0:
		return say.New("%v refuses proposals while it transfers its leadership to %v", l.ID, l.Transferee)
	case Unsaved(v, l).Exists():
		return say.New("%v leads, but no quorum can save new entries: %s", l.ID, Unsaved(v, l).Text())
	case !l.Config.Has(l.ID):
		return say.New("%v is not a member any more, and still leads; it drops all proposals", l.ID)
	}
	return cmp.Or(NoRoom(v, l), uncountedVoter(v, l), OwnRemoval(l))
}

// NoRoom says why MaxUncommittedEntriesSize leaves a leader no room for a put, nil if it has room.
func NoRoom(v *view.View, l *view.Node) *say.Text {
	switch lane := RefusesPutsInStall(v, l); {
	case lane != view.NoLane:
		return say.New("%v refuses puts, because its unapplied entries fill MaxUncommittedEntriesSize: %s", l.ID, l.SayStall(lane))
	case !Advances(l) && HasNoRoomAfter(v, l, LastAdvanced(l)):
		return say.New("%v refuses puts: it does not call Advance, so its entries fill MaxUncommittedEntriesSize", l.ID)
	case UncommittedIsFull(v, l):
		return say.New("%v refuses puts, because its uncommitted entries fill MaxUncommittedEntriesSize", l.ID)
	}
	return nil
}

// OwnRemoval says that a leader has applied its own removal, or has it in its log. It returns nil otherwise.
func OwnRemoval(l *view.Node) *say.Text {
	if l.Removed {
		return say.New("%v has applied its own removal, and still leads", l.ID)
	}
	if index := RemovalUpTo(l, l.Log.Last()); index != 0 {
		return say.New("%v is being removed by %s", l.ID, SayEntryAt(l, index))
	}
	return nil
}

// RemovalUpTo returns the index of a change that a node has not applied and that removes it, 0 if there is none up to the
// index last.
func RemovalUpTo(n *view.Node, last uint64) uint64 {
	if NextChange(n, last) == 0 {
		return 0
	}
	later := *n
	for change := NextChange(&later, last); change != 0; change = NextChange(&later, last) {
		wasMember := later.Config.Has(n.ID)
		later.Config, later.Applied = ConfigAfterEntry(later.Config, n.Log.Entry(change)), change
		if wasMember && !later.Config.Has(n.ID) {
			return change
		}
	}
	return 0
}

// uncountedVoter names a voter that answers a leader but acknowledges no entry, if the others are no quorum. It returns nil
// otherwise.
func uncountedVoter(v *view.View, l *view.Node) *say.Text {
	whyUncounted := func(id view.NodeID) *say.Text {
		switch n := v.Node(id); {
		case id == l.ID && !CountsItself(l):
			return say.New("%v does not call Advance, so raft 3.7 does not count it in its own quorum", l.ID)
		case Halt(n) != nil:
			return Halt(n)
		case !NeverCatchesUp(v, l, n):
			return nil
		case l.ProgressOf(id).State == view.StateSnapshot:
			return say.New("%v sends %v no entries, because it still waits for the report about its snapshot", l.ID, id)
		}
		return say.New("%v needs %v for a quorum, but cannot repair its log", l.ID, id)
	}
	answers := func(id view.NodeID) bool { return !v.Promise(l.ID, id).Exists() }
	counts := func(id view.NodeID) bool { return answers(id) && whyUncounted(id) == nil }
	if l.Config.Majority(counts) {
		return nil
	}
	for _, id := range QuorumOf(l.Config, counts).Missing() {
		if answers(id) {
			return whyUncounted(id)
		}
	}
	return nil
}
