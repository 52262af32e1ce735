package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "causes", source: []string{"cluster/explain/readycause/"}, steps: 3, speak: askForCauses,
		checks: causeReadyChecks().and(causeCallChecks(), causeAddedChecks(), causeChangeChecks(), causeOriginChecks(), messageFateChecks(), causeReplayChecks(),
			noReadyChecks(), lackChecks(), commitChecks(), unsentChecks(), moveChecks(), flowChecks(), unusualChecks(),
			onlyOfPrograms(causeProgramChecks()),
			wording("%s", "  %s", ", ", "; ", "none", "changes %s", "progress of %v: %s", "message #%d: %s", "… %d more calls",
				`why: steps %d-%d have no message #%d; "show messages" and "show ready N" have the numbers`),
			elsewhere("a recording does not show what each call into raft has added", "earlier calls are not in the steps that are kept",
				"its beginning is not in the steps that are kept", "%v for %d requests", "%d requests",
				"%v runs in another process, so its calls into raft are not known here")),
	}, &speaker{
		name: "causes in stacks", source: []string{"cluster/explain/stack/"}, steps: 2, checks: stackChecks(),
		speak: func(m *moment) { m.ask(topic{asked: "stack"}) },
	})
}

func askForCauses(m *moment) {
	askForLacks(m)
	askForReasons(m)
	askForUnusual(m)
	for _, n := range m.v.Nodes {
		m.ask(topic{asked: fmt.Sprint("why ready ", n.ID), id: n.ID})
		m.ask(topic{asked: fmt.Sprint("why ready ", n.ID, " 3"), id: n.ID})
		m.listen(topic{asked: "the Ready box", id: n.ID}, func() {
			if !n.Starting() {
				causes := readycause.At(m.lab.Kept(), m.at)
				say.Each(causes.Line(n.ID, n.Ready, frame.LookBack), say.English)
				say.Each(causes.BriefLine(n.ID, n.Ready, frame.LookBack), say.English) // its checks take the step from the line before
			}
		})
	}
	for _, f := range m.v.Messages[:min(len(m.v.Messages), 4)] {
		m.askForMore(topic{asked: fmt.Sprint("why message ", f.ID)})
	}
	for at := m.at; at > max(m.at-recentSteps, 0); at-- {
		if step := m.step(at); step.Kind == view.KindTake && step.Events[0].Kind == view.Took {
			rd := step.Events[0].Ready()
			if all := slices.Concat(rd.Messages, rd.PeerResponses(), rd.OwnResponses()); len(all) > 0 {
				m.askForMore(topic{asked: fmt.Sprint("why message ", all[len(all)-1].ID)})
			}
		}
	}
	if m.step(m.at).Kind == view.KindTake {
		m.ask(topic{asked: "stack", id: m.step(m.at).Node})
	}
}

// recentSteps is the number of steps whose messages are asked for, whatever became of them.
const recentSteps = 20

const callHeading, keptRequest = "step %d, %v: %s", "raft kept this request until step %d"

// keepsRequest reports whether the call in a heading is named for a request that raft has kept.
func (s *statement) keepsRequest() bool {
	next := slices.IndexFunc(s.later, func(other *statement) bool { return other.format == callHeading || other.format == keptRequest })
	return next >= 0 && s.later[next].format == keptRequest
}

// calledIn has the step of a call into raft, and its node before and after that step.
type calledIn struct {
	*view.Step
	was, now *view.Node
}

func (s *statement) calledIn(step int, id view.NodeID) calledIn {
	return calledIn{s.step(step), s.before(s.step(step), id), s.step(step).View.Node(id)}
}

// ofCall checks a statement about the call in the heading before it.
func ofCall(holds func(s *statement, c calledIn) bool) check {
	return fact(func(s *statement) bool {
		switch heading := s.after(callHeading, moveHeading, noReadyHeading, addsNothingHeading, causeOfStop); {
		case heading == nil:
		case heading.format == callHeading || heading.format == moveHeading:
			return holds(s, s.calledIn(heading.int(0), heading.nodeID(1)))
		case heading.format == causeOfStop:
			return holds(s, s.calledIn(s.more.(int), heading.nodeID(1)))
		default:
			return holds(s, s.calledIn(heading.int(2), heading.nodeID(1)))
		}
		if heading := s.after(receivedHeading); heading != nil {
			return holds(s, s.calledIn(heading.int(1), heading.nodeID(0)))
		}
		return holds(s, s.calledIn(s.after("%s in step %d").int(1), s.id))
	})
}

