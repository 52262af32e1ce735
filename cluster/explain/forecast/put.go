package forecast

import (
	"slices"

	"raftviz/cluster/internal/entryfate"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file gives a leader a real put.

// anyPut is a command that adds an entry.
const anyPut = "put x 1"

// putResult is what has become of a put.
type putResult uint8

const (
	notMade putResult = iota
	refused
	committed
	lost
	waiting
	violating
)

// putTicks returns the time in which a working leader commits a put: a heartbeat, the round trip of a probe, and that of the
// entry. One more tick ends a round that has begun.
func putTicks(v *view.View) int {
	delay := v.Timing.Delay
	for _, r := range v.Links.Rules {
		delay = max(delay, r.MaxDelay)
	}
	return v.Timing.Heartbeat + 4*delay + 1
}

// put gives a leader a put, and waits for its fate for at most `patience` ticks. It also returns the ticks that have passed.
func (r *replay) put(leader view.NodeID, patience int) (putResult, int) {
	v := r.lab.View()
	l := v.Node(leader)
	if l == nil {
		return notMade, 0
	}
	entry := raftlog.At(l.Term, l.Log.Last()+1)
	r.do(anyPut + " via " + v.Word(leader))
	if !r.violates && r.lab.Node(leader).Log.Last() < entry.Index {
		return refused, 0
	}
	goesOn := !r.violates && r.do("settle")
	for ticks := 0; ; ticks++ {
		switch now := fateOf(entry, r.lab.View()); {
		case r.violates:
			return violating, ticks
		case now == entryfate.Committed:
			return committed, ticks
		case now == entryfate.Lost:
			return lost, ticks
		case ticks == patience || !goesOn:
			return waiting, ticks
		}
		goesOn = r.do("run 1")
	}
}

// commitsPut reports whether the leader commits a put without a long wait.
func (r *replay) commitsPut() bool {
	v := r.lab.View()
	result, _ := r.put(v.Leader(), putTicks(v))
	return result == committed
}

// commitsPutAfter is commitsPut on a new replay, directly after some commands.
func (s *search) commitsPutAfter(commands []string) (commits bool) {
	s.onReplay(func(r *replay) { commits = r.run(commands) && r.commitsPut() })
	return commits
}

// putNow gives the leader a put in the step of the question, and says what becomes of it, and after how many ticks. The
// text is nil if no node leads. It adds a node that goes down because of the put: untouched has the events without one.
func (s *search) putNow(untouched []event) (result putResult, ticks int, text *say.Text) {
	leader := s.now().Leader()
	if slices.Contains(s.now().Leaders(), s.Subject) {
		leader = s.Subject
	}
	if leader == 0 || nodefacts.HasDropped(s.now()) { // the position of the put would be unknown
		return notMade, 0, nil
	}
	s.onReplay(func(r *replay) {
		result, ticks = r.put(leader, s.Ticks)
		text = sayFate(result, ticks)
		isNewStop := func(e event) bool {
			return e.rank == stop && !slices.ContainsFunc(untouched, func(other event) bool { return other.rank == stop && other.node == e.node })
		}
		if i := slices.IndexFunc(r.events, isNewStop); i >= 0 {
			text = say.New("%s, and with it %s", text, r.events[i].text)
		}
	})
	return result, ticks, text
}

func sayFate(f putResult, ticks int) *say.Text {
	switch {
	case f == refused:
		return say.New("a put made now is refused")
	case f == lost:
		return say.New("a put made now is lost")
	case f == violating:
		return say.New("a put made now ends in a violation of safety")
	case f == waiting:
		return say.New("a put made now does not commit")
	case ticks > 0:
		return say.New("a put made now takes %d ticks to commit", ticks)
	}
	return say.New("a put made now commits")
}
