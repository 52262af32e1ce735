package repair

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// verdictCase has a part of the verdict after a story.
type verdictCase struct {
	want string
	tell func(*story)
}

const works = "it works: all members run"

func checkVerdicts(t *testing.T, cases map[string]verdictCase) {
	t.Helper()
	for name, c := range cases {
		s := newStory()
		c.tell(s)
		if got := s.plan().Verdict().String(); !strings.Contains(got, c.want) {
			t.Errorf("%s: %s; want %q", name, got, c.want)
		}
	}
}

func TestTheVerdictJudgesEachAction(t *testing.T) {
	doubt := say.New("a file was not read")
	checkVerdicts(t, map[string]verdictCase{
		"a refused request": {"it fails: n1: no", func(s *story) { s.do(Remove, 3, "leads up up").Refused = say.New("no") }},
		"a wipe while all are down": {works, func(s *story) {
			s.do(Transfer, 1, "leads up up")
			s.do(Stop, 3, "down down down")
			s.do(Wipe, 3, "down down down")
			s.do(Start, 3, "leads up up")
		}},
		"a start with an old address": {works, func(s *story) {
			s.files(3).Members[3] = Member{Name: "n3", PeerURLs: []string{"http://old"}}
			s.do(Start, 3, "leads up up")
		}},
		"a join beside different databases": {"does not know whether it works: the databases of n1 and n3 differ", func(s *story) {
			s.diverge(3)
			s.do(Join, 4, "leads up gone up")
		}},
		"a start beside different databases": {works, func(s *story) {
			s.diverge(3)
			s.do(Start, 2, "leads up gone")
		}},
		"a new cluster from files of another one": {works, func(s *story) {
			s.stopAll()
			s.files(2).Cluster = 2
			s.do(Force, 2, "gone leads gone")
		}},
		"a new cluster from doubtful files": {doubt.String(), func(s *story) {
			s.stopAll()
			s.files(2).Doubt = doubt
			s.do(Force, 2, "gone leads gone")
		}},
		"a new cluster without files": {works, func(s *story) {
			s.stopAll()
			s.do(Wipe, 2, "down down down")
			s.do(Force, 2, "gone leads gone")
		}},
		"a start from doubtful files": {doubt.String(), func(s *story) { s.files(2).Doubt = doubt }},
		"a start of a new member":     {works, func(s *story) { s.do(Add, 4, "leads up up down"); s.do(Start, 4, "leads up up up") }},
		"a restore beside lost WALs": {works, func(s *story) {
			s.stopAll()
			for _, source := range s.Sources {
				source.Files.UnreadWAL, source.Files.Cluster = true, 0
			}
			s.do(Restore, 1, "down down down").Files = withFiles(source(1, "abc", 3)).Files
			s.do(Start, 1, "leads gone gone")
		}},
	})
}

func TestAChangeMustBeCommittedBeforeTheNextCommand(t *testing.T) {
	const open = "the change of n4 was not committed"
	addThen := func(applied int, kind Kind, id view.NodeID) func(*story) {
		return func(s *story) {
			s.do(Add, 4, "leads up up down").Applied = applied
			s.do(kind, id, "leads up up up")
		}
	}
	checkVerdicts(t, map[string]verdictCase{
		"never":                          {open, addThen(0, Join, 4)},
		"with the vote of the new one":   {works, addThen(2, Join, 4)},
		"after the shown step":           {open, addThen(3, Join, 4)},
		"during another action":          {open, addThen(2, Start, 4)},
		"during the join of another one": {open, addThen(2, Join, 5)},
		"after the last action":          {open, func(s *story) { s.do(Add, 4, "leads up up up").Applied = 2 }},
	})
}

