// Package datadir reads the data directories of members of etcd, raftexample and raftviz: the WAL,
// the newest snapshot, and etcd's database.
//
// The package only reads. It does not create, lock, repair or change any file, so it can read the directory of a
// running member. It reads damaged files up to the damage, and reports an evidence.Problem.
package datadir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
)

// Place says where the files of one member are.
type Place struct {
	// Dir is the directory of the member. It is the path that the user gave, or a folder in it.
	Dir string
	// WAL is the folder with the WAL. Snap is the folder with the snapshots and the database. One of them can be "".
	WAL, Snap string
}

// Find returns the members whose files are in the given directories, in the same order. A directory
// can be:
//   - a data directory of etcd, or the folder "member" in it,
//   - a folder with a WAL, as raftexample and etcd's flag --wal-dir create it,
//   - a folder with several of these, such as a data directory of raftviz.
//
// If a data directory has no WAL, the next directory can be its WAL folder. Find returns an error for a directory
// without a member, or that the user may not read (fs.ErrPermission).
func Find(dirs ...string) ([]Place, error) {
	var all []Place
	for _, dir := range dirs {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return nil, say.Errorf("directory %q cannot be read: %w", dir, userfile.Cause(err))
		}
		if err := denied(dir, entries); err != nil {
			return nil, err
		}
		found := placesIn(dir, entries)
		if len(found) == 0 {
			return nil, say.Errorf("directory %q has no files of a member; name a data directory, which has the folder member/wal", dir)
		}
		if n := len(all); n > 0 && all[n-1].WAL == "" && len(found) == 1 && found[0].Snap == "" {
			all[n-1].WAL = found[0].WAL
			continue
		}
		all = append(all, found...)
	}
	return all, nil
}

// denied returns an error if the user has no permission to read a folder that can have the files of a member. Only the
// user of etcd can read the folders that etcd creates.
func denied(dir string, entries []fs.DirEntry) error {
	dirs := []string{dir}
	for _, e := range entries {
		if sub := filepath.Join(dir, e.Name()); e.IsDir() {
			dirs = append(dirs, sub)
		}
	}
	for _, d := range dirs {
		for _, part := range []string{"member", "wal", "snap", "member/wal", "member/snap"} {
			path := filepath.Join(d, part)
			if _, err := os.ReadDir(path); errors.Is(err, fs.ErrPermission) {
				return say.Errorf("directory %q cannot be read: %w; read it as the user of etcd, or copy it first", path, userfile.Cause(err))
			}
		}
	}
	return nil
}

// placesIn returns the member in a directory, or the members in its folders.
func placesIn(dir string, entries []fs.DirEntry) (found []Place) {
	if p, ok := placeAt(dir); ok {
		return []Place{p}
	}
	for _, e := range entries {
		// placeAt finds raftexample's folder of snapshots together with its WAL.
		if p, ok := placeAt(filepath.Join(dir, e.Name())); ok && !strings.HasSuffix(e.Name(), snapSuffix) {
			found = append(found, p)
		}
	}
	return found
}

// snapSuffix is the end of the name of raftexample's folder of snapshots. The folder of the WAL has the same name
// without it.
const snapSuffix = "-snap"

// placeAt returns the place of the member whose files are directly in a directory. ok is false if there is none.
func placeAt(dir string) (p Place, ok bool) {
	p.Dir = dir
	if hasFile(dir, ".wal") {
		p.WAL = dir
		clean := filepath.Clean(dir)
		for _, snap := range []string{clean + snapSuffix, filepath.Join(filepath.Dir(clean), "snap")} {
			if isSnap(snap) && (filepath.Base(clean) == "wal" || strings.HasSuffix(snap, snapSuffix)) {
				p.Snap = snap
				break
			}
		}
		return p, true
	}
	for _, member := range []string{filepath.Join(dir, "member"), dir} {
		if wal := filepath.Join(member, "wal"); hasFile(wal, ".wal") {
			p.WAL = wal
		}
		if snap := filepath.Join(member, "snap"); isSnap(snap) {
			p.Snap = snap
		}
		if p.WAL != "" || p.Snap != "" {
			return p, true
		}
	}
	// With --wal-dir, only this empty folder remains after the database was moved away.
	snap := filepath.Join(dir, "member", "snap")
	if _, err := os.ReadDir(snap); err == nil {
		p.Snap = snap
		return p, true
	}
	return p, false
}

func isSnap(dir string) bool { return hasFile(dir, ".snap") || hasFile(dir, databaseName) }

// hasFile reports whether a directory has a file whose name ends in suffix.
func hasFile(dir, suffix string) bool {
	entries, err := os.ReadDir(dir)
	return err == nil && slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return strings.HasSuffix(e.Name(), suffix) })
}
