package lessonview

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/script"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// eachStep calls f twice for every step of the course in every language: before the commands of the
// step run, and afterwards.
func eachStep(t *testing.T, f func(t *testing.T, in lang.Language, l *frame.Lesson)) {
	for _, language := range lang.Languages() {
		for _, l := range walkthrough.Own(language.Code()).All() {
			t.Run(language.Code()+"/"+l.Name, func(t *testing.T) {
				terms := l.FirstTerms()
				for i := range l.Steps {
					shown := &frame.Lesson{Title: l.Title, Number: i + 1, Steps: len(l.Steps), Step: &l.Steps[i], Chosen: -1, Right: -1, Terms: terms[i]}
					f(t, language, shown)
					shown.Ran = true
					if shown.Step.Question != nil {
						shown.Chosen, shown.Right = 1, 0
					}
					f(t, language, shown)
				}
			})
		}
	}
}

// requireFaultless fails for each fault of a lesson.
func requireFaultless(t *testing.T, l *walkthrough.Lesson) {
	t.Helper()
	for _, err := range Faults(l) {
		t.Error(err)
	}
}

// TestTheCourseFitsTheSmallestScreen checks that a reader has to scroll only for the explanations of
// terms.
func TestTheCourseFitsTheSmallestScreen(t *testing.T) {
	for _, language := range lang.Languages() {
		for _, l := range walkthrough.Own(language.Code()).All() {
			t.Run(language.Code()+"/"+l.Name, func(t *testing.T) { requireFaultless(t, l) })
		}
	}
}

// TestTemplatesAreFaultless checks the lesson that "raftviz walk new" writes, and the example in
// docs/lessons.md.
func TestTemplatesAreFaultless(t *testing.T) {
	file := filepath.Join(t.TempDir(), "template.md")
	if err := walkthrough.WriteTemplate(file); err != nil {
		t.Fatal(err)
	}
	template, err := walkthrough.Open(file, nil)
	if err != nil {
		t.Fatal(err)
	}
	requireFaultless(t, template)
	page, err := os.ReadFile("../../../docs/lessons.md")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(page), "````markdown\n")
	source, _, _ := strings.Cut(rest, "\n````\n")
	documented, err := walkthrough.Parse("docs/lessons.md", source+"\n")
	if err != nil {
		t.Fatal(err)
	}
	requireFaultless(t, documented)
}

