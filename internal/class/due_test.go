package class

import (
	"strings"
	"testing"
	"time"

	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

var past, future = time.Date(2020, 3, 21, 17, 0, 0, 0, time.UTC), time.Date(2120, 3, 21, 17, 0, 0, 0, time.UTC)

// readTimes returns the times in the row of the first place.
func (c *savedClass) readTimes() []string {
	c.readAnswers()
	lines := strings.Split(c.readHandIn("answers.csv"), "\n")
	cells := strings.Split(lines[1], ",")
	return cells[len(cells)-strings.Count(lines[0], " (time)"):]
}

// castAt gives a place a vote from another time. option counts from 1.
func (h *Hall) castAt(q asked, place, option int, at time.Time) {
	e := q.step().Event(journal.Answered, place, lessonstate.ChoiceOf(option-1))
	e.Time = at
	h.votes.note(e)
}

// castAt gives the first place a vote from an earlier time on the first question.
func (c *savedClass) castAt(option int, at time.Time) {
	c.hall.castAt(asked{c.homework[0].Key(), 0}, 1, option, at)
}

func TestStudentsSeeTheDeadline(t *testing.T) {
	c := beginPollAsHomework(t)
	c.hall.SetDue(&future)
	anna := c.join("anna")
	anna.Shows("due 2120-03-21 17:00 UTC")
	anna.Enter("walk poll")
	anna.Press("1")
	anna.Shows("due 2120-03-21 17:00 UTC")
	anna.Lacks("late")
	if want := "--due 2120-03-21T17:00:00Z"; !strings.Contains(c.hall.Start.formatCommand(), want) {
		t.Errorf("%q lacks %q", c.hall.Start.formatCommand(), want)
	}
}

func TestAnAnswerHasItsTimeAlsoAfterARestart(t *testing.T) {
	c := beginPollAsHomework(t)
	anna, before := c.join("anna"), time.Now().Truncate(time.Second)
	c.castAt(1, past)
	anna.Enter("walk poll")
	anna.Press("1", " ", " ", "2") // the same answer again keeps its time
	c.restart(anna)
	times := c.readTimes()
	if second, err := time.Parse(time.RFC3339, times[1]); times[0] != "2020-03-21T17:00:00Z" || err != nil || second.Before(before) {
		t.Errorf("the times are %q", times)
	}
}

func TestALateAnswerIsCalledLateAndReplacesNoPunctualOne(t *testing.T) {
	c := beginPollAsHomework(t)
	c.hall.SetDue(&past)
	anna := c.join("anna")
	c.castAt(1, past)
	anna.Enter("walk poll")
	anna.Press("2")
	anna.Shows("your earlier answer counts, unless it is extended")
	anna.Press(" ", " ", "1")
	anna.Shows("it is late")
	anna.Press("2", " ")
	c.jump(anna, pollQuestions, " ")
	anna.Shows("late answers: 1")
	if got := c.readAnswers()["1"]; got != ",1,1,1+2,1,2" { // the late answer is no part of the score
		t.Errorf("the row is %q", got)
	}
}

func TestALateHandInIsCalledLate(t *testing.T) {
	for due, isLate := range map[time.Time]bool{past: true, future: false} {
		c := beginSavedClass(t, nil)
		c.hall.SetHomework([]*walkthrough.Lesson{week5(t)})
		c.hall.SetDue(&due)
		ben := c.join("ben")
		ben.Enter("walk week5")
		ben.Press("1", " ")
		ben.openStep(1)
		ben.Press("I") // a file with only this hint is no work
		ben.Enter("hand-in Ben")
		ben.Lacks("late files")
		ben.Enter("campaign 3; settle")
		anna := c.join("anna")
		anna.Enter("hand-in Anna", "walk week5")
		anna.Press("1", " ")
		anna.openStep(1)
		for _, line := range []string{"campaign 3; settle", "hand-in"} {
			if anna.Enter(line); strings.Contains(anna.M.View(), "late files: 1") != isLate {
				t.Errorf("with the deadline %v, %q shows\n%s", due, line, anna.M.View())
			}
		}
	}
}

func TestAResumedClassKeepsItsDeadlineUntilItIsEnded(t *testing.T) {
	c := beginPollAsHomework(t)
	c.hall.SetDue(&future)
	c.restart(c.join("anna"))
	c.join("anna").Shows("due 2120-03-21 17:00")
	c.hall.SetDue(nil)
	c.restart()
	c.join("anna").Lacks("due 2120")
}
