// Package stack merges the stacks that were observed in one step into a tree of calls, and finds their lines in raft's
// source.
package stack

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"

	"raftviz/cluster/internal/calls"
	"raftviz/cluster/internal/userfile"
	"raftviz/cluster/say"
)

// Tree has the calls into raft of one step.
type Tree struct {
	Step int
	Rows []Row
	// Selected is the index of the row whose source is shown first, -1 if no row has a frame.
	Selected int
}

// Row is a frame of a stack, or a sentence between the frames.
type Row struct {
	// Text is nil for a frame.
	Text say.Sayer
	// Number counts the frames from 1. Depth is the number of callers within raft.
	Number, Depth int
	Function      string
	Place
	// Callbacks is set on the last frame of a stack. Queue is the length of raft's message queue during these callbacks.
	Callbacks []string
	Queue     int
}

// New returns the tree of a trace. It reads raft's source if files allows that.
func New(t *calls.Trace, files userfile.Access) *Tree {
	b := builder{Tree: Tree{Step: t.Step, Selected: -1}, sources: sources{files, map[string][]string{}}}
	for i := range t.Calls {
		b.call(&t.Calls[i])
	}
	if len(t.Calls) == 0 {
		b.note(say.New("step %d makes no call that changes raft", t.Step))
	}
	return &b.Tree
}

// Select selects the frame with a number, and reports whether it exists.
func (t *Tree) Select(number int) bool {
	t.Selected = slices.IndexFunc(t.Rows, func(r Row) bool { return r.Number == number })
	return t.Selected >= 0
}

// builder adds the rows of a tree.
type builder struct {
	Tree
	sources sources
	frames  int
	// open has the indexes of the rows of the last stack.
	open []int
	// queued are the messages of the current call so far. hasQueued is set after the step's first message to a peer.
	queued    []calls.Envelope
	hasQueued bool
}

func (b *builder) note(text say.Sayer) { b.Rows = append(b.Rows, Row{Text: text}) }

func (b *builder) call(c *calls.Traced) {
	b.open, b.queued = nil, nil
	b.note(say.New("step %d: %v calls %s of raft %s", b.Step, c.Node, nameOf(&c.Call), modules[c.Version].version))
	for _, callback := range c.Callbacks {
		b.queue(c, callback.Messages)
		b.stack(c, callback)
	}
	b.queue(c, c.Messages)
	switch {
	case len(c.Callbacks) == 0:
		b.note(say.New("raft called neither Storage nor Logger, so no more was observed"))
	case b.Rows[len(b.Rows)-1].Text == nil && c.Method != calls.Ready:
		b.note(say.New("raft queued no message after the last stack"))
	}
}

func nameOf(c *calls.Call) string {
	switch c.Method {
	case calls.Step:
		return fmt.Sprintf("Step(%v)", c.Type)
	case calls.StorageAppendResp, calls.StorageApplyResp:
		return fmt.Sprintf("Step(%v)", c.Method)
	}
	return c.Method.String()
}

// queue adds a row for each message that raft has queued since the last stack.
func (b *builder) queue(c *calls.Traced, all calls.Envelopes) {
	added := all.All()
	for _, e := range b.queued { // raft 3.7 has two queues, so the new ones need not be the last
		i := slices.Index(added, e)
		added = slices.Delete(added, i, i+1)
	}
	for _, e := range added {
		length := c.Queued + len(b.queued)
		b.note(say.New("+ queue %d→%d: %v to %v", length, length+1, e.Type, e.To))
		b.queued, b.hasQueued = append(b.queued, e), b.hasQueued || e.To != c.Node
	}
	if len(added) > 0 && len(b.open) > 0 {
		b.open = b.open[:len(b.open)-1] // the same stack gets a new row, with the new length
	}
}

// stack adds the frames that the last stack does not have.
func (b *builder) stack(c *calls.Traced, callback calls.Callback) {
	frames := withoutLookups(callback)
	for depth, f := range frames {
		row := Row{Depth: depth, Function: shortName(f.Function), Place: b.sources.place(c.Version, f)}
		isLast := depth == len(frames)-1
		if depth < len(b.open) && b.Rows[b.open[depth]].isAt(&row) && (!isLast || b.open[depth] == len(b.Rows)-1) {
			continue
		}
		b.frames++
		row.Number = b.frames
		b.open, b.Rows = append(b.open[:depth], len(b.Rows)), append(b.Rows, row)
	}
	last := &b.Rows[len(b.Rows)-1]
	last.Queue = c.Queued + len(b.queued)
	if !slices.Contains(last.Callbacks, callback.Name) {
		last.Callbacks = append(last.Callbacks, callback.Name)
	}
	if !b.hasQueued || b.Selected < 0 {
		b.Selected = b.handler()
	}
}

func (r *Row) isAt(other *Row) bool { return r.Function == other.Function && r.Line == other.Line }

// handler returns the row of the last stack that a reader wants first: stepLeader, stepCandidate or stepFollower, or else
// the innermost frame.
func (b *builder) handler() int {
	for _, i := range b.open {
		if strings.HasPrefix(b.Rows[i].Function, "step") {
			return i
		}
	}
	return b.open[len(b.open)-1]
}

// lookups are the methods of raftLog that only pass a question on to the Storage. Each would add several rows.
var lookups = []string{
	"raftLog.firstIndex", "raftLog.lastIndex", "raftLog.term", "raftLog.lastTerm", "raftLog.lastEntryID", "raftLog.matchTerm",
	"raftLog.entries", "raftLog.slice", "raftLog.snapshot",
}

// withoutLookups returns the stack of a callback up to the caller of a lookup. The stack of a logged line stays whole.
func withoutLookups(c calls.Callback) []runtime.Frame {
	i := slices.IndexFunc(c.Stack, func(f runtime.Frame) bool { return slices.Contains(lookups, shortName(f.Function)) })
	if i < 0 || c.Name == calls.Logger {
		return c.Stack
	}
	return c.Stack[:i]
}

var pointerSigns = strings.NewReplacer("(*", "", ")", "")

// shortName turns "go.etcd.io/raft/v3.(*raft).Step" into "raft.Step". Of a closure, it keeps the function that has it.
func shortName(function string) string {
	_, name, _ := strings.Cut(path.Base(function), ".")
	parts := strings.Split(pointerSigns.Replace(name), ".")
	return strings.Join(parts[max(len(parts)-2, 0):], ".")
}
