package linelog

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"sort"
	"strings"
	"sync"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/view"
)

// Recorder makes the logs of a cluster from the notes of its processes. All its methods do nothing if it is nil.
type Recorder struct {
	table *Table
	nodes map[view.NodeID]*node
	// proposals has the words for the data of each known proposal, by its key in wire.DataForm.
	proposals map[string]string

	mu   sync.Mutex
	logs map[view.NodeID]*Log
}

// node is the state of the recording of one node.
type node struct {
	log Log
	// pending has what has happened in the present step. It is read at its end, when the step's proposals are known.
	pending []func(step int)
	// runs counts the runs of all processes of the node.
	runs    int
	process *process
}

// NewRecorder returns nil if the table is nil.
func NewRecorder(t *Table) *Recorder {
	if t == nil {
		return nil
	}
	return &Recorder{table: t, nodes: map[view.NodeID]*node{}, proposals: map[string]string{}, logs: map[view.NodeID]*Log{}}
}

// Log returns the log of a node up to the last step, nil if r is nil. It is safe to call at any time.
func (r *Recorder) Log(id view.NodeID) *Log {
	if r == nil {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if g := r.logs[id]; g != nil {
		return g
	}
	return &Log{Functions: r.table.functions}
}

func (r *Recorder) later(id view.NodeID, do func(n *node, step int)) {
	if r == nil {
		return
	}
	if r.nodes[id] == nil {
		r.nodes[id] = &node{log: Log{Functions: r.table.functions}}
	}
	n := r.nodes[id]
	n.pending = append(n.pending, func(step int) { do(n, step) })
}

// Start says that a node has a new process.
func (r *Recorder) Start(id view.NodeID) {
	r.later(id, func(n *node, step int) {
		n.process = &process{Recorder: r, node: n, firstStep: step, base: n.runs, calls: map[int]*Line{}, states: map[*Site]*state{}}
	})
}

// Stop says that the process of a node has ended.
func (r *Recorder) Stop(id view.NodeID) { r.later(id, func(n *node, _ int) { n.process = nil }) }

// Add adds a note to the present step. If isHidden is set, only the values count, because the user has not caused the lines.
func (r *Recorder) Add(id view.NodeID, l *wire.Lines, isHidden bool) {
	r.later(id, func(n *node, step int) {
		for _, run := range l.Runs {
			run.IsListed = run.IsListed && !isHidden
			n.process.addRun(run, step)
		}
		if l.Rest != nil {
			n.process.addRest(l.Rest, step)
		}
	})
}

// Explain gives the words for the data of a proposal, such as "put x=1".
func (r *Recorder) Explain(data []byte, words string) {
	if r != nil {
		r.proposals[fmt.Sprintf("%x:%d", crc32.ChecksumIEEE(data), len(data))] = words
	}
}

// EndStep publishes what was added since its last call. It forgets the steps before the oldest one.
func (r *Recorder) EndStep(step, oldest int) {
	if r == nil {
		return
	}
	for id, n := range r.nodes {
		if len(n.pending) == 0 {
			continue
		}
		for _, do := range n.pending {
			do(step)
		}
		n.pending = nil
		var m *Memory
		if n.process != nil {
			m = new(n.process.memory)
			m.firstStep = n.process.firstStep
		}
		n.log.memories = append(n.log.memories, memoryAt{step, m})
		n.log.forget(oldest)
		r.mu.Lock()
		r.logs[id] = new(n.log)
		r.mu.Unlock()
	}
}

// forget drops what is before a step. The memory before it stays, because the step can have the same one.
func (g *Log) forget(step int) {
	if len(g.Lines) > 0 && g.Lines[0].Step < step {
		g.Lines = slices.Clone(g.Lines[sort.Search(len(g.Lines), func(i int) bool { return g.Lines[i].Step >= step }):])
	}
	if len(g.memories) > 1 && g.memories[1].step < step {
		g.memories = slices.Clone(g.memories[sort.Search(len(g.memories), func(i int) bool { return g.memories[i].step >= step })-1:])
	}
}

// dataInText matches wire.DataForm.
var dataInText = regexp.MustCompile("\x04([^\x05]*)\x05([^\x06]*)\x06")

// maxRecordedBytes limits the text of a value.
const maxRecordedBytes = 4000

// decode replaces the data in a text, and cuts it.
func (r *Recorder) decode(text string) string {
	if strings.Contains(text, "\x04") {
		text = dataInText.ReplaceAllStringFunc(text, func(data string) string {
			key, plain, _ := strings.Cut(data[1:len(data)-1], "\x05")
			switch words, isKnown := r.proposals[key]; {
			case !isKnown:
				return plain
			case strings.HasPrefix(plain, `"`):
				return "(" + words + ")" + wire.BytesBegin + plain + wire.BytesEnd
			default:
				return "(" + words + ")"
			}
		})
	}
	if len(text) <= maxRecordedBytes {
		return text
	}
	return strings.ToValidUTF8(text[:maxRecordedBytes], "") + wire.BytesEnd + "…"
}
