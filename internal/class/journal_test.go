package class

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftviz/ui/lessons/journal"
)

func TestANameIsKeptIfTheFileOfItsPlaceIsOlder(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	anna := c.join("anna")
	_ = anna.seat.guest.student.SetName("Ann")
	anna.save()
	for range 2 { // a second name must be given twice
		_ = anna.seat.guest.student.SetName("Anna Li")
	}
	anna.Press("1")
	c.restart()
	if row := c.readAnswers()["1"]; !strings.HasPrefix(row, "Anna Li,1,1,") {
		t.Errorf("the absent student has the row %q", row)
	}
	c.join("anna")
	if row := c.readAnswers()["1"]; !strings.HasPrefix(row, "Anna Li,1,1,") {
		t.Errorf("the returned student has the row %q", row)
	}
}

func TestAResumedClassAwaitsTheVotesOfThoseWhoAreNotBack(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	anna, ben, cem := c.join("anna"), c.join("ben"), c.join("cem")
	anna.Press("1")
	c.restart(anna, ben, cem)
	c.join("anna")
	c.teacher.Send(func() {})
	c.teacher.Shows("1 of 3 have answered")
}

func TestAStudentIsToldThatAFloodOfAnswersDoesNotCount(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	anna, now := c.join("anna"), time.Now()
	c.hall.votes.now = func() time.Time { return now }
	for i := range 100 {
		c.hall.castAt(asked{c.lesson.Key(), 0}, 1, 1+i%2, now)
	}
	anna.Press("1")
	anna.Shows("changed this answer too often")
	now = now.Add(time.Second)
	anna.Press("1")
	anna.Shows("you chose answer 1")
}

func TestTheJournalNamesTheExportsThatWereThereBeforeIt(t *testing.T) {
	c := &savedClass{t: t, state: filepath.Join(t.TempDir(), "class"), handIns: t.TempDir(), lesson: pollLesson(t)}
	for _, name := range []string{"answers.csv", "answers-7.csv"} { // the second one comes after the journal
		if err := os.WriteFile(filepath.Join(c.handIns, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
		c.start("code", false)
		c.join("anna").Press("1")
	}
	text := c.readHandIn(journal.FileName)
	if strings.Count(text, `"kind":"found"`) != 1 || !strings.Contains(text, `"file":"answers.csv"`) {
		t.Errorf("the journal is\n%s", text)
	}
}
