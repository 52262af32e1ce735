package spacetime

import (
	"slices"

	"raftviz/cluster/view"
)

// send adds the arrows of the messages that a send stage gives to the network. The network can lose
// messages in the same step.
func (b *builder) send(s *view.Step) {
	lane, messages := b.laneOf(s.Node), b.withArrows(s)
	for i := range s.Events { // a recording does not know whether a lost message was sent
		if m := s.Events[i].Message(); m != nil && b.recorded && s.Events[i].Kind == view.Lost && !slices.Contains(messages, m) {
			messages = append(slices.Clip(messages), m)
		}
	}
	if lane < 0 || len(messages) == 0 {
		return
	}
	gaps := uint64(0)
	for _, m := range messages {
		gaps |= gapBeside(lane, directionTo(lane, b.laneOf(m.To)))
	}
	p := b.on[lane]
	coversWords := p.mark > 0 && b.wordy && gapBeside(lane, b.marks[p.mark-1].side)&gaps != 0
	b.enter(s, !p.sent && b.crossed&(1<<lane) == 0 && p.turns&gaps == 0 && !coversWords)
	b.on[lane].sent = true
	first := len(b.arrows)
	for _, m := range messages {
		b.launch(m, lane, b.current(), s.View.Step)
	}
	for i := first; i < first+len(messages); i++ {
		m := b.arrows[i].Message
		if how, lost := loss(s, m); lost {
			b.breakOff(s, i, how)
		} else if to := s.View.Node(m.To); to != nil && to.Unobserved() {
			b.breakOff(s, i, leftProcess)
		}
	}
}

// maySend reports whether a step is a send stage, or sends a snapshot by hand.
func maySend(s *view.Step) bool {
	return s.Kind == view.KindStage && s.Stage.Sends() || sentIn(s) != nil
}

// sentIn returns the messages that a step gave to the network, nil for none.
func sentIn(s *view.Step) []*view.Message {
	if rd := sentReady(s); rd != nil {
		return rd.Messages
	}
	if s.Kind == view.KindControl && len(s.Events) > 0 {
		return s.Events[0].SentMessages()
	}
	return nil
}

// sentReady returns the Ready whose messages a step gave to the network, nil if it is no send stage.
func sentReady(s *view.Step) *view.Ready {
	if len(s.Events) > 0 && s.Events[0].Kind == view.RanStatement {
		return sentByStatement(s)
	}
	if s.Kind != view.KindStage || !s.Stage.Sends() {
		return nil
	}
	for i := range s.Events {
		if rd := s.Events[i].Ready(); rd != nil && s.Events[i].Kind == view.Sent {
			return rd
		}
	}
	return nil
}

// sentByStatement is sentReady for a statement of a program, which can save first, and can send several times.
func sentByStatement(s *view.Step) (all *view.Ready) {
	for _, e := range s.Events {
		switch {
		case e.Kind != view.Sent:
		case all == nil:
			all = new(*e.Ready())
		default:
			all.Messages = slices.Concat(all.Messages, e.SentMessages())
		}
	}
	return all
}

// withArrows returns the messages of a send stage that need an arrow: those that are not folded, and have not already
// arrived. It counts the Ready as a folded round if it has a heartbeat for which no arrow stands.
func (b *builder) withArrows(s *view.Step) []*view.Message {
	messages := sentIn(s)
	needsNone := func(m *view.Message) bool { return b.folds.hides(m) || slices.Contains(b.early, m.ID) }
	if !slices.ContainsFunc(messages, needsNone) {
		return messages
	}
	if slices.ContainsFunc(messages, b.folds.hidesAsRound) {
		b.countRound(readyID{s.Node, sentReady(s).Number})
	}
	if !slices.ContainsFunc(messages, func(m *view.Message) bool { return !needsNone(m) }) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(messages), needsNone)
}

// readyID identifies a Ready.
type readyID struct {
	node   view.NodeID
	number int
}

// countRound counts the heartbeats of a Ready as one round. A recording can have a send stage for each of them.
func (b *builder) countRound(rd readyID) {
	if rd != b.lastRound {
		b.rounds, b.lastRound = b.rounds+1, rd
	}
}

// launchUnseen adds the arrow of a message that was sent before the first row, and returns its index.
func (b *builder) launchUnseen(m *view.Message) int {
	return b.launch(m, max(b.laneOf(m.From), 0), before, -1)
}

