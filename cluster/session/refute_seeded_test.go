package session

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/condition"
	"raftviz/cluster/labtest"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// valueFor returns a small value for a setting. It need not fit the other settings.
func valueFor(d draw.Dice, r *setting.Row) string {
	_, isSwitch := r.Default.(bool)
	switch {
	case isSwitch:
		return "true"
	case r.Max > 0 || r.Usage == "":
		return fmt.Sprint(r.Min + d(5))
	}
	return d.One(strings.Split(r.Usage, "|")...) // the choices, or an example
}

// randomCluster returns a valid command "cluster" that has one setting, and some others.
func randomCluster(t *testing.T, d draw.Dice, with *setting.Row) string {
	for range 1000 {
		line := "cluster"
		for _, r := range setting.Rows {
			if r == with || r.Usage == "" && d(2) == 0 || d(5) == 0 {
				line += fmt.Sprintf(" %s=%s", r.Key, valueFor(d, r))
			}
		}
		if c, err := command.Parse(line); err == nil && command.Settings(c.Args).Validate() == nil {
			return line
		}
	}
	t.Fatalf("valueFor has no valid value for %s", with.Key)
	return ""
}

// equals returns a condition for value == number. Most of its forms do not contain the number.
func equals(d draw.Dice, value string, number int) string {
	below, above := number-1, number+1
	return d.One(
		fmt.Sprintf("%s == %d", value, number),
		fmt.Sprintf("%s == %d + 1", value, below),
		fmt.Sprintf("%s == len(2..%d)", value, above),
		fmt.Sprintf("%s in [len(2..%d)]", value, above),
		fmt.Sprintf("%d < %s < %d", below, value, above),
		fmt.Sprintf("any(%[1]d..%[2]d, # > %[1]d && # < %[2]d && %[3]s == #)", below, above, value),
		fmt.Sprintf("!all(%[1]d..%[2]d, # in [%[1]d, %[2]d] || # != %[3]s)", below, above, value),
		fmt.Sprintf("let n = %d; %s == n - 1", above, value))
}

// computedQuestions asks whether a node leads next, and which term one of its next entries gets.
func computedQuestions(d draw.Dice, n *view.Node) []string {
	entry := fmt.Sprintf("entry(%d, %d).term", n.ID, int(n.Log.Last())+d(3))
	return []string{equals(d, "leader", int(n.ID)) + " before len(leaders) > 0", equals(d, entry, int(n.Term)+d(4))}
}

// claim is a "no", which each later step must keep.
type claim struct {
	text           string
	wanted, before *condition.Condition
}

// rough returns a line of a run with many elections, crashes and late messages.
func rough(d draw.Dice, nodes int) string {
	n := func() int { return 1 + d(nodes) }
	if d(8) == 0 {
		return d.Line(draw.Acts)
	}
	return d.One(fmt.Sprint("campaign ", n()), fmt.Sprint("campaign ", n()), fmt.Sprint("crash ", n()), fmt.Sprint("crash ", n(), " power"),
		fmt.Sprint("restart ", n()), fmt.Sprint("restart ", n()), fmt.Sprint("restart ", n()), fmt.Sprint("isolate ", n()), "heal", "heal",
		fmt.Sprint("put x 1 via ", n()), "put y 1", fmt.Sprint("stage ", n()), fmt.Sprint("ready ", n()), fmt.Sprint("settle ", n()),
		fmt.Sprintf("deliver %d->%d", n(), n()), fmt.Sprintf("delay %d->%d 3", n(), n()), fmt.Sprint("snapshot ", n()),
		fmt.Sprint("step ", 1+d(9)), fmt.Sprint("step ", 1+d(30)), "until leader != 0 within 25", "settle")
}

func TestNoLaterStepContradictsAProof(t *testing.T) {
	proofs := map[bool]int{} // by whether the question is about the next leader
	for seed := range uint64(labtest.Size(1, 8) * len(setting.Rows)) {
		r := rand.New(rand.NewPCG(seed, 81))
		d := draw.Dice(r.IntN)
		s := newSession(t, randomCluster(t, d, setting.Rows[int(seed)%len(setting.Rows)]))
		nodes := len(s.View().Nodes)
		if s.Lab().Settings().Index == 0 && d(2) == 0 {
			mustDo(t, s, "given logs="+randomLogs(r, nodes))
		}
		var claims []claim
		for range labtest.Size(15, 80) {
			n := s.View().Nodes[d(nodes)]
			for _, question := range append(questionsAbout(r, n), computedQuestions(d, n)...) {
				if no := proofOf(t, s, question); no != "" {
					wanted, before := conditionsOf(t, question)
					claims = append(claims, claim{fmt.Sprintf("step %d, can %s: %s", s.View().Step, question, no), wanted, before})
					proofs[before != nil]++
				}
			}
			line, from := rough(d, nodes), s.Lab().Len()
			if c, _ := command.Parse(line); c.Spec != nil && !c.LeavesRaft() {
				_, _ = s.Do(line) // the cluster can refuse it
			}
			for step := from; step < s.Lab().Len(); step++ {
				claims = checkClaims(t, s, claims, &s.Lab().Step(step).View)
			}
		}
	}
	if t.Logf("proofs: %v", proofs); proofs[true] == 0 || proofs[false] == 0 {
		t.Error("a kind of question has never had a proof")
	}
}

// checkClaims checks a step, and returns the claims that have not ended.
func checkClaims(t *testing.T, s *Session, claims []claim, v *view.View) []claim {
	return slices.DeleteFunc(claims, func(c claim) bool {
		if holds, _ := c.wanted.Holds(v); holds {
			t.Fatalf("step %d contradicts %s\n%+v\n%s", v.Step, c.text, s.Lab().Settings(), strings.Join(s.Lab().Commands(), "\n"))
		}
		if c.before == nil {
			return false
		}
		ends, _ := c.before.Holds(v)
		return ends
	})
}
