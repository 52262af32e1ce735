package class

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/walkthrough"
)

// openHomework returns a student of a hall without a presenter, which offers testdata/week5.md under a name.
func openHomework(t *testing.T, name string, edits ...string) (c taskClass, folder string) {
	text, _ := os.ReadFile("testdata/week5.md")
	lesson, err := walkthrough.Parse(name+".md", strings.NewReplacer(edits...).Replace(string(text)))
	if err != nil {
		t.Fatal(err)
	}
	h, folder := NewHall(1), t.TempDir()
	h.AcceptHandIns(folder)
	h.SetHomework([]*walkthrough.Lesson{lesson})
	return taskClass{t: t, hall: h, student: join(t, h)}, folder
}

func TestAStudentFindsTheHomeworkAndHandsItIn(t *testing.T) {
	c, folder := openHomework(t, "week5", "minutes =", "withhold = true\nminutes =")
	c.student.Shows("with 1 lesson from your teacher")
	c.tells("solutions handed in as Anna: 0", "hand-in Anna")
	c.tells("From your teacher", "walk")
	c.student.Lacks("Your turn")
	c.student.Press("enter", "1", " ")
	c.student.openStep(1)
	c.tells("withholds its solutions", "solution")
	c.tells("the class withholds", "can leader == 3")
	c.tells("can", "why leader")
	c.student.Shows("replays are switched off now")
	c.student.Lacks("try  ", "ticks, ", "is elected")
	c.student.Press("esc")
	c.tells("task 1 is handed in as Anna", "campaign 3", "settle")
	if _, err := os.Stat(filepath.Join(folder, "anna+week5-task1.raft")); err != nil {
		t.Error(err)
	}
	c.tells("lessons are week5, five-minutes", "walk week6")

	c.student.Enter("walk tour")
	c.student.Press("L", "up", "enter")
	c.tells("withholds the solutions of all lessons", "solution")
}

func TestHomeworkTakesTheNameButNotTheNumberOfALesson(t *testing.T) {
	c, _ := openHomework(t, "minority")
	for asked, want := range map[string]*walkthrough.Lesson{"minority": c.hall.homework[0], "12": walkthrough.OwnLesson("en", "minority")} {
		if c.student.Enter("walk " + asked); c.student.M.Mode().Lesson().Lesson.Whole() != want {
			t.Errorf("walk %s shows\n%s", asked, c.student.M.View())
		}
	}
}

const peekText = "+++\ntitle = 'Peek'\nlang = 'en'\nminutes = 1\n+++\n## Welcome\nHello.\n" +
	"## A put\n```question ordered\nWhich index is committed?\n- 4 :: node(2).commit == 4\n- 5 :: node(2).commit == 5\n```\n" +
	"```raft\nsettle\ncampaign 1\nsettle\n---\nput x 1\nsettle\n```\n## It is five\nDone.\n"

// beginPeek returns a student at the open question of a homework.
func beginPeek(t *testing.T) seated {
	lesson, err := walkthrough.Parse("peek.md", peekText)
	if err != nil {
		t.Fatal(err)
	}
	c := beginSavedClass(t, nil)
	c.hall.SetHomework([]*walkthrough.Lesson{lesson})
	s := c.join("anna")
	s.Enter("walk peek step 2")
	s.Shows("Which index")
	return s
}

func TestHomeworkClosesTheStepsAfterAnOpenQuestion(t *testing.T) {
	s := beginPeek(t)
	s.Press("1", "L")
	s.Lacks("It is five")
	s.Press("down", "enter")
	s.Shows("Which index", "answer the question of step 2 first")
	s.Enter("walk peek step 3")
	s.Shows("Which index", "answer the question of step 2 first")

	s.Press(" ")
	s.PlayToTheEnd()
	s.Press("backspace", "L", "down", "enter")
	s.Shows("3 of 3: It is five")
}

func TestTheClusterOfAHomeworkTakesNoCommandAtAnOpenQuestion(t *testing.T) {
	s := beginPeek(t)
	before := s.M.Viewer.State().Branch
	s.Enter("put x 1; settle")
	s.Shows("answer the question first")
	if s.Press("S", "T", "c"); s.M.Viewer.State().Branch != before {
		t.Errorf("the cluster has run:\n%s", s.M.View())
	}

	s.Press("2", " ")
	s.PlayToTheEnd()
	s.Press("backspace")
	s.Do("put y 1", "settle", `expect node(2).kv["y"] == "1"`)
}
