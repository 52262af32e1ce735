package pictures

import (
	"context"
	"fmt"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/ui/tools"
	"raftviz/walkthrough"
)

// parse returns the lesson with this text.
func parse(t *testing.T, text string) *walkthrough.Lesson {
	t.Helper()
	l, err := walkthrough.Parse("small.md", text)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// export returns the HTML file of a lesson.
func export(t *testing.T, l *walkthrough.Lesson, answers bool) string {
	t.Helper()
	p := Picture{Width: 100, Height: 30, Appearance: screen.Appearance{Theme: "light", Language: lang.Of(l.Language)}}
	file := filepath.Join(t.TempDir(), "a.html")
	if err := p.ExportLesson(context.Background(), l, false, answers, file); err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(page)
}

func TestHandoutLoadsNothingAndEscapesEverything(t *testing.T) {
	t.Parallel()
	const evil = `<script>alert(1)</script>`
	l, err := walkthrough.Parse("evil.md", "+++\ntitle = \""+evil+"\"\nlang = \"en\"\nminutes = 1\n+++\n\n## `"+evil+"`\n\n`"+evil+"`\n\n"+
		"```question\n`"+evil+"`\n- `"+evil+"` :: true\n- b :: false\n```\n\n```raft view=kv\nsettle\ncampaign 1\nsettle\nput '"+evil+"' '"+evil+"'\nsettle\n```\n")
	if err != nil {
		t.Fatal(err)
	}
	for _, answers := range []bool{true, false} {
		page := export(t, l, answers)
		if !strings.Contains(page, "&lt;script&gt;") || strings.Contains(page, "<script") {
			t.Error("the page has a text of the lesson that is not escaped")
		}
		if found := regexp.MustCompile(`( src=| href=|url\(|@import)[^;]*`).FindString(page); found != "" {
			t.Errorf("the page loads %q", found)
		}
	}
}

// TestWorksheetHasNoAnswers compares the worksheets of the whole course with the lessons.
func TestWorksheetHasNoAnswers(t *testing.T) {
	t.Parallel()
	for _, l := range walkthrough.Own("en").Lessons[:labtest.Size(2, 4)] {
		with, without := export(t, l, true), export(t, l, false)
		if strings.Contains(without, `class="right"`) || strings.Count(with, `class="right"`) != l.Questions() {
			t.Errorf("%s: the right options are marked in the wrong file", l.Name)
		}
		for _, step := range l.Tasks() {
			if label := fmt.Sprintf(">Task %d<", l.TaskID(step).Number); !strings.Contains(without, label) {
				t.Errorf("%s: the worksheet lacks %s, as grade calls it", l.Name, label)
			}
		}
		first := 0
		for first < len(l.Steps) && l.Steps[first].Question == nil && l.Steps[first].Task == nil {
			first++
		}
		if got := strings.Count(without, "<figure>"); got != first+l.Questions()+len(l.Tasks()) {
			t.Errorf("%s: the worksheet has %d pictures; only the %d before the first question, and the beginnings of questions and tasks, tell no answer", l.Name, got, first)
		}
		for _, s := range l.Steps[first:] {
			if s.Question == nil && s.Task == nil { // it leads to the next question, on that question's sheet
				continue
			}
			told := s.After
			if s.Question != nil {
				commands := strings.Join(s.ActsAfterSetup(), "\n")
				if has := strings.Contains(html.UnescapeString(without), "<pre>"+commands+"\n</pre>\n<ol"); has != s.ShowsCommands() {
					t.Errorf("%s: a question of the worksheet has the commands %q: %t", l.Name, commands, has)
				}
				told = append(told, s.Question.Explanation...)
				for _, o := range s.Question.Options {
					if o.WhyNot != nil {
						told = append(told, walkthrough.Block{Spans: o.WhyNot})
					}
				}
			}
			for _, b := range told {
				if text := b.Spans[0].Text; len(text) > 20 && strings.Contains(without, text) {
					t.Errorf("%s: the worksheet has the text %q", l.Name, text)
				}
			}
		}
	}
}

func TestWorksheetShowsTheLogsThatAQuestionIsAbout(t *testing.T) {
	t.Parallel()
	const (
		front    = "+++\ntitle = \"Logs\"\nlang = \"en\"\nminutes = 1\n+++\n## A\n"
		question = "```question\nCan n1 win?\n- yes :: leader == 1\n- no :: leader == 0\n```\n"
		given    = "```raft view=logs\ncluster nodes=3\ngiven 1 log=1,77 term=77\ngiven 2 log=1,55,55 term=77\ngiven 3 log=1,77 term=77\n"
		election = "campaign 1\nsettle\n```\n"
	)
	for place, text := range map[string]string{
		"its own step":            question + given + "---\n" + election,
		"a step that is left out": question + "```raft\nsettle\n```\n## B\nLook.\n" + given + "```\n## C\n" + question + "```raft\n" + election,
	} {
		l, err := walkthrough.Parse("logs.md", front+text)
		if err != nil {
			t.Fatal(err)
		}
		page := export(t, l, false)
		shown := regexp.MustCompile(`(?s)<style.*?</style>|<[^>]*>`).ReplaceAllString(page, " ")
		if !strings.Contains(shown, "55") || strings.Contains(shown, "78") {
			t.Errorf("with logs from %s, the worksheet must show term 55, and not the election of term 78:\n%s", place, shown)
		}
	}
}

func TestHandoutsWithAnswersHaveWhatTheScreenShowsBelowAStep(t *testing.T) {
	t.Parallel()
	l, err := walkthrough.Parse("asks.md", `+++
title = "Asks"
lang = "en"
minutes = 1
+++
## Shown
~~~question
Who leads?
- nobody :: leader == 0
- n1 :: leader == 1
  Nobody has campaigned.
~~~
~~~raft
settle
can leader == 2
~~~
## Hidden
~~~raft output=hide
print 4000 + 321
~~~
`)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := (Picture{Width: 100, Height: 30}).ExportLesson(context.Background(), l, false, true, dir); err != nil {
		t.Fatal(err)
	}
	markdown, err := os.ReadFile(filepath.Join(dir, "asks.md"))
	if err != nil {
		t.Fatal(err)
	}
	const answer, whyNot = "yes, with this script", "Nobody has campaigned."
	for _, text := range []string{export(t, l, true), string(markdown)} {
		if !strings.Contains(text, answer) || !strings.Contains(text, whyNot) || strings.Contains(text, "\n4321") || strings.Contains(text, ">4321") {
			t.Errorf("the handout must have the answer of can and the explanation, and no hidden output:\n%s", text)
		}
	}
	if strings.Contains(export(t, l, false), answer) {
		t.Error("the worksheet has the answer of can")
	}
}

// TestPicturesForPaperNameNoKeys draws all views of a cluster in which a node is down.
func TestPicturesForPaperNameNoKeys(t *testing.T) {
	t.Parallel()
	for _, language := range []string{"en", "zh"} {
		h, err := screen.NewHeadless(withTools(screen.Options{Appearance: screen.Appearance{Language: lang.Of(language)}}), 100, 40)
		if err != nil {
			t.Fatal(err)
		}
		defer h.Close()
		h.HideKeys()
		for _, line := range []string{"cluster", "settle", "crash 1", "tick all 5"} {
			if err := h.Do(line); err != nil {
				t.Fatal(err)
			}
			for _, view := range walkthrough.Views {
				page, _ := frame.ParsePage(view)
				h.Viewer.ShowPage(page, false)
				text := panesOf(h.Draw(), h.Layout(), false).Render(grid.Plain())
				for _, key := range []string{"(R)", "(c)", "R restarts", " p writes", "s runs", "space runs", "R 重启", "（R）", "\ue000"} {
					if strings.Contains(text, key) {
						t.Errorf("%s after %s names the key %q:\n%s", view, line, key, text)
					}
				}
			}
		}
	}
}

func TestAPictureOfTheClusterHasWhatIsBelowTheCaption(t *testing.T) {
	l := parse(t, marked("view=cluster", "", strings.Repeat("Text.\n\n", 9)+"Finally."))
	pictures, _, err := Picture{Width: 120, Height: 36}.drawSteps(l, true, true)
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]bool{"CommittedEntries": true, "Finally": true, "quit": false} {
		if strings.Contains(pictures[0], text) != want {
			t.Errorf("the picture has %q: %v", text, !want)
		}
	}
}

