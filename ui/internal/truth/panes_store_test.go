package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/kv"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/store"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "pane of the stores", source: []string{"ui/internal/views/store/"}, steps: paneSteps, speak: speakOfStores,
		checks: storePaneChecks().and(operationRowChecks(), operationReasonChecks(), verdictChecks(), disputeChecks(), onlyOfPrograms(comparedProgramChecks()),
			wording("stores", "key", "applied", "operations", "request", "on", "step", "outcome", "took", "more", ", ", ": ", "; "),
			wording("%d more"), // TestHiddenKeysAndOperationsHaveAMark checks the number
			elsewhere("linearizability: not checked, because other processes have clients too", "not checked"),
			elsewhere("✗ error", "linearizability is not checked: %s")), // see programChecks
	})
}

// speakOfStores draws both panes at the newest step, and as a step of the past. The check of the history is up to date,
// older, or missing.
func speakOfStores(m *moment) {
	const rows = 60 // for all operations of a run
	for i, f := range []*frame.Frame{m.paneFrame(1), m.pastPaneFrame()} {
		if i > 0 {
			f.Checks, f.Verdict = m.at%2 == 0, nil
			if step := m.at / 2; m.at%3 > 0 {
				f.Verdict = &frame.Verdict{Step: step, Operations: act.Operations(m.lab.Sim, step), Violations: act.CheckLinearizable(m.lab.Sim, step)}
			}
		}
		m.drawPane(topic{asked: "stores"}, f, 120, 8, store.Draw)
		m.drawPane(topic{asked: "operations"}, f, 150, rows, store.DrawOperations)
	}
}

// requestsUpTo returns the requests of the clients up to a step, with the gets.
func (m *moment) requestsUpTo(last int) (all []*view.Request) {
	for step := 0; step <= last; step++ {
		for _, e := range m.step(step).Events {
			if e.Kind == view.Proposed || e.Kind == view.Got {
				all = append(all, e.Request())
			}
		}
	}
	return all
}

// endOfRequest returns the event of a kind that has ended a request up to the moment, and its step.
func (m *moment) endOfRequest(r *view.Request, kind view.EventKind) (*view.Event, int) {
	return m.lastEvent(func(e *view.Event) bool { return e.Kind == kind && e.Request().ID == r.ID })
}

// carriesPut reports whether an entry has the put of a request.
func carriesPut(e *raftpb.Entry, r *view.Request) bool {
	if e == nil || e.Type != raftpb.EntryNormal {
		return false
	}
	put, err := kv.Decode(e.Data)
	return err == nil && put.ID == r.ID
}

// entriesOfPut returns the log positions that a put has had up to the moment.
func (m *moment) entriesOfPut(r *view.Request) (all []*raftpb.Entry) {
	for step := r.Step; step <= m.at; step++ {
		n := m.step(step).View.Node(m.step(step).Node)
		if !leads(n) || n.Log == m.step(step-1).View.Node(n.ID).Log {
			continue
		}
		if e := n.Log.Entry(n.Log.Last()); carriesPut(e, r) {
			all = append(all, e)
		}
	}
	return all
}

// isPutCommitted reports whether a node has committed an entry with a put. A leader's commit counts once some node has
// saved the entry: the only voter of raft 3.5 commits before it saves.
func (m *moment) isPutCommitted(r *view.Request) bool {
	for _, e := range m.entriesOfPut(r) {
		hasSaved := func(n *view.Node) bool { return n.Saved() >= e.Index && carriesPut(n.Log.Entry(e.Index), r) }
		for step := m.at; step >= r.Step; step-- {
			nodes := m.step(step).Nodes
			if slices.ContainsFunc(nodes, func(n *view.Node) bool {
				return n.Commit >= e.Index && carriesPut(n.Log.Entry(e.Index), r) && (n.Role != view.Leader || slices.ContainsFunc(nodes, hasSaved))
			}) {
				return true
			}
		}
	}
	return false
}

// getsNoAnswer reports whether a request has no answer so far, and gets none if the user does nothing.
func (m *moment) getsNoAnswer(r *view.Request) bool {
	if e, _ := m.endOfRequest(r, view.Acknowledged); e != nil {
		return false
	}
	waits := slices.ContainsFunc(m.v.Requests, func(other *view.Request) bool { return other.ID == r.ID })
	return !waits || m.untouchedRun().happened(func(e *view.Event) bool {
		return e.Kind == view.Acknowledged && e.Request().ID == r.ID
	}) == nil
}