// given returns the messages that the step has given to raft.
func (c calledIn) given() []*view.Message {
	if c.Kind == view.KindResponses {
		return c.was.Threads.Responses[0].Ready.Append.Responses
	}
	return []*view.Message{c.Message}
}

// allowsCall reports whether the step is of the kind in which a node calls a method of raft.
func (c calledIn) allowsCall(method string) bool {
	has := func(kind view.EventKind) bool {
		return hasEvent(c.Step, func(e *view.Event) bool { return e.Kind == kind && e.Node == c.now.ID })
	}
	if has(view.Filled) {
		return method == "Propose" || method == "Step(MsgProp)"
	}
	switch method {
	case "NewRawNode", "Bootstrap":
		return c.Kind == view.KindStart || c.Stage == view.StartNode
	case "Step(MsgProp)", "Step(MsgReadIndex)":
		return has(view.Proposed) || has(view.ConfigProposed) || has(view.Delivered)
	}
	kind, ok := map[string]view.EventKind{
		"Tick": view.Ticked, "Campaign": view.Campaigned, "TransferLeader": view.TransferStarted, "ForgetLeader": view.ToldToForget,
		"ReportUnreachable": view.Unreachable, "ReportSnapshot": view.SnapshotReported, "ApplyConfChange": view.ConfigChanged,
		"Propose": view.Proposed, "ReadIndex": view.Proposed, "ProposeConfChange": view.ConfigProposed,
		"Ready": view.Took, "Advance": view.Advanced,
	}[method]
	if ok {
		return has(kind) || has(view.Stopped)
	}
	return has(view.GotResponses) || has(view.Delivered) && method == fmt.Sprintf("Step(%v)", c.Message.Type)
}

// addsToReady reports whether a step can have added to a Ready of a node.
func (c calledIn) addsToReady() bool {
	if c.View.Step == 0 || c.Node != c.now.ID {
		return c.View.Step == 0
	}
	return c.Kind != view.KindTake && (c.now.Waiting != nil || c.now.Ready != nil)
}

func causeReadyChecks() checks {
	hasReady := fact(func(s *statement) bool { return s.subject().Ready != nil || s.subject().Waiting != nil })
	addsIn := func(i int) check {
		return fact(func(s *statement) bool { return s.int(i) <= s.at && s.calledIn(s.int(i), s.id).addsToReady() })
	}
	return checks{
		"cause: %s": hasReady, "last cause: %s": hasReady, "%s in step %d": addsIn(1),
		"for the last call that filled Ready #%d, try: stack %d": addsIn(1),
		callHeading: fact(func(s *statement) bool {
			return s.int(0) <= s.at && (s.keepsRequest() || s.calledIn(s.int(0), s.nodeID(1)).addsToReady())
		}),
		"a Ready waits on %v; these calls into raft have filled it:": fact(func(s *statement) bool {
			return s.node(0).Waiting != nil && len(s.later) > 0
		}),
		"%v took Ready #%d in step %d; these calls into raft had filled it:": fact(func(s *statement) bool {
			e := s.step(s.int(2)).Events[0]
			return e.Kind == view.Took && e.Node == s.nodeID(0) && e.Index == s.number(1) && len(s.later) > 0
		}),
		"no kept step since the start of %v has taken its Ready #%d": fact(func(s *statement) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool { return e.Node == s.id && (e.Kind == view.Took || e.Kind == view.Started) })
			return !s.node(0).Up || e.Kind == view.Started || e.Index < s.number(1)
		}),
		"%v has no Ready, and no kept step since its start has taken one": fact(func(s *statement) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool { return e.Node == s.id && (e.Kind == view.Took || e.Kind == view.Started) })
			return !s.node(0).Up || !s.node(0).ReadyWaiting && e.Kind == view.Started
		}),
	}
}

