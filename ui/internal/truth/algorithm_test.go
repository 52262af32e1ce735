package truth

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "deviations", source: []string{"cluster/node/internal/raw/breaker.go"}, steps: 1, speak: sayAllDeviations,
		checks: electionDeviationChecks().and(logDeviationChecks()),
	})
}

func sayAllDeviations(m *moment) {
	for at := 1; at <= m.at; at++ {
		for _, e := range m.step(at).Events {
			if e.Kind == view.Deviated {
				m.listen(topic{asked: "the event deviated", id: e.Node, more: at}, func() { _ = e.Reason.String() })
			}
		}
	}
}

// ofDeviation checks a statement about the step of its event. raft can panic after the intervention, and then the step does
// not show its result.
func ofDeviation(holds func(s *statement, c calledIn) bool) check {
	return fact(func(s *statement) bool {
		c := s.calledIn(s.more.(int), s.id)
		s.void = !c.now.Up
		return !s.void && s.nodeID(0) == s.id && holds(s, c)
	})
}

func (c calledIn) hasRejected() bool {
	return hasEvent(c.Step, func(e *view.Event) bool { return e.Kind == view.Rejected })
}

func (c calledIn) lacksOneVote(votes int) bool {
	return c.now.Config.Joint() || votes == len(c.now.Config.Voters)/2
}

func electionDeviationChecks() checks {
	return checks{
		"%v granted the %v of %v; Raft would reject it, because %s": ofDeviation(func(s *statement, c calledIn) bool {
			hasGranted := !c.hasRejected() && (c.Message.Type == raftpb.MsgPreVote || c.now.Vote == s.nodeID(2))
			return hasGranted && c.was.RejectionOf(c.Message).Reason().String() == s.text(3)
		}),
		"%v rejected the %v of %v, whose log is shorter; Raft would grant it, because that log ends with the higher term %d": ofDeviation(func(s *statement, c calledIn) bool {
			return c.hasRejected() && c.Message.Index < c.was.Log.Last() && s.number(3) > c.was.Log.Term(c.was.Log.Last())
		}),
		"%v won term %d with %d of %d votes; Raft would need one more": ofDeviation(func(s *statement, c calledIn) bool {
			return leads(c.now) && c.now.Term == s.number(1) && c.lacksOneVote(s.int(2))
		}),
		"%v won the pre-vote with %d of %d votes; Raft would need one more": ofDeviation(func(s *statement, c calledIn) bool {
			return c.now.Term == c.was.Term+1 && c.lacksOneVote(s.int(1))
		}),
		"%v timed out after %d ticks; Raft would wait for its random timeout of %d ticks": ofDeviation(func(s *statement, c calledIn) bool {
			return s.int(1) == int(c.was.ElectionElapsed)+1 && c.now.ElectionElapsed == 0 && s.int(1) < s.int(2)
		}),
	}
}

func logDeviationChecks() checks {
	return checks{
		"%v handled a MsgApp of %v from term %d; Raft would ignore it in term %d": ofDeviation(func(s *statement, c calledIn) bool {
			return c.Message.Term < c.was.Term && slices.Equal(s.args[1:], []any{c.now.Lead, c.Message.Term, c.now.Term})
		}),
		"%v accepted a MsgApp of %v after its own entry %d/%d; Raft would reject it, because the previous entry must be %d/%d": ofDeviation(func(s *statement, c calledIn) bool {
			m, own := c.Message, c.was.Log.Term(c.Message.Index)
			return !c.hasRejected() && own != m.LogTerm && slices.Equal(s.args[1:], []any{m.From, own, m.Index, m.LogTerm, m.Index})
		}),
		"%v cut its log after index %d; Raft would keep it up to index %d, because the MsgApp of %v conflicts with no entry": ofDeviation(func(s *statement, c calledIn) bool {
			agrees := every(c.Message.Entries, func(e raftpb.Entry) bool { return c.was.Log.Term(e.Index) == e.Term })
			return agrees && slices.Equal(s.args[1:], []any{c.now.Log.Last(), c.was.Log.Last(), c.Message.From})
		}),
		"%v committed %d/%d by counting its copies; Raft would wait until a quorum has an entry of term %d": ofDeviation(func(s *statement, c calledIn) bool {
			n := c.now
			isOnQuorum := holdsForMajority(n.Config, func(id view.NodeID) bool { return progressOf(n, id).Match >= n.Commit })
			return isOnQuorum && s.number(1) < n.Term && slices.Equal(s.args[1:], []any{n.Log.Term(n.Commit), n.Commit, n.Term})
		}),
	}
}

// lacksRule reports whether a node was ever told to break a rule of the algorithm.
func (m *moment) lacksRule() bool {
	e, _ := m.lastEvent(func(e *view.Event) bool {
		return e.Kind == view.RuleBroken && rule.Algorithm.Has(e.Rule())
	})
	return e != nil
}

func whyObservedChecks() checks {
	has := func(isCommitted bool) check {
		return fact(func(s *statement) bool {
			n := s.node(0)
			return say.English(view.SayEntry(n.Log.Entry(s.index))) == s.text(1) && isCommitted == (n.Commit >= s.index)
		})
	}
	return checks{
		"a rule of the algorithm was switched off, so this answer says only what was observed or tried": fact((*statement).lacksRule),
		"not judged, because a rule of the algorithm was switched off":                                  fact((*statement).lacksRule),
		"%v has %s, and counts it as committed":                                                         has(true),
		"%v has %s, and does not count it as committed":                                                 has(false),
		"%v was elected leader of term %d in %s": fact(func(s *statement) bool {
			c := s.calledIn(s.stepAt(2).Step, s.nodeID(0))
			return !leads(c.was) && leads(c.now) && c.now.Term == s.number(1)
		}),
		"%v is a %v at term %d": fact(func(s *statement) bool { return s.node(0).Role.String() == s.text(1) && s.node(0).Term == s.number(2) }),
		"the log of %v ends with %d/%d, and its commit index is %d": fact(func(s *statement) bool {
			n := s.node(0)
			return slices.Equal(s.args[1:], []any{n.Log.Term(n.Log.Last()), n.Log.Last(), n.Commit})
		}),
	}
}
