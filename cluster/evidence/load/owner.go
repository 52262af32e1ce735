package load

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/evidence"
	"raftviz/cluster/evidence/datadir"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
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

// findOwner gives a directory to the member after which it is named, unless that has one. Otherwise it makes up a member
// that is named after the directory.
func (m *merger) findOwner(c *datadir.Content, all []*datadir.Content) {
	d := c.Data
	folder := filepath.Clean(d.Dir)
	if filepath.Base(folder) == "member" {
		folder = filepath.Dir(folder)
	}
	base := strings.TrimSuffix(filepath.Base(folder), ".etcd")
	id := cmp.Or(d.Names.Find(base), m.names.Find(base))
	if id == 0 || slices.ContainsFunc(all, func(other *datadir.Content) bool { return other.Data.Member == id }) {
		name := folder + "/"
		id = ^view.NodeID(len(m.withoutID))
		m.withoutID[name], m.names[id] = id, name
	}
	m.problem(d.Dir, say.New("No WAL says to which member this directory belongs. It is shown as %v, because of its name.", id))
	d.Member = id
	for i := range c.Files {
		c.Files[i].Member = id
	}
	for i := range c.Problems {
		c.Problems[i].Member = id
	}
}
