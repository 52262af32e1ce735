package grader

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/transcript"
	"raftviz/internal/gradebook"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/screen/exit"
)

// markSheet prints the results of raftviz grade.
type markSheet struct {
	*Grader
	ofLesson bool
	// countsFiles is set for the list of a goal without keys or a class list, which has no names.
	countsFiles bool
	class       gradebook.Class
	book        *gradebook.Book
	// hasOneRoot is set if all files are in one given folder or ZIP, and from several students.
	hasOneRoot bool
	// width is that of the names of the files.
	width int
	// reached says for each student whether one of their files has reached its goal.
	reached map[string]bool
	// objects has those of --json that wait for the last file, because the cost of late work depends on the others.
	objects []func() error
	// clearBar removes the progress bar from the line on which the next text begins.
	clearBar func()
}

func newMarkSheet(g *Grader, files []homework, class gradebook.Class, clearBar func()) *markSheet {
	e := g.Exam
	s := &markSheet{Grader: g, class: class, book: gradebook.New(e.columns()), reached: map[string]bool{}, clearBar: clearBar}
	_, s.ofLesson = e.(lessonExam)
	if s.ofLesson {
		s.book = gradebook.NewForTasks(e.columns())
	}
	if g.Due != nil {
		s.hasOneRoot = len(slices.Compact(slices.Clone(class.Authors))) > 1 &&
			!slices.ContainsFunc(files, func(f homework) bool { return f.root != files[0].root })
		s.book.AddLateColumn()
	}
	wantsTable, hasNames := g.CSV || g.XLSX != "", g.Keys != "" || g.Class != ""
	s.countsFiles = !s.ofLesson && !wantsTable && !hasNames
	if s.countsFiles {
		s.class = gradebook.Class{}
	}
	if g.Class != "" {
		s.book.SetStudents(class)
	}
	for _, f := range files {
		s.width = min(max(s.width, ansi.StringWidth(Printable(f.name()))), 40)
	}
	return s
}

// add enters a mark and prints it. Beside a table, it prints only what the teacher should look at.
func (s *markSheet) add(f homework, m grade.Mark) error {
	m.File = f.name() // JSON can have changed it
	if s.ofLesson {
		m.Student = f.student
	} else if s.countsFiles {
		f.student = filepath.Clean(f.original())
	}
	at, isLate := s.timeOf(f)
	if s.Due != nil && !isLate {
		s.doubtTime(&f)
	}
	if f.isOrphan() {
		f.addDoubt("its newest version is deleted, and it still counts; to withdraw its points, delete it too")
	}
	if f.doubt.Reason != "" {
		s.noteOnce("check " + s.addDoubt(f))
	}
	if causes := m.Causes(); causes != "" { // the file's line has them, so they need no note
		s.book.AddDoubt(f.student, Printable(f.name())+": "+say.UTF8(firstLine(causes)))
		f.addDoubt(causes)
	}
	if isLate {
		return s.addLate(f, m, at)
	}
	s.reached[f.student] = s.reached[f.student] || m.Reached
	again := s.book.Add(f.student, m.Index, s.Exam.points(m))
	if m.SawSolution {
		s.book.SawSolution(f.student, m.Index, taskName(m))
	}
	s.noteOtherLesson(f.header.Task.Lesson, m.Lesson)
	switch {
	case s.JSON:
		return s.addObject(func() error { return s.writeJSON(m.Result, timing{Time: at}, f) })
	case s.CSV && again:
		return s.printLine(f, fmt.Sprintf("%s; %s has another attempt, and the best one counts", describeMark(m), f.student))
	case !s.CSV, m.Error != "", m.Doubt != "", m.TaskChanged && !m.Reached:
		return s.printLine(f, describeMark(m))
	}
	return nil
}

func taskName(m grade.Mark) string { return fmt.Sprintf("%s %d", m.Lesson, m.Task) }

// timeOf returns when a file was handed in: the later of the times in its header and in its path. It notes a file that
// has neither. Without a deadline, it returns zero.
func (s *markSheet) timeOf(f homework) (at time.Time, isLate bool) {
	if s.Due == nil {
		return at, false
	}
	if written, err := gradebook.ParseMoment(f.header.Time, s.Due.Location()); err == nil {
		at = written.In(s.Due.Location())
	}
	if dir := filepath.Dir(f.original()); at.After(*s.Due) && !hasReplacedFiles(dir) {
		s.noteOnce(Printable(f.in.nameOf(dir)) + " has late files, and no folder " + replacedDir + "; if serve has made one, copy it too, because it can have work from before the deadline")
	}
	uploaded, err := gradebook.UploadTime(f.name(), s.Due.Location())
	if err != nil {
		s.noteOnce(Printable(f.name()) + " has a time in its path that cannot be read; check yourself whether it is late")
	}
	if uploaded.After(at) {
		s.noteOnce("the times in the names have no zone, and are read in that of the deadline")
		at = uploaded
	}
	switch {
	case journal.IsLate(at, s.Due):
		return at, true
	case gradebook.IsCalledLate(f.name()):
		s.noteOnce("a name that the platform has marked as late refers to the platform's deadline; if yours is later, rename the file")
		return time.Time{}, true
	case at.IsZero():
		s.noteOnce(Printable(f.name()) + " has no time in its header, and counts")
	}
	return at, false
}

