// Package stack merges the stacks that were observed in one step into a tree of calls, and finds their lines in raft's
// source.
package stack

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
)

// Tree has the calls into raft of one step.
type Tree struct {
	Step int
	Rows []Row
	// Selected is the index of the row whose source is shown first, -1 for none: see selection.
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
func New(t *raftcalls.Trace, files userfile.Access) *Tree {
	b := builder{Tree: Tree{Step: t.Step}, sender: -1, logger: -1, lastHandler: -1, sources: sources{files, map[string][]string{}}}
	for i := range t.Calls {
		b.call(&t.Calls[i])
	}
	if len(t.Calls) == 0 {
		b.note(say.New("step %d makes no call that changes raft", t.Step))
	}
	b.Selected = b.selection()
	if b.Selected < 0 && b.frames > 0 {
		b.note(say.New("for the source of a frame, try: stack %d frame=%d", t.Step, b.frames))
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
	queued    []raftcalls.Envelope
	hasQueued bool
	// sender is the row that has led to the first message with an observed sender. logger has logged the last line, and
	// lastHandler belongs to the last stack. They are -1 for none.
	sender, logger, lastHandler int
}

// selection returns Tree.Selected. If the sender of a message was not observed, a line that only reads the Storage is not
// selected, because a reader would take it for the sender.
func (b *builder) selection() int {
	switch {
	case b.sender >= 0:
		return b.sender
	case b.logger >= 0 || b.hasQueued:
		return b.logger
	}
	return b.lastHandler
}

func (b *builder) note(text say.Sayer) { b.Rows = append(b.Rows, Row{Text: text}) }

func (b *builder) call(c *raftcalls.Traced) {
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
	case c.Callbacks[len(c.Callbacks)-1].Messages == c.Messages && c.Method != raftcalls.Ready:
		b.note(say.New("raft queued no message after the last stack"))
	}
}

func nameOf(c *raftcalls.Call) string {
	switch c.Method {
	case raftcalls.Step:
		return fmt.Sprintf("Step(%v)", c.Type)
	case raftcalls.StorageAppendResp, raftcalls.StorageApplyResp:
		return fmt.Sprintf("Step(%v)", c.Method)
	}
	return c.Method.String()
}

// queue adds a row for each message that raft has queued since the last stack.
func (b *builder) queue(c *raftcalls.Traced, all raftcalls.Envelopes) {
	added := all.All()
	for _, e := range b.queued { // raft 3.7 has two queues, so the new ones need not be the last
		i := slices.Index(added, e)
		added = slices.Delete(added, i, i+1)
	}
	for i, e := range added {
		length := c.Queued + len(b.queued)
		queued := say.New("+ queue %d→%d: %v to %v", length, length+1, e.Type, e.To)
		if caller := b.callerOfSender(e.Type); i == 0 && caller >= 0 {
			b.note(say.New("%s, by the call in frame %d", queued, b.Rows[caller].Number))
			if b.sender < 0 {
				b.sender = caller
			}
		} else {
			b.note(say.New("%s; its line was not observed", queued))
		}
		b.queued, b.hasQueued = append(b.queued, e), b.hasQueued || e.To != c.Node
	}
	if len(added) > 0 && len(b.open) > 0 {
		b.open = b.open[:len(b.open)-1] // the same stack gets a new row, with the new length
	}
}

// stack adds the frames that the last stack does not have.
func (b *builder) stack(c *raftcalls.Traced, callback raftcalls.Callback) {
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
	b.lastHandler = b.handler(b.open)
	if callback.Name == raftcalls.Logger {
		b.logger = len(b.Rows) - 1
		b.note(say.New("raft logs: %s", callback.Logged))
	}
}

// senders has the functions of raft that send a message of a type after they have called the Storage or the Logger.
var senders = map[raftpb.MessageType][]string{
	raftpb.MsgApp:     {"raft.maybeSendAppend"},
	raftpb.MsgSnap:    {"raft.maybeSendAppend"},
	raftpb.MsgAppResp: {"raft.handleAppendEntries", "raft.handleSnapshot"},
	raftpb.MsgVote:    {"raft.campaign"},
	raftpb.MsgPreVote: {"raft.campaign"},
}

// callerOfSender returns the row whose call sends the next message, which has a type. It is -1 unless the last stack was
// inside the function that sends this type.
func (b *builder) callerOfSender(t raftpb.MessageType) int {
	depth := slices.IndexFunc(b.open, func(row int) bool { return slices.Contains(senders[t], b.Rows[row].Function) })
	if depth < 1 {
		return -1
	}
	return b.handler(b.open[:depth])
}

func (r *Row) isAt(other *Row) bool { return r.Function == other.Function && r.Line == other.Line }

// handler returns the row of a stack that a reader wants first: stepLeader, stepCandidate or stepFollower, or else
// the innermost frame.
func (b *builder) handler(stack []int) int {
	for _, i := range stack {
		if strings.HasPrefix(b.Rows[i].Function, "step") {
			return i
		}
	}
	return stack[len(stack)-1]
}

// lookups are the methods of raftLog that only pass a question on to the Storage. Each would add several rows.
var lookups = []string{
	"raftLog.firstIndex", "raftLog.lastIndex", "raftLog.term", "raftLog.lastTerm", "raftLog.lastEntryID", "raftLog.matchTerm",
	"raftLog.entries", "raftLog.slice", "raftLog.snapshot",
}

// withoutLookups returns the stack of a callback up to the caller of a lookup. The stack of a logged line stays whole.
func withoutLookups(c raftcalls.Callback) []runtime.Frame {
	i := slices.IndexFunc(c.Stack, func(f runtime.Frame) bool { return slices.Contains(lookups, shortName(f.Function)) })
	if i < 0 || c.Name == raftcalls.Logger {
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
