package lessonstate

import (
	"math/bits"

	"raftviz/walkthrough"
)

// Choice is an answer to a question: the set of the chosen options, with the bit 1<<index for each. It has one option, unless
// the question has several marks. Zero is no answer. Two answers to a question are the same if they are equal.
type Choice uint16

// ChoiceOf returns the choice with these options, which count from 0.
func ChoiceOf(options ...int) (c Choice) {
	for _, option := range options {
		c |= 1 << option
	}
	return c
}

// Options returns the indexes of the chosen options.
func (c Choice) Options() (options []int) {
	for ; c != 0; c &= c - 1 {
		options = append(options, bits.TrailingZeros16(uint16(c)))
	}
	return options
}

// Press returns the choice after the reader has pressed an option of q. With several marks, that marks or unmarks the option.
func (c Choice) Press(q *walkthrough.Question, option int) Choice {
	if q.Several {
		return c ^ ChoiceOf(option)
	}
	return ChoiceOf(option)
}

// Fits reports whether the choice is an answer to q, which can be nil.
func (c Choice) Fits(q *walkthrough.Question) bool {
	if q == nil || c == 0 || c>>len(q.Options) != 0 {
		return false
	}
	return q.Several || len(c.Options()) == 1
}

// A choice has two released forms. Its number is that of package walkthrough: see Question.Includes. A file of a class has that
// number plus 1. Both depend on whether the question has several marks.

// Number returns the number of an answer to q, which can be nil.
func (c Choice) Number(q *walkthrough.Question) int { return c.number(q != nil && q.Several) }

// ChoiceOfNumber is the inverse of Number.
func ChoiceOfNumber(q *walkthrough.Question, number int) Choice {
	return choiceOfNumber(number, q != nil && q.Several)
}

func (c Choice) number(hasSeveral bool) int {
	switch {
	case c == 0:
		return -1
	case hasSeveral:
		return int(c)
	}
	return c.Options()[0]
}

func choiceOfNumber(number int, hasSeveral bool) Choice {
	switch {
	case number < 0 || number >= 1<<walkthrough.MaxOptions:
		return 0
	case hasSeveral:
		return Choice(number)
	}
	return ChoiceOf(number)
}

// StoreChoice returns an answer to the question of a step, as the file of a class has it.
func (o Outline) StoreChoice(step int, c Choice) int { return c.number(o.hasSeveral(step)) + 1 }

// LoadChoice is the inverse of StoreChoice.
func (o Outline) LoadChoice(step, stored int) Choice {
	return choiceOfNumber(stored-1, o.hasSeveral(step))
}

// hasSeveral is false for an unknown step, because only 0.13.0 has stored no outlines, and it had no such questions.
func (o Outline) hasSeveral(step int) bool { return 0 <= step && step < len(o) && o[step].Several }

// questionAt returns the question of a step, nil for none. A damaged file can name any step.
func (w *Walk) questionAt(step int) *walkthrough.Question {
	if step < 0 || step >= len(w.Lesson.Steps) {
		return nil
	}
	return w.Lesson.Whole().Steps[step].Question
}