// launch adds the arrow of a message that left a lane in a row and a step, and returns its index. The lane can differ
// from that of m.From, because raft keeps From in a message that it forwards.
func (b *builder) launch(m *view.Message, lane, row, step int) int {
	i := len(b.arrows)
	a := arrow{Message: m, from: lane, to: b.laneOf(m.To), sent: row, end: never, sentStep: step, endStep: -1, bundle: -1, first: i}
	a.followers = b.folds.followers(m)
	for k := i - 1; k >= 0 && step >= 0 && b.arrows[k].sentStep == step; k-- {
		if b.arrows[k].direction() == a.direction() {
			a.bundle = b.arrows[k].bundle
			break
		}
	}
	if a.bundle < 0 {
		a.bundle = len(b.bundles)
		b.bundles = append(b.bundles, bundle{lane: a.from, side: a.direction(), start: row, end: row})
	}
	b.arrows, b.inFlight = append(b.arrows, a), append(b.inFlight, i)
	return i
}

// arrowOf returns the index of the arrow of a message in flight. It adds an arrow if the builder
// has not seen the step that sent the message.
func (b *builder) arrowOf(m *view.Message) int {
	if i, ok := b.flyingArrow(m); ok {
		return i
	}
	b.early = append(b.early, m.ID)
	return b.launchUnseen(m)
}

// flyingArrow is like arrowOf, but adds no arrow.
func (b *builder) flyingArrow(m *view.Message) (index int, ok bool) {
	for _, i := range b.inFlight {
		if b.arrows[i].ID == m.ID {
			return i, true
		}
	}
	return 0, false
}

// deliver ends the arrow of the message that a step delivers.
func (b *builder) deliver(s *view.Step) {
	i := b.arrowOf(s.Message)
	if how, lost := loss(s, s.Message); lost {
		b.breakOff(s, i, how)
		return
	}
	a := &b.arrows[i]
	if a.to < 0 {
		return
	}
	g, words := glyphAt(s, s.Node), uint64(0)
	if g.Rank > 0 && b.wordy {
		words = gapBeside(a.to, a.direction())
	}
	p := b.on[a.to]
	// An arrow that points to the mark of another step would seem to be its cause.
	misleads := p.mark > 0 || g.Rank > 0 && p.arrived
	free := b.gaps&words == 0 && b.crossed&(1<<a.to) == 0 && !p.sent && !misleads
	gaps, lanes := between(a.from, a.to)
	b.reserve(s, a, gaps, lanes, free)
	b.on[a.to].arrived = true
	if g.Rank > 0 {
		b.mark(s, a.to, g, a.direction())
	}
	b.end(s, i, delivered)
}

// reserve adds a step to the last row or to a new one, and reserves there the gaps and lanes that
// the horizontal part of an arrow crosses. free is false if the caller already knows that the last
// row has no room.
func (b *builder) reserve(s *view.Step, a *arrow, gaps, lanes uint64, free bool) {
	for i, p := range b.on {
		free = free && (lanes&(1<<i) == 0 || !p.taken())
	}
	// An arrow from an earlier row would touch the arrows that begin at the sender in this row.
	touches := b.on[a.from].sent && a.sent != b.current()
	b.enter(s, free && !touches && b.gaps&gaps == 0)
	if n := s.View.Node(a.From); a.sent == before && n != nil && (n.Remote || b.recorded && slices.Contains(b.early, a.ID)) {
		// Nothing says when the sender sent the message. The arrow has no track.
		a.sent = b.current()
		b.bundles[a.bundle].start = a.sent
	}
	if a.sent != b.current() {
		b.on[a.from].turns |= gapBeside(a.from, a.direction())
	}
	b.gaps |= gaps
	b.crossed |= lanes
}

// between returns the gaps and the lanes between two lanes, as sets of bits.
func between(from, to int) (gaps, lanes uint64) {
	left, right := min(from, to), max(from, to)
	gaps = (1<<(right+1) - 1) &^ (1<<(left+1) - 1)
	return gaps, gaps &^ (1 << right)
}

// end ends an arrow in the last row.
func (b *builder) end(s *view.Step, i int, how outcome) {
	a := &b.arrows[i]
	a.end, a.endStep, a.outcome = b.current(), s.View.Step, how
	b.bundles[a.bundle].end = max(b.bundles[a.bundle].end, a.end)
	b.inFlight = slices.DeleteFunc(b.inFlight, func(k int) bool { return k == i })
}

