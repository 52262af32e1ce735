package walkthrough

import (
	"embed"
	"io/fs"
	"path"
	"runtime"
	"sync"
	"time"

	"raftviz/cluster/say"
)

//go:embed course
var courses embed.FS

// owns has the program's own course in each language, and ownLessons each of its lessons by file, once they were read.
var owns, ownLessons sync.Map

// Own returns the program's own course. language is "en" or "zh". Nobody may change the result.
func Own(language string) *Course {
	read, _ := owns.LoadOrStore(language, sync.OnceValue(func() *Course { return ownCourse(language, ownLesson) }))
	return read.(func() *Course)()
}

// OwnLesson returns the lesson of the program's own course with this name or number, nil if there is none. Unlike Own, it
// reads no other lesson.
func OwnLesson(language, name string) *Lesson {
	unread := func(file string) *Lesson { return &Lesson{Name: nameOf(file), File: file} }
	if l := ownCourse(language, unread).Find(name); l != nil {
		return ownLesson(l.File)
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
