package walkthrough

import (
	"errors"
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
)

// frontMatter is the front matter of a lesson. The text after it begins in line 8.
const frontMatter = "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 5\ncluster = \"nodes=3\"\n+++\n\n"

func TestParseErrorsSayWhatIsAllowed(t *testing.T) {
	for _, tt := range []struct{ name, source, want string }{
		{"no front matter", "## A\n", "a.md:1: a lesson begins with its front matter: a line +++, then title, lang, minutes and cluster in TOML, then a line +++"},
		{"front matter without end", "+++\ntitle = 1\n", "a.md:1: the front matter has no end; it ends with a line +++"},
		{"not TOML", "+++\ntitle = \"a\nlang = 1\n+++\n## A\n", "a.md:2: "},
		{"unknown setting", strings.Replace(frontMatter, "lang", "author = \"me\"\nlang", 1) + "## A\n", "a.md:3: unknown setting author; allowed are title, lang, minutes, cluster, needs, withhold"},
		{"no title", strings.Replace(frontMatter, "\"A\"", "\" \"", 1) + "## A\n", "a.md:1: title is missing; it says what the lesson is about"},
		{"language", strings.Replace(frontMatter, "\"en\"", "\"xx\"", 1) + "## A\n", `a.md:3: lang is "xx"; allowed are en and zh`},
		{"minutes", strings.Replace(frontMatter, "5", "500", 1) + "## A\n", "a.md:4: minutes is 500; allowed are 1-240"},
		{"cluster", strings.Replace(frontMatter, "nodes=3", "nodes=33", 1) + "## A\n", "a.md:5: cluster: "},
		{"unknown part", frontMatter + "## A\n```raft view=cluster show=all\n```\n", `a.md:9: show is "all"; allowed are nodes, messages, logs, ticks, numbers, progress, table, loop, fields, exact, struct, parts, boxes and outline`},
		{"the loop in another view", frontMatter + "## A\n```raft view=ring show=loop\n```\n", "a.md:8: show=numbers or progress need view=ring"},
		{"numbers in the row", frontMatter + "## A\n```raft view=cluster show=numbers\n```\n", "a.md:8: show=numbers or progress need view=ring"},
		{"parts of another view", frontMatter + "## A\n```raft view=logs show=nodes\n```\n", "a.md:8: show= needs view=cluster"},
		{"parts in a task", frontMatter + "## A\n```task view=cluster show=logs\nA.\nstudent\nexpect true\nsolution:\nstep\n```\n", "a.md:8: show= is not allowed in a step with a task"},
		{"no step", frontMatter, "a.md:1: the lesson has no step; a step begins with ## and its title"},
		{"non-breaking space", frontMatter + "##\u00a0A\n\n## B\n", "a.md:8: a non-breaking or wide space follows ##, so no step begins here; type an ordinary space"},
		{"text before the first step", frontMatter + "hello\n\n## A\n", "a.md:8: text before the first step; a step begins with ## and its title"},
		{"underlined heading", frontMatter + "## A\n\nhello\n---\n", "a.md:10: a line such as --- makes the text above it a heading; a step begins with ## and its title"},
		{"heading", frontMatter + "## A\n\n### B\n", "a.md:10: the lesson has a heading of level 3; allowed are paragraphs, lists, quotes, tables and code"},
		{"curly quotes", strings.Replace(frontMatter, "title = ", "title = “Week 5” # ", 1) + "## A\n\nText.\n", `a.md:2: this quote is curly; write a text between two "`},
		{"html", frontMatter + "## A\n\n<b>hi</b>\n", "a.md:10: the text has HTML, or a speaker's note that is not a paragraph of its own; allowed are *terms*, **strong** words, `code` and links"},
		{"html block", frontMatter + "## A\n\n<div>\n</div>\n", "a.md:10: the lesson has HTML; allowed are only comments, which are the speaker's notes: <!-- ... -->"},
		{"image", frontMatter + "## A\n\n![x](y.png)\n", "a.md:10: the text has an image; allowed are *terms*, **strong** words, `code` and links"},
		{"command", frontMatter + "## A\n\n```raft\nsettle\ntik\n```\n", `a.md:12: unknown command "tik"; did you mean tick?`},
		{"command that writes a file", frontMatter + "## A\n\n```raft\nsave x\n```\n", "a.md:11: save: this command is not allowed in a lesson; allowed are commands that change or show the cluster, but not files, branches or older steps"},
		{"command that reads a file", frontMatter + "## A\n\n```raft\nload /etc/passwd\n```\n", "a.md:11: load: this command is not allowed in a lesson"},
		{"command that reads a directory", frontMatter + "## A\n\n```raft\nrestore 1 /etc\n```\n", "a.md:11: restore: this command is not allowed in a lesson"},
		{"command that pauses", frontMatter + "## A\n\n```raft\npause\n```\n", "a.md:11: pause: this command is not allowed in a lesson; the cluster of a lesson runs only while a command runs"},
		{"late cluster", frontMatter + "## A\n\n```raft\nsettle\ncluster\n```\n", "a.md:12: cluster: this command is not the first one of the step; only the first one can start another cluster"},
		{"view", frontMatter + "## A\n\n```raft view=x\n```\n", `a.md:10: unknown view "x"; views are cluster, ready, logs, space-time, progress, kv, disk, events`},
		{"node", frontMatter + "## A\n\n```raft node=12\n```\n", `a.md:10: node "12" is out of range; nodes are 1-9`},
		{"argument of raft", frontMatter + "## A\n\n```raft zoom=2\n```\n", `a.md:10: unexpected "zoom=2"; allowed after "raft" and "question" are view=NAME, node=N, show=PART and zoom, after "question" also ordered, several, review=LESSON and review-step=N, and after "raft" also commands=show|fold, controls=show and output=hide`},
		{"two blocks", frontMatter + "## A\n\n```raft\nsettle\n```\n\n```raft\nsettle\n```\n", "a.md:14: the step has commands already; write these into another step, which begins with ## and its title"},
		{"late question", frontMatter + "## A\n\n```raft\nsettle\n```\n\n```question\nA?\n- b :: true\n- c :: false\n```\n", "a.md:14: the question is below the commands; write it above them, because it is asked before they run"},
		{"no commands", frontMatter + "## A\n\n```question\nA?\n- b :: true\n- c :: false\n```\n", "a.md:11: the step has a question, but no commands that show the answer"},
		{"one option", frontMatter + "## A\n\n```question\nA?\n- b :: true\n```\n\n```raft\nsettle\n```\n", "a.md:11: the question has 1 options; allowed are 2-9, each a line: - TEXT :: CONDITION"},
		{"no right option", frontMatter + "## A\n\n```question\nA?\n- b\n- c\n```\n", "a.md:12: 0 options are marked as right; write exactly one as - [x] TEXT, or each as - TEXT :: CONDITION"},
		{"no condition", frontMatter + "## A\n\n```question\nA?\n- b\n- c :: true\n- d :: false\n```\n\n```raft\nsettle\n```\n", "a.md:12: the option has no condition; write - TEXT :: CONDITION"},
		{"condition", frontMatter + "## A\n\n```question\nA?\n- b :: leeder == 1\n- c :: true\n```\n\n```raft\nsettle\n```\n", "a.md:12: "},
		{"too large", strings.Repeat("x", maxBytes+1), "a.md: is too large; a lesson has at most 1 MiB"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			_, err := Parse("a.md", tt.source)
			if err == nil || !strings.HasPrefix(err.Error(), tt.want) {
				t.Errorf("got  %v\nwant %s", err, tt.want)
			}
		})
	}
}

