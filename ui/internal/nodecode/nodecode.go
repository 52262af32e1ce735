// Package nodecode says which lines of program.SmallNode do what a lab's step does. It finds them by their text, so the
// program has no marks for it.
package nodecode

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"sync"

	"raftviz/cluster/program"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// File is the name under which `raftviz loop new --program` writes the program.
const File = "main.go"

// Line is the number of a line of the program, from 1.
type Line int

// Text returns the line, with tabs for its indentation.
func (l Line) Text() string { return lines()[l-1] }

var lines = sync.OnceValue(func() []string {
	return strings.Split(strings.ReplaceAll(program.SmallNode(), "\r\n", "\n"), "\n") // git can check out either
})

// Function is a function or a method of the program.
type Function struct {
	Name string
	// First is the first line of its comment, Head the line with its name, and Last its closing brace.
	First, Head, Last Line
}

var functions = sync.OnceValue(func() (all []Function) {
	text := lines()
	for i, line := range text {
		declaration, isFunction := strings.CutPrefix(line, "func ")
		if !isFunction {
			continue
		}
		if strings.HasPrefix(declaration, "(") {
			_, declaration, _ = strings.Cut(declaration, ") ") // the receiver
		}
		f := Function{Name: declaration[:strings.IndexAny(declaration, "([")], First: Line(i + 1), Head: Line(i + 1), Last: Line(i + 1)}
		for strings.HasPrefix((f.First - 1).Text(), "//") {
			f.First--
		}
		if strings.HasSuffix(line, "{") {
			f.Last += Line(slices.Index(text[i:], "}")) // gofmt indents all other braces
		}
		all = append(all, f)
	}
	return all
})

// Comment returns each paragraph or list item of the function's comment as one text, with its first line.
func (f Function) Comment() iter.Seq2[Line, string] {
	words := func(l Line) string { return strings.TrimSpace(strings.TrimPrefix(l.Text(), "//")) }
	continues := func(l Line) bool { return l < f.Head && words(l) != "" && !strings.HasPrefix(words(l), "- ") }
	return func(yield func(Line, string) bool) {
		for l := f.First; l < f.Head; l++ {
			first, text := l, words(l)
			for ; text != "" && continues(l+1); l++ {
				text += " " + words(l+1)
			}
			if text != "" && !yield(first, text) {
				return
			}
		}
	}
}

// Function returns the function that has the line.
func (l Line) Function() Function {
	return functions()[slices.IndexFunc(functions(), func(f Function) bool { return l <= f.Last })]
}

// Callee returns the function of the program that the line calls. ok is false if it calls raft or another library, and only
// checks the result.
func (l Line) Callee() (f Function, ok bool) {
	if strings.Contains(l.Text(), "node.") {
		return f, false
	}
	for _, f := range functions() {
		before, _, calls := strings.Cut(l.Text(), f.Name+"(")
		checksError := f.Name == "must" || f.Name == "get"
		if calls && !checksError && strings.ContainsAny(before[len(before)-1:], "\t (") {
			return f, true
		}
	}
	return f, false
}

// Method returns the name of the first method that the line calls, such as "Save". It is "" for none.
func (l Line) Method() string {
	_, call, _ := strings.Cut(l.Text(), ".")
	name, _, _ := strings.Cut(call, "(")
	return name
}

// Sites are the lines that a lab's steps stand for.
type Sites struct {
	// Loop and LoopEnd are the first and the last line of the Ready loop.
	Loop, LoopEnd Line
	// Tick calls Tick, and Take receives a Ready.
	Tick, Take Line
	// Stages has the call of each stage of the loop, and of the start. StartNode has that of RestartNode.
	Stages [view.LoadStore + 1]Line
	// Sync follows the call of SaveWAL, and AnswerReads that of Publish. SetHardState comes before that of AppendStorage.
	Sync, AnswerReads, SetHardState Line
	// Config comes before both ways to start raft. Bootstrap is the way of a new cluster.
	Config, Bootstrap Line
	// Start calls the function start. The others are calls into raft outside the loop.
	Start, Step, Propose, ReadIndex, ProposeAddition, ProposeRemoval, ApplyConfChange, ReportSnapshot Line
	// Wait blocks a put or a read until the loop finishes it.
	Wait Line
	// AnswerAtOnce and AnswerAfterCommit answer a put. AnswerValue and AnswerNotFound answer a get or a read.
	AnswerAtOnce, AnswerAfterCommit, AnswerValue, AnswerNotFound Line
}

