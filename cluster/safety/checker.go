// Package safety checks Raft's safety properties after each step: those of figure 3 of the Raft
// paper, and that no acknowledged write is lost. On demand it checks the clients' operations for
// linearizability.
//
// A Checker looks only at the changes of a step, so a check costs a fraction of the step. The
// steps of a recording have checks of their own: see the type recording.
package safety

import (
	"bytes"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Checker checks the steps of a cluster, one after the other. It is not safe for concurrent use.
type Checker struct {
	// now is the view after the step that is checked.
	now   view.View
	found []*view.Violation
	// touched are the nodes that the step changed.
	touched []*view.Node
	// configFrom is the node whose configuration decides who can be elected next: the newest
	// leader, or a node that has applied more entries since then.
	configFrom *view.Node

	leaders      leaders
	matching     logMatching
	completeness leaderCompleteness
	machines     stateMachineSafety
	durability   durability
	beforeStart  beforeStart
	clients      linearizability
	recording    recording
	unsaved      unsavedTerms
	given        givenTerms
	deviations   deviations
}

// New returns a Checker that has seen no step. It begins with the first step that it gets,
// and assumes that the state before that step was correct.
func New() *Checker {
	return &Checker{
		configFrom:   &view.Node{},
		matching:     logMatching{first: map[uint64]byIndex[firstEntry]{}, reported: map[pair]bool{}},
		completeness: leaderCompleteness{commits: byIndex[commit]{}, missed: byIndex[commit]{}},
		machines:     stateMachineSafety{entries: byIndex[applied]{}, contents: map[uint64]content{}, configs: byIndex[configured]{}, machines: map[view.NodeID]*machine{}},
		durability:   durability{acks: byIndex[ack]{}},
		clients:      linearizability{operations: byIndex[*operation]{}},
		recording:    recording{votes: map[voteKey]vote{}, saved: map[view.NodeID][]saved{}, reported: map[reportKey]bool{}},
	}
}

// Check checks the next step and returns its violations, nil for none. A node that the step
// did not change must be the same *view.Node as in the step before.
func (c *Checker) Check(s *view.Step) []*view.Violation {
	was := c.now
	c.now, c.found, c.touched = s.View.WithLastSeen(), nil, c.touched[:0]
	if s.View.Step == 0 {
		c.clients.started(s)
	}
	if !s.RunsRaft() {
		c.deviations.note(&was, s)
	}
	for i, n := range c.now.Nodes {
		if i >= len(was.Nodes) || n != was.Nodes[i] {
			c.touched = append(c.touched, n)
			c.changed(was.Node(n.ID), n)
		}
	}
	for i := range s.Events {
		c.event(&s.Events[i])
	}
	if c.clients.duplicates && s.Stage == view.Publish {
		c.clients.findRepeats(&was, s)
	}
	for _, n := range c.touched {
		if n.Unknown == 0 {
			c.machines.endOfStep(c, n)
		}
	}
	return c.found
}

// changed checks the log, the role and the commit index of a node that the step changed. was is
// the node before the step, nil if it is new.
func (c *Checker) changed(was, n *view.Node) {
	if n.Unobserved() {
		return
	}
	if was == nil || was.Unobserved() {
		was = &view.Node{} // nothing is known of the node before the step
	}
	if n.IsRecorded() {
		c.recording.changed(c, was, n)
		return
	}
	if was.Threads != nil && !n.Up {
		c.unsaved.wentDown(c, n)
	}
	c.given.changed(n)
	stillLeads := leads(was) && leads(n) && was.Term == n.Term
	from := n.Log.Last() + 1 // the first index at which the logs differ
	if n.Log != was.Log {
		from = n.Log.DiffersAt(was.Log)
		c.matching.check(c, n, from)
		if stillLeads {
			c.checkAppendOnly(n, was.Log, from)
		}
	}
	if n.Up && n.Applied > c.configFrom.Applied {
		c.configFrom = n
	}
	if from <= was.Log.Last() {
		c.durability.truncated(c, n, was.Log, from)
	}
	if leads(n) && !stillLeads {
		c.elected(n)
	}
	for i := max(committed(was)+1, n.Log.First()); i <= min(committed(n), n.Log.Last()); i++ {
		e := n.Log.Entry(i)
		c.durability.replaced(c, n.ID, e, "%v committed %s in its place")
		c.completeness.committed(c, n, e)
	}
}

func leads(n *view.Node) bool { return n.Up && n.Role == view.Leader }

// committed returns the index up to which n has committed and saved all entries, 0 while n is
// down. Unsaved entries do not count: in raft 3.5, the only voter of a cluster commits an entry
// before it is saved, and can lose it in a crash.
func committed(n *view.Node) uint64 {
	if !n.Up {
		return 0
	}
	return min(n.Commit, n.Saved())
}

// elected checks a node that became leader in the step.
func (c *Checker) elected(n *view.Node) {
	c.configFrom = n
	c.beforeStart.elected(c, n)
	c.unsaved.elected(c, n)
	c.checkOnlyLeader(n)
	lacks := c.completeness.elected(c, n)
	c.durability.elected(c, n, lacks)
	c.leaders.add(leader{node: n.ID, term: n.Term, step: c.now.Step, log: n.Log, lacks: lacks > 0})
}

// checkOnlyLeader checks that no other node was elected leader of the same term.
func (c *Checker) checkOnlyLeader(n *view.Node) {
	if first := c.leaders.of(n.Term); first != nil && first.node != n.ID {
		c.report(view.Violation{
			Property: view.ElectionSafety, Nodes: nodesOf(first.node, n.ID), Term: n.Term, Steps: [2]int{first.step},
			Text: say.New("%v and %v were both elected leader of term %d", first.node, n.ID, n.Term),
		})
	}
}

// checkAppendOnly checks a node that led before the step and still leads: "a leader never
// overwrites or deletes entries in its log; it only appends new entries" (Raft figure 3, section
// 5.3). It may compact applied entries (section 7). old is its log before the step. The logs
// differ from index `from` on.
func (c *Checker) checkAppendOnly(n *view.Node, old *view.Log, from uint64) {
	for i := max(from, old.First()); i <= old.Last(); i++ {
		if lost := old.Entry(i); !holds(n.Log, lost) {
			c.report(view.Violation{
				Property: view.LeaderAppendOnly, Nodes: []view.NodeID{n.ID}, Term: n.Term, Index: i,
				Steps: [2]int{c.matching.firstSeen(lost)},
				Text:  say.New("%v leads term %d, and %s is no longer in its log", n.ID, n.Term, view.SayEntry(lost)),
			})
			return
		}
	}
}

// refused checks a message that was lost. A node does not give raft a MsgApp that contradicts
// the node's committed entries (node.Admits). Such a message proves that its sender leads without
// these entries. If the sender runs in another process, there may be no other proof.
func (c *Checker) refused(m *view.Message) {
	to := c.now.Node(m.To)
	if m.Type != raftpb.MsgApp || c.log(m.To) == nil || m.Term < to.Term {
		return
	}
	// The message has only the index and the term of the entry before the sent ones.
	sent := append([]raftpb.Entry{{Index: m.Index, Term: m.LogTerm}}, m.Entries...)
	i := slices.IndexFunc(sent, func(e raftpb.Entry) bool {
		has := to.Log.Entry(e.Index)
		return e.Index <= committed(to) && has != nil && (has.Term != e.Term || e.Index > m.Index && !same(has, &e))
	})
	known := c.leaders.of(m.Term)
	if i < 0 || known != nil && known.lacks {
		return
	}
	lacks := sent[i].Index
	log := view.NewLog(lacks-1, 0).AppendAll(sent[i:])
	if known != nil {
		known.lacks = true
	} else {
		c.leaders.add(leader{node: m.From, term: m.Term, step: c.now.Step, log: log, lacks: true})
	}
	missing := to.Log.Entry(lacks)
	c.report(view.Violation{
		Property: view.LeaderCompleteness, Nodes: nodesOf(m.To, m.From), Term: m.Term, Index: lacks, Steps: [2]int{c.matching.firstSeen(missing)},
		Text: say.New("%v leads term %d without %s, which %v has committed", m.From, m.Term, view.SayEntry(missing), m.To),
	})
	c.durability.elected(c, &view.Node{ID: m.From, Term: m.Term, Log: log}, lacks)
}

// quorumLacks reports whether the members that lack a committed entry can elect a leader, which
// would overwrite the entry. The log of a node in another process can be unknown, or seem too short
// because its steps arrive late. quorumLacks then assumes that the node has the entry.
func (c *Checker) quorumLacks(e *raftpb.Entry) bool {
	return c.configFrom.Config != nil && c.configFrom.Config.Majority(func(id view.NodeID) bool {
		n := c.now.Node(id)
		return n != nil && !n.Unobserved() && !holds(n.Log, e) && (!n.Remote || n.Log.Last() >= e.Index)
	})
}

// event passes an event of the step to the checks that need it.
func (c *Checker) event(e *view.Event) {
	if n := c.now.Node(e.Node); n != nil && n.Kind == view.SteppedProgram {
		c.eventOfProgram(e)
		return
	} else if n != nil && n.Unknown != 0 {
		c.recording.event(c, e)
		return
	}
	switch e.Kind {
	case view.Started, view.AppliedSnapshot, view.Watched:
		c.machines.machine(e.Node).begins = true
	case view.KeptStore:
		c.machines.machine(e.Node).kept = e
	case view.Applied, view.ConfigChanged, view.ConfigRejected, view.Undecodable:
		entry := e.Entry()
		if log := c.log(e.Node); log.Holds(entry) {
			entry = log.Entry(entry.Index) // the event's entry would keep a whole slice of raft's in memory
		}
		c.durability.replaced(c, e.Node, entry, "%v applied %s in its place")
		c.machines.applied(c, e, entry)
	case view.RuleBroken, view.Wiped:
		c.unsaved.hasOtherCause = true
	case view.Lost:
		c.refused(e.Message())
	case view.Acknowledged:
		if r := e.Request(); r.Kind == view.PutRequest {
			c.durability.acknowledged(c, e, r)
		}
	}
	// The times of requests in other processes are not known.
	if n := c.now.Node(e.Node); n == nil || !n.Remote {
		c.clients.event(c, e)
	}
}

// eventOfProgram is event for a stepped program. Its store is unknown, so the entries that it has reported to raft
// with Advance count as applied.
func (c *Checker) eventOfProgram(e *view.Event) {
	switch m := c.machines.machine(e.Node); e.Kind {
	case view.Started:
		*m = machine{}
	case view.Advanced:
		log := c.log(e.Node)
		for i := max(m.last+1, log.First()); i <= min(c.now.Node(e.Node).Applied, log.Last()) && !m.wrong; i++ {
			c.machines.compare(c, e.Node, m, log.Entry(i))
			m.last = i
		}
	case view.Acknowledged:
		if r := e.Request(); r.Kind == view.PutRequest {
			c.durability.acknowledged(c, e, r)
		}
	}
	c.clients.event(c, e)
}

// log returns the log of a node, nil if the node does not exist or is unobserved.
func (c *Checker) log(id view.NodeID) *view.Log {
	if n := c.now.Node(id); n != nil && !n.Unobserved() {
		return n.Log
	}
	return nil
}

// report adds a violation that was found in the current step.
func (c *Checker) report(v view.Violation) {
	v.Steps[1] = c.now.Step
	v.Cause = c.unsaved.causeOf(&v)
	if v.Cause == nil && !c.unsaved.hasOtherCause {
		v.Cause = c.given.causeOf(&v)
	}
	if v.Cause == nil {
		v.Cause = c.deviations.causeOf(&v)
	}
	c.found = append(c.found, &v)
}

// nodesOf returns two nodes in the order of their IDs, or one node if both are the same.
func nodesOf(a, b view.NodeID) []view.NodeID {
	return slices.Compact([]view.NodeID{min(a, b), max(a, b)})
}

// same reports whether two entries with the same index are equal. nil is equal only to nil.
func same(a, b *raftpb.Entry) bool {
	if a == b {
		return true // the usual case: the nodes of one process share entries
	}
	return a != nil && b != nil && a.Term == b.Term && a.Type == b.Type && bytes.Equal(a.Data, b.Data)
}

// holds reports whether the log has e, or has compacted it.
func holds(log *view.Log, e *raftpb.Entry) bool {
	return e.Index <= log.Compacted || same(log.Entry(e.Index), e)
}

// Violated is the error of a call that has ended early because a step violated a safety property.
// The step is recorded, and the lab can continue. The same violation is not reported again.
type Violated struct{ *view.Violation }

func (v *Violated) Error() string { return v.String() }
