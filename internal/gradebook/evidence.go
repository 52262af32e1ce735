package gradebook

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// This file finds the students of a class list whom one file names. verdict.go decides whether the file counts.

// role says where a field comes from.
type role int

const (
	inPath role = iota
	inHeader
	uploaderName
	uploaderLogin
)

// field is a text that can name a student: the name of a folder or a file, or a piece of it.
type field struct {
	text string
	role role
	// path ends with the folder or the file whose name has the field. It is "" for the header.
	path   string
	words  spelling
	claims []claim
}

// claim is a whole name or ID in a field, with the students whom it fits.
type claim struct {
	mention
	students []int
	isID     bool
	// isPreferredName is set if the ID is a preferred name, and the field has no other part of the student's name.
	isPreferredName bool
}

// evidence has what the path and the header of one file say.
type evidence struct {
	File
	// fields begins with the outermost folder, and ends with the header.
	fields []field
	// upload is zero if no platform has named the file.
	upload upload
	// students fit all claims. bySpelling is set if only the order or the accents of a name have chosen among them.
	students   []int
	bySpelling bool
}

// minIDDigits keeps the numbers of tasks and days from being read as those of students.
const minIDDigits = 4

var (
	year         = regexp.MustCompile(`^20\d\d$`)
	outsideASCII = regexp.MustCompile(`[^[:ascii:]]`)
	// betweenFields matches what platforms and raftviz serve write between a student and the name of their work.
	betweenFields = regexp.MustCompile(` - |\+`)
)

// evidenceOf reads a file's header, and its path below the folder that is common to all files.
func (l classList) evidenceOf(f File, common []string) *evidence {
	e, parts := &evidence{File: f}, partsOf(filepath.Clean(f.Path))
	first := len(common)
	if slices.Equal(common, []string{"."}) {
		first = 0
	}
	for i, part := range parts {
		path, isFile := filepath.Join(parts[:i+1]...), i == len(parts)-1
		u, ok := uploadIn(part, isFile, l.isLogin)
		isFirstUpload := ok && e.upload == (upload{})
		if isFirstUpload && (u.isCertain() || i >= first && l.namesStudent(u)) {
			e.upload, part = u, u.rest
			e.fields = append(e.fields, l.uploaderFields(u, path)...)
		}
		if isFile {
			e.fields = append(e.fields, l.fieldsIn(stemOf(part), path)...)
		} else if i >= first {
			e.fields = append(e.fields, l.fieldsIn(folderName(part), path)...)
		}
	}
	if a, ok := l.keys.headerAuthor(f); ok {
		e.fields = append(e.fields, l.field(a.name, inHeader, ""))
	}
	e.dropOthersPreferredNames()
	return e
}

// namesStudent tells the folders of ILIAS and Sakai from others of the same form, such as "DS_Week_5_2027".
func (l classList) namesStudent(u upload) bool {
	return claimedIn(l.uploaderFields(u, "")...) != nil && !isContent(u.login)
}

// fieldsIn splits the name of a folder or a file, unless that would cut a name or an address.
func (l classList) fieldsIn(name, path string) []field {
	whole := l.field(name, inPath, path)
	pieces := say.Each(betweenFields.Split(name, -1), func(text string) field { return l.field(text, inPath, path) })
	if !slices.Equal(claimedIn(pieces...), claimedIn(whole)) && len(whole.claims) == 1 {
		return []field{whole}
	}
	return pieces
}

// claimedIn returns the words of each claim.
func claimedIn(fields ...field) (texts []string) {
	for _, f := range fields {
		texts = append(texts, say.Each(f.claims, claim.text)...)
	}
	return texts
}

func (c claim) text() string { return c.names[0] }

func (l classList) uploaderFields(u upload, path string) []field {
	name, login := l.field(u.name, uploaderName, path), l.field(u.login, uploaderLogin, path)
	if u.isAnonymous() {
		name = field{text: u.number, role: uploaderName, path: path}
		name.claimFor(l.withExactID[u.number])
	}
	for _, owner := range l.withExactID[u.number] {
		listed := folded(l.people[owner].Name)
		if short := outsideASCII.ReplaceAllString(listed, ""); short != listed && name.words.fits(spellingOf(short)) { // as Canvas writes it
			name.claimFor([]int{owner})
		}
	}
	login.claimFor(l.withExactID[strings.ToLower(u.login)])
	return []field{name, login}
}

// claimFor makes the whole field an ID of some students, if there are any.
func (f *field) claimFor(owners []int) {
	if len(owners) > 0 {
		f.claims = []claim{{mention: mention{[]string{f.text}, 0, len(f.words)}, students: owners, isID: true}}
	}
}

// field finds the longest names and IDs in a text. One that only says what a folder contains names nobody, unless it is the
// whole name of a student.
func (l classList) field(text string, r role, path string) field {
	f := field{text: text, role: r, path: path, words: spellingOf(text)}
	if isContent(text) && l.withName[folded(text)] == nil {
		return f
	}
	for _, m := range mentionsIn(text, func(s spelling) []string {
		if l.isID(s, text) || len(l.studentsNamed(s)) > 0 {
			return []string{idOf(s)}
		}
		return nil
	}) {
		words := f.words[m.start:m.end]
		c := claim{mention: m, students: l.studentsNamed(words)}
		if l.isID(words, text) {
			c.isID = len(c.students) == 0
			c.isPreferredName = c.isID && l.isOnlyPreferredName(words, f.words)
			c.students = slices.Concat(c.students, l.studentsMeantBy(idOf(words), text))
		}
		f.claims = append(f.claims, c)
	}
	return f
}