// Find returns the sites. Callers must not change them.
var Find = sync.OnceValue(func() *Sites {
	inLoop := func(text string) Line { return find("readyLoop", text)[0] }
	inStart := func(text string) Line { return find("start", text)[0] }
	changes := find("serve", "node.ProposeConfChange(")
	return &Sites{
		Loop: inLoop("for "), LoopEnd: inLoop("for ").Function().Last - 1,
		Tick: inLoop("node.Tick("), Take: inLoop("node.Ready("),
		Stages: [...]Line{
			view.SaveSnapshot:    inLoop("saveSnapshot("),
			view.SaveWAL:         inLoop("wal.Save("),
			view.ApplySnapshot:   inLoop("applySnapshot("),
			view.AppendStorage:   inLoop("storage.Append("),
			view.Send:            inLoop("transport.Send("),
			view.Publish:         inLoop("apply("),
			view.TriggerSnapshot: inLoop("maybeSnapshot("),
			view.Advance:         inLoop("node.Advance("),
			view.LoadSnapshot:    inStart("LoadNewestAvailable("),
			view.OpenWAL:         inStart("wal.Open("),
			view.ReadWAL:         inStart("wal.ReadAll("),
			view.FillStorage:     inStart("storage.Append("),
			view.StartNode:       inStart("raft.RestartNode("),
			view.LoadStore:       inStart("loadStore("),
		},
		Sync: inLoop("syncCommit("), AnswerReads: inLoop("answerReads("), SetHardState: inLoop("setHardState("),
		Config: inStart("raft.Config{"), Bootstrap: inStart("raft.StartNode("),
		Start: find("main", "start(")[0],
		Step:  find("Process", "node.Step(")[0], Propose: find("servePut", "node.Propose(")[0],
		ProposeAddition: changes[0], ProposeRemoval: changes[len(changes)-1],
		ApplyConfChange: find("changeMembers", "node.ApplyConfChange(")[0],
		ReportSnapshot:  find("ReportSnapshot", "node.ReportSnapshot(")[0],

		ReadIndex:         find("serveGet", "node.ReadIndex(")[0],
		Wait:              find("await", ".done:")[0],
		AnswerAtOnce:      find("servePut", "propose(0)")[0],
		AnswerAfterCommit: find("servePut", "answer(w, await(")[0],
		AnswerValue:       find("serveGet", "Fprint(")[0],
		AnswerNotFound:    find("serveGet", "StatusNotFound")[0],
	}
})

// find returns the lines of a function that have a text. The program is embedded, so a test finds each panic.
func find(function, text string) (found []Line) {
	for _, f := range functions() {
		for l := f.Head; l <= f.Last && f.Name == function; l++ {
			if strings.Contains(l.Text(), text) {
				found = append(found, l)
			}
		}
	}
	if found == nil {
		panic(fmt.Sprintf("the function %s of the small node has no %q", function, text))
	}
	return found
}

// Of returns the first and the last line of a stage of the loop.
func (s *Sites) Of(stage view.Stage) (first, last Line) {
	switch call := s.Stages[stage]; stage {
	case view.SaveWAL:
		return call, s.Sync
	case view.Publish:
		return call, s.AnswerReads
	case view.AppendStorage:
		return s.SetHardState, call
	default:
		return call, call
	}
}

// IsInLoop reports whether a line belongs to the Ready loop.
func (s *Sites) IsInLoop(l Line) bool { return s.Loop <= l && l <= s.LoopEnd }

// StageOf returns the stage of the loop that has a line, NoStage for none.
func (s *Sites) StageOf(l Line) view.Stage {
	for _, stage := range view.Stages() {
		if first, last := s.Of(stage); first <= l && l <= last {
			return stage
		}
	}
	return view.NoStage
}

// CallOf returns the name of the function that a stage of the loop calls, such as "wal.Save".
func CallOf(stage view.Stage) string {
	call := strings.TrimPrefix(strings.TrimSpace(Find().Stages[stage].Text()), "must(")
	name, _, _ := strings.Cut(call, "(")
	return name
}

// Fault is how a node that breaks a rule differs from a line of the program.
type Fault struct {
	Line Line
	// IsMissing is set if the node does not make the call at all.
	IsMissing bool
}

// FaultsOf returns where a rule changes the program. It returns none for a rule that only changes the order of the stages or
// drops one, and for a rule of the algorithm, which is inside raft.
func (s *Sites) FaultsOf(r rule.Rule) []Fault {
	switch r {
	case rule.SnapshotRecordBeforeFile:
		return []Fault{{Line: s.Stages[view.SaveSnapshot]}}
	case rule.ForgetHardState:
		return []Fault{{Line: s.Stages[view.SaveWAL]}}
	case rule.NoFsync:
		return []Fault{{Line: s.Stages[view.SaveWAL]}, {Line: s.Sync, IsMissing: true}}
	case rule.SkipSnapshotConfState:
		return []Fault{{Line: s.Stages[view.Send]}}
	case rule.ApplyBeforeCommit, rule.ApplyUncommittedEntries, rule.ReorderApply:
		return []Fault{{Line: s.Stages[view.Publish]}}
	case rule.DropConfChangeApply:
		return []Fault{{Line: s.ApplyConfChange, IsMissing: true}}
	case rule.NoReportSnapshot:
		return []Fault{{Line: s.ReportSnapshot, IsMissing: true}}
	case rule.ForgetVoteOnRestart:
		return []Fault{{Line: s.Stages[view.FillStorage]}}
	case rule.LoadNewestSnapshot, rule.LoadSnapshotLate, rule.WaitForNil:
		return []Fault{{Line: s.Stages[view.LoadStore]}}
	}
	return nil
}
