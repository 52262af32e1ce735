package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/command/show"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "trace", source: []string{"cluster/explain/trace/", "cluster/command/show/trace.go"}, steps: 4, speak: speakTrace,
		checks: traceClientChecks().and(traceRouteChecks(), traceLogChecks(), tracePutOutcomeChecks(), traceTableChecks(),
			traceReadChecks(), traceLaterReadChecks(), traceReadOutcomeChecks(), traceQueueChecks(), traceDroppedChecks(), traceTimeChecks(), obstacleChecks(), onlyOfPrograms(traceProgramChecks())),
	})
}

// tracedRequests is the number of the newest requests that are traced in each moment.
const tracedRequests = 5

// speakTrace prints each line of a trace as a statement about the step that the line names.
func speakTrace(m *moment) {
	var requests []*view.Request
	m.lastEvent(func(e *view.Event) bool {
		if e.Kind == view.Proposed {
			requests = append(requests, e.Request())
		}
		return len(requests) == tracedRequests
	})
	for _, r := range requests {
		story, err := trace.Of(m.lab.History, r.Key, r.ID, m.at)
		if err != nil {
			panic(err)
		}
		m.listenToStory(fmt.Sprintf("%s %d", r.Key, r.ID), r.Node, story)
	}
	if story, err := trace.Of(m.lab.History, "change", 0, m.at); err == nil {
		m.listenToStory("change", m.step(story.Moments[0].Step).Node, story)
	}
}

func (m *moment) listenToStory(arguments string, asked view.NodeID, story *trace.Story) {
	about := topic{asked: fmt.Sprintf("trace %s in step %d", arguments, m.at), id: asked, more: story}
	for _, line := range story.Moments {
		m.rewound(line.Step).listen(about, func() { say.English(line.Text) })
	}
	rest := *story
	rest.Moments = say.Each(story.Moments, func(line trace.Moment) trace.Moment {
		return trace.Moment{Step: line.Step, Tick: line.Tick, Text: say.New("")}
	})
	m.listen(about, func() { say.English(show.Trace(&rest)) })
}

// rewound returns the moment of another step, for facts. Its checks must not make branches.
func (m *moment) rewound(step int) *moment {
	return &moment{run: m.run, at: step, v: &m.step(step).View, heard: m.heard}
}

// traced returns the request of a trace. For a change of the members, it is a put with the ID 0.
func (s *statement) traced() *view.Request {
	story := s.more.(*trace.Story)
	if story.Request == nil {
		return &view.Request{Kind: view.PutRequest, Node: s.id, Step: story.Moments[0].Step}
	}
	return story.Request
}

// former returns a node as it was before the step of the moment.
func (m *moment) former(id view.NodeID) *view.Node { return m.step(m.at - 1).View.Node(id) }

// inStep returns the first event of a kind that a node has in the step of the moment, nil for none.
func (m *moment) inStep(kind view.EventKind, id view.NodeID) *view.Event {
	events := m.step(m.at).Events
	if i := slices.IndexFunc(events, func(e view.Event) bool { return e.Kind == kind && e.Node == id }); i >= 0 {
		return &events[i]
	}
	return nil
}

// endsInStep reports whether the process of a node has ended in the step of the moment.
func (m *moment) endsInStep(id view.NodeID) bool { return isUp(m.former(id)) && !m.v.Node(id).Up }

// sentInStep returns the messages that a node has sent in the step of the moment.
func (m *moment) sentInStep(id view.NodeID) []*view.Message {
	if e := m.inStep(view.Sent, id); e != nil {
		return e.Ready().Messages
	}
	return nil
}

// isAbout returns a function that reports whether an event has a kind, and is about the traced request.
func (s *statement) isAbout(kind view.EventKind) func(e *view.Event) bool {
	return func(e *view.Event) bool {
		r := e.Request()
		return r != nil && e.Kind == kind && r.ID == s.traced().ID
	}
}

