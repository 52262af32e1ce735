package truth

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
)

// This file judges why a node leads, why an election is lost, and the conditions around a node.

var groundFormats = []string{
	"the election timeout of %v ended in step %d", "%v was told to campaign in step %d", "a transfer of the leadership made %v campaign in step %d",
}

// beganLead returns the check that the node in argument 0 has started its last election in the step in argument 1, and leads.
func beganLead(how func(s *statement, step *view.Step) bool) check {
	return fact(func(s *statement) bool {
		_, began := s.lastEvent(func(e *view.Event) bool { return e.Node == s.nodeID(0) && startsElection(e) })
		return leads(s.node(0)) && began == s.int(1) && how(s, s.step(began))
	})
}

// tooManyRefused reports whether the voters that have not declined the node in argument 0 are no quorum.
func tooManyRefused(s *statement, refuses func(*view.Step) bool) bool {
	config := s.election().View.Node(s.nodeID(0)).Config
	mayVote := func(id view.NodeID) bool { return !slices.ContainsFunc(s.receiptsOfAny(id), refuses) }
	return !hasQuorumOf(config, mayVote)
}

func whyGroundChecks() checks {
	wentDown := func(kind view.EventKind) check {
		return fact(func(s *statement) bool {
			id := s.nodeID(0)
			hasRunSince := s.anyStep(s.int(1), s.at, func(x *view.Step) bool { return x.View.Node(id).Up })
			return !hasRunSince && hasEvent(s.step(s.int(1)), func(e *view.Event) bool { return e.Kind == kind && e.Node == id })
		})
	}
	return checks{
		groundFormats[0]: beganLead(func(_ *statement, step *view.Step) bool { return step.Kind == view.KindTick }),
		groundFormats[1]: beganLead(func(s *statement, step *view.Step) bool {
			return strings.Contains(s.lab.CommandText(int(step.Command)), "campaign")
		}),
		groundFormats[2]: beganLead(func(_ *statement, step *view.Step) bool { return step.Message.Type.String() == "MsgTimeoutNow" }),
		"%s voted for %v in term %d": fact(func(s *statement) bool {
			return every(s.nodeIDs(0), func(id view.NodeID) bool {
				return s.anyStep(0, s.at, func(x *view.Step) bool {
					return x.Node == id && casts(x) && x.Message.From == s.nodeID(1) && x.Message.Term == s.number(2) && x.Message.Type.String() == "MsgVote"
				})
			})
		}),
		"%v has lost, because too many voters have refused": fact(func(s *statement) bool {
			return s.node(0).Role == view.Candidate && tooManyRefused(s, sendsRefusal)
		}),
		"%v has lost its pre-vote, so it has not raised its term": fact(func(s *statement) bool {
			hasSameTerm := s.node(0).Term == s.election().View.Node(s.nodeID(0)).Term
			return s.node(0).Role == view.PreCandidate && hasSameTerm && tooManyRefused(s, declines)
		}),
		"%v has compacted entry %d, so it can send %v only a snapshot in its place": fact(func(s *statement) bool {
			return leads(s.node(0)) && s.number(1) <= s.node(0).Log.Compacted && s.node(2).Log.Last() < s.number(1)
		}),
		"%v has lost, because %v has won this term": fact(func(s *statement) bool {
			return s.node(0).Role == view.Candidate && leads(s.node(1)) && s.node(1).Term == s.node(0).Term
		}),
		"%v crashed in step %d": wentDown(view.Crashed), "%v was stopped in step %d": wentDown(view.Stopped),
	}
}

// receiptsOfAny returns the steps in which a voter has received a request of the election's candidate for its term.
func (s *statement) receiptsOfAny(voter view.NodeID) (steps []*view.Step) {
	r := s.request()
	for i := range s.at + 1 {
		step := s.step(i)
		if m := step.Message; step.Kind == view.KindDeliver && step.Node == voter && m.From == r.from && m.Term == r.term && strings.HasSuffix(m.Type.String(), "Vote") {
			steps = append(steps, step)
		}
	}
	return steps
}

func troubleConditionChecks() checks {
	refused := func(how func(s *statement, voter, candidate *view.Node) bool) check {
		return fact(func(s *statement) bool {
			step := s.step(s.int(2))
			isRequest := step.Node == s.nodeID(0) && step.Message.From == s.nodeID(1) && strings.HasSuffix(step.Message.Type.String(), "Vote")
			return isRequest && declines(step) && how(s, s.before(step, s.nodeID(0)), s.node(1))
		})
	}
	return checks{
		"%v is partitioned from %s": fact(func(s *statement) bool {
			return len(s.v.Links.Groups) > 0 && every(s.nodeIDs(1), func(id view.NodeID) bool { return isCut(s.v, s.nodeID(0), id) || isCut(s.v, id, s.nodeID(0)) })
		}),
		"%v->%v": fact(func(s *statement) bool {
			return slices.Contains(s.v.Links.Cut, view.Link{From: s.nodeID(0), To: s.nodeID(1)})
		}),
		"%v ignored the request of %v for its vote in step %d, within the lease of leader %v": refused(func(s *statement, voter, _ *view.Node) bool {
			return s.lab.Settings().CheckQuorum && voter.Lead == s.nodeID(3) && int(voter.ElectionElapsed) < s.electionTicks()
		}),
		"%v refused to vote for %v in step %d, because its own log is newer": refused(func(s *statement, _, candidate *view.Node) bool {
			return hasOlderLog(candidate, s.node(0))
		}),
	}.and(wording("the links %s are cut"))
}
