package truth

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/condition"
	"raftviz/cluster/explore"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

const (
	winsTerm       = "%v wins term %d with a log that ends at %d/%d."
	asksInTerm     = "%v asks for votes in term %d with a log that ends at %d/%d."
	overwritesWith = "%v overwrites %d/%d with %d/%d on %s."
)

func init() {
	speakers = append(speakers, &speaker{
		name: "can", source: []string{"cluster/explore/can/"}, steps: 1, speak: askWhoCanLead,
		checks: checks{
			winsTerm:   fact(func(s *statement) bool { return campaignsWithLog(s) && wayOf(s).leads(s.args[0], s.args[1]) }),
			asksInTerm: fact(func(s *statement) bool { return campaignsWithLog(s) && !wayOf(s).leads(s.args[0], s.args[1]) }),
			"  It gets the vote of %s, because its last term is higher.": votersHave(func(term, _ int64) bool { return term > 0 }),
			"  It gets the vote of %s, because its log is longer and has the same last term.": votersHave(func(term, index int64) bool {
				return term == 0 && index > 0
			}),
			"  It gets the vote of %s, whose log ends there too.": votersHave(func(term, index int64) bool { return term == 0 && index == 0 }),
			"  It has had the vote of %s since before the script.": fact(func(s *statement) bool {
				campaign := s.after(winsTerm, asksInTerm).args
				return every(nodesNamedIn(s.args[0]), func(id view.NodeID) bool {
					return s.anyStep(0, s.at, func(x *view.Step) bool {
						n := x.View.Node(id)
						return n != nil && n.Vote == campaign[0] && n.Term == campaign[1]
					})
				})
			}),
			"The condition comes true in step %d: %s.": fact(comesTrue),
			"%v answers with the old value %s=%s, although the put %s=%s was acknowledged in step %d.": fact(func(s *statement) bool {
				return missesPut(s, 3, func(get *view.Request) bool { return get.Found && get.Value == s.args[2] && get.Value != s.args[4] })
			}),
			"%v answers that %s is not set, although the put %s=%s was acknowledged in step %d.": fact(func(s *statement) bool {
				return missesPut(s, 2, func(get *view.Request) bool { return !get.Found })
			}),
			overwritesWith: fact(func(s *statement) bool { return eachOverwrites(s, s.args[5], 0) }),
			"  This also removes the rest of the log of %s.": fact(func(s *statement) bool {
				return eachOverwrites(s.after(overwritesWith), s.args[0], 1)
			}),
			"The script first promotes %s from learner to voter.": fact(func(s *statement) bool {
				return !slices.ContainsFunc(nodesNamedIn(s.args[0]), func(id view.NodeID) bool {
					return !s.v.Node(id).Learner || !wayOf(s).anyNode(func(n *view.Node) bool { return n.Config != nil && n.Config.IsVoter(id) })
				})
			}),
			"The script first changes the members: %s.": fact(func(s *statement) bool {
				return wayOf(s).anyNode(func(n *view.Node) bool { return n.Config != nil && n.Config.String() == fmt.Sprint(s.args[0]) })
			}),
			"%v is not the next leader in this script: %v leads first.":                  fact(leadsFirst),
			"%v does not win with its present log: %v leads first, and the log changes.": fact(func(s *statement) bool { return leadsFirst(s) && winsWithOtherLog(s) }),
			"%v does not win with its present log: the script first repairs it.":         fact(winsWithOtherLog),

			"The script puts %s again, as a new request. It does not show that the earlier put can take effect.": fact(putsAgain),

			"The condition holds when a snapshot replaces the entries of %v up to index %d. Such an entry is nil, but not lost.": fact(func(s *statement) bool {
				return wayOf(s).anyChange(s.args[0], func(before, after *view.Node) bool {
					return after.Log.Compacted == s.args[1] && before.Log.Compacted < after.Log.Compacted
				})
			}),
		}.and(wording("Only the end of the run is told here.", "%s To forbid that, ask with:", "%s.", "%s", "  %s", ", ", " and ")),
	})
}

