// Package flood finds two nodes that answer each other with the same messages again and again. It only reads steps.
package flood

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

const (
	// minRepeats is how often each of two nodes must repeat an answer between two ticks. The schedule holds a single
	// resent message after three repetitions, so that is no flood.
	minRepeats = 30
	// maxCycle is the number of different messages between which a node can alternate in a flood.
	maxCycle = 4
)

// Detector finds the first flood in consecutive steps. The zero value is ready to use.
type Detector struct {
	// Found names the two nodes and the cause. It is nil until there is a flood.
	Found      *say.Text
	directions []*direction
}

// direction is what one node has sent to another one.
type direction struct {
	from, to view.NodeID
	// recent has the last different messages, newest first. Unused places are nil.
	recent [maxCycle]*view.Message
	// unanswered counts the messages from the other node that no message has followed yet.
	unanswered int
	// repeats counts the answers since the last tick that were equal to a recent message. repeated is the last one.
	repeats  int
	repeated *view.Message
	// ignored says why the other node has ignored the last delivered message, nil if it has not.
	ignored *say.Text
}

// See reads the next step.
func (d *Detector) See(s *view.Step) {
	if d.Found != nil {
		return
	}
	if s.Kind == view.KindTick {
		for _, dir := range d.directions {
			dir.repeats = 0
		}
	}
	for i := range s.Events {
		switch e := &s.Events[i]; e.Kind {
		case view.Delivered:
			m := e.Message()
			d.direction(m.To, m.From).received(m)
			d.direction(m.From, m.To).ignored = nil
		case view.Ignored:
			d.direction(e.Peer, e.Node).ignored = e.Reason
		case view.Sent:
			for _, m := range e.Ready().Messages {
				d.sent(&s.View, m)
			}
		}
	}
}

func (d *Detector) sent(v *view.View, m *view.Message) {
	forth := d.direction(m.From, m.To)
	forth.sent(m)
	if forth.repeats < minRepeats || d.Found != nil {
		return
	}
	if back := d.direction(m.To, m.From); back.repeats >= minRepeats {
		d.Found = describe(v, forth, back)
	}
}

func (d *Detector) direction(from, to view.NodeID) *direction {
	for _, dir := range d.directions {
		if dir.from == from && dir.to == to {
			return dir
		}
	}
	dir := &direction{from: from, to: to}
	d.directions = append(d.directions, dir)
	return dir
}

// received notes a message in the opposite direction.
func (d *direction) received(m *view.Message) {
	if m.Type == raftpb.MsgHeartbeatResp { // every leader tries again then, so its next message is no answer
		d.unanswered = 0
	} else {
		d.unanswered++
	}
}

func (d *direction) sent(m *view.Message) {
	isAnswer := d.unanswered > 0
	if isAnswer {
		d.unanswered--
	}
	isRecent := slices.ContainsFunc(d.recent[:], func(old *view.Message) bool { return old != nil && same(old, m) })
	switch {
	case !isRecent:
		copy(d.recent[1:], d.recent[:])
		d.recent[0] = m
	case isAnswer:
		d.repeats++
		d.repeated = m
	}
}

// same reports whether two messages in one direction say the same.
func same(a, b *view.Message) bool {
	sameKind := a.Type == b.Type && a.Term == b.Term && a.Reject == b.Reject
	samePosition := a.Index == b.Index && a.Commit == b.Commit && len(a.Entries) == len(b.Entries)
	return sameKind && samePosition && a.Context == b.Context
}

// describe explains a flood in two opposite directions.
func describe(v *view.View, forth, back *direction) *say.Text {
	if forth.repeated.Type == raftpb.MsgAppResp {
		forth, back = back, forth
	}
	request, answer := forth.repeated, back.repeated
	text := say.New("%v and %v flood the network in tick %d: they answer each other with the same %v and %v again and again",
		request.From, request.To, v.Tick, request.Type, answer.Type)
	if forth.ignored != nil {
		return say.New("%s; %v ignores the message: %s", text, request.To, forth.ignored)
	}
	if answer.Rejection == nil {
		return text
	}
	text = say.New("%s; %v rejects the message: %s", text, answer.From, answer.Rejection.Reason())
	if match := v.Node(request.From).ProgressOf(request.To).Match; match >= answer.Index {
		return say.New("%s; %v does not go back, because %v has acknowledged index %d before", text, request.From, request.To, match)
	}
	return text
}
