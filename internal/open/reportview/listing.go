package reportview

import (
	"path/filepath"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/disk"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// Listing returns the records of a member for the disk view, nil if its data directory was not opened.
func (r files) Listing(id view.NodeID) *disk.Listing {
	if m := r.Evidence.Member(id); m != nil && m.Data != nil {
		return listing(r.Evidence, m.Data)
	}
	return nil
}

// maxListed is the maximum number of records in the disk view. If there are more, it shows the newest ones, because
// more records would take seconds.
const maxListed = 50_000

// listing returns the newest records of a data directory as the disk view shows them.
func listing(e *evidence.Evidence, d *evidence.Data) *disk.Listing {
	l := &disk.Listing{}
	for i := max(len(d.Records)-maxListed, 0); i < len(d.Records); i++ {
		r := &d.Records[i]
		file := e.Files[r.File]
		if name := filepath.Base(file.Path); len(l.Segments) == 0 || l.Segments[len(l.Segments)-1].Name != name {
			l.Segments = append(l.Segments, disk.Segment{Name: name, Bytes: int(file.Bytes), Used: int(file.Bytes), First: len(l.Records)})
		}
		for k := range r.Entries {
			entry := &r.Entries[k]
			l.Records = append(l.Records, disk.Record{Kind: disk.KindEntry, Term: entry.Term, Index: entry.Index, Text: say.New("%s", view.SayEntry(entry)), Bytes: entry.Size()})
		}
		if !raft.IsEmptyHardState(r.Hard) {
			vote := any("-")
			if r.Hard.Vote != 0 {
				vote = view.NodeID(r.Hard.Vote)
			}
			l.Records = append(l.Records, disk.Record{Kind: disk.KindHardState, Hard: r.Hard, Text: say.New("term %d, vote %s, commit %d", r.Hard.Term, vote, r.Hard.Commit), Bytes: r.Hard.Size()})
		}
		if r.SnapshotIndex > 0 {
			l.Records = append(l.Records, disk.Record{Kind: disk.KindSnapshot, Term: r.SnapshotTerm, Index: r.SnapshotIndex, Text: say.New("%v", raftlog.Position{Term: r.SnapshotTerm, Index: r.SnapshotIndex})})
		}
	}
	markUsed(l.Records, d.Log)
	return l
}

// markUsed marks the records that a restart would use: the last HardState, and the last entry for each index.
func markUsed(records []disk.Record, log *view.Log) {
	hard, next := true, log.Last()
	for i := len(records) - 1; i >= 0; i-- {
		switch r := &records[i]; {
		case r.Kind == disk.KindHardState:
			r.Used, hard = hard, false
		case r.Kind == disk.KindEntry && r.Index == next && next >= log.First():
			r.Used = true
			next--
		}
	}
}