func TestAPictureHasClosedFramesAndNoHeader(t *testing.T) {
	t.Parallel()
	sides := regexp.MustCompile(`^╭.*╮(\n[│├╭╰].*[│┤╮╯])+\n╰.*╯$`)
	open := regexp.MustCompile(`^.*[├┤┴┼]|[├┤┬┼].*$|step \d+ +tick|paused ─|━●`)
	for _, look := range []string{"ring", "cluster", "ready node=1", "logs", "kv", "disk node=1"} {
		l := parse(t, marked("view="+look, "", "Text."))
		for _, p := range []Picture{{Width: 80, Height: 24}, {Width: 100, Height: 30}, {Width: 120, Height: 36}} {
			h, err := p.startLesson(l)
			if err != nil {
				t.Fatal(err)
			}
			defer h.Close()
			h.HideKeys()
			h.goTo(h.Model, lessonstate.Position{Ran: true})
			for _, withText := range []bool{true, false} {
				if text := strings.TrimSpace(h.drawPanes(withText).Render(grid.Plain())); !sides.MatchString(text) || open.MatchString(text) {
					t.Errorf("%s at %dx%d is\n%s", look, p.Width, p.Height, text)
				}
			}
		}
	}
}

// withTable returns a lesson that has only a table.
func withTable(t *testing.T) *walkthrough.Lesson {
	t.Helper()
	l, err := walkthrough.Parse("a.md", "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 1\n+++\n## A\n| a | b |\n|---|--:|\n| `<i>` | 2 |\n")
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestAHandoutHasTheTablesOfALesson(t *testing.T) {
	t.Parallel()
	const want = `<table>
<tr><th>a</th><th class="number-cell">b</th></tr>
<tr><td><code>&lt;i&gt;</code></td><td class="number-cell">2</td></tr>
</table>`
	if page := export(t, withTable(t), true); !strings.Contains(page, want) {
		t.Errorf("the handout has no table:\n%s", page)
	}
}

func TestTheNameOfADocumentDoesNotBecomeAFolder(t *testing.T) {
	t.Parallel()
	dir, l := t.TempDir(), withTable(t)
	if err := os.Mkdir(filepath.Join(dir, "old.pdf"), 0o700); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]bool{"x.pdf": false, "x.PDF": false, "x.md": false, "x.HTML": false, "week-1.2": true, "y.pdf/": true, "old.pdf": true} {
		path := dir + "/" + name
		err := Picture{Width: 80, Height: 24}.ExportLesson(t.Context(), l, false, true, path)
		if _, missing := os.Stat(path); (err == nil) != want || (missing == nil) != want {
			t.Errorf("the export to %s returns %v, and the folder exists: %t", name, err, missing == nil)
		}
	}
}

