package gradebook

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

// Quiz gives the result of journal.Score to the students of a class list.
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

// Journal is the file of a journal.
type Journal struct {
	Path   string
	Events []journal.Event
}

// HasFound reports whether a file was in the journal's folder before the journal.
func (j Journal) HasFound(name string) bool {
	return slices.ContainsFunc(j.Events, func(e journal.Event) bool { return e.Kind == journal.ExportFound && e.File == name })
}

// classFile is the file of a class. rows has the voters of an export, and is nil for a journal.
type classFile struct {
	path string
	rows []voter
}

// describe returns the beginning of a doubt about a voter's place in the class.
func (s classFile) describe(v *journal.Voter, number int) string {
	place := strconv.Itoa(number)
	if s.rows != nil {
		place = s.rows[number-1].place
	}
	return fmt.Sprintf("%s, place %s %q: ", s.path, place, v.Name)
}

// listDoubts returns the unclear cells in a voter's rows of an export.
func (s classFile) listDoubts(v *journal.Voter) (doubts []string) {
	for _, place := range v.Places {
		if s.rows != nil {
			doubts = append(doubts, s.rows[place-1].doubts...)
		}
	}
	return doubts
}

// Enter gives the book the questions of the classes, with those of the lecture first.
func (z Quiz) Enter(ctx context.Context, journals []Journal, exports []Answers) {
	classes, sources := z.replay(journals)
	slices.SortFunc(exports, func(a, b Answers) int { // answers-10.csv is newer than answers-2.csv
		return cmp.Or(cmp.Compare(len(a.path), len(b.path)), strings.Compare(a.path, b.path))
	})
	for _, export := range exports {
		classes, sources[export.path] = append(classes, z.classOf(ctx, export)), classFile{export.path, export.voters}
	}
	scores := journal.Score(classes, z.Due)
	voters := z.findStudents(scores.Voters, sources)
	for _, q := range scores.Questions {
		if q.Right == 0 {
			z.Note(fmt.Sprintf("%s does not count, because its right answer is unknown; write it into the heading of the export, as in (right: 2), or resume the class", nameQuestion(q)))
			continue
		}
		z.Book.addQuestion(q.Name)
	}
	for _, lesson := range z.Book.lessons {
		questions := slices.DeleteFunc(slices.Clone(scores.Questions), func(q *journal.Question) bool { return q.Name != lesson || q.Right == 0 })
		for _, student := range z.Book.Students() {
			z.enterLesson(questions, student, voters[student], sources)
		}
	}
	order := slices.Concat(say.Each(z.Lecture.Lessons, func(l *walkthrough.Lesson) string { return l.NameAmong(z.Lecture.Lessons) }), z.Book.lessons)
	slices.SortFunc(z.Book.lessons, func(a, b string) int { return cmp.Compare(slices.Index(order, a), slices.Index(order, b)) })
}

// replay returns the classes of the journals, and their files by the ID of each class.
func (z Quiz) replay(journals []Journal) (classes []*journal.Class, sources map[string]classFile) {
	var events []journal.Event
	sources = map[string]classFile{}
	for _, j := range journals {
		for _, e := range j.Events {
			if e.Kind == journal.LessonVersion {
				e.Name = z.nameLesson(e.Name)
			}
			events, sources[e.Class] = append(events, e), classFile{path: j.Path}
		}
	}
	classes = journal.Replay(events)
	for _, l := range z.Lecture.Lessons {
		z.correctRightAnswers(classes, l)
	}
	for _, c := range classes {
		if c.Due != nil && z.Due == nil {
			z.Note(fmt.Sprintf("the students of %s saw the deadline %s; without --due, late work counts too, but an answer that stood at that deadline stays", sources[c.ID].path, FormatMoment(*c.Due, time.Local)))
		}
	}
	return classes, sources
}

func (z Quiz) correctRightAnswers(classes []*journal.Class, l *walkthrough.Lesson) {
	name, today := l.NameAmong(z.Lecture.Lessons), lessonstate.OutlineOf(l)
	for _, c := range classes {
		corrected, changed := c.CorrectRightAnswers(name, today)
		for _, s := range corrected {
			z.Note(fmt.Sprintf("%s step %d has another right answer than in class; that of your lesson counts", name, s.Step+1))
		}
		for _, s := range changed {
			z.Note(fmt.Sprintf("check %s step %d: your lesson no longer has this question, so it counts as it was asked; to correct it, move only its [x]", name, s.Step+1))
		}
	}
}

// nameLesson returns the name that a lesson has in the lecture. An export of 0.17.0 has that of its file.
func (z Quiz) nameLesson(name string) string {
	if l := z.Lecture.FindNamed(name); l != nil {
		return l.NameAmong(z.Lecture.Lessons)
	}
	return name
}

func nameQuestion(q *journal.Question) string {
	return fmt.Sprintf("%s step %d", q.Name, q.Step.Step+1)
}