// loss reports whether a message was lost in a step, and how. A message is lost at the receiver if
// the receiver is down and the network would deliver the message.
func loss(s *view.Step, m *view.Message) (how outcome, lost bool) {
	for i := range s.Events {
		e := &s.Events[i]
		if o := e.Message(); o == nil || o.ID != m.ID || e.Kind != view.Lost && e.Kind != view.Dropped {
			continue
		}
		if to := s.View.Node(m.To); e.Kind == view.Lost && to != nil && to.Down() && s.Links.Between(m.From, m.To) == nil {
			return lostAtReceiver, true
		}
		return lostOnWay, true
	}
	return inFlight, false
}

// breakOff ends the arrow of a message that was lost, or that left this process. If the message
// before it ended in the same way, the two share a line.
func (b *builder) breakOff(s *view.Step, i int, how outcome) {
	a := &b.arrows[i]
	farthest := -1
	if how == lostOnWay && a.to >= 0 {
		farthest = b.farthestReceiver(s, a)
	}
	a.atReceiver = farthest >= 0
	if o := b.sameEnd(s, i, how); o != nil && b.hasPlace(o, i) {
		a.first, a.place = o.first, o.place+1
		b.arrows[a.first].others = a.place
	} else {
		gaps, lanes := gapBeside(a.from, a.direction()), uint64(0)
		switch {
		case how == lostAtReceiver:
			gaps, lanes = between(a.from, a.to)
		case a.atReceiver:
			gaps, lanes = between(a.from, farthest)
		}
		b.reserve(s, a, gaps, lanes, true)
	}
	b.end(s, i, how)
}

// hasPlace reports whether the line of arrow o has a place for the tip of arrow i. Before each lane there is only one.
func (b *builder) hasPlace(o *arrow, i int) bool {
	if !o.atReceiver {
		return o.place+2 <= b.maxBreaks
	}
	return !slices.ContainsFunc(b.arrows[o.first:i], func(a arrow) bool { return a.first == o.first && a.to == b.arrows[i].to })
}

// farthestReceiver looks at the messages that are lost in a step like that of arrow a, and returns the lane of their
// farthest receiver. It returns -1 if all are for the neighbour.
func (b *builder) farthestReceiver(s *view.Step, a *arrow) (farthest int) {
	side := a.direction()
	farthest = a.to
	for i := range s.Events {
		e := &s.Events[i]
		m := e.Message()
		isLoss := m != nil && (e.Kind == view.Lost || e.Kind == view.Dropped)
		if !isLoss || m.From != a.From || m.Type != a.Type {
			continue
		}
		if lane := b.laneOf(m.To); lane >= 0 && directionTo(a.from, lane) == side {
			farthest = side * max(side*farthest, side*lane)
		}
	}
	if farthest == a.from+side || farthest == a.from {
		return -1
	}
	return farthest
}

// sameEnd returns the last message before arrow i that can share its line with arrow i, nil if
// there is none.
func (b *builder) sameEnd(s *view.Step, i int, how outcome) *arrow {
	a := &b.arrows[i]
	for k := i - 1; k >= 0 && b.arrows[k].sentStep == a.sentStep; k-- {
		o := &b.arrows[k]
		if o.bundle == a.bundle && o.Type == a.Type && o.outcome == how && how != lostAtReceiver && o.atReceiver == a.atReceiver && o.endStep == s.View.Step && o.end == b.current() {
			return o
		}
	}
	return nil
}

// changeMessage adds a step that drops or duplicates a message in flight.
func (b *builder) changeMessage(s *view.Step) {
	if s.Message == nil || len(s.Events) == 0 {
		return
	}
	switch e := &s.Events[0]; e.Kind {
	case view.Dropped:
		b.breakOff(s, b.arrowOf(s.Message), lostOnWay)
	case view.Duplicated:
		i := slices.IndexFunc(s.Messages, func(m view.InFlight) bool { return m.ID == e.CopyID() })
		if i < 0 {
			return
		}
		lane := max(b.laneOf(s.Message.From), 0)
		if original, ok := b.flyingArrow(s.Message); ok {
			lane = b.arrows[original].from
		}
		b.enter(s, !b.on[lane].sent && b.crossed&(1<<lane) == 0)
		b.on[lane].sent = true
		b.launch(s.Messages[i].Message, lane, b.current(), s.View.Step)
	}
}
