package load

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
)

// Only the WAL says to which member a data directory of etcd belongs. This file is about directories without a readable
// WAL. Their databases can still have the newest data.

func lacksID(d *evidence.Data) bool { return d.Member == 0 && d.Etcd != nil }

// foundWithoutWAL returns the found data directories of etcd that have no WAL.
func (f *inputs) foundWithoutWAL() []datadir.Place {
	snap := func(p datadir.Place) string { return filepath.Clean(p.Snap) }
	named := say.Each(f.places, snap)
	return slices.DeleteFunc(unique(slices.Clone(f.found), snap), func(p datadir.Place) bool {
		return p.WAL != "" || filepath.Base(filepath.Dir(p.Snap)) != "member" || slices.Contains(named, snap(p))
	})
}

// findOwners gives each directory without a WAL to its member, unless another directory is or can be that member's.
func (m *merger) findOwners(all []*datadir.Content) {
	owners := say.Each(all, func(c *datadir.Content) view.NodeID {
		if lacksID(c.Data) {
			return m.ownerOf(c, all)
		}
		return c.Data.Member
	})
	for i, c := range all {
		if lacksID(c.Data) {
			m.setOwner(c, onlyOne(owners, i))
		}
	}
}

// onlyOne returns the ID at an index, 0 if the list has it more than once.
func onlyOne(ids []view.NodeID, i int) view.NodeID {
	if slices.Contains(ids[:i], ids[i]) || slices.Contains(ids[i+1:], ids[i]) {
		return 0
	}
	return ids[i]
}

// ownerOf returns the member whose name or --data-dir is in the path of a directory, 0 for none. The directory's own names
// come first, because the logs can also have an earlier member with the same name.
func (m *merger) ownerOf(c *datadir.Content, all []*datadir.Content) view.NodeID {
	own := ownPath(c, all)
	return cmp.Or(memberInPath(own, c.Data.Names), memberInPath(own, m.names), m.memberWithDataDir(absolute(folderOf(c.Data))))
}

// ownPath returns the part of a directory's path that the others do not share.
func ownPath(c *datadir.Content, all []*datadir.Content) string {
	var others []string
	for _, other := range all {
		if other != c {
			others = append(others, absolute(folderOf(other.Data)))
		}
	}
	return ownPart(absolute(folderOf(c.Data)), others)
}

// absolute returns the absolute path, "" if the working directory is unknown.
func absolute(path string) string {
	path, _ = filepath.Abs(path)
	return path
}

// ownPart returns a path without the folders that also have one of the others. Their names say nothing about one member.
func ownPart(path string, others []string) (own string) {
	isShared := func(folder string) bool {
		return slices.ContainsFunc(others, func(other string) bool { return isInside(other, folder) })
	}
	for own = filepath.Base(path); path != filepath.Dir(path) && !isShared(filepath.Dir(path)); {
		path = filepath.Dir(path)
		own = filepath.Join(filepath.Base(path), own)
	}
	return own
}

// isInside reports whether a path is a folder, or is in it.
func isInside(path, folder string) bool {
	const separator = string(filepath.Separator)
	return strings.HasPrefix(path+separator, folder+separator)
}

// folderOf returns the folder that --data-dir names.
func folderOf(d *evidence.Data) string {
	folder := filepath.Clean(d.Dir)
	if filepath.Base(folder) == "member" {
		return filepath.Dir(folder)
	}
	return folder
}

// memberWithDataDir returns the member whose logged --data-dir ends more like a path than those of the others do, 0 for
// none. The log of one member is not enough, because most clusters use the same path on each host.
func (m *merger) memberWithDataDir(path string) view.NodeID {
	alike := map[view.NodeID]int{}
	for i := range m.e.Lines {
		if l := &m.e.Lines[i]; l.Text != nil && l.Text.DataDir != "" {
			alike[l.Member] = max(alike[l.Member], equalFolders(path, l.Text.DataDir))
		}
	}
	ids := slices.SortedFunc(maps.Keys(alike), func(a, b view.NodeID) int { return cmp.Compare(alike[b], alike[a]) })
	if len(ids) < 2 || alike[ids[0]] == alike[ids[1]] {
		return 0
	}
	return ids[0]
}

// equalFolders returns the number of names with which two paths end alike.
func equalFolders(a, b string) (n int) {
	isSeparator := func(r rune) bool { return r == '/' || r == '\\' }
	x, y := strings.FieldsFunc(a, isSeparator), strings.FieldsFunc(b, isSeparator)
	for n < min(len(x), len(y)) && x[len(x)-1-n] == y[len(y)-1-n] {
		n++
	}
	return n
}

// setOwner gives a directory to a member. For 0, it makes up a member that is named after the directory.
func (m *merger) setOwner(c *datadir.Content, id view.NodeID) {
	d := c.Data
	if id == 0 {
		name := folderOf(d) + "/"
		id = m.madeUpID(name)
		m.names[id] = name
		m.problem(d.Dir, say.New("No WAL says to which member this directory belongs. Name it after its member, and open it again."))
	} else {
		m.problem(d.Dir, say.New("No WAL says to which member this directory belongs. It is shown as %v, because of its name.", id))
	}
	d.Member = id
	for i := range c.Files {
		c.Files[i].Member = id
	}
	for i := range c.Problems {
		c.Problems[i].Member = id
	}
}
