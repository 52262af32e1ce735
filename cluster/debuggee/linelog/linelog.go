// Package linelog keeps the lines that the processes of a user's program have run, with their values.
//
// These are no events, and no step has them. So no replay compares them, and no session, link, stream or JSON gets them.
package linelog

import (
	"iter"
	"slices"
	"sort"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/tidwall/btree"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/view"
)

// Log has what the processes of one node have recorded in the kept steps. It is immutable.
type Log struct {
	// Lines are in the order in which they ran.
	Lines []*Line
	// Functions has the head of each function of the program that has a name.
	Functions []*Site
	// memories has one for each step that has changed it.
	memories []memoryAt
}

type memoryAt struct {
	step int
	*Memory
}

// Site is a line of the program's module.
type Site struct {
	view.Source
	// Function is like "main", "kvstore.Propose", or "kvstore.Propose.func" for a literal.
	Function string
	// IsEntry is set for the head of a function.
	IsEntry bool
	// Channels has the sends and receives of the line, such as "proposeC<-" and "<-stopc".
	Channels []string
	code     *wire.Site
}

// Line is one run of a line. Its values are those from just before it.
type Line struct {
	*Site
	Step int
	// Goroutine counts those of a process from 1. Call is the same for all lines of one call, and differs from that of each
	// other call on the node. Depth counts the calls of the module around it.
	Goroutine, Call, Depth int
	// LeftOut counts the lines that have run since the last recorded one.
	LeftOut int
	// Nth counts the runs of this line in its process. IsFatal is set if a planned crash has ended the process before it.
	Nth     int32
	IsFatal bool

	// number grows with each line of a node.
	number int
	*state
	// news has what has changed on the way to the line, and changes what has changed while it ran.
	news, changes *[]Variable
	// sent is nil unless the line sends. A select shares it with its chosen case. A later step can fill it.
	sent *atomic.Pointer[Send]
}

// state has the variables at a line. Many lines have the same, and share it.
type state struct {
	// values are as in wire.Run.
	values  []string
	lasting []*lasting
}

// listOf returns nil for nil. A pointer takes less memory than an empty list.
func listOf(p *[]Variable) []Variable {
	if p == nil {
		return nil
	}
	return *p
}

// Send is a send on a channel.
type Send struct {
	// Channel is as the source has it. Value is "" if it is unknown.
	Channel, Value string
	// Receiver is the line at which the value has arrived, nil if none was seen.
	Receiver *Line
}

// Memory is the state of a process after a step.
type Memory struct {
	// Goroutines are those that are in the program's module.
	Goroutines []*Goroutine
	// CallsLeftOut counts the calls that they lack, because one command has made too many.
	CallsLeftOut int
	// Maps has the lasting maps whose keys are strings, the largest one first.
	Maps []*Map

	// requests are those without an answer, the oldest one first.
	requests []*request
	// firstStep is the one in which the process has started.
	firstStep int
	lasting   []*lasting
	// held has the variables of the Ready loop while it waits between two statements, else nil.
	held *Line
}

// Goroutine says where a goroutine waits.
type Goroutine struct {
	Number int
	// Stack begins with the outermost call. IsHeld is set if raftviz holds the goroutine before the last one.
	Stack  []*Site
	IsHeld bool
}

// Map is a map whose keys are strings.
type Map struct {
	Name string
	Len  int
	// IsOld is set if it was not safe to read the map. It then has its last known content, which must not be shown.
	IsOld bool
	// items is a *btree.Map. See kv.tree for why the type is hidden.
	items any
}

func itemsOf(m *Map) *btree.Map[string, string] { return m.items.(*btree.Map[string, string]) }

// Listed returns the number of items. It is below Len for a large map.
func (m *Map) Listed() int { return itemsOf(m).Len() }

// Items returns the keys in order, with the texts of their values. A key has quotes only if it needs them.
func (m *Map) Items() iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		itemsOf(m).Scan(func(key, value string) bool {
			if quoted := strconv.Quote(key); key == "" || len(quoted) != len(key)+2 || strings.Contains(key, " ") {
				key = quoted
			}
			return yield(cut(key), value)
		})
	}
}

// In returns the lines of a step.
func (g *Log) In(step int) []*Line {
	first := func(step int) int {
		return sort.Search(len(g.Lines), func(i int) bool { return g.Lines[i].Step >= step })
	}
	return slices.Clip(g.Lines[first(step):first(step+1)])
}

func indexOf(lines []*Line, number int) int {
	if i, found := slices.BinarySearchFunc(lines, number, func(l *Line, number int) int { return l.number - number }); found {
		return i
	}
	return -1
}

// After returns the state of the process after a step, nil if the node has none.
func (g *Log) After(step int) *Memory {
	i := sort.Search(len(g.memories), func(i int) bool { return g.memories[i].step > step })
	if i == 0 {
		return nil
	}
	return g.memories[i-1].Memory
}

// Send returns what a line sends, nil for nothing. A select sends only once its receiver is known.
func (g *Log) Send(l *Line) *Send {
	if l.sent == nil {
		return nil
	}
	if received := l.sent.Load(); received != nil {
		return received
	}
	if l.code.Chosen != nil {
		return l.unreceived(*l.code.Chosen)
	}
	if l.code.IsSelect {
		return nil
	}
	return l.unreceived(l.code.Channels[slices.IndexFunc(l.code.Channels, isSend)])
}

func isSend(c wire.Channel) bool { return c.IsSend }

func (l *Line) unreceived(c wire.Channel) *Send {
	if c.Value == "nil" {
		return &Send{Channel: c.Text, Value: c.Value}
	}
	return &Send{Channel: c.Text, Value: l.valueOf(c.Value)}
}
