package sim

import (
	"slices"
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// Clients follows the requests of clients until they are answered or abandoned.
type Clients struct {
	*Env
	members *Members
	log     *Log
	// AnswersReadsEarly is set if the last read is from a session of 0.16.0 or earlier, whose reads did not wait for publish.
	AnswersReadsEarly bool
}

// NewRequest returns a request with the next ID, and emits its Proposed event.
func (cs *Clients) NewRequest(kind view.RequestKind, m *Member, key, value string) *view.Request {
	r := &view.Request{ID: cs.Requests.NextID(), Kind: kind, Node: m.ID, Key: key, Value: value, Step: cs.log.Len()}
	if kind == view.PutRequest {
		m.Traffic.Proposals++
	}
	cs.log.Emit(view.Event{Kind: view.Proposed, Node: m.ID}.About(r))
	return r
}

// Propose gives puts to the raft of m in one MsgProp. dropped is the reason if the node has dropped them.
// failure is an error that stops the node.
func (cs *Clients) Propose(m *Member, puts ...*view.Request) (dropped, failure error) {
	if why := m.NotServing(); why != nil {
		return why, nil
	}
	if why := cs.Server.RefusesWrites(m); why != nil {
		return say.Errorf("%s", why), nil
	}
	entries := make([]raftpb.Entry, len(puts))
	for i, r := range puts {
		entries[i].Data = kv.Put{Key: r.Key, Val: r.Value, ID: r.ID}.Encode()
	}
	dropped, failure = m.Node.ProposeAll(entries)
	if dropped == nil {
		cs.Requests.Add(puts...)
	}
	return dropped, failure
}

// skipIDs makes the IDs of new requests higher than those of the puts in entries. These puts
// are from an earlier run and can still commit. With the same ID they would acknowledge a new put.
// Processes that run only one node do not need this, because their IDs begin at a random number.
func (cs *Clients) skipIDs(entries []raftpb.Entry) {
	for i := range entries {
		if entries[i].Type != raftpb.EntryNormal {
			continue
		}
		if p, err := kv.Decode(entries[i].Data); err == nil && p.ID < view.RequestsOfOne {
			cs.Requests.SkipTo(p.ID)
		}
	}
}

// acknowledgePut acknowledges a put that node id has applied, if the client sent the put to that
// node.
func (cs *Clients) acknowledgePut(id view.NodeID, p kv.Put, e *raftpb.Entry) {
	r := cs.Requests.Find(p.ID)
	if r == nil || r.Node != id {
		return
	}
	cs.log.EmitAll(cs.members.Get(id).Node.Events())
	cs.log.Emit(view.Event{Kind: view.Acknowledged, Node: id, Term: e.Term, Index: e.Index}.About(r))
	cs.Requests.Remove(r)
}

// answerRead answers a read from the store of m. context is the ID of the read as text. answerRead
// does nothing if the read does not wait for an answer of m.
func (cs *Clients) answerRead(m *Member, context string) {
	id, err := strconv.ParseUint(context, 10, 64)
	if err != nil {
		return
	}
	if asked := cs.Requests.Find(id); asked != nil && asked.Node == m.ID {
		r := *asked
		r.Value, r.Found = m.Node.Store().Lookup(r.Key)
		cs.log.Emit(view.Event{Kind: view.Acknowledged, Node: m.ID}.About(&r))
		cs.Requests.Remove(asked)
	}
}

// Abandon ends the requests for which lost returns true. They get no answer.
func (cs *Clients) Abandon(why *say.Text, lost func(*view.Request) bool) {
	for _, r := range cs.Requests.RemoveAll(lost) {
		reason := why
		if r.Kind == view.PutRequest {
			reason = say.New("%s; the client cannot know if it commits", why)
		}
		cs.log.Emit(view.Event{Kind: view.Abandoned, Node: r.Node, Reason: reason}.About(r))
	}
}

// abandonReads ends the reads through a node whose term or leadership has changed, except for those
// that a quorum has confirmed. raft drops the unconfirmed reads of a leader that steps down (reset
// in raft.go), and ignores a leader's response from an earlier term. It reports neither. etcd
// returns ErrLeaderChanged in this case.
func (cs *Clients) abandonReads(m *Member) {
	if m.Now.Kind == view.SteppedProgram {
		return // a program can ask raft again
	}
	why := say.New("%v went from term %d to term %d", m.ID, m.leadership.term, m.Now.Term)
	if m.leadership.leads {
		why = say.New("%v no longer leads term %d", m.ID, m.leadership.term)
	}
	cs.Abandon(why, func(r *view.Request) bool {
		return r.Kind == view.ReadRequest && r.Node == m.ID && !m.Node.Waits(strconv.FormatUint(r.ID, 10))
	})
}

// AbandonRead ends the read to which a lost MsgReadIndex or MsgReadIndexResp belongs, because raft
// does not send these messages again. It does nothing if a quorum has confirmed the read already,
// or if a duplicate of the message is in flight.
func (cs *Clients) AbandonRead(m *view.Message, why *say.Text) {
	reader := m.From
	switch m.Type {
	case raftpb.MsgReadIndex:
	case raftpb.MsgReadIndexResp:
		reader = m.To
	default:
		return
	}
	context := string(m.Entries[0].Data)
	duplicate := func(f view.InFlight) bool {
		return f.Type == m.Type && f.ID != m.ID && string(f.Entries[0].Data) == context
	}
	n := cs.members.GetUp(reader)
	if n == nil || n.Now.Kind == view.SteppedProgram || n.Node.Waits(context) || slices.ContainsFunc(cs.Net.InFlight(), duplicate) {
		return
	}
	cs.Abandon(say.New("#%d %v->%v %v was lost: %s", m.ID, m.From, m.To, m.Type, why), func(r *view.Request) bool {
		return r.Kind == view.ReadRequest && r.Node == reader && strconv.FormatUint(r.ID, 10) == context
	})
}

// abandonIgnoredRead ends the read to which a delivered message belongs, if raft has ignored the
// message. A node that knows no leader ignores a MsgReadIndex. A candidate ignores a
// MsgReadIndexResp.
func (cs *Clients) abandonIgnoredRead(to *Member, m *view.Message) {
	switch {
	case m.Type == raftpb.MsgReadIndex && to.Now.Lead == 0:
		cs.AbandonRead(m, say.New("%v knows no leader at term %d", to.ID, to.Now.Term))
	case m.Type == raftpb.MsgReadIndexResp:
		cs.AbandonRead(m, say.New("%v ignored it", to.ID))
	}
}
