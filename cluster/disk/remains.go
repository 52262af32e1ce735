package disk

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// outline follows the entries that are written to a WAL. With it, each step knows what a crash would leave, and no file
// must be read. walContent.restart gives the same answer from the files.
type outline struct {
	// last is the index of the last entry, or of the snapshot from which the node has started.
	last uint64
	// terms shares its array with older Remains, so its elements never change.
	terms []view.TermStart
	// afterGap is the index of the last entry that did not follow the entry before it, 0 for none.
	afterGap uint64
}

// outlineOf returns the outline of the files that r was recovered from.
func outlineOf(r *Recovered) outline {
	o := outline{last: r.Snapshot.Metadata.Index}
	o.add(r.Entries)
	return o
}

// add notes entries that were written. They replace the entries with the same or a higher index.
func (o *outline) add(entries []raftpb.Entry) {
	if len(entries) == 0 {
		return
	}
	first := entries[0].Index
	if first > o.last+1 {
		o.afterGap = first
	}
	for len(o.terms) > 0 && o.terms[len(o.terms)-1].Index >= first {
		o.terms = slices.Clip(o.terms[:len(o.terms)-1])
	}
	for i := range entries {
		if e := &entries[i]; len(o.terms) == 0 || o.terms[len(o.terms)-1].Term != e.Term {
			o.terms = append(o.terms, view.TermStart{Term: e.Term, Index: e.Index})
		}
	}
	o.last = entries[len(entries)-1].Index
}

// remains returns what a restart reads if the files have a HardState, and a snapshot at an index. It forgets the terms
// that end in the snapshot.
func (o *outline) remains(hs raftpb.HardState, snapshot uint64) *view.Remains {
	for len(o.terms) > 1 && o.terms[1].Index <= snapshot+1 {
		o.terms = o.terms[1:]
	}
	return &view.Remains{
		Term: hs.Term, Vote: view.NodeID(hs.Vote), Commit: hs.Commit,
		Snapshot: snapshot, Last: max(o.last, snapshot), Terms: slices.Clip(o.terms), Damaged: o.afterGap > snapshot+1,
	}
}

// updateRemains notes what a crash leaves, after the WAL has flushed its buffer or a snapshot file was written. hs is the
// last HardState outside of the buffer.
func (f *Files) updateRemains(hs raftpb.HardState) {
	loaded, missing := f.snapshots.newestValid(hs.Commit)
	killed := f.outline.remains(hs, loaded.Index)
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
func (s *snapshots) newestValid(commit uint64) (withFile, withoutFile Position) {
	for _, p := range s.files {
		if p.Index <= commit && p.Index > withFile.Index && s.recorded[p] {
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
