package load

import (
	"cmp"
	"context"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
)

// This file matches the folders of etcd's --wal-dir with their data directories. A WAL has the ID of its member, but no
// file in a data directory has it.

// half is a data directory without a WAL, or a WAL alone.
type half struct {
	*evidence.Data
	// place is the index among all places, and path is the absolute path for the user.
	place int
	path  string
	// owner is the member of a WAL, or the one after which a data directory is named. It is 0 if it is unknown.
	owner view.NodeID
}

type pair struct {
	dir, wal *half
	// assumed is set if only the contents are evidence for the pair.
	assumed bool
}

// matcher has the halves that have no pair yet, and the pairs.
type matcher struct {
	dirs, wals []*half
	pairs      []pair
	// empty has the empty folders, each of which can be a --wal-dir that has lost its files.
	empty []*half
	// paths has the paths of all places.
	paths []string
	// hasAllWALs is set if the WAL of each member is in one of the places.
	hasAllWALs bool
}

// joinHalves reads each data directory again with its separate WAL. data has the content of each place. That of a
// joined WAL becomes nil.
func (f *inputs) joinHalves(ctx context.Context, places []datadir.Place, data []*datadir.Content, o datadir.Options) error {
	m := f.newMatcher(places, data)
	for _, p := range m.matchAll(f.follows) {
		place := places[p.dir.place]
		place.WAL = places[p.wal.place].WAL
		c, err := place.Read(ctx, o)
		if err != nil {
			return err
		}
		if p.assumed {
			text := say.New("raftviz assumes that %s is its WAL, because their contents fit. To be sure, name each data directory after its member.", f.shown(place.WAL))
			c.Problems = append(c.Problems, evidence.Problem{File: place.Dir, Member: c.Data.Member, Text: text})
		}
		data[p.dir.place], data[p.wal.place] = c, nil
	}
	lost, unused := m.matchEmpty(f.follows)
	for _, p := range lost {
		place := places[p.dir.place]
		place.WAL = p.wal.Dir
		c, err := place.Read(ctx, o)
		if err != nil {
			return err
		}
		data[p.dir.place] = c
	}
	for _, folder := range unused {
		f.problems = append(f.problems, evidence.Problem{File: folder.Dir, Text: say.New("The folder is empty. If it is a --wal-dir, give it directly after its data directory.")})
	}
	return nil
}

func (f *inputs) newMatcher(places []datadir.Place, data []*datadir.Content) *matcher {
	m, names := &matcher{}, view.Names{}
	var withWAL []string
	for i, p := range places {
		d := data[i].Data
		path := absolute(f.shown(p.Dir))
		m.paths = append(m.paths, path)
		if p.WAL != "" {
			withWAL = append(withWAL, path)
		}
		maps.Copy(names, d.Names)
		if p.WAL == "" {
			m.dirs = append(m.dirs, &half{Data: d, place: i, path: path})
		} else if p.Snap == "" {
			m.wals = append(m.wals, &half{Data: d, place: i, path: path, owner: d.Member})
		}
	}
	m.hasAllWALs = len(names) > 0
	for id := range names {
		m.hasAllWALs = m.hasAllWALs && slices.ContainsFunc(data, func(c *datadir.Content) bool { return c.Data.Member == id })
	}
	owners := say.Each(m.dirs, func(dir *half) view.NodeID { return memberInPath(dir.path, names) })
	for i, dir := range m.dirs {
		dir.owner = onlyOne(owners, i)
	}
	for _, folder := range f.empty {
		if slices.ContainsFunc(places, func(p datadir.Place) bool { return filepath.Clean(p.WAL)+"-snap" == filepath.Clean(folder) }) {
			continue // raftexample's folder of snapshots is empty at first
		}
		owner := memberInPath(ownPart(absolute(folder), withWAL), names)
		m.empty = append(m.empty, &half{Data: &evidence.Data{Dir: folder}, owner: owner})
	}
	return m
}

