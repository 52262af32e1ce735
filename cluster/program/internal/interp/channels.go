package interp

import (
	"go/types"
	"reflect"
	"slices"

	"golang.org/x/tools/go/ssa"

	"raftviz/cluster/say"
)

// A channel of the file is a channel of Go, but no operation on it blocks. Two operations on a channel without a buffer meet
// in scheduler.blocked.

// selection is a select statement, or a single operation on a channel.
type selection struct {
	cases []channelCase
	// done is set when the case at index chosen has happened. received and open are the results of a receive.
	done     bool
	chosen   int
	received reflect.Value
	open     bool
}

type channelCase struct {
	channel reflect.Value
	// sent is invalid for a receive.
	sent reflect.Value
	// line is that of a receive.
	line int
}

func (c *compiler) receive(v *ssa.UnOp) expression {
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

// choose runs the first case that can happen. The Input comes last, when no goroutine can go on. A selection with the Input
// always waits.
func (m *Machine) choose(s *selection, waits bool) {
	m.blocked = append(m.blocked, s)
	input := slices.IndexFunc(s.cases, func(c channelCase) bool { return c.channel.UnsafePointer() == m.Input.UnsafePointer() })
	switch {
	case input >= 0:
		m.waitForInput(s, input)
	case waits && len(s.cases) == 1 && s.cases[0].channel.IsNil() && m.current == nil:
		m.Fail(say.Errorf("the loop waits for ever, because the channel is nil"))
	default:
		for !m.try(s) && waits {
			m.wait()
		}
	}
	m.blocked = slices.DeleteFunc(m.blocked, func(x *selection) bool { return x == s })
}

func (m *Machine) waitForInput(s *selection, input int) {
	if m.current != nil {
		m.refuse(say.Word("n.Ready() in a goroutine; receive from it in readyLoop"))
	}
	if m.try(s) {
		return
	}
	if m.endTurn(); m.try(s) {
		return
	}
	m.line = s.cases[input].line
	s.finish(input, m.Next(), true)
	m.statements, m.allocated = 0, 0
}

// try runs a case if one can happen now, and reports whether the selection is done.
func (m *Machine) try(s *selection) bool {
	for i := 0; i < len(s.cases) && !s.done; i++ {
		switch c := s.cases[i]; {
		case c.channel.IsNil():
		case !c.sent.IsValid():
			if value, open := c.channel.TryRecv(); value.IsValid() {
				s.finish(i, value, open)
			}
		case c.channel.TrySend(as(c.sent, c.channel.Type().Elem())):
			s.finish(i, reflect.Value{}, false)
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
			return
		}
	}
}

func (s *selection) finish(chosen int, received reflect.Value, open bool) {
	s.done, s.chosen, s.received, s.open = true, chosen, received, open
}
