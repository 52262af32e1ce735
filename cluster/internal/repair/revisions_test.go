package repair

import (
	"strings"
	"testing"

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
