package pictures

import (
	"bytes"
	_ "embed"
	"html/template"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonview"
	"raftviz/walkthrough"
)

//go:embed handout.html
var handoutPage string

// handoutTemplate escapes all texts. Its functions make the kinds of blocks and spans readable there.
var handoutTemplate = template.Must(template.New("handout").Funcs(template.FuncMap{
	"strong": func(s walkthrough.Span) bool { return s.Style == walkthrough.Strong },
	"term":   func(s walkthrough.Span) bool { return s.Style == walkthrough.Term },
	"code":   func(s walkthrough.Span) bool { return s.Style == walkthrough.Literal },
	"isItem": func(b walkthrough.Block) bool { return b.Kind == walkthrough.Item },
	"isCode": func(b walkthrough.Block) bool { return b.Kind == walkthrough.Code },
	"number": func(index int) int { return index + 1 },
	"quoted": func(b walkthrough.Block) bool { return b.Kind == walkthrough.Quote },
}).Parse(handoutPage))

// otherDocuments are the extensions of files that somebody could expect as a handout, but that raftviz does not write.
var otherDocuments = []string{".pdf", ".htm", ".html", ".md", ".txt", ".doc", ".docx", ".odt", ".rtf", ".tex", ".epub", ".ppt", ".pptx", ".svg", ".png", ".zip"}

// namesDocument reports whether the path for a handout is meant as a file of another kind than .html, and not as a folder.
// A folder that exists can have any name.
func namesDocument(path string) bool {
	ext := filepath.Ext(path)
	if ext == ".html" || !slices.Contains(otherDocuments, strings.ToLower(ext)) {
		return false
	}
	info, err := os.Stat(path)
	return err != nil || !info.IsDir()
}

// titleLabel matches the beginning of a title by which other steps refer to it: "(c)", or "Case 2".
var titleLabel = regexp.MustCompile(`^([(（]\w+[)）]|\pL+ \d+\b)`)

// handoutStep is a step in a handout. Empty fields are left out.
type handoutStep struct {
	// Title is the title of the step. A question of a worksheet has only its label, because the rest could tell the answer.
	Title         string
	Before, After []walkthrough.Block
	// Number is that of a question's step, as on the screen. It counts the tasks as grade does.
	Number int
	// BeginsSheet is set if the step can tell the answer to the question or task before it.
	BeginsSheet bool
	// IsBrief is set for a question of a worksheet that gets little room, so that two fit on a sheet.
	IsBrief  bool
	Question *walkthrough.Question
	// Task has these Parts and Limits in words. Solution is nil in a handout without answers.
	Task            *walkthrough.Task
	Parts           []string
	Limits          string
	Setup, Solution []string
	// Right is the right choice. It is -1 in a handout without answers.
	Right int
	// Commands are those of walkthrough.Step.Acts. A worksheet has only those that the screen lists.
	Commands []string
	// Picture is an SVG. A question of a worksheet has Beginning instead: the screen on which it is asked.
	Picture, Beginning template.HTML
}

// WriteHandout writes lessons as one self-contained HTML file, for a browser and for printing.
func WriteHandout(path, title string, all ...DrawnLesson) error {
	var page bytes.Buffer
	if err := handoutTemplate.Execute(&page, map[string]any{"Title": title, "Language": all[0].Language, "Lessons": say.Each(all, DrawnLesson.layOut)}); err != nil {
		return err
	}
	inputs := say.Each(all, func(l DrawnLesson) string { return l.File })
	return disk.WriteOutput(path, []byte(say.Printable(page.String())), append(inputs, "-")...)
}

// staysOnWorksheet reports whether a worksheet has the text of a step that follows a question or a task. A summary can explain
// a solution, unless the lesson withholds them.
func staysOnWorksheet(l *walkthrough.Lesson, step int) bool {
	isOpenText := l.Withholds && len(l.Steps[step].Lines) == 0
	return isOpenText || slices.ContainsFunc(l.Steps[step:], hasQuestion)
}

