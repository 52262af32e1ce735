package walkthrough

import (
	_ "embed"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
)

// Course is a series of lessons.
type Course struct {
	// Lessons has the lessons with the numbers from 1.
	Lessons []*Lesson
	// Introduction comes before them, and has the number 0. It is nil in a course from a folder.
	Introduction *Lesson
}

//go:embed template.md
var template string

// OpenDir reads the lessons in a folder, in the order of the file names. A lesson is a file that ends in .md
// and is not hidden. If some lessons have errors, OpenDir returns all these errors, and a course of the other
// lessons. The course is never nil.
func OpenDir(dir string) (*Course, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return &Course{}, err
	}
	c := &Course{}
	var wrong []error
	for _, e := range entries {
		if name := e.Name(); e.IsDir() || filepath.Ext(name) != ".md" || strings.HasPrefix(name, ".") {
			continue
		}
		if l, err := Open(filepath.Join(dir, e.Name()), nil); err != nil {
			wrong = append(wrong, err)
		} else {
			c.Lessons = append(c.Lessons, l)
		}
	}
	if c.Lessons == nil && wrong == nil {
		return c, say.Errorf("%s: the folder has no lesson; a lesson is a file that ends in .md", dir)
	}
	return c, errors.Join(wrong...)
}

// IsFolder reports whether the course is from a folder. c can be nil.
func (c *Course) IsFolder() bool { return c != nil && c.Introduction == nil }

// All returns the introduction, if there is one, and the other lessons.
func (c *Course) All() []*Lesson {
	if c.Introduction == nil {
		return c.Lessons
	}
	return append([]*Lesson{c.Introduction}, c.Lessons...)
}

// Find returns the lesson with this name or this number, nil if there is none. "1" is the first of Lessons.
func (c *Course) Find(name string) *Lesson {
	if n, err := strconv.Atoi(name); err == nil && n >= 1 && n <= len(c.Lessons) {
		return c.Lessons[n-1]
	}
	for _, l := range c.All() {
		if l.Name == name || l == c.Introduction && name == "0" {
			return l
		}
	}
	return nil
}

// FindNamed returns the lesson that name refers to, or nil. name is "ready", "03-ready", or the path of the lesson's file.
func (c *Course) FindNamed(name string) *Lesson {
	path, _ := filepath.Abs(name)
	for _, l := range c.Lessons {
		if l.Name == name || stemOf(l.File) == name || l.Key() == path {
			return l
		}
	}
	return nil
}

// NameAmong returns the name of the lesson. It has the number of the file if another of the lessons has the same name.
func (l *Lesson) NameAmong(lessons []*Lesson) string {
	if slices.ContainsFunc(lessons, func(other *Lesson) bool { return other.Name == l.Name && other.File != l.File }) {
		return stemOf(l.File)
	}
	return l.Name
}

// Find returns the lesson that a name means, and its course. The name is that of a lesson of the program's own
// course, a file, or a folder. In a folder, Find chooses the first unfinished lesson, or the first one if all are
// finished. If a lesson and a folder have the same name, it returns the lesson. For a file, the course is nil. Any other
// name can be a word in the title of one lesson, or "practice" for the next practice lesson.
func Find(language, name string, p *Progress) (*Course, *Lesson, error) {
	own := OwnIndex(language)
	info, err := os.Stat(name)
	if err != nil && own.Find(name) == nil {
		if found := own.findMeant(name, p); len(found) == 1 {
			return own, found[0].Read(), nil
		}
	}
	if err != nil || !info.IsDir() || own.Find(name) != nil {
		c, l, err := own.Open(name, nil)
		if err != nil {
			return c, l, err
		}
		return c, l.Read(), nil
	}
	c, err := OpenDir(name)
	if err != nil {
		return nil, nil, err
	}
	return c, p.firstUnfinished(c.Lessons), nil
}

// firstUnfinished returns the first lesson that is not finished, or the first one if all are. p can be nil.
func (p *Progress) firstUnfinished(lessons []*Lesson) *Lesson {
	at := slices.IndexFunc(lessons, func(l *Lesson) bool { return p == nil || !p.Of(l).Finished })
	return lessons[max(at, 0)]
}

// FindOwn is Find for the program's own course, which it returns as OwnIndex does. It never reads files.
func FindOwn(language, name string, p *Progress) (*Course, *Lesson, error) {
	own := OwnIndex(language)
	if l := own.Find(name); l != nil {
		return own, l.Read(), nil
	}
	found := own.findMeant(name, p)
	if len(found) == 1 {
		return own, found[0].Read(), nil
	}
	return nil, nil, say.Errorf("walk: there is no lesson %q; %s", name, own.suggest(found))
}

// In returns the lesson in another language. It returns the lesson itself if there is none with the same steps and the
// same options.
func (l *Lesson) In(language string) *Lesson {
	if !l.own || l.Language == language {
		return l
	}
	other := OwnLesson(language, l.Name)
	if other == nil || !slices.EqualFunc(l.Whole().Steps, other.Steps, func(a, b Step) bool { return slices.Equal(a.conditions(), b.conditions()) }) {
		return l
	}
	if l.whole != nil {
		return other.For(l.Audience)
	}
	return other
}

// conditions returns the IDs of the options of the step's question, nil without a question.
func (s *Step) conditions() []string {
	if s.Question == nil {
		return nil
	}
	return say.Each(s.Question.Options, Option.ID)
}

// Open returns the lesson with this name and the course, or the lesson in the file with this name and no course.
// The name "-" stands for stdin, unless that is nil.
func (c *Course) Open(name string, stdin io.Reader) (*Course, *Lesson, error) {
	if l := c.Find(name); l != nil {
		return c, l, nil
	}
	if _, err := os.Stat(name); err != nil && name != "-" && filepath.Ext(name) != ".md" {
		return nil, nil, say.Errorf("walk: there is no lesson %q, and no such file; %s", name, c.suggest(c.search(name)))
	}
	l, err := Open(name, stdin)
	return nil, l, err
}

// After returns the lesson that follows l, nil if l is the last one or not in the course.
func (c *Course) After(l *Lesson) *Lesson {
	all := c.All()
	if next := slices.IndexFunc(all, l.isSame) + 1; next > 0 && next < len(all) {
		return all[next]
	}
	return nil
}

// Number returns the number of a lesson of the course, from 1. The introduction has the number 0.
func (c *Course) Number(l *Lesson) int { return slices.IndexFunc(c.Lessons, l.isSame) + 1 }

// isSame reports whether a lesson of a course is this one. A lesson of OwnIndex is the same as its whole lesson.
func (l *Lesson) isSame(other *Lesson) bool {
	return other == l.Whole() || l.own && other.own && other.File == l.File
}

// Names returns the names of the lessons, with commas between them.
func (c *Course) Names() string {
	return strings.Join(say.Each(c.All(), func(l *Lesson) string { return l.Name }), ", ")
}

// WriteTemplate writes a small example lesson to a new file. It returns an error if the file exists.
func WriteTemplate(file string) error { return disk.CreateOutput(file, []byte(template)) }
