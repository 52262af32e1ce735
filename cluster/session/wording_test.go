package session

import (
	"strings"
	"testing"
)

func TestTheTableOfReadiesNamesAPromotion(t *testing.T) {
	t.Parallel()
	const led, table = "; settle; campaign 1; settle; ", "; run 3; show readies"
	const learner = led + "add 4 learner; run 3; "
	for name, c := range map[string]struct{ script, has, lacks string }{
		"promote":             {"cluster" + learner + "promote 4" + table, "2/6 promote n4", "add n4"},
		"add":                 {"cluster" + learner + "add 4" + table, "2/6 promote n4", "add n4"},
		"a joint change":      {"cluster" + learner + "change +4 +5" + table, "promote n4, add n5", "add n4"},
		"after a compaction":  {"cluster snapshot=2 catchup=0" + learner + "promote 4; run 3; fill 9" + table, "2/6 promote n4", "add n4"},
		"a new voter":         {"cluster" + learner + "add 5" + table, "2/6 add n5", "promote"},
		"a voter was demoted": {"cluster" + led + "add 4; run 3; add 4 learner; run 3; promote 4" + table, "2/5 add n4", "2/5 promote"},
		"a batch":             {"cluster" + learner + "isolate 2; promote 4; run 3; add 5; run 3; heal" + table, "promote n4, add n5", "add n4"},
	} {
		if got := lastOutput(t, c.script); !strings.Contains(got, c.has) || strings.Contains(got, c.lacks) {
			t.Errorf("%s: want %q and no %q in: %s", name, c.has, c.lacks, got)
		}
	}
}

func TestABreakpointAtAnEventSaysWhatItPasses(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]string{
		"settle; campaign 1; settle; breakpoint commit": `breakpoint 1: commit; it stops when the leader commits, not a follower; for that, try "watch node(2).commit"`,
		"settle; breakpoint election":                   `breakpoint 1: election; it stops when a node wins, not when it campaigns; for that, try "breakpoint MsgVote"`,
	} {
		if got := lastOutput(t, script); got != want {
			t.Errorf("%s: got %s, want %s", script, got, want)
		}
	}
}

func TestWhyElectionNamesAPreVote(t *testing.T) {
	t.Parallel()
	const (
		led    = "cluster prevote=true; settle; campaign 1; settle; "
		stale  = led + "isolate 3; put a 1; settle; heal; "
		slow   = "cluster prevote=true heartbeat=3 delay=1; until leader != 0; run 5; slow-disk 3 25; put x 1; run 12"
		failed = led + "crash 1; isolate 3; campaign 3; settle; campaign 3; settle; "
	)
	for name, c := range map[string]struct{ script, has, lacks string }{
		"it runs":         {slow, "n2 started the last pre-vote", "last election"},
		"a refusal":       {slow, "n3 refused its pre-vote", "its vote"},
		"it has failed":   {stale + "campaign 3; settle", "n3 started the last pre-vote", "its vote"},
		"it has passed":   {led + "campaign 2; settle", "n2 started the last election", "last pre-vote"},
		"an earlier one":  {failed + "settle", "an earlier pre-vote has failed", "election"},
		"earlier ones":    {failed + "campaign 3; settle", "2 earlier pre-votes have failed", "election"},
		"the own answer":  {"cluster prevote=true raft=3.7; settle; campaign 1", "grants itself a pre-vote", "votes for itself"},
		"both have ended": {led + "crash 1; campaign 3; until node(3).term == 3; isolate 3; settle; campaign 3; settle; campaign 3", "2 earlier elections and pre-votes have failed", "last election"},
	} {
		if got := lastOutput(t, c.script+"; why election more"); !strings.Contains(got, c.has) || strings.Contains(got, c.lacks) {
			t.Errorf("%s: want %q and no %q in: %s", name, c.has, c.lacks, got)
		}
	}
}
