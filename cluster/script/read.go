// Package script reads files of commands: scripts and saved sessions. It also translates test
// scenarios of etcd raft into scripts.
//
// All lines are parsed before the first command runs. So a script with a wrong line changes
// nothing.
package script

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"raftviz/cluster/command"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/cluster/view"
)

// maxErrors is the maximum number of wrong lines in an error.
const maxErrors = 10

// maxShared is the number of different lines that parse remembers.
const maxShared = 10_000

// Script is a parsed script.
type Script struct {
	// Name is the name of the file, as the user gave it.
	Name string
	// Lines has the commands in order, without blank lines and comments.
	Lines []Line
	// scenario has the commands of a test scenario by their line. It is nil for other scripts.
	scenario map[int]*directive
	text     string
}

// Text returns the whole text of the script, with its comments. It is "" for a test scenario, and after UseRaft has
// chosen another version.
func (s *Script) Text() string { return s.text }

// Expects reports whether the script expects a violation of the property, with the command "violated".
func (s *Script) Expects(p view.Property) bool {
	return slices.ContainsFunc(s.Lines, func(l Line) bool {
		return l.Command.Spec.Does(command.ExpectsViolation) && l.Command.Args["PROPERTY"] == p
	})
}

// Line is one command of a script.
type Line struct {
	// Number is the number of the line in the file, counted from 1.
	Number  int
	Command command.Command
}

// Error is the error of a line that is wrong or whose command failed.
type Error struct {
	Name string
	// Line counts from 1.
	Line int
	Err  error
}

// Error returns FILE:LINE: message.
func (e *Error) Error() string { return fmt.Sprintf("%s:%d: %v", e.Name, e.Line, e.Err) }

// Unwrap returns the error without the file and the line.
func (e *Error) Unwrap() error { return e.Err }

// Open reads the script in the file at path, or on stdin if path is "-". If lines are wrong, each
// line of the error begins with FILE:LINE:. Other errors begin with FILE:.
func Open(path string, stdin io.Reader) (*Script, error) {
	name, text, err := ReadFile(path, stdin)
	if err != nil {
		return nil, err
	}
	return Parse(name, text)
}

// ReadFile is ReadAs for a script.
func ReadFile(path string, stdin io.Reader) (name, text string, err error) {
	return ReadAs(path, stdin, userfile.Script.Noun, userfile.MaxScriptBytes)
}

// ReadAs returns the text of a file that a user has written, and its name for errors. It accepts the Unicode
// encodings and line ends of all systems, and returns UTF-8 with "\n". If path is "-" and stdin is not nil, it reads
// stdin. A file that is binary or larger than maxBytes is an error. noun says what the file is: "a lesson".
func ReadAs(path string, stdin io.Reader, noun say.Word, maxBytes int) (name, text string, err error) {
	kind := userfile.Kind{Noun: noun, MaxBytes: maxBytes}
	if path == "-" && stdin != nil {
		text, err = kind.Read("stdin", stdin)
		return "stdin", text, err
	}
	text, err = userfile.Local.Read(path, kind)
	return path, text, err
}

// OpenFor is like Open for a script that runs on an existing cluster. The lines can name its members, and
// cannot start another cluster.
func OpenFor(v *view.View, path string, stdin io.Reader) (*Script, error) {
	name, text, err := ReadFile(path, stdin)
	if err != nil {
		return nil, err
	}
	s, err := parse(name, text, v)
	if i := slices.IndexFunc(s.Lines, func(l Line) bool { return l.Command.StartsCluster() }); i >= 0 {
		return s, &Error{name, s.Lines[i].Number, command.ErrSecondCluster}
	}
	return s, err
}

// Parse parses a script. If the text is a test scenario of etcd raft, Parse translates it. The
// error has the first wrong lines, each as an *Error.
func Parse(name, text string) (*Script, error) {
	if isDatadriven(text) {
		return parseScenario(name, text)
	}
	return parse(name, text, nil)
}

// parse parses the lines of a script. v is the cluster on which it will run, nil if it starts one.
func parse(name, text string, v *view.View) (*Script, error) {
	var wrong []error
	s := ParseWith(v, name, text, func(_ *Script, _ string, err *Error) bool {
		wrong = append(wrong, err)
		return len(wrong) < maxErrors
	})
	return s, errors.Join(wrong...)
}

// ParseWith parses a script whose lines can name the members of v, which can be nil. For each wrong command, it calls skip
// with the script so far and the command's text. The script ends there unless skip returns true.
func ParseWith(v *view.View, name, text string, skip func(s *Script, wrong string, err *Error) bool) *Script {
	s := &Script{Name: name, text: text}
	parser := command.Parser{View: v}
	parsed := map[string]command.Command{} // equal commands share their memory
	saved := countSavedLines(text)
	for i, line := range strings.Split(text, "\n") {
		for _, source := range parser.Split(withoutPrompt(line), i < saved) {
			c, known := parsed[source]
			var err error
			if !known {
				if c, err = parser.Parse(source); err == nil && len(parsed) < maxShared {
					parsed[source] = c
				}
			}
			if err == nil && i >= saved {
				err = c.Mistake()
			}
			if err == nil {
				err = s.add(Line{i + 1, c})
			}
			if err != nil && !skip(s, source, &Error{name, i + 1, err}) {
				return s
			}
		}
	}
	return s
}

// add appends a line, unless it is blank. It returns an error if the script cannot have its command.
func (s *Script) add(l Line) error {
	switch c := l.Command; {
	case c.Spec == nil:
	case c.Spec.OfSession():
		return say.Errorf("%s: works only on the screen; a script can change, show and check the cluster", c.Spec.Name)
	case c.StartsCluster() && slices.ContainsFunc(s.Lines, needsCluster):
		return command.ErrSecondCluster
	default:
		s.Lines = append(s.Lines, l)
	}
	return nil
}

// countSavedLines returns the number of lines above the last checksum of a saved session, 0 for another script. These
// lines must replay, even if they have a Command.Mistake.
func countSavedLines(text string) int {
	end := max(strings.LastIndex(text, "\n"+pin.EndMark), strings.LastIndex(text, "\n"+pin.FirstStateMark))
	return strings.Count(text[:end+1], "\n")
}

// withoutPrompt removes the colon with which users begin a command on the screen, or the sign that the screen shows before it.
func withoutPrompt(line string) string {
	line = strings.TrimPrefix(strings.TrimLeftFunc(line, unicode.IsSpace), "›")
	return strings.TrimPrefix(strings.TrimPrefix(line, ":"), "：")
}

// needsCluster reports whether the line runs on a cluster. If there is none yet, raftviz first
// starts one with the default settings.
func needsCluster(l Line) bool { return !l.Command.Spec.NeedsNoCluster }
