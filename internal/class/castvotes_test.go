package class

import (
	"slices"
	"strings"
	"testing"

	"raftviz/walkthrough"
)

// This file tests that each vote which was cast counts.

func TestAVoteCountsAlthoughItsAnswerWasNeverShown(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	anna, ben := c.join("anna"), c.join("ben")
	anna.Press("1")
	ben.Press("2")
	if rows := c.readAnswers(); rows["1"] != ",1,1,1,1" || rows["2"] != ",2,2,0,1" {
		t.Errorf("the rows are %q", rows)
	}
	c.teacher.Press("A", "n")
	c.teacher.Lacks("answered right") // the class could see it, and still votes
	c.teacher.Press("esc")
	ben.Press("1")
	ben.Shows("you chose answer 1")

	c.teacher.Enter("walk tour")
	c.teacher.Press("A", "n")
	c.teacher.Shows("poll: 1 of 1 question answered right")
	if !c.hall.votes.isFrozen(asked{c.lesson.Key(), 0}) {
		t.Error("the vote can change after the list has judged it")
	}
}

func TestTheListOfScoresLeavesAVoteOpenThatThePresenterHasNotPassed(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	anna := c.join("anna")
	c.showStep(anna, 2)
	anna.Press("2")
	c.teacher.Press("backspace", "A", "n", "esc")
	c.showStep(anna, 2)
	anna.Press("1")
	anna.Shows("you chose answer 1")
}

const plainText = "+++\ntitle = 'Plain'\nlang = 'en'\nminutes = 1\n+++\n## Quorum\n" +
	"```question\nWho counts for the quorum?\n- learners\n- [x] voters\n- clients\n- nobody\n```\n"

// voteOnPlain returns a class in which Anna has voted for the learners, and Ben for the voters.
func voteOnPlain(t *testing.T) (c *savedClass, edit func(replacements ...string)) {
	parse := func(replacements ...string) *walkthrough.Lesson {
		l, err := walkthrough.Parse("plain.md", strings.NewReplacer(replacements...).Replace(plainText))
		if err != nil {
			t.Fatal(err)
		}
		return l
	}
	c = beginSavedClass(t, parse())
	anna, ben := c.join("anna"), c.join("ben")
	anna.choose("learners")
	ben.choose("voters")
	c.restart(anna, ben)
	return c, func(replacements ...string) {
		c.lesson = parse(replacements...)
		c.restart()
	}
}

func TestANewWordingKeepsTheVotes(t *testing.T) {
	for _, tt := range []struct{ edit, want []string }{
		{[]string{"the quorum", "a quorum"}, []string{"learners", "voters"}},
		{[]string{"learners", "each learner"}, []string{"each learner", "voters"}},
		{[]string{"learners", "a", "voters", "b", "clients", "c", "nobody", "d"}, []string{"a", "b"}},
		{[]string{"- learners\n", "", "nobody\n", "nobody\n- learners\n", "voters", "each voter"}, []string{"each voter", "learners"}},
		{[]string{"the quorum", "a quorum", "## Quorum", "## Other"}, nil},
		{[]string{"the quorum", "no quorum", "[x] ", "", "- learners", "- [x] learners"}, nil},
		{[]string{"- nobody\n", ""}, nil},
	} {
		c, edit := voteOnPlain(t)
		edit(tt.edit...)
		if got := slices.Sorted(slices.Values(c.listVotes())); !slices.Equal(got, tt.want) {
			t.Errorf("after %q, the votes are for %q, want %q", tt.edit, got, tt.want)
		}
		if isWarned := strings.Contains(c.said, "dropped"); isWarned != (tt.want == nil) {
			t.Errorf("after %q, the start says %s", tt.edit, c.said)
		}
	}
}

func TestVotesThatReturnAreNotCalledDropped(t *testing.T) {
	c, edit := voteOnPlain(t)
	edit("- nobody\n", "")
	edit()
	if len(c.listVotes()) != 2 || strings.Contains(c.said, "dropped") {
		t.Errorf("the votes are %q, and the start says %s", c.listVotes(), c.said)
	}
}