func TestTheVerdictJudgesTheLogsWithWhichMembersStart(t *testing.T) {
	withChange := func(v *view.View, ids ...view.NodeID) {
		for _, id := range ids {
			n := v.Node(id)
			n.Log, n.Applied = n.Log.Append(raftpb.Entry{Term: 2, Index: 4, Type: raftpb.EntryConfChange}), 4
		}
	}
	compact := func(s *story) { s.Sources[0].Log = view.NewLog(3, 2) }
	checkVerdicts(t, map[string]verdictCase{
		"the newest log is compacted": {works, compact},
		"a majority is behind it": {"a majority lacks committed entries", func(s *story) {
			compact(s)
			s.Begin.Node(2).Log, s.Begin.Node(3).Log = source(2, "ab", 2).Log, source(3, "ab", 2).Log
			s.do(Transfer, 1, "leads up up")
		}},
		"the configuration is unknown": {works, func(s *story) { s.Sources[0].Config = nil }},
		"all have an open change":      {works, func(s *story) { withChange(s.Begin, 1, 2, 3) }},
		"a later start lacks a change": {works, func(s *story) {
			withChange(s.do(Start, 3, "leads up up").After, 1, 2)
			s.do(Transfer, 1, "leads up up")
		}},
	})
}

func TestTheVerdictJudgesTheClusterAtTheEnd(t *testing.T) {
	const behind, differ = "n2 has not caught up", "it fails: the databases of n1 and n2 differ"
	keys := func(value string, partial bool) *kv.State {
		return kv.Database{Partial: partial}.State(map[string]kv.Record{"k": {Value: value}}, nil)
	}
	otherKeys := func(s *story, first, second bool) {
		s.now.Node(1).KV, s.now.Node(2).KV, s.now.Node(3).KV = keys("a", first), keys("b", second), keys("a", first)
	}
	wiped := func(id view.NodeID) func(*story) {
		return func(s *story) {
			s.stopAll()
			s.do(Wipe, id, "leads up up")
			otherKeys(s, true, true)
		}
	}
	checkVerdicts(t, map[string]verdictCase{
		"a different database is gone":    {works, func(s *story) { s.diverge(3); s.do(Remove, 3, "leads up gone") }},
		"a different database is leaving": {works, func(s *story) { s.diverge(3); s.do(Remove, 3, "leads up leaving") }},
		"the leader was removed":          {"there is no leader yet", func(s *story) { s.now.Node(1).Removed = true }},
		"only an old configuration has a majority": {"no majority", func(s *story) {
			s.begin("up up down down down")
			s.now.Node(3).Config = s.Sources[2].Config
		}},
		"one follows another leader":       {behind, func(s *story) { s.now.Node(2).Lead = 3 }},
		"one has not applied all":          {behind, func(s *story) { s.now.Node(2).Applied = 2 }},
		"one would skip new entries":       {behind, func(s *story) { s.now.Node(2).KV = kv.Database{Applied: 9}.State(nil, nil) }},
		"the keys differ":                  {differ, func(s *story) { otherKeys(s, false, false) }},
		"keys of the leader are unknown":   {works, func(s *story) { otherKeys(s, true, false) }},
		"keys of the follower are unknown": {works, func(s *story) { otherKeys(s, false, true) }},
		"the leader began without files":   {works, wiped(1)},
		"the follower began without files": {works, wiped(2)},
		"the files were not compared": {"cannot be compared", func(s *story) {
			otherKeys(s, true, true)
			s.files(2).Sums = nil
		}},
	})
}

