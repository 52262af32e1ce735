package disk

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/view"
)

// outline follows the entries that are written to a WAL. With it, each step knows what a crash would leave, and no file
// must be read. walContent.restart gives the same answer from the files.
type outline struct {
	// written has the entries after the snapshot in the order of the WAL. It keeps the overwritten ones, because a restart
	// reads them again once a snapshot covers the entry that has replaced them: see stale.
	written []run
	// snapshot is the one that a restart loads. The other fields describe the log that it reads after this snapshot.
	snapshot raftlog.Position
	// last is the index of the last entry, or of the snapshot.
	last uint64
	// terms shares its array with older Remains, so its elements never change.
	terms []view.TermStart
	// hasGap is set if entries are missing.
	hasGap bool
	// keepsStale is set for the WAL of a user's program, because etcd's ReadAll returns such entries.
	keepsStale bool
}

// run is a sequence of entries that have the same term.
type run struct{ term, first, last uint64 }

// outlineOf returns the outline of a WAL that has these records.
func outlineOf(records []Record) (o outline) {
	for i := range records {
		if r := &records[i]; r.Kind == KindEntry {
			o.add(raftlog.At(r.Term, r.Index))
		}
	}
	return o
}

// addAll notes entries that were written.
func (o *outline) addAll(entries []raftpb.Entry) {
	for i := range entries {
		o.add(raftlog.At(entries[i].Term, entries[i].Index))
	}
}

func (o *outline) add(entry raftlog.Position) {
	r := run{entry.Term, entry.Index, entry.Index}
	o.read(r)
	if n := len(o.written); n > 0 && o.written[n-1].term == r.term && o.written[n-1].last+1 == r.first {
		o.written[n-1].last = r.last
	} else {
		o.written = append(o.written, r)
	}
}

// read puts entries into the log. They replace the entries with the same or a higher index.
func (o *outline) read(r run) {
	first := max(r.first, o.snapshot.Index+1)
	if first > r.last {
		return
	}
	o.hasGap = o.hasGap || first > o.last+1
	for len(o.terms) > 0 && o.terms[len(o.terms)-1].Index >= first {
		o.terms = slices.Clip(o.terms[:len(o.terms)-1])
	}
	if len(o.terms) == 0 || o.terms[len(o.terms)-1].Term != r.term {
		o.terms = append(o.terms, view.TermStart{Term: r.term, Index: first})
	}
	o.last = r.last
}

// readAfter reads the log again, after a newer snapshot.
func (o *outline) readAfter(snapshot raftlog.Position) {
	written := slices.DeleteFunc(o.written, func(r run) bool { return r.last <= snapshot.Index })
	*o = outline{written: written, snapshot: snapshot, last: snapshot.Index, keepsStale: o.keepsStale}
	for _, r := range written {
		o.read(r)
	}
}

// remains returns what a restart reads if the files have a HardState and a snapshot. files has all snapshot files.
func (o *outline) remains(hs raftpb.HardState, snapshot raftlog.Position, files []raftlog.Position) *view.Remains {
	if snapshot != o.snapshot {
		o.readAfter(snapshot)
	}
	r := &view.Remains{
		Term: hs.Term, Vote: view.NodeID(hs.Vote), Commit: hs.Commit,
		Snapshot: snapshot.Index, Last: snapshot.Index, Damaged: o.hasGap,
	}
	if len(o.terms) > 0 && (o.keepsStale || !stale(o.terms[0].Term, snapshot.Term)) {
		r.Last, r.Terms = o.last, slices.Clip(o.terms)
	}
	for _, file := range files {
		if file.Index > hs.Commit {
			r.Unused = append(r.Unused, file.Index)
		}
	}
	return r
}

// updateRemains notes what a crash leaves, after the WAL has flushed its buffer or a snapshot file was written. hs is the
// last HardState outside of the buffer.
func (f *Files) updateRemains(hs raftpb.HardState) {
	loaded, missing := f.snapshots.newestValid(hs.Commit)
	killed := f.outline.remains(hs, loaded, f.snapshots.files)
	if missing.Index > loaded.Index && (killed.Last < hs.Commit || !killed.Has(missing.Term, missing.Index)) {
		killed.Damaged = true // the log cannot replace the snapshot
	}
	f.holds.Killed = killed
	if f.tail.bytes == 0 {
		f.holds.PowerLost = killed
	} else {
		f.tail.remains = f.holds.PowerLost
	}
}

// newestValid returns the newest snapshot that has a record and a file, and the newest one that has only a record. It
// ignores those after the commit index. A zero Position stands for none.
func (s *snapshots) newestValid(commit uint64) (withFile, withoutFile raftlog.Position) {
	for _, p := range s.files {
		if p.Index <= commit && p.Index > withFile.Index && s.hasRecord(p) {
			withFile = p
		}
	}
	for _, p := range s.fileless {
		if p.Index <= commit && p.Index > withoutFile.Index {
			withoutFile = p
		}
	}
	return withFile, withoutFile
}
