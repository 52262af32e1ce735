package walkthrough

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/view"
)

// The limits of a lesson.
const (
	maxBytes = 1 << 20
	maxSteps = 200
	// maxErrors is the maximum number of errors that Parse returns.
	maxErrors = 10
)

// Open reads the lesson in the file at path, or from stdin if path is "-".
func Open(path string, stdin io.Reader) (*Lesson, error) {
	name, source, err := script.ReadAs(path, stdin, "a lesson", maxBytes)
	if err != nil {
		return nil, err
	}
	l, err := Parse(name, source)
	if err == nil && runtime.GOOS == "js" { // a reload of the page opens the link to the lesson
		l.droppedKey = keyOfLink(l.ForLink().Source())
	}
	return l, err
}

func keyOfLink(source string) string { return fmt.Sprintf("link:%.8x", sha256.Sum256([]byte(source))) }

// Parse reads a lesson. If the lesson has errors, the returned error has a line FILE:LINE: MESSAGE for each of
// them, but for at most maxErrors.
func Parse(file, source string) (*Lesson, error) { return parse(file, source, "") }

// parse is Parse with the linkKey of the lesson.
func parse(file, source, linkKey string) (*Lesson, error) {
	if len(source) > maxBytes {
		return nil, say.Errorf("%s: is too large; a lesson has at most 1 MiB", file)
	}
	source = strings.ReplaceAll(source, "\r\n", "\n")
	p := &parser{lesson: &Lesson{Name: nameOf(file), File: file, source: source, linkKey: linkKey}}
	p.lesson.publicLines = strings.SplitAfter(source, "\n")
	matter, body, err := split(source)
	if err != nil {
		return nil, &script.Error{Name: file, Line: 1, Err: err}
	}
	p.front(matter)
	p.body(body)
	if len(p.errors) > 0 {
		return nil, errors.Join(p.errors...)
	}
	p.warnOfCommands()
	p.lesson.numbered = numberOptions(p.lesson.Steps)
	p.lesson.shuffle(orderSeed)
	return p.lesson, nil
}

// ParseLinkedAs is Parse for a lesson that has no file, because it comes from a link. Its Key depends on its text.
// orderName is the OrderName of the lesson, "" if the link has none.
func ParseLinkedAs(orderName, source string) (*Lesson, error) {
	l, err := parse("lesson", source, keyOfLink(source))
	if err == nil {
		l.sharedAs = orderName
		l.shuffle(orderSeed)
	}
	return l, err
}

// parser reads one lesson.
type parser struct {
	lesson *Lesson
	errors []error
	doc    document
	// step is the current step, nil before the first one. hasCommands is set after its commands were
	// read.
	step        *Step
	hasCommands bool
	// endedSteps also counts the steps beyond maxSteps, which the lesson does not get.
	endedSteps int
	// comments are the speaker's notes of the current step.
	comments []string
	lines    command.Parser
}

// refuseMistake adds the error of Command.Mistake or Condition.Mistake. The reader of a link cannot correct it, so a link opens.
func (p *parser) refuseMistake(line int, err error) {
	if p.lesson.linkKey == "" {
		p.wrong(line, err)
	}
}

// wrong adds an error in a line of the file. It ignores nil, and all errors after the first maxErrors.
func (p *parser) wrong(line int, err error) {
	if err != nil && len(p.errors) < maxErrors {
		p.errors = append(p.errors, &script.Error{Name: p.lesson.File, Line: line, Err: err})
	}
}

// warn adds a warning about a line of the file.
func (p *parser) warn(line int, why error) {
	p.lesson.Warnings = append(p.lesson.Warnings, &script.Error{Name: p.lesson.File, Line: line, Err: why})
}

// warnOfCommands adds the warnings that a script with the lesson's commands has.
func (p *parser) warnOfCommands() {
	s := script.Script{Name: p.lesson.File, Lines: []script.Line{p.lesson.Cluster}}
	for _, step := range p.lesson.Steps {
		s.Lines = append(s.Lines, step.Lines...)
	}
	p.lesson.Warnings = append(p.lesson.Warnings, s.Warnings()...)
}

// body reads the part after the front matter.
func (p *parser) body(text string) {
	var refused *pastLimit
	if p.doc, refused = readMarkdown(text, withTables); refused != nil {
		p.wrong(refused.line, refused.error)
		return
	}
	for n := p.doc.root.FirstChild(); n != nil; n = n.NextSibling() {
		p.block(n)
	}
	p.endStep()
	if len(p.lesson.Steps) == 0 {
		p.wrong(1, say.Errorf("the lesson has no step; a step begins with ## and its title"))
	}
}

// falseHeading matches a line that looks like the title of a step. Markdown requires an ordinary space there.
var falseHeading = regexp.MustCompile(`^##\p{Zs}`)

