package grade

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/session"
)

const (
	elected   = "cluster nodes=3\nsettle\ncampaign 1\nsettle\n"
	otherCopy = `line 5: the setup has "put x 1" here; a copy of it must reach the same state`
)

func TestATypedFileGetsTheMarksOfACleanOne(t *testing.T) {
	t.Parallel()
	tasks := lessonOf(t,
		"settle; campaign 1; settle; put x 1; settle => student without=stop; expect !node(2).up",
		"settle; campaign 1; settle => student without=crash; expect !node(3).up")
	const noTask = `0:0 the file solves no task; a first line such as "# task: 1" shows what is missing`
	for _, tt := range []struct{ file, want, doubt string }{
		{"tick\u00a01; save a; tick 1; save\ncrash 2", "1:1", ""},
		{"Anna Li\n----\n# task: 2\nstop 3", "2:1", `title: line 1: unknown command "Anna"`},
		{"Add a crash\ncrash 2", "1:1", "title: line 1: Add: "},
		{"Anna Li\ntick 1", noTask, `title: line 1: unknown command "Anna"`},
		{"crash 2\nThank you!", "1:1", ""},
		{"crash 2\nThe other one:\nstop 3", "1:1, 2:1", `ends before its last command: line 2: unknown command "The"`},
		{"crash 2; cluster nodes=3; stop 3", "1:1", "ends before its last command: line 1: cluster: "},
		{"crash 2\n" + elected + "stop 3", "1:1, 2:1", ""},
		{"crash 2\n\u00a0:Cluster nodes=3; settle; campaign 1; settle\nsettel", `1:1, 2:0 -expect !node(3).up line 3: unknown command "settel"; did you mean settle?`, "line 3"},
		{"# task: 2\nstop 3\n# lesson: week\n# task: 1\ncrash 2", "2:1, 1:1", ""},
		{"Task 1\ncrash 2\n## 任务 2\nstop 3", "1:1, 2:1", "title: line 1"},
		{"tick 1\n# task 1, the second part\ncrash 2\n# task 1 is done", "1:1", ""},
		{"# task: 1\ncrash 3\n# task: 1\ncrash 2", "1:1", ""},
		{"tick 1\nstop 2\nsettel", noTask, `as task 1: line 2: stop: the goal does not allow this command; as task 2: line 3: unknown command "settel"`},
		{elected + "put x 1 via 1\nsettle\ncrash 2", "1:1", ""},
		{elected + "settle\nput x 1\nsettle\nsettle\ncrash 2", "1:1", ""},
		{"settle\ncampaign 1\nsettle\nput x 1 via leader\nsettle\ncrash 2", "1:1", ""},
		{elected + "put x 1 via 1\nsettle\ntick 1", "1:0 -expect !node(2).up", ""},
		{elected + "put x 1 via 1\nsettle\nstop 3", "2:1", ""},
		{"cluster nodes=3\nsettle\nsettle\ncampaign 1\nsettle\ntick 1", "2:0 -expect !node(3).up", ""},
		{elected + "put x 2\nsettle\ncrash 2", "2:0 -expect !node(3).up line 7: crash: the goal does not allow this command", "as task 1: " + otherCopy},
		{"settle\ntick 1", noTask, "solves no task"},
		{"crash 2\nstop 3", "1:1, 2:1", ""},
		{"# 1\ncrash 2\ncrash 1\n\n# Exercise 2\nstop 3", "1:1, 2:1", ""},
		{"# Task 1\ntick 1\n# task 1 needs a crash now\ncrash 2\ntick 1", "1:1", ""},
		{"# Task 2\nput y 1\nsettle\n# task 2 needs the key\nstop 3", "2:1", ""},
		{"› tick 1\n › crash 2", "1:1", ""},
	} {
		marks, err := tasks.Grade(write(t, tt.file), 1000)
		doubt := ""
		for _, m := range marks {
			doubt += m.Causes()
		}
		if got := describeMarks(marks...); err != nil || got != tt.want || !strings.Contains(doubt, tt.doubt) || tt.doubt == "" && doubt != "" {
			t.Errorf("%q: the marks are %q (%v), with the doubt %q", tt.file, got, err, doubt)
		}
	}
}

func TestACommentInsideASolutionIsNoFailedAttempt(t *testing.T) {
	t.Parallel()
	tasks := lessonOf(t, "settle => student; expect !node(2).up && !node(3).up", "settle => student; expect !node(1).up")
	marks, err := tasks.Grade(write(t, "crash 2\n# task 1 needs another crash\ncrash 3"), 1000)
	if got := describeMarks(marks...); err != nil || got != "1:1" {
		t.Errorf("the marks are %q (%v)", got, err)
	}
}

