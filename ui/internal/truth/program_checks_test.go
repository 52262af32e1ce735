package truth

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// programChecks replaces the checks of the speakers in a lab of processes.
var programChecks = whyProgramChecks().and(advanceChecks(), haltChecks(), causeProgramChecks(), traceProgramChecks(), safetyProgramChecks(), sharedProgramChecks(),
	screenProgramChecks(), fileProgramChecks())

// onlyOfPrograms returns a part of programChecks for a speaker's own table. Its texts are false in another lab.
func onlyOfPrograms(c checks) checks { return elsewhere(sortedKeys(c)...) }

// aboutRaftOnly has the texts in which applying means a call of ApplyConfChange, raft's own applied index, or what a Ready
// asks for.
var aboutRaftOnly = []string{
	"for the state machine", "nothing to apply", "answer once %d is applied",
	"%v must apply configuration changes first", "%v must apply a snapshot first", "%s; it has not applied %s",
	"%v is not in the configuration that it has applied",
	"%s applied entry %s; the quorum there is now %s.", "%s applied entry %s; the quorum there is joint: %s.",
	"%s applied entry %s; the quorum is still %s.", "%v has applied entry %s, which removes it.",
	"%v is not a voter in the configuration that it has applied, so it cannot ask for votes",
	"%v cannot ask for votes, because it has not finished applying a snapshot",
	"%v starts an election, but has not applied %s: raft counts the votes in %s",
	"%v was removed by %s, but has not applied its removal", "%v reaches no quorum when it has applied %s",
	"it was committed before the leader applied the configuration change %s",
	"%s is in the log of %s; a candidate that has not applied it still needs %s",
	"%s is not allowed until the change at index %d is applied; raft's applied index is %d",
	"%s is not allowed until the new leader has applied its old entries up to index %d; raft's applied index is %d",
}

func whyProgramChecks() checks {
	countsInAdvance := general("RawNode.Advance from 3.6 on: stepsOnAdvance", func(s *statement) bool { return s.v.Nodes[0].Raft != view.Raft35 })
	return checks{
		"only a restart shows what %v has kept": fact(func(s *statement) bool { return hasShutDown(s.node(0)) }),
		"  %v  is down, so its log is unknown (match %d)": fact(func(s *statement) bool {
			return hasShutDown(s.node(0)) && progressOf(s.leader(), s.nodeID(0)).Match == s.number(1)
		}),
		"raft's applied index on %v is %d": fact(func(s *statement) bool { return s.node(0).Applied == s.number(1) }),
		"it is in CommittedEntries of Ready #%d": fact(func(s *statement) bool {
			n := s.subject()
			return n.Ready.Number == s.int(0) && slices.ContainsFunc(n.Ready.CommittedEntries, func(e raftpb.Entry) bool { return e.Index == s.index })
		}),
		"%v has not finished Ready #%d; the next line is %v":          prediction(runsLineNext),
		"raft counts the leader's own copy in Advance":                countsInAdvance,
		"votes for itself, but raft counts this vote only in Advance": countsInAdvance,
	}.and(wording("raftviz does not see whether the program has applied it"))
}

func runsLineNext(s *statement) bool {
	n := s.node(0)
	ran := s.future().happened(func(e *view.Event) bool { return e.Kind == view.RanStatement && e.Node == n.ID })
	return n.Ready.Number == s.int(1) && s.text(2) == fmt.Sprintf("%s:%d", n.Ready.Code.File, ran.Count)
}

func advanceChecks() checks {
	return checks{
		"%v has not called Advance for its last Ready, so raft gives it no new one": general("node.run: advancec", func(s *statement) bool {
			n := s.node(0)
			last, _ := s.lastEvent(func(e *view.Event) bool {
				return e.Node == n.ID && (e.Kind == view.Took || e.Kind == view.Advanced || e.Kind == view.Started)
			})
			return n.Up && n.Ready == nil && last.Kind == view.Took
		}),
	}
}

func haltChecks() checks {
	return checks{
		"%v has called Stop at %s, so raft gives it no Ready and takes no message":                    general("node.run: stop", wasWarnedOfHalt),
		"the Ready loop of %v waits in Propose at %s, so it takes no Ready until raft knows a leader": general("node.run: propc", wasWarnedOfHalt),
	}
}

// wasWarnedOfHalt checks that the node's last warning has named the line, and that it has taken no Ready since then.
func wasWarnedOfHalt(s *statement) bool {
	last, _ := s.lastEvent(func(e *view.Event) bool {
		return e.Node == s.nodeID(0) && (e.Kind == view.Warned || e.Kind == view.Took || e.Kind == view.Started)
	})
	return s.node(0).Up && last.Kind == view.Warned && strings.Contains(last.Reason.String(), s.text(1))
}

func causeProgramChecks() checks {
	return checks{
		"it began in step %d with a call of the program on %v": fact(func(s *statement) bool {
			return s.endsChain() && s.step(s.int(0)).Node == s.nodeID(1)
		}),
	}
}

