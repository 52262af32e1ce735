package gradebook

import (
	"path/filepath"
	"slices"
	"strings"
)

// This file finds what the files of a class have in common, because that is no evidence about one of them.

// sets has a set for each key.
type sets[K, V comparable] map[K]map[V]bool

func (s sets[K, V]) add(key K, value V) {
	if s[key] == nil {
		s[key] = map[V]bool{}
	}
	s[key][value] = true
}

// isMost reports whether a part is more than one, and more than half of all.
func isMost(part, all int) bool { return part > 1 && 2*part > all }

// dropSharedClaims removes a name or an ID that stands in most paths, beside different students. It names the homework, or
// the person who has collected it.
func dropSharedClaims(all []*evidence) {
	files, others := sets[string, *evidence]{}, sets[string, int]{}
	for _, e := range all {
		at := e.anchor()
		if at < 0 || e.fields[at].role != inPath {
			continue
		}
		for _, c := range e.fields[at].claims {
			files.add(c.text(), e)
			for _, other := range e.claims() {
				if len(inBoth(c.students, other.students)) == 0 {
					others.add(c.text(), slices.Min(other.students))
				}
			}
		}
	}
	for text, sharing := range files {
		if !isMost(len(sharing), len(all)) || len(others[text]) < 2 {
			continue
		}
		for e := range sharing {
			f := &e.fields[e.anchor()]
			at := slices.Index(claimedIn(*f), text)
			f.claims = slices.Delete(f.claims, at, at+1)
		}
	}
}

// addGivenFolder lets the folder around all files name those without a student, unless it has files of others.
func (l classList) addGivenFolder(all []*evidence, common []string) {
	if len(common) == 0 {
		return
	}
	folder := evidence{fields: l.fieldsIn(folderName(common[len(common)-1]), filepath.Join(common...))}
	isOfOther := func(e *evidence) bool { return e.anchor() >= 0 && len(inBoth(e.named(), folder.named())) == 0 }
	if slices.ContainsFunc(all, isOfOther) {
		return
	}
	for _, e := range all {
		if e.anchor() < 0 {
			e.fields = slices.Concat(folder.fields, e.fields)
		}
	}
}

// placedWord is a word outside of all claims. A word beside a student's name differs from the same word elsewhere.
type placedWord struct {
	plain      string
	besideName bool
}

// survey has the students in whose files something occurs. It covers the files that fit one student.
type survey struct {
	classList
	students map[int]bool
	withWord sets[placedWord, int]
	inFolder sets[string, int]
	// aroundStudents has the folders that contain the folder of a student.
	aroundStudents map[string]bool
	// agreeing has those with a tag that the list confirms, and differing those with another.
	agreeing, differing sets[tagKind, int]
	// reordered is set if a path has a name in another order than the list.
	reordered bool
}

func (l classList) survey(all []*evidence) *survey {
	s := &survey{classList: l, students: map[int]bool{}, withWord: sets[placedWord, int]{}, inFolder: sets[string, int]{},
		aroundStudents: map[string]bool{}, agreeing: sets[tagKind, int]{}, differing: sets[tagKind, int]{}}
	for _, e := range all {
		if len(e.students) == 1 {
			s.add(e, e.students[0])
		}
	}
	return s
}

func (s *survey) add(e *evidence, student int) {
	s.students[student] = true
	if at := e.anchor(); e.isFolder(at) {
		s.aroundStudents[filepath.Dir(e.fields[at].path)] = true
	}
	s.withWord.add(placedWord{plain: e.upload.title}, student)
	for _, f := range e.fields {
		s.inFolder.add(f.path, student)
		for i, w := range f.words {
			if !f.isClaimed(i) {
				s.withWord.add(placedWord{w.plain, len(f.claims) > 0}, student)
			}
		}
	}
	for _, t := range s.tagsOf(e, student) {
		if t.agrees {
			s.agreeing.add(t.kind, student)
		} else {
			s.differing.add(t.kind, student)
		}
	}
	first, _, _ := strings.Cut(e.claims()[0].text(), " ")
	s.reordered = s.reordered || slices.Index(s.wordsOf(student), first) > 0
}

func (s *survey) isShared(w placedWord) bool { return isMost(len(s.withWord[w]), len(s.students)) }
