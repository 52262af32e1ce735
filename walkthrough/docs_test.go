package walkthrough

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
)

// page returns the text of a page in docs.
func page(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("../docs/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// TestExampleInTheDocumentationIsCorrect runs the lesson in docs/lessons.md.
func TestExampleInTheDocumentationIsCorrect(t *testing.T) {
	const begin, end = "````markdown\n", "\n````\n"
	_, rest, ok := strings.Cut(page(t, "lessons.md"), begin)
	source, _, closed := strings.Cut(rest, end)
	if !ok || !closed {
		t.Fatalf("docs/lessons.md has no lesson between %q and %q", begin, end)
	}
	l, err := Parse("docs/lessons.md", source+"\n")
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Check(context.Background()); err != nil {
		t.Error(err)
	}
	if len(l.Steps) < 4 || l.Questions() == 0 {
		t.Errorf("the example has %d steps and %d questions, want at least 4 and 1", len(l.Steps), l.Questions())
	}
}

// TestDocumentationListsEveryLesson checks the names, titles, minutes and needs in docs/teaching.md.
func TestDocumentationListsEveryLesson(t *testing.T) {
	text := page(t, "teaching.md")
	for _, l := range Own("en").All() {
		row := fmt.Sprintf("\n| `%s` | %s | %d | %s | ", l.Name, l.Title, l.Minutes, strings.Join(l.Needs, ", "))
		if !strings.Contains(text, row) {
			t.Errorf("docs/teaching.md has no row that begins with %q", row[1:])
		}
	}
}

func TestExamQuestionInTheDocumentationIsCorrectAndShort(t *testing.T) {
	_, section, _ := strings.Cut(page(t, "lessons.md"), "\n## Tasks\n")
	_, rest, _ := strings.Cut(section, "````markdown\n")
	source, _, _ := strings.Cut(rest, "````\n")
	l, err := Parse("docs/lessons.md", source)
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Check(t.Context()); err != nil {
		t.Error(err)
	}
	if lines := strings.Count(source, "\n"); lines > 25 || len(l.Tasks()) != 1 {
		t.Errorf("the lesson has %d lines and %d tasks, want at most 25 and 1", lines, len(l.Tasks()))
	}
}
