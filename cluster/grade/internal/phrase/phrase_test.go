package phrase

import (
	"strings"
	"testing"

	"raftviz/cluster/say"
)

func TestAConditionHasExactWordsOrNone(t *testing.T) {
	for _, c := range [][2]string{
		{`leader != 1`, "the leader is not n1"},
		{`!node(1).up && leader != 0`, "n1 is not up, and there is a leader"},
		{`available and (term < 3 || tick >= 9)`, "a leader can commit new entries, and (the highest term is less than 3, or the tick is at least 9)"},
		{`not (node("a").learner && leader == 0)`, "it is not true that (a is a learner, and there is no leader)"},
		{`all(1..5, entry(#, 3)?.term == 4)`, "for each of n1-n5: the term of entry 3 on that node is 4"},
		{`none(messages, .from == 2 && #.reject)`, "for none of the messages in flight: the sender is n2, and it is a rejection"},
		{`any([2, 3], len(node(#).kv) > 0)`, "for at least one of n2, n3: the number of keys on that node is greater than 0"},
		{`node(1).kv["term"] == "1"`, `the value of term on n1 is "1"`},
		{`node(1).voters == [1, 2]`, "the voters of n1 are n1, n2"},
		{`4 in node(leader).learners`, "n4 is among the learners of the leader"},
		{`node(1).progress[2].match <= node(1).last`, "the match index of n2 in the progress of n1 is at most the last index of n1"},
		{`2 * count(leaders, node(#).up) > 3`, "2 times the number of those among the leaders (for which that node is up) is greater than 3"},
		{`all(1..3, entry(1, #).term == 1)`, ""}, // these numbers are no nodes
		{`all(1..3, any(1..3, node(#).up))`, ""},
		{`node(1).term in [2, 3]`, ""},
		{`leader == 1 && ready(1).mustSync`, ""},
		{`let leader = 2; leader == 2`, ""},
	} {
		if got := say.English(Of(c[0])); got != c[1] {
			t.Errorf("%s: got %q, want %q", c[0], got, c[1])
		}
	}
}

func TestEachOperatorAndNounHasItsOwnWords(t *testing.T) {
	for condition, want := range map[string]string{
		`!available or leader == 0 || step > 1`:         "no leader can commit new entries, or there is no leader, or the step is greater than 1",
		`!node(1).learner`:                              "n1 is not a learner",
		`!(term == 2)`:                                  "it is not true that the highest term is 2",
		`term != 2 && any(messages, !#.reject)`:         "the highest term is not 2, and (for at least one of the messages in flight: it is not a rejection)",
		`node(2).vote == 0`:                             "the chosen candidate of n2 is nobody",
		`node(2).lead != leader`:                        "the leader of n2 is not the leader",
		`node(1).outgoing != leaders`:                   "the outgoing voters of n1 are not the leaders",
		`len(messages) >= len(node(1).voters)`:          "the number of messages in flight is at least the number of the voters of n1",
		`node(1).commit > node(2).applied`:              "the commit index of n1 is greater than the applied index of n2",
		`node(1).first < node(1).snapshot`:              "the first index of n1 is less than the snapshot index of n1",
		`node(1).progress[2].next == entry(1, 2).index`: "the next index of n2 in the progress of n1 is the index of entry 2 on n1",
		`all(messages, .to == 1 && .type == "MsgApp")`:  `for each of the messages in flight: the receiver is n1, and the type is "MsgApp"`,
		`term + 1 > 2`:                                  "",
		`max(1) > 2`:                                    "",
		`one(leaders, node(#).up)`:                      "",
		`node(1).reject`:                                "",
		`node(1).role contains "x"`:                     "",
		`leader in []`:                                  "",
		`leader in [1, term]`:                           "",
		`leader ==`:                                     "",
		`term == 1` + strings.Repeat(" ", maxBytes-9):   "the highest term is 1",
		`term == 1` + strings.Repeat(" ", maxBytes-9+1): "",
	} {
		if got := say.English(Of(condition)); got != want {
			t.Errorf("%s: got %q, want %q", condition, got, want)
		}
	}
}
