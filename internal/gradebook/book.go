// Package gradebook finds the student of each file, and makes the table of raftviz grade --csv and --xlsx.
package gradebook

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/internal/gradebook/office"
)

// Book has the points of each student's best attempt at each task.
type Book struct {
	columns []string
	rows    map[string]row
	// order has the students of a class list, nil for none.
	order []string
	// seen has the tasks whose solution each student has seen, by their first column. It is nil for a goal.
	seen map[string]map[int]string
	// late has each student's late attempts, by the name of the task or file. It is nil without a deadline.
	late map[string]map[string]Late
	// doubts has what the teacher should check in each row. It is nil for a table without this column.
	doubts map[string][]string
	// ids has the cells of each student's IDs in the class list, and idHeadings the headings of these cells.
	ids        map[string][]idCell
	idHeadings []string
	// questions has the questions that count, by their lesson. lessons has its keys in the order of their columns.
	questions map[string][]*question
	lessons   []string
}

// Late is an attempt after the deadline, with the points that it would have got.
type Late struct {
	// At is zero if only a platform's mark shows that the attempt is late.
	At         time.Time
	Points, Of int
}

// row has the points of each task that a student has tried, by the task's first column.
type row map[int][]int

// New returns an empty book with these headings.
func New(columns []string) *Book {
	return &Book{columns: columns, rows: map[string]row{}, questions: map[string][]*question{}}
}

// NewForTasks is New for a table with one more column after the total, which says who has seen a solution.
func NewForTasks(columns []string) *Book {
	b := New(columns)
	b.seen = map[string]map[int]string{}
	return b
}

// Add enters an attempt, whose points fill the columns from first on. Without points, it only lists the student. It
// reports whether the student has another attempt at this task.
func (b *Book) Add(student string, first int, points []int) (again bool) {
	if b.rows[student] == nil {
		b.rows[student] = row{}
	}
	if len(points) == 0 {
		return false
	}
	before, again := b.rows[student][first]
	if !again || sum(points) > sum(before) {
		b.rows[student][first] = points
	}
	return again
}

// SawSolution notes that a student has seen the solution of the task in a column. The book must be from NewForTasks.
func (b *Book) SawSolution(student string, column int, task string) {
	if b.seen[student] == nil {
		b.seen[student] = map[int]string{}
	}
	b.seen[student][column] = task
}

// AddLateColumn gives the table a column that lists the attempts of AddLate.
func (b *Book) AddLateColumn() { b.late = map[string]map[string]Late{} }

// AddLate lists an attempt that does not count. For each task or file, the book keeps the first of the best attempts.
func (b *Book) AddLate(student, work string, now Late) {
	b.Add(student, 0, nil)
	if b.late[student] == nil {
		b.late[student] = map[string]Late{}
	}
	before, again := b.late[student][work]
	isEarlier := now.Points == before.Points && now.At.Before(before.At)
	if !again || now.Points > before.Points || isEarlier {
		b.late[student][work] = now
	}
}

func (b *Book) addQuestion(c column) *question {
	if b.questions[c.lesson] == nil {
		b.lessons = append(b.lessons, c.lesson)
	}
	q := &question{c, map[string]answer{}}
	b.questions[c.lesson] = append(b.questions[c.lesson], q)
	return q
}

func (b *Book) countRight(student, lesson string) int {
	return sum(say.Each(b.questions[lesson], func(q *question) int { return q.answers[student].points }))
}

// DescribeAnswers returns a student's scores, such as "election 3 of 4, ready 0 of 2". It is "" without any question.
func (b *Book) DescribeAnswers(student string) string {
	return strings.Join(say.Each(b.lessons, func(lesson string) string {
		return fmt.Sprintf("%s %d of %d", lesson, b.countRight(student, lesson), len(b.questions[lesson]))
	}), ", ")
}

// SetStudents gives the table exactly the rows of a class from MatchClass, and the columns of doubts and of IDs.
func (b *Book) SetStudents(c Class) {
	b.order, b.doubts, b.ids = c.Students, map[string][]string{}, map[string][]idCell{}
	for i, p := range c.people {
		b.ids[c.Students[i]] = p.idCells
		for _, cell := range p.idCells {
			if !slices.Contains(b.idHeadings, cell.heading) {
				b.idHeadings = append(b.idHeadings, cell.heading)
			}
		}
	}
}

