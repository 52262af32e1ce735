package disk

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
)

// Program is what only the Listing of Watched files has.
type Program struct {
	// isUp is set while a process runs, and hasSnapshotter once one has used a Snapshotter.
	isUp, hasSnapshotter bool
	// loadAt is the user's line that has called Snapshotter.Load in a start, "" for none.
	loadAt string
	label  func(*raftpb.Entry)
}

// Reading is the result of one of etcd's functions. Without a Function, it is a warning.
type Reading struct {
	Function string
	Result   *say.Text
}

// Readings says what etcd's functions return for the files of a program. It does not claim that the program calls them.
func (l *Listing) Readings() []Reading {
	p, left := l.Program, &l.Killed
	switch {
	case len(l.Segments) == 0:
		return []Reading{{Result: say.New("no process of this node has opened a WAL")}}
	case left.Err != nil:
		return []Reading{{Result: say.OfError(left.Err)}}
	}
	snapshot := Reading{"LoadNewestAvailable", saySnapshot(left.Snapshot)}
	if !p.hasSnapshotter && left.Snapshot.Index > 0 {
		snapshot.Function = "ValidSnapshotEntries"
		snapshot.Result = say.New("%s at its end; the program's own snapshot files are unknown", snapshot.Result)
	}
	entries := say.New("no log entries")
	if left.Last.Index > 0 {
		entries = say.New("entries %v to %v", left.First, left.Last)
	}
	all := []Reading{snapshot, {"ReadAll", say.New("%s; %s", describeHardState(left.Hard), entries)}}
	if newest := l.newestIntact(); p.loadAt != "" {
		all = append(all, Reading{"Load", say.New("%s, for %s", saySnapshot(newest), p.loadAt)})
		if newest != left.Snapshot {
			all = append(all, Reading{Result: say.New("%s gets %s, but the WAL is read after index %d", p.loadAt, saySnapshot(newest), left.Snapshot.Index)})
		}
	}
	return append(all, say.Each(l.warnings(), func(text *say.Text) Reading { return Reading{Result: text} })...)
}

// warnings returns the sentences about the end of a WAL that can be read.
func (l *Listing) warnings() (all []*say.Text) {
	if torn := l.Killed.Torn; torn > 0 {
		all = append(all, say.New("a torn record of %d bytes follows; after wal.Open, ReadAll fails until wal.Repair", torn))
	}
	switch last := &l.Records[len(l.Records)-1]; last.Where {
	case NeverWritten:
		all = append(all, say.New("%s was only buffered, and never written", last.Text))
	case Buffered:
		all = append(all, say.New("%s is only in the WAL's buffer", last.Text))
	}
	return all
}

// newestIntact returns the snapshot that Snapshotter.Load returns, zero for none. That function goes by the names.
func (l *Listing) newestIntact() raftlog.Position {
	var newest SnapshotFile
	for _, s := range l.Snapshots {
		if s.damage == nil && s.Index > 0 && s.Name > newest.Name {
			newest = s
		}
	}
	return raftlog.At(newest.Term, newest.Index)
}

func saySnapshot(p raftlog.Position) *say.Text {
	if p.Index == 0 {
		return say.New("no snapshot")
	}
	return say.New("snapshot %v", p)
}