func causeCallChecks() checks {
	occasionOf := func(method string) check {
		return ofCall(func(_ *statement, c calledIn) bool { return c.allowsCall(method) })
	}
	return checks{
		"the node's start": occasionOf("NewRawNode"), "a request to campaign": occasionOf("Campaign"),
		"a leadership transfer": occasionOf("TransferLeader"), "a request to forget the leader": occasionOf("ForgetLeader"),

		"call of %s":           ofCall(func(s *statement, c calledIn) bool { return c.allowsCall(s.text(0)) }),
		"%s()":                 ofCall(func(s *statement, c calledIn) bool { return c.allowsCall(s.text(0)) }),
		"call of Step with %v": ofCall(func(s *statement, c calledIn) bool { return c.allowsCall("Step(" + s.text(0) + ")") }),
		"%v for %s": ofCall(func(s *statement, c calledIn) bool {
			return c.Kind == view.KindRequest && hasEvent(c.Step, func(e *view.Event) bool {
				if e.Kind != view.Proposed {
					return false
				}
				request := e.Request().String()
				begin, clipped := strings.CutSuffix(s.text(1), "…")
				return request == s.text(1) || clipped && strings.HasPrefix(request, begin)
			})
		}),
		"%v #%d from %v": ofCall(func(s *statement, c calledIn) bool {
			return slices.ContainsFunc(c.given(), func(m *view.Message) bool { return slices.Equal(s.args, []any{m.Type, m.ID, m.From}) })
		}),
		"%v from %v": ofCall(func(s *statement, c calledIn) bool {
			return slices.ContainsFunc(c.given(), func(m *view.Message) bool { return s.args[0] == m.Type && s.nodeID(1) == m.From })
		}),
		"%s (#%d)": ofCall(func(s *statement, c calledIn) bool {
			return slices.ContainsFunc(c.given(), func(m *view.Message) bool { return s.int(1) == m.ID })
		}),
		"%s for Ready #%d": ofCall(func(s *statement, c calledIn) bool {
			return c.Events[0].Index == s.number(1) && (s.text(0) == "Advance" && c.Stage == view.Advance || strings.Contains(c.Events[0].String(), s.text(0)))
		}),
		"ApplyConfChange of entry %d/%d": ofCall(func(s *statement, c calledIn) bool {
			return hasEvent(c.Step, func(e *view.Event) bool { return e.Kind == view.ConfigChanged && e.Index == s.number(1) })
		}),
		"this is the last of %d calls that can be the cause": fact(func(s *statement) bool { return s.after("%s for Ready #%d", "ApplyConfChange of entry %d/%d") != nil }),
	}
}

// queues reports whether the waiting Ready has more messages of a type for a node after the step. It is true if the views do
// not count them: during another Ready, and for the responses in a MsgStorageAppend.
func (c calledIn) queues(t raftpb.MessageType, to view.NodeID) bool {
	counted := func(n *view.Node) (sum int) {
		for i := 0; n.Waiting != nil && i < len(n.Waiting.Messages); i++ {
			if m := n.Waiting.Messages[i]; m.Type == t && m.To == to {
				sum += m.Count
			}
		}
		return sum
	}
	waitsForSave := (c.now.Threads != nil || to == c.now.ID) && strings.HasSuffix(t.String(), "Resp")
	return c.now.Ready != nil || !c.now.Up || waitsForSave || counted(c.now) > counted(c.was)
}

// queuedMessage returns the message whose number is argument i, if the call has queued it for the node in argument i+1.
func (s *statement) queuedMessage(c calledIn, i int) *view.Message {
	step := c.View.Step
	for s.step(step).Kind != view.KindTake || s.step(step).Node != c.now.ID {
		step++
	}
	rd := s.step(step).Events[0].Ready()
	for _, m := range slices.Concat(rd.Messages, rd.PeerResponses(), rd.OwnResponses()) {
		if m.ID == s.int(i) && m.To == s.nodeID(i+1) && c.queues(m.Type, m.To) {
			return m
		}
	}
	panic("the next Ready has no such message from this step")
}

// addsEntry reports whether the step has appended or released the entry in the arguments i and i+1.
func (s *statement) addsEntry(c calledIn, i int) bool {
	term, index := s.number(i), s.number(i+1)
	starts := c.Kind == view.KindStart || c.Stage == view.StartNode
	if starts || c.now.Log.Term(index) != term {
		return starts
	}
	if s.text(0) == "Entries" {
		savesAgain := s.lacksRule() && c.now.Log.Last() < c.was.Log.Last() && index > c.Message.Index // that cuts the WAL
		return c.was.Log.Term(index) != term || savesAgain
	}
	releases := c.now.Raft == view.Raft37 && (c.Stage == view.Advance || c.Kind == view.KindResponses)
	return index <= c.now.Commit && (index > c.was.Commit || releases)
}

