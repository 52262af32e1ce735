// Package repair has the rules of etcd that decide whether a repair works, and writes the commands of a repair. The
// report about data directories and the lab use the same rules.
package repair

import (
	"cmp"
	"slices"
	"sort"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// Files has what a data directory of etcd says. It is immutable.
type Files struct {
	// Minor is 5 for etcd 3.5, and 0 if the version is unknown. The files have no patch version.
	Minor int
	// Started has the minor version of each member's program, if a log has the start of that member.
	Started []int
	// Fault is a fault of the network, a certificate or a flag with which the logs end, nil for none.
	Fault   *say.Text
	Cluster uint64
	Log     *view.Log
	Members map[view.NodeID]Member
	// Commit is the commit index in the WAL. etcd saves it late, so the database can have applied more.
	Commit uint64
	// Keys is the database from which etcd would start.
	Keys *kv.State
	// Compacted is the revision up to which old values are removed. It is -1 while a compaction runs.
	Compacted int64
	// Sums has checksums for the newest revisions, newest first. It is empty unless the whole database was read.
	Sums []Sum
	// Doubt says why it is unknown how etcd starts from the files, nil if it is known.
	Doubt *say.Text
	// UnreadWAL is set if the WAL is missing, or was not read to its end.
	UnreadWAL bool
	// WAL and Database say where these parts are, and in which state.
	WAL, Database Part
	// Snapshot is the index of the snapshot from which etcd would start, 0 for none.
	Snapshot uint64
	// SnapshotFiles has the files *.snap, the oldest one first.
	SnapshotFiles []SnapshotFile
	// OldestStart is the index of the oldest snapshot file that the WAL continues without a gap. It is 0 if the WAL has
	// all entries from index 1 on, and math.MaxUint64 if it continues no file. It is set only if the Database is Broken.
	OldestStart uint64
	// BeganWithBackup is set if the WAL begins with a restore. Then it lacks the keys of the backup, although it has index 1.
	BeganWithBackup bool
	// SeparateWAL is set if the WAL is not beside the folder of the database, as with --wal-dir.
	SeparateWAL bool
}

// SnapshotFile is a file in member/snap.
type SnapshotFile struct {
	Name  string
	Index uint64
}

// LacksWAL reports whether not even the first record of the WAL was read, which has the cluster's ID. f can be nil.
func (f *Files) LacksWAL() bool { return f != nil && f.UnreadWAL && f.Cluster == 0 }

// Member is etcd's description of a member. Name is "" until the member has started.
type Member struct {
	ID                   uint64
	Name                 string
	PeerURLs, ClientURLs []string
	IsLearner            bool
}

// Completed returns m with the name and the client URLs of another description, where m has none.
func (m Member) Completed(other Member) Member {
	m.Name = cmp.Or(m.Name, other.Name)
	if len(m.ClientURLs) == 0 {
		m.ClientURLs = other.ClientURLs
	}
	return m
}

// Sum is the checksum of all records of keys up to a revision.
type Sum struct {
	Revision int64
	Sum      uint64
}

// CannotForce says why --force-new-cluster fails on a member that could otherwise start, nil if it works. config is
// the member's committed configuration, applied the index of its database, and last that of its log.
func CannotForce(id view.NodeID, config *view.Config, applied, last uint64) *say.Text {
	switch {
	case config == nil || !config.Has(id):
		return say.New("its own log does not have it as a member, so it cannot start a new cluster")
	case slices.Contains(config.Learners, id):
		return say.New("a learner cannot start a new cluster (panic: removed all voters)")
	case applied > last:
		return say.New("its database is newer than its log, so it cannot start a new cluster")
	}
	return nil
}

// Restored reports whether a database has more revisions than its log explains, as after `etcdutl snapshot restore`. The
// first revision is 1, an entry adds at most one, and term 1 has no leader that could write.
func (f *Files) Restored() bool {
	db := f.Keys.Database()
	inFirstTerm := f.Log.Term(db.Applied) == 1
	return db.Revision > int64(db.Applied)+1 || db.Revision > 1 && inFirstTerm
}

// IsRestoredWithout reports whether a snapshot was restored on this member, and not on the other one.
func (f *Files) IsRestoredWithout(other *Files) bool {
	if other.Restored() || other.BeganWithBackup {
		return false
	}
	return f.Restored() || f.BeganWithBackup && other.Log.Entry(1) != nil
}

// stateAfter returns the content that a database has after the entries of a log up to an index. known is false if
// the log lacks some of them, or if their results are unknown.
func stateAfter(keys *kv.State, log *view.Log, index uint64) (after *kv.State, known bool) {
	first := keys.Database().Applied + 1
	if first < log.First() || index > log.Last() {
		return nil, false
	}
	store := kv.NewStore(keys)
	for i := first; i <= index; i++ {
		if e := log.Entry(i); isRequest(e) {
			_, _ = store.Apply(i, e.Data) // an entry that is no request changes nothing
		}
	}
	return store.State(), !store.State().Database().Partial
}

// HasUnloggedWrites reports whether a database has a higher revision than another one, although the log shows that it has
// applied no further write.
func (f *Files) HasUnloggedWrites(other *Files) bool {
	if f.Revision() <= other.Revision() {
		return false
	}
	for i := other.applied() + 1; i <= f.applied(); i++ {
		e := f.Log.Entry(i)
		if e == nil || isRequest(e) && kv.Announced(e.Data).Name == "" {
			return false
		}
	}
	return true
}

// Differ reports whether two databases cannot come from the same entries. compared is false if the files cannot tell.
// Like etcd's own check, it compares the checksums at the newest revision that both have. A database that was restored
// alone passes that check, but would apply entries a second time. So it must also reach the revision of the other one.
func Differ(a, b *Files) (differ, compared bool) {
	if a == nil || b == nil || len(a.Sums) == 0 || len(b.Sums) == 0 {
		return false, false
	}
	x, y := a.Keys.Database(), b.Keys.Database()
	if x.Applied > y.Applied {
		return Differ(b, a)
	}
	if y.Revision < x.Revision || uint64(y.Revision-x.Revision) > y.Applied-x.Applied {
		return true, true // an entry adds at most one revision
	}
	if b.HasUnloggedWrites(a) {
		return true, true
	}
	if a.Restored() && x.Applied < y.Applied {
		after, known := stateAfter(a.Keys, b.Log, y.Applied)
		if !known || after.Database().Revision != y.Revision {
			return known, known
		}
	}
	i := sort.Search(len(b.Sums), func(i int) bool { return b.Sums[i].Revision <= x.Revision })
	if i < len(b.Sums) && a.Compacted == b.Compacted && a.Compacted >= 0 {
		return a.Sums[0].Sum != b.Sums[i].Sum, true
	}
	compared = x.Revision == y.Revision && !x.Partial && !y.Partial
	return compared && !a.Keys.Equal(b.Keys), compared
}
