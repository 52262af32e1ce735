package handin

import (
	"cmp"
	"crypto/rand"
	"regexp"
	"slices"
	"time"

	"raftviz/cluster/grade"
	"raftviz/cluster/session"
)

// This file gives a student their hand-ins back after a restart of the server.
//
// A student without an SSH key has a random ID, which stands in the first line of each of their files. One write saves both
// the file and its owner, so a crash cannot cause a second hand-in for the same task.

var placeLine = regexp.MustCompile(`\A# place: (\w+)\r*\n`)

// headerLines matches the comments at the beginning of a script.
var headerLines = regexp.MustCompile(`\A(?:#.*\n)*`)

// placeIn returns the mark in a text, "" for none.
func placeIn(text string) string {
	if m := placeLine.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}

// withPlace adds the mark of a student to a text. by can be nil.
func withPlace(text string, by *Student) string {
	if by == nil || by.place == "" {
		return text
	}
	return session.WithHeader(text, "# place: "+by.place+"\n"+headerLines.FindString(text))
}

func withoutPlace(text string) string {
	if placeIn(text) == "" {
		return text
	}
	return session.WithHeader(text, placeLine.ReplaceAllString(headerLines.FindString(text), ""))
}

// Saved has what the server knows about a student besides their files. It is part of the file of a class.
type Saved struct {
	Place string      `json:"place,omitempty"`
	Name  string      `json:"name,omitempty"`
	Tasks []savedTask `json:"tasks,omitempty"`
}

// savedTask is a task.
type savedTask struct {
	Help    grade.StoredHeader  `json:"help"`
	Solved  *grade.StoredHeader `json:"solved,omitempty"`
	Waiting *savedWork          `json:"waiting,omitempty"`
	Offered time.Time           `json:"offered,omitzero"`
}

type savedWork struct {
	grade.StoredHeader
	Session string `json:"Session"`
}

func (t *task) store() savedTask {
	saved := savedTask{Help: grade.StoreHeader(t.help), Offered: t.offered}
	if t.solved != nil {
		saved.Solved = new(grade.StoreHeader(*t.solved))
	}
	if t.waiting != nil {
		saved.Waiting = &savedWork{grade.StoreHeader(t.waiting.Header), t.waiting.Session}
	}
	return saved
}

// Save returns the state for Resume.
func (s *Student) Save() Saved {
	s.folder.mu.Lock()
	defer s.folder.mu.Unlock()
	saved := Saved{Place: s.place, Name: s.name}
	for _, t := range s.tasks {
		saved.Tasks = append(saved.Tasks, t.store())
	}
	return saved
}

// Count returns the number of the solved tasks, and of those among them whose solution is not yet written.
func (s Saved) Count() (solved, waiting int) {
	for _, t := range s.Tasks {
		if t.Solved != nil {
			solved++
		}
		if t.Waiting != nil && t.Waiting.Moves > 0 {
			waiting++
		}
	}
	return solved, waiting
}

// Absent is a student of a resumed class who has not come back yet. The other fields are the arguments of Join.
type Absent struct {
	Saved
	Number    int
	Key       string
	NameOfKey func() string
}

// ResumeAbsent adds the students to the list, and writes their work that was waiting.
func (f *Folder) ResumeAbsent(all []Absent) (students []*Student) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.look()
	for _, a := range all {
		s := &Student{folder: f, key: a.Key, nameOfKey: a.NameOfKey, number: a.Number}
		f.students, students = append(f.students, s), append(students, s)
		s.followKey()
		s.resume(a.Saved)
		s.noteName()
	}
	return students
}

// Resume is called after Join if the class is saved. saved is zero for a new place. The files can be newer than it.
func (s *Student) Resume(saved Saved) {
	defer s.lock()()
	s.resume(saved)
}

func (s *Student) resume(saved Saved) {
	if s.key == "" {
		s.resumePlace(saved)
	}
	for _, from := range saved.Tasks {
		t := s.task(&Work{Header: from.Help.Load()})
		if from.Solved != nil {
			t.solved = new(from.Solved.Load())
		}
		if from.Waiting == nil {
			continue
		}
		if work := (Work{from.Waiting.Load(), from.Waiting.Session}); t.waiting == nil || isWorse(t.waiting.Header, work.Header) {
			t.waiting, t.offered = &work, from.Offered
		}
	}
	_ = s.flush() // the teacher is warned, and the work waits
}

// resumePlace gives a student without a key their name and their files. If they had another place so far, its files stay theirs.
func (s *Student) resumePlace(saved Saved) {
	f := s.folder
	before := s.place
	s.place = cmp.Or(saved.Place, rand.Text())
	s.rename(cmp.Or(saved.Name, s.name))
	hadThisPlace := func(other *Student) bool { return other != s && other.place == s.place }
	f.students = slices.DeleteFunc(f.students, hadThisPlace)
	for _, own := range f.files {
		if before != "" && own.place == before {
			s.markAgain(own.Name())
		}
		if own.place != s.place {
			continue
		}
		f.writers[own.Name()] = s
		s.task(&Work{Header: own.Header})
		if s.name == "" {
			s.name = own.author()
		}
	}
}

// markAgain writes the student's place into one of their files.
func (s *Student) markAgain(name string) {
	if text, err := s.folder.read(name); err == nil {
		_ = s.folder.replace(name, text) // the teacher is warned, and the file still counts
	}
}
