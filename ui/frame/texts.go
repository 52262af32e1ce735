package frame

import (
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
)

// Texts is a cache for the texts of events and entries, because most frames show the same rows as
// the frame before. Each language needs its own Texts.
type Texts map[textKey]string

// textKey identifies a text. For an event, it has the step and the event's number in the step. For
// an entry, it has the address of the entry's data. A cell has its step, its column from 1, and its width.
type textKey struct {
	step   *view.Step
	n      int
	data   *byte
	column int
	// isPlain is the result of HasPlainNames, for a cell.
	isPlain bool
}

// maxTexts is more than the number of events and entries on one screen.
const maxTexts = 4096

// EventText returns the text of event number i of a step, in the notation of the screen.
func (f *Frame) EventText(s *view.Step, i int) string {
	return f.Texts.get(textKey{step: s, n: i}, func() string {
		return notation.Writer{Say: f.Say, Data: f.EntryText, Width: grid.Width, Clip: grid.Clip}.Event(&s.Events[i])
	})
}

// EntryText returns the content of an entry, like "put x=1".
func (f *Frame) EntryText(e *raftpb.Entry) string {
	text := func() string { return f.Say(view.SayData(e)) }
	if len(e.Data) == 0 {
		return text()
	}
	return f.Texts.get(textKey{data: &e.Data[0]}, text)
}

// CellText returns the text of a step's cell in the table of Readies. It calls format only if the cache lacks the text.
func (f *Frame) CellText(s *view.Step, column, width int, format func() string) string {
	return f.Texts.get(textKey{step: s, n: width, column: column + 1, isPlain: f.HasPlainNames()}, format)
}

// HasPlainNames reports whether the messages of a Ready have plain words in place of raft's names. A lesson that shows a Ready has
// introduced those names.
func (f *Frame) HasPlainNames() bool { return f.Level == ringlayout.WithoutNumbers && f.Lesson == nil }

// RunText returns the longest text for a run of empty entries that fits in room columns.
func (f *Frame) RunText(run view.Span, room int) string {
	return grid.Fit(room, f.Say(view.EmptyEntries(run.Len())), f.F("%d no-ops", run.Len()), "×"+strconv.Itoa(run.Len()))
}

// get returns the text for a key. It calls text only if the cache does not have the key.
func (t Texts) get(key textKey, text func() string) string {
	if t == nil {
		return text()
	}
	if known, ok := t[key]; ok {
		return known
	}
	if len(t) >= maxTexts {
		clear(t)
	}
	t[key] = text()
	return t[key]
}
