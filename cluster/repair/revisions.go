package repair

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// This file compares the revisions of databases. They show writes whose entries cannot be read.

// Newer is a database with a higher revision than a repair keeps.
type Newer struct {
	ID view.NodeID
	// Revision is that of the database, and Kept the highest one that the kept data can have.
	Revision, Kept int64
	// Continues is set if the database continues the kept data, so that each further revision is a lost write. Otherwise
	// it has another history, and its revision can come from etcdutl's --bump-revision.
	Continues bool
}

// Revision returns the revision of the database, 0 unless the whole database was read. f can be nil.
func (f *Files) Revision() int64 {
	if f == nil || len(f.Sums) == 0 {
		return 0
	}
	return f.Keys.Database().Revision
}

// applied returns the applied index of the database, 0 unless the whole database was read. f can be nil.
func (f *Files) applied() uint64 {
	if f.Revision() == 0 {
		return 0
	}
	return f.Keys.Database().Applied
}

// NewestDatabase returns the source with the highest revision, the zero value if no database was read whole.
func NewestDatabase(sources []Source) (newest Source) {
	for _, s := range sources {
		order := cmp.Or(cmp.Compare(s.Files.Revision(), newest.Files.Revision()),
			cmp.Compare(s.Files.applied(), newest.Files.applied()), cmp.Compare(s.Log.Last(), newest.Log.Last()))
		if s.Files.Revision() > 0 && order > 0 {
			newest = s
		}
	}
	return newest
}

// Kept is the old data with which a cluster goes on: a database, and the entries that are applied to it.
type Kept struct {
	// Files is nil if there is no database.
	Files *Files
	Log   *view.Log
}

// Lacks returns what the logs and the databases of the sources have, and k does not have.
func (k Kept) Lacks(sources []Source) Loss {
	if k.last() > k.Log.Last() {
		k.Log = view.NewLog(k.last(), 0) // the database has the results of these entries
	}
	l := lostEntries(sources, k.last(), k.Log)
	if k.Files == nil && l.keyless > 0 { // only the requests of etcd are all known
		l.Unread += l.keyless
		l.Unknown = say.New("%d committed entries cannot be read in any log", l.Unread)
	}
	l.compareDatabases(k, sources)
	return l
}

func (k Kept) last() uint64 { return max(k.Log.Last(), k.Files.applied()) }

// state returns the keys after the kept entries, and the highest revision that they can have. keys is nil if the result of
// an entry is unknown.
func (k Kept) state() (keys *kv.State, revision int64) {
	keys = kv.Database{}.State(nil, nil)
	if k.Files != nil {
		keys = k.Files.Keys
	}
	db := keys.Database()
	if k.Log.Last() <= db.Applied {
		return keys, db.Revision
	}
	if after, known := stateAfter(keys, k.Log, k.Log.Last()); known {
		return after, after.Database().Revision
	}
	revision = db.Revision + int64(k.Log.Last()-db.Applied) // an entry adds at most one revision
	for i := max(db.Applied+1, k.Log.First()); i <= k.Log.Last(); i++ {
		if !isRequest(k.Log.Entry(i)) {
			revision--
		}
	}
	return nil, revision
}

func isRequest(e *raftpb.Entry) bool { return e.Type == raftpb.EntryNormal && len(e.Data) > 0 }

// compareDatabases adds what the newest of the discarded databases shows.
func (l *Loss) compareDatabases(k Kept, discarded []Source) {
	newest := NewestDatabase(discarded)
	differ, _ := Differ(k.Files, newest.Files)
	l.maybeRestored = differ && k.Files.Restored() && k.Files.Revision() >= newest.Files.Revision()
	isAhead := newest.Files.applied() > k.last()
	if !differ && !isAhead {
		return
	}
	keys, revision := k.state()
	writes := newest.Files.Revision() - revision
	wasRestoredAlone := differ && !isAhead && newest.Files.IsRestoredWithout(k.Files)
	appliedTwice := wasRestoredAlone && keys != nil && len(newest.Files.Keys.Different(keys)) == 0
	if writes <= 0 || appliedTwice {
		return
	}
	continues := !differ && uint64(writes) <= newest.Files.applied()-k.last()
	l.Newer = &Newer{ID: newest.ID, Revision: newest.Files.Revision(), Kept: revision, Continues: continues}
	hasAllOfDamagedWAL := l.holder.Damaged && newest.Files.applied() == l.heldIndex
	if newest.Files.applied() > l.heldIndex || hasAllOfDamagedWAL {
		l.holder, l.heldIndex, l.inDatabase = newest, newest.Files.applied(), true
	}
	if !continues || l.Unread == 0 {
		return
	}
	found := view.Writes{Count: int(writes)}
	if keys != nil {
		found.Keys = newest.Files.Keys.Different(keys)
	}
	l.include(found)
}

// include adds lost writes, some of which can be in Writes or Perhaps already.
func (l *Loss) include(found view.Writes) {
	more := max(found.Count-l.Writes.Count, 0)
	l.Writes.Count += more
	l.Writes.Keys = append(l.Writes.Keys, without(found.Keys, l.Writes.Keys)...)
	l.Perhaps.Count -= more
	l.Perhaps.Keys = without(l.Perhaps.Keys, l.Writes.Keys)
	if l.Perhaps.Count <= 0 || len(l.Perhaps.Keys) == 0 {
		l.Perhaps = view.Writes{}
	}
}

func without(keys, others []string) []string {
	others = slices.Sorted(slices.Values(others))
	return slices.DeleteFunc(keys, func(key string) bool {
		_, found := slices.BinarySearch(others, key)
		return found
	})
}
