package interp

import (
	"go/types"
	"reflect"
	"slices"

	"golang.org/x/tools/go/ssa"

	"raftviz/cluster/say"
)

// A channel of the file is a channel of Go, but no operation on it blocks. Two operations on a channel without a buffer meet
// in threads.blocked.

// selection is a select statement, or a single operation on a channel.
type selection struct {
	cases []channelCase
	owner *goroutine
	// done is set when the case at index chosen has happened. received and open are the results of a receive.
	done     bool
	chosen   int
	received reflect.Value
	open     bool
	// closes is the value of threads.closes when it began to wait.
	closes int
}

type channelCase struct {
	channel reflect.Value
	// sent is invalid for a receive.
	sent reflect.Value
	// line is that of a receive.
	line int
}

// maxUnread is the number of values from which Host.Strict takes a channel for one that only fills.
const maxUnread = 1000

// send compiles a send statement. A buffer that only fills blocks it some day, which a run need not reach.
func (c *compiler) send(in *ssa.Send) instruction {
	channel, value, isReceived := c.operand(in.Chan), c.operand(in.X), c.isReceived(in.Chan)
	return func(f *frame) {
		unread := channel(f).Len()
		if f.Strict && (unread >= f.largest.maxUnread() || unread > 0 && !*isReceived) {
			f.refuse(say.Word("a send to a channel that only fills, and blocks when it is full; receive from it"))
		}
		f.choose(&selection{cases: []channelCase{{channel: channel(f), sent: value(f)}}}, true)
	}
}

// isReceived returns a flag that says at the end of Compile whether the file receives from any channel of this type.
func (c *compiler) isReceived(channel ssa.Value) *bool {
	t := c.of(channel.Type())
	if c.received[t] == nil {
		c.received[t] = new(false)
	}
	return c.received[t]
}

func (c *compiler) receive(v *ssa.UnOp) expression {
	*c.isReceived(v.X) = true
	channel, t, line := c.operand(v.X), c.of(v.X.Type().Underlying().(*types.Chan).Elem()), c.line
	return func(f *frame) reflect.Value {
		s := &selection{cases: []channelCase{{channel: channel(f), line: line}}}
		if f.choose(s, true); v.CommaOk {
			return tuple(as(s.received, t), reflect.ValueOf(s.open))
		}
		return as(s.received, t)
	}
}

// selectCase compiles a select. Its value has the index of the case, whether the channel is open, and a value for each receive.
func (c *compiler) selectCase(v *ssa.Select) expression {
	var channels, sent []expression
	var lines []int
	for _, state := range v.States {
		if state.Send == nil {
			*c.isReceived(state.Chan) = true
		}
		channels, sent, lines = append(channels, c.operand(state.Chan)), append(sent, c.operand(state.Send)), append(lines, c.file.Line(state.Pos))
	}
	results := say.Each(typesOf(v.Type().(*types.Tuple)), c.of)
	return func(f *frame) reflect.Value {
		s := &selection{chosen: -1}
		for i, channel := range channels {
			s.cases = append(s.cases, channelCase{channel: channel(f), line: lines[i]})
			if sent[i] != nil {
				s.cases[i].sent = sent[i](f)
			}
		}
		f.choose(s, v.Blocking)
		out := []reflect.Value{reflect.ValueOf(s.chosen), reflect.ValueOf(s.open)}
		for i := range s.cases {
			switch {
			case sent[i] != nil:
			case i == s.chosen:
				out = append(out, as(s.received, results[len(out)]))
			default:
				out = append(out, reflect.Zero(results[len(out)]))
			}
		}
		return tuple(out...)
	}
}

// choose runs a case that can happen. The Input comes last, when no goroutine can go on. A selection with the Input
// always waits.
func (m *Machine) choose(s *selection, waits bool) {
	m.scheduler.beforeSync()
	s.owner, m.blocked = m.current, append(m.blocked, s)
	input := s.indexOf(m.Input)
	switch {
	case input >= 0:
		m.waitForInput(s, input)
	case waits && len(s.cases) == 1 && s.cases[0].channel.IsNil() && m.inMain():
		m.Fail(say.Errorf("the loop waits for ever, because the channel is nil"))
	default:
		for !m.try(s) && waits {
			m.waitForChannels(s)
		}
	}
	m.blocked = slices.DeleteFunc(m.blocked, func(x *selection) bool { return x == s })
	if !s.done { // the default tells the goroutine what others have done
		for _, c := range s.cases {
			m.acquireFrom(c.channel)
		}
	}
}

