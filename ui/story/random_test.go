package story

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/summary"
)

// claim is a step, with the nodes and the numbers that a phrase about it names.
type claim struct {
	*view.Step
	n []*view.Node
	i []uint64
}

func (c claim) count(is func(*view.Node) bool) int { return len(c.Where(is)) }

// members reports whether something holds for all running members of the leader's configuration.
func (c claim) members(holds func(n, lead *view.Node) bool) bool {
	lead := c.View.Node(c.Leader())
	return lead != nil && c.count(func(n *view.Node) bool { return n.Up && lead.Config.Has(n.ID) && !holds(n, lead) }) == 0
}

// stores reports whether a node has applied the named put.
func (c claim) stores(n *view.Node) bool {
	_, ok := n.KV.Get(fmt.Sprint("k", c.i[0]))
	return ok
}

// logs reports whether a node has the named put up to an index.
func (c claim) logs(n *view.Node, upTo uint64) bool {
	for i := n.Log.First(); i <= min(upTo, n.Log.Last()); i++ {
		if strings.HasSuffix(fmt.Sprint(view.SayEntry(n.Log.Entry(i))), fmt.Sprintf("put k%d=v", c.i[0])) {
			return true
		}
	}
	return c.stores(n)
}

// claims has phrases of the story, and what must hold at a step that has them. @ is a node, and # a number.
var claims = map[string]func(c claim) bool{
	"Nobody leads": func(c claim) bool { return c.Leader() == 0 },
	"@ is down":    func(c claim) bool { return !c.n[0].Up },
	"@ (?:still leads|leads,|leads term|has a majority of)": func(c claim) bool { return c.n[0].Role == view.Leader },
	"@ leads, and its first entry is committed":             func(c claim) bool { return c.n[0].Log.Term(c.n[0].Commit) == c.n[0].Term },
	"@ has heard from no leader":                            func(c claim) bool { return c.n[0].Role == view.Candidate },
	"@ has heard from the leader":                           func(c claim) bool { return c.n[0].Lead != 0 && c.n[0].Role != view.Leader },
	"@ (?:has read|runs again).* does not know the leader":  func(c claim) bool { return c.n[0].Up && c.n[0].Lead == 0 },
	"@ and @ cannot reach each other":                       func(c claim) bool { return c.Links.Between(c.n[0].ID, c.n[1].ID) != nil },
	"# of # members have voted for @": func(c claim) bool {
		return c.i[0] <= c.i[1] && int(c.i[0]) == c.count(func(n *view.Node) bool { return n.Vote == c.n[0].ID && n.Term == c.n[0].Term })
	},
	"@ has saved k#":                          func(c claim) bool { return c.logs(c.n[0], c.n[0].Saved()) },
	"@ has received k#":                       func(c claim) bool { return c.logs(c.n[0], c.n[0].Log.Last()) && !c.logs(c.n[0], c.n[0].Saved()) },
	"k#=v, so it is committed. @ applies":     func(c claim) bool { return c.logs(c.n[0], c.n[0].Commit) && !c.stores(c.n[0]) },
	"k#=v is committed: .* @ has applied":     func(c claim) bool { return c.stores(c.n[0]) },
	"k#=v is committed, and all nodes have":   func(c claim) bool { return c.count(c.stores) == len(c.Nodes) },
	"k#=v waits at @ until the leader has it": func(c claim) bool { return c.count(c.stores) == 0 },
	"@ has caught up: it has applied all committed": func(c claim) bool {
		return c.count(func(n *view.Node) bool { return n.Commit > c.n[0].Applied }) == 0
	},
	"ll logs are the same": func(c claim) bool {
		return c.members(func(n, l *view.Node) bool {
			return n.Log.Last() == l.Log.Last() && n.Log.Term(n.Log.Last()) == l.Log.Term(l.Log.Last())
		})
	},
	"@ has joined, and has all entries": func(c claim) bool { return c.n[0].Log.Last() >= c.View.Node(c.Leader()).Log.Last() },
	"@ is a member now. @ sends": func(c claim) bool {
		return c.n[1].Config.Has(c.n[0].ID) && c.Links.Between(c.n[1].ID, c.n[0].ID) == nil
	},
	"@ is no member any more": func(c claim) bool { return !c.View.Node(c.Leader()).Config.Has(c.n[0].ID) },
	"@ has taken a snapshot at index #. Its log keeps # ": func(c claim) bool {
		return c.n[0].Disk.Snapshot == c.i[0] && c.n[0].Log.Entry(c.i[0]-c.i[1]) == nil && c.n[0].Log.Entry(c.i[0]-c.i[1]+1) != nil
	},
	"@ needs entry #, but the log of @": func(c claim) bool { return c.n[0].Log.Entry(c.i[0]) == nil && c.n[1].Log.Entry(c.i[0]) == nil },
	"@ sends @ its snapshot": func(c claim) bool {
		return slices.ContainsFunc(c.Messages, func(m view.InFlight) bool { return m.Type.String() == "MsgSnap" && m.To == c.n[1].ID })
	},
	"@ gets entries, not the snapshot: @":                      func(c claim) bool { return c.n[1].Log.Entry(c.n[0].Log.Last()+1) != nil },
	"@ has received the snapshot at index #":                   func(c claim) bool { return c.n[0].Commit >= c.i[0] && c.n[0].Disk.Snapshot < c.i[0] },
	"@ has saved the snapshot at index #":                      func(c claim) bool { return c.n[0].Disk.Snapshot == c.i[0] && c.n[0].Applied < c.i[0] },
	"@ has (?:applied|caught up with) the snapshot at index #": func(c claim) bool { return c.n[0].Applied >= c.i[0] },
}