// ofClient returns the event of a kind about the traced request in the step of the statement, nil for none.
func (s *statement) ofClient(kind view.EventKind) *view.Event {
	if e, step := s.lastEvent(s.isAbout(kind)); step == s.at {
		return e
	}
	return nil
}

func (s *statement) clientWaits() bool {
	return slices.ContainsFunc(s.v.Requests, func(r *view.Request) bool { return r.ID == s.traced().ID })
}

// isTracedPut reports whether an entry has the traced put or change. e can be nil.
func (s *statement) isTracedPut(e *raftpb.Entry) bool {
	if r := s.traced(); e != nil && r.ID == 0 {
		return view.DescribeData(e) == s.rewound(r.Step).inStep(view.ConfigProposed, r.Node).Reason.String()
	}
	if e == nil || e.Type != raftpb.EntryNormal || len(e.Data) == 0 {
		return false
	}
	p, err := kv.Decode(e.Data)
	return err == nil && p.ID == s.traced().ID
}

// hasTraced reports whether a message has the traced request.
func (s *statement) hasTraced(m *view.Message) bool {
	if m.Type == raftpb.MsgReadIndex || m.Type == raftpb.MsgReadIndexResp {
		return string(m.Entries[0].Data) == fmt.Sprint(s.traced().ID)
	}
	return slices.ContainsFunc(m.Entries, func(e raftpb.Entry) bool { return s.isTracedPut(&e) })
}

// tracedIndex returns the first index at which a log has the traced put, 0 for none.
func (s *statement) tracedIndex(n *view.Node) uint64 {
	for i := n.Log.First(); i <= n.Log.Last(); i++ {
		if s.isTracedPut(n.Log.Entry(i)) && hasPosition(s.tracedEntries(), n.Log.Term(i), i) { // an older change can be equal
			return i
		}
	}
	return 0
}

// tracedEntries returns the positions at which a leader has appended the traced put up to the moment.
func (s *statement) tracedEntries() (all []raftpb.Entry) {
	for step := s.traced().Step; step <= s.at; step++ {
		n := s.step(step).View.Node(s.step(step).Node)
		isOwnEntry := s.step(step).Kind == view.KindStage || s.rewound(step).inStep(view.GotResponses, s.step(step).Node) != nil
		if !leads(n) || isOwnEntry { // raft can append leave-joint by itself
			continue
		}
		e := n.Log.Entry(n.Log.Last())
		if s.isTracedPut(e) && !s.step(step-1).View.Node(n.ID).Log.Holds(e) {
			all = append(all, *e)
		}
	}
	return all
}

// holds reports whether a node's log has the entry at the position that is argument i.
func (s *statement) holds(n *view.Node, i int) bool {
	term, index := s.position(i)
	return n.Log.Term(index) == term && s.hasNoOtherData(n, index)
}

// hasNoOtherData reports whether a node has the traced put at an index, or no entry. The term does not prove this
// if a node has won it twice.
func (s *statement) hasNoOtherData(n *view.Node, index uint64) bool {
	e := n.Log.Entry(index)
	return e == nil || s.isTracedPut(e)
}

// tracedWasCommitted reports whether the entry term/index was committed with the traced put.
func (s *statement) tracedWasCommitted(term, index uint64) bool {
	return s.wasCommittedBy(func(n *view.Node) bool { return s.hasNoOtherData(n, index) }, term, index)
}