// isOnlyPreferredName reports whether an ID in a field is a preferred name of each of its owners, without more of their name.
func (l classList) isOnlyPreferredName(id, field spelling) bool {
	isOneWord := len(id) == 1
	return !slices.ContainsFunc(l.withID[idOf(id)], func(student int) bool {
		isPreferred := slices.ContainsFunc(l.people[student].preferred, func(name string) bool { return idOf(spellingOf(name)) == idOf(id) })
		hasMore := slices.ContainsFunc(field, func(w word) bool { return l.spellings[student].has(w) && !(isOneWord && id.has(w)) })
		return !isPreferred || hasMore
	})
}

// dropOthersPreferredNames removes the preferred names that disagree with a whole name or an ID. A file of Maximilian Roth can be
// max.raft, also if another student is called Max.
func (e *evidence) dropOthersPreferredNames() {
	var named []int
	for _, c := range e.claims() {
		if !c.isPreferredName {
			named = append(named, c.students...)
		}
	}
	for i := range e.fields {
		e.fields[i].claims = slices.DeleteFunc(e.fields[i].claims, func(c claim) bool {
			return c.isPreferredName && named != nil && len(inBoth(c.students, named)) == 0
		})
	}
}

// studentsNamed returns all whose names fit in any order, because a platform can write "Wei Li" as "Li_Wei".
func (l classList) studentsNamed(s spelling) []int {
	key := strings.Join(say.Each(s, func(w word) string { return w.written }), " ")
	students, known := l.fitting[key]
	if !known {
		for _, name := range slices.Concat(l.names.compare(s)) {
			students = append(students, l.withName[folded(name)]...)
		}
		l.fitting[key] = students
	}
	return students
}

// isID reports whether some words of a text are an ID of the list. An address counts only as a whole.
func (l classList) isID(s spelling, text string) bool {
	id := idOf(s)
	if l.withID[id] == nil {
		return false
	}
	isShortNumber := isNumber(id) && len(s[0].plain) < minIDDigits
	canBeYear := year.MatchString(id) && id != text
	isPartOfAddress := strings.Contains(text, "@") && !l.isAddress[id]
	return !isShortNumber && !canBeYear && !isPartOfAddress
}

func (l classList) isLogin(text string) bool { return l.withExactID[strings.ToLower(text)] != nil }

func isNumber(text string) bool { return strings.Trim(text, "0123456789") == "" }

// studentsMeantBy returns the owners of an ID in a text, and those for whom it is a word of their name. The login ali does not
// show whether a file is from its owner or from Ali Khan. Punctuation chooses between a.li and a_li.
func (l classList) studentsMeantBy(id, text string) []int {
	students := narrowed(slices.Clone(l.withID[id]), l.withExactID[strings.ToLower(text)])
	for student := range l.people {
		if slices.Contains(l.wordsOf(student), id) {
			students = append(students, student)
		}
	}
	return students
}

// wordsOf returns the words of a student's name, without accents.
func (l classList) wordsOf(student int) []string { return plainWords(l.spellings[student]) }

func plainWords(s spelling) []string { return say.Each(s, func(w word) string { return w.plain }) }

func (e *evidence) claims() []claim {
	return slices.Concat(say.Each(e.fields, func(f field) []claim { return f.claims })...)
}

// named returns the students in any claim, in the order of the list.
func (e *evidence) named() []int {
	all := slices.Concat(say.Each(e.claims(), func(c claim) []int { return c.students })...)
	return slices.Compact(slices.Sorted(slices.Values(all)))
}

// choose sets the students of a file. A platform's number, and then the exact spelling, choose among similar names.
func (l classList) choose(e *evidence) {
	e.students = e.named()
	for _, c := range e.claims() {
		e.students = inBoth(e.students, c.students)
	}
	e.students = narrowed(e.students, l.withExactID[e.upload.number])
	e.bySpelling = len(e.students) > 1
	for _, f := range e.fields {
		if f.role == uploaderName && e.upload.platform == ilias { // it writes the last name first, without a comma
			continue
		}
		for _, text := range fieldsOf(f.text) {
			e.students = narrowed(e.students, l.withName[folded(text)])
		}
	}
}

// narrowed returns the students who fit a hint, or all if none does.
func narrowed(students, hint []int) []int {
	if fewer := inBoth(students, hint); len(fewer) > 0 {
		return fewer
	}
	return students
}

func inBoth(a, b []int) []int {
	return slices.DeleteFunc(slices.Clone(a), func(student int) bool { return !slices.Contains(b, student) })
}

// anchor returns the index of the outermost field that names a student. The student has chosen the names below it.
func (e *evidence) anchor() int {
	return slices.IndexFunc(e.fields, func(f field) bool { return len(f.claims) > 0 })
}

func (f field) isClaimed(word int) bool {
	return slices.ContainsFunc(f.claims, func(c claim) bool { return c.start <= word && word < c.end })
}