// layOut returns what the template needs of a lesson.
//
// Without answers, the page has the lesson up to the first question or task. After that, it has these with their
// commands and screens, and the texts of staysOnWorksheet. A new sheet begins after each question or task,
// unless the next step only asks about a new cluster.
func (d DrawnLesson) layOut() map[string]any {
	in, l, pictures, right, answers := lang.Of(d.Language), d.Lesson, d.pictures, d.right, d.hasAnswers
	var steps []handoutStep
	questions, tasks, followsOther := 0, 0, false
	for i, s := range l.Steps {
		step := handoutStep{Title: s.Title, Before: s.Before, Right: right[i]}
		if s.Question != nil {
			questions++
			step.Question, step.Number = s.Question, i+1
		}
		switch {
		case s.ClosedBy > 0 && l.Steps[i-1].ClosedBy > 0:
			continue
		case s.ClosedBy > 0: // the first one stands for all
			note := in.T("The next steps are not on this sheet, because they need the solution of this task.")
			steps = append(steps, handoutStep{Before: []walkthrough.Block{{Spans: []walkthrough.Span{{Text: note}}}}})
			continue
		case s.Task != nil:
			tasks++
			step = handoutTask(in, &s, answers)
			step.Number, step.Picture = l.TaskID(i).Number, template.HTML(pictures[i])
		case answers:
			step.After, step.Commands, step.Picture = s.After, s.Acts(), template.HTML(pictures[i])
		case questions+tasks == 0:
			step.After, step.Commands, step.Picture = s.After, listShownCommands(&s), template.HTML(pictures[i])
		case s.Question == nil && !staysOnWorksheet(l, i):
			continue
		case s.Question == nil:
			step.After = s.After
		default:
			step.Title, step.Right, step.Commands = titleLabel.FindString(s.Title), -1, listShownCommands(&s)
			sharesSheet := asksAfresh(&s) || i+1 < len(l.Steps) && asksAfresh(&l.Steps[i+1])
			step.Beginning, step.IsBrief = template.HTML(pictures[i]), sharesSheet && step.Commands == nil
		}
		step.BeginsSheet, followsOther = followsOther && !asksAfresh(&s), s.Question != nil || s.Task != nil
		steps = append(steps, step)
	}
	return map[string]any{
		"Lesson": l, "Steps": steps, "Answers": answers || questions+tasks == 0,
		"Name": in.T("Name"), "Step": in.T("Step"), "Mark": in.T("Several boxes can be right."),
		"Why": in.T("Why do you think so?"), "Happened": in.T("What happened?"),
		"Task": in.T("Task"), "Moves": in.T("Your moves"), "Solution": in.T("solution:"),
		"Advice": in.T("Answer each question before you turn the page. The next page can say what has happened."),
	}
}

func hasQuestion(s walkthrough.Step) bool { return s.Question != nil }

// listShownCommands returns the commands that the screen lists with the text of a step.
func listShownCommands(s *walkthrough.Step) []string {
	if !s.ShowsCommands() {
		return nil
	}
	return s.ActsAfterSetup()
}

// asksAfresh reports whether a step has a question about a new cluster, and no text that could speak of an earlier one.
func asksAfresh(s *walkthrough.Step) bool {
	return s.Question != nil && s.StartsCluster() && len(s.Before) == 0
}

// handoutTask returns a step with a task, without its number and its picture.
func handoutTask(in lang.Language, s *walkthrough.Step, answers bool) handoutStep {
	step := handoutStep{Title: s.Title, Before: s.Before, Task: s.Task, Limits: strings.Join(lessonview.Limits(in, s.Task, 0), " · ")}
	for _, part := range s.Task.Parts() {
		step.Parts = append(step.Parts, in.Say(part))
	}
	all, solution := s.Acts(), s.ActsAfterSetup()
	step.Setup = all[:len(all)-len(solution)]
	if answers {
		step.Solution, step.After = solution, s.After
	}
	return step
}