// way has the views of a script that "can" has found, beginning with that of the question.
type way []*view.View

// scriptOf returns the branch on which that script has run.
func scriptOf(s *statement) *branch { return s.more.(*branch) }

func wayOf(s *statement) (views way) {
	for at := s.at; at < scriptOf(s).lab.Len(); at++ {
		views = append(views, &scriptOf(s).lab.Step(at).View)
	}
	return views
}

// comesTrue checks that the condition of the question first holds in a step, and that the step has an event.
func comesTrue(s *statement) bool {
	text, _, _ := strings.Cut(strings.TrimPrefix(s.asked, "can "), " faults=")
	c, err := condition.Compile(text)
	first := slices.IndexFunc(wayOf(s), func(v *view.View) bool { holds, _ := c.Holds(v); return holds })
	return err == nil && s.at+first == s.int(0) && hasEvent(scriptOf(s).lab.Step(s.int(0)), func(e *view.Event) bool { return e.String() == s.text(1) })
}

// missesPut checks that the node in argument 0 answers a get after a put was acknowledged. The key, the value and the step of
// that put begin with argument i.
func missesPut(s *statement, i int, answers func(get *view.Request) bool) bool {
	isPut := func(e *view.Event) bool {
		r := e.Request()
		return e.Kind == view.Acknowledged && r.Key == s.args[i] && r.Value == s.args[i+1]
	}
	got := scriptOf(s).happened(func(e *view.Event) bool {
		get := e.Request()
		return e.Kind == view.Got && e.Node == s.nodeID(0) && get.Key == s.args[i] && get.Step > s.int(i+2) && answers(get)
	})
	return got != nil && hasEvent(scriptOf(s).lab.Step(s.int(i+2)), isPut)
}

// triesOfJudge ends a search that takes long, except in the scripts for this speaker.
const triesOfJudge = 40

// askWhoCanLead asks whether the last node can lead. If it is the only one, it also asks about a new member. If a put
// waits, it asks whether that node can get its value.
func askWhoCanLead(m *moment) {
	last := m.v.Number(m.v.Nodes[len(m.v.Nodes)-1].ID)
	askForWay(m, fmt.Sprintf("can leader == %d", last))
	if len(m.v.Nodes) == 1 {
		askForWay(m, fmt.Sprintf("can leader == %d", last+1))
	}
	if strings.HasSuffix(m.name, "can-compacted.raft") {
		askForWay(m, "can entry(1, 3)?.term != 2")
	}
	if strings.Contains(m.name, "can-stale") {
		askForWay(m, "can gotStale faults=0")
	}
	for _, r := range m.v.Requests {
		if r.Kind == view.PutRequest {
			askForWay(m, fmt.Sprintf("can node(%d).kv[%q] == %q", last, r.Key, r.Value))
			break
		}
	}
}

// askForWay judges the answer to a question by running its script on a branch.
func askForWay(m *moment, asked string) {
	b := m.branch()
	b.session.Progress(func(try, _ int) error {
		if try > triesOfJudge && !strings.HasPrefix(filepath.Base(m.name), "can-") {
			return errors.New("enough")
		}
		return nil
	})
	output, _ := b.session.Do(asked)
	found, ok := output.(*explore.Way)
	if !ok {
		return
	}
	b.session.Progress(nil)
	for _, line := range found.Script {
		b.do("%s", line)
	}
	m.listen(topic{asked: asked, more: b}, func() { say.English(output) })
}

// first returns the index of the first view in which a node has a property, -1 for none.
func (w way) first(has func(*view.Node) bool) int {
	return slices.IndexFunc(w, func(v *view.View) bool { return slices.ContainsFunc(v.Nodes, has) })
}

func (w way) anyNode(has func(*view.Node) bool) bool { return w.first(has) >= 0 }

func (w way) leads(id, term any) bool {
	return w[1:].anyNode(func(n *view.Node) bool { return n.ID == id && n.Term == term && n.Role == view.Leader })
}

