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
	"raftviz/ui/lessons/journal"
)

// Book has the points of each student's best attempt at each task.
type Book struct {
	columns []string
	rows    map[string]row
	// order has the students of a class list, nil for none.
	order []string
	// seen has the tasks whose solution each student has seen, by their first column. It is nil for a goal.
	seen map[string]map[int]string
	// hasLateColumn is set if there is a deadline. lateAnswers has those that have cost each student a point.
	hasLateColumn bool
	lateAnswers   map[string][]Late
	// doubts has what the teacher should check in each row. It is nil for a table without this column.
	doubts map[string][]string
	// ids has the cells of each student's IDs in the class list, and idHeadings the headings of these cells.
	ids        map[string][]idCell
	idHeadings []string
	// questions has the number of questions that count, by their lesson. lessons has its keys in the order of their columns.
	questions map[string]int
	lessons   []string
	// rightAnswers has their number by student and lesson.
	rightAnswers map[[2]string]int
}

// Late is an attempt after the deadline, with the points that it would have got.
type Late struct {
	// Work is the name of the task, the file or the question.
	Work string
	// At is zero if only a platform's mark shows that the attempt is late.
	At         time.Time
	Points, Of int
}

// row has the attempts at each task that a student has tried, by the task's first column.
type row map[int][]bookEntry

// bookEntry has the points of a punctual attempt for each column, or else late.
type bookEntry struct {
	points []int
	late   *Late
}

// judge returns the points of the attempt that counts, and the late one that would have got more. Each is nil for none.
func judge(attempts []bookEntry) (points []int, costly *Late) {
	counted, late := journal.Best(say.Each(attempts, func(a bookEntry) journal.Attempt {
		if a.late != nil {
			return journal.Attempt{Points: a.late.Points, IsLate: true}
		}
		return journal.Attempt{Points: sum(a.points)}
	}))
	if counted >= 0 {
		points = attempts[counted].points
	}
	if late >= 0 {
		costly = attempts[late].late
	}
	return points, costly
}

// New returns an empty book with these headings.
func New(columns []string) *Book {
	return &Book{columns: columns, rows: map[string]row{}, lateAnswers: map[string][]Late{}, questions: map[string]int{}, rightAnswers: map[[2]string]int{}}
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
	again = b.rows[student][first] != nil
	b.rows[student][first] = append(b.rows[student][first], bookEntry{points: points})
	return again
}

// Points returns what a student gets for the task whose first column this is.
func (b *Book) Points(student string, first int) int {
	points, _ := judge(b.rows[student][first])
	return sum(points)
}

// SawSolution notes that a student has seen the solution of the task in a column. The book must be from NewForTasks.
func (b *Book) SawSolution(student string, column int, task string) {
	if b.seen[student] == nil {
		b.seen[student] = map[int]string{}
	}
	b.seen[student][column] = task
}

// AddLateColumn gives the table a column that lists the late work which has cost points.
func (b *Book) AddLateColumn() { b.hasLateColumn = true }

// AddLate enters an attempt that does not count. first is as for Add.
func (b *Book) AddLate(student string, first int, late Late) {
	b.Add(student, 0, nil)
	attempts := b.rows[student][first]
	later := slices.IndexFunc(attempts, func(a bookEntry) bool { return a.late != nil && a.late.At.After(late.At) })
	if later < 0 {
		later = len(attempts)
	}
	b.rows[student][first] = slices.Insert(attempts, later, bookEntry{late: &late})
}

func (b *Book) addQuestion(lesson string) {
	if b.questions[lesson] == 0 {
		b.lessons = append(b.lessons, lesson)
	}
	b.questions[lesson]++
}

func (b *Book) addAnswer(student, lesson string, points int) {
	b.rightAnswers[[2]string{student, lesson}] += points
}