// memberInPath returns the member whose name is a word in the deepest folder that has such a name. It returns 0 for none,
// and if that folder has several, unless it has just the name of one.
func memberInPath(path string, names view.Names) (found view.NodeID) {
	for ; found == 0 && path != filepath.Dir(path); path = filepath.Dir(path) {
		if id := names.Find(strings.TrimSuffix(filepath.Base(path), ".etcd")); id != 0 {
			return id
		}
		for id, name := range names {
			isWord, _ := regexp.MatchString(`(^|[^\pL\d])`+regexp.QuoteMeta(name)+`($|[^\pL\d])`, filepath.Base(path))
			switch {
			case !isWord || name == "":
			case found != 0:
				return 0
			default:
				found = id
			}
		}
	}
	return found
}

// matchAll applies the rules, the most reliable one first. follows has the next argument after each named directory.
func (m *matcher) matchAll(follows map[string]string) []pair {
	isNext := func(dir, wal *half) bool { return follows[dir.Dir] == wal.Dir }
	alternate := !slices.ContainsFunc(m.dirs, func(dir *half) bool {
		return !slices.ContainsFunc(slices.Concat(m.wals, m.empty), func(wal *half) bool { return isNext(dir, wal) })
	})
	m.match(haveSameOwner)
	m.match(m.shareFolder)
	if alternate {
		m.match(isNext)
	}
	if m.hasAllWALs && len(m.dirs) == 1 && len(m.wals) == 1 {
		m.match(func(_, _ *half) bool { return true })
	}
	sure := len(m.pairs)
	slices.SortStableFunc(m.dirs, func(a, b *half) int { return cmp.Compare(b.Applied, a.Applied) })
	slices.SortStableFunc(m.wals, func(a, b *half) int { return cmp.Compare(b.Log.Last(), a.Log.Last()) })
	m.match(contentsFit)
	for i := sure; i < len(m.pairs); i++ {
		m.pairs[i].assumed = true
	}
	return m.pairs
}

// matchEmpty gives the empty folders to the directories that matchAll has left without a WAL.
func (m *matcher) matchEmpty(follows map[string]string) (pairs []pair, unused []*half) {
	rest := &matcher{dirs: m.dirs, wals: m.empty}
	rest.match(haveSameOwner)
	rest.match(func(dir, wal *half) bool { return follows[dir.Dir] == wal.Dir })
	return rest.pairs, rest.wals
}

func haveSameOwner(dir, wal *half) bool { return dir.owner != 0 && dir.owner == wal.owner }

// match gives each directory the first WAL that a rule accepts, unless they have different owners.
func (m *matcher) match(rule func(dir, wal *half) bool) {
	m.dirs = slices.DeleteFunc(m.dirs, func(dir *half) bool {
		i := slices.IndexFunc(m.wals, func(wal *half) bool {
			ownersDiffer := dir.owner != 0 && wal.owner != 0 && dir.owner != wal.owner
			return !ownersDiffer && rule(dir, wal)
		})
		if i >= 0 {
			m.pairs = append(m.pairs, pair{dir: dir, wal: m.wals[i]})
			m.wals = slices.Delete(m.wals, i, i+1)
		}
		return i >= 0
	})
}

// shareFolder reports whether a folder or an archive has both halves, and none of the other places, of which there are some.
func (m *matcher) shareFolder(dir, wal *half) bool {
	folder := dir.path
	isOutside := func(path string) bool { return !isInside(path, folder) }
	for isOutside(wal.path) && folder != filepath.Dir(folder) {
		folder = filepath.Dir(folder)
	}
	inside := slices.DeleteFunc(slices.Clone(m.paths), isOutside)
	return len(inside) == 2 && len(m.paths) > 2
}

// contentsFit reports whether both halves are undamaged, and the WAL continues the snapshot and the database. If another
// pairing is the true one, no damage is blamed on the wrong member.
func contentsFit(dir, wal *half) bool {
	if dir.Etcd.Revision() == 0 || wal.Etcd == nil || wal.Etcd.UnreadWAL {
		return false
	}
	var snapshot uint64
	for _, r := range wal.Records {
		snapshot = max(snapshot, r.SnapshotIndex)
	}
	return snapshot == dir.Etcd.Snapshot && snapshot <= dir.Applied && dir.Applied <= max(snapshot, wal.Log.Last())
}