func traceClientChecks() checks {
	return checks{
		"the client asked %v, %s": fact(func(s *statement) bool { return s.ofClient(view.Proposed).Node == s.nodeID(0) }),
		"which leads term %d":     fact(func(s *statement) bool { return leads(s.former(s.id)) && s.former(s.id).Term == s.number(0) }),
		"which follows %v at term %d": fact(func(s *statement) bool {
			n := s.former(s.id)
			return n.Role == view.Follower && n.Lead == s.nodeID(0) && n.Term == s.number(1)
		}),
		"a %v that knows no leader at term %d": fact(func(s *statement) bool {
			n := s.former(s.id)
			return n.Up && n.Role.String() == s.text(0) && n.Lead == 0 && n.Term == s.number(1)
		}),
		"answered by %v: %s": fact(func(s *statement) bool {
			value, found := s.node(0).KV.Map()[s.traced().Key]
			return s.ofClient(view.Acknowledged).Node == s.nodeID(0) && found == strings.HasSuffix(s.text(1), "="+value)
		}),
		"acknowledged: %v applied %d/%d": fact(func(s *statement) bool {
			return s.ofClient(view.Acknowledged).Node == s.nodeID(0) && slices.ContainsFunc(s.step(s.at).Events, func(e view.Event) bool {
				entry := e.Entry()
				return e.Kind == view.Applied && s.isTracedPut(entry) && entry.Term == s.number(1) && entry.Index == s.number(2)
			})
		}),
		"the client gets no answer: %s": fact(func(s *statement) bool { return s.ofClient(view.Abandoned) != nil && !s.clientWaits() }),
		"other puts of %s: %s":          fact(listsOtherPuts),
		"%d earlier ones and %s": fact(func(s *statement) bool {
			return s.int(0)+len(strings.Fields(s.text(1))) == len(s.otherPuts())
		}),
	}.and(elsewhere("the client asked %v"), wording("  %v", "%s", "%s; %s", ", ", "; ",
		`trace: no put of key %q is in the kept steps, %d-%d`, `trace: key %q was never put; put it first`,
		`trace: no membership change was proposed, and key %q was never put`, `trace: key %q was never put; did you mean %q?`,
		`trace: the put of key %q is in no step here; it came from files or from another process`,
		`trace: request %d is not for key %q; the requests for this key are %s`))
}

// otherPuts returns the IDs of the other puts of the traced key, oldest first.
func (s *statement) otherPuts() (ids []string) {
	s.lastEvent(func(e *view.Event) bool {
		r := e.Request()
		if e.Kind == view.Proposed && r.Kind == view.PutRequest && r.Key == s.traced().Key && r.ID != s.traced().ID {
			ids = slices.Insert(ids, 0, fmt.Sprint(r.ID))
		}
		return false
	})
	return ids
}

func listsOtherPuts(s *statement) bool {
	ids := s.otherPuts()
	return strings.HasSuffix(s.text(1), strings.Join(ids[max(len(ids)-10, 0):], " "))
}

// traceRouteChecks has the checks of the way between the client's node and the leader.
func traceRouteChecks() checks {
	sends := func(s *statement, id int, to view.NodeID, kind string) bool {
		return slices.ContainsFunc(s.sentInStep(s.nodeID(0)), func(m *view.Message) bool {
			return m.ID == id && m.To == to && m.Type.String() == kind && s.hasTraced(m)
		})
	}
	ends := func(kind view.EventKind) check {
		return fact(func(s *statement) bool {
			return slices.ContainsFunc(s.step(s.at).Events, func(e view.Event) bool {
				m := e.Message()
				return e.Kind == kind && m.ID == s.int(0) && s.hasTraced(m)
			})
		})
	}
	return checks{
		"%v forwarded it: #%d %v->%v %v": fact(func(s *statement) bool { return sends(s, s.int(1), s.nodeID(3), s.text(4)) }),
		"%v sent the read index to %v: #%d MsgReadIndexResp": fact(func(s *statement) bool {
			return sends(s, s.int(2), s.nodeID(1), "MsgReadIndexResp")
		}),
		"#%d was duplicated as #%d":       ends(view.Duplicated),
		"lost: #%d %v->%v %v was dropped": ends(view.Dropped),
		"lost: #%d %v->%v %v: %s":         ends(view.Lost),
		"lost: %s":                        fact(wasRefusedWithoutEntry),
		"lost: %v went down before it sent its message": fact(func(s *statement) bool {
			_, got := s.lastEvent(func(e *view.Event) bool { return e.Node == s.nodeID(0) && s.getsTraced(e) })
			_, sent := s.lastEvent(func(e *view.Event) bool {
				return e.Node == s.nodeID(0) && e.Kind == view.Sent && slices.ContainsFunc(e.Ready().Messages, s.hasTraced)
			})
			// A node that got two copies can send the first one after it got the second.
			return s.endsInStep(s.nodeID(0)) && got > 0 && (sent < got || s.former(s.nodeID(0)).ReadyWaiting || s.former(s.nodeID(0)).Ready != nil)
		}),
		"lost: the Ready loop of %v does not send #%d %v": fact(func(s *statement) bool {
			rd := s.inStep(view.Took, s.nodeID(0)).Ready()
			return !slices.Contains(rd.Plan, view.Send) && slices.ContainsFunc(rd.Messages, func(m *view.Message) bool { return m.ID == s.int(1) && s.hasTraced(m) })
		}),
	}
}