func (f *homework) addDoubt(reason string) {
	f.doubt = gradebook.Doubt{Reason: strings.TrimPrefix(f.doubt.Reason+"; "+reason, "; "), Students: []string{f.student}}
}

// doubtTime adds the signs that a file which counts is late to its doubt.
func (s *markSheet) doubtTime(f *homework) {
	for _, date := range f.unusedDates() {
		if gradebook.IsPunctual(date, *s.Due) || s.isOfDownload(*f, date) {
			s.noteOnce("the date " + date + " in a path is not used")
		} else {
			f.addDoubt("it can be late, because the date " + date + " in its path is not used")
		}
	}
	if f.person.Late != "" {
		f.addDoubt(fmt.Sprintf("it can be late, because the class list says %q", f.person.Late))
	}
}

// isOfDownload reports whether a date is in the name of the folder or the ZIP that has the whole class.
func (s *markSheet) isOfDownload(f homework, date string) bool {
	return s.hasOneRoot && slices.Contains(gradebook.UnusedDates(filepath.Base(f.root), f.person), date)
}

// addLate lists a mark that does not count, and prints it. at is zero if the time is unknown.
func (s *markSheet) addLate(f homework, m grade.Mark, at time.Time) error {
	work := filepath.Base(f.original())
	if m.Task > 0 {
		work = taskName(m)
	}
	s.book.AddLate(f.student, m.Index, gradebook.Late{Work: say.UTF8(work), At: at, Points: m.Points, Of: m.Of})
	if !s.JSON {
		when := "marked by the platform"
		if !at.IsZero() {
			when = at.Format(time.DateTime)
		}
		return s.printLine(f, fmt.Sprintf("late (%s), does not count: %s", when, describeMark(m)))
	}
	return s.addObject(func() error {
		late := timing{Time: at, Late: true, LatePoints: max(m.Points-s.book.Points(f.student, m.Index), 0)}
		m.Reached, m.Points = false, 0
		return s.writeJSON(m.Result, late, f)
	})
}

// addObject prints an object of --json. With a deadline, it waits for finish.
func (s *markSheet) addObject(write func() error) error {
	if s.Due != nil {
		s.objects = append(s.objects, write)
		return nil
	}
	return write()
}

// noteOtherLesson notes once that files are graded for a lesson with another name than that in their header.
func (s *markSheet) noteOtherLesson(named, graded string) {
	if isOther := named != "" && graded != "" && named != graded; isOther {
		s.noteOnce(fmt.Sprintf("files of the lesson %s are graded for the lesson %s", named, graded))
	}
}

func (s *markSheet) noteOnce(note string) {
	if !slices.Contains(s.class.Notes, note) {
		s.class.Notes = append(s.class.Notes, note)
	}
}

// warn prints warnings about the lessons.
func (s *markSheet) warn(warnings []string) {
	s.clearBar()
	for _, warning := range warnings {
		fmt.Fprintln(s.Stderr, "warning: "+say.Printable(warning))
	}
}

// skip prints why a file is not graded.
func (s *markSheet) skip(f homework) error {
	_ = s.printLine(f, "skipped: "+f.skipped)
	if f.doubt.Reason == "" {
		return nil
	}
	f.doubt.Reason = "it counts for nobody: " + f.skipped
	s.addDoubt(f)
	if !s.JSON {
		return nil
	}
	result := s.Exam.Failed(f.path, errors.New(f.skipped)).Result
	result.File = f.name()
	return s.addObject(func() error { return s.writeJSON(result, timing{}, f) })
}

// addDoubt writes the doubt about a file into the rows that it concerns, and returns that text.
func (s *markSheet) addDoubt(f homework) string {
	text := Printable(f.name()) + ": " + say.UTF8(f.doubt.Reason)
	for _, student := range f.doubt.Students {
		s.book.AddDoubt(student, text)
	}
	return text
}

// describeStudent returns a student's name for the list of totals, with their right answers and their doubts.
func (s *markSheet) describeStudent(student string) string {
	text := student
	if answers := s.book.DescribeAnswers(student); answers != "" {
		text += "  (right answers: " + answers + ")"
	}
	if doubts := s.book.Doubts(student); doubts != "" {
		text += "  (check " + doubts + ")"
	}
	return text
}

// printLine prints a text about a file. With --json and --csv, standard output has only the data.
func (s *markSheet) printLine(f homework, text string) error {
	s.clearBar()
	to := s.Stdout
	if s.JSON || s.CSV {
		to = s.Stderr
	}
	_, err := fmt.Fprintln(to, say.Printable(padded(f.name(), s.width)+"  "+text))
	return err
}