func (b *Book) addLateAnswer(student, question string, at time.Time) {
	b.lateAnswers[student] = append(b.lateAnswers[student], Late{Work: question, At: at, Points: 1, Of: 1})
}

func (b *Book) countRight(student, lesson string) int {
	return b.rightAnswers[[2]string{student, lesson}]
}

// DescribeAnswers returns a student's scores, such as "election 3 of 4, ready 0 of 2". It is "" without any question.
func (b *Book) DescribeAnswers(student string) string {
	return strings.Join(say.Each(b.lessons, func(lesson string) string {
		return fmt.Sprintf("%s %d of %d", lesson, b.countRight(student, lesson), b.questions[lesson])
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
	for first := range b.rows[student] {
		total += b.Points(student, first)
	}
	return total
}

// WriteCSV writes the table. It keeps each text from being computed, and each other ID exactly.
func (b *Book) WriteCSV(w io.Writer) error {
	return grade.WriteTable(w, say.Each(b.table(grade.AsText, grade.AsID), func(row []any) []string {
		return say.Each(row, func(cell any) string { return fmt.Sprint(cmp.Or(cell, "")) })
	}))
}

// WriteXLSX writes the table to a new file.
func (b *Book) WriteXLSX(path string) error {
	return office.WriteTable(path, b.table(say.Printable, say.Printable))
}

// table returns cells that are a string or an int. A task without an attempt has nil. escapeID gets the IDs, and escape
// each other text.
func (b *Book) table(escape, escapeID func(string) string) [][]any {
	headings := slices.Concat([]string{"student"}, b.columns, []string{"total"})
	if b.seen != nil {
		headings = append(headings, "saw the solution")
	}
	if b.hasLateColumn {
		headings = append(headings, "late")
	}
	if b.doubts != nil {
		headings = append(headings, "doubts")
	}
	headings = append(headings, b.idHeadings...)
	for _, lesson := range b.lessons {
		headings = append(headings, lesson+": right answers", lesson+": questions")
	}
	rows := say.Each(b.Students(), func(student string) []any { return b.record(student, escape, escapeID) })
	return slices.Insert(rows, 0, say.Each(headings, func(h string) any { return escape(h) }))
}

// record returns a student's row of the table.
func (b *Book) record(student string, escape, escapeID func(string) string) []any {
	cells := make([]any, len(b.columns))
	late := slices.Clone(b.lateAnswers[student])
	for first, attempts := range b.rows[student] {
		points, costly := judge(attempts)
		for i, p := range points {
			cells[first+i] = p
		}
		if costly != nil {
			late = append(late, *costly)
		}
	}
	record := slices.Concat([]any{escape(student)}, cells, []any{b.Total(student)})
	if b.seen != nil {
		seen := b.seen[student]
		tasks := say.Each(slices.Sorted(maps.Keys(seen)), func(column int) string { return seen[column] })
		record = append(record, escape(strings.Join(tasks, ", ")))
	}
	if b.hasLateColumn {
		record = append(record, escape(describeLate(late)))
	}
	if b.doubts != nil {
		record = append(record, escape(b.Doubts(student)))
	}
	ids := b.IDs(student)
	for _, heading := range b.idHeadings {
		record = append(record, escapeID(ids[heading]))
	}
	for _, lesson := range b.lessons {
		record = append(record, b.countRight(student, lesson), b.questions[lesson])
	}
	return record
}

func describeLate(attempts []Late) string {
	var parts []string
	slices.SortFunc(attempts, func(a, b Late) int { return strings.Compare(a.Work, b.Work) })
	for _, late := range attempts {
		when := ""
		if !late.At.IsZero() {
			when = " at " + late.At.Format(time.DateTime)
		}
		parts = append(parts, fmt.Sprintf("%s (%d of %d points%s)", late.Work, late.Points, late.Of, when))
	}
	return strings.Join(parts, ", ")
}

func sum(points []int) (total int) {
	for _, p := range points {
		total += p
	}
	return total
}
