package grader

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/internal/gradebook"
	"raftviz/internal/gradebook/office"
	"raftviz/ui/lessons/journal"
	"raftviz/walkthrough"
)

// This file finds the journals and the exports of classes, and decides which of them count.

const (
	// maxAnswersBytes is enough for the answers of a thousand students to all questions of the course.
	maxAnswersBytes = 16 << 20
	// headingBytes is the beginning of a file in which the headings of an export are looked for.
	headingBytes = 8 << 10
)

// origin says how a file has reached grade. Only the teacher can name a file, or put one at the top of a folder.
type origin int

const (
	inSubfolder origin = iota
	atTop
	named
)

// answersFile is a journal or an export.
type answersFile struct {
	homework
	origin    origin
	isJournal bool
}

// addIfAnswers adds a file if it is a journal or an export, and reports whether it is one.
func (c *collector) addIfAnswers(f homework, from origin) bool {
	isJournal := strings.EqualFold(filepath.Ext(f.path), filepath.Ext(journal.FileName))
	if !isJournal && !looksLikeExport(f.path, from) {
		return false
	}
	same := slices.IndexFunc(c.answers, func(other answersFile) bool { return filepath.Clean(other.path) == filepath.Clean(f.path) })
	if same >= 0 {
		c.answers[same].origin = max(c.answers[same].origin, from)
		c.repeated++
	} else {
		c.answers = append(c.answers, answersFile{f, from, isJournal})
	}
	return true
}

func looksLikeExport(path string, from origin) bool {
	if isScript(path) {
		return false
	}
	switch beginningOf(path) {
	case "":
		return false
	case zipMagic: // a student's document is not opened
		return from != inSubfolder && gradebook.IsWorkbookOfAnswers(path)
	}
	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()
	beginning, _ := io.ReadAll(transform.NewReader(io.LimitReader(file, headingBytes), unicode.BOMOverride(transform.Nop)))
	return gradebook.AnswersHeadings.Match(beginning)
}

func (f answersFile) readExport(e office.Encoding) (gradebook.Answers, error) {
	if beginningOf(f.path) == zipMagic {
		return gradebook.AnswersInWorkbook(Printable(f.name()), f.path)
	}
	_, text, err := script.ReadAs(f.path, nil, say.Word("a file of answers"), maxAnswersBytes)
	if err != nil {
		return gradebook.Answers{}, err
	}
	return gradebook.ParseAnswers(Printable(f.name()), text, e)
}

// answerSources has the files whose answers count.
type answerSources struct {
	// journals has them by their folders on the disk.
	journals map[string][]gradebook.Journal
	all      []gradebook.Journal
	exports  []gradebook.Answers
	// unread has a doubt for each student, because a file with the answers of the class is not counted.
	unread []string
}

// addAnswers enters the journals and the exports, and prints a line for each. scripts are the other files.
func (s *markSheet) addAnswers(ctx context.Context, files []answersFile, scripts []homework, class gradebook.Class, names teachersNames) {
	from := answerSources{journals: map[string][]gradebook.Journal{}}
	journalsFirst := slices.Concat(
		slices.DeleteFunc(slices.Clone(files), func(f answersFile) bool { return !f.isJournal }),
		slices.DeleteFunc(slices.Clone(files), func(f answersFile) bool { return f.isJournal }))
	for _, f := range journalsFirst {
		var line string
		switch {
		case f.origin == inSubfolder, class.IsOfStudent(gradebook.File{Path: f.name(), Root: f.root}):
			line = s.skipUpload(f, scripts, names)
		case f.isJournal && f.origin != named && filepath.Base(f.path) != journal.FileName:
			line = "skipped: serve writes no file with this name; to count it as a journal, name it"
		case !s.CSV && s.XLSX == "" && (s.JSON || !s.ofLesson):
			line = "skipped: only a table has answers; give --csv or --xlsx"
		case f.isJournal:
			line = s.readJournal(&from, f)
		default:
			line = s.readExport(&from, f, names.encoding)
		}
		_ = s.printLine(f.homework, line)
	}
	exam, _ := s.Exam.(lessonExam)
	quiz := gradebook.Quiz{Book: s.book, Class: class, Keys: names.keys, Lecture: walkthrough.Course{Lessons: exam.lessons}, Due: s.Due, Note: s.noteOnce}
	quiz.Enter(ctx, from.all, from.exports)
	for _, doubt := range from.unread {
		s.noteOnce("check " + doubt)
		for _, student := range slices.Concat(s.class.Students, s.book.Students()) {
			s.book.AddDoubt(student, doubt)
		}
	}
}

