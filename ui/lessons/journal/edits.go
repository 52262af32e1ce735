package journal

import (
	"maps"
	"slices"

	"raftviz/ui/lessons/lessonstate"
)

// This file lets the answers follow their questions through the edits of a lesson.

// placedPoll is a poll with its step in a version of its lesson.
type placedPoll struct {
	Step
	*poll
	outline lessonstate.Outline
	// droppedBy is the number of the edit that drops it, if the question is gone.
	droppedBy int
}

// DroppedAnswer is an answer whose question has changed. Step and Title are those before the edit, which is the event Number.
type DroppedAnswer struct {
	Place, Step int
	Title       string
	Number      int
}

// followEdit gives the polls the numbers of a new version of a lesson, and drops those whose question has changed. A dropped
// poll counts again if its question returns, so a mistaken edit loses nothing.
func (c *Class) followEdit(version Event) {
	before := c.lessons[version.Lesson].Outline
	c.lessons[version.Lesson] = version
	if version.Outline == nil {
		return
	}
	var all []placedPoll
	for _, s := range c.ListSteps() {
		if s.Lesson == version.Lesson {
			all = append(all, placedPoll{s, c.polls[s], before, version.Number})
			delete(c.polls, s)
		}
	}
	all, c.dropped = append(all, c.dropped...), nil
	for _, p := range all {
		if p.Lesson != version.Lesson || !c.place(p, version.Outline) {
			c.dropped = append(c.dropped, p)
		}
	}
}

// place moves a poll to its step in an outline, and reports whether that has its question.
func (c *Class) place(p placedPoll, outline lessonstate.Outline) bool {
	edit := lessonstate.Compare(p.outline, outline)
	step, isSame := edit.Same(p.Step.Step)
	now := Step{p.Lesson, step}
	if !isSame || outline[step].Question == "" || c.polls[now] != nil {
		return false
	}
	p.renumber(func(choice lessonstate.Choice) (lessonstate.Choice, bool) { return edit.Choice(p.Step.Step, choice) })
	p.title, c.polls[now] = outline[step].Title, p.poll
	return true
}

// CorrectRightAnswers takes the right answers from today's version of a lesson, also if that has a new name. It returns the
// steps in which the teacher has checked another option, and those with answers that the lesson with this name has lost. It
// drops no answer, because the lesson can have been edited for a later term.
func (c *Class) CorrectRightAnswers(name string, today lessonstate.Outline) (corrected, changed []Step) {
	for _, s := range c.ListSteps() {
		version := c.lessons[s.Lesson]
		if version.Outline == nil || !c.HasAnswers(s) {
			continue
		}
		now, isSame := lessonstate.Compare(version.Outline, today).Same(s.Step)
		if !isSame {
			if version.Name == name {
				changed = append(changed, s)
			}
			continue
		}
		right, isFound := lessonstate.Compare(today, version.Outline).Choice(now, today.Checked(now))
		if isFound && right != c.polls[s].right {
			c.polls[s].right, corrected = right, append(corrected, s)
		}
	}
	return corrected, changed
}

// ListDropped returns the answers that edits have dropped, the newest edit first.
func (c *Class) ListDropped() (answers []DroppedAnswer) {
	for _, p := range c.dropped {
		for _, place := range slices.Sorted(maps.Keys(p.answers)) {
			if lastOf(p.answers[place]).choice != 0 {
				answers = append(answers, DroppedAnswer{place, p.Step.Step, titleIn(p.outline, p.Step.Step), p.droppedBy})
			}
		}
	}
	return answers
}

// titleIn returns the title of a step, "" if the outline lacks it.
func titleIn(o lessonstate.Outline, step int) string {
	if step < 0 || step >= len(o) {
		return ""
	}
	return o[step].Title
}