func TestATypedFileReachesAGoalAsACleanOne(t *testing.T) {
	t.Parallel()
	goal := open(t, elected+"put x 1\nsettle\nstudent only=crash\nexpect !node(2).up\nexpect !node(3).up")
	for file, want := range map[string]string{
		"crash 2;crash\u30003":                                "2 ",
		"// mine\ncrash 2; crash 3":                           `2 the text above the first command is taken for a title: line 1: unknown command "//"; "help" lists the commands`,
		elected + "put x 1; settle; crash 2; crash 3":         "2 ",
		elected + "put x 1 via 1\nsettle\ncrash 2\ncrash 3":   "2 ",
		elected + "put x 2\nsettle\ncrash 2":                  "0 " + otherCopy + "; line 3: campaign: the goal does not allow this command; it allows crash, and running the cluster",
		"crash 1\ncluster nodes=3\ncrash 2\ncrash 3\ncluster": "2 ",
		"crash 2\ncluster nodes=5\ncrash 2\ncrash 3":          "1 line 2: cluster: the goal does not allow another value of nodes",
	} {
		if r := goal.Run(write(t, file), 1000); fmt.Sprint(r.Points, " ", r.Causes()) != want {
			t.Errorf("%q has %d points and the doubt %q, want %q", file, r.Points, r.Causes(), want)
		}
	}
}

func TestACopyOfASetupWithACrashCanReachItsState(t *testing.T) {
	t.Parallel()
	goal := open(t, elected+"put x 1\nsettle\ncrash 3\nstudent only=restart\nexpect node(3).up")
	if r := goal.Run(write(t, elected+"put x 1 nowait\nsettle\ncrash 3\nrestart 3"), 1000); !r.Reached {
		t.Errorf("the result is %+v", r)
	}
}

func TestMovesThatReachTheSetupOfAnotherTaskKeepTheirPoint(t *testing.T) {
	t.Parallel()
	const down2, down3 = " => student; expect !node(2).up", " => student; expect !node(3).up"
	for file, tasks := range map[string]Assignments{
		"cluster nodes=3; settle; crash 2; tick 1; tick 1; tick 3": lessonOf(t, "settle"+down2, "settle; crash 2; tick 1 2"+down3),
		"cluster nodes=3; settle; tick 1; tick 1; crash 2":         lessonOf(t, "tick 3"+down2, "settle; tick 1 2"+down3),
	} {
		if marks, err := tasks.Grade(write(t, file), 1000); err != nil || describeMarks(marks...) != "1:1" {
			t.Errorf("%s: the marks are %q (%v)", file, describeMarks(marks...), err)
		}
	}
}

func TestACopyOfASetupReadsNoFile(t *testing.T) {
	t.Parallel()
	s := parse(t, "cluster; loop all other.go")
	if _, err := statesAfter(s.Lines[0].Command, s.Lines[1:], 10); !errors.Is(err, errors.ErrUnsupported) {
		t.Errorf("the error is %v", err)
	}
}

func TestAMoveIsNotTakenForASetupWithAsManySteps(t *testing.T) {
	t.Parallel()
	goal := open(t, "cluster nodes=3\nslow-disk 1 5\nstudent\nrun 30\nexpect leader == 2")
	if r := goal.Run(write(t, "cluster nodes=3\nclock 2 400%"), 1000); !r.Reached {
		t.Errorf("the result is %+v", r)
	}
}

// The first move of each session needs its pin.
func TestEachOfTwoSavedSessionsInAFileCounts(t *testing.T) {
	t.Parallel()
	file := ""
	for task, move := range []string{"crash 2", "crash 3"} {
		on := session.New("")
		defer on.Close()
		until, _ := command.Parse("until false")
		for _, l := range parse(t, "cluster nodes=3; settle; campaign 1; settle").Lines {
			if _, err := on.Run(l.Command); err != nil {
				t.Fatal(err)
			}
		}
		_, pinErr := on.Run(until.WithPin(pin.Pin{Steps: 1}))
		_, moveErr := on.Do(move)
		saved, err := on.Saved()
		if err := errors.Join(pinErr, moveErr, err); err != nil {
			t.Fatal(err)
		}
		file += Header{Task: TaskID{Lesson: "week", Number: task + 1}}.Above(saved)
	}
	const setup = "settle; campaign 1; settle => student; expect !node(%d).up"
	marks, err := lessonOf(t, fmt.Sprintf(setup, 2), fmt.Sprintf(setup, 3)).Grade(write(t, file), 100)
	if got := describeMarks(marks...); err != nil || got != "1:1, 2:1" {
		t.Errorf("the marks are %q (%v) for\n%s", got, err, file)
	}
}
