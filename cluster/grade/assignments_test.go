package grade

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
)

// lines returns commands that are separated by "; " as the text of a file.
func lines(commands string) string { return strings.ReplaceAll(commands, "; ", "\n") }

func parse(t *testing.T, commands string) *script.Script {
	t.Helper()
	s, err := script.Parse("lesson", lines(commands))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// taskOf returns a task whose goal has its limits and then its checks. always has commands "expect".
func taskOf(t *testing.T, goal, always string) *Task {
	t.Helper()
	commandsOf := func(text string) []command.Command {
		return say.Each(parse(t, text).Lines, func(l script.Line) command.Command { return l.Command })
	}
	all := commandsOf(goal)
	return &Task{Limits: Limits(all[0].Args), Checks: all[1:], Always: commandsOf(always)}
}

// lessonOf returns the tasks of a lesson. Each is "SETUP => GOAL", on a cluster of three nodes.
func lessonOf(t *testing.T, tasks ...string) (all Assignments) {
	t.Helper()
	for i, task := range tasks {
		setup, goal, _ := strings.Cut(task, " => ")
		id := TaskID{Lesson: "week", Number: i + 1, Title: fmt.Sprint("T", i+1), Setup: fmt.Sprintf("%08d", i), Goal: fmt.Sprintf("%08d", i)}
		all = append(all, Assignment{id, taskOf(t, goal, ""), parse(t, "cluster nodes=3; "+setup)})
	}
	return all
}

// describeMarks returns "TASK:POINTS", and what else each mark says.
func describeMarks(marks ...Mark) string {
	return strings.Join(say.Each(marks, func(m Mark) string {
		text := fmt.Sprint(m.Task, ":", m.Points)
		if m.TaskChanged {
			text += " changed"
		}
		for _, missing := range m.Missing {
			text += " -" + missing.Command
		}
		return strings.TrimSpace(text + " " + m.Error)
	}), ", ")
}

func TestEachFileGetsItsTaskAndItsReason(t *testing.T) {
	t.Parallel()
	const down2, down3 = " => student; expect node(1).up; expect !node(2).up", " => student allow=loop; expect !node(3).up"
	const unsolved2 = "2:0 -expect !node(3).up"
	otherSetup := errOtherSetup.Error()
	apart, nested := lessonOf(t, "tick 1"+down2, "settle"+down3), lessonOf(t, "settle"+down2, "settle; crash 2"+down3)
	for _, tt := range []struct {
		name       string
		tasks      Assignments
		file, want string
	}{
		{"only the failed check is missing", apart, "# task: 1; tick 2", "1:0 -expect !node(2).up"},
		{"the setup chooses the task", apart, "cluster nodes=3; settle; tick 1; tick 1; crash 2", unsolved2},
		{"the setup of a later task earns nothing", nested, "cluster nodes=3; settle; crash 2", unsolved2},
		{"a later task has no setup", lessonOf(t, "settle"+down2, down3), "# task: 2", unsolved2},
		{"a mark needs a header", apart, "cluster nodes=5; # the task begins here; crash 2", "0:0 line 1: " + otherSetup},
		{"an id is enough as a header", apart, "# id: 00000000-00000000; cluster nodes=5; # the task begins here; crash 2", "1:1"},
		{"a session has another setup", apart, "# task: 1; cluster nodes=3; crash 2; # end: x", "1:0 " + otherSetup},
		{"another setup", apart, "# task: 1; # id: 0000000f-00000000; crash 2", "1:1 changed"},
		{"another goal", apart, "# task: 1; # id: 00000000-0000000f; crash 2", "1:1 changed"},
		{"a blank line and a damaged id", apart, "# id: 5f; ; # task: 2; crash 2", unsolved2},
		{"a violation ends no file", lessonOf(t, "settle; violate vote-twice"+down3), "campaign 1; campaign 2; settle; crash 3", "1:1"},
		{"a file of the teacher", apart, "# task: 2; loop all task.go", unsolved2 + " line 2: loop: a student can only use a regular file in the folder of their script"},
		{"no task is solved", apart, "tick 2", `0:0 the file solves no task; a first line such as "# task: 1" shows what is missing`},
		{"an error in one task only", lessonOf(t, "crash 1"+down2, "settle"+down3), "ready 1", `0:0 the file solves no task; a first line such as "# task: 1" shows what is missing`},
		{"another lesson", apart, "# lesson: tour", "0:0 the file is for the lesson tour, which is not graded here"},
		{"another task", apart, "# task: 3", "0:0 the file is for task 3, but there is no such task"},
		{"no text", apart, "\x00", "0:0 the file is a binary file; a script is UTF-8 text"},
	} {
		marks, err := tt.tasks.Grade(write(t, lines(tt.file)), 1000)
		if got := describeMarks(marks...); err != nil || got != tt.want {
			t.Errorf("%s: the marks are %q (%v), want %q", tt.name, got, err, tt.want)
		}
	}
}

// endlessCheck needs more work than a condition may take.
const endlessCheck = `expect len(reduce(1..40, #acc + #acc, "x")) > 0`

func TestAFaultOfTheLessonGivesNoMark(t *testing.T) {
	t.Parallel()
	for _, task := range []string{"restart 1 => student; expect true", "settle => student; " + endlessCheck} {
		if marks, err := lessonOf(t, task).Grade(write(t, "tick 1"), 1000); err == nil {
			t.Errorf("%s: the marks are %s, want an error", task, describeMarks(marks...))
		}
	}
}

func TestAFileThatIsStoppedFailsOnlyTheTaskThatItNames(t *testing.T) {
	t.Parallel()
	tasks := lessonOf(t, "settle => student; expect true", "settle => student; expect true")
	for file, want := range map[string]string{"# task: 2": "2:0 i/o timeout", "tick 1": "0:0 i/o timeout"} {
		if got := describeMarks(tasks.Failed(write(t, file), os.ErrDeadlineExceeded)); got != want {
			t.Errorf("%s: the mark is %q, want %q", file, got, want)
		}
	}
}

func TestTheMovesOfAFileFollowItsSetup(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ saved, written, file, want string }{
		{"settle", "settle; settle", "cluster; settle; settle; tick 1", "[tick 1] 3"},
		{"settle", "settle", "cluster; settle", "[] 2"},
		{"settle", "settle", "cluster; tick 1", "[tick 1] 0"},
		{"settle", "settle", "settle; tick 1", "[tick 1] 0"},
		{"settle", "settle", "settle", "[settle] 0"},
		{"step 2", "step 2", "cluster; step 5", "[step 3] 1"},
		{"step 2; tick 1", "step 2; tick 1", "cluster; step 5; tick 1", "[step 5 tick 1] 0"},
		{"step 2", "step 2", "cluster; tick 1 5", "[tick 1 5] 0"},
	} {
		sub, err := parseSubmission("a.raft", lines(tt.file), parse(t, "cluster").Lines[0].Command)
		moves, fit := sub.findMoves(parse(t, tt.saved).Lines, parse(t, tt.written).Lines)
		got := fmt.Sprint(say.Each(moves, func(l script.Line) string { return l.Command.String() }), " ", fit)
		if err != nil || got != tt.want {
			t.Errorf("%+v: the moves and the fit are %s (%v)", tt, got, err)
		}
	}
}

