package screen

import (
	"raftviz/ui/internal/link"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// Lessons finds lessons, and opens their screens. The home screen, the word "walk" and links lead to it.
type Lessons interface {
	// OpenList opens the menu of the program's own course.
	OpenList(m *Model)
	// Open opens a lesson of that course by its name or number. If orFile is set, name can also be a file or a folder.
	Open(m *Model, name string, orFile bool)
	// OpenLink opens the lesson that a link names or contains.
	OpenLink(m *Model, l link.Link) error
	// Names returns the names of the lessons of the course.
	Names(in lang.Language) []string
	// Summary describes the course and a reader's position in it. Any goroutine may call it.
	Summary(in lang.Language, p *walkthrough.Progress) string
}
