package trace

import (
	"cmp"
	"slices"
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// read follows a linearizable read. A leader notes its commit index as the read index, and confirms with heartbeats that
// it still leads. The client's node then waits until it has applied that index.
type read struct {
	*tracer
	// context is the name of the read in raft's messages.
	context string
	// postponed has the nodes that hold the read back.
	postponed map[view.NodeID]bool
	// rounds has the leaders that have noted a read index, and wait for a quorum.
	rounds map[view.NodeID]*round
	// heartbeats has the first heartbeats of each read, and sentIn the step in which each answer to one was sent, by the
	// answer's ID. They include earlier reads, because an old answer can confirm this one.
	heartbeats map[heartbeatKey]heartbeats
	sentIn     map[int]int
	// names has the reads that the contexts of raft 3.7 stand for, from this read on.
	names map[heartbeatKey]string
	// confirmed is set once the raft of the client's node has a read index. index is the lowest one that the node has got
	// in a Ready, if taken is set.
	confirmed, taken bool
	index            uint64
}

// round is the wait of a leader for a quorum.
type round struct {
	// answers has the first answer of each node to the heartbeats of a read, by the read's context. It has this read and
	// those behind it in the leader's queue: a quorum for any of them confirms this one (readOnly.advance in raft).
	answers map[string][]answer
	// raft 3.7 numbers its reads, and an answer counts for all reads up to its number. numbers has those of this read that
	// wait, which are several after a duplicated MsgReadIndex. acknowledged has the highest number of each node.
	numbers      []uint64
	acknowledged map[view.NodeID]uint64
}

// hasAnswerOf reports whether the leader has an answer of a node that counts for a read.
func (w *round) hasAnswerOf(id view.NodeID, context string) bool {
	if len(w.numbers) > 0 {
		return w.acknowledged[id] >= w.numbers[0]
	}
	return hasAnswerOf(w.answers[context], id)
}

// answer is a MsgHeartbeatResp and the step of its arrival.
type answer struct {
	*view.Message
	step int
}

type heartbeatKey struct {
	leader view.NodeID
	term   uint64
	// context names the read on raft 3.5, and number on raft 3.7.
	context string
	number  uint64
}

// keyOf returns the key of a heartbeat or of the answer to one.
func keyOf(m *view.Message) heartbeatKey {
	key := heartbeatKey{leader: m.From, term: m.Term, number: m.ReadNumber()}
	if m.Type == raftpb.MsgHeartbeatResp {
		key.leader = m.To
	}
	if key.number == 0 {
		key.context = m.Context
	}
	return key
}

// name returns the ID of the read that heartbeats are for. It is "" for an earlier read of raft 3.7.
func (r *read) name(key heartbeatKey) string { return cmp.Or(key.context, r.names[key]) }

// heartbeats are the receivers of the heartbeats that a leader has sent in a step.
type heartbeats struct {
	step int
	to   []view.NodeID
}

func newRead(t *tracer) *read {
	return &read{
		tracer: t, context: strconv.FormatUint(t.story.Request.ID, 10), postponed: map[view.NodeID]bool{},
		rounds: map[view.NodeID]*round{}, heartbeats: map[heartbeatKey]heartbeats{}, sentIn: map[int]int{},
		names: map[heartbeatKey]string{},
	}
}

func (r *read) carries(m *view.Message) bool {
	reader := r.story.Request.Node
	ofReader := m.Type == raftpb.MsgReadIndex && m.From == reader || m.Type == raftpb.MsgReadIndexResp && m.To == reader
	return ofReader && len(m.Entries) == 1 && string(m.Entries[0].Data) == r.context
}

func (r *read) received(step int, n *view.Node, m *view.Message, _ []view.Event) {
	switch {
	case m != nil && m.Type == raftpb.MsgReadIndexResp:
		r.confirmed = true
	case m == nil && r.story.OfProgram: // it need not have called ReadIndex
	case n.Role != view.Leader: // a leader has events for what it does
		r.route.queued[n.ID] = true
	}
}

func (r *read) event(step int, e *view.Event) {
	switch e.Kind {
	case view.ReadPostponed, view.ReadIndexed, view.ReadConfirmed:
		r.atLeader(step, e)
	case view.Sent:
		r.heartbeatsSent(step, e.Ready().Messages)
	case view.Duplicated:
		if sent, ok := r.sentIn[e.Message().ID]; ok {
			r.sentIn[e.CopyID()] = sent
		}
	case view.Delivered:
		r.delivered(step, e.Message())
	case view.Ignored:
		if m := e.Message(); m.Type == raftpb.MsgHeartbeat && r.name(keyOf(m)) == r.context {
			r.tellIgnored(step, e)
		}
	case view.Took:
		r.tookState(step, e.Node, e.Ready())
	case view.Published, view.AppliedSnapshot:
		waitsForIndex := r.taken && r.waits() && !r.story.OfProgram
		if waitsForIndex && e.Node == r.story.Request.Node && e.Index >= r.index {
			r.tell(step, "%v has applied index %d, so the wait ends", e.Node, e.Index)
		}
	default:
		r.leaderLost(step, e)
	}
}

// leaderLost handles the events in which a leader forgets its reads. raft keeps the postponed ones when it steps down.
func (r *read) leaderLost(step int, e *view.Event) {
	queued := r.rounds[e.Node] != nil
	switch {
	case queued && (e.Kind == view.RoleChanged || e.Kind == view.TermChanged):
		delete(r.rounds, e.Node)
		r.tell(step, "lost: %v stepped down, and raft dropped its unconfirmed reads", e.Node)
	case wentDown(e) && (queued || r.postponed[e.Node]):
		delete(r.rounds, e.Node)
		delete(r.postponed, e.Node)
		r.tell(step, "lost: %v went down before it confirmed the read", e.Node)
	}
}

// atLeader handles the events of a leader about any read.
func (r *read) atLeader(step int, e *view.Event) {
	context := e.ReadContext()
	if e.ReadNumber() > 0 {
		r.names[heartbeatKey{leader: e.Node, term: e.Term, number: e.ReadNumber()}] = context
	}
	if context != r.context || e.Peer != r.story.Request.Node {
		if waiting := r.rounds[e.Node]; waiting != nil && e.Kind == view.ReadIndexed {
			waiting.answers[context] = nil
		}
		return
	}
	delete(r.postponed, e.Node)
	switch e.Kind {
	case view.ReadPostponed:
		r.postponed[e.Node] = true
	case view.ReadIndexed:
		r.queue(e)
	case view.ReadConfirmed:
		r.confirm(step, e)
	}
	r.tell(step, "%s", e)
}

// queue handles the event in which a leader queues the read.
func (r *read) queue(e *view.Event) {
	if r.rounds[e.Node] == nil || e.ReadNumber() == 0 {
		r.rounds[e.Node] = &round{answers: map[string][]answer{r.context: nil}, acknowledged: map[view.NodeID]uint64{}}
	}
	if waiting := r.rounds[e.Node]; e.ReadNumber() > 0 {
		waiting.numbers = append(waiting.numbers, e.ReadNumber())
	}
}

// confirm handles the step in which a leader confirms the read.
func (r *read) confirm(step int, e *view.Event) {
	if e.Peer == e.Node {
		r.confirmed = true
	} else {
		r.route.queued[e.Node] = true
	}
	waiting, last := r.rounds[e.Node], r.h.Step(step).Message
	if waiting == nil || last == nil || last.Type != raftpb.MsgHeartbeatResp {
		return
	}
	if len(waiting.numbers) > 1 {
		waiting.numbers = waiting.numbers[1:]
		return
	}
	delete(r.rounds, e.Node)
	if last.Context == r.context || last.ReadNumber() > 0 {
		return // the story has its heartbeats already
	}
	r.tellHeartbeats(keyOf(last))
	for _, a := range waiting.answers[last.Context] {
		r.tellAnswer(a)
	}
	r.tell(step, "read request %s reached %v later; a quorum for that read also confirms this one", last.Context, e.Node)
}

// heartbeatsSent notes the heartbeats of reads among some messages, and the answers to such heartbeats.
func (r *read) heartbeatsSent(step int, messages []*view.Message) {
	var own []heartbeatKey
	for _, m := range messages {
		switch {
		case m.Context == "":
		case m.Type == raftpb.MsgHeartbeatResp:
			r.sentIn[m.ID] = step
		case m.Type == raftpb.MsgHeartbeat:
			key := keyOf(m)
			first, known := r.heartbeats[key]
			if known && (first.step != step || slices.Contains(first.to, m.To)) {
				continue
			}
			r.heartbeats[key] = heartbeats{step, append(first.to, m.To)}
			if r.name(key) == r.context {
				own = append(own, key)
			}
		}
	}
	for _, key := range own {
		r.tellHeartbeats(key)
	}
}

func (r *read) tellHeartbeats(key heartbeatKey) {
	if first, ok := r.heartbeats[key]; ok {
		r.tell(first.step, "%v sent heartbeats for read request %s to %s", key.leader, r.name(key), say.Join(first.to, ", "))
	}
}

// delivered notes an answer to a heartbeat that a leader counts for this read, or for one behind it.
func (r *read) delivered(step int, m *view.Message) {
	waiting := r.rounds[m.To]
	if waiting == nil || m.Type != raftpb.MsgHeartbeatResp {
		return
	}
	leader := r.node(step, m.To)
	if accepted := leader.Role == view.Leader && m.Term == leader.Term && leader.Config.Has(m.From); !accepted {
		return
	}
	if len(waiting.numbers) > 0 {
		r.countNumbered(waiting, answer{m, step})
		return
	}
	answers, queued := waiting.answers[m.Context]
	if !queued || hasAnswerOf(answers, m.From) {
		return
	}
	waiting.answers[m.Context] = append(answers, answer{m, step})
	if m.Context == r.context {
		r.tellAnswer(answer{m, step})
	}
}

// countNumbered is the rest of delivered for raft 3.7. It tells the first answer of each node that counts for this read.
func (r *read) countNumbered(waiting *round, a answer) {
	hadAnswered := waiting.hasAnswerOf(a.From, r.context)
	waiting.acknowledged[a.From] = max(waiting.acknowledged[a.From], a.ReadNumber())
	if hadAnswered || !waiting.hasAnswerOf(a.From, r.context) {
		return
	}
	r.tellAnswer(a)
	if key := keyOf(a.Message); r.name(key) != r.context {
		r.tellHeartbeats(key)
		r.tell(a.step, "read request %s reached %v later; an answer for that read also counts for this one", r.name(key), a.To)
	}
}

func hasAnswerOf(answers []answer, id view.NodeID) bool {
	return slices.ContainsFunc(answers, func(a answer) bool { return a.From == id })
}

func (r *read) tellAnswer(a answer) {
	text := say.New("%v received #%d, the answer of %v to a heartbeat for read request %s", a.To, a.ID, a.From, r.name(keyOf(a.Message)))
	if sent, ok := r.sentIn[a.ID]; ok && sent < r.story.Request.Step {
		r.tell(a.step, "%s; %v sent it in step %d, before the client asked", text, a.From, sent)
	} else {
		r.tell(a.step, "%s", text)
	}
}

// tookState handles a Ready, which can have the ReadState of the read.
func (r *read) tookState(step int, id view.NodeID, rd *view.Ready) {
	if id != r.story.Request.Node || !r.waits() {
		return
	}
	for _, state := range rd.ReadStates {
		if string(state.RequestCtx) != r.context || r.taken && state.Index >= r.index {
			continue
		}
		r.taken, r.index = true, state.Index
		if r.story.OfProgram {
			r.tell(step, "%v took a Ready with read index %d", id, state.Index)
		} else if applied := r.node(step, id).Applied; applied < state.Index {
			r.tell(step, "%v took a Ready with read index %d, and waits: it has applied only index %d", id, state.Index, applied)
		} else {
			r.tell(step, "%v took a Ready with read index %d, which it has applied already", id, state.Index)
		}
	}
}

// outcome says whether the read was answered, and if not, what it waits for.
func (r *read) outcome(v *view.View) *say.Text {
	switch {
	case r.answered:
		if missed := r.findMissedPut(); missed != nil {
			return say.New("it was answered, but the answer is stale: request %d had been acknowledged before, and has put another value", missed.ID)
		}
		return say.New("it was answered")
	case r.ended:
		return say.New("it was not answered, and will not be")
	}
	if wait := r.wait(v); wait != nil {
		return say.New("it is not answered yet: %s", wait)
	}
	if v.HasRemote() || r.story.OfProgram {
		return say.New("it is not answered yet; the client waits for %v", r.story.Request.Node)
	}
	return say.New("no node works on it any more, and raft does not repeat a read; it will never be answered")
}

// findMissedPut returns the newest put of the key that was acknowledged before the read began, if the reader had not applied it
// and has answered another value. It returns nil for none.
func (r *read) findMissedPut() *view.Request {
	asked := r.story.Request
	if r.acknowledged == 0 || r.story.OfProgram {
		return nil
	}
	isAnswer := func(e view.Event) bool {
		return e.Kind == view.Acknowledged && e.Request().ID == asked.ID
	}
	events := r.h.Step(r.acknowledged).Events
	answer, applied := events[slices.IndexFunc(events, isAnswer)].Request(), r.node(r.acknowledged, asked.Node).Applied
	_, e := r.h.Last(asked.Step-1, func(_ int, e *view.Event) bool {
		put := e.Request()
		return e.Kind == view.Acknowledged && put.Kind == view.PutRequest && put.Key == asked.Key
	})
	if e == nil || e.Index <= applied {
		return nil
	}
	if put := e.Request(); !put.NoWait && (!answer.Found || put.Value != answer.Value) {
		return put
	}
	return nil
}

// wait says what the read waits for, nil if no observed node has it.
func (r *read) wait(v *view.View) *say.Text {
	reader := v.Node(r.story.Request.Node)
	switch {
	case reader == nil || reader.Unobserved(), r.confirmed && r.story.OfProgram: // the rest is up to the program
		return nil
	case r.taken && reader.Applied >= r.index && reader.Ready != nil:
		return say.New("%v has applied read index %d, but its Ready loop has not reached answerReads", reader.ID, r.index)
	case r.taken:
		return say.New("%v has applied index %d, and waits for read index %d", reader.ID, reader.Applied, r.index)
	case r.confirmed:
		return say.New("the read index is in the next Ready of %v", reader.ID)
	}
	for _, n := range v.Nodes {
		switch {
		case n.Unobserved():
		case r.rounds[n.ID] != nil && n.FsyncLeft > 0:
			return sayHeldByDisk(n.ID)
		case r.rounds[n.ID] != nil:
			return r.rounds[n.ID].missing(v, n, r.context)
		case r.postponed[n.ID]:
			return say.New("%v holds it back until a MsgAppResp lets it commit an entry as the leader", n.ID)
		}
	}
	if r.route.open() && !v.HasRemote() { // no step shows an arrival at an unobserved node
		return cmp.Or(r.route.sayDiskWait(v), say.New("a message with the read or its read index is on its way"))
	}
	return nil
}

// missing names the voters that have not answered the heartbeats of a read, and the obstacles on their links.
func (w *round) missing(v *view.View, leader *view.Node, context string) *say.Text {
	var silent []view.NodeID
	var obstacles []*say.Text
	for _, pr := range leader.Progress {
		if pr.ID == leader.ID || pr.Learner || w.hasAnswerOf(pr.ID, context) {
			continue
		}
		silent = append(silent, pr.ID)
		if o := v.Exchange(leader.ID, pr.ID); o.Exists() {
			obstacles = append(obstacles, o.Text())
		} else if n := v.Node(pr.ID); n != nil && n.FsyncLeft > 0 {
			obstacles = append(obstacles, n.SayDisk())
		}
	}
	if len(silent) == 0 {
		// A configuration change has made the answers so far a quorum. raft counts them only when another one arrives.
		return say.New("%v waits for another answer to a heartbeat", leader.ID)
	}
	text := say.New("%v waits for a quorum, and has no answer from %s", leader.ID, say.Join(silent, ", "))
	return say.New("%s", say.Join(slices.Insert(obstacles, 0, text), "; "))
}
