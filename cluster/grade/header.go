package grade

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
)

// Header has the comments above the commands in a student's file. A student can edit them, so no mark depends on them.
type Header struct {
	Task TaskID
	// Student is the name, and Key the fingerprint of the SSH key. Both can be "".
	Student, Key string
	// Moves is the number of moves that have solved the task on the screen, 0 if it was not solved.
	Moves int
	// Hints counts the hints that the student has asked for.
	Hints       int
	SawSolution bool
	// Time says when the file was handed in, as it is written. String leaves it out.
	Time string
}

// NameOfKey returns the name that stands for a key to which the teacher has given none.
func NameOfKey(fingerprint string) string {
	sum := sha256.Sum256([]byte(fingerprint))
	return fmt.Sprintf("key-%x", sum[:4])
}

// String returns a comment line for each field that is set.
func (h Header) String() string {
	var text strings.Builder
	add := func(isSet bool, name string, value any) {
		if isSet {
			fmt.Fprintf(&text, "# %s: %s\n", name, oneLine(fmt.Sprint(value)))
		}
	}
	t := h.Task
	add(t.Lesson != "", "lesson", t.Lesson)
	add(t.Number > 0, "task", t.Number)
	add(t.Title != "", "title", t.Title)
	add(t.Goal != "", "id", t.Setup+"-"+t.Goal)
	add(h.Student != "", "student", h.Student)
	add(h.Key != "", "key", h.Key)
	add(h.Moves > 0, "moves", h.Moves)
	add(h.Hints > 0, "hints", h.Hints)
	add(h.SawSolution, "solution", "seen")
	return text.String()
}

// Above returns a saved session with this header instead of its own.
func (h Header) Above(saved string) string { return session.WithHeader(saved, h.String()) }

var (
	checksums  = regexp.MustCompile(`^([0-9a-f]{8})-([0-9a-f]{8})$`)
	headerLine = regexp.MustCompile(`^# ?(\w+) ?[:：] ?(.*)$`)
	firstWord  = regexp.MustCompile(`^[\s\pZ:：›]*([^\s\pZ;；]*)`)
)

// ParseHeader reads the comments above the first command of a script. It ignores those that it does not know.
func ParseHeader(text string) (h Header) {
	for line := range strings.Lines(text) {
		if BeginsWithCommand(line) {
			break
		}
		if m := headerLine.FindStringSubmatch(oneLine(line)); m != nil {
			h.set(strings.ToLower(m[1]), m[2])
		}
	}
	return h
}

// FirstWord returns the word of a line that can be the name of a command.
func FirstWord(line string) string { return firstWord.FindStringSubmatch(line)[1] }

// BeginsWithCommand reports whether a line of a student's file is meant as a command.
func BeginsWithCommand(line string) bool { return command.SpecOf(FirstWord(line)) != nil }

func (h *Header) set(name, value string) {
	number, _ := strconv.Atoi(value)
	number = max(number, 0)
	switch name {
	case "lesson":
		h.Task.Lesson = value
	case "task":
		h.Task.Number = number
	case "title":
		h.Task.Title = value
	case "id":
		if m := checksums.FindStringSubmatch(value); m != nil {
			h.Task.Setup, h.Task.Goal = m[1], m[2]
		}
	case "student":
		h.Student = value
	case "key":
		h.Key = value
	case "time":
		h.Time = value
	case "moves":
		h.Moves = number
	case "hints":
		h.Hints = number
	case "solution":
		h.SawSolution = value == "seen"
	}
}

// oneLine returns the words of a text with one space between them.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
