package grader

import (
	"fmt"
	"os"
	"slices"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/internal/gradebook"
	"raftviz/internal/gradebook/office"
)

// maxListBytes is the largest class list. An export with all marks of a thousand students is smaller.
const maxListBytes = 4 << 20

// teachersNames has the students of --class and of --keys. Each is nil without its flag.
type teachersNames struct {
	people []gradebook.Person
	keys   []gradebook.Key
	// reading says how the class list was read.
	reading []*say.Text
	// topics has the titles of the homework and its tasks.
	topics string
	// encoding is that of the list and of the files of answers, unless they are Unicode.
	encoding office.Encoding
}

// readNames reads the class list and the file of keys.
func (g *Grader) readNames(columns gradebook.Columns, e office.Encoding) (names teachersNames, err error) {
	if g.Class != "" {
		list, err := readList(g.Class, columns, e)
		if err != nil {
			return names, err
		}
		names.people, names.reading = list.People, list.Notes
	}
	if names.keys, err = g.ReadKeys(g.Keys); err != nil {
		if _, listErr := readList(g.Keys, nil, e); listErr == nil {
			err = say.Errorf("%w; give a list of names with --class", err)
		}
	}
	return names, err
}

// The content of a list decides its format, because platforms also call text ".xls".
const zipMagic, oldExcelMagic = "PK\x03\x04", "\xd0\xcf\x11\xe0"

// beginningOf returns the first bytes of a regular file, and else "". A pipe can be read only once.
func beginningOf(path string) string {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	file, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer file.Close()
	magic := make([]byte, len(zipMagic))
	n, _ := file.Read(magic)
	return string(magic[:n])
}

func readList(path string, columns gradebook.Columns, e office.Encoding) (gradebook.List, error) {
	switch beginningOf(path) {
	case oldExcelMagic:
		return gradebook.List{}, say.Errorf(`%s: the file has the format of Excel 97, or a password; save the list as XLSX or "CSV UTF-8"`, path)
	case zipMagic:
		return gradebook.ListInWorkbook(path, columns)
	}
	_, text, err := script.ReadAs(path, nil, say.Word("a class list"), maxListBytes)
	if err != nil {
		return gradebook.List{}, err
	}
	if text, err = e.Decode(text); err != nil {
		return gradebook.List{}, say.Errorf(`%s: the text is %w; save the list as "CSV UTF-8", or name its encoding, as in --encoding gbk or --encoding windows-1252`, path, err)
	}
	return gradebook.ParseList(path, text, columns)
}

// nameStudents sets the student of each file that is graded, and returns the class. It skips a file that has no student.
func (names teachersNames) nameStudents(files []homework) gradebook.Class {
	var graded, unread []*homework
	var known []gradebook.File
	for i, f := range files {
		if f.isGraded() {
			files[i].header = grade.ReadHeader(f.path)
			graded = append(graded, &files[i])
			known = append(known, files[i].authorship())
			known[len(known)-1].Topics = names.topics
		} else {
			unread = append(unread, &files[i])
		}
	}
	var notes []string
	names.people, notes = gradebook.ChooseStudents(known, names.people, names.keys)
	class, lost := names.classOf(known), 0
	class.Notes = append(notes, class.Notes...)
	for i, student := range class.Authors {
		f := graded[i]
		f.student, f.doubt = student, class.Doubts[i]
		if student == "" && f.doubt.Reason != "" {
			f.skipped = f.doubt.Reason
			lost++
		}
		if row := slices.Index(class.Students, student); row >= 0 && names.people != nil {
			f.person = names.people[row]
		}
		if f.damage != nil && !f.isGraded() {
			f.skipped = f.damage.Error() // it can be the ZIP of the whole class
		}
	}
	names.doubtUnread(unread, class.Authors)
	if lost > 0 {
		class.Notes = append(class.Notes, fmt.Sprintf("%d of %d files count for nobody; "+
			"correct their names, headers or keys, or add the student or a column \"alias\" to the class list", lost, len(known)))
	}
	return class
}

// doubtUnread gives a doubt to each skipped file of a listed student that can contain their work: a text, or any file if they
// have no graded one.
func (names teachersNames) doubtUnread(unread []*homework, authors []string) {
	if names.people == nil || unread == nil {
		return
	}
	for i, student := range names.classOf(say.Each(unread, (*homework).authorship)).Authors {
		if student != "" && (unread[i].skipped == beginsWithText || !slices.Contains(authors, student)) {
			unread[i].doubt = gradebook.Doubt{Reason: unread[i].skipped, Students: []string{student}}
		}
	}
}

func (names teachersNames) classOf(files []gradebook.File) gradebook.Class {
	if names.people != nil {
		return gradebook.MatchClass(files, names.people, names.keys)
	}
	return gradebook.GuessClass(files, names.keys)
}
