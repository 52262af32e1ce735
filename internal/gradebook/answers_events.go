package gradebook

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"raftviz/cluster/say"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

// This file turns an export into the events of a class, so that journal.Score judges it too.

// classOf returns the class of an export. The number of each place is that of its voter, from 1. An export does not say when
// a result was shown, so its student is taken to have seen it after their answer.
func (z Quiz) classOf(ctx context.Context, a Answers) *journal.Class {
	class, steps := journal.NewClass(a.path), map[int]journal.Step{}
	for _, name := range distinct(say.Each(a.columns, func(c column) string { return c.lesson })) {
		version, columns := z.matchLesson(ctx, a, name)
		class.Append(version)
		for i, c := range columns {
			steps[i] = journal.Step{Lesson: name, Step: c.step - 1}
			right := steps[i].Event(journal.RightAnswer, 0, c.right)
			right.Title = c.title
			class.Append(right)
		}
	}
	for n, v := range a.voters {
		class.Append(journal.Event{Kind: journal.Named, Place: n + 1, Name: v.name, Key: v.key})
		for i, cast := range v.votes {
			if step, counts := steps[i]; counts {
				answer, result := step.Event(journal.Answered, n+1, cast.choice), step.Event(journal.ResultShown, n+1, 0)
				answer.Time, result.Time = cast.at, cast.at
				class.Append(answer)
				class.Append(result)
			}
		}
	}
	return class
}

// matchLesson returns the version of a lesson in an export, and its columns that count, by their index. If today's lesson has
// their questions, they get its steps.
func (z Quiz) matchLesson(ctx context.Context, a Answers, name string) (version journal.Event, counted map[int]column) {
	version, written := journal.Event{Kind: journal.LessonVersion, Lesson: name, Name: z.nameLesson(name)}, map[int]column{}
	for i, c := range a.columns {
		if c.lesson == name {
			written[i] = c
		}
	}
	l := z.Lecture.FindNamed(name)
	if l == nil {
		l = walkthrough.OwnLesson("en", name)
	}
	if l == nil {
		return version, written
	}
	today := todaysLesson{lesson: l, outline: lessonstate.OutlineOf(l)}
	found := today.findColumns(ctx, written)
	if len(found) < len(written) && lessonstate.IsOfCourse(l) { // the course of another release has other steps
		for i, c := range found {
			written[i] = column{name, written[i].title, written[i].step, c.right}
		}
		return version, written
	}
	for i, c := range a.columns {
		if _, isFound := found[i]; c.lesson == name && !isFound {
			z.Note(fmt.Sprintf("%s: %s does not count, because the lesson no longer has the question %q; if it has only a new title, write that into the heading", a.path, c, c.title))
		}
	}
	version.Outline = today.outline
	return version, found
}

// todaysLesson finds the questions of an export in a lesson that can have been edited since.
type todaysLesson struct {
	lesson  *walkthrough.Lesson
	outline lessonstate.Outline
	// numbers is the result of Lesson.RightChoices, nil until it is needed.
	numbers []int
}

// right returns the right answer at a step, zero if the lesson fails before it.
func (t *todaysLesson) right(ctx context.Context, step int) lessonstate.Choice {
	if t.numbers == nil {
		t.numbers, _ = t.lesson.RightChoices(ctx)
	}
	return lessonstate.ChoiceOfNumber(t.lesson.Steps[step].Question, t.numbers[step])
}

// findColumns returns the columns whose question the lesson has, with today's step and title. A column without a right answer
// gets today's. A question with another title is the same one only if its step and its right answer are.
func (t *todaysLesson) findColumns(ctx context.Context, written map[int]column) map[int]column {
	hasTitle := func(c column, step int) bool {
		return c.title == "" || headingOf(c.title) == headingOf(t.outline[step].Title)
	}
	ways := []func(c column, step int) bool{
		func(c column, step int) bool { return c.step == step+1 && hasTitle(c, step) },
		func(c column, step int) bool { return c.title != "" && c.right != 0 && hasTitle(c, step) },
		func(c column, step int) bool { return c.step == step+1 && c.right == t.right(ctx, step) },
	}
	found, isTaken := map[int]column{}, map[int]bool{}
	for _, isSame := range ways {
		for _, i := range slices.Sorted(maps.Keys(written)) {
			for step, s := range t.outline {
				_, isFound := found[i]
				isFree := !isFound && !isTaken[step] && s.Question != ""
				if c := written[i]; isFree && isSame(c, step) {
					if c.right == 0 {
						c.right = t.right(ctx, step)
					}
					found[i], isTaken[step] = column{c.lesson, s.Title, step + 1, c.right}, true
				}
			}
		}
	}
	return found
}
