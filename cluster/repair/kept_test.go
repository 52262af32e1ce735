package repair

import (
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

func TestTheKeptDatabaseIsThatOfTheLastLeaderWithItsOwn(t *testing.T) {
	elect := func(s *story, id view.NodeID, first uint64) {
		s.do(Elected, id, "leads up up").Before.Node(id).Log = view.NewLog(first-1, 2)
	}
	for name, c := range map[string]struct {
		tell func(*story)
		// origin is the path of the kept database.
		origin string
		forced bool
	}{
		"the first leader":           {func(*story) {}, "n1/db", false},
		"the next one":               {func(s *story) { elect(s, 2, 4) }, "n2/db", false},
		"one that got a snapshot":    {func(s *story) { elect(s, 2, 5) }, "n1/db", false},
		"the same as the first one":  {func(s *story) { s.stopAll(); elect(s, 2, 5) }, "n2/db", false},
		"a new cluster":              {func(s *story) { s.do(Force, 2, "gone leads gone") }, "n2/db", true},
		"a refused new cluster":      {func(s *story) { s.do(Force, 2, "leads up up").Refused = say.New("no") }, "n1/db", false},
		"a leader after a step back": {func(s *story) { elect(s, 2, 4); s.now = s.Begin }, "n1/db", false},
		"a restored leader": {func(s *story) {
			s.do(Restore, 2, "leads up up").Files = withFiles(source(9, "abc", 3)).Files
			elect(s, 2, 4)
		}, "n9/db", false},
	} {
		s := newStory()
		c.tell(s)
		if l := s.lineageUpTo(s.now.Step); l.origin.Files == nil || l.origin.Files.Database.Path != c.origin || l.forced != c.forced {
			t.Errorf("%s: the origin is %+v, and forced is %t", name, l.origin.Files, l.forced)
		}
	}
}

func TestANewerDatabaseIsLostUnlessAMemberRunsWithIt(t *testing.T) {
	for name, c := range map[string]struct {
		kind   Kind
		states string
		isLost bool
	}{
		"it runs":           {Start, "leads up up", false},
		"it is down":        {Stop, "leads up down", true},
		"it is no member":   {Remove, "leads up stranger", true},
		"it has lost files": {Wipe, "leads up up", true},
	} {
		s := newStory()
		setDatabase(s.files(3), kv.Database{Applied: 9, Revision: 8})
		s.do(c.kind, 3, c.states)
		if loss := s.lossAt(s.now); (loss.Newer != nil) != c.isLost {
			t.Errorf("%s: %s", name, loss.Discards())
		}
	}
}

func TestEntriesOfRestoredFilesAreOld(t *testing.T) {
	s := newStory()
	s.do(Restore, 2, "leads up up").Files = withFiles(source(2, "abcd", 4)).Files
	for keys, want := range map[string]uint64{"abcde": 4, "abcx": 3} {
		if last := s.oldPart(source(2, keys, 3).Log).Last(); last != want {
			t.Errorf("the old entries of %s end at %d", keys, last)
		}
	}
	if s.Actions = nil; s.oldPart(source(2, "abcd", 3).Log).Last() != 3 {
		t.Error("the entries of the opened files are not old")
	}
}

func TestNoLossIsCountedWithoutALeaderOrDiscardedData(t *testing.T) {
	s := newStory()
	if s.stopAll(); s.lossAt(s.now) != nil {
		t.Error(s.lossAt(s.now).Text())
	}
}
