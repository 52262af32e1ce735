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
	isOthers := func(f file) bool { return f.Name() == stemOf(name)+ending && !s.owns(f) }
	if slices.ContainsFunc(s.folder.files, isOthers) {
		return r, taken(name)
	}
	r, err = s.putSession(strings.ReplaceAll(name, " ", "-"), stemOf(name), session)
	if err == nil && s.name == "" && !s.folder.hasName(name) {
		s.name = name
	}
	return r, err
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
