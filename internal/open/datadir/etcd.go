package datadir

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// The rules in this file are those of etcdserver.NewServer in etcd 3.5, and of etcdserver/bootstrap.go later.

// checkDatabase finds out whether etcd can start with its database, and sets Data.Etcd.
func (r *reader) checkDatabase() {
	d, path := r.Data, filepath.Join(cmp.Or(r.place.Snap, r.place.Dir), databaseName)
	old := func() bool { return d.Snapshot != nil && d.Applied < d.Snapshot.Index }
	if old() && !d.Unusable && r.etcd.Doubt == nil && r.place.Snap != "" {
		// The member may have stopped before it had renamed the database that it got from the leader.
		r.readDatabase(filepath.Join(r.place.Snap, fmt.Sprintf("%016x.snap.db", d.Snapshot.Index)))
		r.readAnnouncements()
	}
	switch {
	case d.Unusable, r.etcd.Doubt != nil:
	case d.Keys == nil && old():
		r.unusableDatabase(path, say.New("The database is missing or empty, and the snapshot at index %d needs it.", d.Snapshot.Index))
	case old() && r.databaseChanged(path):
		r.uncertain(path, say.New("The member changed the database while it was read. Some keys can be missing or old."))
	case old():
		r.unusableDatabase(path, say.New("The database is older than the snapshot: it has applied index %d, and needs index %d.", d.Applied, d.Snapshot.Index))
	case d.Keys != nil:
		r.checkMembers()
	case r.beganWithBackup():
		r.unusableDatabase(path, say.New("The database is missing or empty. The cluster was restored from a backup, whose keys are not in the WAL."))
	case r.walPart().State == repair.Whole && r.databasePart().State == repair.Whole:
		r.problem(path, 0, say.New("The database is missing or empty. There is no snapshot yet, so etcd builds it again from the WAL."))
	}
	r.completeMembers()
	r.describeFiles()
}

// describeFiles sets Data.Etcd.
func (r *reader) describeFiles() {
	d := r.Data
	files := r.etcd
	files.UnreadWAL = r.unreadWAL || r.metadata == nil
	files.WAL, files.Database = r.walPart(), r.databasePart()
	files.BeganWithBackup, files.SeparateWAL = r.beganWithBackup(), r.hasSeparateWAL()
	if d.Snapshot != nil {
		files.Snapshot = d.Snapshot.Index
	}
	for _, s := range r.snapshotFiles() {
		files.SnapshotFiles = append(files.SnapshotFiles, repair.SnapshotFile{Name: filepath.Base(r.snapshotPath(s)), Index: s.index})
	}
	if files.Database.State == repair.Broken {
		files.OldestStart = r.oldestStart()
	}
	files.Cluster, files.Log, files.Commit = d.Cluster, d.Log, d.Hard.Commit
	files.Keys = cmp.Or(d.Keys, kv.Database{Partial: files.Doubt != nil}.State(nil, nil))
	for id, m := range files.Members {
		if m.Name != "" && d.Names[id] == "" {
			d.Names[id] = m.Name
		}
	}
	d.Etcd = &files
}

// databaseChanged reports whether a running member has written the database since it was read.
func (r *reader) databaseChanged(path string) bool {
	now, err := os.Stat(path)
	return err == nil && now.Name() == r.database.Name() && !now.ModTime().Equal(r.database.ModTime())
}

// checkMembers compares the members in the database with raft's configuration. Since 3.6, etcd uses the former.
func (r *reader) checkMembers() {
	c := r.configuration(r.Data.Applied)
	if c == nil || r.etcd.Minor < 6 || r.Data.Applied > r.Data.Log.Last() {
		return
	}
	differs := len(r.stored) != len(c.Voters)+len(c.Learners)
	for id, m := range r.stored {
		differs = differs || !c.Has(id) || m.IsLearner != slices.Contains(c.Learners, id)
	}
	if differs {
		r.uncertain(r.place.Dir, say.New("The database has other members or learners than the WAL."))
	}
}

// readAnnouncements adds the version and the addresses from the committed entries that the database has not applied.
func (r *reader) readAnnouncements() {
	for _, record := range r.Data.Records {
		for _, e := range record.Entries {
			var change raftpb.ConfChange
			if e.Index <= r.Data.Applied && len(r.etcd.Sums) > 0 || e.Index > r.Data.Committed() {
				continue
			}
			if e.Type == raftpb.EntryConfChange && change.Unmarshal(e.Data) == nil {
				_ = addMember(&r.etcd, change.Context) // a removal has no description
			} else if a := kv.Announced(e.Data); a.Name != "" {
				m := r.etcd.Members[view.NodeID(a.ID)]
				m.Name, m.ClientURLs = a.Name, a.ClientURLs
				r.etcd.Members[view.NodeID(a.ID)] = m
			} else if a.Version != "" {
				r.etcd.Minor = minorOf(a.Version)
			}
		}
	}
}

// completeMembers adds the names and client URLs that the database lacks, as that of etcd 3.5.16 does. They come from the
// log, or else from the newest snapshot file that is intact, even if the WAL has lost its record.
func (r *reader) completeMembers() {
	members, log := r.etcd.Members, r.Data.Log
	if !slices.ContainsFunc(slices.Collect(maps.Values(members)), func(m repair.Member) bool { return len(m.ClientURLs) == 0 }) {
		return
	}
	described, index := r.newestOldMembers()
	for i := max(index+1, log.First()); i <= min(r.Data.Committed(), log.Last()); i++ {
		if a := kv.Announced(log.Entry(i).Data); a.Name != "" {
			described[view.NodeID(a.ID)] = repair.Member{Name: a.Name, ClientURLs: a.ClientURLs}
		}
	}
	for id, m := range members {
		members[id] = m.Completed(described[id])
	}
}

// storedConfiguration returns the members in the database if it has applied entries that cannot be read, otherwise nil.
func (r *reader) storedConfiguration() *view.Config {
	d, c := r.Data, &view.Config{}
	if d.Etcd.Revision() == 0 || !d.Etcd.UnreadWAL || d.Applied <= d.Log.Last() || len(r.stored) == 0 {
		return nil
	}
	for _, id := range slices.Sorted(maps.Keys(r.stored)) {
		if r.stored[id].IsLearner {
			c.Learners = append(c.Learners, id)
		} else {
			c.Voters = append(c.Voters, id)
		}
	}
	return c
}

// addMember adds a member from etcd's JSON. A later description changes only the peer URLs.
func addMember(to *repair.Files, description []byte) error {
	var m repair.Member
	if json.Unmarshal(description, &m) != nil {
		return errBolt
	}
	id := view.NodeID(m.ID)
	if old, ok := to.Members[id]; ok {
		m.Name, m.ClientURLs = old.Name, old.ClientURLs
	}
	if len(m.PeerURLs) > 0 {
		to.Members[id] = m
	}
	return nil
}

// minorOf returns 5 for "3.5.0", and 0 for a text that is no version.
func minorOf(version string) (minor int) {
	_, _ = fmt.Sscanf(version, "3.%d", &minor)
	return minor
}
