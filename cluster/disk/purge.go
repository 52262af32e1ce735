package disk

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"raftviz/cluster/raftlog"
)

// keptSnapshots is the number of snapshots that stay. It is the same as in etcd's server. raftexample never
// removes files.
const keptSnapshots = 5

// snapshots are the snapshots of a node whose files are open.
type snapshots struct {
	// files has the positions of the snapshot files.
	files []raftlog.Position
	// recorded has the snapshots with a record in the WAL, each with the path of the segment that has its first record.
	recorded map[raftlog.Position]string
	// fileless has the snapshots whose record was written, and whose file is still missing.
	fileless []raftlog.Position
	// walBegins is the index at which the oldest segment of the WAL began when it was opened. The record of a snapshot
	// below it can be purged.
	walBegins uint64
}

// findSnapshots returns the snapshots of a node from its folder of snapshots and the records of its WAL.
func findSnapshots(m medium, walDir, snapDir string, records []Record) (snapshots, error) {
	s := snapshots{recorded: map[raftlog.Position]string{}}
	segments, err := m.list(walDir, ".wal")
	if err != nil {
		return s, err
	}
	if len(segments) > 0 { // with another name, no record counts as purged
		s.walBegins = firstIndex(segments[0])
	}
	paths, err := m.list(snapDir, ".snap")
	for _, path := range paths {
		if p, ok := parseSnapshotName(filepath.Base(path)); ok {
			s.files = append(s.files, p)
		}
	}
	segment := ""
	for i := range records {
		switch r := &records[i]; {
		case r.Kind == kinds[CRCType] && len(segments) > 0: // each segment begins with one
			segment, segments = segments[0], segments[1:]
		case r.Kind == KindSnapshot:
			s.addRecord(raftlog.At(r.Term, r.Index), segment)
		}
	}
	return s, err
}

// firstIndex returns the index in the name of a segment, 0 for none.
func firstIndex(segment string) (index uint64) {
	_, _ = fmt.Sscanf(filepath.Base(segment), "%016x-%016x.wal", new(uint64), &index)
	return index
}

func snapshotName(p raftlog.Position) string { return fmt.Sprintf("%016x-%016x.snap", p.Term, p.Index) }

func parseSnapshotName(name string) (p raftlog.Position, ok bool) {
	_, err := fmt.Sscanf(name, "%016x-%016x.snap", &p.Term, &p.Index)
	return p, err == nil
}

// addFile notes that a snapshot has a file.
func (s *snapshots) addFile(p raftlog.Position) {
	if !slices.Contains(s.files, p) {
		s.files = append(s.files, p)
	}
	s.fileless = slices.DeleteFunc(s.fileless, func(other raftlog.Position) bool { return other == p })
}

// addRecord notes that a snapshot has a record in a segment of the WAL.
func (s *snapshots) addRecord(p raftlog.Position, segment string) {
	s.recorded[p] = cmp.Or(s.recorded[p], segment)
	if !slices.Contains(s.files, p) && !obsolete(p, s.files) {
		s.fileless = append(s.fileless, p)
	}
}

func (s *snapshots) hasRecord(p raftlog.Position) bool {
	_, ok := s.recorded[p]
	return ok
}

// usable returns the snapshots that a restart can load if the WAL has this commit index.
func (s *snapshots) usable(commit uint64) (all []raftlog.Position) {
	for _, p := range s.files {
		if p.Index <= commit && s.hasRecord(p) {
			all = append(all, p)
		}
	}
	return all
}

// beforeWAL returns the snapshots whose records are purged. A restart can load neither them nor an older one.
func (s *snapshots) beforeWAL() (all []raftlog.Position) {
	for _, p := range s.files {
		if p.Index < s.walBegins && !s.hasRecord(p) {
			all = append(all, p)
		}
	}
	return all
}

// obsolete reports whether keptSnapshots of the others are newer than p.
func obsolete(p raftlog.Position, others []raftlog.Position) bool {
	return countNewer(p, others) >= keptSnapshots
}

// countNewer counts the snapshots that are newer than p. A restart chooses a snapshot by its index, and NewestSnapshot by
// its term, so a newer one must come first for both.
func countNewer(p raftlog.Position, others []raftlog.Position) (newer int) {
	for _, other := range others {
		if other.Index > p.Index && other.Term >= p.Term {
			newer++
		}
	}
	return newer
}

// purge removes the snapshot files that no restart will load, so it changes no step of a lab. The WAL's buffer must be
// empty, so that the commit index survives a kill.
//
// If the node skips fsyncs, a loss of power can remove the newer snapshots. So the fsynced files stay then.
func (f *Files) purge() {
	counted := append(f.snapshots.usable(f.holds.Commit), f.snapshots.beforeWAL()...)
	f.snapshots.files = slices.DeleteFunc(f.snapshots.files, func(p raftlog.Position) bool {
		if !obsolete(p, counted) {
			return false
		}
		path := f.snapshotPath(p)
		if f.skipsFsync && !slices.Contains(f.tail.files, path) {
			return false
		}
		if err := f.medium.remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
			return false // an old file does no harm, and the next purge tries again
		}
		delete(f.snapshots.recorded, p)
		return true
	})
}

// purgedAt has the snapshot and the last segment of the previous purgeWAL. No segment becomes obsolete until one changes.
type purgedAt struct {
	snapshot raftlog.Position
	segment  string
}

// purgeWAL closes the segments before a snapshot, and removes old ones: see Directory.KeepSegments. The snapshot's file,
// its name, its record, and a commit index that covers it must be fsynced (etcd issue 10219). purgeWAL ignores errors,
// because old files do no harm.
//
// etcd's server removes unlocked segments in the background. That is not safe here: a node that stops loses its locks while
// the process goes on. Also, the WAL does not always lock the segment that has the snapshot's record.
func (f *Files) purgeWAL(snapshot raftlog.Position) {
	now := purgedAt{snapshot, f.tail.segment}
	if snapshot.Index == 0 || f.purged == now {
		return
	}
	f.purged = now
	keep := f.directory.keptSegments
	if err := f.wal.ReleaseLockTo(snapshot.Index); err != nil || keep == 0 {
		return
	}
	segments, _ := f.medium.list(f.walDir, ".wal")
	for ; len(segments) > keep; segments = segments[1:] {
		needed := segments[0] >= f.snapshots.recorded[snapshot] || firstIndex(segments[1]) >= snapshot.Index
		if needed || f.medium.remove(segments[0]) != nil {
			return
		}
		if f.syncFolder(f.walDir) != nil { // if only a later removal survived a loss of power, the WAL would have a gap
			return
		}
	}
}
