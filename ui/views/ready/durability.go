package ready

import (
	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// level says how durable data is.
type level uint8

const (
	inMemory level = iota // lost when the process ends
	inBuffer              // in the WAL's own buffer: lost when the process ends
	withOS                // written, but not fsynced: lost when the machine loses power
	onDisk                // fsynced
)

var levels = [...]say.Word{inMemory: "in memory", inBuffer: "in the buffer", withOS: "in the OS cache", onDisk: "on disk"}

// level returns how durable the data of a stage is now.
func (v *readyView) level(s view.Stage) level {
	d := v.node.Disk
	switch {
	case v.partState("", s) != done:
		return inMemory
	case v.synced(s):
		return onDisk
	case d.BufferedBytes > 0:
		return inBuffer
	case d.UnsyncedBytes > 0:
		return withOS
	}
	return onDisk
}

// synced reports whether a stage wrote data and fsynced all of it.
func (v *readyView) synced(s view.Stage) bool {
	if v.ran[s] == nil {
		return false
	}
	synced := false
	for _, e := range v.ran[s].Events {
		if e.Kind == view.SavedWAL || e.Kind == view.SavedSnapshot {
			if !e.Synced {
				return false
			}
			synced = true
		}
	}
	return synced
}

// hardLevel returns how durable the Ready's HardState is.
func (v *readyView) hardLevel() level {
	if v.breaks(rule.ForgetHardState) || v.leftOut("HardState", view.SaveWAL) {
		return inMemory
	}
	return v.level(view.SaveWAL)
}

// snapshotLevel returns how durable the Ready's Snapshot is: its file and the WAL's record.
func (v *readyView) snapshotLevel() level {
	if v.breaks(rule.SnapshotRecordBeforeFile) { // the stage apply-snapshot writes the file
		return min(v.level(view.SaveSnapshot), v.level(view.ApplySnapshot))
	}
	return v.level(view.SaveSnapshot)
}

// durability says whether one field of the Ready is saved, applied or sent.
type durability struct {
	field string
	// saved is set for a field that belongs on disk. level is only valid for such a field.
	saved bool
	level level
	// words describe the state: "in the buffer". For other fields they describe the state after the stage.
	words string
}

// durabilities returns the durability of each field that is saved, applied or sent. It leaves
// out empty fields.
func (v *readyView) durabilities() []durability {
	var all []durability
	// survived is only used if the node went down. It is set if the field was on disk.
	saved := func(field string, l level, survived bool) {
		word := levels[l]
		if v.memoryLost() {
			l, word = inMemory, say.Word("lost")
			if survived {
				l, word = onDisk, say.Word("still on disk")
			}
		}
		all = append(all, durability{field, true, l, v.Say(word)})
	}
	if hs := v.rd.Hard; !raft.IsEmptyHardState(hs) {
		saved("HardState", v.hardLevel(), v.node.Term == hs.Term && uint64(v.node.Vote) == hs.Vote && v.node.Commit == hs.Commit)
	}
	if es := v.rd.Entries; len(es) > 0 {
		last, l := es[len(es)-1], v.level(view.SaveWAL)
		if v.leftOut("Entries", view.SaveWAL) {
			l = inMemory
		}
		saved("Entries", l, v.node.Log.Term(last.Index) == last.Term)
	}
	if s := v.rd.Snapshot; s != nil {
		saved("Snapshot", v.snapshotLevel(), v.node.Disk.Snapshot >= s.Index)
	}
	if len(v.publishes()) > 0 {
		words := v.T("applied, only in memory")
		if v.memoryLost() {
			words = v.T("lost with the memory")
		}
		all = append(all, durability{field: "CommittedEntries", words: words})
	}
	if len(v.rd.Messages) > 0 {
		all = append(all, durability{field: "Messages", words: v.T("sent")})
	}
	return all
}

// memoryLost reports whether the node went down during or after the Ready.
func (v *readyView) memoryLost() bool { return v.stoppedAt() != view.NoStage || v.node.Down() }

// sentTooEarly reports whether the node has sent the messages before it wrote the data that it
// must fsync first. A crash would lose this data.
func (v *readyView) sentTooEarly() bool {
	if v.state(view.Send) != done || !v.rd.MustSync {
		return false
	}
	return v.level(view.SaveWAL) < withOS || !raft.IsEmptyHardState(v.rd.Hard) && v.hardLevel() < withOS
}
