package walkthrough

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/transcript"
)

// taskLesson returns a lesson in which n1 leads. Its task is in line 14, and has these lines, which "; " separates.
func taskLesson(lines string) string {
	return frontMatter + "## A\n```raft\nsettle\ncampaign 1\nsettle\n```\n```task\nDo it.\n" + strings.ReplaceAll(lines, "; ", "\n") + "\n```\n"
}

const electN2 = "; solution:; campaign 2; settle"

// taskCases has the lines of tasks, the exit status of "walk check", and a part of its error.
var taskCases = []struct {
	lines  string
	status int
	want   string
}{
	{"student faults=0; expect leader == 2; hint: One;   more; Hint：two" + electN2, 0, ""},
	{"student; expect leader == 3" + electN2, 1, "a.md:14: task: the solution misses the goal: expect leader == 3"},
	{"student; expect leader == 2; solution:; put x 1; settle; crash 3; restart 3 alone; until leader == 2", 1, "has ended line"},
	{"student; expect leader == 3; solution:\u3000; campaign 2", 1, "misses the goal"},
	{"student\u00a0faults=0; expect leader == 2" + electN2, 0, ""},
	{"student; expect leader == 1" + electN2, 1, "reached without a move"},
	{"student faults=0; expect leader == 2; solution:; crash 1; campaign 2; settle", 1, "breaks a limit in line 19: crash: this is fault 1"},
	{"student faults=0; expect leader == 2" + electN2 + "; crash 1", 1, "breaks a limit"},
	{"student without=campaign; expect leader == 2" + electN2, 1, "breaks a limit"},
	{"student only=put; expect leader == 2" + electN2, 1, "it allows put"},
	{"student only=campaign; expect leader == 2" + electN2, 0, ""},
	{"student; expect broken != []; solution:; violate no-fsync", 1, "breaks a limit"},
	{"student allow=violate; expect broken != []; solution:; violate no-fsync", 0, ""},
	{"student; expect leader == 2; always leader != 0" + electN2, 1, "breaks a limit: always leader != 0"},
	{`student; happened node(1).role == "candidate"` + electN2, 1, "misses the goal"}, // it was one only in the setup
	{"student; happened leader == 2; happened leader == 0" + electN2, 0, ""},
	{"student ordered; happened leader == 2; happened leader == 0" + electN2, 1, "misses the goal: happened leader == 0"},
	{"student; got-stale; solution:; isolate 3; put x 1; settle; get x via 3; heal; run 2", 0, ""},
	{"student; got-stale; solution:; isolate 3; put x 1; get x via 3; settle; get x via 2; get y via 3", 1, "misses the goal"},
	{"student; got-stale; solution:; put x 1; settle; isolate 3; put x 1; settle; get x via 3", 1, "misses the goal"},
	{"student; expect leader == 2; solution:; restart 2", 2, "line 19: restart: n2 is up"},
	{"student" + electN2, 2, "a.md:14: a task needs 1-20 checks"},
	{"student" + strings.Repeat("; expect leader == 2", 21) + electN2, 2, "a task needs 1-20 checks"},
	{"student; until leader == 2" + electN2, 2, "a.md:17: until: this is no check"},
	{"student; expect leader == 2; solution:", 2, "no command below"},
	{"student; expect leader == 2; hint:" + electN2, 2, "a.md:18: the goal in words and each hint"},
	{"student allow=seed; expect leader == 2" + electN2, 2, "a.md:16: student: a task cannot allow the setting seed"},
	{"student only=nothing; expect leader == 2" + electN2, 2, "no command that changes"},
	{"student; expect leader == 2; solution:; cluster seed=2", 2, "a.md:19: cluster: the goal does not allow"},
	{"student; expect leader == 2; solution:; save x", 2, "not allowed in a lesson"},
	{"student allow=loop; expect leader == 2; solution:; first 1 loop all x.go", 2, "not allowed in a lesson"},
}

func TestCheckJudgesTheSolutionOfATask(t *testing.T) {
	t.Parallel()
	for _, c := range taskCases {
		l, err := Parse("a.md", taskLesson(c.lines))
		if err == nil {
			err = l.Check(t.Context())
		}
		if transcript.ExitStatus(err) != c.status || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: the error is %v; want the status %d and %q", c.lines, err, c.status, c.want)
		}
	}
}

func TestABlockTaskOfAnOlderLessonIsStillCode(t *testing.T) {
	t.Parallel()
	for _, lines := range []string{"Then explain it.", "student faults=3; violated durability", "student work; Solution:; ask me"} {
		l, err := Parse("a.md", taskLesson(lines))
		if err != nil {
			t.Fatal(err)
		}
		if s := l.Steps[0]; s.Task != nil || len(s.After) != 1 || s.After[0].Kind != Code || len(l.Warnings) != 1 {
			t.Errorf("%s: the step is %+v, with the warnings %v", lines, s, l.Warnings)
		}
	}
}

func TestACommandInTheTextOfATaskGivesAWarning(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]int{"crash 1": 1, "crash the leader first.": 0, "heal": 0, "note that n1 leads.": 0} {
		l := lessonWith(t, "```task\nLet n2 lead, and\n"+line+"\nstudent\nexpect leader == 2\nsolution:\ncampaign 2\n```\n")
		if len(l.Warnings) != want {
			t.Errorf("%q has the warnings %v, want %d", line, l.Warnings, want)
		}
	}
}

func TestPointsInATaskGiveAWarning(t *testing.T) {
	t.Parallel()
	for comment, want := range map[string]bool{
		"# 2 points: a": true, "#1 Point": true, "# (0.5 pts) a": true, "# 2 分：a": true, "# 2 nodes lead": false, "# 2 分区": false,
	} {
		l, err := Parse("a.md", taskLesson("student; "+comment+"; expect leader == 2"+electN2))
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(fmt.Sprint(l.Warnings), "a.md:17: points in a task have no effect") != want {
			t.Errorf("%s: the warnings are %v", comment, l.Warnings)
		}
	}
}

func TestProgressKeepsTheBestSolutionsOfAllProcesses(t *testing.T) {
	t.Parallel()
	l, file := Own("en").Find("election"), filepath.Join(t.TempDir(), "progress.toml")
	if err := os.WriteFile(file, []byte("[lessons.election]\nstep = 2\nfinished = true\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	first, _ := OpenProgress(file)
	second, _ := OpenProgress(file)
	first.Set(l, Reached{Solved: map[string]int{"1": 3}})
	first.Set(l, Reached{})
	second.Set(l, Reached{Solved: map[string]int{"1": 5, "2": 4}})
	for _, p := range []*Progress{first, second} {
		if err := p.Save(); err != nil {
			t.Fatal(err)
		}
	}
	p, err := OpenProgress(file)
	if r := p.Of(l); err != nil || !r.Finished || r.Moves(1) != 3 || r.Moves(2) != 4 {
		t.Errorf("the progress is %+v (%v)", r, err)
	}
}

func TestATaskInAnotherKindOfBlockGivesAWarning(t *testing.T) {
	for lines, want := range map[string]int{"A.\nstudent\nexpect true\nsolution:\nstep": 1, "student\nexpect true": 0} {
		if l := lessonWith(t, "```Task\n"+lines+"\n```\n"); len(l.Warnings) != want {
			t.Errorf("%q has the warnings %v, want %d", lines, l.Warnings, want)
		}
	}
}