// AddDoubt adds a text to the doubts in a student's row.
func (b *Book) AddDoubt(student, text string) {
	if b.doubts == nil {
		b.doubts = map[string][]string{}
	}
	if !slices.Contains(b.doubts[student], text) {
		b.doubts[student] = append(b.doubts[student], text)
	}
}

// Doubts returns the cell of doubts in a student's row.
func (b *Book) Doubts(student string) string {
	const maxListed = 10 // with a wrong class list, each row would name each file
	doubts := b.doubts[student]
	if len(doubts) > maxListed {
		doubts = append(doubts[:maxListed:maxListed], fmt.Sprintf("and %d more", len(doubts)-maxListed))
	}
	return strings.Join(doubts, " | ")
}

// Students returns the names of SetStudents, or else all names in alphabetical order.
func (b *Book) Students() []string {
	if b.order != nil {
		return b.order
	}
	names := slices.Sorted(maps.Keys(b.rows))
	slices.SortStableFunc(names, func(x, y string) int { return strings.Compare(strings.ToLower(x), strings.ToLower(y)) })
	return names
}

// Total returns the sum of a student's points.
func (b *Book) Total(student string) (total int) {
	for _, points := range b.rows[student] {
		total += sum(points)
	}
	return total
}

// WriteCSV writes the table. It keeps each ID exactly, and the other texts from being computed.
func (b *Book) WriteCSV(w io.Writer) error {
	return grade.WriteTable(w, say.Each(b.table(grade.AsText), func(row []any) []string {
		return say.Each(row, func(cell any) string { return fmt.Sprint(cmp.Or(cell, "")) })
	}))
}

// WriteXLSX writes the table to a new file.
func (b *Book) WriteXLSX(path string) error { return office.WriteTable(path, b.table(say.Printable)) }

// table returns cells that are a string or an int. A task without an attempt has nil. escape gets each text but the IDs.
func (b *Book) table(escape func(string) string) [][]any {
	headings := slices.Concat([]string{"student"}, b.columns, []string{"total"})
	if b.seen != nil {
		headings = append(headings, "saw the solution")
	}
	if b.late != nil {
		headings = append(headings, "late")
	}
	if b.doubts != nil {
		headings = append(headings, "doubts")
	}
	headings = append(headings, b.idHeadings...)
	for _, lesson := range b.lessons {
		headings = append(headings, lesson+": right answers", lesson+": questions")
	}
	rows := say.Each(b.Students(), func(student string) []any { return b.record(student, escape) })
	return slices.Insert(rows, 0, say.Each(headings, func(h string) any { return escape(h) }))
}

// record returns a student's row of the table.
func (b *Book) record(student string, escape func(string) string) []any {
	cells := make([]any, len(b.columns))
	for first, points := range b.rows[student] {
		copy(cells[first:], say.Each(points, func(p int) any { return p }))
	}
	record := slices.Concat([]any{escape(student)}, cells, []any{b.Total(student)})
	if b.seen != nil {
		seen := b.seen[student]
		tasks := say.Each(slices.Sorted(maps.Keys(seen)), func(column int) string { return seen[column] })
		record = append(record, escape(strings.Join(tasks, ", ")))
	}
	if b.late != nil {
		record = append(record, escape(describeLate(b.late[student])))
	}
	if b.doubts != nil {
		record = append(record, escape(b.Doubts(student)))
	}
	ids := b.IDs(student)
	for _, heading := range b.idHeadings {
		record = append(record, ids[heading])
	}
	for _, lesson := range b.lessons {
		record = append(record, b.countRight(student, lesson), len(b.questions[lesson]))
	}
	return record
}

func describeLate(attempts map[string]Late) string {
	var parts []string
	for _, work := range slices.Sorted(maps.Keys(attempts)) {
		late := attempts[work]
		when := ""
		if !late.At.IsZero() {
			when = " at " + late.At.Format(time.DateTime)
		}
		parts = append(parts, fmt.Sprintf("%s (%d of %d points%s)", work, late.Points, late.Of, when))
	}
	return strings.Join(parts, ", ")
}

func sum(points []int) (total int) {
	for _, p := range points {
		total += p
	}
	return total
}
