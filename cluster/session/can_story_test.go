package session

import (
	"strings"
	"testing"

	"raftviz/cluster/explore"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

// tell returns the answer to a question after some lines, with single blanks in place of its line breaks.
func tell(t *testing.T, setup, question string) string {
	t.Helper()
	output, err := newSession(t, labtest.Lines(setup)...).Do(question)
	if _, isWay := output.(*explore.Way); err != nil || !isWay {
		t.Fatalf("%s: the answer is %v, and the error %v", question, output, err)
	}
	return strings.Join(strings.Fields(say.English(output)), " ")
}

func TestAYesTellsTheVotesAndTheOverwrites(t *testing.T) {
	got := tell(t, "cluster nodes=5; given logs=1,2,4 | 1,2 | 1,2 | 1 | 1,3", "can entry(2, 2).term == 3")
	const want = "yes, with this script from step 0: campaign 5 settle " +
		"n5 wins term 5 with a log that ends at 3/2. " +
		"It gets the vote of n2, n3 and n4, because its last term is higher. " +
		"n1 refuses to vote for n5: its log ends at 4/3, and that of n5 only at 3/2. " +
		"n5 overwrites 2/2 with 3/2 on n1, n2 and n3. " +
		"This also removes the rest of the log of n1. " +
		"The condition comes true in step 78: n2 overwrote 2/2 empty with 3/2."
	if got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestCanFindsAReadyThatTwoMessagesHaveFilled(t *testing.T) {
	for _, cluster := range labtest.Sample([]string{"cluster catchup=0", "cluster", "cluster raft=3.7", "cluster nodes=5 raft=3.7 async=true"}, 4) {
		for _, fields := range []string{
			"ready(2).snapshot != nil && len(ready(2).entries) > 0",
			"len(ready(2).readStates) > 0 && len(ready(2).entries) > 0",
		} {
			if got := tell(t, cluster+"; settle; campaign 1; settle", "can "+fields); !strings.HasPrefix(got, "yes") {
				t.Errorf("%s; can %s: %s", cluster, fields, got)
			}
		}
	}
}

func TestAYesNamesItsDetours(t *testing.T) {
	const (
		led     = "settle; campaign 1; settle"
		lagging = led + "; isolate 3; put x 1; settle; heal"
		learner = "cluster nodes=4 index=1 voters=1,2,3 learners=4"
		cutPut  = led + "; isolate 1; put y 1 via 1"
		lostPut = cutPut + "; campaign 2; settle; heal; run 3"
		forbid  = "To forbid that, ask with: "
	)
	for _, tt := range labtest.Sample([]struct{ name, setup, question, want, unwanted string }{
		{"catch-up", "given logs=1,1 | 1,1 | 1", "can leader == 3", "and the log changes. " + forbid + "before leader != 0", "without="},
		{"learner", learner, "can leader == 4", "promotes n4 from learner to voter. " + forbid + "without=add,", "present log"},
		{"new member", led, "can leader == 4", "changes the members: voters=(n1 n2 n3 n4)", "next leader"},
		{"repair", lagging, "can leader == 3", "the script first repairs it. " + forbid + "before node(3).last != 4", "leads first"},
		{"a second search avoids the detour", led, "can len(ready(3).entries) > 1 && len(ready(3).committedEntries) > 1", "yes", forbid},
		{"the winner leads twice", "cluster nodes=1", "can leader == 1 && node(1).last > 2 && term > 2", "n1 wins term 3", forbid},
		{"direct", "given logs=1,1 | 1,1 | 1", "can leader == 2", "n2 wins term 2", forbid},
		{"a candidate that is not behind", "given logs=1 | 1 | 1", "can leader == 2 && entry(2, 3).term == 3", "n2 wins", "present log"},
		{"asked for the change", led, "can 4 in node(2).voters", "add 4", forbid},
		{"the user's change", led + "; add 4", "can leader == 4", "n4 wins", "members"},
		{"the goal is no election", "given logs=1,1 | 1,1 | 1", "can node(3).commit > 3 && term == 3", "wins", forbid},
		{"two leaders in turn", "given logs=3 | 3 | 3", "can entry(2, 2).term == 4 && entry(3, 2).term == 5 && node(1).last == 1", "wins term 5", "next leader"},
		{"the second leader is named", "given logs=3 | 3 | 3", "can leader == 3 && entry(2, 2).term == 4 && entry(3, 2).term == 5", "wins term 5", forbid},
		{"two leaders at once", "settle", "can len(leaders) == 2", "wins", forbid},
		{"a repair that the question needs", "given logs=1,1 | 1,1 | 1", "can leader == 3 && node(3).last > 2", "not win with its present log", forbid},
		{"a lost put", lostPut, `can node(2).kv["y"] == "1"`, "puts y again, as a new request", "before"},
		{"a lost key", lostPut, `can "y" in node(2).kv`, forbid + "without=put", "before"},
		{"a lost put with names", "cluster names=a,b,c; " + strings.Replace(lostPut, "via 1", "via a", 1), `can node(2).kv.y == "1"`, "without=put", "before"},
		{"another value", lostPut, `can node(2).kv.y == "2"`, "put y 2", forbid},
		{"a put that can still commit", cutPut + "; heal", `can node(2).kv.y == "1"`, "yes", "put y 1"},
		{"a put that the question does not name", led + "; put x 1; settle", "can node(1).last == 6 && term == 2", "put x 1", forbid},
		{"a compacted entry", "given logs=1,1,2 | 1,1,2 | 1,1,2; given 1 commit=3", "can entry(1, 3)?.term != 2", "Such an entry is nil, but not lost.", "overwrites"},
		{"a question about compaction", led, "can entry(1, 1) == nil && node(1).first > 1", "yes", "not lost"},
		{"a late vote for a leader", led + "; campaign 2; ready 2; deliver 2->3; ready 3; deliver 3->2; put x 1 via 1", `can node(3).kv.x == "1"`, "n1 wins", "n2 asks"},
		{"violation", "violate vote-for-any-log", "can len(violations) > 0", "Raft would reject it", forbid},
	}, 10) {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			if got := tell(t, tt.setup, tt.question); !strings.Contains(got, tt.want) || strings.Contains(got, tt.unwanted) {
				t.Errorf("the answer is %s", got)
			}
		})
	}
}

func TestAStoryHasAWholeQuorumAndEndsWithTheCondition(t *testing.T) {
	const led = "settle; campaign 3; settle; "
	for _, c := range labtest.Sample([]struct{ setup, question, want string }{
		{"cluster nodes=5; settle; campaign 1; ready 1; deliver 1->2; ready 2; drop 1->4; drop 1->5", "can leader == 1 before leader != 0",
			"It has had the vote of n2 since before the script. It gets the vote of n3"},
		{"cluster; " + led + "put x 1; settle", "can gotStale faults=0", "answers with the old value x=1, although the put x="},
		{"cluster; " + led + "violate drop-confchange-apply on 1; violate drop-confchange-apply on 2", `can "election-safety" in violations`,
			"election-safety is violated"},
	}, 3) {
		if got := tell(t, c.setup, c.question); !strings.Contains(got, c.want) {
			t.Errorf("%s: the answer lacks %q: %s", c.question, c.want, got)
		}
	}
}
