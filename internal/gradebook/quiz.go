package gradebook

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/walkthrough"
)

// Quiz judges files of answers. A question counts once, also if several files or rows have it.
type Quiz struct {
	// Book gets the answers of the students of Class.
	Book  *Book
	Class Class
	Keys  []Key
	// Lecture has the lessons that the teacher has given. The answers to other lessons count too.
	Lecture walkthrough.Course
	// Due is the deadline, nil for none. Note gets what the teacher should check.
	Due  *time.Time
	Note func(string)
}

// question has the answer of each student that counts.
type question struct {
	column
	answers map[string]answer
}

// answer is a judged vote. place names the folder of its file, and the place in that class.
type answer struct {
	points int
	at     time.Time
	place  string
}

func (c column) String() string { return fmt.Sprintf("%s step %d", c.lesson, c.step) }

// isIn reports whether a lesson has the question. l can be nil.
func (c column) isIn(l *walkthrough.Lesson) bool {
	hasStep := l != nil && 1 <= c.step && c.step <= len(l.Steps)
	return hasStep && l.Steps[c.step-1].Question != nil && l.Steps[c.step-1].Title == c.title
}

// Enter gives the book the questions of the files, with those of the lecture first.
func (z Quiz) Enter(ctx context.Context, files []Answers) {
	slices.SortFunc(files, func(a, b Answers) int { // answers-10.csv is newer than answers-2.csv
		return cmp.Or(cmp.Compare(len(a.path), len(b.path)), strings.Compare(a.path, b.path))
	})
	for _, file := range files {
		z.complete(ctx, file.columns)
		z.enterVotes(file, z.findQuestions(file))
	}
	order := slices.Concat(say.Each(z.Lecture.Lessons, func(l *walkthrough.Lesson) string { return l.NameAmong(z.Lecture.Lessons) }), z.Book.lessons)
	slices.SortFunc(z.Book.lessons, func(a, b string) int { return cmp.Compare(slices.Index(order, a), slices.Index(order, b)) })
}

// complete compares the columns with the lessons. Those of 0.17.0 name a lesson's file, and lack the right answers that were not shown.
func (z Quiz) complete(ctx context.Context, columns []column) {
	solved := map[*walkthrough.Lesson][]int{}
	for i, c := range columns {
		l := z.Lecture.FindNamed(c.lesson)
		if l == nil {
			columns[i].isCurrent = c.isIn(walkthrough.OwnLesson("en", c.lesson))
			continue
		}
		columns[i].lesson, columns[i].isCurrent = l.NameAmong(z.Lecture.Lessons), c.isIn(l)
		if choicePattern.MatchString(c.right) || !c.isIn(l) {
			continue
		}
		if solved[l] == nil {
			solved[l], _ = l.RightChoices(ctx) // a lesson that fails has no right answers after its error
		}
		options := l.Steps[c.step-1].Question.OptionsOf(solved[l][c.step-1])
		columns[i].right = strings.Join(say.Each(options, func(option int) string { return strconv.Itoa(option + 1) }), "+")
	}
}

// sameQuestion has the ways to recognise a question, the surest first. An edit of the lesson can move it or change its title.
var sameQuestion = []func(a, b column) bool{
	func(a, b column) bool { return a.step == b.step && a.title == b.title },
	func(a, b column) bool { return a.title == b.title && !(a.isCurrent && b.isCurrent) },
	func(a, b column) bool { return a.step == b.step },
}

// findQuestions returns the book's question for each column, and adds the new ones. It is nil if the column does not count.
func (z Quiz) findQuestions(file Answers) []*question {
	b, found := z.Book, make([]*question, len(file.columns))
	for _, isSame := range sameQuestion {
		for i, c := range file.columns {
			fits := func(q *question) bool { return isSame(q.column, c) && !slices.Contains(found, q) }
			if at := slices.IndexFunc(b.questions[c.lesson], fits); at >= 0 && found[i] == nil {
				found[i] = b.questions[c.lesson][at]
			}
		}
	}
	for i, c := range file.columns {
		if !choicePattern.MatchString(c.right) {
			z.Note(fmt.Sprintf("%s: %s does not count, because its right answer is unknown; write it into the heading, as in (right: 2)", file.path, c))
			found[i] = nil
		} else if found[i] == nil {
			found[i] = b.addQuestion(c)
		}
	}
	return found
}

// enterVotes judges the votes of a file. questions is the result of findQuestions.
func (z Quiz) enterVotes(file Answers, questions []*question) {
	class := z.Class.match(file.voters, z.Keys, slices.Concat(z.Class.Students, z.Book.Students()))
	for n, v := range file.voters {
		row, student := fmt.Sprintf("%s, place %s %q: ", file.path, v.place, v.Student), class.Authors[n]
		if d := class.Doubts[n]; student == "" {
			z.doubt(row+"it counts for nobody: "+d.Reason, d.Students...)
			continue
		} else if d.Reason != "" {
			z.doubt(row+d.Reason, d.Students...)
		}
		z.Book.Add(student, 0, nil)
		for i, q := range questions {
			if cast, hasVoted := v.votes[i]; hasVoted && q != nil {
				now := answer{at: cast.at, place: filepath.Join(filepath.Dir(file.path), v.place)}
				if cast.choice == file.columns[i].right {
					now.points = 1
				}
				z.enter(q, student, now, row)
			}
		}
	}
}

// enter keeps the last punctual answer of a student's first place. At another place, they can have seen the result already.
// row begins a doubt.
func (z Quiz) enter(q *question, student string, now answer, row string) {
	if z.Due != nil && now.at.After(*z.Due) {
		z.Book.AddLate(student, q.String(), Late{At: now.at.In(z.Due.Location()), Points: now.points, Of: 1})
		return
	}
	if z.Due != nil && now.at.IsZero() {
		z.Note("some answers have no time, and count")
	}
	before, again := q.answers[student]
	isChangedVote := now.place == before.place && !now.at.Before(before.at)
	isFromEarlierPlace := now.place != before.place && now.at.Before(before.at)
	if !again || isChangedVote || isFromEarlierPlace {
		q.answers[student] = now
	}
	if again && before.points != now.points {
		z.doubt(fmt.Sprintf("%sanother row has a different answer to %s; points: %d", row, q, q.answers[student].points), student)
	}
}

func (z Quiz) doubt(text string, students ...string) {
	z.Note("check " + text)
	for _, student := range students {
		z.Book.AddDoubt(student, text)
	}
}
