package why_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

// withFaults returns a cluster of three or five nodes after up to three faults. The lab can refuse a drawn command.
func withFaults(t *testing.T, seed uint64) *session.Session {
	r := rand.New(rand.NewPCG(seed, 93))
	nodes := 3 + 2*r.IntN(2)
	s := session.New("")
	t.Cleanup(func() { s.Close() })
	do(t, s, fmt.Sprintf("cluster nodes=%d seed=%d catchup=0", nodes, seed+1), "until leader != 0", "settle")
	faults := []string{
		"crash A", "isolate A", "cut A->B", "remove A", "stall A 30", "crash A at send", "fail-disk A at save-wal", "link A->B loss=50%",
		"partition A,B", "transfer A", "snapshot A", "add 6",
	}
	for range 1 + r.IntN(3) {
		pick := strings.NewReplacer("A", fmt.Sprint(1+r.IntN(nodes)), "B", fmt.Sprint(1+r.IntN(nodes)))
		for _, line := range []string{faults[r.IntN(len(faults))], "put x 1", []string{"step 3", "settle", "run 25"}[r.IntN(3)]} {
			_, _ = s.Do(pick.Replace(line))
		}
	}
	return s
}

// causeStart matches the beginning of each cause after the first.
var causeStart = regexp.MustCompile(`\n {10}(?:but )?(\S)`)

// repeatedClause returns a clause that an answer has twice, "" for none.
func repeatedClause(answer string) string {
	answer, _, _ = strings.Cut(answer, "\ntry ")
	facts, next, _ := strings.Cut(answer, "\nnext ")
	answer = causeStart.ReplaceAllString(facts, "; $1") + "; " + next
	answer = strings.NewReplacer("\nbecause ", "; ", ": ", "; ").Replace(answer)
	clauses := strings.Split(strings.Join(strings.Fields(answer), " "), "; ")
	for i, clause := range clauses {
		if slices.Contains(clauses[:i], clause) {
			return clause
		}
	}
	return ""
}

func TestAnAnswerIsShortAndHasNoClauseTwice(t *testing.T) {
	var lengths []int
	for seed := range uint64(labtest.Size(3, 300)) {
		s := withFaults(t, seed)
		for _, question := range []string{"why leader", "why", "why 1", "why 3", "why election", "why message 9", fmt.Sprint("why 2 ", s.View().Node(2).Log.Last())} {
			output, err := s.Do(question)
			answer := say.English(output)
			lines := strings.Count(answer, "\n")
			hasNoVoters := question != "why election" // several voters can have the same reason
			if lengths = append(lengths, lines); err != nil || lines > 12 || hasNoVoters && repeatedClause(answer) != "" {
				t.Errorf("seed %d: %s has %d lines, repeats %q, and has the error %v:\n%s", seed, question, lines, repeatedClause(answer), err, answer)
			}
		}
	}
	slices.Sort(lengths)
	median := lengths[len(lengths)/2]
	if t.Logf("%d answers have %d lines in the median, and at most %d", len(lengths), median, slices.Max(lengths)); median > 7 {
		t.Error("the median is above 7")
	}
}
