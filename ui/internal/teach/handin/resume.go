package handin

import (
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
	Help    grade.Header  `json:"help"`
	Solved  *grade.Header `json:"solved,omitempty"`
	Waiting *Work         `json:"waiting,omitempty"`
	Offered time.Time     `json:"offered,omitzero"`
}

// Save returns the state for Resume.
func (s *Student) Save() Saved {
	s.folder.mu.Lock()
	defer s.folder.mu.Unlock()
	saved := Saved{Place: s.place, Name: s.name}
	for _, t := range s.tasks {
		saved.Tasks = append(saved.Tasks, savedTask{t.help, t.solved, t.waiting, t.offered})
	}
	return saved
}

// Resume is called after Join if the class is saved. saved is zero for a new place. The files can be newer than it.
func (s *Student) Resume(saved Saved) {
	defer s.lock()()
	if s.key == "" {
		s.resumePlace(saved)
	}
	for _, from := range saved.Tasks {
		t := s.task(&Work{Header: from.Help})
		if from.Solved != nil {
			t.solved = from.Solved
		}
		if t.waiting == nil {
			t.waiting, t.offered = from.Waiting, from.Offered
		}
	}
	_ = s.flush() // the teacher is warned, and the work waits
}

// resumePlace gives a student without a key their name and their files.
func (s *Student) resumePlace(saved Saved) {
	f := s.folder
	s.place, s.name = saved.Place, saved.Name
	if s.place == "" {
		s.place = rand.Text()
	}
	f.forgetPlace(s)
	for _, own := range f.files {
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

// forgetPlace removes the student who had the same place before it ended.
func (f *Folder) forgetPlace(now *Student) {
	f.students = slices.DeleteFunc(f.students, func(s *Student) bool { return s != now && s.place == now.place })
}
