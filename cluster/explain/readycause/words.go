package readycause

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// valueColumns limits the text of an entry or a request.
const valueColumns = 48

// sayCall names a call with its input: "MsgAppResp #8 from n3".
func sayCall(h *history.Kept, p *Part) say.Sayer {
	in, method := inputOf(h, p), p.Call.Method.String()
	switch {
	case in.message != nil:
		return say.New("%v #%d from %v", in.message.Type, in.message.ID, in.message.From)
	case in.entry != nil:
		return say.New("ApplyConfChange of entry %d/%d", in.entry.Term, in.entry.Index)
	case in.ready != nil:
		return say.New("%s for Ready #%d", method, in.ready.Number)
	case p.Call.Method != raftcalls.Step:
		return say.New("call of %s", method)
	}
	switch requests := subjectsOf(h.Step(p.Step), view.Proposed, (*view.Event).Request); len(requests) {
	case 0:
		return say.New("call of Step with %v", p.Call.Type)
	case 1:
		return say.New("%v for %s", p.Call.Type, say.Cut(requests[0], valueColumns))
	default:
		return say.New("%v for %d requests", p.Call.Type, len(requests))
	}
}

// occasions has words for the methods of a RawNode that the small node does not call.
var occasions = map[raftcalls.Method]say.Word{
	raftcalls.NewRawNode:     say.Word("the node's start"),
	raftcalls.Bootstrap:      say.Word("the node's start"),
	raftcalls.Campaign:       say.Word("a request to campaign"),
	raftcalls.TransferLeader: say.Word("a leadership transfer"),
	raftcalls.ForgetLeader:   say.Word("a request to forget the leader"),
}

// requestColumns lets a request fit into the column of the table of Readies.
const requestColumns = 19

// sayInTitle names a call in the title of a Ready, and in its row of the table. The title stands beside the code of
// the small node, so it names only calls of that program, or the request of its client.
func sayInTitle(h *history.Kept, p *Part) say.Sayer {
	if p.Call.Method == raftcalls.NewRawNode && repeats(replayAfter(h, p), p) {
		return say.Word("replay after start")
	}
	if occasion, ok := occasions[p.Call.Method]; ok {
		return occasion
	}
	switch m, s := inputOf(h, p).message, h.Step(p.Step); {
	case m != nil:
		return say.New("%v from %v", m.Type, m.From)
	case inputOf(h, p).entry != nil:
		return say.New("%s()", "ApplyConfChange")
	case p.Call.Method != raftcalls.Step:
		return sayCall(h, p)
	case p.Call.Type != raftpb.MsgProp && p.Call.Type != raftpb.MsgReadIndex:
		return say.New("call of %s", "Step("+p.Call.Type.String()+")")
	case s.Kind == view.KindMember:
		return say.New("%s()", "ProposeConfChange")
	}
	switch requests := subjectsOf(h.Step(p.Step), view.Proposed, (*view.Event).Request); {
	case len(requests) == 1:
		return say.Cut(requests[0].Brief().Asks(), requestColumns)
	case len(requests) > 1:
		return say.New("%d requests", len(requests))
	case p.Call.Type == raftpb.MsgReadIndex:
		return say.New("call of %s", "ReadIndex")
	}
	return say.New("call of %s", "Propose")
}

// sayAdded says what a Ready has from a call, nil for nothing.
func sayAdded(p *Part) say.Sayer {
	var all []any
	for _, field := range []view.ReadyPart{view.PartSoftState, view.PartHardState, view.PartSnapshot, view.PartReadStates} {
		if p.fills(field) {
			all = append(all, field)
		}
	}
	if p.Entries.Len() > 0 {
		all = append(all, sayEntries(view.PartEntries, p.Entries))
	}
	if p.Committed.Len() > 0 {
		all = append(all, sayEntries(view.PartCommittedEntries, p.Committed))
	}
	for _, m := range p.Messages {
		all = append(all, sayMessage(m))
	}
	for _, e := range p.Unnumbered {
		if e.To == p.Call.Node {
			all = append(all, say.New("its own %v", e.Type))
		} else {
			all = append(all, say.New("a %v to %v", e.Type, e.To))
		}
	}
	if len(all) == 0 {
		return nil
	}
	return say.New("adds %s", say.Join(all, ", "))
}