func TestAHeaderMeansTheTaskThatIsMostLikeIt(t *testing.T) {
	t.Parallel()
	tasks := Assignments{
		{ID: TaskID{"week", 1, "A", "s1", "g1"}}, {ID: TaskID{"week", 2, "B", "s2", "g2"}}, {ID: TaskID{"week (1)", 1, "A", "s1", "g1"}},
	}
	for id, want := range map[TaskID]string{
		{"WEEK", 1, "A", "s1", "g1"}:     "[0]",
		{"week (1)", 1, "A", "s1", "g1"}: "[2]",
		{"week", 9, "B", "s9", "g9"}:     "[1]",
		{"week", 2, "Z", "s2", "g9"}:     "[1]",
		{"week", 2, "Z", "s9", "g9"}:     "[]",
		{"week", 9, "Z", "s2", "g9"}:     "[]",
		{"week", 9, "A", "s9", "g2"}:     "[1]",
		{"week", 9, "A", "s1", "g2"}:     "[0]",
	} {
		if got := fmt.Sprint(tasks.meantBy(id)); got != want {
			t.Errorf("%v means the tasks %s, want %s", id, got, want)
		}
	}
}

func TestSetupAndNumberAloneFitOnlyAFileThatSolvesTheTask(t *testing.T) {
	t.Parallel()
	tasks := lessonOf(t, "settle => student; expect !node(2).up")
	const otherGoal, unsolved = "# task: 1; # solution: seen; # id: 00000000-0000000f; ", "1:0 changed -expect !node(2).up"
	const noTask = "0:0 no task fits the file: task 1 has another title and another goal now, and the file does not solve it"
	for file, want := range map[string]string{
		otherGoal + "# title: Old; crash 2":                  "1:1 changed",
		otherGoal + "# title: Old; crash 3":                  noTask,
		otherGoal + "# title: Old":                           noTask,
		otherGoal + "# title: T1":                            unsolved,
		otherGoal + "# title: Old; # id: 0000000f-00000000":  unsolved,
		"# task: 1; # solution: seen; # title: Written here": "1:0 -expect !node(2).up",
	} {
		marks, err := tasks.Grade(write(t, lines(file)), 1000)
		if got := describeMarks(marks...); err != nil || got != want || marks[0].SawSolution != (want != noTask) {
			t.Errorf("%s: the marks are %+v (%v), want %q", file, marks, err, want)
		}
	}
	if m := tasks.Failed(write(t, lines(otherGoal)), os.ErrDeadlineExceeded); m.Index != NoTask || m.SawSolution {
		t.Errorf("a file that is stopped has the mark %+v", m)
	}
}
