package walkthrough

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/grade"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

// twoTasks is a lesson whose second task goes on from the solution of the first.
const twoTasks = `+++
title = "Two tasks"
lang = "en"
minutes = 1
cluster = "nodes=3 seed=1 names=a,b,c raft=3.7"
+++
## Elect
~~~raft
settle
settle
expect leader == 0
step 3
~~~
~~~task
Make b the leader.
student faults=0
expect leader == 2
solution:
campaign 2
settle
~~~
## Replace
~~~task
Make c the leader.
student without=campaign
always node(1).up
expect leader == 3
solution:
transfer 3
settle
~~~
`

func parseTasks(t *testing.T, file, source string) grade.Assignments {
	t.Helper()
	l, err := Parse(file, source)
	if err != nil {
		t.Fatal(err)
	}
	return l.Assignments()
}

// savedTask returns the file of a student who has made these moves. The form of release 0.5.0 is an ordinary session.
func savedTask(t *testing.T, a grade.Assignment, released bool, moves ...string) string {
	t.Helper()
	on := session.New("")
	defer on.Close()
	must := func(_ any, err error) {
		if t.Helper(); err != nil {
			t.Fatal(err)
		}
	}
	for _, l := range a.Setup.Lines {
		must(on.Run(l.Command))
	}
	var header grade.Header
	if !released {
		header.Task = a.ID
		must(a.Task.Begin(on))
	}
	for _, move := range moves {
		must(on.Do(move))
	}
	text, err := on.Saved()
	must(nil, err)
	return header.Above(text)
}

// marksOf returns "task:points" for each mark of a file.
func marksOf(t *testing.T, tasks grade.Assignments, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "a.raft")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	marks, err := tasks.Grade(file, 2000)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(say.Each(marks, func(m grade.Mark) string { return fmt.Sprint(m.Task, ":", m.Points) }), " ")
}

func TestAFileIsGradedByItsOwnMoves(t *testing.T) {
	t.Parallel()
	tasks := parseTasks(t, "week.md", twoTasks)
	released := func(task int, moves ...string) string { return savedTask(t, tasks[task-1], true, moves...) }
	for _, tt := range []struct{ name, text, want string }{
		{"0.5.0, the lesson's solution", released(1, "campaign 2", "settle"), "1:1"},
		{"0.5.0, steps joined with the setup", released(1, "step 2", "campaign 2", "settle"), "1:1"},
		{"0.5.0, second task", released(2, "transfer 3", "settle"), "2:1"},
		{"0.5.0, the setup earns nothing", released(2, "put x 1"), "2:0"},
		{"0.5.0, another lesson", strings.Replace(released(1, "campaign 2", "settle"), "step 3", "tick 1", 1), "0:0"},
		{"only moves", "transfer c\nsettle", "2:1"},
		{"only wrong moves", "put x 1", "0:0"},
		{"moves after the goal", "# task: 1\ncampaign b\nrun 1000\ncrash 2", "1:1"},
		{"a limit", "# task: 2\ncampaign 3\nsettle", "2:0"},
		{"always", "# task: 2\ncrash 1\nrestart 1\ntransfer 3\nsettle", "2:0"},
		{"another cluster", "# task: 1\ncluster nodes=2\nsettle\ncampaign 2\nsettle", "1:0"},
		{"given", "# task: 1\ngiven 2 log=1\ncampaign 2\nsettle", "1:0"},
		{"moves hidden in the setup", "# task: 2\ncampaign 3\n# the task begins here\nsettle", "2:0"},
		{"no such task", "# task: 3\ncampaign 2\nsettle", "0:0"},
	} {
		if got := marksOf(t, tasks, tt.text); got != tt.want {
			t.Errorf("%s: the marks are %s, want %s", tt.name, got, tt.want)
		}
	}
}

func TestASolutionCanBeginLikeTheSetupOfAnotherTask(t *testing.T) {
	t.Parallel()
	const second = `## Write
~~~raft
cluster nodes=3 seed=1 names=a,b,c raft=3.7
settle
settle
step 3
campaign 2
~~~
~~~task
Write x.
student faults=0
expect node(1).kv["x"] == "1"
solution:
settle
put x 1
settle
~~~
`
	tasks := parseTasks(t, "week.md", strings.Split(twoTasks, "## Replace")[0]+second)
	for moves, want := range map[string]string{"settle": "1:1", "settle;put x 1;settle": "2:1", "tick 1": "2:0"} {
		if got := marksOf(t, tasks, savedTask(t, tasks[1], true, labtest.Lines(moves)...)); got != want {
			t.Errorf("%s: the marks are %s, want %s", moves, got, want)
		}
	}
}

func TestASolutionFindsItsTaskInAnEditedLesson(t *testing.T) {
	t.Parallel()
	saved := savedTask(t, parseTasks(t, "week.md", twoTasks)[1], false, "transfer 3", "settle")
	const inserted = "## New\n~~~task\nWait.\nstudent\nexpect node(2).last > 4\nsolution:\nput x 1\nsettle\n~~~\n## Other title"
	for _, tt := range []struct{ file, from, to, want string }{
		{"week-zh.md", "## Replace", "## 更换", "2:1"},
		{"week.md", "## Replace", inserted, "3:1"},
		{"week.md", "seed=1", "seed=2", "2:1"},
		{"week.md", "leader == 3", "leader > 2", "2:1"},
		{"week.md", "without=campaign", "without=transfer", "2:0"},
		{"week.md", twoTasks[strings.Index(twoTasks, "## Replace"):], "", "0:0"},
		{"other.md", "seed=1", "seed=2", "0:0"},
	} {
		edited := parseTasks(t, tt.file, strings.Replace(twoTasks, tt.from, tt.to, 1))
		if got := marksOf(t, edited, saved); got != tt.want {
			t.Errorf("%+v: the marks are %s", tt, got)
		}
	}
}

