package truth

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/view"
)

// The texts about a put whose client has not waited.
const (
	answeredOpen      = "answered 204, not committed"
	answeredCommitted = "answered 204, committed"
	answeredUnknown   = "answered 204, commit unknown"
	answeredLost      = "answered, and lost"
)

// claim is a statement about a request.
type claim = func(s *statement, r *view.Request) bool

// after204Checks returns the checks of these texts. of finds the request that a speaker means.
func after204Checks(of func(claim) func(*statement) bool) checks {
	with204 := func(holds claim) func(*statement) bool {
		return of(func(s *statement, r *view.Request) bool { return s.has204(r) && holds(s, r) })
	}
	return checks{
		answeredOpen:      fact(with204(func(s *statement, r *view.Request) bool { return !s.isPutCommitted(r) })),
		answeredCommitted: fact(with204((*statement).isPutCommitted)),
		answeredUnknown:   fact(with204(func(s *statement, r *view.Request) bool { return s.conflictsWithCommit(r) || s.mayDrop() })),
		answeredLost:      prediction(with204((*statement).isLost)),
	}
}

func ofTraced(holds claim) func(*statement) bool {
	return func(s *statement) bool { return holds(s, s.traced()) }
}

// ofDrawn checks a text of the pane of messages about each request that is named in a row with it.
func ofDrawn(holds claim) func(*statement) bool {
	return func(s *statement) bool {
		return every(s.rowsWith(s.String()), func(row string) bool {
			return slices.ContainsFunc(s.requestsUpTo(s.at), func(r *view.Request) bool { return rowHasPut(row, r) && holds(s, r) })
		})
	}
}

func rowHasPut(row string, r *view.Request) bool {
	const uncut = 12
	written := r.Key + "=" + r.Value
	return r.Kind == view.PutRequest && strings.Contains(row, written[:min(len(written), uncut)])
}

func clientFateChecks() checks {
	all := after204Checks(ofDrawn)
	isStale := fact(func(s *statement) bool {
		_, r := s.lastRequestWith(view.Acknowledged, view.Got)
		return s.isStale(r) && s.clientRowHas("≠ "+r.Answer().String(), r)
	})
	return all.and(checks{
		"not committed": fact(func(s *statement) bool { return s.earlier[len(s.earlier)-1].format == answeredOpen }),
		"committed":     fact(func(s *statement) bool { return s.earlier[len(s.earlier)-1].format == answeredCommitted }),
		"but lost":      fact(func(s *statement) bool { return s.earlier[len(s.earlier)-1].format == answeredLost }),

		"client has a stale answer": isStale, "stale answer": isStale,
		"is lost": prediction(func(s *statement) bool { return s.putIsGone(s.v.Requests[0]) }),
		"can never be committed": prediction(func(s *statement) bool {
			return s.conflictsWithCommit(s.v.Requests[0]) && s.isLost(s.v.Requests[0])
		}),
		"is overwritten": fact(func(s *statement) bool {
			r := s.v.Requests[0]
			e := s.entriesOfPut(r)[0]
			hadIt := carriesPut(s.step(r.Step).View.Node(r.Node).Log.Entry(e.Index), r)
			return hadIt && s.v.Node(r.Node).Log.Entry(e.Index) != nil && !s.isInALog(r) && s.conflictsWithCommit(r)
		}),
	})
}

func (s *statement) has204(r *view.Request) bool {
	return r.NoWait && !hasEvent(s.step(r.Step), func(e *view.Event) bool { return e.Kind == view.Refused })
}

// conflictsWithCommit reports whether a put was in a log, and a committed entry excludes it from each place that it had.
func (s *statement) conflictsWithCommit(r *view.Request) bool {
	entries := s.entriesOfPut(r)
	return len(entries) > 0 && every(entries, func(e *raftpb.Entry) bool {
		for term := range s.highestTerm() {
			if s.termExcludesEntry(term+1, e.Term, e.Index) {
				return true
			}
		}
		return false
	})
}

func (s *statement) isInALog(r *view.Request) bool {
	return slices.ContainsFunc(s.entriesOfPut(r), func(e *raftpb.Entry) bool {
		return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return carriesPut(n.Log.Entry(e.Index), r) })
	})
}

// isLost reports whether a put is not committed, also not on the branches that give it a chance.
func (s *statement) isLost(r *view.Request) bool {
	traced := &statement{moment: s.moment, topic: topic{id: r.Node, more: &trace.Story{Request: r}}}
	return !s.isPutCommitted(r) && every(traced.futures(), func(b *branch) bool {
		return b.happened(func(e *view.Event) bool {
			entry := e.Entry()
			return e.Kind == view.Applied && carriesPut(entry, r) && e.Index <= b.view().Node(e.Node).Commit
		}) == nil
	})
}

func (s *statement) putIsGone(r *view.Request) bool {
	carries := func(m *view.Message) bool {
		return slices.ContainsFunc(m.Entries, func(e raftpb.Entry) bool { return carriesPut(&e, r) })
	}
	return !s.isInALog(r) && !slices.ContainsFunc(s.messagesLeft(), carries) && s.isLost(r)
}

// answerOf returns a get or a read with its answer, and the node as it was when it answered.
func (s *statement) answerOf(r *view.Request) (*view.Request, *view.Node) {
	step := r.Step
	if r.Kind == view.ReadRequest {
		var e *view.Event
		e, step = s.endOfRequest(r, view.Acknowledged)
		r = e.Request()
	}
	return r, s.step(step).View.Node(r.Node)
}

// hadNewerValue reports whether a node had another answer before a client asked, at a higher applied index than the
// client's node. The answer "" stands for any other one.
func (s *statement) hadNewerValue(r *view.Request, id view.NodeID, answer string) bool {
	r, from := s.answerOf(r)
	return s.anyStep(0, r.Step, func(step *view.Step) bool {
		n, newer := step.View.Node(id), *r
		if !isUp(n) || n.Applied <= from.Applied {
			return false
		}
		newer.Value, newer.Found = n.KV.Get(r.Key)
		return newer != *r && (answer == "" || newer.Answer().String() == answer)
	})
}

func (s *statement) isStale(r *view.Request) bool {
	return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return s.hadNewerValue(r, n.ID, "") })
}

// missesAcknowledgedPut reports whether a read finds no value, because its node lacks a committed put that was
// acknowledged before.
func (s *statement) missesAcknowledgedPut(r *view.Request) bool {
	_, from := s.answerOf(r)
	e, _ := s.rewound(r.Step).lastEvent(func(e *view.Event) bool {
		return e.Kind == view.Acknowledged && e.Index > from.Applied && e.Request().Key == r.Key && s.wasCommitted(e.Term, e.Index)
	})
	return e != nil && !r.Found
}

// countsBeforeSaving reports whether a leader has committed the entry that is argument 0, and has not saved it.
func countsBeforeSaving(s *statement) bool {
	_, index := s.position(0)
	return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return leads(n) && s.holds(n, 0) && n.Commit >= index && n.Saved() < index })
}

// narratedPutIsGone reports whether the logs are alike, and have lost the uncommitted put that is argument 0.
func narratedPutIsGone(s *statement) bool {
	return allLogsAlike(s) && entryOfPut(newestLeader(s.v), s.text(0)) == nil && !s.putWasCommitted(0) && len(s.narratedEntries(0)) > 0
}