func TestMotionChangesNoHandout(t *testing.T) {
	l := parse(t, screentest.SmallLesson)
	export := func(a screen.Appearance) string {
		file := filepath.Join(t.TempDir(), "small.html")
		if err := (Picture{Width: 80, Height: 24, Appearance: a}).ExportLesson(t.Context(), l, true, true, file); err != nil {
			t.Fatal(err)
		}
		page, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return string(page)
	}
	if export(screen.Appearance{}) != export(screen.Appearance{NoMotion: true}) {
		t.Error("the handouts with and without motion differ")
	}
}

func TestOnlyTheTeachersHandoutHasTheSolution(t *testing.T) {
	t.Parallel()
	l, err := walkthrough.Parse("tasks.md", screentest.TaskLesson)
	if err != nil {
		t.Fatal(err)
	}
	p := Picture{Width: 100, Height: 30, Appearance: screen.Appearance{Language: lang.English}}
	for _, answers := range []bool{true, false} {
		file := filepath.Join(t.TempDir(), "tasks.html")
		if err := p.ExportLesson(t.Context(), l, true, answers, file); err != nil {
			t.Fatal(err)
		}
		page, _ := os.ReadFile(file)
		for text, want := range map[string]bool{
			"Make n2 the leader.": true, "not allowed: snapshot": true, "<svg": true,
			"campaign 2": answers, "An election helps.": answers, "A higher term": answers, "Your moves": !answers,
		} {
			if strings.Contains(string(page), text) != want {
				t.Errorf("with answers=%v, the handout has %q: %v", answers, text, !want)
			}
		}
	}
}

func TestHandoutsListThePartsOfAGoal(t *testing.T) {
	t.Parallel()
	l := parse(t, screentest.TaskLesson)
	right := []int{-1, -1}
	file := filepath.Join(t.TempDir(), "worksheet.html")
	if err := WriteHandout(file, "", DrawnLesson{l, []string{"", ""}, right, false}); err != nil {
		t.Fatal(err)
	}
	worksheet, _ := os.ReadFile(file)
	for _, text := range []string{string(worksheet), l.HandoutIn(say.Printer{}, right, func(int) string { return "" })} {
		if !strings.Contains(text, "the leader is n2") || !strings.Contains(text, "at every step: n3 is up") {
			t.Errorf("a part is missing:\n%s", text)
		}
	}
}

func TestAnExportReplacesOnlyAnEarlierExport(t *testing.T) {
	t.Parallel()
	l := walkthrough.Own("en").Find("election")
	export := func(dir string) error {
		return Picture{Width: 80, Height: 24}.ExportLesson(t.Context(), l, false, true, dir)
	}
	for _, name := range []string{l.Name + ".md", l.Name + "-01.svg"} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, name), []byte("mine"), 0o666); err != nil {
			t.Fatal(err)
		}
		err := export(dir)
		kept, _ := os.ReadFile(filepath.Join(dir, name))
		if files, _ := os.ReadDir(dir); err == nil || string(kept) != "mine" || len(files) != 1 {
			t.Errorf("%s has %d bytes, and the folder %d files: %v", name, len(kept), len(files), err)
		}
	}
	dir := t.TempDir()
	for range 2 {
		if err := export(dir); err != nil {
			t.Error(err)
		}
	}
}

func withTools(o screen.Options) screen.Options {
	o.Tools = tools.All
	return o
}
