package datadir

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"raftviz/cluster/repair"
)

// This file tells the files of etcd that are broken from those that were not given.

// walPart describes the WAL. An empty folder member/wal shows that it is lost, because etcd creates none with --wal-dir.
func (r *reader) walPart() repair.Part {
	p := repair.Part{Path: cmp.Or(r.place.WAL, filepath.Join(filepath.Dir(r.place.Snap), "wal"))}
	switch {
	case !exists(p.Path):
		p.State = repair.NotGiven
	case r.brokenWAL, r.unreadWAL, r.metadata == nil:
		p.State = repair.Broken
	}
	return p
}

// databasePart describes the database. A member needs none if its WAL is whole, and its folder member/snap has no snapshot.
func (r *reader) databasePart() repair.Part {
	folder := cmp.Or(r.place.Snap, filepath.Join(filepath.Dir(filepath.Clean(r.place.WAL)), "snap"))
	p := repair.Part{Path: filepath.Join(folder, databaseName)}
	if r.database != nil {
		p.Path = filepath.Join(folder, r.database.Name()) // it can be one that the leader has sent
	}
	isNeedless := exists(folder) && r.Data.Snapshot == nil && !r.beganWithBackup() && r.walPart().State == repair.Whole
	switch {
	case !exists(p.Path) && !isNeedless:
		p.State = repair.NotGiven
	case r.brokenDatabase:
		p.State = repair.Broken
	}
	return p
}

// beganWithBackup reports whether `etcdutl snapshot restore` has written the WAL. Only that command makes a snapshot in term 1,
// which has no leader.
func (r *reader) beganWithBackup() bool {
	return slices.ContainsFunc(r.snapshots, func(s snapshotRecord) bool { return s.term == 1 })
}

func (r *reader) hasSeparateWAL() bool {
	p := r.place
	return p.WAL != "" && p.Snap != "" && filepath.Clean(p.WAL) != filepath.Join(p.Snap, "..", "wal")
}

func (r *reader) hasDatabaseFile() bool {
	return r.place.Snap != "" && exists(filepath.Join(r.place.Snap, databaseName))
}

// isInMemberFolder reports whether files without a readable WAL are where etcd keeps them.
func (r *reader) isInMemberFolder() bool {
	isInMember := func(path string) bool { return filepath.Base(filepath.Dir(path)) == "member" }
	return len(r.Data.Records) == 0 && (isInMember(r.place.Snap) || isInMember(r.place.WAL))
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
