package handin

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
)

const maxNameLetters = 40

// Student is the owner of files: a key, or without keys a place on the server.
type Student struct {
	folder *Folder
	// key is the fingerprint, "" for none. nameOfKey returns the name that the key's line has now.
	key       string
	nameOfKey func() string
	// place marks the files of a student without a key, "" if the class is not saved.
	place string
	// name is "" until a student without a key gives one.
	name string
	// number is the number on the screens, 0 after the student's place has ended.
	number int
	tasks  []*task
	// askedName is a name in use, and askedRename a second name, that the student must give once more.
	askedName, askedRename string
	// askedReplacement is the session that the student must hand in once more.
	askedReplacement replacement
}

// Join returns the student of a new place. key is "" on a server without keys, and nameOfKey is then not called.
func (f *Folder) Join(number int, key string, nameOfKey func() string) *Student {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.look()
	at := slices.IndexFunc(f.students, func(s *Student) bool { return key != "" && s.key == key })
	if at < 0 {
		at = len(f.students)
		f.students = append(f.students, &Student{folder: f, key: key, nameOfKey: nameOfKey})
	}
	s := f.students[at]
	s.number = number
	s.noteName()
	for _, earlier := range f.files { // the teacher can remove the files later
		if s.owns(earlier) {
			s.task(&Work{Header: earlier.Header})
		}
	}
	return s
}

// Leave notes that the student's place has ended. A student without a name or a key is forgotten.
func (s *Student) Leave() {
	f := s.folder
	f.mu.Lock()
	defer f.mu.Unlock()
	s.number = 0
	if s.name == "" && s.key == "" {
		f.students = slices.DeleteFunc(f.students, func(other *Student) bool { return other == s })
	}
}

// lock locks the folder, and reads what the teacher has changed. unlock tells the journal of a new name.
func (s *Student) lock() (unlock func()) {
	s.folder.mu.Lock()
	s.folder.look()
	s.followKey()
	return func() {
		s.noteName()
		s.folder.mu.Unlock()
	}
}

// followKey takes the name from the key's line. If the line has none, the student keeps the name in their files.
func (s *Student) followKey() {
	if s.key == "" {
		return
	}
	earlier := s.name
	if at := slices.IndexFunc(s.folder.files, s.owns); at >= 0 {
		earlier = cmp.Or(earlier, s.folder.files[at].Student)
	}
	if name := cmp.Or(say.Printable(s.nameOfKey()), earlier, grade.NameOfKey(s.key)); name != s.name {
		s.rename(name)
	}
}

// rename also changes the name in the student's files, so that they stay one row of the marks.
func (s *Student) rename(name string) {
	s.name = name
	for i := range s.folder.files {
		own := &s.folder.files[i]
		if !s.owns(*own) || own.Student == "" || own.Student == name {
			continue
		}
		if text, err := s.folder.read(own.Name()); err == nil {
			own.Student = name
			_ = s.folder.replace(own.Name(), withTime(own.Header, own.handedIn, text)) // the teacher is warned, and the file still counts
		}
	}
}

// owns reports whether the student may replace a file.
func (s *Student) owns(f file) bool { return s.hasWritten(f.Name(), f.Key) }

// hasWritten reports whether the file with this name, and with this key in its header, is the student's.
func (s *Student) hasWritten(name, key string) bool {
	if s.key != "" {
		return key == s.key
	}
	return s.folder.writers[name] == s
}

// isAuthor reports whether a file counts for the student. Without keys, the name decides.
func (s *Student) isAuthor(f file) bool {
	if s.key != "" {
		return s.owns(f)
	}
	return f.Key == "" && isSameName(f.Student, s.name)
}

// SetName names a student, unless their key has a name. "" keeps the name. A name that is in use must be given twice.
// So must a second name, which can be meant as a label.
func (s *Student) SetName(name string) error {
	defer s.lock()()
	isFixed := s.key != "" && s.nameOfKey() != ""
	if isFixed || isSameName(cmp.Or(name, s.name), s.name) {
		return nil
	}
	if err := s.checkName(name); err != nil {
		return err
	}
	if s.key != "" {
		s.rename(name + " " + grade.NameOfKey(s.key)) // so that it is nobody else's name
		return nil
	}
	if err := s.confirmName(name); err != nil {
		return err
	}
	if s.name != "" && s.askedRename != name {
		s.askedRename = name
		return say.Errorf("your name is %s; if you enter the new one again, your earlier solutions count for %s", s.name, name)
	}
	s.rename(name)
	return nil
}

// confirmName returns an error the first time that a student without a key gives a name that is in use. They can be a
// namesake, or the same person after a lost connection, whose old place can still seem to be connected. The server cannot
// know which, so the name gives no right to the files of the other place.
func (s *Student) confirmName(name string) error {
	if isSameName(name, s.name) || name == s.askedName || !s.isNameOfOther(name) {
		return nil
	}
	s.askedName = name
	return say.Errorf("%s is in use; enter it again if that is you, or add a number", name)
}

// isNameOfOther reports whether another place or its file has a name.
func (s *Student) isNameOfOther(name string) bool {
	inPlace := func(other *Student) bool { return isSameName(other.name, name) }
	inFile := func(f file) bool { return !s.owns(f) && isSameName(f.author(), name) }
	return slices.ContainsFunc(s.folder.students, inPlace) || slices.ContainsFunc(s.folder.files, inFile)
}

var (
	// safeName matches the names that a student can type. Without apostrophes, they are safe as the name of a file.
	safeName = regexp.MustCompile(`^[\pL\pN][\pL\pM\pN_ '’-]*$`)
	unsafe   = regexp.MustCompile(`[^\pL\pM\pN_-]+`)
)

// checkName returns an error if a student may not type this name.
func (s *Student) checkName(name string) error {
	if !safeName.MatchString(name) || utf8.RuneCountInString(name) > maxNameLetters || !filepath.IsLocal(name) { // Windows has names such as NUL
		return say.Errorf("give your name; allowed are up to 40 letters, digits, blanks, apostrophes, - and _, with a letter or a digit first")
	}
	hasKey := func(f file) bool { return f.Key != "" && isSameName(f.Student, name) }
	if slices.ContainsFunc(s.folder.files, hasKey) {
		return say.Errorf("the name %s is taken; add a number, for example", name)
	}
	return nil
}

func isSameName(a, b string) bool { return a != "" && b != "" && stemOf(a) == stemOf(b) }

// stemWith returns the student's name and a further text as a part of a file's name, which has at most 255 bytes.
func (s *Student) stemWith(text string) string {
	const maxBytes = 200
	stem := stemOf(s.name) + "+" + stemOf(text)
	return strings.ToValidUTF8(stem[:min(len(stem), maxBytes)], "")
}

// stemOf returns a text as a part of a file's name: "Anna Li" becomes "anna-li".
func stemOf(text string) string {
	letters := []rune(strings.TrimLeft(unsafe.ReplaceAllString(strings.ToLower(text), "-"), "-"))
	stem := string(letters[:min(len(letters), maxNameLetters)])
	if !filepath.IsLocal(stem) {
		return stem + "_"
	}
	return stem
}
