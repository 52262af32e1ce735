package truth

import (
	"fmt"
	"slices"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file judges "why put", "why read", and what a bare "why" adds to another answer.

func init() {
	speakers = append(speakers, &speaker{
		name: "why, the subject", source: []string{"cluster/command/subjects.go"}, steps: 3,
		speak: func(m *moment) { m.askForMore(topic{asked: "why"}) },
		checks: checks{
			"%v is violated": fact(func(s *statement) bool {
				e, _ := s.lastEvent(func(e *view.Event) bool {
					return e.Kind == view.Violated && e.Violation().Property == s.args[0]
				})
				return e != nil
			}),
			"the read of step %d waits at %v": fact(func(s *statement) bool {
				asks := func(e *view.Event) bool { return isRequest(e, view.ReadRequest) && e.Node == s.nodeID(1) }
				answer, _ := s.lastEvent(func(e *view.Event) bool { return answersRead(e, s.nodeID(1), s.int(0)) })
				return hasEvent(s.step(s.int(0)), asks) && answer == nil && s.node(1).Up
			}),
		}.and(wording("%s")),
	})
}

func isRequest(e *view.Event, kind view.RequestKind) bool {
	return e.Kind == view.Proposed && e.Request().Kind == kind
}

func (m *moment) askAboutRequests() {
	m.askAboutLast("why put", view.PutRequest)
	m.askAboutLast("why read", view.ReadRequest)
}

// askAboutLast judges the answer about the last request of a kind. If it is about a node's log, the judge looks for the put there.
func (m *moment) askAboutLast(question string, kind view.RequestKind) {
	e, _ := m.lastEvent(func(e *view.Event) bool { return isRequest(e, kind) })
	if e == nil {
		return
	}
	r := e.Request()
	story, err := trace.Of(m.lab.History, r.Key, r.ID, m.at)
	if err != nil {
		panic(err)
	}
	about := topic{asked: question, id: r.Node, more: story}
	if n := m.v.Node(holderIn(say.English(m.outputOf(question + " more")))); n != nil {
		about.id, about.index = n.ID, n.Log.Last()
		for about.index > 0 && !carriesPut(n.Log.Entry(about.index), r) {
			about.index--
		}
	}
	m.askForMore(about)
}

// holderIn returns the node with whose log an answer begins, 0 for none.
func holderIn(answer string) (id view.NodeID) {
	for _, beginning := range []string{"n%d", "the log of n%d"} {
		if _, err := fmt.Sscanf(answer, beginning, &id); err == nil {
			break
		}
	}
	return id
}

// answersResent reports whether a step answers a later request that asks the same as the traced one.
func answersResent(s *statement, step *view.Step) bool {
	old := s.traced()
	return hasEvent(step, func(e *view.Event) bool {
		r := e.Request()
		if e.Kind != view.Acknowledged || r.Step <= s.at {
			return false
		}
		return r.Kind == old.Kind && r.Key == old.Key && (r.Kind == view.ReadRequest || r.Value == old.Value)
	})
}

// isPutOnlyOnce reports whether no node has committed the traced put after the advice to send it again.
func isPutOnlyOnce(s *statement) bool {
	return len(s.committedPuts()) == 0 && !slices.ContainsFunc(s.told().view().Nodes, func(n *view.Node) bool {
		index := s.tracedIndex(n)
		return index != 0 && index <= n.Commit
	})
}
