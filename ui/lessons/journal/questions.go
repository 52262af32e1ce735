package journal

import (
	"cmp"
	"slices"

	"raftviz/ui/lessons/lessonstate"
)

// This file finds the same question in several classes, such as a lecture and its homework.

// Question is a question as the first class that has asked it knows it.
type Question struct {
	Step
	// Name is that of the lesson.
	Name, Title string
	// Right is zero if it is unknown. The question then counts for nobody.
	Right lessonstate.Choice
	// IsShown is set if that whole class has seen the result.
	IsShown bool

	// versions has the question in each class that has asked it.
	versions []version
}

// version is a question in one class. outline is nil if the class does not know the rest of the lesson.
type version struct {
	class   *Class
	poll    *poll
	step    int
	title   string
	outline lessonstate.Outline
}

// pollIn returns the poll of the question in a class, nil for none.
func (q *Question) pollIn(c *Class) *poll {
	if i := slices.IndexFunc(q.versions, func(v version) bool { return v.class == c }); i >= 0 {
		return q.versions[i].poll
	}
	return nil
}

// sameQuestion has the ways to recognise a question, the surest first. An edit of the lesson can move it or change its
// title. Without outlines, only one of the two must stay.
var sameQuestion = []func(a, b version) bool{
	func(a, b version) bool {
		now, isSame := lessonstate.Compare(a.outline, b.outline).Same(a.step)
		return haveOutlines(a, b) && isSame && now == b.step
	},
	func(a, b version) bool { return a.step == b.step && a.title == b.title },
	func(a, b version) bool { return !haveOutlines(a, b) && a.title == b.title },
	func(a, b version) bool { return !haveOutlines(a, b) && a.step == b.step },
}

func haveOutlines(a, b version) bool { return a.outline != nil && b.outline != nil }

// joinQuestions returns each question of the classes once.
func joinQuestions(classes []*Class) (all []*Question) {
	for _, c := range classes {
		own := c.listQuestions()
		for _, isSame := range sameQuestion {
			own = slices.DeleteFunc(own, func(q *Question) bool { return joinEarlier(all, q, isSame) })
		}
		all = append(all, own...)
	}
	return all
}

// joinEarlier adds a question of a further class to the same one among the earlier questions, and reports whether there is one.
func joinEarlier(earlier []*Question, q *Question, isSame func(a, b version) bool) bool {
	now := q.versions[0]
	for _, known := range earlier {
		areJudged := known.Right != 0 && q.Right != 0
		isCandidate := areJudged && known.Name == q.Name && known.pollIn(now.class) == nil
		if isCandidate && isSame(known.versions[0], now) {
			known.versions = append(known.versions, now)
			return true
		}
	}
	return false
}

func (c *Class) listQuestions() (all []*Question) {
	for _, s := range c.ListSteps() {
		p, lesson := c.polls[s], c.lessons[s.Lesson]
		title := cmp.Or(titleIn(lesson.Outline, s.Step), p.title)
		all = append(all, &Question{
			Step: s, Name: cmp.Or(lesson.Name, s.Lesson), Title: title,
			Right: p.right, IsShown: p.isShown(wholeClass), versions: []version{{c, p, s.Step, title, lesson.Outline}},
		})
	}
	return all
}
