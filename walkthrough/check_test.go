package walkthrough

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/transcript"
)

// lesson returns a lesson with the steps in a Markdown text.
func lesson(t *testing.T, steps string) *Lesson {
	t.Helper()
	l, err := Parse("a.md", frontMatter+steps)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestCheckReturnsTheFirstFailure(t *testing.T) {
	const question = "## A\n\n```question\nWho?\n- n1 :: %s\n- n2 :: %s\n```\n\n```raft\nsettle\n```\n"
	for _, tt := range []struct{ name, step, want string }{
		{"expectation holds", "## A\n\n```raft\nsettle\nexpect leader == 0\n```\n", ""},
		{"expectation fails", "## A\n\n```raft\nsettle\nexpect leader == 1\n```\n", "a.md:12: expect: does not hold: leader == 1"},
		{"until fails", "## A\n\n```raft\nuntil leader == 9 within 3\n```\n", "a.md:11: until: did not hold within 3 ticks"},
		{"broken rule without a violation", "## A\n\n```raft\nsettle\nviolate send-before-save\ntimeout 1 10\n```\n\n## B\n\n```raft\nexpect len(violations) == 0\n```\n", ""},
		{"no option holds", strings.NewReplacer("n1 :: %s", "n1 :: leader == 1", "n2 :: %s", "n2 :: leader == 2").Replace(question), "a.md:11: question: no option is right; exactly one must be right: Who?"},
		{"two options hold", strings.NewReplacer("n1 :: %s", "n1 :: leader == 0", "n2 :: %s", "n2 :: leader != 2").Replace(question), "a.md:11: question: two options are right: leader == 0, leader != 2; exactly one must be right: Who?"},
		{"one option holds", strings.NewReplacer("n1 :: %s", "n1 :: leader == 1", "n2 :: %s", "n2 :: leader != 1").Replace(question), ""},
		{"condition in a command", strings.NewReplacer("n1 :: %s", "n1 :: leader == 1 && term == 2", "n2 :: %s", "n2 :: leader != 1", "settle", "settle\ncampaign 1\nuntil leader==1").Replace(question), "a.md:11: question: readers see the condition of an option before they answer: leader == 1: Who?"},
		{"condition in a check", strings.NewReplacer("n1 :: %s", "n1 :: leader == 1", "n2 :: %s", "n2 :: leader == 0", "settle", "settle\nexpect leader == 0").Replace(question), ""},
		{"second cluster", "## A\n\n```raft\nsettle\n```\n\n## B\n\n```raft\ncluster nodes=5\nexpect node(5).up && step == 0\n```\n", ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			err := lesson(t, tt.step).Check(context.Background())
			switch {
			case tt.want == "" && err != nil:
				t.Error(err)
			case tt.want != "" && (err == nil || !strings.HasPrefix(err.Error(), tt.want)):
				t.Errorf("got  %v\nwant %s", err, tt.want)
			case tt.want != "" && transcript.ExitStatus(err) != transcript.ExitUnmet:
				t.Errorf("the exit status is %d, want %d", transcript.ExitStatus(err), transcript.ExitUnmet)
			}
		})
	}
}

// A step must name each violated property with the command violated.
func TestCheckFailsForAnUnnamedViolation(t *testing.T) {
	source, err := os.ReadFile("../cluster/testdata/rules/send-before-save.raft")
	if err != nil {
		t.Fatal(err)
	}
	var lines []string
	for line := range strings.Lines(string(source)) {
		if !strings.HasPrefix(line, "cluster") {
			lines = append(lines, line)
		}
	}
	text := strings.Join(lines, "")
	named := lesson(t, "## A\n\n```raft\n"+text+"```\n")
	if err := named.Check(context.Background()); err != nil {
		t.Error(err)
	}
	var unnamed []string
	for _, line := range lines {
		if !strings.HasPrefix(line, "violated") {
			unnamed = append(unnamed, line)
		}
	}
	if err := lesson(t, "## A\n\n```raft\n"+strings.Join(unnamed, "")+"```\n").Check(context.Background()); err == nil || transcript.ExitStatus(err) != transcript.ExitUnmet {
		t.Errorf("without the command violated, the error is %v", err)
	}
}

func TestCheckCanBeInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if err := lesson(t, "## A\n\n```raft\nrun 100000\n```\n").Check(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("the error is %v, want %v", err, context.Canceled)
	}
}

func TestTemplateIsACorrectLesson(t *testing.T) {
	file := filepath.Join(t.TempDir(), "my-lesson.md")
	if err := WriteTemplate(file); err != nil {
		t.Fatal(err)
	}
	l, err := Open(file, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Check(context.Background()); err != nil || l.Name != "my-lesson" || l.Questions() == 0 {
		t.Errorf("the lesson %s has %d questions and the error %v", l.Name, l.Questions(), err)
	}
	if err := WriteTemplate(file); err == nil || err.Error() != file+": the file exists already; give the name of a new file" {
		t.Errorf("the error for an existing file is %v", err)
	}
}

func TestOpenDirReadsTheLessonsOfAFolder(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := OpenDir(dir); err == nil || err.Error() != dir+": the folder has no lesson; a lesson is a file that ends in .md" {
		t.Errorf("the error for an empty folder is %v", err)
	}
	write("2-b.md", frontMatter+"## B\n")
	write("1-a.md", frontMatter+"## A\n")
	write("notes.txt", "no lesson")
	c, err := OpenDir(dir)
	if err != nil || c.Names() != "a, b" || c.Lessons[0].File != filepath.Join(dir, "1-a.md") {
		t.Errorf("the course is %v, the error %v", c, err)
	}
	write("3-c.md", "x")
	if _, err := OpenDir(dir); err == nil || !strings.HasPrefix(err.Error(), filepath.Join(dir, "3-c.md")+":1: ") {
		t.Errorf("the error for a wrong lesson is %v", err)
	}
}
