package screen

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/internal/link"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// Lessons finds lessons, and opens their screens. The home screen, the word "walk" and links lead to it.
type Lessons interface {
	// OpenList opens the menu of the program's own course.
	OpenList(m *Model)
	// Open opens a lesson of that course by its name or number. If orFile is set, name can also be a file or a folder.
	// step counts from 1, and is 0 for the one at which the reader has left the lesson.
	Open(m *Model, name string, step int, orFile bool)
	// OpenLink opens the lesson that a link names or contains.
	OpenLink(m *Model, l link.Link) error
	// Names returns the names of the lessons of the course.
	Names(in lang.Language) []string
	// Summary describes the course and a reader's position in it. Any goroutine may call it.
	Summary(in lang.Language, p *walkthrough.Progress, canPresent bool) string
}

// lessonList is a menu with a key that presents the selected lesson. Like the keys of items, that key cannot be changed.
type lessonList struct {
	Menu
	present map[int]Action
}

const presentKey = "p"

// OpenLessonList is OpenMenu for lessons. present has the action that presents each one, by the index of its item. Only a
// user who is alone at a terminal gets it: the notes need a file, and a class has its presenter.
func (m *Model) OpenLessonList(menu Menu, present map[int]Action) {
	if !m.CanPresent() {
		present = nil
	}
	if m.presentsChoice {
		items := slices.Clone(menu.Items(m))
		for i, act := range present {
			items[i].Act = act
		}
		menu.Items = func(*Model) []Item { return items }
	}
	m.Overlay = &lessonList{menu, present}
}

// CanPresent reports whether the user can present a lesson from the list.
func (m *State) CanPresent() bool {
	user := m.role.Rights()
	return user.Files && !user.InClass && !InPage
}

func (l *lessonList) Press(m *Model, k tea.KeyMsg) {
	if present := l.present[l.At]; present != nil && k.String() == presentKey && m.Keys.boundIn(InMenu, k) == nil {
		m.Overlay = nil
		present(m)
		return
	}
	l.Menu.Press(m, k)
}

func (l *lessonList) Show(m *Model, f *frame.Frame) {
	l.Menu.Show(m, f)
	if keys := f.Dialog.Keys; l.present[l.At] != nil {
		f.Dialog.Keys = slices.Insert(keys, min(1, len(keys)), frame.Hint{Key: presentKey, Does: m.Within("key", "present")})
	}
}
