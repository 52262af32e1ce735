package repair

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// source returns a member of three whose log has a put for each letter. A dot is a compacted entry.
func source(id view.NodeID, keys string, committed uint64) Source {
	log := view.NewLog(0, 0)
	for _, key := range keys {
		log = log.Append(raftpb.Entry{Term: 2, Index: log.Last() + 1, Data: kv.Put{Key: string(key)}.Encode()})
		if key == '.' {
			log = view.NewLog(log.Last(), 2)
		}
	}
	return Source{ID: id, Log: log, Committed: committed, Config: &view.Config{Voters: []view.NodeID{1, 2, 3}}}
}

func TestLossOfANewClusterFromTheFirstMember(t *testing.T) {
	for want, all := range map[string][]Source{
		"0":        {source(1, "abc", 2), source(2, "ab", 2), source(3, "ab", 1)},
		"2 (b, c)": {source(1, "abc", 1), source(2, "abcd", 3), source(3, "abc", 1)},
		"1 (x)":    {source(1, "abc", 3), source(2, "ax", 2), source(3, "abc", 3)},
		"none known; 1 more may have been acknowledged (c)":                {source(1, "ab", 2), source(2, "abc", 2), source(3, "abc", 2)},
		"none known; 1 more may have been acknowledged (d)":                {source(1, "abd", 2), source(2, "a", 1), source(3, "ab", 2)},
		"none known; the files of n3 are damaged or were not opened":       {source(1, "a", 1), source(2, "a", 1), {ID: 3}},
		"unknown; the files of n2, n3 are damaged or were not opened":      {source(1, "a", 1), {ID: 2}, {ID: 3}},
		"unknown; 3 committed entries cannot be read in any log":           {source(1, "a", 1), source(2, "a", 4), source(3, "", 3)},
		"at least 2 (b, e); 2 committed entries cannot be read in any log": {source(1, "a", 1), source(2, "ab", 5), source(3, "....e", 5)},
		"at least 1 (d); 2 committed entries cannot be read in any log":    {source(1, "a", 1), source(2, "...d", 4), source(3, "....", 4)},
	} {
		if got := Lost(all, all[0].Forced()).Text().String(); got != "lost writes: "+want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func TestALaterSnapshotDoesNotHideALoss(t *testing.T) {
	all := []Source{source(1, "a", 1), source(2, "abc", 3), source(3, "abc", 3)}
	if l := Lost(all, all[0].Log, view.NewLog(9, 3)); l.Writes.Count != 2 {
		t.Error(l.Text())
	}
}

func TestAnEntryOfAnUnknownProgramIsNotZeroWrites(t *testing.T) {
	all := []Source{source(1, "a", 1), source(2, "a", 2)}
	all[1].Log = all[1].Log.Append(raftpb.Entry{Term: 2, Index: 2, Data: []byte("SET b")})
	if l := (Kept{Log: all[0].Log}).Lacks(all); l.Unread != 1 || !l.AtLeast() {
		t.Error(l.Text())
	}
}

func TestALossIsCertainOnlyAsFarAsTheLogsConfirmIt(t *testing.T) {
	damaged := func(s Source) Source { s.Damaged = true; return s }
	withUnreadWAL := func(s Source) Source { s = withFiles(s); s.Files.UnreadWAL = true; return s }
	withEntry := func(s Source, e raftpb.Entry) Source { s.Log = s.Log.Append(e); return s }
	neverStarted := withFiles(source(1, "a", 1))
	delete(neverStarted.Files.Members, 3)
	a, b := source(1, "a", 1), kv.Put{Key: "b"}.Encode()
	const unread = "none known; the files of n3 are damaged or were not opened"
	for name, c := range map[string]struct {
		all  []Source
		want string
	}{
		"a member never started":      {[]Source{neverStarted, source(2, "a", 1), {ID: 3}}, "0"},
		"a log is damaged":            {[]Source{a, source(2, "a", 1), damaged(source(3, "a", 1))}, unread},
		"a snapshot is damaged":       {[]Source{a, source(2, "a", 1), damaged(withFiles(source(3, "a", 1)))}, unread},
		"a log was not read to end":   {[]Source{a, source(2, "a", 1), withUnreadWAL(source(3, "a", 1))}, unread},
		"a key is written twice":      {[]Source{a, source(2, "abb", 3), source(3, "a", 1)}, "2 (b)"},
		"another one is committed":    {[]Source{a, source(2, "ax", 1), source(3, "ab", 2)}, "at least 1 (b); 1 more may have been acknowledged (x)"},
		"an entry is not confirmed":   {[]Source{a, source(2, "ab", 1), source(3, "..", 2)}, "unknown; 1 more may have been acknowledged (b); no log confirms 1 committed entry"},
		"the kept one is unconfirmed": {[]Source{source(1, "ab", 1), source(2, "..", 2), source(3, "..", 2)}, "none known; no log has the committed entry 2 any more"},
		"so is one before a loss":     {[]Source{source(1, "abx", 1), source(2, "..c", 3), source(3, "..c", 3)}, "at least 1 (c); no log has the committed entry 2 any more"},
		"a later one confirms it":     {[]Source{source(1, "abc", 1), source(2, "..c", 3), source(3, "..c", 3)}, "0"},
		"the term differs":            {[]Source{source(1, "ab", 1), withEntry(source(2, "a", 2), raftpb.Entry{Term: 3, Index: 2, Data: b}), source(3, "a", 1)}, "1 (b)"},
		"the type differs": {
			[]Source{withEntry(a, raftpb.Entry{Term: 2, Index: 2, Type: raftpb.EntryConfChange, Data: b}), source(2, "ab", 2), source(3, "a", 1)}, "1 (b)",
		},
	} {
		if got := Lost(c.all, c.all[0].Log).Text().String(); got != "lost writes: "+c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestUnreadEntriesMayBeDiscardedData(t *testing.T) {
	l := &Loss{Unread: 1, Unknown: say.New("unread")}
	if got := say.New("%v: %s", l.Count(), l.Discards()).String(); got != "unknown: it may discard newer data" {
		t.Error(got)
	}
	l = &Loss{holder: withFiles(source(1, "a", 1))}
	if l.Discards() != nil {
		t.Error(l.Discards())
	}
}

func TestOnlyRequestsOfAnUnknownProgramCountAsUnread(t *testing.T) {
	for name, c := range map[string]struct {
		entry  raftpb.Entry
		isEtcd bool
	}{
		"a put":             {entry: raftpb.Entry{Data: kv.Put{Key: "b"}.Encode()}},
		"an empty entry":    {},
		"a change":          {entry: raftpb.Entry{Type: raftpb.EntryConfChange, Data: []byte{1}}},
		"a request of etcd": {raftpb.Entry{Data: kv.Alarm{Type: kv.NoSpace}.Disarm()}, true},
	} {
		all := []Source{source(1, "a", 1), source(2, "a", 2)}
		if c.isEtcd {
			all[0] = withFiles(all[0])
		}
		c.entry.Term, c.entry.Index = 2, 2
		all[1].Log = all[1].Log.Append(c.entry)
		if l := (Kept{all[0].Files, all[0].Log}).Lacks(all); l.Entries != 1 || l.AtLeast() {
			t.Errorf("%s: %s", name, l.Text())
		}
	}
}

func TestTheNewestLostWriteIsSoughtInTheMostUsableFiles(t *testing.T) {
	member := func(id view.NodeID, committed uint64) Source { return withFiles(source(id, "ab", committed)) }
	unread, empty := member(2, 2), member(2, 2)
	unread.Files.UnreadWAL = true
	empty.Log = empty.Log.Append(raftpb.Entry{Term: 2, Index: 3})
	empty.Committed, empty.Damaged = 3, true
	for name, second := range map[string]Source{"an incomplete log": unread, "a lower commit index": member(2, 1), "an empty entry": empty} {
		all := []Source{withFiles(source(1, "a", 1)), second, member(3, 2)}
		if file := Lost(all, all[0].Log).File(); file != "n3/wal" {
			t.Errorf("beside %s, the file is %s", name, file)
		}
	}
}

func TestAnotherHistoryIsNotAdvisedAsLossless(t *testing.T) {
	for other, want := range map[string]string{
		"ax": "n2 has another history, so a repair that keeps it loses other writes: 1 (x). Choose one history",
		"a":  "n2 can start from its files, so try a repair that keeps them",
	} {
		all := []Source{withFiles(source(1, other, uint64(len(other)))), withFiles(source(2, "abc", 3))}
		if got := Lost(all, all[0].Log).HowToKeep(all).String(); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}
