package proof

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftviz/cluster/labtest"
)

const figure7 = "1,1,1,4,4,5,5,6,6,6|1,1,1,4,4,5,5,6,6|1,1,1,4|1,1,1,4,4,5,5,6,6,6,6|1,1,1,4,4,5,5,6,6,6,7,7|1,1,1,4,4,4,4|1,1,1,2,2,2,3,3,3,3,3"

// arises is Arises, and checks the history.
func arises(t *testing.T, logs []Log) Origin {
	t.Helper()
	origin := Arises(logs)
	if err := checkHistory(origin.History, logs); origin.Verdict == Possible && err != nil {
		t.Fatalf("%v: %v in the history %+v", logs, err, origin.History)
	}
	return origin
}

// mayVote is the rule of the paper's section 5.4.1.
func mayVote(voter, candidate Log) bool {
	lastOf := func(l Log) uint64 { return slices.Max(append(Log{0}, l...)) }
	return lastOf(voter) < lastOf(candidate) || lastOf(voter) == lastOf(candidate) && len(voter) <= len(candidate)
}

func startsWith(l, prefix Log) bool {
	return len(prefix) <= len(l) && slices.Equal(l[:len(prefix)], prefix)
}

// checkHistory runs a history forwards by the rules of the paper. It shares no code with the search.
func checkHistory(history []Term, want []Log) error {
	logs, previous := make([]Log, len(want)), uint64(0)
	for _, t := range history {
		own := logs[t.Leader]
		votes := slices.Compact(slices.Sorted(slices.Values(t.Voters)))
		switch {
		case t.Number <= previous:
			return fmt.Errorf("term %d is not new", t.Number)
		case 2*len(votes) <= len(logs) || !slices.Contains(votes, t.Leader):
			return fmt.Errorf("term %d has no majority", t.Number)
		case slices.ContainsFunc(votes, func(voter int) bool { return !mayVote(logs[voter], own) }):
			return fmt.Errorf("a voter of term %d has a newer log", t.Number)
		case !startsWith(t.Log, own) || slices.ContainsFunc(t.Log[len(own):], func(term uint64) bool { return term != t.Number }):
			return fmt.Errorf("the leader of term %d does more than append", t.Number)
		}
		logs[t.Leader], previous = t.Log, t.Number
		for node, length := range t.Copies {
			if length > 0 && !startsWith(logs[node], t.Log[:length]) {
				logs[node] = t.Log[:length]
			}
		}
	}
	if !slices.EqualFunc(logs, want, slices.Equal) {
		return fmt.Errorf("the logs end as %v", logs)
	}
	return nil
}

func TestTheCheckerRefusesWrongHistories(t *testing.T) {
	first := Term{Number: 1, Voters: []int{0, 1}, Log: Log{1}, Copies: []int{0, 1, 0}}
	for name, second := range map[string]Term{
		"an old term":  {Number: 1, Leader: 0, Voters: []int{0, 1}, Log: Log{1}},
		"no majority":  {Number: 2, Leader: 0, Voters: []int{0, 0}, Log: Log{1}},
		"a newer log":  {Number: 2, Leader: 2, Voters: []int{1, 2}},
		"a lost entry": {Number: 2, Leader: 0, Voters: []int{0, 1}, Log: Log{2}},
		"another end":  {Number: 2, Leader: 0, Voters: []int{0, 1}, Log: Log{1, 2}},
	} {
		if checkHistory([]Term{first, second}, logsOf("1|1|-")) == nil {
			t.Errorf("the checker accepts %s", name)
		}
	}
}

// randomRun returns the logs after some terms of the paper's rules.
func randomRun(r *rand.Rand, nodes int, terms uint64) []Log {
	logs := make([]Log, nodes)
	for term := uint64(1); term <= terms; term++ {
		leader := r.IntN(nodes)
		refusals := slices.DeleteFunc(slices.Clone(logs), func(voter Log) bool { return mayVote(voter, logs[leader]) })
		if 2*len(refusals) >= nodes {
			continue
		}
		logs[leader] = slices.Concat(logs[leader], slices.Repeat(Log{term}, r.IntN(3)))
		for node := range logs {
			if sent := logs[leader][:r.IntN(len(logs[leader])+1)]; r.IntN(2) == 0 && !startsWith(logs[node], sent) {
				logs[node] = sent
			}
		}
	}
	return logs
}

func TestRunsOfLargeClustersGetAHistory(t *testing.T) {
	runs, undecided := labtest.Size(2000, 20_000), 0
	for seed := range runs {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		logs := randomRun(r, 6+seed%4, 12)
		switch arises(t, logs).Verdict {
		case Impossible:
			t.Fatalf("seed %d: a run has made %v, but they are called impossible", seed, logs)
		case Undecided:
			undecided++
		}
	}
	if t.Logf("%d of %d runs are undecided", undecided, runs); undecided > runs/100 {
		t.Error("more than 1% are undecided")
	}
}