func TestFaultsFindsLongStepsAndUnknownTerms(t *testing.T) {
	long := strings.Repeat("word ", 200)
	l, err := walkthrough.Parse("a.md", "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 5\ncluster = \"\"\n+++\n\n## A\n\n"+long+"\n\n```raft\nsettle\n```\n\nA *flux* of "+long+"\n")
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, err := range Faults(l) {
		got = append(got, err.Error())
	}
	want := []string{
		"a.md:8: the step has 14 rows on a screen of 80x24; 10 fit",
		"a.md:8: the step has 14 rows when its commands have run, on a screen of 80x24; 10 fit",
		`a.md:8: the glossary has no "flux"; a word in *asterisks* must be a term of the glossary`,
	}
	if !slices.Equal(got, want) {
		t.Errorf("the faults are\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// TestATextStaysInItsColumns draws all steps of the course. The text is above the view on narrow
// screens, and beside it on wide ones.
func TestATextStaysInItsColumns(t *testing.T) {
	eachStep(t, func(t *testing.T, in lang.Language, l *frame.Lesson) {
		for _, screen := range []int{80, 120, 200} {
			columns, beside := frame.LessonWidth(screen)
			for i, r := range text(in, l, columns, beside).rows {
				width := 0
				for _, p := range r.pieces {
					width += grid.Width(p.Text)
				}
				if width > columns-2*margin {
					t.Errorf("step %d on a screen of %d columns: row %d is %d columns wide, want at most %d", l.Number, screen, i, width, columns-2*margin)
				}
			}
		}
	})
}

// TestAllCommandsAreVisibleBeforeTheyRun has a step whose commands need two rows.
func TestAllCommandsAreVisibleBeforeTheyRun(t *testing.T) {
	step := &walkthrough.Step{Title: "Many", Lines: make([]script.Line, 20)}
	for i := range step.Lines {
		step.Lines[i].Command, _ = command.Parse("settle")
	}
	f := &frame.Frame{Lesson: &frame.Lesson{Number: 1, Steps: 1, Step: step, Chosen: -1, Right: -1}}
	g := grid.New(80, 8)
	Draw(f, g.Canvas(), false)
	if s := g.Render(grid.Plain()); strings.Count(s, "settle") != 20 {
		t.Errorf("the screen does not have 20 commands:\n%s", s)
	}
}

func TestALongTextCanBeScrolled(t *testing.T) {
	var blocks []walkthrough.Block
	for i := range 20 {
		blocks = append(blocks, walkthrough.Block{Spans: []walkthrough.Span{{Text: fmt.Sprintf("row %d", i)}}})
	}
	f := &frame.Frame{Lesson: &frame.Lesson{Number: 1, Steps: 1, Step: &walkthrough.Step{Title: "Long", Before: blocks}, Chosen: -1, Right: -1}}
	draw := func() string {
		g := grid.New(80, 8)
		Draw(f, g.Canvas(), false)
		return g.Render(grid.Plain())
	}
	if s := draw(); !strings.Contains(s, "row 0") || strings.Contains(s, "row 8") || !strings.Contains(s, "J 13 more rows") {
		t.Errorf("before scrolling, the text is\n%s", s)
	}
	f.Lesson.Scroll = 100
	if s := draw(); !strings.Contains(s, "row 19") || strings.Contains(s, "more rows") {
		t.Errorf("after scrolling to the end, the text is\n%s", s)
	}
}

func TestOptionsCanBeClicked(t *testing.T) {
	q := &walkthrough.Question{Text: []walkthrough.Span{{Text: "Who?"}}, Options: []walkthrough.Option{{Text: []walkthrough.Span{{Text: "n1"}}}, {Text: []walkthrough.Span{{Text: "n2"}}}}}
	f := &frame.Frame{Lesson: &frame.Lesson{Number: 1, Steps: 1, Step: &walkthrough.Step{Question: q}, Chosen: -1, Right: -1}}
	g := grid.New(80, 8)
	Draw(f, g.Canvas(), false)
	if s := f.HitAt(10, 3); s == nil || s.Item != (frame.Item{Kind: frame.Press, Name: "lesson-answer-2"}) {
		t.Errorf("a click on row 3 hits %+v, want answer 2", s)
	}
}

// TestTextAfterTheRunIsVisible has a step that does not fit beside the view. When its commands have run,
// the end of the text is visible without scrolling.
func TestTextAfterTheRunIsVisible(t *testing.T) {
	paragraph := func(name string, rows int) (bs []walkthrough.Block) {
		for i := range rows {
			bs = append(bs, walkthrough.Block{Spans: []walkthrough.Span{{Text: fmt.Sprintf("%s %d", name, i)}}})
		}
		return bs
	}
	step := &walkthrough.Step{Title: "Long", Before: paragraph("before", 9), After: paragraph("after", 3), Lines: make([]script.Line, 1)}
	f := &frame.Frame{Lesson: &frame.Lesson{Number: 1, Steps: 1, Step: step, Ran: true, Chosen: -1, Right: -1}}
	step.Lines[0].Command, _ = command.Parse("settle")
	draw := func() string {
		g := grid.New(40, 12)
		Draw(f, g.Canvas(), true)
		return g.Render(grid.Plain())
	}
	if s := draw(); !strings.Contains(s, "after 0") || !strings.Contains(s, "after 2") || !strings.Contains(s, "K 13 rows above") {
		t.Errorf("after the run, the text is\n%s", s)
	}
	room := grid.Rect{W: 40, H: 12}
	// The text is at its end: 1 has no effect, -100 scrolls up to the beginning, and 3 scrolls down.
	for _, by := range []int{1, -100, 3} {
		f.Lesson.Scroll = Scrolled(f.Language, f.Lesson, room, true, by)
	}
	if s := draw(); strings.Contains(s, "before 0") || !strings.Contains(s, "before 2") || !strings.Contains(s, "K 3 rows above") {
		t.Errorf("three rows below the beginning, the text is\n%s", s)
	}
	f.Lesson.Ran, f.Lesson.Scroll = false, 0
	if s := draw(); !strings.Contains(s, "before 0") || strings.Contains(s, "rows above") {
		t.Errorf("before the run, the text is\n%s", s)
	}
}

func TestFaultsCountsTheRowsOfCommands(t *testing.T) {
	for end, want := range map[string]int{"settle": 1, "---\nsettle": 0} {
		l, err := walkthrough.Parse("a.md", "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 5\n+++\n## A\n```raft\n"+strings.Repeat("tick all\n", 99)+end+"\n```\n")
		if err != nil {
			t.Fatal(err)
		}
		if got := Faults(l); len(got) != want {
			t.Errorf("with %q, the faults are %v, want %d", end, got, want)
		}
	}
}

func TestCodeBesideTheViewIsNotCut(t *testing.T) {
	columns, beside := frame.LessonWidth(120)
	eachStep(t, func(t *testing.T, in lang.Language, l *frame.Lesson) {
		var drawn strings.Builder
		for _, r := range text(in, l, columns, beside).rows {
			for _, p := range r.pieces {
				drawn.WriteString(p.Text)
			}
		}
		for _, b := range l.Step.Before {
			for word := range strings.FieldsSeq(b.String()) {
				if b.Kind == walkthrough.Code && !strings.Contains(drawn.String(), word) {
					t.Errorf("step %d lacks %q of its code", l.Number, word)
				}
			}
		}
	})
}
