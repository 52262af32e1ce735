package walkthrough

import (
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/script"
	"raftviz/cluster/view"
)

// Lesson is a parsed lesson.
type Lesson struct {
	// Name is the file's name without folder, number and extension: "election".
	Name string
	// File is the file's path, as errors show it.
	File  string
	Title string
	// Language is "en" or "zh".
	Language string
	// Minutes is the approximate time that a reader needs.
	Minutes int
	// Needs has the names of the lessons that the reader should know.
	Needs []string
	// Cluster is the command that starts the cluster.
	Cluster script.Line
	// Steps has at least one step, except in a lesson of OwnIndex.
	Steps []Step
	// Warnings are about parts of the file that are valid, but may not do what the author wants.
	Warnings []error
	// own is set for a lesson of the program's own course.
	own bool
	// source is the text that was parsed. linkKey is the Key of a lesson that comes from a link, else "".
	source, linkKey string
	// droppedKey is the Key of a file that was dropped on the page, else "".
	droppedKey string
	// sharedAs is the Name that a lesson from a link had as a file, "" if it is unknown.
	sharedAs string
	// numbered gives Reached.Answers its meaning.
	numbered numberedOptions
	// retired is the lesson's entry in retiredNumbers.
	retired []int
	// Withholds is set if the author keeps the solutions of the tasks from each Audience.
	Withholds bool
	// LacksSolutions is set for a lesson from a link that was made without them.
	LacksSolutions bool
	// publicLines has an element for each line of source: the text that replaces it once notes and hidden comments are removed.
	publicLines []string
	// Audience and whole are set in a result of For.
	Audience Audience
	whole    *Lesson
}

// Source returns the lesson's Markdown. After For has removed solutions, only ParseLinkedAs can parse it.
func (l *Lesson) Source() string { return l.source }

// IsLinked reports whether the lesson comes from a link.
func (l *Lesson) IsLinked() bool { return l.linkKey != "" }

// Step is one step of a lesson.
type Step struct {
	Title string
	// Line is the line of the title in the file.
	Line int
	// Before is the text above the commands, and After the text below them.
	Before, After []Block
	// Notes are for the speaker.
	Notes string
	// Question is asked before the commands run, nil for none.
	Question *Question
	// Task is nil for none. A step has no task if it has a question.
	Task *Task
	// Lines are the commands, including checks such as expect.
	Lines []script.Line
	Looks Look
	// HidesOutput is set if the screen leaves out what the commands print.
	HidesOutput bool
	// ShowsControls is set if the step is about the header, the tabs or the timeline, so that its slide has them.
	ShowsControls bool
	// ClosedBy is the step, from 1, of the task whose withheld solution this step needs. It is 0 for an open step.
	ClosedBy int
	// Unsolved is the step, from 1, of the task whose withheld solution the cluster of this step lacks, 0 for none. A closed
	// step has it, and so does a text that stays open among the closed steps.
	Unsolved int
	// setup is the number of Lines above setupMark.
	setup   int
	folding folding
}

// HasResult reports whether the step has a second state: after its commands have run, or with the answer to its question.
func (s *Step) HasResult() bool {
	setup, rest := s.Begins()
	tellsOfSetup := len(setup) > 0 && len(s.After) > 0
	return len(rest) > 0 || tellsOfSetup || s.Question != nil || s.Task != nil
}

// StartsCluster reports whether the step begins with a new cluster.
func (s *Step) StartsCluster() bool { return len(s.Lines) > 0 && s.Lines[0].Command.StartsCluster() }

// setupMark is the line that ends the commands which set up the situation of a step.
const setupMark = "---"

// Begins returns the commands that the screen runs before it shows the step, so that readers see the situation that the
// text describes. These are the commands above a line "---" or above a task, or else "cluster" and "given" at the beginning.
// Rest has the others.
func (s *Step) Begins() (setup, rest []script.Line) {
	if s.setup > 0 || s.Task != nil {
		return s.Lines[:s.setup], s.Lines[s.setup:]
	}
	for _, l := range s.Lines {
		if !l.Command.StartsCluster() && !l.Command.Spec.Does(command.GivesState) {
			break
		}
		setup = append(setup, l)
	}
	return setup, s.Lines[len(setup):]
}

