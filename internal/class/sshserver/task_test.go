//go:build unix

package sshserver

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

const taskLesson = "+++\ntitle = 'Exam'\nlang = 'en'\nminutes = 1\n+++\n## A leader\n```raft\nsettle\n```\n" +
	"```task\nMake n2 the leader.\nstudent faults=0\nexpect leader == 2\nsolution:\ncampaign 2\nsettle\n```\n"

func TestTwoStudentsSolveATaskAndTheTeacherShowsOneSolution(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "exam.md")
	if err := os.WriteFile(file, []byte(taskLesson), 0o600); err != nil {
		t.Fatal(err)
	}
	p, w := newPresenter(t), newWatcher()
	p.seen.Store(new(w.saw))
	teacherSees := func(text string, press func(keys string), keys string) {
		t.Helper()
		w.want(text)
		press(keys)
		select {
		case <-w.shown:
		case <-time.After(waitLimit):
			t.Fatalf("the teacher does not see %q", text)
		}
	}
	var students [2]*client
	for i := range students {
		students[i] = connect(t, p.address, "student")
		students[i].wait("What you will see")
	}
	teacherSees("0 of 2 have solved it", p.press, ":walk '"+file+"'\r")
	for _, s := range students {
		s.wait("solve it on your own cluster")
		s.press("\ra") // without a name
		s.wait("I hint")
	}
	first, second := students[0], students[1]
	teacherSees("1 of 2 have solved it", first.press, ":tick 1\r:campaign 2\r:settle\r")
	first.wait("Solved in 3 moves")
	second.press(":crash 1\r")
	second.wait("this is fault 1")
	teacherSees("2 of 2 have solved it", second.press, ":tick 2 20\r:settle\r")
	first.press("q")
	first.wait("solve it on your own cluster")
	teacherSees("show everybody the solution of student 2", p.press, "A")
	p.press("j\r") // the first row shows no solution
	first.wait("student 2: tick 2 20; settle")
	p.quit()
}
