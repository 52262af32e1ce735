package repair

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/kv"
)

func TestARevisionCountsAsAWriteOnlyInTheSameHistory(t *testing.T) {
	with := func(s Source, db kv.Database) Source {
		s.Files = &Files{Log: s.Log, Keys: db.State(nil, nil), Sums: []Sum{{Revision: db.Revision}}}
		return s
	}
	unreadable := func(id view.NodeID, applied uint64, revision int64) Source {
		return with(source(id, "", applied), kv.Database{Applied: applied, Revision: revision})
	}
	stale := with(source(1, "abc", 3), kv.Database{Applied: 1, Revision: 2}) // its log leads to revision 4
	large := with(stale, kv.Database{Applied: 1, Revision: 2, Partial: true})
	for name, c := range map[string]struct {
		kept, other    Source
		discards, lost string
	}{
		"newer":             {stale, unreadable(2, 9, 8), "it discards", "at least 4 ("},
		"unknown results":   {large, unreadable(2, 9, 8), "it discards", "at least 4;"},
		"in the kept log":   {stale, unreadable(2, 3, 4), "", "none known;"},
		"a bumped revision": {stale, unreadable(2, 3, 1000), "it may discard", "unknown;"},
		"kept is restored":  {unreadable(1, 1, 4), with(source(2, "abc", 3), kv.Database{Applied: 3, Revision: 4}), "it may discard", ""},
	} {
		l := Kept{c.kept.Files, c.kept.Log}.Lacks([]Source{c.kept, c.other})
		if got, _, _ := strings.Cut(l.Discards().String(), " newer"); got != c.discards || !strings.Contains(l.Text().String(), c.lost) {
			t.Errorf("%s: %s; %s", name, l.Discards(), l.Text())
		}
	}
}

func TestTheKeptRevisionIsNeverTooLow(t *testing.T) {
	large := func(applied uint64) *Files {
		return filesWith("", kv.Database{Applied: applied, Revision: 2, Partial: true})
	}
	log := source(1, "abc", 3).Log.Append(raftpb.Entry{Term: 2, Index: 4})
	for name, c := range map[string]struct {
		kept Kept
		want int64
	}{
		"no database":                   {Kept{nil, log}, 4},
		"a database after the log":      {Kept{large(9), log}, 2},
		"an empty entry writes nothing": {Kept{large(1), log}, 4},
	} {
		if _, revision := c.kept.state(); revision != c.want {
			t.Errorf("%s: the revision is %d, want %d", name, revision, c.want)
		}
	}
}

func TestAChangeOfMembersWritesNoKey(t *testing.T) {
	log := view.NewLog(0, 0).Append(raftpb.Entry{Term: 2, Index: 1, Type: raftpb.EntryConfChange, Data: kv.Put{Key: "a"}.Encode()})
	if after, _ := stateAfter(kv.Database{}.State(nil, nil), log, 1); after.Len() > 0 {
		t.Error(after.Map())
	}
}

func TestADiscardedDatabaseShowsOnlyWhatItsRevisionProves(t *testing.T) {
	discarded := func(applied uint64, revision int64) Source {
		s := withFiles(source(2, "", 0))
		setDatabase(s.Files, kv.Database{Applied: applied, Revision: revision})
		return s
	}
	kept := func(applied uint64, revision int64) Kept {
		f := filesWith("abc", kv.Database{Applied: applied, Revision: revision})
		return Kept{f, f.Log}
	}
	for name, c := range map[string]struct {
		kept                              Kept
		other                             Source
		isNewer, continues, maybeRestored bool
	}{
		"more writes":                      {kept: kept(3, 4), other: discarded(5, 6), isNewer: true, continues: true},
		"only other entries":               {kept: kept(3, 4), other: discarded(5, 4)},
		"more writes than further entries": {kept: Kept{kept(1, 2).Files, emptyEntries(3)}, other: discarded(4, 5), isNewer: true},
		"a lower revision":                 {kept: kept(3, 4), other: discarded(3, 3)},
		"a restore with a higher revision": {kept: kept(3, 9), other: discarded(3, 4), maybeRestored: true},
		"a restore with a lower revision":  {kept: kept(3, 9), other: discarded(3, 20), isNewer: true},
	} {
		var l Loss
		l.compareDatabases(c.kept, []Source{c.other})
		if (l.Newer != nil) != c.isNewer || l.Newer != nil && l.Newer.Continues != c.continues || l.maybeRestored != c.maybeRestored {
			t.Errorf("%s: %+v; maybe restored: %t", name, l.Newer, l.maybeRestored)
		}
	}
}

func emptyEntries(count uint64) *view.Log {
	log := view.NewLog(0, 0)
	for index := range count {
		log = log.Append(raftpb.Entry{Term: 2, Index: index + 1})
	}
	return log
}

func TestADatabaseIsPreferredToADamagedWALWithTheSameWrites(t *testing.T) {
	f := filesWith("a", kv.Database{Applied: 1, Revision: 2})
	l := Loss{holder: Source{Damaged: true}, heldIndex: 3}
	if l.compareDatabases(Kept{f, f.Log}, []Source{withFiles(source(2, "abc", 3))}); l.File() != "n2/db" {
		t.Errorf("the file is %q", l.File())
	}
}

func TestNoKeysAreNamedIfTheKeptOnesAreUnknown(t *testing.T) {
	f, newer := filesWith("ab", kv.Database{Applied: 1, Revision: 2, Partial: true}), withFiles(source(2, "", 4))
	newer.Files.Keys = newer.Files.Keys.Database().State(map[string]kv.Record{"a": {}}, nil)
	l := Loss{Unread: 2}
	if l.compareDatabases(Kept{f, f.Log}, []Source{newer}); l.Writes.Count != 2 || len(l.Writes.Keys) > 0 {
		t.Error(l.Text())
	}
}

func TestAWriteThatADatabaseProvesIsNotAlsoUncertain(t *testing.T) {
	for _, found := range []view.Writes{{Count: 2}, {Count: 1, Keys: []string{"a"}}} {
		l := Loss{Perhaps: view.Writes{Count: 2, Keys: []string{"a"}}}
		if l.include(found); l.Perhaps.Count != 0 || l.Perhaps.Keys != nil {
			t.Errorf("after %+v, %+v remain", found, l.Perhaps)
		}
	}
}
