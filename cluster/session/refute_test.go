package session

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/explore"
	"raftviz/cluster/explore/can"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func conditionsOf(t testing.TB, question string) (wanted, before *condition.Condition) {
	c, err := command.Parse("can " + question)
	if err != nil {
		t.Fatal(err)
	}
	return command.Question(c.Args)
}

// proofOf returns the answer "no" in one line, "" if there is no proof.
func proofOf(t testing.TB, s *Session, question string) string {
	no := s.current.refute(conditionsOf(t, question))
	if no == nil {
		return ""
	}
	return strings.Join(strings.Fields(say.English(no)), " ")
}

func TestCanSaysNoWithTheReason(t *testing.T) {
	for _, tt := range []struct{ setup, question, want string }{
		{"cluster;given logs=1,1|1,1|1", "leader == 3 before leader != 0",
			"no: n1 and n2 would refuse their votes. Their logs end at 1/2, and that of n3 at 1/1. This holds with any crashes"},
		{"cluster;given logs=1,1,2|1,1,2|1,1", "entry(1, 3).term != 2", "no: each log that can win an election has the entry 2/3"},
		{"cluster nodes=5;given logs=1,2,4|1,2|1,2|1|1,3", "entry(2, 2).term == 1", "only these terms at index 2: 2, 3"},
		{"cluster nodes=4 index=1 voters=1,2,3 learners=4", "leader == 4 before leader != 0", "no: n4 is not a voter"},
		{"cluster;settle;campaign 1;settle;put x 1;settle", `entry(2, 5).data != "put x=1"`, "has the entry 2/5"},
		{"cluster;settle;campaign 1;settle;isolate 3;put x 1;settle;put y 1;ready 1;deliver 1->2;crash 1", "leader == 3 before leader != 0",
			"n3 lacks the votes of n1 and n2. Crashes and the messages in flight leave them at least 2/6 and 2/5"},
	} {
		s := newSession(t, labtest.Lines(tt.setup)...)
		output, err := s.Do("can " + tt.question)
		if got := strings.Join(strings.Fields(say.English(output)), " "); err != nil || !strings.Contains(got, tt.want) {
			t.Errorf("%s: the answer is %q, %v; want %q", tt.question, got, err, tt.want)
		}
	}
}

func TestAQuestionCanBeWrittenInManyWays(t *testing.T) {
	s := newSession(t, "cluster", "given logs=1,1,2 | 1,1,2 | 1,1")
	for _, question := range []string{
		"3 == leader before 0 != leader", "leader == 3 before leader > 0", "leader == 3 before leader in [1, 2]",
		"leader == 3 before leader == 1 || leader == 2", "leader == 3 before leader not in [0, 3]", "3 in leaders before len(leaders) > 0",
		"leaders == [3] before leaders != []", `node(3).role == "leader" before any(1..3, node(#).role == "leader")`,
		`leader == 3 && term == 5 before not all([1, 2, 3], node(#).role != "leader")`, "leader not in [0, 1, 2] before leader != 0",
		"2 != entry(1, 3).term", "entry(1, 3).term > 2", "entry(3, 3).term == 3", "!(entry(1, 3).term == 2)", "entry(1, 3).term in [1, 3]",
		"any(1..3, entry(#, 3).term != 2)", "entry(1, 3).term != entry(2, 3).term", "leader == 3 && entry(1, 3).term != 2",
		"entry(1, 3).term != 2 || entry(2, 3).term != 2", "entry(1, 3).term != 2 before tick > 5",
	} {
		if proofOf(t, s, question) == "" {
			t.Errorf("%s has no proof", question)
		}
	}
	for _, question := range []string{
		"leader == 3", "leader == 3 before leader == 1", "leader == 2 before leader != 0", "leader != 1 before leader != 0",
		"leader == 3 || term == 5 before leader != 0", "leader == 3 before entry(1, 9).term == 1 || leader != 0",
		`node(3).role == "candidate" before leader != 0`, "node(4).up before leader != 0", "false",
		"entry(1, 4).term != 2", "entry(1, 4).term == 77", "entry(1, 4).term != entry(2, 4).term", "entry(1, 3).term + 1 == 3",
		"entry(1, 3)?.term != 2", "entry(1, 3).term != 2 || leader == 3", "entry(4, 3).term == 2", `entry(1, 4).data != "empty"`,
	} {
		if no := proofOf(t, s, question); no != "" {
			t.Errorf("%s has the answer %s", question, no)
		}
	}
}

