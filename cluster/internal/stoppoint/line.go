package stoppoint

import (
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"raftviz/cluster/program"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// line stops in the step in which the code pane marks it.
type line struct {
	// file has no folder. It is "" until Resolve has chosen the file of the loop.
	file   string
	number int
	// does is what a line of the small node does. It is nil in a user's code.
	does target
	// isRecorded is set for a Site.
	isRecorded bool
}

func (l line) String() string {
	if l.file == "" {
		return fmt.Sprint(l.number)
	}
	return fmt.Sprintf("%s:%d", l.file, l.number)
}

func (l line) hits(s *view.Step, n *view.Node) (hits []Hit) {
	if l.isRecorded {
		return nil
	}
	if l.does == nil {
		return l.hitsInUserCode(s, n)
	}
	for _, h := range l.does.hits(s, n) {
		hits = append(hits, Hit{say.New("%s: %s", l.String(), h.Text), h.waiting})
	}
	return hits
}

func (l line) hitsInUserCode(s *view.Step, n *view.Node) []Hit {
	runsFile := func(rd *view.Ready) bool { return rd != nil && rd.Code != nil && filepath.Base(rd.Code.File) == l.file }
	if rd := takenReady(s, n); runsFile(rd) && rd.Code.Waits == l.number {
		return field(anyReady).hits(s, n)
	}
	if !runsFile(n.Ready) {
		return nil
	}
	calls := n.Ready.Code.Calls
	next := len(calls) - max(len(n.StagesLeft()), 1) // the calls of a program end with its next one
	if next < 0 || calls[next] != l.number {
		return nil
	}
	return []Hit{{say.New("%v runs %s next", n.ID, l.String()), position{n.ID, n.Ready.Number, next}}}
}

// IsAtLine reports whether a point stops a node at a line of code.
func (p *Point) IsAtLine(id view.NodeID, file string, number int) bool {
	l, isLine := p.target.(line)
	isThisLine := isLine && l.file == file && l.number == number
	return isThisLine && (p.node == 0 || p.node == id)
}

// IsAtStage reports whether a point stops a node at a stage.
func (p *Point) IsAtStage(id view.NodeID, s view.Stage) bool {
	l, _ := p.target.(line)
	return (p.target == stage(s) || l.does == stage(s)) && (p.node == 0 || p.node == id)
}

// call is a call of the small node that is no stage. It stops after the step with its event.
type call struct {
	event view.EventKind
	// isRead tells the calls for reads from those for puts.
	isRead bool
}

func (c call) String() string { return c.event.String() }

func (c call) hits(s *view.Step, n *view.Node) []Hit {
	for _, e := range s.Events {
		request := e.Request()
		isRead := request != nil && request.Kind == view.ReadRequest
		if e.Kind == c.event && e.Node == n.ID && isRead == c.isRead && !e.IsTickOf(view.StallTimer) {
			return []Hit{{Text: say.New("%s", e)}}
		}
	}
	return nil
}

// loopFile has the Ready loop of the small node.
const loopFile = "raft.go"

// smallNodeLines returns the lines that a lab's steps stand for. A test of the screen compares them with the code pane.
var smallNodeLines = sync.OnceValue(func() []line {
	inLoop := func(text string, does target) line { return findLine(loopFile, "readyLoop", text, does) }
	inStart := func(text string, s view.Stage) line { return findLine("main.go", "startRaft", text, stage(s)) }
	return []line{
		inLoop("node.Tick(", call{event: view.Ticked}),
		inLoop("node.Ready(", field(anyReady)),
		inLoop("saveSnapshot(", stage(view.SaveSnapshot)),
		inLoop("saveWAL(", stage(view.SaveWAL)),
		inLoop("applySnapshot(", stage(view.ApplySnapshot)),
		inLoop("storage.Append(", stage(view.AppendStorage)),
		inLoop("send(", stage(view.Send)),
		inLoop("publish(", stage(view.Publish)),
		inLoop("answerReads(", call{event: view.Acknowledged, isRead: true}),
		inLoop("triggerSnapshot(", stage(view.TriggerSnapshot)),
		inLoop("node.Advance(", stage(view.Advance)),
		inStart("loadSnapshot(", view.LoadSnapshot),
		inStart("openWAL(", view.OpenWAL),
		inStart("readWAL(", view.ReadWAL),
		inStart("fillStorage(", view.FillStorage),
		inStart("raft.Config{", view.StartNode),
		inStart("loadStore(", view.LoadStore),
		findLine("transport.go", "(receiver) Process", "node.Step(", call{event: view.Delivered}),
		findLine("http.go", "propose", "node.Propose(", call{event: view.Proposed}),
		findLine("http.go", "catchUp", "node.ReadIndex(", call{event: view.Proposed, isRead: true}),
		findLine("http.go", "proposeChange", "node.ProposeConfChange(", call{event: view.ConfigProposed}),
		findLine("members.go", "applyChange", "node.ApplyConfChange(", call{event: view.ConfigChanged}),
	}
})

// findLine returns the first line with a text in a function of the small node.
func findLine(file, function, text string, does target) line {
	source, _ := fs.ReadFile(program.SmallNodeFiles(), file) // the files are embedded
	lines := strings.Split(string(source), "\n")
	head := slices.IndexFunc(lines, func(l string) bool { return strings.HasPrefix(l, "func "+function+"(") })
	below := slices.IndexFunc(lines[head:], func(l string) bool { return strings.Contains(l, text) })
	return line{file: file, number: head + below + 1, does: does}
}
