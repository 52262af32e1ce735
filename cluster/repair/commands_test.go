package repair

import (
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// planCase has a text, and how often the plan of a story has it.
type planCase struct {
	text  string
	count int
	tell  func(*story)
}

func checkPlans(t *testing.T, cases map[string]planCase) {
	t.Helper()
	for name, c := range cases {
		s := newStory()
		c.tell(s)
		text := strings.Join(strings.Fields(strings.ReplaceAll(s.plan().String(), "\n#", "")), " ")
		if got := strings.Count(text, c.text); got != c.count {
			t.Errorf("%s: the plan has %q %d times, want %d:\n%s", name, c.text, got, c.count, s.plan())
		}
	}
}

const (
	moves, stops = "move old files away", ": stop etcd"
	restartsAll  = "needs a restart of all members"
)

func TestAPlanEmptiesOnlyTheHostOfARemovedMember(t *testing.T) {
	refusal := say.New("no")
	checkPlans(t, map[string]planCase{
		"a replacement":     {moves, 1, func(s *story) { s.replace() }},
		"a refused removal": {moves, 0, func(s *story) { remove, _ := s.replace(); remove.Refused = refusal }},
		"a refused add":     {moves, 0, func(s *story) { _, add := s.replace(); add.Refused = refusal }},
		"no removal":        {"add n4 on a new host", 1, func(s *story) { s.do(Add, 4, "leads up up down") }},
		"the removed member starts again": {moves, 0, func(s *story) {
			s.replace()
			s.do(Start, 3, "leads up stranger down")
		}},
		"a host is reused once": {"with the name and the host of n3", 1, func(s *story) {
			s.replace()
			s.do(Stop, 2, "down down gone down")
			s.do(Force, 4, "gone gone gone leads")
			for id := range view.NodeID(3) {
				s.do(Add, 5+id, "gone gone gone leads")
			}
		}},
		"a second wipe": {moves, 1, func(s *story) {
			s.do(Wipe, 3, "leads up down")
			s.do(Join, 3, "leads up up")
		}},
		"a wipe after a start": {moves, 2, func(s *story) {
			s.do(Join, 3, "leads up up")
			s.do(Wipe, 3, "leads up down")
		}},
	})
}

func TestAPlanStopsAndCopiesWhatTheLabDid(t *testing.T) {
	behind := func(states string) func(*story) {
		return func(s *story) {
			s.begin(states)
			s.Begin.Node(1).Log = source(1, "ab", 2).Log
		}
	}
	const starts = "start etcd, unless it runs"
	checkPlans(t, map[string]planCase{
		"an unopened member": {"unless the host is lost", 1, func(s *story) { s.Sources[2] = Source{ID: 3} }},
		"a member without a name": {stops, 1, func(s *story) {
			s.begin("leads up down")
			for _, source := range s.Sources {
				delete(source.Files.Members, 3)
			}
		}},
		"an old copy before an election": {restartsAll, 3, behind("up up up")},
		"an old copy beside a leader":    {restartsAll, 0, behind("up leads up")},
		"a stop at once":                 {starts, 2, func(s *story) { s.do(Stop, 3, "leads up down") }},
		"a later stop":                   {starts, 3, func(s *story) { s.do(Stop, 3, "leads up down").Before.Tick = 1 }},
		"a stop after another action": {starts, 3, func(s *story) {
			s.do(Transfer, 1, "leads up up")
			s.do(Stop, 3, "leads up down").Before.Tick = 0
		}},
		"a new cluster from a member that ran": {"copy the files", 4, func(s *story) {
			s.do(Transfer, 1, "down down down")
			s.do(Force, 1, "leads gone gone")
		}},
	})
}

func TestAPlanHasTheRequestsOfTheLab(t *testing.T) {
	disarm := func(alarm uint64) func(*story) {
		return func(s *story) {
			s.now.Node(1).KV = kv.Database{Alarms: []kv.Alarm{{Type: alarm}}}.State(nil, nil)
			s.do(Disarm, 0, "leads up up")
		}
	}
	checkPlans(t, map[string]planCase{
		"a learner":           {"--learner", 1, func(s *story) { s.do(AddLearner, 4, "leads up up learner") }},
		"the ID of a new one": {"cut -d, -f1", 1, func(s *story) { s.do(Remove, 3, "leads up gone") }},
		"a refusal":           {"This fails in the lab: no", 1, func(s *story) { s.do(Add, 4, "leads up up").Refused = say.New("no") }},
		"NOSPACE":             {"compact --physical", 1, disarm(kv.NoSpace)},
		"CORRUPT":             {"compact --physical", 0, disarm(kv.Corrupt)},
		"the list of a join":  {"--initial-cluster=n1=http://n1,n2=http://n2,n3=http://n3 ", 1, func(s *story) { s.do(Join, 3, "leads up up") }},
		"a removal that ends the quorum": {keepResult, 1, func(s *story) {
			s.begin("leads up down")
			s.do(Remove, 2, "up gone down")
		}},
		"the only voter removes itself": {"on n1 (http://n1): remove n1", 1, func(s *story) {
			s.begin("leads gone gone")
			s.do(Remove, 1, "gone gone gone")
		}},
	})
}

func TestAPlanWarnsOfAFailureOrAnAvoidableLoss(t *testing.T) {
	const forbids, points = "DO NOT RUN THIS PLAN", "says which data is the newest"
	// n3 has a fourth entry, and n1 goes on alone.
	discard := func(committed uint64, database State) func(*story) {
		return func(s *story) {
			s.Sources[2] = withFiles(source(3, "abcd", committed))
			s.Sources[1] = Source{ID: 2}
			s.files(3).Database.State, s.Sources[2].Damaged = database, database == Broken
			s.stopAll()
			s.do(Force, 1, "leads gone gone")
		}
	}
	checkPlans(t, map[string]planCase{
		"it works":                     {forbids, 0, func(*story) {}},
		"it fails":                     {forbids + ".", 1, (*story).stopAll},
		"it discards an intact member": {forbids, 0, discard(4, Whole)},
		"it discards a whole WAL":      {forbids + ":", 1, discard(4, Broken)},
		"it may discard a whole WAL":   {forbids, 0, discard(3, Broken)},
		"it discards something":        {points, 1, discard(4, Whole)},
		"it discards nothing":          {points, 0, func(*story) {}},
		"it may discard unknown data": {"not opened. Apart from that", 1, func(s *story) {
			s.Sources[1], s.Sources[2] = Source{ID: 2}, Source{ID: 3}
		}},
	})
}

func TestAPlanChecksOnlyWhatCanAnswer(t *testing.T) {
	const needsFiles, waits = `test -d "${DATA_DIR:?}/member"`, "endpoint health"
	checkPlans(t, map[string]planCase{
		"a stop with files": {needsFiles, 1, func(s *story) { s.do(Stop, 3, "leads up down") }},
		"a stop after a wipe": {needsFiles, 0, func(s *story) {
			s.do(Wipe, 3, "leads up down")
			s.do(Stop, 3, "leads up down")
		}},
		"a voter starts":   {waits, 2, func(s *story) { s.do(Start, 3, "leads up up") }},
		"a learner starts": {waits, 1, func(s *story) { s.do(Join, 4, "leads up up learner") }},
		"a start fails":    {waits, 1, func(s *story) { s.do(Start, 3, "leads up down") }},
		"a restore with --wal-dir": {`/wal "${WAL_DIR:?}"`, 1, func(s *story) {
			s.files(1).SeparateWAL = true
			s.do(Restore, 3, "leads up down")
		}},
	})
}

func TestAPlanDefragmentsALearnerThatRuns(t *testing.T) {
	disarm := func(alarm uint64, minor int, isUp bool) func(*story) {
		return func(s *story) {
			s.Sources[0], s.files(2).Minor = Source{ID: 1}, minor
			s.begin("leads up up learner")
			s.now.Node(4).Up, s.now.Node(1).KV = isUp, kv.Database{Alarms: []kv.Alarm{{Type: alarm}}}.State(nil, nil)
			s.do(Disarm, 0, "leads up up gone")
		}
	}
	checkPlans(t, map[string]planCase{
		"etcd 3.5":   {"etcdutl defrag --data-dir", 1, disarm(kv.NoSpace, 5, true)},
		"etcd 3.4":   {"etcdctl defrag --data-dir", 1, disarm(kv.NoSpace, 4, true)},
		"it is down": {"defrag --data-dir", 0, disarm(kv.NoSpace, 5, false)},
	})
	s := newStory()
	if disarm(kv.Corrupt, 5, true)(s); stillFull(s.Actions[0]) != nil {
		t.Error("CORRUPT is taken for a full database")
	}
}

func TestAPlanWarnsOfAMemberThatReturnsWithoutFiles(t *testing.T) {
	const warning = "forgets its votes"
	checkPlans(t, map[string]planCase{
		"an old member": {warning, 1, func(s *story) { s.do(Join, 3, "leads up up") }},
		"a restart":     {warning, 0, func(s *story) { s.do(Start, 3, "leads up up") }},
		"a replacement": {warning, 0, func(s *story) { s.replace() }},
		"a first start": {warning, 0, func(s *story) {
			for _, source := range s.Sources {
				source.Files.Members[3] = Member{PeerURLs: []string{"http://n3"}}
			}
			s.do(Join, 3, "leads up up")
		}},
	})
}

func TestAPlanAllowsForReleasesThatCutAppliedEntries(t *testing.T) {
	const flag, warning = "--snapshot-count=1 &", "Restore its database instead"
	force := func(minor int, commit uint64) func(*story) {
		return func(s *story) {
			s.stopAll()
			s.files(2).Minor, s.files(2).Commit = minor, commit
			s.do(Force, 2, "gone leads gone")
		}
	}
	checkPlans(t, map[string]planCase{
		"3.4 saves a snapshot":                {flag, 1, force(4, 2)},
		"the plan says why":                   {"can lack writes that the database has", 1, force(4, 2)},
		"the version is unknown":              {flag, 1, force(0, 3)},
		"3.5 has saved its commit index":      {flag, 0, force(5, 3)},
		"it needs no warning":                 {warning, 0, force(5, 3)},
		"3.5 has applied more":                {warning, 1, force(5, 2)},
		"3.6 has applied more":                {warning, 1, force(6, 2)},
		"3.7 keeps what it has applied":       {warning, 0, force(7, 2)},
		"the removals of 3.4 fill the gap":    {warning, 0, force(4, 1)},
		"3.4 has applied more than they fill": {warning, 1, force(4, 0)},
	})
}
