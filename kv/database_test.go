package kv

import (
	"errors"
	"fmt"
	"testing"
)

func TestADatabaseAppliesEntriesAsEtcdDoes(t *testing.T) {
	t.Parallel()
	s := NewStore(Database{Applied: 1, Revision: 5}.State(map[string]Record{"a": {"0", 5, 5, 1, 7}}, [][]byte{message(1, 7, 2, 60)}))
	ifMod := func(revision int, value string) []byte {
		return entry(fieldTransaction, 1, message(2, 2, 3, "b", 6, revision), 2, message(2, message(1, "b", 2, value)))
	}
	for i, step := range []struct {
		data []byte
		want string
	}{
		{putEntry("a", "applied before"), "5 map[a:0]"},
		{entry(fieldPut, 1, "b", 2, "no such lease", 3, 8), "5 map[a:0]"},
		{entry(fieldPut, 1, "b", 2, "1", 3, 7), "6 map[a:0 b:1]"},
		{ifMod(5, "2"), "6 map[a:0 b:1]"},
		{ifMod(6, "2"), "7 map[a:0 b:2]"},
		{entry(fieldAlarm, 1, activate, 2, 1, 3, NoSpace), "7 map[a:0 b:2]"},
		{ifMod(7, "3"), "7 map[a:0 b:2]"},
		{s.State().Expired(60)[0], "8 map[b:2]"},
		{Alarm{1, NoSpace}.Disarm(), "8 map[b:2]"},
		{Put{Key: "b", Val: "4"}.Encode(), "9 map[b:4]"},
		{entry(fieldAuthOn), "9 map[b:4]"},
		{putEntry("b", "perhaps denied"), "9 map[b:(unknown)]"},
	} {
		_, applied := s.Apply(uint64(i+1), step.data)
		snapshot, err := s.Snapshot()
		s = NewStore(Database{}.State(nil, nil))
		if err := errors.Join(applied, err, s.Recover(snapshot)); err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(s.State().Database().Revision, s.State().Map()); got != step.want {
			t.Errorf("after %s: %s, want %s", Describe(step.data), got, step.want)
		}
	}
}
