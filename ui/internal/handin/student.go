package handin

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"raftviz/cluster/say"
)

const maxNameLetters = 40

// Student is the owner of files: a key, or without keys a place on the server.
type Student struct {
	folder *Folder
	// key is the fingerprint, "" for none. nameOfKey returns the name that the key's line has now.
	key       string
	nameOfKey func() string
	// name is "" until a student without a key gives one.
	name string
	// number is the number on the screens, 0 after the student's place has ended.
	number int
	tasks  []*task
	// askedName is the name that the student must give once more.
	askedName string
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
	f.students[at].number = number
	return f.students[at]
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

// lock locks the folder, and reads what the teacher has changed.
func (s *Student) lock() (unlock func()) {
	s.folder.mu.Lock()
	s.folder.look()
	s.followKey()
	return s.folder.mu.Unlock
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
	if name := cmp.Or(say.Printable(s.nameOfKey()), earlier, s.shortKey()); name != s.name {
		s.rename(name)
	}
}

// shortKey stands for a key without a name.
func (s *Student) shortKey() string {
	sum := sha256.Sum256([]byte(s.key))
	return fmt.Sprintf("key-%x", sum[:4])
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
			_ = s.folder.replace(own.Name(), own.Above(text)) // the teacher is warned, and the file still counts
		}
	}
}

// owns reports whether the student may replace a file.
func (s *Student) owns(f file) bool {
	if s.key != "" {
		return f.Key == s.key
	}
	return s.folder.writers[f.Name()] == s
}

// isAuthor reports whether a file counts for the student. Without keys, the name decides.
func (s *Student) isAuthor(f file) bool {
	if s.key != "" {
		return s.owns(f)
	}
	return f.Key == "" && isSameName(f.Student, s.name)
}

// SetName names a student, unless their key has a name. "" keeps the name. The name of earlier files must be given twice,
// because it can be that of another person. So must a second name, which can be meant as a label.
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
		s.rename(name + " " + s.shortKey()) // so that it is nobody else's name
		return nil
	}
	if s.folder.hasName(name) && s.askedName != name {
		s.askedName = name
		return say.Errorf("%s has handed in before; if that is you, repeat the command", name)
	}
	if s.name != "" && s.askedName != name {
		s.askedName = name
		return say.Errorf("your name is %s; to change it, repeat the command", s.name)
	}
	s.rename(name)
	return nil
}

func (f *Folder) hasName(name string) bool {
	return slices.ContainsFunc(f.files, func(other file) bool { return isSameName(other.Student, name) })
}

var (
	// safeName matches the names that are safe as the name of a file on every system.
	safeName = regexp.MustCompile(`^[\pL\pN][\pL\pM\pN_ -]*$`)
	unsafe   = regexp.MustCompile(`[^\pL\pM\pN_-]+`)
)

// checkName returns an error if a student may not type this name.
func (s *Student) checkName(name string) error {
	if !safeName.MatchString(name) || utf8.RuneCountInString(name) > maxNameLetters || !filepath.IsLocal(name) { // Windows has names such as NUL
		return say.Errorf("give your name; allowed are up to 40 letters, digits, - and _")
	}
	hasPlace := func(other *Student) bool { return other != s && other.number != 0 && isSameName(other.name, name) }
	hasKey := func(f file) bool { return f.Key != "" && isSameName(f.Student, name) }
	if slices.ContainsFunc(s.folder.students, hasPlace) || slices.ContainsFunc(s.folder.files, hasKey) {
		return taken(name)
	}
	return nil
}

func taken(name string) error {
	return say.Errorf("the name %s is taken; add a number, for example", name)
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