func causeAddedChecks() checks {
	message := func(rejects bool) check {
		return ofCall(func(s *statement, c calledIn) bool {
			m := s.queuedMessage(c, 1)
			return m.Type == s.args[0] && m.Reject == rejects
		})
	}
	return checks{
		"adds %s": ofCall(func(s *statement, c calledIn) bool {
			if c.View.Step == 0 || !isUp(c.was) {
				return !strings.Contains(s.text(0), "SoftState")
			}
			changed := map[string]bool{
				"SoftState": c.was.Role != c.now.Role || c.was.Lead != c.now.Lead,
				"HardState": c.was.Term != c.now.Term || c.was.Vote != c.now.Vote || c.was.Commit != c.now.Commit,
				"Snapshot":  c.was.Log.Compacted < c.now.Log.Compacted,
			}
			return every(sortedKeys(changed), func(field string) bool { return changed[field] || !strings.Contains(s.text(0), field) })
		}),
		"%s %d/%d (%s)":     ofCall(func(s *statement, c calledIn) bool { return s.addsEntry(c, 1) }),
		"%s %d/%d to %d/%d": ofCall(func(s *statement, c calledIn) bool { return s.addsEntry(c, 1) && s.addsEntry(c, 3) }),
		"%v #%d to %v":      message(false), "%v #%d to %v (rejects)": message(true),
		"MsgApp #%d to %v (entries %d, commit %d)": ofCall(func(s *statement, c calledIn) bool {
			m := s.queuedMessage(c, 0)
			return m.Type == raftpb.MsgApp && len(m.Entries) == s.int(2) && m.Commit == s.number(3)
		}),
		"a %v to %v": ofCall(func(s *statement, c calledIn) bool { return c.queues(s.args[0].(raftpb.MessageType), s.nodeID(1)) }),
		"its own %v": ofCall(func(s *statement, c calledIn) bool { return c.now.Raft == view.Raft37 && c.now.Role != view.Follower }),
	}
}

// changedValue returns the field of a node that a statement "match 0→4" names.
func (s *statement) changedValue(n *view.Node) string {
	values := map[string]any{"role": n.Role, "term": n.Term, "vote": n.Vote, "lead": n.Lead, "commit": n.Commit, "transferee": n.Transferee}
	if of := s.within("progress of %v: %s"); of != nil {
		p := progressOf(n, of.nodeID(0))
		values = map[string]any{"match": p.Match, "next": p.Next, "state": p.State, "paused": p.Paused}
	}
	if values[s.text(0)] == view.NodeID(0) {
		return "none"
	}
	return fmt.Sprint(values[s.text(0)])
}

func causeChangeChecks() checks {
	return checks{
		"%s %v→%v": ofCall(func(s *statement, c calledIn) bool {
			return s.changedValue(c.was) == s.text(1) && s.changedValue(c.now) == s.text(2)
		}),
		"the configuration to %v": ofCall(func(s *statement, c calledIn) bool {
			return c.now.Config.String() == s.text(0) && c.was.Config.String() != s.text(0)
		}),
		"the %d calls of this step change %s": ofCall(func(s *statement, c calledIn) bool {
			if c.Kind == view.KindResponses {
				return len(c.was.Threads.Responses[0].Ready.OwnResponses())+1 >= s.int(0)
			}
			return count(c.Events, func(e view.Event) bool { return e.Kind == view.ConfigChanged }) == s.int(0)
		}),
	}
}

// endsChain reports whether the last call of the answer is in the step of argument 0, or has got a message that the user
// has sent there.
func (s *statement) endsChain() bool {
	first := s.step(s.int(0)).Events[0]
	for _, other := range slices.Backward(s.later) {
		if other.format == callHeading {
			got := s.step(other.int(0)).Message
			return other.int(0) == s.int(0) || first.Kind == view.SentByHand && got != nil && got.ByHand
		}
	}
	return first.Kind == view.SentByHand
}

