package repair

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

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