func TestAnUntestedSituationHasNoVerdict(t *testing.T) {
	minors := func(all ...int) func(*story) {
		return func(s *story) {
			for i, minor := range all {
				s.Sources[i].Files.Minor = minor
			}
		}
	}
	voters := func(ids ...view.NodeID) func(*story) {
		return func(s *story) {
			s.stopAll()
			s.Sources[0].Config = &view.Config{Voters: ids}
			s.do(Force, 1, "leads gone gone")
		}
	}
	restored := func(change func(*story)) func(*story) {
		return func(s *story) {
			for _, source := range s.Sources {
				setDatabase(source.Files, kv.Database{Applied: 3, Revision: 9})
			}
			change(s)
		}
	}
	checkVerdicts(t, map[string]verdictCase{
		"one version is unknown":   {works, minors(0, 5, 5)},
		"all versions are unknown": {"do not have the version", minors(0, 0, 0)},
		"a later version":          {"compared with etcd 3.8", minors(8, 8, 8)},
		"two voters":               {"(voters: 2)", voters(1, 2)},
		"seven voters":             {"(voters: 7)", voters(1, 2, 3, 4, 5, 6, 7)},
		"equal restores":           {works, restored(func(*story) {})},
		"one is not opened":        {works, restored(func(s *story) { s.Sources[2] = Source{ID: 3} })},
		"one is damaged":           {works, restored(func(s *story) { s.Sources[2].Damaged = true; setDatabase(s.files(3), kv.Database{}) })},
		"only one was opened": {works, restored(func(s *story) {
			s.Sources, s.files(1).Sums = s.Sources[:1], nil
		})},
	})
}

func TestAPlanJudgesNothingWhileFilesAreAbsent(t *testing.T) {
	const wal, database, both = "open each WAL", "open each data directory", "could not match"
	for name, c := range map[string]struct {
		wal, database State
		want          []string
	}{
		"a WAL":      {NotGiven, Whole, []string{wal}},
		"a database": {Whole, NotGiven, []string{database}},
		"both":       {NotGiven, NotGiven, []string{wal, database, both}},
	} {
		s := newStory()
		s.stopAll()
		s.files(1).WAL.State, s.files(2).Database.State = c.wal, c.database
		p := s.plan()
		if p.Fails != nil || len(p.howToGive) != len(c.want) {
			t.Fatalf("%s: %s", name, p)
		}
		for i, want := range c.want {
			if !strings.Contains(p.howToGive[i].String(), want) {
				t.Errorf("%s: %s; want %q", name, p.howToGive[i], want)
			}
		}
	}
}

func TestAPlanCoversNoReuseOfAnID(t *testing.T) {
	for line, want := range map[string]bool{"": true, "add 4": true, "add 4 again": false, "note again": true} {
		if Models(line) != want {
			t.Errorf("%q: want %t", line, want)
		}
	}
}

func TestALeaderThatKeptRunningCanRememberAMemberThatWasDown(t *testing.T) {
	const panics = "does not know whether it works: n3 panics if it lacks entries that it has acknowledged to n1"
	n3IsDown := func(tell func(*story)) func(*story) {
		return func(s *story) {
			s.begin("leads up down")
			tell(s)
			s.now = s.view("leads up up") // all have caught up
			s.now.Step = len(s.Actions)
		}
	}
	restore := func(s *story) { s.do(Restore, 3, "leads up down").Files = s.files(3) }
	startWith := func(s *story, log string) { s.do(Start, 3, "leads up up").After.Node(3).Log = source(3, log, 1).Log }
	checkVerdicts(t, map[string]verdictCase{
		"without files":      {panics, n3IsDown(func(s *story) { s.do(Join, 3, "leads up up") })},
		"from an old copy":   {panics, n3IsDown(func(s *story) { restore(s); startWith(s, "a") })},
		"from a whole copy":  {works, n3IsDown(func(s *story) { restore(s); startWith(s, "abc") })},
		"from its own files": {works, n3IsDown(func(s *story) { startWith(s, "a") })},
		"after a transfer": {works, n3IsDown(func(s *story) {
			s.do(Transfer, 2, "up leads down")
			s.do(Join, 3, "up leads up")
		})},
		"in a later term": {works, n3IsDown(func(s *story) {
			s.do(Transfer, 1, "leads up down").After.Node(1).Term++
			s.do(Join, 3, "leads up up")
		})},
		"the lab can try it": {works, n3IsDown(func(s *story) {
			s.Begin.Node(1).Progress = []view.Progress{{ID: 3, Match: 1}}
			restore(s)
			startWith(s, "a")
		})},
	})
}
