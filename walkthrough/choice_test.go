package walkthrough

import (
	"context"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/say"
)

const severalQuestion = "## A\n```question ordered several\nWho is a follower?\n- n1 :: node(1).role == 'follower'\n  It has won.\n" +
	"- n2 :: node(2).role == 'follower'\n  It has voted.\n- n3 :: node(3).role == 'follower'\n```\n```raft\nsettle\ncampaign 1\nsettle\n```\n"

func TestTheClusterDecidesEachBox(t *testing.T) {
	l := lesson(t, severalQuestion)
	right, err := l.RightChoices(context.Background())
	if got := l.Steps[0].Question.OptionsOf(right[0]); err != nil || !slices.Equal(got, []int{1, 2}) {
		t.Fatalf("the options %v are right: %v", got, err)
	}
	handout := l.HandoutIn(say.Printer{}, right, func(int) string { return "a.svg" })
	for _, want := range []string{"**→** 2. n2", "**→** 3. n3", "**✗** 1. It has won.", "**✓** 2. It has voted."} {
		if !strings.Contains(handout, want) {
			t.Errorf("the handout lacks %q:\n%s", want, handout)
		}
	}
	err = lesson(t, strings.ReplaceAll(severalQuestion, "'follower'", "'candidate'")).Check(context.Background())
	if err == nil || !strings.Contains(err.Error(), "at least one must be right") {
		t.Errorf("without a right box, the error is %v", err)
	}
}

func TestMarksAreStoredByTheirConditions(t *testing.T) {
	q := lesson(t, severalQuestion).Steps[0].Question
	marks := q.Choose(q.Choose(-1, 0), 1)
	if q.Choose(q.Choose(marks, 0), 1) != -1 {
		t.Error("a second press does not take a mark back")
	}
	id, reversed := q.ChoiceID(marks), *q
	reversed.Options = []Option{q.Options[2], q.Options[1], q.Options[0]}
	if got := reversed.OptionsOf(reversed.FindChoice(id)); !slices.Equal(got, []int{1, 2}) {
		t.Errorf("in another order, the marks are %v", got)
	}
	single, shorter := Question{Options: q.Options}, Question{Options: q.Options[1:], Several: true}
	if single.FindChoice(q.ChoiceID(q.Choose(-1, 0))) >= 0 || q.FindChoice(single.ChoiceID(0)) >= 0 || shorter.FindChoice(id) >= 0 {
		t.Error("an answer counts for another question")
	}
}

func TestAWrongQuestionWithSeveralMarksIsRefused(t *testing.T) {
	for source, want := range map[string]string{
		"several\nWho?\n- [x] a\n- [x] b\n- c":                   "",
		"\nWho?\n- [x] a\n- [x] b":                               "2 options are marked as right",
		"several\nWho?\n- a\n- b":                                "no option is marked as right",
		"several\nWho?\n- a :: true\n- b :: true":                "two options are the same: true",
		"review-step=2\nWho?\n- [x] a\n- b":                      "review-step= follows review=",
		"review=election review-step=two\nWho?\n- [x] a\n- b":    "review-step= follows review=",
		"review=election review-step=2\nWho?\n- [x] a\n- b\n- c": "",
	} {
		_, err := Parse("a.md", frontMatter+"## A\n```question "+source+"\n```\n```raft\nsettle\n```\n")
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q has the error %v, want %q", source, err, want)
		}
	}
}

func TestTheIDOfSomeMarksIsTheSameInEachOrderOfTheOptions(t *testing.T) {
	q := lesson(t, severalQuestion).Steps[0].Question
	reversed := Question{Options: []Option{q.Options[2], q.Options[1], q.Options[0]}, Several: true}
	if id, other := q.ChoiceID(0b011), reversed.ChoiceID(0b110); id != other {
		t.Errorf("the same marks have the IDs %q and %q", id, other)
	}
}

func TestAMissingMarkIsAMistakeToo(t *testing.T) {
	q := lesson(t, severalQuestion).Steps[0].Question
	const right = 0b110
	for marks, want := range map[int][]int{0b010: {2}, 0b111: {0}, 0b011: {0, 2}, right: nil, -1: nil} {
		if got := q.Mistakes(marks, right); !slices.Equal(got, want) {
			t.Errorf("the marks %03b have the mistakes %v, want %v", marks, got, want)
		}
	}
}