// getsTraced reports whether an event gives the traced request to its node.
func (s *statement) getsTraced(e *view.Event) bool {
	isChange := s.traced().ID == 0 && e.Kind == view.ConfigProposed
	return isChange || s.isAbout(view.Proposed)(e) || e.Kind == view.Delivered && s.hasTraced(e.Message())
}

// traceLogChecks has the checks of what happens to the entry of a put in one step.
func traceLogChecks() checks {
	// loses checks that node 0 has lost the entry that is argument 1.
	loses := func(how func(s *statement, n *view.Node, index uint64) bool) check {
		return fact(func(s *statement) bool {
			_, index := s.position(1)
			return s.holds(s.former(s.nodeID(0)), 1) && !s.holds(s.node(0), 1) && how(s, s.node(0), index)
		})
	}
	return checks{
		"%v appended it to its log as %d/%d": fact(appendsTraced),
		"%v appended it again, as %d/%d: raft does not recognize a repeated proposal": general("raft.stepLeader: MsgProp", func(s *statement) bool {
			return appendsTraced(s) && len(s.tracedEntries()) > 1
		}),
		"%v's %v was overwritten by %s": loses(func(s *statement, n *view.Node, _ uint64) bool {
			term, index := s.position(2)
			return n.Up && n.Log.Term(index) == term
		}),
		"%v removed %v from its log, which ends with index %d now": loses(func(s *statement, n *view.Node, _ uint64) bool {
			return n.Up && n.Log.Last() == s.number(2)
		}),
		"%v lost its disk, and %v with it": loses(func(s *statement, n *view.Node, _ uint64) bool { return s.inStep(view.Wiped, n.ID) != nil }),
		"%v lost %v to a snapshot that does not have it": loses(func(s *statement, n *view.Node, index uint64) bool {
			return n.Log.Compacted >= index && !s.tracedWasCommitted(s.position(1))
		}),
		"%v went down before it saved %v, and has lost it": loses(func(s *statement, n *view.Node, _ uint64) bool {
			return s.endsInStep(n.ID) && s.lastSave(n.ID) == nil && s.isGoneFrom(n.ID)
		}),
		"%v went down before %v was fsynced, and has lost it": loses(func(s *statement, n *view.Node, _ uint64) bool {
			return s.endsInStep(n.ID) && !s.lastSave(n.ID).Synced && s.isGoneFrom(n.ID)
		}),
		"%v is down, and a restart would not read %v from its files":                    loses(func(_ *statement, n *view.Node, _ uint64) bool { return !n.Up }),
		"%v restarted with commit index %d, so it no longer knows that %v is committed": restartsBefore(func(n *view.Node) uint64 { return n.Commit }),
		"%v restarted with applied index %d, so it has lost the effect of %v":           restartsBefore(func(n *view.Node) uint64 { return n.Applied }),
		"%v applied %v again": fact(func(s *statement) bool {
			_, index := s.position(1)
			hasApplied := func(step *view.Step) bool { return step.View.Node(s.nodeID(0)).Applied >= index }
			return hasApplied(s.step(s.at)) && s.former(s.nodeID(0)).Applied < index && s.newestStep(func(step *view.Step) bool { return step.Step < s.at && hasApplied(step) }) != nil
		}),
		"raft dropped its own proposal to leave the joint configuration, because %v transfers its leadership to %v": general("raft.appliedTo", func(s *statement) bool {
			n, was := s.node(0), s.former(s.nodeID(0))
			return leads(n) && n.Config.AutoLeave && n.Transferee == s.nodeID(1) && n.Log.Last() == was.Log.Last()
		}),
		"%v went down with %v still in its WAL, so its log has it again": fact(func(s *statement) bool {
			return s.endsInStep(s.nodeID(0)) && !s.holds(s.former(s.nodeID(0)), 1) && s.isTracedPut(s.node(0).Log.Entry(s.tracedIndex(s.node(0))))
		}),
	}
}