// finish prints the table or the totals. It returns an error if a student lacks points.
func (s *markSheet) finish() error {
	for _, write := range s.objects {
		if err := write(); err != nil {
			return err
		}
	}
	s.addClass()
	students, tasks := s.book.Students(), len(s.Exam.columns())
	if s.CSV {
		if err := s.book.WriteCSV(s.Stdout); err != nil {
			return err
		}
	} else if s.ofLesson && !s.JSON {
		fmt.Fprintln(s.Stdout)
		for _, student := range students {
			fmt.Fprintf(s.Stdout, "%d of %d  %s\n", s.book.Total(student), tasks, say.Printable(s.describeStudent(student)))
		}
	}
	if s.XLSX != "" {
		if err := s.book.WriteXLSX(s.XLSX); err != nil {
			return err
		}
	}
	failed := 0
	for _, student := range students {
		if !s.ofLesson && !s.reached[student] || s.ofLesson && s.book.Total(student) < tasks {
			failed++
		}
	}
	switch {
	case failed == 0:
		return nil
	case s.ofLesson:
		return &exit.Error{Code: transcript.ExitUnmet, Err: say.Errorf("%d of %d students have not solved all tasks", failed, len(students))}
	case s.countsFiles:
		return &exit.Error{Code: transcript.ExitUnmet, Err: say.Errorf("%d of %d files have not reached the goal", failed, len(students))}
	}
	return &exit.Error{Code: transcript.ExitUnmet, Err: say.Errorf("%d of %d students have not reached the goal", failed, len(students))}
}

// addClass gives each student a row, and prints how their names were found.
func (s *markSheet) addClass() {
	for _, student := range s.class.Students {
		s.book.Add(student, 0, nil)
	}
	s.clearBar()
	for _, note := range s.class.Notes {
		fmt.Fprintln(s.Stderr, "note: "+say.Printable(note))
	}
}

// describeMark returns the line of a mark, without its file.
func describeMark(m grade.Mark) string {
	sign := "✗"
	if m.Reached {
		sign = "✓"
	}
	var parts []string
	add := func(applies bool, text string) {
		if applies {
			parts = append(parts, text)
		}
	}
	add(m.Student == "", fmt.Sprintf("%d of %d points", m.Points, m.Of))
	add(m.Student != "", m.Student)
	add(m.Task > 0, fmt.Sprintf("%s, task %d", m.Lesson, m.Task))
	add(m.Hints > 0, "used hints")
	add(m.SawSolution, "saw the solution")
	add(m.TaskChanged, "the task has changed since the file was saved")
	add(m.Error != "", firstLine(m.Error))
	add(m.Doubt != "", m.Doubt)
	missing := say.Each(m.Missing, func(check grade.Missing) string { return cmp.Or(check.Text, check.Command) })
	add(len(missing) > 0, "missing: "+strings.Join(missing, ", "))
	return sign + " " + strings.Join(parts, "; ")
}

// padded returns a file's name with at least this width.
func padded(file string, width int) string {
	name := Printable(file)
	return name + strings.Repeat(" ", max(width-ansi.StringWidth(name), 0))
}

// Printable returns a file's name, quoted if it has control characters, which could change the terminal, or bytes that
// are not UTF-8.
func Printable(name string) string {
	if quoted := strconv.Quote(name); strings.ContainsAny(quoted, `\`) && filepath.Separator != '\\' {
		return quoted
	}
	return say.UTF8(name)
}

// timing has the fields that --due adds to the JSON of a result.
type timing struct {
	Time       time.Time `json:"time,omitzero"`
	Late       bool      `json:"late,omitempty"`
	LatePoints int       `json:"latePoints,omitempty"`
}

// writeJSON prints a result. If the path of its file is not UTF-8, it adds the exact bytes.
func (s *markSheet) writeJSON(r grade.Result, when timing, f homework) error {
	type line struct {
		grade.Result
		FileBytes []byte `json:"fileBytes,omitempty"`
		timing
		Doubt string            `json:"doubt,omitempty"`
		IDs   map[string]string `json:"ids,omitempty"`
	}
	object := line{Result: r, timing: when, Doubt: say.UTF8(f.doubt.Reason), IDs: s.book.IDs(f.student)}
	if !utf8.ValidString(r.File) {
		object.File, object.FileBytes = say.UTF8(r.File), []byte(r.File)
	}
	object.Error = say.UTF8(r.Error)
	s.clearBar()
	enc := json.NewEncoder(s.Stdout)
	enc.SetEscapeHTML(false)
	if s.ofLesson && r.Student == "" { // programs read this field of each object
		return enc.Encode(struct {
			line
			Student string `json:"student"`
		}{line: object})
	}
	return enc.Encode(object)
}
