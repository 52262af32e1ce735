package class

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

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

func TestTheJournalHasWhoHasSeenAResultWithoutAVote(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	anna, ben, gone := c.join("anna"), c.join("ben"), c.join("gone")
	gone.seat.guest.line.Store(nil)
	anna.Press("1")
	ben.follow()
	if text := c.readHandIn(journal.FileName); strings.Contains(text, `"kind":"result"`) {
		t.Fatalf("during the vote, the journal is\n%s", text)
	}
	c.teacher.Press(" ")
	anna.follow()
	ben.follow()
	gone.follow()
	text := c.readHandIn(journal.FileName)
	if !strings.Contains(text, `"kind":"result","place":2`) || strings.Count(text, `"kind":"result","place"`) != 1 {
		t.Errorf("the journal is\n%s", text)
	}
}

func TestTheNamePromptSaysWhyItStaysOpen(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	_ = c.join("anna").seat.guest.student.SetName("A")
	for _, size := range []tea.WindowSizeMsg{{Width: 80, Height: 24}, {Width: 100, Height: 30}, {Width: 160, Height: 50}} {
		other := c.join(fmt.Sprint(size.Width))
		other.Send(func() { other.seat.guest.lacksName = true })
		other.Update(size)
		other.Press("A", "enter")
		other.Shows("A is in use")
		other.Press("enter")
		other.Lacks("A is in use")
	}
}
