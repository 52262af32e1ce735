package linelog

import (
	"slices"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/view"
)

// request is an HTTP request that its own step has not answered.
type request struct {
	wire.Request
	step int
	// handler is the Number of its goroutine, 0 if that is unknown.
	handler int
}

// Hang says that the request of the present step has got no answer. The lines that it has caused must have been added.
func (r *Recorder) Hang(id view.NodeID, http wire.Request) {
	r.later(id, func(n *node, step int) {
		if n.process == nil {
			return
		}
		open := &request{Request: http, step: step}
		// All goroutines have waited before the request, so the handler runs first.
		if lines := n.log.In(step); len(lines) > 0 && lines[0].Depth == 0 {
			open.handler = lines[0].Goroutine
		}
		m := &n.process.memory
		m.requests = append(slices.Clip(m.requests), open)
	})
}

// Answer says that the request with a number has got its answer.
func (r *Recorder) Answer(id view.NodeID, number int) {
	r.later(id, func(n *node, _ int) {
		if n.process != nil {
			m := &n.process.memory
			m.requests = slices.DeleteFunc(slices.Clone(m.requests), func(open *request) bool { return open.Number == number })
		}
	})
}

// Hanging is an HTTP request without an answer.
type Hanging struct {
	// Request is like "DELETE /2". It was sent in Step.
	Request string
	Step    int
	// At is the line at which its handler waits, nil if that is unknown.
	At *Site
	// Receiver is the present line of the goroutine that has last received from the channel on which the handler sends. It is
	// nil if that is unknown.
	Receiver *Site
}

// HangingAfter returns the requests that have no answer after a step, the oldest one first.
func HangingAfter(g *Log, step int) (all []Hanging) {
	m := g.After(step)
	if m == nil {
		return nil
	}
	for _, r := range m.requests {
		h := Hanging{Request: r.String(), Step: r.step, At: m.lineOf(r.handler)}
		if h.At != nil && slices.ContainsFunc(h.At.code.Channels, isSend) {
			h.Receiver = m.lineOf(g.lastReceiver(h.At, m.firstStep, step))
		}
		all = append(all, h)
	}
	return all
}

// lineOf returns the line at which a goroutine waits, nil if it is not in the program's module.
func (m *Memory) lineOf(goroutine int) *Site {
	for _, g := range m.Goroutines {
		if g.Number == goroutine && len(g.Stack) > 0 {
			return g.Stack[len(g.Stack)-1]
		}
	}
	return nil
}

// lastReceiver returns the goroutine that has last received from the channels of a line between two steps, 0 for none.
func (g *Log) lastReceiver(sender *Site, first, last int) int {
	for _, l := range slices.Backward(g.Lines) {
		if l.Step < first {
			break
		}
		if l.Step > last || l.sent == nil || !slices.Equal(l.Channels, sender.Channels) {
			continue
		}
		if sent := l.sent.Load(); sent != nil && sent.Receiver != nil && sent.Receiver.Step <= last {
			return sent.Receiver.Goroutine
		}
	}
	return 0
}