// fateFormats has the texts with which the outcome in a row begins.
var fateFormats = []string{"○ pending", "✓ acknowledged", "✓ answered", "✓ got", "≠ stale", "✗ no answer", "✗ refused", "✗ error",
	committedInstead, committedBefore, "acknowledged, but %s", answeredOpen, answeredCommitted, answeredUnknown, answeredLost}

// beginsOutcome reports whether a text is the first one about the outcome of its row, and not the reason of that one.
func beginsOutcome(s *statement) bool {
	before := s.after(append([]string{"no log or message has it"}, fateFormats...)...)
	isReason := before != nil && slices.Contains([]string{"acknowledged, but %s", answeredLost, answeredUnknown}, before.format)
	return slices.Contains(fateFormats, s.format) && !isReason
}

// shownRequest returns what a request asks, or the beginning of that if the pane has cut it.
func shownRequest(p *panePicture, r *view.Request) string {
	_, row, _ := strings.Cut(p.all(), fmt.Sprintf("%d %v ", r.ID, r.Kind))
	if shown, _, isCut := strings.Cut(fmt.Sprintf("%v %s", r.Kind, row), "…"); isCut && strings.HasPrefix(r.Asks(), shown) {
		return shown + "…"
	}
	return r.Asks()
}

// ofRequest checks a text about a request: that of its row in the pane, or the one that the inspector describes.
func ofRequest(holds func(s *statement, r *view.Request) bool) func(*statement) bool {
	return func(s *statement) bool {
		if _, inPane := s.more.(*panePicture); !inPane {
			return holds(s, s.inspectedRequest())
		}
		row := count(append(slices.Clip(s.earlier), s), beginsOutcome) - 1
		return holds(s, s.requestsUpTo(s.at)[row])
	}
}

func requestIsPending(s *statement, r *view.Request) bool {
	return slices.ContainsFunc(s.v.Requests, func(other *view.Request) bool { return other.ID == r.ID })
}

func requestWasRefused(s *statement, r *view.Request) bool {
	return slices.ContainsFunc(s.step(r.Step).Events, func(e view.Event) bool { return e.Kind == view.Refused }) && s.getsNoAnswer(r)
}

func requestIsUnanswered(s *statement, r *view.Request) bool { return s.getsNoAnswer(r) }

func operationRowChecks() checks {
	took := func(s *statement, r *view.Request, steps int) bool {
		end := r.Step + steps
		if s.after(fateFormats...).format == "○ pending" {
			return end == s.at
		}
		_, acknowledged := s.endOfRequest(r, view.Acknowledged)
		return end <= s.at && (acknowledged == 0 || acknowledged == end)
	}
	hasNoRequests := fact(func(s *statement) bool { return len(s.requestsUpTo(s.at)) == 0 })
	isGet := fact(ofRequest(func(s *statement, r *view.Request) bool {
		value, found := s.step(r.Step).View.Node(r.Node).KV.Get(r.Key)
		return r.Kind == view.GetRequest && value == r.Value && found == r.Found
	}))
	return checks{
		"there were no client requests up to this step": hasNoRequests,
		"there are no client requests yet: %s puts a key, :read KEY reads it linearizably, %s reads it from the store of one node": hasNoRequests,

		"○ pending":   fact(ofRequest(requestIsPending)),
		"✗ refused":   prediction(ofRequest(requestWasRefused)),
		"✗ no answer": prediction(ofRequest(requestIsUnanswered)),
		"✓ acknowledged": fact(ofRequest(func(s *statement, r *view.Request) bool {
			e, _ := s.endOfRequest(r, view.Acknowledged)
			return s.pane().has("%d %s %v %d ✓ acknowledged %d/%d ", r.ID, shownRequest(s.pane(), r), r.Node, r.Step, e.Term, e.Index)
		})),
		"✓ answered": fact(ofRequest(func(s *statement, r *view.Request) bool {
			e, _ := s.endOfRequest(r, view.Acknowledged)
			return s.pane().has("%d %s %v %d ✓ answered: %s ", r.ID, r.Asks(), r.Node, r.Step, e.Request().Answer())
		})),
		"✓ got": isGet, ", from the node's own store": isGet,
		"≠ stale":          fact(ofRequest((*statement).isStale)),
		"its client waits": fact(ofRequest(requestIsPending)),
		"1 step":           fact(ofRequest(func(s *statement, r *view.Request) bool { return took(s, r, 1) })),
		"%d steps":         fact(ofRequest(func(s *statement, r *view.Request) bool { return took(s, r, s.int(0)) })),
	}
}

