package handin

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
)

// maxSessions is the number of files that a student can hand in besides those of tasks.
const maxSessions = 5

// PutSession hands in a session that belongs to no task, as NAME.raft. With a key, the file has the name of the key, and
// another typed name follows it. Without a key, the first name also names the student.
func (s *Student) PutSession(typed, session string) (r Receipt, err error) {
	defer s.lock()()
	if s.key != "" {
		stem := stemOf(s.name)
		if typed != "" && !isSameName(typed, s.name) {
			stem = s.stemWith(typed)
		}
		return s.putSession(s.name, stem, grade.Header{Student: s.name, Key: s.key}.Above(session))
	}
	name := cmp.Or(typed, s.name)
	if err := s.checkName(name); err != nil {
		return r, err
	}
	if err := s.confirmName(name); err != nil {
		return r, err
	}
	if s.getsNumber(stemOf(name)) { // the name of the file then does not say whose it is
		session = grade.Header{Student: name}.Above(session)
	}
	r, err = s.putSession(strings.ReplaceAll(name, " ", "-"), stemOf(name), session)
	if err == nil && s.name == "" {
		s.name = name
	}
	return r, err
}

// getsNumber reports whether the student's file with this stem has a number, or will get one.
func (s *Student) getsNumber(stem string) bool {
	return slices.ContainsFunc(s.folder.files, func(f file) bool {
		if f.Name() == stem+ending {
			return !s.owns(f)
		}
		return strings.HasPrefix(f.Name(), stem+".")
	})
}

func (s *Student) putSession(name, stem, text string) (Receipt, error) {
	own := 0
	for _, f := range s.folder.files {
		if !s.owns(f) || f.Task.Number > 0 {
			continue
		}
		if strings.HasPrefix(f.Name(), stem+".") {
			return Receipt{Replaced, name}, s.folder.replace(f.Name(), text)
		}
		own++
	}
	if own >= maxSessions {
		return Receipt{}, say.Errorf("no further file is allowed; use a name that you have used before")
	}
	return Receipt{Created, name}, s.folder.create(s, stem, text)
}