// findStudents gives each student who has answered a row in the book, and returns their voters.
func (z Quiz) findStudents(all []*journal.Voter, sources map[string]classFile) map[string][]*journal.Voter {
	all = slices.DeleteFunc(slices.Clone(all), func(v *journal.Voter) bool { return len(v.Marks)+len(sources[v.Class].listDoubts(v)) == 0 })
	files := say.Each(all, func(v *journal.Voter) File { // like a hand-in whose path names nobody
		return File{Path: "homework.raft", Root: ".", Student: v.Name, Key: v.Key}
	})
	class, voters := z.Class.match(files, z.Keys, slices.Concat(z.Class.Students, z.Book.Students())), map[string][]*journal.Voter{}
	for n, v := range all {
		from, student, d := sources[v.Class], class.Authors[n], class.Doubts[n]
		if student == "" {
			z.doubt(from.describe(v, v.Places[0])+"it counts for nobody: "+d.Reason, d.Students...)
			continue
		}
		if d.Reason != "" {
			z.doubt(from.describe(v, v.Places[0])+d.Reason, d.Students...)
		}
		for _, doubt := range from.listDoubts(v) {
			z.doubt(from.describe(v, v.Places[0])+doubt, student)
		}
		z.Book.Add(student, 0, nil)
		voters[student] = append(voters[student], v)
	}
	return voters
}

// enterLesson gives a student the answers of their voters, who can be none.
func (z Quiz) enterLesson(questions []*journal.Question, student string, voters []*journal.Voter, sources map[string]classFile) {
	voters = journal.Rank(voters, questions)
	for _, q := range questions {
		counted := z.enter(q, student, voters)
		for _, v := range voters {
			m := v.Marks[q]
			if m.Counted.Choice != 0 && m.Counted.IsRight != counted.IsRight {
				place := sources[v.Class].describe(v, v.Places[0])
				z.doubt(fmt.Sprintf("%sits answer to %s differs, and that of a better place with this name counts", place, nameQuestion(q)), student)
			}
			if again := m.Disputed; again.Number != 0 {
				place := sources[again.Class].describe(v, again.Number)
				z.doubt(fmt.Sprintf("%sits answer to %s came after its result, and does not count", place, nameQuestion(q)), student)
			}
		}
	}
}

// enter gives a student the answer of their first voter who has one, and returns it. It is zero for none.
func (z Quiz) enter(q *journal.Question, student string, voters []*journal.Voter) journal.Answer {
	first := slices.IndexFunc(voters, func(v *journal.Voter) bool { return v.Marks[q].Counted.Choice != 0 })
	var attempts []journal.Attempt
	var answers []journal.Answer
	for i, v := range voters {
		m := v.Marks[q]
		if i == first {
			attempts, answers = append(attempts, journal.Attempt{Points: pointsOf(m.Counted)}), append(answers, m.Counted)
		}
		if m.Late.Choice != 0 {
			attempts, answers = append(attempts, journal.Attempt{Points: pointsOf(m.Late), IsLate: true}), append(answers, m.Late)
		}
	}
	counted, costly := journal.Best(attempts)
	if costly >= 0 {
		z.Book.addLateAnswer(student, nameQuestion(q), answers[costly].Time.In(z.Due.Location()))
	}
	if counted < 0 {
		return journal.Answer{}
	}
	z.Book.addAnswer(student, q.Name, attempts[counted].Points)
	if z.Due != nil && answers[counted].Time.IsZero() {
		z.Note("some answers have no time, and count")
	}
	return answers[counted]
}

func pointsOf(a journal.Answer) int {
	if a.IsRight {
		return 1
	}
	return 0
}

func (z Quiz) doubt(text string, students ...string) {
	z.Note("check " + text)
	for _, student := range students {
		z.Book.AddDoubt(student, text)
	}
}

// IsOfStudent reports whether a path is that of a student's upload.
func (c Class) IsOfStudent(f File) bool {
	people := c.people
	if people == nil {
		people = say.Each(c.Students, func(name string) Person { return Person{Name: name} })
	}
	e := newClassList(people, nil).evidenceOf(f, commonRoot([]File{{Root: f.Root + "/.."}}))
	return e.anchor() >= 0 || e.upload.isCertain()
}

// match finds the student of each voter. Without a class list, a name that is not among students is a new one.
func (c Class) match(voters []File, keys []Key, students []string) Class {
	if c.people != nil {
		return MatchClass(voters, c.people, keys)
	}
	guessed, roster := Class{Doubts: map[int]Doubt{}}, newRoster(keys)
	for i, v := range voters {
		a, hasName := roster.headerAuthor(v)
		if !hasName {
			guessed.Doubts[i] = Doubt{Reason: "it has no name"}
		}
		students = append(students, a.name)
		known := slices.IndexFunc(students, func(name string) bool { return folded(name) == folded(a.name) })
		guessed.Authors = append(guessed.Authors, students[known])
	}
	return guessed
}
