// Package copies starts a lab from copies of data directories: see cluster.Restore. It only reads the directories.
package copies

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/fromcopies"
	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
	"raftviz/kv"
)

// Start starts a lab from the data directories in the evidence. The members are those of the last configuration. A
// member without a data directory is down and has no files. s says which of the others are down.
func Start(e *evidence.Evidence, seed uint64, s State) (*cluster.Lab, error) {
	all, err := of(e)
	if err != nil {
		return nil, err
	}
	for _, id := range s.Restored {
		if !slices.ContainsFunc(all, func(c fromcopies.Copy) bool { return c.ID == id && c.Dir != "" }) {
			return nil, say.Errorf("there is no data directory of %v", id)
		}
	}
	started, fault, logged := startedVersions(e, all), lastingFault(e), loggedMembers(e)
	for i := range all {
		c := &all[i]
		if c.Etcd != nil {
			files := *c.Etcd
			files.Members = completed(files.Members, logged)
			files.Started, files.Fault, c.Etcd = started, fault, &files
		}
		c.Outdated = slices.Contains(s.Restored, c.ID)
		c.Leads = c.ID == s.Leader
		c.Ended = c.Dir != "" && !c.Outdated && slices.Contains(s.Ended, c.ID)
	}
	settings := fromcopies.EtcdSettings()
	settings.Seed, settings.NoStrictCheck = seed, s.NoStrictCheck
	minor := 0
	for _, c := range all {
		if c.Etcd != nil {
			minor = max(minor, c.Etcd.Minor)
		}
	}
	switch {
	case e.Newest().Program != "etcd": // raftexample and raftviz use raft's defaults
		settings.PreVote, settings.CheckQuorum = false, false
	case minor >= 6:
		settings.Snapshot = 10_000
	case minor > 0 && minor < 5:
		settings.PreVote = false
	}
	for i := range e.Lines {
		if l := &e.Lines[i]; l.Kind == evidence.Starting && l.Text != nil && l.Text.PreVote != "" {
			settings.PreVote = l.Text.PreVote == "true"
		}
	}
	return cluster.Restore(settings, all)
}

// startedVersions returns the minor version with which each member was started last, as far as the logs say it.
func startedVersions(e *evidence.Evidence, members []fromcopies.Copy) (minors []int) {
	last := map[view.NodeID]string{}
	for i := range e.Lines {
		if l := &e.Lines[i]; l.Kind == evidence.Starting && l.Text != nil {
			last[l.Member] = l.Text.Version
		}
	}
	for _, c := range members {
		var minor int
		if _, err := fmt.Sscanf(last[c.ID], "3.%d", &minor); err == nil {
			minors = append(minors, minor)
		}
	}
	return minors
}

// loggedMembers returns the client URLs that each member has logged last.
func loggedMembers(e *evidence.Evidence) map[view.NodeID]repair.Member {
	members := map[view.NodeID]repair.Member{}
	for i := range e.Lines {
		if l := &e.Lines[i]; l.Text != nil && l.Text.ClientURLs != "" {
			members[l.Member] = repair.Member{ClientURLs: strings.Split(l.Text.ClientURLs, ",")}
		}
	}
	return members
}

// completed returns a copy of members, with the client URLs of others where they have none.
func completed(members, others map[view.NodeID]repair.Member) map[view.NodeID]repair.Member {
	all := map[view.NodeID]repair.Member{}
	for id, m := range members {
		all[id] = m.Completed(others[id])
	}
	return all
}

// of returns the copies of all members, sorted by ID.
func of(e *evidence.Evidence) ([]fromcopies.Copy, error) {
	newest := e.Newest()
	if newest == nil {
		return nil, say.Errorf("a lab needs data directories, and none is given; logs are not enough")
	}
	var all []fromcopies.Copy
	for _, m := range e.Members {
		c := fromcopies.Copy{ID: m.ID}
		switch {
		case m.Data != nil:
			var err error
			if c, err = Of(m.Data); err != nil {
				return nil, err
			}
		case newest.Config == nil || !newest.Config.Has(m.ID):
			continue // it was removed, or it belongs to another cluster
		}
		c.Name = m.Name
		all = append(all, c)
	}
	slices.SortFunc(all, func(a, b fromcopies.Copy) int { return cmp.Compare(a.ID, b.ID) })
	return all, nil
}

// Of returns the copy of one member's data, without the name of the member.
func Of(d *evidence.Data) (c fromcopies.Copy, err error) {
	c = fromcopies.Copy{ID: d.Member, Dir: d.Dir, Hard: d.Hard, Log: d.Log, Damage: d.CannotStart(), Config: d.Config, Etcd: d.Etcd, First: d.First}
	if c.Damage == nil && d.Etcd.LacksWAL() {
		c.Damage = say.New("no record of its WAL was read")
	}
	c.Damaged = c.Damage != nil
	if d.Member == 0 {
		return c, say.Errorf("%s does not say to which member it belongs; the name of a directory of raftexample ends in the member's number", d.Dir)
	}
	if d.Program == "raftviz" && d.First == nil && d.Config == nil {
		return c, say.Errorf("%s does not list the first members; open the whole data directory, with its raftviz.json", d.Dir)
	}
	// etcd saves the commit index late. Entries that its database has applied were committed too.
	c.Hard.Commit = max(d.Hard.Commit, min(d.Applied, d.Log.Last()))
	if d.Snapshot == nil {
		return c, nil
	}
	s := *d.Snapshot
	c.Snapshot = &s
	if d.Etcd == nil {
		s.Data, err = kv.NewStore(d.Keys).Snapshot()
	}
	return c, err
}

// Read reads the data directory of one member.
func Read(dir string, o datadir.Options) (*fromcopies.Copy, error) {
	places, err := datadir.Find(dir)
	if err != nil {
		return nil, err
	}
	if len(places) > 1 {
		return nil, say.Errorf("%s has the files of %d members; name the directory of one member", dir, len(places))
	}
	content, err := places[0].Read(context.Background(), o)
	if err != nil {
		return nil, err
	}
	c, err := Of(content.Data)
	return &c, err
}
