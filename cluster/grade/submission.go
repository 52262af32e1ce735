package grade

import (
	"cmp"
	"errors"
	"os"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// submission is a student's script up to its first bad line.
type submission struct {
	// start is the line that starts the cluster, nil for none. lines are the others, with the pins of a saved session.
	start *script.Line
	lines []script.Line
	// bad is the error of the bad line, nil for none.
	bad       error
	isSession bool
}

// ReadHeader returns the header of a student's file. It is zero if the file cannot be graded.
func ReadHeader(path string) Header {
	text, _ := readStudent(path)
	return ParseHeader(text)
}

// FurtherHeaderLine returns the line at which a second header begins in a student's file, 0 if there is none. Such a
// header has a task's number, and follows a command or the number of another task.
func FurtherHeaderLine(path string) int {
	text, _ := readStudent(path)
	firstTask, afterCommand, previous := 0, false, ""
	for i, line := range strings.Split(text, "\n") {
		task := ParseHeader(line).Task.Number
		firstTask = cmp.Or(firstTask, task)
		if isFurther := task > 0 && (afterCommand || task != firstTask); isFurther {
			if ParseHeader(previous).Task.Lesson != "" { // a saved header begins with the lesson
				return i
			}
			return i + 1
		}
		afterCommand, previous = afterCommand || endsHeader(line), line
	}
	return 0
}

// readStudent returns the text of a student's file.
func readStudent(path string) (string, error) {
	if info, err := os.Lstat(path); err == nil && !info.Mode().IsRegular() && !info.IsDir() && path != os.DevNull {
		return "", say.Errorf("the file is a link or a special file; only regular files are graded")
	}
	_, text, err := script.ReadFile(path, nil)
	if err != nil {
		return "", cmp.Or(ofMachine(err), say.Errorf("the file %s", strings.TrimPrefix(err.Error(), path+": ")))
	}
	if len(text) > MaxBytes {
		return "", say.Errorf("the file is too large; at most %d KiB are allowed", MaxBytes>>10)
	}
	return text, nil
}

// parseSubmission parses a script for the cluster of the teacher. A bad line is an error only if it is the first command.
func parseSubmission(path, text string, cluster command.Command) (sub submission, err error) {
	text = withoutSaves(text)
	s, err := script.ParseFor(&view.View{Names: command.Settings(cluster.Args).NamesByID()}, path, text)
	if errors.Is(err, command.ErrSecondCluster) { // the file can begin with the teacher's cluster
		s, err = script.Parse(path, text)
	}
	if err != nil {
		bad, ok := errors.AsType[*script.Error](err)
		if !ok || s == nil {
			return sub, err
		}
		s.Lines = slices.DeleteFunc(s.Lines, func(l script.Line) bool { return l.Number > bad.Line })
		if len(s.Lines) == 0 {
			return sub, bad
		}
		sub.bad = bad
	}
	stored, withoutFiles := session.StoredIn(s), new(session.Session)
	if err := stored.Pin(withoutFiles); err != nil {
		return sub, err
	}
	sub.lines, sub.isSession = s.Lines, stored.IsSession()
	if len(s.Lines) > 0 && s.Lines[0].Command.StartsCluster() {
		sub.start, sub.lines = &s.Lines[0], s.Lines[1:]
	}
	return sub, nil
}

// withoutSaves empties the lines "save", which students copy from the screen with their other commands.
func withoutSaves(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if command.SpecOf(strings.TrimLeft(line, " \t:：")).Does(command.Saves) {
			lines[i] = ""
		}
	}
	return strings.Join(lines, "\n")
}

// checkFile returns an error if a command of the script at path would read a file that is not the student's.
func checkFile(c command.Command, path string) error {
	source := c.Pin().Source
	isInSession := source != nil && source.Text != ""
	if c.File() == "" || isInSession || isBeside(c.File(), path) {
		return nil
	}
	return say.Errorf("%s: a student can only use a regular file in the folder of their script", c.Whole().Spec.Name)
}