// randomRun returns the session of a run with puts, faults, snapshots and changes of the members.
func randomRun(t *testing.T, seed int) *session.Session {
	r, s := rand.New(rand.NewPCG(uint64(seed), 0)), session.New("")
	t.Cleanup(func() { _ = s.Close() })
	lines := fmt.Sprintf("cluster seed=%d snapshot=%d catchup=%d;until leader != 0;settle", seed, 3+r.IntN(9), r.IntN(6))
	choices := []string{"put k# v", "put k# v via @", "put k# v;put k#00 v;settle", "run 2", "run 15", "step 7", "crash @", "restart @",
		"restart 1;restart 2;restart 3;run 2", "isolate @", "heal", "heal;run 2", "snapshot @", "add 4;run 1", "remove @"}
	for i := range 40 {
		lines += ";" + strings.NewReplacer("#", fmt.Sprint(i+1), "@", fmt.Sprint(1+r.IntN(4))).Replace(choices[r.IntN(len(choices))])
	}
	for line := range strings.SplitSeq(lines, ";") {
		_, _ = s.Do(line) // some are impossible, such as the restart of a node that is up
	}
	return s
}

func TestTheStoryAgreesWithEachStepOfRandomRuns(t *testing.T) {
	patterns, checked := map[string]*regexp.Regexp{}, map[string]bool{}
	for phrase := range claims {
		patterns[phrase] = regexp.MustCompile(strings.NewReplacer("@", `(n\d)`, "#", `(\d+)`).Replace(phrase))
	}
	for seed := range max(labtest.Rounds(20), 20) { // fewer runs do not have all phrases
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			lab, past := randomRun(t, seed).Lab(), &summary.Summary{}
			past.Grow(lab, lab.Len())
			said, found := "", map[string][]string{}
			for at := range lab.Len() {
				s, text := lab.Step(at), At(lab.Step, past, at).Text.String()
				verb := map[view.Stage]string{view.SaveSnapshot: "saved", view.ApplySnapshot: "applied"}[s.Stage]
				if s.Kind == view.KindStage && verb != "" && !strings.HasPrefix(text, fmt.Sprintf("%v has %s the snapshot", s.Node, verb)) {
					t.Fatalf("step %d is %v of %v, but the story says: %s", at, s.Stage, s.Node, text)
				}
				for phrase, pattern := range patterns {
					if text != said {
						found[phrase] = pattern.FindStringSubmatch(text)
					}
					if words := found[phrase]; words != nil {
						checked[phrase] = true
						if !claims[phrase](claimOf(s, words[1:])) {
							t.Fatalf("step %d (%v): %q is false", at, s.Events[0], words[0])
						}
					}
				}
				said = text
			}
		})
	}
	for phrase := range claims {
		if !checked[phrase] {
			t.Errorf("no run has the phrase %q", phrase)
		}
	}
}

func claimOf(s *view.Step, words []string) claim {
	c := claim{Step: s}
	for _, word := range words {
		if i, err := strconv.ParseUint(word, 10, 64); err == nil {
			c.i = append(c.i, i)
		} else {
			c.n = append(c.n, s.View.Node(view.NodeID(word[1]-'0')))
		}
	}
	return c
}
