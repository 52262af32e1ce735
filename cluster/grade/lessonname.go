package grade

import (
	"regexp"
	"strings"
)

// This file compares the names of lessons. A name is that of the lesson's file without its ending.

// copyWord is the word for a copy in the file managers of some common languages.
const copyWord = `(copy|kopie|copie|copia|cópia|kopia|копия|副本|複本|拷贝|拷貝|コピー|복사본)`

// copyMark matches a part that a program adds to the name of a file that exists already, and that no author would add.
var copyMark = regexp.MustCompile(strings.Join([]string{
	` ?[(（\[]\d{1,3}[)）\]]$`,                         // browsers and Windows: "week5 (1)"
	`( [-–—] | |_|-| ?的|の)` + copyWord + `( ?\d+)?$`, // Windows and macOS: "week5 - Copy", "week5 copy 2"
	` ?[(（](\S+ )?` + copyWord + `( \d+)?[)）]$`,      // GNOME: "week5 (another copy)"
	`^copy of (\d+-)?`,                               // Google Drive; the number of a lesson is no part of its name
	`\.md$`,                                          // "week5.md.txt", and "week5.md.1" of wget
}, "|"))

// counter matches the number that Safari, macOS and some mail programs add: "week5-1", "week5 2". Authors also number
// different lessons in this way.
var counter = regexp.MustCompile(`[-_ .]\d{1,2}$`)

func foldedLesson(name string) string { return strings.ToLower(oneLine(name)) }

// original returns the name of a lesson before its file was copied or downloaded again.
func original(name string) string {
	name = foldedLesson(name)
	for copyMark.MatchString(name) {
		name = copyMark.ReplaceAllString(name, "")
	}
	return name
}

// differByCounter reports whether one of two names is the other one with a counter. "raft-1" and "raft-2" do not.
func differByCounter(a, b string) bool {
	a, b = original(a), original(b)
	return counter.ReplaceAllString(a, "") == b || counter.ReplaceAllString(b, "") == a
}

var onlyDigits = regexp.MustCompile(`^\d+$`)

// hasLostNumber reports whether a name can be that of a copy of a lesson whose name is a number. The lesson in "05.md" is
// called "05", but that in "05 (1).md" is called "(1)".
func hasLostNumber(name, number string) bool {
	return onlyDigits.MatchString(number) && original(number+" "+name) == number
}