// operationReasonChecks returns the checks of the texts of package summary that the pane prints.
func operationReasonChecks() checks {
	isReplaced := func(s *statement, r *view.Request) bool {
		isExcluded := func(e *raftpb.Entry) bool { return s.supersedes(e.Term, e.Index) }
		return slices.ContainsFunc(s.entriesOfPut(r), isExcluded) && !s.isPutCommitted(r)
	}
	conflicts := prediction(ofRequest(func(s *statement, r *view.Request) bool {
		// The row says "acknowledged, but" as soon as such a node answers.
		answersUncommitted := s.v.Node(r.Node).Broken.Has(rule.ApplyBeforeCommit) && requestIsPending(s, r)
		return isReplaced(s, r) && (s.within("acknowledged, but %s") != nil || answersUncommitted || s.getsNoAnswer(r))
	}))
	isImpossible := prediction(ofRequest(func(s *statement, r *view.Request) bool {
		if len(s.args) > 0 {
			return isReplaced(s.part(0), r)
		}
		return isReplaced(s.after(committedInstead, committedBefore), r)
	}))
	endsMessage := func(s *statement, holds func(e *view.Event) bool) bool {
		return slices.ContainsFunc([]view.EventKind{view.Lost, view.Dropped, view.Delivered}, func(kind view.EventKind) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool { return e.Kind == kind && e.Message().ID == s.int(0) })
			return e != nil && holds(e)
		})
	}
	const message = "#%d %v->%v %v: %s"
	return checks{
		"✗ can never be committed": isImpossible, "it can never be committed; %s": isImpossible,
		committedInstead: conflicts, committedBefore: conflicts,
		"acknowledged, but %s": fact(ofRequest(func(s *statement, r *view.Request) bool {
			e, _ := s.endOfRequest(r, view.Acknowledged)
			return e != nil
		})),
		"no log or message has it": prediction(ofRequest((*statement).putIsGone)),
		"the put is committed":     fact(ofRequest(func(s *statement, r *view.Request) bool { return s.isPutCommitted(r) })),
		message: fact(ofRequest(func(s *statement, r *view.Request) bool {
			return endsMessage(s, func(e *view.Event) bool {
				m := e.Message()
				return m.From == s.nodeID(1) && m.To == s.nodeID(2) && carriesPut(&m.Entries[0], r)
			})
		})),
		"a user dropped it": fact(func(s *statement) bool {
			return endsMessage(s.after(message), func(e *view.Event) bool { return e.Kind == view.Dropped })
		}),
		"%v had %s": fact(ofRequest(func(s *statement, r *view.Request) bool {
			return s.hadNewerValue(r, s.nodeID(0), s.text(1))
		})),
	}.and(after204Checks(ofRequest))
}

func storePaneChecks() checks {
	hasKeys := func(s *statement, keys int) bool {
		var applied uint64
		for _, n := range s.v.Nodes {
			if n.Up {
				applied = max(applied, n.Applied)
			}
		}
		return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return n.Up && n.Applied == applied && n.KV.Len() == keys })
	}
	storesAreEmpty := func(s *statement) bool {
		return every(s.v.Nodes, func(n *view.Node) bool { return !n.Up || n.KV.Len() == 0 })
	}
	hasNoValue := fact(func(s *statement) bool {
		return storesAreEmpty(s) && !slices.ContainsFunc(s.requestsUpTo(s.at), s.isPutCommitted)
	})
	const differs = "≠ %v differs from %v at the same applied index"
	storesDiffer := func(s *statement) bool {
		a, b := s.node(0), s.node(1)
		return a.Applied == b.Applied && storeText(a.KV) != storeText(b.KV)
	}
	return checks{
		"1 key":          fact(func(s *statement) bool { return hasKeys(s, 1) }),
		"%d keys":        fact(func(s *statement) bool { return hasKeys(s, s.int(0)) }),
		"at step %d, %s": fact(func(s *statement) bool { return s.int(0) == s.at }),
		"down":           fact(func(s *statement) bool { return !every(s.v.Nodes, isUp) }),

		differs: fact(storesDiffer), "≠ stores differ": fact(func(s *statement) bool { return storesDiffer(s.after(differs)) }),
		"no key had a value at this step": hasNoValue, "no key has a value yet: %s writes one": hasNoValue,
		"a put is committed, but no node that is up has applied it": fact(func(s *statement) bool {
			return storesAreEmpty(s) && slices.ContainsFunc(s.requestsUpTo(s.at), s.isPutCommitted)
		}),
		"no node is up: the stores are in memory, and a restart (%s) recovers them from disk": general("raftexample: newKVStore, replayWAL",
			func(s *statement) bool { return !slices.ContainsFunc(s.v.Nodes, isUp) }),
	}
}

func storeText(state *kv.State) (text string) {
	for key, value := range state.All {
		text += fmt.Sprintf("%q=%q ", key, value)
	}
	return text
}
