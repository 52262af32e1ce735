package walkthrough

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strconv"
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

// TestDocumentationListsEveryLesson checks the names, titles and minutes in docs/teaching.md.
func TestDocumentationListsEveryLesson(t *testing.T) {
	text := page(t, "teaching.md")
	for _, l := range Own("en").All() {
		if row := fmt.Sprintf("\n| `%s` | %s | %d | ", l.Name, l.Title, l.Minutes); !strings.Contains(text, row) {
			t.Errorf("docs/teaching.md has no row that begins with %q", row[1:])
		}
	}
}

func TestPlanLetsTheClassUseTheKeysForHalfAnHour(t *testing.T) {
	text := page(t, "teaching.md")
	minutes := map[string]int{}
	for _, row := range regexp.MustCompile(`(?m)^\| (\d+) \| (you|class) \|`).FindAllStringSubmatch(text, -1) {
		n, _ := strconv.Atoi(row[1])
		minutes[row[2]] += n
	}
	if minutes["you"]+minutes["class"] != 90 || minutes["class"] < 30 || !strings.Contains(text, fmt.Sprintf("%d of the 90 minutes", minutes["class"])) {
		t.Errorf("the plan has these minutes: %v", minutes)
	}
	for _, name := range regexp.MustCompile("`:walk ([^`]+)`").FindAllStringSubmatch(text, -1) {
		if Own("en").Find(name[1]) == nil {
			t.Errorf("there is no lesson %s", name[1])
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