// countsCalls checks the number of calls in a step. A delivery that names the leader also ends the calls of Propose that wait.
func countsCalls(s *statement, c calledIn) bool {
	if c.Kind == view.KindDeliver {
		return c.was.Lead == 0 && c.now.Lead != 0
	}
	return count(c.Events, func(e view.Event) bool { return e.Kind == view.ConfigChanged }) == s.int(0)
}

// unsentByProgram returns the messages of a program's current Ready that it has not sent.
func (m *moment) unsentByProgram(n *view.Node) []*view.Message {
	if n.Kind != view.SteppedProgram || n.Ready == nil {
		return nil
	}
	last, _ := m.lastEvent(func(e *view.Event) bool { return e.Node == n.ID && (e.Kind == view.Took || e.Kind == view.Sent) })
	if last.Kind == view.Sent { // the small node sends all at once
		return nil
	}
	return n.Ready.Messages
}

func traceProgramChecks() checks {
	return checks{
		"the client's %s": fact(func(s *statement) bool {
			return cmp.Or(s.ofClient(view.Answered), s.ofClient(view.Abandoned)).Reason.String() == s.text(0)
		}),
		"acknowledged: %s": fact(func(s *statement) bool { return s.ofClient(view.Acknowledged).Reason.String() == s.text(0) }),
		"%v restarted without %v": fact(func(s *statement) bool {
			return s.inStep(view.Started, s.nodeID(0)) != nil && s.holds(s.former(s.nodeID(0)), 1) && !s.holds(s.node(0), 1)
		}),
		"%v took a Ready with read index %d": fact(func(s *statement) bool { return s.hasReadState(s.inStep(view.Took, s.nodeID(0)), s.number(1)) }),
		"%v has got the request, but no log or Ready has had it yet": fact(func(s *statement) bool {
			_, step := s.lastEvent(func(e *view.Event) bool {
				return e.Kind == view.Took && slices.ContainsFunc(e.Ready().Messages, s.hasTraced)
			})
			return s.node(0).Up && s.nodeID(0) == s.id && step < s.traced().Step && len(s.tracedEntries()) == 0
		}),
	}
}

func safetyProgramChecks() checks {
	return checks{
		"holds for the entries that raft has returned":                fact(func(s *statement) bool { return s.violationOfRow() == nil }),
		"%s has got its 204, and is lost":                             prediction(staysLostAfter204),
		"no breach was seen":                                          fact(func(s *statement) bool { return len(s.eventsOf(view.Breached)) == 0 }),
		"no property is violated; the program's store is not checked": fact(func(s *statement) bool { return len(s.eventsOf(view.Violated)) == 0 }),
		`"fill" has led to no snapshot; does the program have the arguments for which the script was written?`: fact(func(s *statement) bool {
			return s.v.HasFill() && len(s.eventsOf(view.TriggeredSnapshot))+len(s.eventsOf(view.SavedSnapshot)) == 0
		}),
		// The small node has a put that replaces the value.
		"not checked: %s":                    fact(func(*statement) bool { return false }),
		"linearizability is not checked: %s": fact(func(*statement) bool { return false }),
		// The small node is not raftexample.
		"raftexample deletes no WAL file and no snapshot file: ReleaseLockTo only unlocks them": fact(func(*statement) bool { return false }),
	}.and(wording("not checked", "warning", "assumed", "and %d more",
		`what "compare" has not asked for, the program's calls of Tick, the URLs and the server of its transport`,
		"applying, the store, the program's calls of Tick, the URLs and the server of its transport"))
}

// sharedProgramChecks has the texts that other sources have too, with other evidence.
func sharedProgramChecks() checks {
	return checks{
		"the %d calls of this step change %s": ofCall(countsCalls),
		// The step of an election can append several entries.
		"%v appended it to its log as %d/%d": fact(func(s *statement) bool {
			e := s.node(0).Log.Entry(s.number(2))
			return leads(s.node(0)) && s.isTracedPut(e) && e.Term == s.number(1) && s.former(s.nodeID(0)).Log.Last() < e.Index
		}),
		"answered by %v: %s": fact(func(s *statement) bool {
			e := s.ofClient(view.Acknowledged)
			return e.Node == s.nodeID(0) && fmt.Sprint(e.Request().Answer()) == s.text(1)
		}),
		"it is not answered yet; the client waits for %v": fact((*statement).clientWaits),
		"%v is in no known log; the log of %s is not known": fact(func(s *statement) bool {
			return s.isInNoLog(0) && slices.Equal(s.nodeIDs(1), s.v.Where(hasShutDown))
		}),
		// The table of a trace must not have this heading. That of "show cluster" has question marks below it.
		"applied": fact(func(*statement) bool { return false }),
		// The small node sends all messages.
		"lost: the Ready loop of %v does not send #%d %v": fact(func(*statement) bool { return false }),
	}
}