// waitForChannels is wait for a selection. With raised limits, a thousand goroutines can wait for one channel, so the
// scheduler skips those that cannot go on. Otherwise it must not: each try draws a random number in saved sessions.
func (m *Machine) waitForChannels(s *selection) {
	if m.largest.items > 0 && !m.inMain() {
		m.current.awaited, s.closes = s, m.closes
	}
	m.wait()
	m.current.awaited = nil
}

// isStuck reports whether another try of a waiting selection would fail. At a channel without a buffer, the goroutine that
// comes second finishes both operations.
func (m *Machine) isStuck(s *selection) bool {
	return !s.done && s.closes == m.closes && !slices.ContainsFunc(s.cases, channelCase.canUseBuffer)
}

func (c channelCase) canUseBuffer() bool {
	if c.sent.IsValid() {
		return c.channel.Len() < c.channel.Cap()
	}
	return c.channel.Len() > 0
}

func (m *Machine) waitForInput(s *selection, input int) {
	if !m.inMain() {
		m.refuse(say.Word("n.Ready() in a goroutine; receive from it in readyLoop"))
	}
	m.Waits()
	if m.try(s) {
		return
	}
	for more := true; more; more = m.awaitsTimer() {
		if m.finishTurn(); m.try(s) {
			return
		}
	}
	m.line = s.cases[input].line
	s.finish(input, m.Next(), true)
	m.beginTurn()
}

// awaitsTimer lets the next timer fire if the work of the turn is not done, and reports whether it has.
func (m *Machine) awaitsTimer() bool {
	if len(m.timers) == 0 || m.Served() {
		return false
	}
	m.lateSkips++
	return m.lateSkips <= m.largest.maxLateSkips() && m.skipToTimer(anyTimer)
}

// indexOf returns the index of the first case with a channel, -1 for none.
func (s *selection) indexOf(channel reflect.Value) int {
	return slices.IndexFunc(s.cases, func(c channelCase) bool { return c.channel.UnsafePointer() == channel.UnsafePointer() })
}

// try runs a case if one can happen now, and reports whether the selection is done.
func (m *Machine) try(s *selection) bool {
	first := m.scheduler.firstCase(max(len(s.cases), 1))
	for tried := 0; tried < len(s.cases) && !s.done; tried++ {
		i := (first + tried) % len(s.cases)
		switch c := s.cases[i]; {
		case c.channel.IsNil():
		case !c.sent.IsValid():
			if value, open := c.channel.TryRecv(); value.IsValid() {
				s.finish(i, value, open)
				m.receivedFrom(c.channel, open)
			}
		case c.channel.TrySend(as(c.sent, c.channel.Type().Elem())):
			s.finish(i, reflect.Value{}, false)
			m.sentTo(c.channel)
		}
		if !s.done {
			m.meet(s, i)
		}
	}
	if s.done {
		m.synchronise()
	}
	return s.done
}

// meet runs a case together with the opposite one of another goroutine, if the channel has no buffer.
func (m *Machine) meet(s *selection, i int) {
	own := s.cases[i]
	if own.channel.IsNil() || own.channel.Cap() > 0 {
		return
	}
	for _, other := range m.blocked {
		k := slices.IndexFunc(other.cases, func(c channelCase) bool {
			return c.channel.UnsafePointer() == own.channel.UnsafePointer() && c.sent.IsValid() != own.sent.IsValid()
		})
		if other != s && !other.done && k >= 0 {
			s.finish(i, other.cases[k].sent, true)
			other.finish(k, own.sent, true)
			m.met(other.owner)
			return
		}
	}
}

func (s *selection) finish(chosen int, received reflect.Value, open bool) {
	s.done, s.chosen, s.received, s.open = true, chosen, received, open
}