// falseHeading names the invisible cause. Inside a step, the paragraph is valid text.
func (p *parser) falseHeading(n ast.Node, line int) {
	why := say.Errorf("a non-breaking or wide space follows ##, so no step begins here; type an ordinary space")
	if p.step == nil {
		p.wrong(line, why)
		p.step = &Step{Title: "?", Line: line}
		return
	}
	p.warn(line, why)
	p.text(n, line)
}

// block reads a block of the body: the title of a step, or a part of the current step.
func (p *parser) block(n ast.Node) {
	line := p.doc.line(n)
	heading, ok := n.(*ast.Heading)
	switch {
	case ok && heading.Level == 2 && underlined(heading):
		p.wrong(line, say.Errorf("a line such as --- makes the text above it a heading; a step begins with ## and its title"))
	case ok && heading.Level == 2:
		p.beginStep(heading, line)
	case n.Kind() == ast.KindParagraph && falseHeading.MatchString(p.doc.lines(n)):
		p.falseHeading(n, line)
	case p.step == nil:
		p.wrong(line, say.Errorf("text before the first step; a step begins with ## and its title"))
		p.step = &Step{Title: "?", Line: line} // so that the error is reported only once
	case n.Kind() == ast.KindHTMLBlock:
		p.notes(n.(*ast.HTMLBlock), line)
	case n.Kind() == ast.KindFencedCodeBlock:
		p.fenced(n.(*ast.FencedCodeBlock), line)
	default:
		p.text(n, line)
	}
}

func (p *parser) beginStep(h *ast.Heading, line int) {
	p.endStep()
	spans, err := p.doc.spans(h, Plain)
	p.wrong(line, err)
	title := strings.TrimSpace(plain(spans))
	if title == "" {
		p.wrong(line, say.Errorf("the step has no title"))
	}
	p.step, p.hasCommands = &Step{Title: title, Line: line}, false
}

// endStep adds the current step to the lesson, if there is one.
func (p *parser) endStep() {
	s := p.step
	if s == nil {
		return
	}
	s.Notes, p.comments = strings.Join(p.comments, "\n"), nil
	if s.Question != nil && s.Question.hasConditions() && len(s.Lines) == 0 {
		p.wrong(s.Question.Line, say.Errorf("the step has a question, but no commands that show the answer"))
	}
	p.wrong(s.Line, s.checkDetail())
	p.endedSteps++
	switch {
	case p.endedSteps <= maxSteps:
		p.lesson.Steps = append(p.lesson.Steps, *s)
	case p.endedSteps == maxSteps+1:
		p.wrong(s.Line, say.Errorf("this is step %d; a lesson has at most %d", p.endedSteps, maxSteps))
	}
}

func (p *parser) text(n ast.Node, line int) {
	blocks, err := p.doc.blocks(n)
	p.wrong(line, err)
	if p.hasCommands {
		p.step.After = append(p.step.After, blocks...)
	} else {
		p.step.Before = append(p.step.Before, blocks...)
	}
}

// notes reads an HTML comment, which has notes for the speaker.
func (p *parser) notes(n *ast.HTMLBlock, line int) {
	source := p.doc.lines(n)
	if n.HasClosure() {
		source += string(n.ClosureLine.Value(p.doc.source))
	}
	text, ok := strings.CutPrefix(strings.TrimSpace(source), "<!--")
	text, closed := strings.CutSuffix(text, "-->")
	if !ok || !closed {
		p.wrong(line, say.Errorf("the lesson has HTML; allowed are only comments, which are the speaker's notes: <!-- ... -->"))
		return
	}
	p.publish(line, len(slices.Collect(strings.Lines(source))), "<!-- -->\n") // without it, the lists above and below would be one
	if text = strings.TrimSpace(text); text != "" {
		p.comments = append(p.comments, text)
	}
}

// These match an option of a question, and a check.
var (
	optionLine = regexp.MustCompile(`(?m)^- .+ :: `)
	checkLine  = regexp.MustCompile(`(?m)^expect `)
)

// warnOfWrongFence warns of a block that is only shown, although it looks like a task, a question or commands.
func (p *parser) warnOfWrongFence(block string, line int) {
	switch _, _, isTask := partsOfTask(strings.Split(block, "\n")); {
	case isTask:
		p.warn(line, say.Errorf(`this block is shown as code, with its solution; a task begins with the word "task"`))
	case optionLine.MatchString(block):
		p.warn(line, say.Errorf(`this block is shown as code, with its answer; a question begins with the word "question"`))
	case checkLine.MatchString(block) && !strings.Contains(block, "student"): // a lesson can quote a goal
		p.warn(line, say.Errorf(`this block is shown as code, and does not run; commands begin with the word "raft"`))
	}
}

