package gradebook

import (
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// This file looks for what speaks against the one student whom a file fits.

// objection is a reason to doubt a file's student. It is zero for none. If it contradicts, the file counts for nobody.
type objection struct {
	reason      string
	contradicts bool
	// others has the rows of further students whom the doubt concerns.
	others []string
}

// objectionTo returns the first contradiction, or else the first doubt.
func (s *survey) objectionTo(e *evidence, student int) (first objection) {
	for _, rule := range []func(*evidence, int) objection{s.otherUploader, s.otherTag, s.onlyPreferredName, s.otherWords, s.shorterName, s.longerLogin, s.shorterID, s.otherOrder} {
		if o := rule(e, student); o.contradicts {
			return o
		} else if first.reason == "" {
			first = o
		}
	}
	return first
}

// otherUploader objects if a platform names another person. A longer form of the student's name needs further evidence.
func (s *survey) otherUploader(e *evidence, student int) objection {
	at := slices.IndexFunc(e.fields, func(f field) bool { return f.role == uploaderName })
	if at < 0 || !e.upload.isCertain() || len(s.leftOver(e, e.fields[at], student)) == 0 {
		return objection{}
	}
	f := e.fields[at]
	isMissing := func(w word) bool { return !f.words.has(w) }
	isOther := len(f.claims) == 0 && slices.ContainsFunc(s.spellings[student], isMissing)
	isOnlyEvidence := len(f.claims) == len(e.claims()) && isFullName(f.text)
	hasNumber := slices.Contains(s.withExactID[e.upload.number], student)
	return objection{reason: fmt.Sprintf("was uploaded by %s, who is not in the class list", f.text), contradicts: (isOther || isOnlyEvidence) && !hasNumber}
}

// onlyPreferredName objects if nothing but a preferred first name fits the student. It contradicts if that can also be short
// for the name of another student.
func (s *survey) onlyPreferredName(e *evidence, student int) objection {
	claims := e.claims()
	if slices.ContainsFunc(claims, func(c claim) bool { return !c.isPreferredName }) {
		return objection{}
	}
	name := claims[0].text()
	o := objection{reason: fmt.Sprintf("%q is only their preferred name", name)}
	for other := range s.people {
		if other != student && slices.ContainsFunc(s.wordsOf(other), func(word string) bool { return strings.HasPrefix(word, name) }) {
			o.others = append(o.others, s.labels[other])
		}
	}
	if o.contradicts = o.others != nil; o.contradicts {
		o.reason += ", and can also mean " + strings.Join(o.others, "; ")
	}
	return o
}

// chineseName matches a text of the length of a Chinese name.
var chineseName = regexp.MustCompile(`^\p{Han}{2,3}$`)

// otherWords objects to words that can belong to another name.
func (s *survey) otherWords(e *evidence, student int) (found objection) {
	for i, f := range e.fields {
		left := s.leftOver(e, f, student)
		if len(left) == 0 || !s.canNameAuthor(e, i) {
			continue
		}
		isOthersFolder := e.isFolderAboveAnchor(i) && isFullName(f.text) && len(left) == len(f.words)
		if isOthersFolder && s.isStudentsPlace(f.path) && !e.isFolder(e.anchor()) {
			return objection{reason: fmt.Sprintf("is in the folder of %s, who is not in the class list", f.text), contradicts: true}
		}
		if found.reason == "" {
			found.reason = fmt.Sprintf("%q is left over in %q", strings.Join(left, " "), f.text)
		}
	}
	return found
}

// isStudentsPlace reports whether a folder stands beside that of a student. Elsewhere it can be "Extra Credit".
func (s *survey) isStudentsPlace(folder string) bool { return s.aroundStudents[filepath.Dir(folder)] }

func (e *evidence) isFolder(i int) bool {
	path := e.fields[i].path
	return path != "" && slices.ContainsFunc(e.fields, func(f field) bool { return len(f.path) > len(path) })
}

func (e *evidence) isFolderAboveAnchor(i int) bool {
	return i < e.anchor() && e.fields[i].path != e.fields[e.anchor()].path && e.isFolder(i)
}

// canNameAuthor reports whether a field stands where the name of the author would, or is written like a name. The folder of a
// group does neither.
func (s *survey) canNameAuthor(e *evidence, i int) bool {
	f, anchor := e.fields[i], e.anchor()
	isUploaded := slices.ContainsFunc(e.fields[:i], func(f field) bool { return f.role == uploaderName })
	switch {
	case i == anchor, f.role == inHeader:
		return len(f.claims) > 0 || !strings.Contains(f.text, "@")
	case f.role == uploaderLogin, isUploaded && e.upload.isCertain(), len(s.inFolder[f.path]) > 1:
		return false
	case i < anchor && f.path != e.fields[anchor].path:
		return true
	}
	return isFullName(f.text) || chineseName.MatchString(f.text) && e.claims()[0].isID
}

var month = regexp.MustCompile(`^` + monthName + `$`)

// leftOver returns the words of a field that neither belong to the student, nor describe the work, nor stand in most paths.
func (s *survey) leftOver(e *evidence, f field, student int) (left []string) {
	if len(f.claims) == 0 && (isContent(f.text) || group.MatchString(f.text)) {
		return nil
	}
	hasName := slices.ContainsFunc(f.claims, func(c claim) bool { return !c.isID })
	for i, w := range f.words {
		isOwn := f.isClaimed(i) || !hasName && s.spellings[student].has(w)
		isShared := s.isShared(placedWord{w.plain, len(f.claims) > 0}) && (f.role != uploaderName || e.upload.platform != moodle)
		if !isOwn && !isShared && (f.canExtendID(i) || !f.describesWork(i, e.Topics)) {
			left = append(left, w.written)
		}
	}
	return left
}

func (s spelling) has(w word) bool {
	return slices.ContainsFunc(s, func(own word) bool { return spelling{own}.fits(spelling{w}) })
}

// canExtendID reports whether a letter or a short number can be a part of the login beside it, as in a_wli and jnovak_2.
func (f field) canExtendID(i int) bool {
	w := f.words[i].plain
	return len(w) <= 2 && !isContentWord(w) && slices.ContainsFunc(f.claims, func(c claim) bool {
		isLogin := c.isID && !isNumber(c.text())
		isSuffix, isPrefix := i == c.end, i == c.start-1 && !isNumber(w)
		return isLogin && (isSuffix || isPrefix)
	})
}

func (f field) describesWork(i int, topics string) bool {
	w := f.words[i].written
	isOfDate := month.MatchString(w) && slices.ContainsFunc(plainWords(f.words), isNumber)
	return isNumber(w) || isFiller(w) || isOfDate || isContent(w) || hanContent.MatchString(w) || group.MatchString(w) ||
		slices.Contains(otherWords, w) || slices.Contains(wordsOf(topics), w)
}

// shorterName objects to "Anna Li" beside "Anna Maria Li", unless an ID shows that both are one person.
func (s *survey) shorterName(e *evidence, student int) objection {
	isOther := func(w word) bool { return !s.spellings[student].has(w) }
	for i, f := range e.fields {
		isShorter := len(f.claims) == 0 && len(f.words) > 1 && !slices.ContainsFunc(f.words, isOther)
		if isShorter && !e.hasID() && (i < e.anchor() || s.canNameAuthor(e, i)) {
			return objection{reason: fmt.Sprintf("%q is only a part of that name", f.text)}
		}
	}
	return objection{}
}

func (e *evidence) hasID() bool {
	return slices.ContainsFunc(e.claims(), func(c claim) bool { return c.isID && !c.isPreferredName })
}

// longerLogin objects if the end of Blackboard's title can be the beginning of the login.
func (s *survey) longerLogin(e *evidence, _ int) objection {
	title := e.upload.title
	_, end, hasParts := strings.CutLast(title, "_")
	if !hasParts || isNumber(end) || isContent(end) || s.isShared(placedWord{plain: title}) {
		return objection{}
	}
	return objection{reason: fmt.Sprintf("the login can also be %s_%s", end, e.upload.login)}
}

// shorterID objects to the login jnovak_2, if jnovak is listed too, and others write a 2 beside their names.
func (s *survey) shorterID(e *evidence, student int) objection {
	f := e.fields[e.anchor()]
	c := f.claims[0]
	if f.role != inPath || c.end-c.start < 2 || len(s.withWord[placedWord{f.words[c.end-1].plain, true}]) == 0 {
		return objection{}
	}
	shorter := f.words[c.start : c.end-1]
	others := slices.Compact(slices.Concat(s.withID[idOf(shorter)], s.studentsNamed(shorter)))
	if !c.isID || len(others) == 0 || slices.Contains(others, student) {
		return objection{}
	}
	return objection{reason: fmt.Sprintf("without %q it fits %s", f.words[c.end-1].written, s.list(others))}
}

// otherOrder objects if only the order of the words tells two students apart, and other paths do not keep that of the list.
func (s *survey) otherOrder(e *evidence, _ int) objection {
	if !e.bySpelling || !s.reordered {
		return objection{}
	}
	return objection{reason: "only the spelling chooses among " + s.list(e.named())}
}

// account returns what tells two people with one name apart: a platform's number or login, or else the numbers in the path.
func (e *evidence) account() string {
	if e.upload != (upload{}) {
		return strings.TrimSpace(e.upload.login + " " + e.upload.number)
	}
	return strings.Join(e.numbers(), " ")
}

// handInName matches the name that serve gives to the file of a task, such as anna-li+week5-task2.raft.
var handInName = regexp.MustCompile(`\+.+-task\d+(\.\d+)?\.raft$`)

// place returns the folders around the student's name, without those of tasks, attempts and days. It returns ""
// for a hand-in of serve, whose folder is that of a lecture or a homework.
func (e *evidence) place() string {
	if e.Task != 0 && handInName.MatchString(filepath.Base(e.Path)) {
		return ""
	}
	folders := []string{"."}
	for i, f := range e.fields {
		if e.isFolderAboveAnchor(i) && f.role == inPath && f.text != "" && !isContent(f.text) {
			folders = append(folders, f.text)
		}
	}
	return strings.Join(folders, "/")
}

// twoPeople objects to files that fit one student only by name, and come from different accounts or places. If most students
// have several, these are no people, but tasks or days.
func twoPeople(counted []*evidence) map[*evidence]objection {
	found := map[*evidence]objection{}
	for _, sourceOf := range []func(*evidence) string{(*evidence).place, (*evidence).account} {
		sources := sets[int, string]{}
		for _, e := range counted {
			if source := sourceOf(e); source != "" {
				sources.add(e.students[0], source)
			}
		}
		students := len(sources)
		maps.DeleteFunc(sources, func(_ int, own map[string]bool) bool { return len(own) == 1 })
		for _, e := range counted {
			own := sources[e.students[0]]
			if own != nil && !e.hasID() && (!isMost(len(sources), students) || sourceOf(e) == e.upload.number) {
				found[e] = objection{reason: "the files with this name can be from different people: " + strings.Join(slices.Sorted(maps.Keys(own)), ", ")}
			}
		}
	}
	return found
}