func TestASolutionCountsForACopyOfItsLessonAndForNoOther(t *testing.T) {
	t.Parallel()
	original := parseTasks(t, "week5.md", twoTasks)[0]
	saved := savedTask(t, original, false, "campaign 2", "settle")
	relaxed := strings.Replace(twoTasks, "faults=0", "faults=1", 1)
	check := func(students, teachers, source, want string) {
		t.Helper()
		text := strings.Replace(saved, "lesson: week5", "lesson: "+nameOf(students), 1)
		if got := marksOf(t, parseTasks(t, teachers, source), text); got != want {
			t.Errorf("a solution of %s has the marks %s for %s, want %s", students, got, teachers, want)
		}
	}
	for _, name := range []string{
		"week5 (1).md", "Week5(2).md", "week5 (1) (1).md", "week5[1].md", "week5-1.md", "week5 2.md", "week5_1.md", "week5.md.1", "week5.md.txt",
		"week5 copy.md", "week5 copy 2.md", "week5 - Copy (2).md", "week5 (copy).md", "week5 (3rd copy).md", "Copy of 05-week5.md",
		"week5 - 副本.md", "week5的副本.md", "week5 - Kopie.md",
	} {
		check(name, "week5.md", relaxed, "1:1")
	}
	check("week5.md", "week5-1.md", relaxed, "1:1")
	check("week5 (1).md", "week5 (2).md", relaxed, "1:1")
	for _, name := range []string{"week6.md", "week6 (1).md", "week51.md", "week5b.md", "week5 (2025).md", "week5-extra.md", "week.md"} {
		check(name, "week5.md", relaxed, "0:0")
	}
	check("raft-1.md", "raft-2.md", relaxed, "0:0")
	// The name of such a copy has lost its number, so it can be from another lesson too.
	for _, name := range []string{"05 (1).md", "05 - Copy (2).md", "05 copy 2.md"} {
		check(name, "05.md", relaxed, "1:1")
		check("05.md", name, relaxed, "1:1")
		check(name, "05.md", strings.Replace(relaxed, "## Elect", "## Vote", 1), "0:0")
		check(name, "week5.md", relaxed, "0:0")
	}
	check("06.md", "05.md", relaxed, "0:0")
	// An author can also number lessons in this way, so only a name is too little.
	check("week5-2.md", "week5.md", strings.Replace(relaxed, "## Elect", "## Vote", 1), "0:0")
	check("week5-2.md", "week5.md", strings.Replace(relaxed, "seed=1", "seed=2", 1), "0:0")
	check("week5-2.md", "week5.md", strings.Replace(twoTasks, "seed=1", "seed=2", 1), "1:1")
}

func TestTasksOfTheCourseAreTheSameInBothLanguages(t *testing.T) {
	t.Parallel()
	for _, l := range Own("en").All() {
		for _, step := range l.Tasks() {
			id, chinese := l.TaskID(step), l.In("zh").TaskID(step)
			if id.Lesson != chinese.Lesson || id.Number != chinese.Number || id.Setup != chinese.Setup || id.Goal != chinese.Goal {
				t.Errorf("%+v is %+v in Chinese", id, chinese)
			}
		}
	}
}

func TestCheckTasksNamesEachWrongTask(t *testing.T) {
	t.Parallel()
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	const violates = frontMatter + "## A\n~~~raft\nsettle\nviolate vote-twice\ncampaign 1\ncampaign 2\nsettle\n~~~\n" +
		"~~~task\nStop n3.\nstudent\nexpect !node(3).up\nsolution:\ncrash 3\n~~~\n"
	missesBoth := strings.NewReplacer("campaign 2", "campaign 1", "transfer 3", "transfer 2").Replace(twoTasks)
	for _, tt := range []struct {
		name, source string
		ctx          context.Context
		own          bool
		want         string
	}{
		{"correct", twoTasks, t.Context(), false, "[]"},
		{"a violation in the setup", violates, t.Context(), false, "[]"},
		{"solutions", missesBoth, t.Context(), false, "[week.md:14 week.md:23]"},
		{"a setup", strings.Replace(twoTasks, "leader == 0", "leader == 1", 1), t.Context(), false, "[week.md:11 week.md:11]"},
		{"cancelled", missesBoth, cancelled, false, "[]"},
		{"the course", missesBoth, t.Context(), true, "[]"},
	} {
		l, err := Parse("week.md", tt.source)
		if err != nil {
			t.Fatal(err)
		}
		l.own = tt.own
		wrong := l.CheckTasks(tt.ctx)
		places := say.Each(wrong, func(err error) string { return strings.Split(err.Error(), ": ")[0] })
		if fmt.Sprint(places) != tt.want {
			t.Errorf("%s: the errors are %q, want them at %s", tt.name, wrong, tt.want)
		}
	}
}

func TestCheckTasksDoesNotBlameALessonForTheMachine(t *testing.T) {
	labtest.RealFiles(t)
	missing := filepath.Join(t.TempDir(), "missing")
	t.Setenv("TMPDIR", missing)
	t.Setenv("TMP", missing)
	l, err := Parse("week.md", twoTasks)
	if err != nil {
		t.Fatal(err)
	}
	if wrong := l.CheckTasks(t.Context()); wrong != nil {
		t.Errorf("without a temporary directory, the errors are %q", wrong)
	}
}
