package walkthrough

import (
	"embed"
	"io/fs"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"raftviz/cluster/say"
)

//go:embed course
var courses embed.FS

// owns and indexes have the program's own course in each language, and ownLessons each of its lessons by file, once they were read.
var owns, indexes, ownLessons sync.Map

// Own returns the program's own course. language is "en" or "zh". Nobody may change the result.
func Own(language string) *Course {
	read, _ := owns.LoadOrStore(language, sync.OnceValue(func() *Course { return ownCourse(language, ownLesson) }))
	return read.(func() *Course)()
}

// OwnIndex is Own with only the front matter of each lesson, because a browser needs seconds to read all steps. Lesson.Read
// returns the whole lesson.
func OwnIndex(language string) *Course {
	read, _ := indexes.LoadOrStore(language, sync.OnceValue(func() *Course { return ownCourse(language, readOwnFront) }))
	return read.(func() *Course)()
}

func readOwnFront(file string) *Lesson {
	source, _ := courses.ReadFile(file)
	l := &Lesson{Name: nameOf(file), File: file, own: true, source: string(source)}
	l.publicLines = strings.SplitAfter(l.source, "\n")
	matter, _, _ := split(l.source) // a test reads all lessons
	(&parser{lesson: l}).front(matter)
	return l
}

// isUnread reports whether the lesson is one of OwnIndex. Any other lesson has a step.
func (l *Lesson) isUnread() bool { return l.own && l.Steps == nil }

// Read returns the whole lesson for one of OwnIndex, and else the lesson itself.
func (l *Lesson) Read() *Lesson {
	if l.isUnread() {
		return ownLesson(l.File)
	}
	return l
}

// CountTasks returns the number of the lesson's tasks, also for one of OwnIndex.
func (l *Lesson) CountTasks() int {
	if l.isUnread() {
		return strings.Count(l.source, "\n```task")
	}
	return len(l.Tasks())
}

// Reviews reports whether a question sends its reader to the lesson with this name. It reads a lesson of OwnIndex only if
// its text has that option.
func (l *Lesson) Reviews(name string) bool {
	if l.isUnread() && !strings.Contains(l.source, "review="+name) {
		return false
	}
	return slices.ContainsFunc(l.Read().Steps, func(s Step) bool { return s.Question != nil && s.Question.Review == name })
}

// OwnLesson returns the lesson of the program's own course with this name or number, nil if there is none. Unlike Own, it
// reads no other lesson.
func OwnLesson(language, name string) *Lesson {
	if l := OwnIndex(language).Find(name); l != nil {
		return l.Read()
	}
	return nil
}

// ownCourse returns a course with the result of open for each file of a language.
func ownCourse(language string, open func(file string) *Lesson) *Course {
	files, _ := fs.Glob(courses, path.Join("course", language, "*.md"))
	if len(files) == 0 { // an unknown language
		return &Course{}
	}
	lessons := say.Each(files, open)
	return &Course{Introduction: lessons[0], Lessons: lessons[1:]}
}

func ownLesson(file string) *Lesson {
	read, _ := ownLessons.LoadOrStore(file, sync.OnceValue(func() *Lesson { return readOwn(file) }))
	return read.(func() *Lesson)()
}

func readOwn(file string) *Lesson {
	if runtime.GOOS == "js" {
		time.Sleep(2 * time.Millisecond) // WebAssembly does not preempt goroutines, and keys must not wait for all lessons
	}
	source, _ := courses.ReadFile(file)
	l, err := Parse(file, string(source))
	if err != nil {
		panic(err) // a test reads all lessons
	}
	l.own, l.numbered, l.retired = true, ownNumbered()[l.Name], retiredNumbers[l.Name]
	l.shuffle(orderSeed) // the order depends on the stored numbers
	return l
}
