package loopcheck

import (
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// caveats are the mistakes that raft's own documentation or raftexample suggests. They were compared with the README and
// doc.go of raft 3.5 and 3.7, and with the history of raftexample.
var caveats = []struct {
	obligation rule.Obligation
	// applies reports whether the text is about a breach in this Ready.
	applies func(*view.Ready) bool
	text    string
}{
	{rule.SaveInOrder, hasSnapshot, `Step 1 of raft's README gives an unsafe order: "Entries first, then HardState and Snapshot". ` +
		"It is safe only if they are one atomic write. raftexample has the same fault up to etcd 3.5, and saves the snapshot first since 3.6. " +
		"It survives the crash if only the commit index is new, because it lacks the lab's fsync after a snapshot."},
	{rule.SnapshotFirst, hasSnapshot, "Step 1 of raft's README puts the entries before the snapshot. That order is unsafe for MemoryStorage too, " +
		"because the entries follow the snapshot. raftexample applies the snapshot first."},
	{rule.SaveBeforeSend, hasEntries, "Step 2 of raft's README and of doc.go allows sending while the entries of the same Ready are saved. " +
		"That is not safe for an acknowledgement, nor for the only voter in raft 3.5."},
	{rule.SaveBeforeApply, hasEntries, "raft's README and doc.go allow applying in parallel with saving. That is not safe for the only voter in raft 3.5, " +
		"and etcd had this bug (issue 14370)."},
	{rule.SnapshotApplied, hasCommitted, "raftexample had such a fault up to etcd 3.4: it took the snapshot before the store had applied the entries."},
}

func hasSnapshot(rd *view.Ready) bool  { return rd.Snapshot != nil }
func hasEntries(rd *view.Ready) bool   { return len(rd.Entries) > 0 }
func hasCommitted(rd *view.Ready) bool { return len(rd.CommittedEntries) > 0 }

// Caveat says where raft's documentation or raftexample has the order of the breach, "" if they do not.
func (f *Failure) Caveat() string {
	for _, c := range caveats {
		if f.Ready != nil && f.Breach.Obligation == c.obligation && c.applies(f.Ready) {
			return c.text
		}
	}
	return ""
}
