package repair

import (
	"slices"

	"raftviz/cluster/say"
)

// This file decides what the files of each member still hold. The report and the lab both ask Source.Holds.

// Part is the WAL or the database of a member.
type Part struct {
	// Path is the folder of the WAL, or the file of the database.
	Path  string
	State State
}

// State is the condition of a Part.
type State uint8

const (
	Whole    State = iota // nothing is known to be wrong
	Broken                // it is damaged or empty, or does not fit the snapshot
	NotGiven              // the host can still have it
)

// Way says how a cluster can get the data in a member's files.
type Way uint8

const (
	NoWay       Way = iota
	AskFirst        // a Part was not given
	AsItIs          // the member starts from its files
	Rebuild         // etcd builds the database again from the WAL
	RebuildAll      // the same, but the snapshots must go too
	Borrow          // etcd applies the WAL to the database of another member
	BorrowOlder     // the same, but the snapshots that are newer than this database must go
)

// lastWithSnapshotFiles is the last minor version that ignores a snapshot without a file. 3.7 finds it in the WAL.
const lastWithSnapshotFiles = 6

// firstToBorrowOlder is the oldest minor version on which BorrowOlder was run.
const firstToBorrowOlder = 4

// Holding is what the files of a member still hold.
type Holding struct {
	Source
	Way Way
	// lender has the database for Borrow and BorrowOlder.
	lender Source
}

// Holds decides what the files of s still hold. all has the members whose databases s can borrow.
func (s Source) Holds(all []Source) Holding {
	h, f := Holding{Source: s}, s.Files
	switch {
	case s.Log == nil:
	case f.LacksPart():
		h.Way = AskFirst
	case !s.Damaged && !f.LacksWAL() && s.Committed <= s.Log.Last():
		h.Way = AsItIs
	case s.hasWholeWAL() && f.Database.State == Broken:
		h.Way, h.lender = s.wayToDatabase(all)
	}
	return h
}

// hasWholeWAL reports whether etcd's WAL was read to its end, and has all that the member knew to be committed.
func (s Source) hasWholeWAL() bool {
	return s.Files != nil && s.Files.WAL.State == Whole && s.Committed <= s.Log.Last()
}

// wayToDatabase says how a member with a whole WAL gets a database again.
func (s Source) wayToDatabase(all []Source) (way Way, lender Source) {
	f := s.Files
	hasAllWrites := f.OldestStart == 0 && !f.BeganWithBackup
	lender = s.lenderFrom(f.Snapshot, all)
	switch {
	case hasAllWrites && f.Snapshot == 0:
		return Rebuild, Source{}
	case lender.Files != nil:
		return Borrow, lender
	case hasAllWrites && f.Minor > 0 && f.Minor <= lastWithSnapshotFiles:
		return RebuildAll, Source{}
	}
	lender = s.lenderFrom(f.OldestStart, all)
	if lender.Files == nil {
		return NoWay, Source{}
	}
	// The WAL has the version only if it was set in one of its entries.
	if minor := max(f.Minor, lender.Files.Minor); minor < firstToBorrowOlder || minor > lastWithSnapshotFiles {
		return NoWay, Source{}
	}
	return BorrowOlder, lender
}

// lenderFrom returns the member with the newest database that s can use with the snapshot at an index, the zero value
// for none.
func (s Source) lenderFrom(snapshot uint64, all []Source) Source {
	return NewestDatabase(slices.DeleteFunc(slices.Clone(all), func(other Source) bool { return !s.canBorrow(other, snapshot, all) }))
}

// canBorrow reports whether a snapshot and the WAL of s continue the database of another member.
func (s Source) canBorrow(other Source, snapshot uint64, all []Source) bool {
	applied := other.Files.applied()
	if applied == 0 || applied < snapshot || other.Files.Database.State != Whole {
		return false
	}
	isOfOtherCluster := other.Files.Cluster != 0 && other.Files.Cluster != s.Files.Cluster
	isDisputed := slices.ContainsFunc(all, func(third Source) bool {
		differ, _ := Differ(other.Files, third.Files)
		return differ
	})
	if isOfOtherCluster || isDisputed {
		return false
	}
	if ours, theirs := s.Log.Entry(applied), other.Log.Entry(applied); ours != nil && theirs != nil {
		return same(ours, theirs)
	}
	return applied <= s.Committed
}

// Revival says how the stopped member becomes able to start with its whole WAL, nil if its Way is another one.
func (h Holding) Revival() *say.Text {
	switch h.Way {
	case Rebuild:
		return say.New("on %v, move member/snap/db out of the data directory. etcd builds it again from the WAL", h.ID)
	case RebuildAll:
		return say.New("on %v, move all files in member/snap out of the data directory. The WAL begins at index 1, so etcd builds them again", h.ID)
	case Borrow:
		return say.New("on %v, move member/snap/db away, and put a copy of %s in its place, with the same owner. etcd applies the rest of the WAL to it", h.ID, h.lender.Files.Database.Path)
	case BorrowOlder:
		return say.New("on %v, move these files out of member/snap: db, %s. Put a copy of %s there as db, with the same owner. Up to version 3.6, etcd then applies the rest of the WAL to it",
			h.ID, say.Join(h.Files.snapshotsAfter(h.lender.Files.applied()), ", "), h.lender.Files.Database.Path)
	}
	return nil
}

// snapshotsAfter returns the names of the snapshot files with a higher index.
func (f *Files) snapshotsAfter(index uint64) (names []string) {
	for _, s := range f.SnapshotFiles {
		if s.Index > index {
			names = append(names, s.Name)
		}
	}
	return names
}

// NoWayToKeep says that no known repair uses the newer data in a file.
func NoWayToKeep(path string) *say.Text {
	return say.New("raftviz knows no way to start a cluster with all the data in %s. Keep these files: the screen of `raftviz open --values DIR` shows the entries and keys that can be read, in the views logs and kv", path)
}

// LacksPart reports whether the WAL or the database was not given. f can be nil.
func (f *Files) LacksPart() bool {
	return f != nil && (f.WAL.State == NotGiven || f.Database.State == NotGiven)
}

// Request asks for the files that were not given, and says how to give them. It returns nil if none is absent.
func Request(sources []Source) (request *say.Text, how []*say.Text) {
	var absent []*say.Text
	var wal, database bool
	for _, s := range sources {
		switch {
		case s.Holds(nil).Way != AskFirst:
		case s.Files.WAL.State == NotGiven:
			absent, wal = append(absent, say.New("the WAL of %v", s.ID)), true
		default:
			absent, database = append(absent, say.New("the database of %v", s.ID)), true
		}
	}
	if absent == nil {
		return nil, nil
	}
	if wal {
		how = append(how, say.New("open each WAL too: it is in member/wal, or in the directory that --wal-dir names. If the host has lost it, create the empty folder member/wal in your copy"))
	}
	if database {
		how = append(how, say.New("open each data directory with member/snap/db too. If the host has lost this file, create an empty one in your copy"))
	}
	if wal && database {
		how = append(how, say.New("if you gave both, raftviz could not match them. Name each data directory after its member"))
	}
	return say.New("change nothing yet, because these files were not given: %s", say.Join(absent, ", ")), how
}