// Each of these has the answer "yes", although the present logs suggest "no".
func TestAProofAvoidsTheTraps(t *testing.T) {
	const n3Leads = "leader == 3 before leader != 0"
	const elected = "cluster;settle;campaign 1;settle;"
	for name, tt := range map[string]struct{ setup, question string }{
		"an append is in flight":     {"cluster;given logs=1|1|1;campaign 1;until leader == 1 within 0;ready 1;settle 2;crash 1", n3Leads},
		"an append waits in a Ready": {"cluster;given logs=1|1|1;campaign 1;until leader == 1 within 0;stage 1;campaign 2;ready 2;deliver 2->1 MsgVote", "entry(3, 2).term == 2"},
		"a crash makes a log older":  {elected + "isolate 3;put x 1;ready 1;deliver 1->2;crash 1", n3Leads},
		"a vote is in flight": {"cluster;given logs=1|1|1;campaign 3;ready 3;deliver 3->1;ready 1;delay 1->3 50;drop 3->2;isolate 3;campaign 2;campaign 2;" +
			"settle;crash 2", n3Leads},
		"a partial append makes a log older": {"cluster nodes=5 msgsize=0;given logs=1,2,5|1,2,5|1,2,2,4|1,3|-", "entry(1, 2).term != 2"},
		"a former leader has an append in its next Ready": {elected + "isolate 3;put x 1;settle;heal;tick 1;ready 1;deliver 1->3;ready 3;" +
			"deliver 3->1;campaign 2;ready 2;deliver 2->1 MsgVote", n3Leads},
		"a crash brings an entry back": {"cluster;given logs=1,2|1,3|1,3;campaign 2;until entry(1, 2).term == 3", "entry(1, 2).term == 2"},
		"a Ready saves an entry that raft has replaced": {"cluster nodes=5;given logs=1|1|1|1|1;campaign 2;until leader == 2 within 0;ready 2;" +
			"deliver 2->1 MsgApp;first 1 stage 1;crash 2;drop all;campaign 3;ready 3;deliver 3->4;deliver 3->5;ready 4;ready 5;deliver 4->3;" +
			"deliver 5->3;ready 3;deliver 3->4;deliver 3->5;ready 4;ready 5;deliver 3->1 MsgApp", "entry(1, 2).term == 2"},
		"an old leader is the only one":           {elected + "isolate 1;campaign 2;settle;crash 2", "leader == 1 before leader in [2, 3]"},
		"a stale node catches up":                 {"cluster;given logs=1,1|1,1|1", "leader == 3"},
		"a learner is promoted":                   {"cluster nodes=4 index=1 voters=1,2,3 learners=4", "leader == 4"},
		"a leader brings its log":                 {elected + "isolate 3;put x 1;settle", "leader == 3 before leader not in [0, 1]"},
		"the snapshot's term has had no election": {"cluster index=3", "entry(1, 4).term == 1"},
		"a loop computes the term":                {elected + "put x 1;settle", "any(3..5, # > 3 && # < 5 && entry(1, 6).term == #)"},
		"a function computes the term":            {elected + "put x 1;settle", "entry(1, 6).term == len([1, 1, 1, 1])"},
		"an operator skips a missing entry":       {"cluster nodes=1 catchup=0;settle;campaign 1;settle;snapshot 1", "(term > 2) ?? (entry(1, 1).term == 5)"},
		"the compiler skips a missing entry":      {"cluster nodes=1 catchup=0;settle;campaign 1;settle;snapshot 1", "entry(1, 1).term == 5 || true"},
		"a node without files starts anew":        {"cluster nodes=1;crash 1", "leader == 1 before leader != 0"},
		"a leader appends":                        {elected + "isolate 1", "entry(2, 5).term == 2"},
	} {
		if no := proofOf(t, newSession(t, labtest.Lines(tt.setup)...), tt.question); no != "" {
			t.Errorf("%s: %s", name, no)
		}
	}
}

