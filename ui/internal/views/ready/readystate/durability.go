package readystate

import (
	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Durability says how durable data is.
type Durability uint8

// The levels of durability.
const (
	inProcess Durability = iota // lost when the process ends
	WithOS                      // written, but not fsynced: lost when the machine loses power
	OnDisk                      // fsynced
)

// Durability returns how durable the HardState, the Entries or the Snapshot of the Ready is now.
func (v *Shown) DurabilityOf(part view.ReadyPart) Durability {
	switch {
	case v.RemainsIn(part, v.Owner.Remains(true)):
		return OnDisk
	case v.RemainsIn(part, v.Owner.Remains(false)):
		return WithOS
	}
	return inProcess
}

// RemainsIn reports whether a crash leaves a part of the Ready. An empty part counts as left.
func (v *Shown) RemainsIn(part view.ReadyPart, r *view.Remains) bool {
	switch hs, es := v.Value.Hard, v.Value.Entries; part {
	case view.PartHardState:
		return raft.IsEmptyHardState(hs) || r.Term == hs.Term && uint64(r.Vote) == hs.Vote && r.Commit >= hs.Commit
	case view.PartEntries:
		return len(es) == 0 || r.Has(es[len(es)-1].Term, es[len(es)-1].Index)
	}
	return v.Value.Snapshot == nil || r.Snapshot >= v.Value.Snapshot.Index
}

// keepsTermAndVote reports whether a node that is down has the term and the vote of the Ready on its disk.
func (v *Shown) keepsTermAndVote() bool {
	return v.Owner.Term == v.Value.Hard.Term && uint64(v.Owner.Vote) == v.Value.Hard.Vote
}

// SayDurability says where the HardState, the Entries or the Snapshot is after the stage that saves it, or after the node
// went down. safe is set if it is on disk.
func (v *Shown) SayDurability(part view.ReadyPart) (words say.Word, safe bool) {
	switch l := v.DurabilityOf(part); {
	case v.Owner.Down() && l == inProcess && part == view.PartHardState && v.keepsTermAndVote():
		return say.Word("commit index is lost"), false
	case v.Owner.Down() && part == view.PartSnapshot && v.Owner.Remains(false).Ignores(v.Value.Snapshot.Index):
		return say.Word("on disk, but unused"), false
	case v.Owner.Down() && part != view.PartHardState && v.Owner.Remains(false).Damaged: // they can have the part
		return say.Word("files are damaged"), false
	case v.Owner.Down() && l == inProcess:
		return say.Word("this write is lost"), false
	case v.Owner.Down():
		return say.Word("still on disk"), true
	case l == OnDisk:
		return say.Word("on disk"), true
	case l == WithOS:
		return say.Word("in the OS cache"), false
	case part == view.PartSnapshot: // a restart ignores it until the WAL has a commit index that covers it
		return say.Word("not valid yet"), false
	}
	return say.Word("in the buffer"), false
}

// SentTooEarly reports whether the node has sent the messages before it wrote the data that it
// must fsync first. A crash would lose this data.
func (v *Shown) SentTooEarly() bool {
	if v.InLanes() {
		return len(v.Value.PeerResponses()) > 0 && v.StateOf(view.SendResponses) == Done && v.Value.MustSync && v.StateOf(view.SaveWAL) != Done
	}
	return v.StateOf(view.Send) == Done && v.Value.MustSync && (v.DurabilityOf(view.PartHardState) == inProcess || v.DurabilityOf(view.PartEntries) == inProcess)
}