// Look says what the screen shows during a step.
type Look struct {
	// View is the name of a view, "" for the current one.
	View string
	// Node is the node whose details are shown, 0 for the one that the text is about, or that acted last.
	Node int
	// Zoom makes the view's main pane fill the screen.
	Zoom bool
	// Detail says which parts of the cluster the views "cluster" and "logs" show.
	Detail Detail
}

// Block is a block of text, such as a paragraph.
type Block struct {
	Kind BlockKind
	// Marker stands before an Item: "•", or its number. It is "" for the further paragraphs of
	// the item.
	Marker string
	// Spans is the text. Only the text of Code can have several lines. For a Table it has the text of all cells.
	Spans []Span
	// Rows are the rows of a Table, which all have the same number of cells. The first one has the headings.
	Rows [][]Cell
}

// BlockKind is the kind of a block.
type BlockKind uint8

// The kinds of blocks.
const (
	Paragraph BlockKind = iota
	Item
	Quote
	Code
	Table
)

// Span is a piece of text in one style.
type Span struct {
	Text  string
	Style Style
	// Mark is the item on the screen that the text names, zero for none.
	Mark Mark
	// Other replaces Text on some screens.
	Other Wording
	// IsAside is set for a text that a slide leaves out.
	IsAside bool
}

// Style is the style of a span.
type Style uint8

// The styles. Term is a term of raft, which is written *like this*. The screen explains it where it
// first occurs.
const (
	Plain Style = iota
	Strong
	Term
	Literal
)

// String returns the text without styles.
func (b Block) String() string {
	var text strings.Builder
	for _, s := range b.Spans {
		text.WriteString(s.Text)
	}
	return text.String()
}

// Violates reports whether the lesson expects a violation of the property.
func (l *Lesson) Violates(p view.Property) bool {
	return l.script(make([]int, len(l.Steps)), nil).Expects(p)
}

// Acts returns the commands of the step without its checks, such as expect. A check would tell readers the
// answer to the question before the commands run.
func (s *Step) Acts() []string { return acts(s.Lines) }

// ActsAfterSetup returns those of Acts that are not above a line "---". The step's question is about them.
func (s *Step) ActsAfterSetup() []string { return acts(s.Lines[s.setup:]) }

func acts(all []script.Line) (lines []string) {
	for _, l := range all {
		if spec := l.Command.Spec; spec.Run != nil || !spec.Checks {
			lines = append(lines, l.Command.String())
		}
	}
	return lines
}

// Questions returns the number of questions in the lesson.
func (l *Lesson) Questions() int {
	n := 0
	for _, s := range l.Whole().Steps {
		if s.Question != nil {
			n++
		}
	}
	return n
}

// Terms has the terms of raft that occur in a step, and in no step before it. The screen shows the terms in
// Before until the commands of the step run, and the terms in After only afterwards.
type Terms struct{ Before, After []string }

// FirstTerms returns the Terms of each step.
func (l *Lesson) FirstTerms() []Terms {
	seen := map[string]bool{}
	first := func(blocks []Block) (names []string) {
		for _, b := range blocks {
			for _, s := range b.Spans {
				if s.Style == Term && !seen[s.Text] {
					seen[s.Text] = true
					names = append(names, s.Text)
				}
			}
		}
		return names
	}
	all := make([]Terms, len(l.Steps))
	for i, s := range l.Steps {
		all[i].Before = first(s.Before)
		if s.Task != nil {
			all[i].Before = append(all[i].Before, first([]Block{{Spans: s.Task.Text}})...)
		}
		if q := s.Question; q != nil {
			all[i].Before = append(all[i].Before, first([]Block{{Spans: q.Text}})...)
			for _, o := range q.Options {
				all[i].Before = append(all[i].Before, first([]Block{{Spans: o.Text}})...)
			}
			all[i].After = first(q.Explanation)
		}
		all[i].After = append(all[i].After, first(s.After)...)
	}
	return all
}
