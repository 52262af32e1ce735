package store_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/inspect"
	"raftviz/ui/internal/summary"
	"raftviz/ui/internal/views/store"
)

func TestAllReadersAgreeOnTheFateOfAPut(t *testing.T) {
	const isolated = "cluster seed=1; until leader != 0; settle; isolate 3; "
	for name, tt := range map[string]struct {
		commands string
		want     []trace.Fate
	}{
		"a later term is committed before the put's index": {
			isolated + "put a 1 via 3; put b 2 via 3; until len(leaders) == 2; heal; run 5",
			[]trace.Fate{trace.Impossible, trace.Impossible},
		},
		"an old leader appends the put after that commit": {
			isolated + "until len(leaders) == 2; settle; put a 1 via 3; put b 2 via 3",
			[]trace.Fate{trace.Impossible, trace.Impossible},
		},
		"the last duplicate is dropped after that commit": {
			isolated + "heal; put a 1 via 1; ready 1; duplicate 1->3; first 1 deliver 1->3; delay 1->3 9; isolate 3; campaign 2; settle; drop 1->3",
			[]trace.Fate{trace.Impossible},
		},
		"another put is committed with the same term and index": {
			"cluster nodes=1; settle; campaign 1; put a 1; crash 1; restart 1; settle; campaign 1; settle; put b 2; settle",
			[]trace.Fate{trace.Gone, trace.Committed},
		},
		"the leader crashes before it saves a forwarded put": {
			isolated + "heal; put a 1 via 1; ready 1; deliver 1->3; crash 3", []trace.Fate{trace.Gone},
		},
		"a follower crashes before it forwards a put": {isolated + "put a 1 via 1 nowait; crash 1", []trace.Fate{trace.Gone}},
		"the only voter has not saved the put":        {"cluster nodes=1; settle; campaign 1; settle; put a 1 nowait", []trace.Fate{trace.Open}},
		"a wipe lets a conflicting put be committed": {
			isolated + "put a 1 via 3; campaign 2; settle; crash 2; wipe 2", []trace.Fate{trace.Unknown},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := session.New("")
			defer s.Close()
			for _, line := range labtest.Lines(tt.commands) {
				if _, err := s.Do(line); err != nil {
					t.Fatal(err)
				}
			}
			if got := agreedFates(t, s, s.At()); !slices.Equal(got, tt.want) {
				t.Errorf("the fates are %v, want %v", got, tt.want)
			}
		})
	}
}

func TestAllReadersAgreeOnEachPutAtEachStepOfRandomRuns(t *testing.T) {
	commands := []string{
		"put K 1 via N nowait", "put K 1 via N; put K 1 via N nowait", "put K 1 via N; ready N; duplicate N->*", "isolate N; put K 1 via N; put K 1 via N",
		"campaign N; settle", "campaign N; settle", "heal", "heal; run 2", "step 7", "crash N; restart N", "drop N->*", "delay *->N 2", "snapshot N",
	}
	seen := map[trace.Fate]int{}
	for seed := range labtest.Size(4, 90) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(uint64(seed), 0))
			script := fmt.Sprintf("cluster seed=%d catchup=1 %s; settle; campaign 1; settle", seed+1, []string{"", "raft=3.7", "raft=3.7 async=true"}[seed%3])
			for range 20 {
				script += "; " + strings.ReplaceAll(commands[random.IntN(len(commands))], "N", fmt.Sprint(1+random.IntN(3)))
			}
			t.Log(script)
			s := session.New("")
			defer s.Close()
			for i, line := range labtest.Lines(script) {
				_, _ = s.Do(strings.ReplaceAll(line, "K", fmt.Sprint("k", i))) // some fail, because there is no such message
			}
			for _, fate := range agreedFates(t, s, 0) {
				seen[fate]++
			}
		})
	}
	t.Logf("the compared fates are %v", seen)
	if len(seen) < 4 {
		t.Error("the runs must have all fates but Unknown")
	}
}

// agreedFates returns the fate of each put at each step from first on. It requires that trace, the view kv and the
// inspector agree on it.
func agreedFates(t *testing.T, s *session.Session, first int) (fates []trace.Fate) {
	t.Helper()
	f := frametest.Showing(s, frame.KeyValuePage)
	for f.At = first; f.At <= f.Newest; f.At++ {
		puts := f.Summary.OperationsUpTo(f.At)
		pane := grid.New(160, 2*len(puts)+4)
		store.DrawOperations(f, pane.Canvas())
		rows := pane.Render(grid.Plain())
		for _, o := range puts {
			story, err := trace.Of(s.Lab().History, o.Key, o.ID, f.At)
			if err != nil {
				t.Fatal(err)
			}
			fate := story.Fate
			if own := f.Summary.FateOfPut(f.View(), o.Request); own != fate && o.Fate != summary.Refused || fate != fateIn(story.Outcome.String()) {
				t.Fatalf("step %d, %v: trace says %q with the fate %d, and the summary has %d", f.At, o.Request, story.Outcome, fate, own)
			}
			if isCommitted := o.Committed > 0 && o.Committed <= f.At; isCommitted != (fate == trace.Committed) {
				t.Fatalf("step %d, %v: trace says %q, but the summary has the commit in step %d", f.At, o.Request, story.Outcome, o.Committed)
			}
			_, rest, _ := strings.Cut(rows, o.Asks())
			row, _, _ := strings.Cut(rest, "\n")
			for _, shown := range []string{row, inspect.Describe(f, frame.Item{Kind: frame.Operation, Step: o.Asked}).Text()} {
				if shown == "" || fate.IsLost() && strings.Contains(shown, "○") || entryIn(shown, instead) != entryIn(story.Outcome.String(), because) {
					t.Fatalf("step %d, %v: trace says %q, but the screen says %q", f.At, o.Request, story.Outcome, shown)
				}
			}
			fates = append(fates, fate)
		}
	}
	return fates
}

// instead and because find the entry that makes a put impossible, on the screen and in a trace.
var instead, because = regexp.MustCompile(`(\d+/\d+) is committed (?:instead|before)`), regexp.MustCompile(`(?:never be committed|violate safety), because (\d+/\d+)`)

func entryIn(text string, pattern *regexp.Regexp) string {
	if match := pattern.FindStringSubmatch(text); match != nil {
		return match[1]
	}
	return ""
}

// fateIn returns the fate that the outcome of a trace names.
func fateIn(outcome string) trace.Fate {
	switch {
	case strings.Contains(outcome, "can never be committed"):
		return trace.Impossible
	case strings.Contains(outcome, "would violate safety"):
		return trace.Unknown
	case strings.Contains(outcome, "no log has it"), strings.Contains(outcome, "no leader has appended"):
		return trace.Gone
	case strings.Contains(outcome, "is committed"):
		return trace.Committed
	}
	return trace.Open
}
