package truth

import (
	"context"
	"io"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/transcript"
	"raftviz/cluster/view"
)

// The sentences that these two take from package why have their checks in the speaker "why".
func init() {
	speakers = append(speakers,
		&speaker{name: "check", source: []string{"cluster/command/check.go", "cluster/command/origin.go"}, steps: 1, speak: askCheck, checks: checkChecks()},
		&speaker{name: "trace of a joint change", source: []string{"cluster/command/joint.go"}, steps: 2, speak: askTraceOfChange, checks: checks{
			`%v is still in the joint configuration, and raft has missed the moment to leave it; "leave-joint" leaves it`: prediction(staysJoint),
		}},
		&speaker{name: "summary", source: []string{"cluster/transcript/commands.go"}, steps: 1, speak: askSummary, checks: summaryChecks()},
	)
}

// askCheck uses a branch, because check makes a step if the history is not linearizable.
func askCheck(m *moment) {
	b := m.branch()
	b.do("check")
	output, _ := b.session.Do("check")
	m.listen(topic{asked: "check", more: b}, func() { say.English(output) })
}

func askTraceOfChange(m *moment) {
	if output, err := command.Find("trace").Look(m.lab, m.at, command.Args{"KEY": "change", "REQUEST": 0}); err == nil {
		m.listen(topic{asked: "trace change"}, func() { say.English(output) })
	}
}

// staysJoint checks that the leader appends no entry by itself.
func staysJoint(s *statement) bool {
	was, b := s.node(0), s.branch()
	b.do("settle")
	now := b.view().Node(was.ID)
	s.void = now.Term != was.Term || slices.ContainsFunc(s.messagesLeft(), func(m *view.Message) bool { return m.Type == raftpb.MsgProp })
	return leads(was) && was.Config.Joint() && (!now.Up || now.Log.Last() == was.Log.Last())
}

func askSummary(m *moment) {
	b := m.branch()
	m.listen(topic{asked: "the summary of run", more: b}, func() {
		plain := func(_ view.Weight, text string) string { return text }
		_ = transcript.Run(context.Background(), &script.Script{}, b.session, io.Discard, transcript.Commands(plain)) // fails after a violation
	})
}

// eventsOf returns the events of a kind in all steps of the branch on which the speaker was asked.
func (s *statement) eventsOf(kind view.EventKind) (all []view.Event) {
	s.more.(*branch).lab.Kept().Walk(0, func(_ int, events []view.Event) bool {
		all = append(all, slices.DeleteFunc(slices.Clone(events), func(e view.Event) bool { return e.Kind != kind })...)
		return true
	})
	return all
}

// violationOfRow returns the first violation of the property in whose row the statement is, nil for none.
func (s *statement) violationOfRow() *view.Violation {
	for _, e := range s.eventsOf(view.Violated) {
		if v := e.Violation(); v.Property == s.after("  %v").args[0] {
			return v
		}
	}
	if s.after("  %v").args[0] == view.Durability {
		return s.unreportedLoss()
	}
	return nil
}

// unreportedLoss returns the violation of durability that is in no step. It panics unless a node has lost a committed entry then.
func (s *statement) unreportedLoss() *view.Violation {
	v := s.more.(*branch).lab.Sim.Log.Safety.LostCommit(s.at)
	if v == nil {
		return nil
	}
	step := s.step(v.Steps[1])
	was, now := s.before(step, step.Node).Log.Term(v.Index), step.View.Node(step.Node).Log.Term(v.Index)
	commits := func(n *view.Node) bool { return n.Commit >= v.Index && n.Log.Term(v.Index) == was }
	if was == now || !slices.ContainsFunc(s.step(v.Steps[0]).Nodes, commits) {
		panic("no committed entry was lost")
	}
	return v
}

func isBreachStep(s *statement) bool {
	return hasEvent(s.step(s.int(0)), func(e *view.Event) bool { return e.Kind == view.Breached && e.Reason.String() == s.text(1) })
}

func checkChecks() checks {
	return checks{
		"holds": fact(func(s *statement) bool { return s.violationOfRow() == nil }),
		"holds for %d operations": fact(func(s *statement) bool {
			answered, asked := len(s.eventsOf(view.Acknowledged)), len(s.eventsOf(view.Proposed))
			return s.violationOfRow() == nil && answered <= s.int(0) && s.int(0) <= asked
		}),
		"violated in step %d: %s":                 fact(func(s *statement) bool { return s.violationOfRow().Steps[1] == s.int(0) }),
		"step %d: %s":                             fact(isBreachStep),
		"no node of this process has breached it": fact(func(s *statement) bool { return len(s.eventsOf(view.Breached)) == 0 }),
		// The tests of package proof compare these verdicts with a search through all runs.
		"can arise in a run of Raft; the given terms and votes are not judged": fact(func(s *statement) bool { return !warnsOfLogs(s) && historyEndsInGivenLogs(s) }),
		"cannot arise. %s": fact(warnsOfLogs),
		"not decided: no run was found, and the search is exact only up to five nodes": fact(func(s *statement) bool { return len(s.lab.Step(0).Nodes) > 5 }),
	}.and(
		onlyOfPrograms(safetyProgramChecks()),
		wording("; ", ", ", historyTerm, historyWin, historyEntry, historyEntries, historyCopy), // historyEndsInGivenLogs reads them
		wording("  %s", "  %v", "%s", "Ready contract", "availability", "given logs"),
		// These are errors of the commands expect, happened, until, violated and breached. They only repeat the user's own condition.
		wording("%s: %s: %s", "%v holds", "%v was violated", "does not hold", "never held", "no property was violated", "%v; %w"),
		wording("%v is checked only in recordings", "name its consequence, such as election-safety", "no breach of %v was seen"),
		elsewhere("not checked: a recording has no requests of clients", "not checked: other processes have clients too",
			"not checked: the entries of all logs are unknown", "cannot be decided: at step %d, %w"),
	)
}

func summaryChecks() checks {
	return checks{
		"%v leads term %d":        fact(func(s *statement) bool { return leadsTerm(s, 0) }),
		"step %d: %s":             fact(isBreachStep),
		"no property is violated": fact(func(s *statement) bool { return len(s.eventsOf(view.Violated)) == 0 }),
		"violated: %s": fact(func(s *statement) bool {
			var found []view.Property
			for _, e := range s.eventsOf(view.Violated) {
				if p := e.Violation().Property; !slices.Contains(found, p) {
					found = append(found, p)
				}
			}
			return s.text(0) == say.English(say.Join(found, ", "))
		}),
	}.and(wording(", ", "%s"), onlyOfPrograms(safetyProgramChecks()), elsewhere("the steps show no violation, but see the loss of the repair"))
}

func warnsOfLogs(s *statement) bool {
	return strings.Contains(s.lab.Given().Warning().String(), "no run of Raft can produce")
}