// restartsBefore checks that node 0 starts with an index that is argument 1, and once had reached the entry that is argument 2.
func restartsBefore(indexOf func(*view.Node) uint64) check {
	return fact(func(s *statement) bool {
		id := s.nodeID(0)
		_, index := s.position(2)
		hadReached := s.newestStep(func(step *view.Step) bool { return indexOf(step.View.Node(id)) >= index }) != nil
		return s.inStep(view.Started, id) != nil && indexOf(s.node(0)) == s.number(1) && s.number(1) < index && hadReached
	})
}

// lastSave returns the event in which a node has saved the entry that is argument 1, nil for none. It looks only at the
// steps since the node's log has got the entry.
func (s *statement) lastSave(id view.NodeID) *view.Event {
	term, index := s.position(1)
	for step := s.at - 1; s.holds(s.step(step).View.Node(id), 1); step-- {
		if e := s.rewound(step).inStep(view.SavedWAL, id); e != nil && hasPosition(e.Ready().Entries, term, index) {
			return e
		}
	}
	return nil
}

func hasPosition(entries []raftpb.Entry, term, index uint64) bool {
	return slices.ContainsFunc(entries, func(e raftpb.Entry) bool { return e.Term == term && e.Index == index })
}

// wasRefusedWithoutEntry checks that a node has got the request, has refused it, and has appended nothing for it.
func wasRefusedWithoutEntry(s *statement) bool {
	id, m := s.step(s.at).Node, s.step(s.at).Message
	got := s.ofClient(view.Proposed) != nil && !s.clientWaits() || m != nil && s.hasTraced(m)
	last := s.former(id).Log.Last()
	if s.inStep(view.Deviated, id) != nil && leads(s.v.Node(id)) && !leads(s.former(id)) {
		last++ // the empty entry of a leader that minority-elect has made after the refusal
	}
	return got && s.inStep(view.Refused, id) != nil && s.v.Node(id).Log.Last() == last
}

// appendsTraced checks that node 0 has appended the traced put at the position in the arguments 1 and 2.
func appendsTraced(s *statement) bool {
	all := s.tracedEntries()
	last := all[len(all)-1]
	end := s.former(s.nodeID(0)).Log.Last()
	reusesIndex := end >= last.Index && advancedEarly(s) // raft has dropped the end of that log
	return last.Term == s.number(1) && last.Index == s.number(2) && (end == last.Index-1 || reusesIndex)
}

// isGoneFrom reports whether the files of a node lack the entry in argument 1. The files of a program are not read.
func (s *statement) isGoneFrom(id view.NodeID) bool {
	term, index := s.position(1)
	return s.isOfProgram() || !isInFiles(s.realFiles(id), term, index)
}