// fenced reads a fenced block: commands, a question, a task, or code that is only shown.
func (p *parser) fenced(n *ast.FencedCodeBlock, line int) {
	var words []string
	if n.Info != nil {
		words = strings.Fields(string(n.Info.Segment.Value(p.doc.source)))
	}
	switch {
	case len(words) > 0 && words[0] == "raft":
		p.commands(n, words[1:], line)
	case len(words) > 0 && words[0] == "task":
		p.task(n, words[1:], line)
	case len(words) == 0 || words[0] != "question":
		p.warnOfWrongFence(p.doc.lines(n), line)
		p.text(n, line)
	case p.step.Question != nil:
		p.wrong(line, say.Errorf("the step has a question already; one is allowed"))
	case p.hasCommands:
		p.wrong(line, say.Errorf("the question is below the commands; write it above them, because it is asked before they run"))
	default:
		p.step.Question = p.question(p.doc.lines(n), line+1, words[1:])
	}
}

// commands reads the step's commands. options are the words after "raft" in the line above them.
func (p *parser) commands(n ast.Node, options []string, line int) {
	if p.step.Task != nil {
		p.wrong(line, say.Errorf("the commands are below the task; write them above it, because they are its setup"))
		return
	}
	if p.hasCommands {
		p.wrong(line, say.Errorf("the step has commands already; write these into another step, which begins with ## and its title"))
		return
	}
	p.hasCommands = true
	for _, option := range options {
		p.wrong(line, p.step.set(option))
	}
	var marks []int
	errorsBefore := len(p.errors)
	for i, source := range strings.Split(p.doc.lines(n), "\n") {
		at := line + 1 + i
		if strings.TrimSpace(source) == setupMark {
			marks, p.step.setup = append(marks, at), len(p.step.Lines)
			continue
		}
		c, err := p.lines.Parse(source)
		p.wrong(at, err)
		p.publishCommand(at, source, c.String())
		if c.Spec != nil {
			p.wrong(at, p.refuse(c))
			p.refuseMistake(at, c.Mistake())
			p.step.Lines = append(p.step.Lines, script.Line{Number: at, Command: c})
		}
	}
	allRead := len(p.errors) == errorsBefore // a wrong command is not in Lines
	if n := len(marks); n > 1 || n == 1 && allRead && p.step.setup == 0 {
		p.wrong(marks[n-1], say.Errorf("unexpected ---; a step can have one such line, with commands above it"))
	}
}

// refuse returns an error if a lesson cannot have this command, else nil.
func (p *parser) refuse(c command.Command) error {
	switch {
	case c.Spec.OfSession() && !c.Spec.StartsLab() || c.File() != "":
		return say.Errorf("%s: this command is not allowed in a lesson; allowed are commands that change or show the cluster, but not files, branches or older steps", c.Spec.Name)
	case c.Spec.OnlyPauses:
		return say.Errorf("%s: this command is not allowed in a lesson; the cluster of a lesson runs only while a command runs", c.Spec.Name)
	case c.StartsCluster() && len(p.step.Lines) > 0:
		return say.Errorf("cluster: this command is not the first one of the step; only the first one can start another cluster")
	}
	return nil
}

// Views has the names of the views that a lesson can choose.
var Views = []string{"cluster", "ready", "logs", "space-time", "progress", "kv", "disk", "events", "inside", "ring"}

// set reads one option of the step's commands.
func (s *Step) set(option string) error {
	switch option {
	case "output=hide":
		s.HidesOutput = true
	case "controls=show":
		s.ShowsControls = true
	case "commands=show":
		s.folding = shown
	case "commands=fold":
		s.folding = folded
	default:
		if value, ok := strings.CutPrefix(option, "commands="); ok {
			return say.Errorf("commands=%s is unknown; allowed are commands=show and commands=fold", say.Excerpt(value))
		}
		return s.Looks.set(option)
	}
	return nil
}

// set reads one option, such as "view=logs".
func (l *Look) set(option string) (err error) {
	key, value, _ := strings.Cut(option, "=")
	switch {
	case key == "view":
		if !slices.Contains(Views, value) {
			return say.Errorf("unknown view %q; views are %s", say.Excerpt(value), strings.Join(Views, ", "))
		}
		l.View = value
	case key == "node":
		n, err := strconv.Atoi(strings.TrimPrefix(value, "n"))
		if err != nil || n < 1 || n > view.MaxNodes {
			return say.Errorf("node %q is out of range; nodes are 1-%d", say.Excerpt(value), view.MaxNodes)
		}
		l.Node = n
	case key == "zoom" && value == "":
		l.Zoom = true
	case key == "show":
		l.Detail, err = detailOf(value)
	default:
		return say.Errorf("unexpected %q; allowed after \"raft\" and \"question\" are view=NAME, node=N, show=PART and zoom, after \"question\" also ordered, several, review=LESSON and review-step=N, and after \"raft\" also commands=show|fold, controls=show and output=hide", say.Excerpt(option))
	}
	return err
}