func TestParseLimitsErrorsAndSteps(t *testing.T) {
	_, err := Parse("a.md", frontMatter+"## A\n\n```raft\n"+strings.Repeat("nope\n", 100)+"```\n")
	if got := strings.Count(err.Error(), "\n") + 1; got != maxErrors {
		t.Errorf("the error has %d lines, want %d", got, maxErrors)
	}
	if _, err := Parse("a.md", frontMatter+strings.Repeat("## A\n\n", maxSteps+1)); err == nil || !strings.Contains(err.Error(), "a lesson has at most 200") {
		t.Errorf("the error for too many steps is %v", err)
	}
}

func TestTooManyStepsAreReportedOnce(t *testing.T) {
	_, err := Parse("a.md", frontMatter+strings.Repeat("## A\n\n", maxSteps+5))
	if err == nil || strings.Count(err.Error(), "a lesson has at most") != 1 {
		t.Errorf("the error is %v, want one line", err)
	}
}

func TestNoErrorRepeatsALongText(t *testing.T) {
	long := strings.Repeat("x", 2000)
	for _, source := range []string{
		strings.Replace(frontMatter, `"en"`, `"LONG"`, 1),
		strings.Replace(frontMatter, "lang", "LONG = 1\nlang", 1),
		strings.Replace(frontMatter, "lang", "LONG = 1\nLONG = 2\nlang", 1),
		stepWith("[a](raft:LONG)"),
		stepWith("```raft view=LONG\n```"),
		stepWith("```raft node=LONG\n```"),
		stepWith("```raft commands=LONG\n```"),
		stepWith("```raft LONG\n```"),
		stepWith("```question\n# LONG\n- a :: true\n- b :: false\n> c\n```"),
	} {
		if _, err := Parse("a.md", strings.ReplaceAll(source, "LONG", long)); err == nil || strings.Contains(err.Error(), long[:200]) {
			t.Errorf("%q: the error is %.200v", source, err)
		}
	}
}