// anyChange reports whether a step changes a node in some way.
func (w way) anyChange(id any, changes func(before, after *view.Node) bool) bool {
	for i, v := range w[1:] {
		if before := w[i].Node(id.(view.NodeID)); before != nil && changes(before, v.Node(before.ID)) {
			return true
		}
	}
	return false
}

// campaignsWithLog checks the end of a candidate's log against its request, or against its log before it has won.
func campaignsWithLog(s *statement) bool {
	isRequest := func(m view.InFlight) bool {
		return m.Type == raftpb.MsgVote && m.From == s.args[0] && m.Term == s.args[1] && m.LogTerm == s.args[2] && m.Index == s.args[3]
	}
	return slices.ContainsFunc(wayOf(s), func(v *view.View) bool { return slices.ContainsFunc(v.Messages, isRequest) }) ||
		wayOf(s).anyChange(s.args[0], func(before, after *view.Node) bool {
			last := before.Log.Last()
			return after.Role == view.Leader && after.Term == s.args[1] && before.Log.Term(last) == s.args[2] && last == s.args[3]
		})
}

// votersHave checks that each named node votes for the candidate. is gets the lead of the candidate's log over the voter's.
func votersHave(is func(term, index int64) bool) check {
	return fact(func(s *statement) bool {
		campaign := s.after(winsTerm, asksInTerm).args
		hasVoted := func(n *view.Node) bool { return n.Vote == campaign[0] && n.Term == campaign[1] }
		votes := func(before, after *view.Node) bool {
			last := before.Log.Last()
			return !hasVoted(before) && hasVoted(after) && is(int64(campaign[2].(uint64)-before.Log.Term(last)), int64(campaign[3].(uint64)-last))
		}
		return !slices.ContainsFunc(nodesNamedIn(s.args[0]), func(id view.NodeID) bool { return !wayOf(s).anyChange(id, votes) })
	})
}

// eachOverwrites checks that some nodes replace the entry that s names, and had at least a number of later entries.
func eachOverwrites(s *statement, nodes any, later uint64) bool {
	index := s.args[2].(uint64)
	overwrites := func(before, after *view.Node) bool {
		isReplaced := before.Log.Term(index) == s.args[1] && after.Log.Term(index) == s.args[3]
		return isReplaced && after.Lead == s.args[0] && before.Log.Last() >= index+later
	}
	return !slices.ContainsFunc(nodesNamedIn(nodes), func(id view.NodeID) bool { return !wayOf(s).anyChange(id, overwrites) })
}

// putsAgain checks that the key has a put from before the question, and one of the script.
func putsAgain(s *statement) bool {
	isPut := func(r *view.Request) bool { return r.Kind == view.PutRequest && r.Key == s.args[0] }
	isNew := func(r *view.Request) bool { return isPut(r) && r.Step > s.v.Step }
	hasNew := func(v *view.View) bool { return slices.ContainsFunc(v.Requests, isNew) }
	return slices.ContainsFunc(s.v.Requests, isPut) && slices.ContainsFunc(wayOf(s), hasNew)
}

func leadsFirst(s *statement) bool {
	at := wayOf(s).first(func(n *view.Node) bool { return n.ID == s.args[1] && n.Role == view.Leader })
	return at > 0 && !slices.ContainsFunc(wayOf(s)[:at], func(v *view.View) bool { return v.Leader() == s.args[0] })
}

func winsWithOtherLog(s *statement) bool {
	was := s.v.Node(s.args[0].(view.NodeID)).Log
	return wayOf(s).anyChange(s.args[0], func(before, after *view.Node) bool {
		last := before.Log.Last()
		return before.Role != view.Leader && after.Role == view.Leader && (last != was.Last() || before.Log.Term(last) != was.Term(last))
	})
}

var nodeName = regexp.MustCompile(`n\d`)

// nodesNamedIn returns the nodes in a text such as "n1, n2 and n3".
func nodesNamedIn(text any) []view.NodeID {
	return say.Each(nodeName.FindAllString(say.English(text.(say.Sayer)), -1), func(name string) view.NodeID {
		return view.NodeID(strings.TrimPrefix(name, "n")[0] - '0')
	})
}
