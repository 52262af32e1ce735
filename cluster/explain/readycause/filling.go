// Package readycause finds the calls into raft that have made a Ready, a message or an entry. It reads only the recorded
// steps and calls, so it needs no replay.
//
// Filling and Chain are the answers as data. words.go, changes.go and finder.go turn them into sentences. lacks.go and
// noready.go say what a call has not added. flow.go and reasons.go say why a leader sends what it sends.
package readycause

import (
	"math"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// Filling has the calls that have filled a Ready.
type Filling struct {
	Node view.NodeID
	// Ready was taken in the step Taken. If it still waits, Ready is its outline without entries, and Taken is 0.
	Ready *view.Ready
	Taken int
	// Parts are in the order of their calls.
	Parts []Part
	// Incomplete is set if earlier calls can be in steps that are not kept.
	Incomplete bool
}

// Part is one call, and what a Ready has from it.
type Part struct {
	Step int
	Call raftcalls.Call
	// later is the number of later calls of the same method on the node in this step.
	later int

	Messages []*view.Message
	// Unnumbered are the messages of a Ready that waits, and those that raft 3.7 steps itself in Advance.
	Unnumbered           []raftcalls.Envelope
	Reads                int
	Soft, Hard, Snapshot bool
	Entries, Committed   Entries
}

func (p *Part) isEmpty() bool {
	items := len(p.Messages) + len(p.Unnumbered) + p.Entries.Len() + p.Committed.Len() + p.Reads
	return items == 0 && !p.Soft && !p.Hard && !p.Snapshot
}

// OfReady returns the filling of the Ready with a number, which a node has taken in step at or before. The number 0 stands
// for its last Ready. The result is nil if no kept step since the node's last start has taken it.
func OfReady(h *history.Kept, at int, id view.NodeID, number int) *Filling {
	return ofReady(h, at, id, number, allParts)
}

// allParts is no limit for the number of parts.
const allParts = math.MaxInt

func ofReady(h *history.Kept, at int, id view.NodeID, number, maxParts int) *Filling {
	for ; at >= h.Oldest(); at-- {
		s := h.Step(at)
		if s.Node != id {
			continue
		}
		if s.Kind == view.KindStart || s.Stage.InStart() {
			break
		}
		if rd := takenIn(s); rd != nil && (number == 0 || rd.Number == number) {
			return fill(h, at, Filling{Node: id, Ready: rd, Taken: at}, contentOf(rd), maxParts)
		}
	}
	return nil
}

// ofWaiting returns the filling of the Ready that waits on a node after a step, nil if none waits.
func ofWaiting(h *history.Kept, at int, id view.NodeID, maxParts int) *Filling {
	n := h.Step(at).View.Node(id)
	neverTakes := n != nil && n.Loop == view.EmptyLoop
	if n == nil || n.Waiting == nil || !n.ReadyWaiting && !neverTakes {
		return nil
	}
	rd, entries, committed := n.OutlineInLog()
	left := contentOf(rd)
	left.entries, left.committed = entriesInLog(n.Log, entries), entriesInLog(n.Log, committed)
	filling := fill(h, at+1, Filling{Node: id, Ready: rd}, left, maxParts)
	if onlyOwesAdvance := neverTakes && len(filling.Parts) == 0 && !filling.Incomplete; onlyOwesAdvance {
		return nil
	}
	return filling
}

// takenIn returns the Ready that a step has taken, nil for none.
func takenIn(s *view.Step) *view.Ready {
	if s.Kind != view.KindTake || len(s.Events) == 0 {
		return nil
	}
	rd := s.Events[0].Ready() // the event is Stopped if raft has panicked
	return rd
}

// fill reads the calls before a step, from the newest one on. It ends at the node's previous Ready, unless some of the
// content is older: raft limits the CommittedEntries of a Ready, and 3.5 returns content again until Advance confirms it. It
// also ends after maxParts.
func fill(h *history.Kept, end int, f Filling, left content, maxParts int) *Filling {
	previous := takeSearch{h: h, node: f.Node, next: end - 1}
	var last Part
	f.Incomplete = true
	for step, c := range h.CallsBefore(end) {
		isOlder := previous.since(step)
		if isOlder && left.isEmpty() || len(f.Parts) == maxParts {
			break
		}
		if c.Node != f.Node {
			continue
		}
		p := Part{Step: step, Call: c}
		if step == last.Step && c.Method == last.Call.Method {
			p.later = last.later + 1
		}
		left.takeState(&p)
		if !isOlder {
			left.takeNews(&p, f.Ready)
		}
		if !p.isEmpty() {
			f.Parts = append(f.Parts, p)
		}
		if c.Method == raftcalls.NewRawNode {
			f.Incomplete = false
			break
		}
		last = p
	}
	if f.Incomplete && left.isEmpty() {
		f.Incomplete = !previous.since(h.Oldest())
	}
	slices.Reverse(f.Parts)
	return &f
}

// takeSearch goes back through the steps until a node has taken a Ready.
type takeSearch struct {
	h     *history.Kept
	node  view.NodeID
	next  int
	found bool
}

// since reports whether the node has taken a Ready in a step or after it. Each call must name the same or an earlier step.
func (t *takeSearch) since(step int) bool {
	for ; !t.found && t.next >= step; t.next-- {
		s := t.h.Step(t.next)
		t.found = s.Kind == view.KindTake && s.Node == t.node
	}
	return t.found
}

// content is the part of a Ready whose calls are not found yet.
type content struct {
	// messages with the same envelope are in the order in which raft has queued them.
	messages           map[raftcalls.Envelope][]*view.Message
	entries, committed Entries
	hard, snapshot     bool
}

func contentOf(rd *view.Ready) content {
	c := content{
		messages: map[raftcalls.Envelope][]*view.Message{}, entries: entriesOf(rd.Entries), committed: entriesOf(rd.CommittedEntries),
		hard: !raft.IsEmptyHardState(rd.Hard), snapshot: rd.Snapshot != nil,
	}
	for _, m := range messagesOf(rd) {
		e := raftcalls.Envelope{Type: m.Type, To: m.To}
		c.messages[e] = append(c.messages[e], m)
	}
	return c
}

// messagesOf returns the messages of a Ready, with the responses in its MsgStorageAppend.
func messagesOf(rd *view.Ready) []*view.Message {
	if rd.Append == nil {
		return rd.Messages
	}
	return slices.Concat(rd.Messages, rd.Append.Responses)
}

// isEmpty ignores the messages, because they cannot be older than the previous Ready.
func (c *content) isEmpty() bool {
	return c.entries.Len()+c.committed.Len() == 0 && !c.hard && !c.snapshot
}

// takeState moves the entries, the HardState and the snapshot that the call of p has added to p.
func (c *content) takeState(p *Part) {
	c.entries, p.Entries = c.entries.cutSuffix(p.Call.Entries)
	c.committed, p.Committed = c.committed.cutSuffix(p.Call.Committed)
	p.Hard, p.Snapshot = c.hard && p.Call.Hard, c.snapshot && p.Call.Snapshot
	c.hard, c.snapshot = c.hard && !p.Hard, c.snapshot && !p.Snapshot
}

// takeNews gives p the rest of what its call has added. The call must be newer than the previous Ready.
func (c *content) takeNews(p *Part, rd *view.Ready) {
	p.Soft, p.Hard = p.Call.Soft && rd.Soft != nil, p.Call.Hard && !raft.IsEmptyHardState(rd.Hard)
	p.Reads = int(p.Call.Reads)
	for _, e := range slices.Backward(p.Call.Messages.All()) {
		if queue := c.messages[e]; len(queue) > 0 {
			p.Messages, c.messages[e] = append(p.Messages, queue[len(queue)-1]), queue[:len(queue)-1]
		} else {
			p.Unnumbered = append(p.Unnumbered, e)
		}
	}
	slices.Reverse(p.Messages)
	slices.Reverse(p.Unnumbered)
}

// ofEntry returns the call that has appended an entry of a node's log. ok is false if the node has read the entry from its
// files, or if the call is not kept.
func ofEntry(h *history.Kept, at int, id view.NodeID, e *raftpb.Entry) (p Part, ok bool) {
	for step, c := range h.CallsBefore(at + 1) {
		switch {
		case c.Node != id:
		case c.Method == raftcalls.NewRawNode:
			return p, false
		case c.Entries.Has(e.Index):
			return Part{Step: step, Call: c, Entries: entriesOf([]raftpb.Entry{*e})}, true
		}
	}
	return p, false
}