func TestParseReadsALesson(t *testing.T) {
	l, err := Parse("dir/03-the-name.md", strings.ReplaceAll(frontMatter, "\n", "\r\n")+`## Two `+"`nodes`"+`

A *quorum* of
them, **both**.

- one
- two

> said

<!-- Look
at it. -->

`+"```question\nWho *leads*?\n- n1 :: leader == 1\n- a :: b :: leader != 1\n> Because.\n> It is.\n```\n\n```raft view=logs node=n2 zoom\n# no line\nsettle\n\nexpect leader == 0\n```\n\nAfter.\n\n```go\nx := 1\n```\n\n中文的\n两行 and\nLatin，\nend\n")
	if err != nil {
		t.Fatal(err)
	}
	s := l.Steps[0]
	if l.Name != "the-name" || l.Title != "A" || len(l.Steps) != 1 || s.Title != "Two nodes" || s.Line != 8 {
		t.Errorf("the lesson is %+v", l)
	}
	if got := describeBlocks(s.Before); got != "[A |*quorum*| of them, |**both**|.] •[one] •[two] >[said]" {
		t.Errorf("the text before the commands is %s", got)
	}
	if got := describeBlocks(s.After); got != "[After.] ```x := 1``` [中文的两行 and Latin，end]" {
		t.Errorf("the text after the commands is %s", got)
	}
	if s.Notes != "Look\nat it." || s.Looks != (Look{View: "logs", Node: 2, Zoom: true}) {
		t.Errorf("the notes are %q, and the screen is %+v", s.Notes, s.Looks)
	}
	if len(s.Lines) != 2 || s.Lines[1].Number != 33 || s.Lines[1].Command.String() != "expect leader == 0" {
		t.Errorf("the commands are %+v", s.Lines)
	}
	q := s.Question
	if plain(q.Text) != "Who leads?" || len(q.Options) != 2 || plain(q.Options[1].Text) != "a :: b" || q.Options[1].Right != "leader != 1" || describeBlocks(q.Explanation) != "[Because. It is.]" {
		t.Errorf("the question is %+v", q)
	}
}

