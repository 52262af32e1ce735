package class

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/ui/lessons"
	"raftviz/walkthrough"
)

// presentFolder presents a lesson with one question for each file's name. The last one withholds its solutions.
func presentFolder(t *testing.T, names ...string) (c *savedClass, dir string) {
	c, dir = beginSavedClass(t, nil), t.TempDir()
	for i, name := range names {
		text := "+++\ntitle = 'My " + name + "'\nlang = 'en'\nminutes = 1\n+++\n## Why\n```question ordered\nWhich?\n- [x] a\n- b\n```\n"
		if i == len(names)-1 {
			text = strings.Replace(text, "minutes", "withhold = true\nminutes", 1)
		}
		if err := os.WriteFile(filepath.Join(dir, name+".md"), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	course, err := walkthrough.OpenDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	progress, _ := walkthrough.OpenProgress("")
	walk := lessons.Walk{Lesson: course.Lessons[0], Course: course, Progress: progress, Presents: walkthrough.Present(lessons.PresentationFile())}
	c.teacher = present(t, c.hall, c.hall.Present(walk))
	return c, dir
}

func TestWalkPrefersTheLessonsOfTheFolder(t *testing.T) {
	c, dir := presentFolder(t, "01-replication", "02-members", "03-end")
	anna := c.join("anna")
	anna.Enter("walk")
	anna.Shows("From your teacher", "My 02-members")
	anna.Press("esc")
	c.teacher.Enter("walk")
	c.teacher.Shows("Your lessons", "My 02-members")
	c.teacher.Press("esc")
	for _, name := range []string{"members", "02-members", filepath.Join(dir, "02-members.md")} {
		c.teacher.Enter("walk " + name + " step 1")
		for range 3 {
			if c.teacher.M.Mode().Lesson().Current() != nil {
				c.teacher.Press(" ")
			}
		}
		anna.follow()
		c.teacher.Shows("My 02-members", "My 03-end")
		anna.Shows("My 02-members", "My 03-end")
	}
	anna.Enter("walk members")
	if anna.Shows("My 02-members"); !anna.seat.guest.Rights().GetsNoSolutions {
		t.Error("a student can search for the solutions of the last lesson")
	}
}

func TestTheColumnsOfAnswersFollowTheLecture(t *testing.T) {
	c, _ := presentFolder(t, "01-replication", "02-quiz", "03-members", "04-quiz")
	for _, key := range []string{"election", "tour"} {
		c.hall.castAt(asked{key, 1}, 1, 1, past)
	}
	for _, l := range c.hall.lessons {
		c.hall.castAt(asked{l.Key(), 0}, 1, 1, past)
	}
	const want = "student,place,replication 1: Why (right: 1),'02-quiz 1: Why (right: 1),members 1: Why (right: 1),'04-quiz 1: Why (right: 1)," +
		"tour 2 (right: unknown),election 2 (right: unknown),score,"
	if got := string(c.hall.formatAnswers()); !strings.Contains(got, want) {
		t.Errorf("the file is\n%s", got)
	}
}

func TestTheExportLosesTheVotesThatAnEditHasDropped(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	anna := c.join("anna")
	anna.Press("1")
	c.showStep(anna, 1)
	anna.Press("1")
	c.readAnswers()
	edited, err := walkthrough.Parse("poll.md", strings.Replace(c.lesson.Source(), "- c\n", "- c\n- d\n", 1))
	if err != nil {
		t.Fatal(err)
	}
	c.lesson = edited
	c.restart(anna)
	for range 3 { // Anna does not come back
		c.readAnswers()
		c.restart()
	}
	if files, _ := filepath.Glob(filepath.Join(c.handIns, "*.csv")); len(files) != 1 || c.readAnswers()["1"] != ",1,1,0,1" {
		t.Errorf("the files are %q, and the first has %q", files, c.readAnswers())
	}
}
