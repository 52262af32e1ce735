// Package linewalk finds places in the lines that a user's program has run: where a walk begins, where its keys lead, and the
// list of calls. It only reads what was recorded. The screen makes further steps if a place is not recorded yet.
package linewalk

import (
	"math"
	"slices"
	"strings"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Log is the part of a linelog.Log that a walk reads.
type Log struct {
	Node view.NodeID
	// Lines are in the order in which they ran.
	Lines []*linelog.Line
	// After returns the process at rest after a step, nil if it is down.
	After func(step int) *linelog.Memory
}

// Place is a line of a log that runs next.
type Place struct {
	Log
	Index int
}

// Line returns the line of the place.
func (p Place) Line() *linelog.Line { return p.Lines[p.Index] }

// First returns the index of the first line from a step on. It is len(l.Lines) if there is none.
func (l Log) First(step int) int {
	i, _ := slices.BinarySearchFunc(l.Lines, step, func(line *linelog.Line, step int) int { return line.Step - step })
	return i
}

// LineAt returns the line with an index, nil beyond the last one.
func (l Log) LineAt(index int) *linelog.Line {
	if index >= len(l.Lines) {
		return nil
	}
	return l.Lines[index]
}

// Goroutine returns a goroutine at rest after a step, nil if it does not exist then.
func (l Log) Goroutine(number, step int) *linelog.Goroutine {
	if memory := l.After(step); memory != nil {
		for _, g := range memory.Goroutines {
			if g.Number == number {
				return g
			}
		}
	}
	return nil
}

// Stack returns the line of each call that leads to the place, the outermost first. The last one is the place's own.
func (p Place) Stack() (stack []*linelog.Site) {
	now := p.Line()
	if g := p.Goroutine(now.Goroutine, now.Step-1); g != nil {
		stack = slices.Clone(g.Stack)
	}
	for _, l := range p.Lines[p.First(now.Step) : p.Index+1] {
		if l.Goroutine == now.Goroutine {
			stack = append(stack[:min(l.Depth, len(stack))], l.Site)
		}
	}
	return stack
}

// maxBack is the number of lines in which a frame looks for the beginning of a call, or for a sender.
const maxBack = 2000

// Done returns the lines that have run in the place's call, by their numbers. It has only the newest round of a loop, because
// the marks and values of earlier ones would seem to belong to it.
func (p Place) Done() map[int]*linelog.Line {
	done, above := map[int]*linelog.Line{}, math.MaxInt
	for _, l := range slices.Backward(p.Lines[max(p.Index-maxBack, 0):p.Index]) {
		if l.Call != p.Line().Call {
			continue
		}
		if l.Line < above {
			done[l.Line], above = l, l.Line
		}
		if l.IsEntry {
			break
		}
	}
	return done
}

// Nearest returns the first line after the place that matches, or else the last one up to the place. It is nil if no line matches.
func (p Place) Nearest(matches func(*linelog.Line) bool) *linelog.Line {
	if i := slices.IndexFunc(p.Lines[p.Index+1:], matches); i >= 0 {
		return p.Lines[p.Index+1+i]
	}
	return Last(p.Lines[:p.Index+1], matches)
}

// Transfer returns the send that belongs to the place, and the line that makes it. That is the place's own line, or else the one whose
// value has arrived there, or else the previous line of its call. Both are nil for none. sendOf is linelog.Log.Send.
func (p Place) Transfer(sendOf func(*linelog.Line) *linelog.Send) (sender *linelog.Line, send *linelog.Send) {
	now, before := p.Line(), p.Lines[max(p.Index-maxBack, 0):p.Index]
	hasArrived := func(l *linelog.Line) bool { return sendOf(l) != nil && sendOf(l).Receiver == now }
	for _, sender := range []*linelog.Line{now, Last(before, hasArrived), Last(before, func(l *linelog.Line) bool { return l.Call == now.Call })} {
		if sender != nil && sendOf(sender) != nil {
			return sender, sendOf(sender)
		}
	}
	return nil, nil
}

// Last returns the last line that matches, nil for none.
func Last(lines []*linelog.Line, matches func(*linelog.Line) bool) *linelog.Line {
	for _, l := range slices.Backward(lines) {
		if matches(l) {
			return l
		}
	}
	return nil
}

// ShortName returns the name of a function without its receiver. That of a literal is "func in NAME".
func ShortName(function string) string {
	outer, isLiteral := strings.CutSuffix(function, ".func")
	if isLiteral {
		return "func in " + strings.TrimPrefix(ShortName(outer), "func in ")
	}
	return outer[strings.LastIndex(outer, ".")+1:]
}

// Path returns the names of the calls in a stack: "startRaft › replayWAL".
func Path(stack []*linelog.Site) string {
	return strings.Join(say.Each(stack, func(s *linelog.Site) string { return ShortName(s.Function) }), " › ")
}