// fills reports whether the part is in a field of raft.Ready. It is true for a name that is no such field.
func (p *Part) fills(field view.ReadyPart) bool {
	switch field {
	case view.PartSoftState:
		return p.Soft
	case view.PartHardState:
		return p.Hard
	case view.PartSnapshot:
		return p.Snapshot
	case view.PartReadStates:
		return p.Reads > 0
	case view.PartEntries:
		return p.Entries.Len() > 0
	case view.PartCommittedEntries:
		return p.Committed.Len() > 0
	case view.PartMessages:
		return len(p.Messages) > 0 || slices.ContainsFunc(p.Unnumbered, func(e raftcalls.Envelope) bool { return e.To != p.Call.Node })
	}
	return true
}

func sayEntries(field view.ReadyPart, entries Entries) say.Sayer {
	first, last := entries.At(0), entries.At(entries.Len()-1)
	if first == last {
		return say.New("%s %d/%d (%s)", field, first.Term, first.Index, say.Cut(view.SayData(first), valueColumns))
	}
	return say.New("%s %d/%d to %d/%d", field, first.Term, first.Index, last.Term, last.Index)
}

func sayMessage(m *view.Message) say.Sayer {
	switch {
	case m.Type == raftpb.MsgApp:
		return say.New("MsgApp #%d to %v (entries %d, commit %d)", m.ID, m.To, len(m.Entries), m.Commit)
	case m.Reject:
		return say.New("%v #%d to %v (rejects)", m.Type, m.ID, m.To)
	}
	return say.New("%v #%d to %v", m.Type, m.ID, m.To)
}

// sayLink returns the heading of a link, and the lines below it. Only the first link of a step has its changes.
func sayLink(h *history.Kept, l *Link, isFirst bool) (heading say.Sayer, details []say.Sayer) {
	if l.Copy != 0 {
		return say.New("step %d: #%d is a duplicate of #%d", l.Step, l.Copy, l.Messages[0].ID), nil
	}
	if isFirst {
		details = append(details, sayChanges(h, &l.Part))
		details = append(details, sayReasons(h, &l.Part)...)
		details = append(details, sayFlow(effectOf(h, l.Step, l.Call.Node))...)
	}
	details = append(details, sayAdded(&l.Part))
	if isFirst {
		details = append(details, sayLacks(h, &l.Part)...)
	}
	details = append(details, sayReplay(h, &l.Part)...)
	if l.KeptUntil != 0 {
		details = append(details, say.New("raft kept this request until step %d", l.KeptUntil))
	}
	if l.Others > 0 {
		details = append(details, say.New("this is the last of %d calls that can be the cause", l.Others+1))
	}
	return say.New("step %d, %v: %s", l.Step, l.Call.Node, sayCall(h, &l.Part)), withoutNil(details)
}

func withoutNil(details []say.Sayer) []say.Sayer {
	return slices.DeleteFunc(details, func(s say.Sayer) bool { return s == nil })
}

// sayReasons returns the events that say why a call's node has refused, ignored or postponed something, or has stepped down.
// It adds why a leader goes back in its log.
func sayReasons(h *history.Kept, p *Part) (reasons []say.Sayer) {
	for _, e := range h.Step(p.Step).Events {
		if e.Node == p.Call.Node && e.Kind.GivesReason() {
			reasons = append(reasons, e)
		}
		if r := e.Rejection(); r != nil && r.Cause == view.LacksEntry {
			reasons = append(reasons, sayMissedAppend(h, p.Step, r))
		}
	}
	if text := h.Step(p.Step).Backtrack(&h.Step(max(p.Step-1, 0)).View); text != nil {
		reasons = append(reasons, text)
	}
	return withoutNil(reasons)
}

// sayOrigin says how a chain began.
func sayOrigin(h *history.Kept, c *Chain) say.Sayer {
	switch c.Origin {
	case OtherProcess:
		return sayRemote(c.Node)
	case ElectionTick:
		return say.New("it began in step %d with the election timeout of %v", c.Step, c.Node)
	case LeaderTick:
		return say.New("it began in step %d with the heartbeat timeout of %v", c.Step, c.Node)
	case Action:
		if s := h.Step(c.Step); s.View.Nodes[0].Kind == view.SteppedProgram && (s.Kind.IsWork() || s.Kind == view.KindDeliver) {
			return say.New("it began in step %d with a call of the program on %v", c.Step, c.Node)
		}
		for _, e := range h.Step(c.Step).Events {
			if e.Node == c.Node && e.Kind != view.Raft {
				return say.New("it began in step %d: %s", c.Step, say.Cut(e, 3*valueColumns))
			}
		}
	}
	return say.New("its beginning is not in the steps that are kept")
}

func sayRemote(id view.NodeID) say.Sayer {
	return say.New("%v runs in another process, so its calls into raft are not known here", id)
}