// skipUpload gives the doubt about a file that a student can have written to that student, and returns its line.
func (s *markSheet) skipUpload(f answersFile, scripts []homework, names teachersNames) string {
	why := "it is not at the top of a named folder, so a student can have written these answers; if serve has written them, name its folder"
	if f.origin != inSubfolder {
		why = "its path names a student, who can have written these answers; if serve has written them, move the file"
	}
	var owners []string
	for _, other := range scripts {
		if other.student != "" && filepath.Dir(other.path) == filepath.Dir(f.path) && f.origin == inSubfolder {
			owners = append(owners, other.student)
		}
	}
	owners = slices.Compact(owners)
	if len(owners) != 1 {
		owners = names.classOf([]gradebook.File{f.authorship()}).Authors
	}
	if slices.Contains(s.class.Students, owners[0]) {
		s.book.AddDoubt(owners[0], Printable(f.name())+": it has answers of a class, which count for nobody")
	}
	return "skipped: " + why
}

func (s *markSheet) readJournal(from *answerSources, f answersFile) (line string) {
	events, unread, err := journal.Read(f.path)
	if err == nil && events == nil {
		err = errors.New("no line of it is an event of a class")
	}
	if err != nil {
		from.unread = append(from.unread, Printable(f.name())+": its answers count for nobody")
		return "skipped: " + f.in.nameOf(err.Error())
	}
	if unread != nil {
		s.noteOnce(fmt.Sprintf("%s: these lines are damaged, and do not count: %s", Printable(f.name()), say.Join(unread, ", ")))
	}
	j, dir := gradebook.Journal{Path: Printable(f.name()), Events: events}, filepath.Dir(f.path)
	from.all, from.journals[dir] = append(from.all, j), append(from.journals[dir], j)
	s.noteMissingFiles(f, events)
	return "the journal of a class"
}

// readExport counts an export unless the journal in its folder has the answers of its class.
func (s *markSheet) readExport(from *answerSources, f answersFile, e office.Encoding) (line string) {
	journals := from.journals[filepath.Dir(f.path)]
	isOlder := slices.ContainsFunc(journals, func(j gradebook.Journal) bool { return j.HasFound(filepath.Base(f.path)) })
	counts := journals == nil || isOlder || f.origin == named
	export, err := f.readExport(e)
	if err != nil {
		if counts {
			from.unread = append(from.unread, Printable(f.name())+": its answers count for nobody")
		}
		return "skipped: " + f.in.nameOf(err.Error())
	}
	difference := export.CompareWith(journals)
	switch {
	case journals != nil && difference == "":
		return "skipped: it is an export of the journal"
	case !counts:
		s.noteOnce(fmt.Sprintf("%s differs from the journal beside it, and only that counts: %s", Printable(f.name()), difference))
		return "skipped: it differs from the journal; to count it too, name it"
	case journals != nil && !isOlder:
		s.noteOnce(fmt.Sprintf("%s differs from the journal beside it, and both count: %s", Printable(f.name()), difference))
	}
	from.exports = append(from.exports, export)
	return "the answers of a class"
}

// noteMissingFiles names the hand-ins of a journal that its folder has in no version. They count for nothing.
func (s *markSheet) noteMissingFiles(f answersFile, events []journal.Event) {
	if f.origin == named {
		return // the teacher can have left out the files on purpose
	}
	dir, missing := filepath.Dir(f.path), []string(nil)
	replaced := replacedBeside([]homework{f.homework})
	for _, e := range events {
		if e.Kind != journal.HandedIn || slices.Contains(missing, e.File) {
			continue
		}
		path := filepath.Join(dir, e.File)
		if _, err := os.Lstat(path); err != nil && replaced[path] == nil {
			missing = append(missing, e.File)
		}
	}
	if missing != nil {
		s.noteOnce(fmt.Sprintf("%s names hand-ins that are deleted or renamed; deleted ones do not count: %s", Printable(f.name()), strings.Join(missing, ", ")))
	}
}