// describeBlocks returns blocks as text in one line, with | between the spans.
func describeBlocks(bs []Block) string {
	var all []string
	for _, b := range bs {
		var spans []string
		for _, s := range b.Spans {
			spans = append(spans, marks[s.Style]+s.Text+marks[s.Style])
		}
		text := "[" + strings.Join(spans, "|") + "]"
		switch b.Kind {
		case Item:
			text = b.Marker + text
		case Quote:
			text = ">" + text
		case Code:
			text = "```" + b.String() + "```"
		}
		all = append(all, text)
	}
	return strings.Join(all, " ")
}

// FuzzParse checks that each error names the file, and that a lesson has only commands that act on
// the lab.
func FuzzParse(f *testing.F) {
	f.Add(template)
	for _, c := range taskCases {
		f.Add(taskLesson(c.lines))
	}
	f.Add(frontMatter + "## A\n\n```raft\nsave x\n```\n")
	f.Add(frontMatter + "## A\n\n- a\n  - b\n    ```raft\n    settle\n    ```\n")
	f.Add(frontMatter + "## A\n\n<!-- a\n\n```question\n> x\n- a :: b\n")
	f.Add(frontMatter + "##\n\n> > `` ` `` *a **b* c**\n\n1) x\n7. y\n\n---\n")
	f.Fuzz(func(t *testing.T, source string) {
		l, err := Parse("f.md", source)
		if err != nil {
			for line := range strings.SplitSeq(err.Error(), "\n") {
				if !strings.HasPrefix(line, "f.md:") {
					t.Fatalf("an error does not name the file: %q", line)
				}
			}
			return
		}
		for _, line := range l.script(make([]int, len(l.Steps)), nil).Lines {
			if c := line.Command; c.Spec.OfSession() || c.Spec.OnlyPauses {
				t.Fatalf("the lesson has the command %v", c)
			}
		}
		for i := range l.Steps {
			if n := l.Steps[i].Line; n < 1 || n > strings.Count(source, "\n")+1 {
				t.Fatalf("step %d is in line %d, which the source does not have", i+1, n)
			}
		}
		l.HandoutIn(say.Printer{}, make([]int, len(l.Steps)), func(int) string { return "" })
	})
}

func TestParseErrorHasItsLine(t *testing.T) {
	_, err := Parse("a.md", frontMatter+"## A\n\n```raft\nnope\n```\n")
	var at *script.Error
	if !errors.As(err, &at) || at.Line != 11 {
		t.Errorf("the error %v has the place %+v, want line 11", err, at)
	}
}

func TestMissingFrontMatterIsCalledMissing(t *testing.T) {
	_, err := Parse("a.md", "+++\ntitle = \"A\"\n+++\n## A\nText.\n")
	if err == nil || !strings.Contains(err.Error(), "minutes is missing") || !strings.Contains(err.Error(), "lang is missing") {
		t.Errorf("the error is %v", err)
	}
}

func TestOnlyTheLessonOfALinkCanHaveAMisspeltName(t *testing.T) {
	const mistake = `node(1).role == "Leader"`
	for _, blocks := range []string{
		"~~~raft\nexpect MISTAKE\n~~~",
		"~~~question\nA?\n- b :: MISTAKE\n- c :: true\n~~~\n\n~~~raft\nsettle\n~~~",
		"~~~task\nA.\nstudent\nexpect MISTAKE\nsolution:\nstep\n~~~",
		"~~~task\nA.\nstudent\nexpect true\nalways MISTAKE\nsolution:\nstep\n~~~",
		"~~~task\nA.\nstudent\nexpect true\nhint: B. :: MISTAKE\nsolution:\nstep\n~~~",
		"~~~task\nA.\nstudent\nexpect true\nsolution:\nuntil MISTAKE\n~~~",
	} {
		source := frontMatter + "## A\n\n" + strings.NewReplacer("~~~", "```", "MISTAKE", mistake).Replace(blocks) + "\n\nText.\n"
		if _, err := Parse("a.md", source); err == nil || !strings.Contains(err.Error(), "no role is called") {
			t.Errorf("%q has the error %v", blocks, err)
		}
		if _, err := ParseLinked(source); err != nil {
			t.Errorf("in a link, %q has the error %v", blocks, err)
		}
	}
}
