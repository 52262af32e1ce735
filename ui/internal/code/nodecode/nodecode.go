// Package nodecode says which lines of the small node do what a lab's step does. It finds them by their text, so the
// program has no marks for it.
package nodecode

import (
	"fmt"
	"io/fs"
	"iter"
	"slices"
	"strings"
	"sync"

	"raftviz/cluster/program"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// File is the file with the Ready loop, as `raftviz loop new --program` names it.
const File = "raft.go"

// Line identifies a line of the program. The lines are numbered from 1 through all files. File comes first, so its lines have
// their own numbers.
type Line int

// sourceLine is the text and the place of a Line.
type sourceLine struct {
	text, file string
	number     int
}

// Text returns the line, with tabs for its indentation.
func (l Line) Text() string { return lines()[l-1].text }

// File returns the name of the line's file.
func (l Line) File() string { return lines()[l-1].file }

// Number returns the number of the line in its file, from 1.
func (l Line) Number() int { return lines()[l-1].number }

// At returns the line with a number in a file, 0 if the program has none.
func At(file string, number int) Line {
	return Line(1 + slices.IndexFunc(lines(), func(l sourceLine) bool { return l.number == number && l.file == file }))
}

var lines = sync.OnceValue(func() (all []sourceLine) {
	files := program.SmallNodeFiles()
	names, _ := fs.Glob(files, "*.go") // the files are embedded, so neither call fails
	others := slices.DeleteFunc(names, func(name string) bool { return name == File })
	for _, name := range append([]string{File}, others...) {
		source, _ := fs.ReadFile(files, name)
		for i, text := range strings.Split(string(source), "\n") {
			all = append(all, sourceLine{strings.TrimSuffix(text, "\r"), name, i + 1}) // git can check out either line end
		}
	}
	return all
})

// Function is a function or a method of the program.
type Function struct {
	Name string
	// First is the first line of its comment, Head the line with its name, and Last its closing brace.
	First, Head, Last Line
}

var functions = sync.OnceValue(func() (all []Function) {
	for i, line := range lines() {
		declaration, isFunction := strings.CutPrefix(line.text, "func ")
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
		for f.Last.Text() != "}" { // gofmt indents all other braces, and the program has no function in one line
			f.Last++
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
		checksError := f.Name == "must"
		if calls && !checksError && strings.ContainsAny(before[len(before)-1:], "\t (") {
			return f, true
		}
	}
	return f, false
}

// Method returns the name of the first method that the line calls, such as "Append". It is "" for none.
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
	// AnswerReads follows the call of Publish.
	AnswerReads Line
	// Config comes before both ways to start raft. Bootstrap is the way of a new cluster.
	Config, Bootstrap Line
	// Start calls the function startRaft. The others are calls into raft outside the loop.
	Start, Step, Propose, ReadIndex, ProposeChange, ApplyConfChange, ReportSnapshot Line
	// Wait blocks a put or a read until the loop finishes it.
	Wait Line
	// AnswerAtOnce and AnswerAfterCommit answer a put. AnswerValue and AnswerNotFound answer a get or a read.
	AnswerAtOnce, AnswerAfterCommit, AnswerValue, AnswerNotFound Line
}

// Find returns the sites. Callers must not change them.
var Find = sync.OnceValue(func() *Sites {
	inLoop := func(text string) Line { return find("readyLoop", text) }
	inStart := func(text string) Line { return find("startRaft", text) }
	return &Sites{
		Loop: inLoop("for "), LoopEnd: inLoop("for ").Function().Last - 1,
		Tick: inLoop("node.Tick("), Take: inLoop("node.Ready("),
		Stages: [...]Line{
			view.SaveSnapshot:    inLoop("saveSnapshot("),
			view.SaveWAL:         inLoop("saveWAL("),
			view.ApplySnapshot:   inLoop("applySnapshot("),
			view.AppendStorage:   inLoop("storage.Append("),
			view.Send:            inLoop("send("),
			view.Publish:         inLoop("publish("),
			view.TriggerSnapshot: inLoop("triggerSnapshot("),
			view.Advance:         inLoop("node.Advance("),
			view.LoadSnapshot:    inStart("loadSnapshot("),
			view.OpenWAL:         inStart("openWAL("),
			view.ReadWAL:         inStart("readWAL("),
			view.FillStorage:     inStart("fillStorage("),
			view.StartNode:       inStart("raft.RestartNode("),
			view.LoadStore:       inStart("loadStore("),
		},
		AnswerReads: inLoop("answerReads("),
		Config:      inStart("raft.Config{"), Bootstrap: inStart("raft.StartNode("),

		Start:           find("main", "startRaft("),
		Step:            find("Process", "node.Step("),
		Propose:         find("propose", "node.Propose("),
		ReadIndex:       find("catchUp", "node.ReadIndex("),
		ProposeChange:   find("proposeChange", "node.ProposeConfChange("),
		ApplyConfChange: find("applyChange", "node.ApplyConfChange("),
		ReportSnapshot:  find("ReportSnapshot", "node.ReportSnapshot("),

		Wait:              find("await", ".done:"),
		AnswerAtOnce:      find("serveCommand", "propose(ctx"),
		AnswerAfterCommit: find("serveCommand", "answer(w, outcome"),
		AnswerValue:       find("serveGet", "Fprint("),
		AnswerNotFound:    find("serveGet", "StatusNotFound"),
	}
})

// find returns the first line of a function that has a text. The program is embedded, so a test finds each panic.
func find(function, text string) Line {
	for _, f := range functions() {
		for l := f.Head; l <= f.Last && f.Name == function; l++ {
			if strings.Contains(l.Text(), text) {
				return l
			}
		}
	}
	panic(fmt.Sprintf("the function %s of the small node has no %q", function, text))
}

// Of returns the first and the last line of a stage of the loop.
func (s *Sites) Of(stage view.Stage) (first, last Line) {
	if stage == view.Publish {
		return s.Stages[stage], s.AnswerReads
	}
	return s.Stages[stage], s.Stages[stage]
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

// CallOf returns the name of the function that a stage of the loop calls, such as "storage.Append".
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
	case rule.ForgetHardState, rule.NoFsync:
		return []Fault{{Line: s.Stages[view.SaveWAL]}}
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
