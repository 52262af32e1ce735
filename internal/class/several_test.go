package class

import (
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/walkthrough"
)

const (
	boxOne, boxTwo, boxThree = "- one :: node(1).lead == 2\n  It has won.\n", "- two :: node(2).lead == 1\n  It has voted.\n", "- three :: node(3).lead == 1\n"
	// quizText has a question with four long options, and one with several marks.
	quizText = "+++\ntitle = 'Quiz'\nlang = 'en'\nminutes = 1\n+++\n## Single\n```question ordered\nWho leads after the campaign of n1, which has as long a log as both other nodes have?\n" +
		"- the node n1 :: leader == 1\n- the node n2 :: leader == 2\n  It has not campaigned.\n- the node n3 :: leader == 3\n- nobody :: leader == 0\n" +
		"> A majority has voted for it, and that is all that a candidate needs. The other nodes follow it from now on.\n```\n```raft view=ring\nsettle\n---\ncampaign 1\nsettle\n```\n" +
		"## Several\n```question ordered several\nWho follows?\n" + boxOne + boxTwo + boxThree + "```\n```raft\nput x 1\nsettle\n```\n"
)

func parseQuiz(t *testing.T, edits ...string) *walkthrough.Lesson {
	l, err := walkthrough.Parse("quiz.md", strings.NewReplacer(edits...).Replace(quizText))
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// turn lets the teacher press some keys, and shows the result to the students.
func (c *savedClass) turn(keys string, students ...seated) {
	for _, key := range keys {
		c.teacher.Press(string(key))
		if c.teacher.M.Player.On() {
			c.teacher.PlayToTheEnd()
		}
		for _, s := range students {
			class := s.M
			s.Send(func() { followedBy(class).take(class, c.hall.stage.get()) })
		}
	}
}

func TestALateVoteLeavesTheStudentWithTheClass(t *testing.T) {
	c := beginSavedClass(t, parseQuiz(t))
	late, curious := c.join("late"), c.join("curious")
	c.turn("  ", late, curious) // nobody has voted
	late.Press("2")
	late.Shows("the vote is closed")
	if followedBy(late.M).away || len(c.hall.listChoices(c.lesson, 0)) > 0 {
		t.Errorf("the digit has done something:\n%s", late.M.View())
	}
	curious.Press(">")
	curious.Shows("free play")
	for c.teacher.M.Mode().Lesson().Step == 0 {
		c.turn(" ", curious)
	}
	curious.Lacks("free play")
	if got, want := curious.M.Frame().Page, c.teacher.M.Frame().Page; got != want || curious.M.Viewer.At() != c.teacher.M.Viewer.At() {
		t.Errorf("the student does not see the picture of the question:\n%s", curious.M.View())
	}
	curious.Press(">")
	c.turn("Ab", curious)
	curious.Shows("free play") // the question is not new
}

func TestEachStudentReadsWhyTheirOwnOptionIsWrong(t *testing.T) {
	c := beginSavedClass(t, parseQuiz(t))
	wrong, right := c.join("wrong"), c.join("right")
	wrong.Press("2")
	right.Press("1")
	c.turn("Ab", wrong, right)
	if rows := regexp.MustCompile(`(?m)^│ +\d [█ ]+\d  (the node n\d|nobody) *│$`).FindAllString(c.teacher.M.View(), -1); len(rows) != 4 {
		t.Errorf("the bars have no row each:\n%s", c.teacher.M.View())
	}
	for range 2 { // the explanation has a click of its own
		c.turn(" ", wrong, right)
		wrong.Shows("✗ the node n2 · It has not campaigned.")
		right.Lacks("It has not campaigned.")
	}
	wrong.Shows("A majority has voted")
}

func TestAQuestionWithFiveOptionsCountsItsVotersInTheHeading(t *testing.T) {
	c := beginSavedClass(t, parseQuiz(t, "- nobody", "- the node n4 :: leader == 4\n- nobody"))
	c.join("anna").Press("5")
	c.teacher.Shows("── 1 of 1 have answered ──")
}

func TestAClassVotesWithSeveralMarks(t *testing.T) {
	c := beginSavedClass(t, parseQuiz(t))
	anna, ben := c.join("anna"), c.join("ben")
	anna.Press("1")
	ben.Press("1")
	c.turn("   ", anna, ben)
	anna.Press("2", "3")
	ben.Press("1", "1")
	c.teacher.Send(func() {})
	c.teacher.Shows("1 of 2 have answered")
	ben.Press("1", "3")
	c.turn("Ab", anna, ben)
	c.teacher.Shows("2 of 2 have answered", "1 [ ] ██████        1  one", "3 [ ] ████████████  2  three")

	c.lesson = parseQuiz(t, boxOne+boxTwo+boxThree, boxThree+boxOne+boxTwo)
	c.restart(anna, ben)
	anna, ben = c.join("anna"), c.join("ben")
	ben.Shows("1 [x]", "2 [x]", "3 [ ]")
	c.turn(" ", anna, ben)
	c.teacher.Shows("2× [x] three", "1× [ ] one", "1 of 2 have all boxes right")
	ben.Shows("✗ one · It has won.", "✗ two · It has voted.")
	anna.Lacks("✗")

	c.turn(" ", anna, ben)
	c.teacher.Shows("step  1 100% (2 of 2)", "step  2  50% (1 of 2)")
	anna.Shows("2 of 2 questions answered right")
	anna.Lacks("100%", "again")
	ben.Press("C", "1", "3", " ")
	ben.PlayToTheEnd()
	ben.Shows("yours", "all boxes are right")
	if tallies := c.hall.listTallies(c.teacher.M.Mode().Lesson()); tallies[1].Right != 1 {
		t.Errorf("the second try has changed the votes: %v", tallies)
	}
}

func TestAVoteIsDroppedIfItsQuestionChangesItsKind(t *testing.T) {
	c := beginSavedClass(t, parseQuiz(t))
	anna := c.join("anna")
	anna.Press("4")
	c.lesson = parseQuiz(t, "```question ordered\n", "```question ordered several\n")
	c.restart(anna)
	c.join("anna").Shows("Your vote in step 1 is dropped")
}

// Erik has voted for the first option of each question.
func TestReleasedClassKeepsItsVotesInThePractice(t *testing.T) {
	for name, questions := range map[string]int{"practice-elections": 12, "practice-replication": 11} {
		forEachReleased(t, "13c8252a", name, func(t *testing.T, c releasedClass) {
			c.lesson = walkthrough.OwnLesson("en", name)
			c.start("other", true)
			erik := c.comeBack("erik-" + name)
			votes := c.hall.votes.sheetOf(erik.seat.guest.number, name, false).Answers
			for step := 1; step <= questions; step++ {
				if votes[step] != 1 {
					t.Errorf("%s: the vote in step %d is %d", name, step+1, votes[step])
				}
			}
			if step := c.teacher.M.Mode().Lesson().Step; len(votes) != questions || step != questions || strings.Contains(c.said, "dropped") {
				t.Errorf("%s: the votes are %v, the teacher is at step %d, and reads %s", name, votes, step+1, say.Printable(c.said))
			}
		})
	}
}