func TestThereIsNoProofWhereTheAssumptionsDoNotHold(t *testing.T) {
	const given, question = "given logs=1,1,2|1,1,2|1,1", "entry(1, 1).term != 1"
	for _, setup := range []string{
		"cluster;" + given + ";violate no-fsync;obey no-fsync", "cluster;" + given + ";crash 3;wipe 3;restart 3",
		"cluster nodes=1;settle;campaign 1;settle;crash 1;restart 1 alone;settle;campaign 1;settle",
		"cluster nodes=5;given logs=1,2,5|1,2,5|1,2,2,4|1,3|-;given 1 commit=2", "cluster;" + given + ";loop 3 save-wal append-storage send publish advance",
		"cluster raft=3.7 async=true;" + given, "cluster raft=3.7 novalidation=true;" + given,
		"cluster;given 1 log=1,1,2;given 2 log=1,1;given 3 log=1,1",
		"cluster;" + given + ";campaign 1;settle;isolate 1;add 4 learner",
	} {
		if no := proofOf(t, newSession(t, labtest.Lines(setup)...), question); no != "" {
			t.Errorf("%s: %s", setup, no)
		}
	}
	if no := proofOf(t, newSession(t, "cluster raft=3.7 async=true", given), "leader == 3 before leader != 0"); no != "" {
		t.Errorf("async: %s", no)
	}
	s := newSession(t, "cluster", given, "tick all", "violate no-fsync", "goto 1")
	if proofOf(t, s, question) == "" {
		t.Error("a rule that is broken after the shown step prevents the proof")
	}
}

// randomLogs returns the argument of "given" for logs that come from a few leaders.
func randomLogs(r *rand.Rand, nodes int) string {
	logs := make([][]string, nodes)
	for term := 1; term <= 1+r.IntN(5); term++ {
		led := slices.Clone(logs[r.IntN(nodes)])
		for range 1 + r.IntN(2) {
			led = append(led, fmt.Sprint(term))
		}
		for i := range logs {
			if r.IntN(2) == 0 {
				logs[i] = led[:1+r.IntN(len(led))]
			}
		}
	}
	return strings.Join(say.Each(logs, func(l []string) string { return strings.Join(append(l[:len(l):len(l)], "-")[:max(len(l), 1)], ",") }), "|")
}

// questionsAbout returns both kinds of question about a node.
func questionsAbout(r *rand.Rand, n *view.Node) []string {
	questions := []string{fmt.Sprintf("leader == %d before leader != 0", n.ID)}
	if first, last := n.Log.First(), n.Log.Last(); first <= last {
		index := last - uint64(r.IntN(int(min(last-first+1, 3))))
		questions = append(questions, fmt.Sprintf("entry(%d, %d).term != %d", n.ID, index, n.Log.Term(index)))
	}
	return questions
}

// search runs the search of "can" without the proof.
func search(t *testing.T, s *Session, question string) can.Answer {
	q := can.Question{Admits: func(command.Command, int) bool { return true }}
	q.Wanted, q.Before = conditionsOf(t, question)
	answer, err := s.Ask(q)
	if err != nil {
		t.Fatal(err)
	}
	return answer
}

func TestNoSearchContradictsAProofAndFewFindNothingWithoutOne(t *testing.T) {
	labtest.OnlyLong(t)
	proved, open := 0, 0
	for seed := range uint64(labtest.Size(1, 20)) {
		r := rand.New(rand.NewPCG(seed, 81))
		nodes := 3 + 2*r.IntN(2)
		setup := []string{fmt.Sprintf("cluster nodes=%d", nodes), "given logs=" + randomLogs(r, nodes)}
		s := newSession(t, setup...)
		for _, question := range questionsAbout(r, s.View().Nodes[r.IntN(nodes)]) {
			switch no, answer := proofOf(t, s, question), search(t, s, question); {
			case no != "" && answer.Found:
				t.Fatalf("%q, can %s: %s, but the search finds %q", setup, question, no, answer.Script)
			case no != "":
				proved++
			case !answer.Found:
				open++
				t.Logf("%q, can %s: not found", setup, question)
			}
		}
	}
	if t.Logf("%d proofs, %d not found", proved, open); proved == 0 || labtest.Whole() && open*20 > proved+open {
		t.Errorf("%d questions have a proof and %d have no answer; want at least 95 %% proofs", proved, open)
	}
}

func TestGivenWarnsOfAStateThatRaftCannotReach(t *testing.T) {
	for given, want := range map[string]string{
		"cluster;given logs=1,1|1,2,2|1,3":                                      "no run of Raft can produce these logs. The leader of term 3",
		"cluster nodes=5;given logs=1,2,4|1,2|1,2|1|1,3":                        "",
		"cluster nodes=5;given logs=1,2,5|1,2,5|1,2,2,4|1,3|-;given 1 commit=2": "n1 has commit=2, but a later leader may still overwrite that entry",
		"cluster nodes=5;given logs=1,2,4|1,2,4|1,2,4|1|1,3;given 1 commit=3":   "",
	} {
		got := newSession(t, labtest.Lines(given)...).Lab().Given().Warning().String()
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: the warning is %q, want %q", given, got, want)
		}
	}
}

