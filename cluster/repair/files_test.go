package repair

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// filesWith returns files with a log of puts, and a database.
func filesWith(keys string, db kv.Database) *Files {
	f := withFiles(source(1, keys, 0)).Files
	setDatabase(f, db)
	return f
}

func TestDatabasesDifferOnlyIfTheFilesShowIt(t *testing.T) {
	const differ, agree, unknown = "differ", "agree", "unknown"
	at := func(applied uint64, revision int64) *Files {
		return filesWith("abcde", kv.Database{Applied: applied, Revision: revision})
	}
	// compacted has one key, and a checksum that differs from all others.
	compacted := func(upTo, revision int64, key string, partial bool) *Files {
		f := at(uint64(revision), revision)
		f.Compacted, f.Sums[0].Sum = upTo, uint64(upTo+10*int64(key[0]))
		f.Keys = kv.Database{Applied: uint64(revision), Revision: revision, Partial: partial}.State(map[string]kv.Record{key: {}}, nil)
		return f
	}
	withLog := func(f *Files, log *view.Log) *Files { f.Log = log; return f }
	const announcement = "\x08\x01\x12\x03PUT\x1a\x17/0/members/1/attributes\x22\x0c" + `{"name":"a"}` + "\x28\x00"
	announces := emptyEntries(3).Append(raftpb.Entry{Term: 2, Index: 4, Data: []byte(announcement)})
	unread := at(3, 4)
	unread.Sums = nil
	for name, c := range map[string]struct {
		a, b *Files
		want string
	}{
		"one was not read":                {at(3, 9), unread, unknown},
		"a revision went back":            {at(3, 4), at(4, 3), differ},
		"a write that no entry explains":  {at(3, 4), withLog(at(4, 5), emptyEntries(4)), differ},
		"a member's name is no write":     {at(3, 4), withLog(at(4, 5), announces), differ},
		"a write that a put explains":     {at(3, 4), at(4, 5), agree},
		"no write, and no new revision":   {at(3, 4), withLog(at(4, 4), emptyEntries(4)), agree},
		"the log lacks the last entry":    {at(2, 3), withLog(at(4, 4), emptyEntries(3)), agree},
		"the log lacks the entries":       {at(2, 3), withLog(at(4, 5), nil), agree},
		"restored at the same index":      {at(3, 9), withLog(at(3, 9), nil), agree},
		"restored, and the log explains":  {at(3, 9), at(5, 11), agree},
		"restored, and the log has more":  {at(3, 9), at(5, 10), differ},
		"restored, and there is no log":   {at(3, 9), withLog(at(5, 11), nil), unknown},
		"restored, and the log is short":  {at(3, 9), at(6, 12), unknown},
		"restored, and too large":         {filesWith("", kv.Database{Applied: 3, Revision: 9, Partial: true}), at(5, 11), unknown},
		"other compactions, same keys":    {compacted(1, 4, "a", false), compacted(2, 4, "a", false), agree},
		"other compactions, other keys":   {compacted(1, 4, "a", false), compacted(2, 4, "b", false), differ},
		"other compactions and revisions": {compacted(1, 3, "a", false), compacted(2, 4, "b", false), unknown},
		"both compact, the first is big":  {compacted(-1, 4, "a", true), compacted(-1, 4, "b", false), unknown},
		"both compact, the second is big": {compacted(-1, 4, "a", false), compacted(-1, 4, "b", true), unknown},
	} {
		differs, compared := Differ(c.a, c.b)
		if got := map[[2]bool]string{{true, true}: differ, {false, true}: agree, {false, false}: unknown}[[2]bool{differs, compared}]; got != c.want {
			t.Errorf("%s: %q, want %s", name, got, c.want)
		}
	}
}

func TestOnlyWritesWithoutALeaderShowARestore(t *testing.T) {
	first := view.NewLog(0, 1).Append(raftpb.Entry{Term: 1, Index: 1}).Append(raftpb.Entry{Term: 1, Index: 2})
	for db, want := range map[[2]int]bool{{2, 2}: true, {2, 1}: false} {
		f := filesWith("", kv.Database{Applied: uint64(db[0]), Revision: int64(db[1])})
		if f.Log = first; f.Restored() != want {
			t.Errorf("revision %d at index %d: want %t", db[1], db[0], want)
		}
	}
}

func TestOnlyAVoterWithAllItsEntriesCanStartANewCluster(t *testing.T) {
	config := &view.Config{Voters: []view.NodeID{1}}
	if CannotForce(1, config, 3, 3) != nil || CannotForce(1, nil, 3, 3) == nil || CannotForce(2, config, 3, 3) == nil || CannotForce(1, config, 4, 3) == nil {
		t.Error("only the first of these can start")
	}
}

func TestAWALIsLackingOnlyIfNoRecordWasRead(t *testing.T) {
	if (&Files{UnreadWAL: true, Cluster: 1}).LacksWAL() || (&Files{}).LacksWAL() || !(&Files{UnreadWAL: true}).LacksWAL() {
		t.Error("only the last of these lacks its WAL")
	}
}
