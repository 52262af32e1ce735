package story_test

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/internal/caption/story"
)

func TestACaptionSaysWhatANodeLosesAndWhy(t *testing.T) {
	for script, want := range map[string]string{
		"isolate 3;put x 1;settle;heal;campaign 3;settle": "n1 steps down: a MsgVote of n3 has the higher term 3. " +
			"n1 refuses to vote for n3: its log ends at 2/5, and that of n3 only at 2/4.",
		"isolate 1;put a 1;campaign 2;settle;heal;run 2":         "n1 overwrites the entry 2/5 (a=1), because the leader has an entry of term 3 there.",
		"isolate 1;put a 1;put b 2;campaign 2;settle;heal;run 2": "n1 overwrites the entry 2/5 (a=1) and 1 more",
	} {
		for _, version := range []string{"3.5", "3.7", "3.7 async=true"} {
			s, captions := session.New(""), ""
			defer s.Close()
			for _, line := range labtest.Lines("cluster raft=" + version + ";settle;campaign 1;settle;" + script) {
				if _, err := s.Do(line); err != nil {
					t.Fatal(err)
				}
			}
			for at := range s.Lab().View().Step {
				captions += story.ReadyAt(s.Lab().Step, 0, at).String()
			}
			if strings.Count(captions, want) != 1 {
				t.Errorf("%s: the captions must have %q once: %s", version, want, captions)
			}
		}
	}
}

func TestAFormerLeaderChecksForNoRead(t *testing.T) {
	s := session.New("")
	defer s.Close()
	for _, line := range labtest.Lines("cluster checkquorum=true;settle;campaign 1;settle;isolate 1;read a via 1;settle;tick 1 25;stage 1") {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	lab := s.Lab()
	at := lab.View().Step
	for lab.Step(at).NewReady() == nil {
		at--
	}
	if got := story.ReadyAt(lab.Step, 0, at).String(); !strings.HasSuffix(got, "(CheckQuorum). n1 is a follower, and knows no leader.") {
		t.Errorf("the caption is %q", got)
	}
}