// isChain reports whether each message that a call has got is the next one that the answer names.
func isChain(s *statement) bool {
	wanted := s.after("message #%d: %s").int(0)
	for _, next := range s.later {
		made, got := wanted, wanted
		switch next.format {
		case "… %d more calls":
			return true
		case keptRequest:
			got = next.inputNumber()
		case "step %d: #%d is a duplicate of #%d":
			made, got = next.int(1), next.int(2)
		case "MsgApp #%d to %v (entries %d, commit %d)":
			made, got = next.int(0), next.inputNumber()
		case "%v #%d to %v", "%v #%d to %v (rejects)":
			made, got = next.int(1), next.inputNumber()
		}
		if wanted != 0 && made != wanted {
			return false
		}
		wanted = got
	}
	return true
}

// inputNumber returns the number of the message in the heading before a statement, 0 for none.
func (s *statement) inputNumber() int {
	if call := s.after(callHeading).part(2); call.format == "%v #%d from %v" {
		return call.int(1)
	}
	return 0
}

func causeOriginChecks() checks {
	return checks{
		"these calls have led to it, the newest first:": fact(isChain),
		"step %d: #%d is a duplicate of #%d": fact(func(s *statement) bool {
			step := s.step(s.int(0))
			return step.Events[0].Kind == view.Duplicated && int(step.Events[0].Count) == s.int(1) && step.Message.ID == s.int(2)
		}),
		"it began in step %d with the election timeout of %v": fact(func(s *statement) bool {
			c := s.calledIn(s.int(0), s.nodeID(1))
			return s.endsChain() && c.Kind == view.KindTick && c.now.ElectionElapsed == 0 && (!leads(c.was) || !leads(c.now))
		}),
		"it began in step %d with the heartbeat timeout of %v": fact(func(s *statement) bool {
			c := s.calledIn(s.int(0), s.nodeID(1))
			return s.endsChain() && c.Kind == view.KindTick && leads(c.was) && leads(c.now) && c.now.HeartbeatElapsed == 0
		}),
		"it began in step %d: %s": fact(func(s *statement) bool {
			step := s.step(s.int(0))
			quoted := func(e *view.Event) bool { return strings.HasPrefix(e.String(), strings.TrimSuffix(s.text(1), "…")) }
			return s.endsChain() && (!step.Kind.IsWork() || step.Stage.InStart()) && hasEvent(step, quoted)
		}),
	}
}

func stackChecks() checks {
	const heading, queued, observed = "step %d: %v calls %s of raft %s", "+ queue %d→%d: %v to %v", "%s, queue %d"
	return checks{
		heading: fact(func(s *statement) bool {
			c := s.calledIn(s.at, s.nodeID(1))
			return s.int(0) == s.at && c.allowsCall(s.text(2)) && strings.HasPrefix(s.text(3), "v"+c.now.Raft.String())
		}),
		queued: fact(func(s *statement) bool {
			return s.calledIn(s.at, s.after(heading).nodeID(1)).queues(s.args[2].(raftpb.MessageType), s.nodeID(3))
		}),
		"%s, by the call in frame %d": fact(func(s *statement) bool { return s.after(heading, queued, observed).format == observed }),
		"raft logs: %s": fact(func(s *statement) bool {
			return strings.Contains(s.after(observed).text(0), "Logger") && !strings.Contains(s.text(0), "%")
		}),
		observed: fact(func(s *statement) bool {
			last := s.after(heading, queued, observed)
			return last.format == heading || last.int(1) == s.int(1)
		}),
		"raft called neither Storage nor Logger, so no more was observed": fact(func(s *statement) bool {
			return s.after(heading, observed).format == heading
		}),
		"raft queued no message after the last stack": fact(func(s *statement) bool { return s.after(heading, queued, observed).format == observed }),
		"step %d makes no call that changes raft": fact(func(s *statement) bool {
			calls := []view.EventKind{view.Delivered, view.Took, view.Advanced, view.ConfigChanged, view.Unreachable, view.Campaigned, view.Raft}
			return !hasEvent(s.step(s.at), func(e *view.Event) bool { return slices.Contains(calls, e.Kind) })
		}),
	}.and(wording("a source file", "%s; its line was not observed", "for the source of a frame, try: stack %d frame=%d"))
}