func TestCheckSaysWhetherGivenLogsCanArise(t *testing.T) {
	for logs, want := range map[string]string{
		"1|1|2": "can arise", "1,1|1,2,2|1,3": "cannot arise. The leader", "1|1|1|1|1|1": "can arise", "1|1|2|3|5,5|5,7|5,7": "not decided",
		"1,1,1|1,2,2,2|1": "in term 1 n1 wins with the votes of n1, n2, n3; it appends 1/1 to 1/3; it copies its log up to 1/1 to n2, n3 " +
			"in term 2 n2 wins with the votes of n2, n3; it appends 2/2 to 2/4 availability",
		"1,1|1,1|1,1|1,2|1,2": "in term 3 n1 wins with the votes of n1, n2, n3; it copies its log up to 1/2 to n2, n3 availability",
	} {
		s := newSession(t, fmt.Sprint("cluster nodes=", strings.Count(logs, "|")+1), "given logs="+logs)
		if output, _ := s.Do("check"); !strings.Contains(strings.Join(strings.Fields(say.English(output)), " "), want) {
			t.Errorf("%s: check says\n%s\nwant %q", logs, say.English(output), want)
		}
	}
}

func TestAViolationNamesAGivenCommitIndexThatWasNotSafe(t *testing.T) {
	s := newSession(t, "cluster nodes=5 msgsize=0", "given logs=1,2,5|1,2,5|1,2,2,4|1,3|-", "given 1 commit=2", "campaign 3", "partition 3,4,5",
		"until leader == 3 within 0", "partition 3,1", "until node(1).last == 3 && entry(1, 3).term == 2 within 5", "crash 3", "drop ->1",
		"settle", "heal", "campaign 4")
	if _, err := s.Do("settle"); err == nil || !strings.Contains(err.Error(), "Raft cannot reach: n1 has commit=2") {
		t.Errorf("the error is %v", err)
	}
}

// BenchmarkProof asks about an entry after some puts, with a message in flight for each follower.
func BenchmarkProof(b *testing.B) {
	for _, puts := range []int{50, 500} {
		s := newSession(b, "cluster nodes=5", "settle", "campaign 1", "settle")
		for range puts {
			mustDo(b, s, "put x 1")
			mustDo(b, s, "settle")
		}
		mustDo(b, s, "put x 2")
		mustDo(b, s, "ready 1")
		b.Run(fmt.Sprint("step ", s.View().Step), func(b *testing.B) {
			for b.Loop() {
				if proofOf(b, s, "entry(2, 20).term != 2") == "" {
					b.Fatal("there is no proof")
				}
			}
		})
	}
}

func TestNotFoundSaysWhatMayHaveHiddenTheWay(t *testing.T) {
	s := newSession(t, "cluster", "given 1 log=1,1,2,2", "given 2 log=1,1")
	const want = "No try has elected a leader up to term 2"
	if got := say.English(explore.SayAnswer(can.Answer{Tries: 1}, can.Question{}, s.View(), s.Lab())); !strings.Contains(got, want) {
		t.Errorf("the answer is\n%s\nwant %q", got, want)
	}
}

func TestNotFoundNamesOnlyASettingThatIsMissing(t *testing.T) {
	for setup, isNamed := range map[string]bool{"cluster": true, "cluster msgsize=0": false} {
		s := newSession(t, setup, "violate commit-old-term")
		if got := say.English(explore.SayAnswer(can.Answer{Tries: 1}, can.Question{}, s.View(), s.Lab())); strings.Contains(got, "msgsize=0") != isNamed {
			t.Errorf("%s: the answer is\n%s", setup, got)
		}
	}
}

func TestCanSaysHowToAskForAViolation(t *testing.T) {
	if _, err := command.Parse("can violated durability"); err == nil || !strings.Contains(err.Error(), `"durability" in violations`) {
		t.Errorf("the error is %v", err)
	}
}

func TestWhyAdvisesTheElectionThatCommitsAnEntry(t *testing.T) {
	output, _ := newSession(t, "cluster", "given logs=1,1,2,2 | 1,1,2 | -").Do("why 1 4")
	if got := say.English(output); !strings.Contains(got, "try       campaign 1") {
		t.Errorf("the answer is\n%s", got)
	}
}
