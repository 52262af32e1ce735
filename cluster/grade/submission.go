package grade

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/record"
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
	// title is the first error above the first command, and bad the first one below it. Both can be nil.
	title, bad error
	// otherSetup names the line at which a copy of the setup goes wrong, "" for none.
	otherSetup string
	// hasMore is set if commands follow the bad line.
	hasMore, isSession bool
}

// ReadHeader returns the header of a student's file. It is zero if the file cannot be graded.
func ReadHeader(path string) Header {
	text, _ := readStudent(path)
	return ParseHeader(text)
}

// sectionStart matches the command "cluster" as its group, the first line of a header, and a heading such as "Task 2".
var sectionStart = regexp.MustCompile(`(?i)^[\s\pZ:：]*(cluster)\b|^[^\pL\d]*(?:lesson ?[:：]|(?:task|任务)[^\pL\d]*\d)`)

// restsOf returns the texts that can be a further attempt below a line: from the next gap or comment on, and from the next
// line on. A saved session has none.
func restsOf(text string, line int) (rests []string) {
	if line == 0 || strings.Contains(text, pin.EndMark) {
		return nil
	}
	below := strings.SplitAfter(text, "\n")[line:]
	gap := slices.IndexFunc(below, func(l string) bool { return !BeginsWithCommand(l) })
	for _, start := range slices.Compact([]int{max(gap, 0), 0}) {
		if slices.ContainsFunc(below[start:], BeginsWithCommand) {
			rests = append(rests, strings.Repeat("\n", line+start)+strings.Join(below[start:], ""))
		}
	}
	return rests
}

// sectionsOf returns the text of each attempt in a student's file. It goes on to the next cluster, because a heading can be
// a mere comment. Empty lines above it keep the numbers of its lines, unless it is a saved session, whose pins have its own.
func sectionsOf(text string) []string {
	sections, firstOpen, hasCommand := []string{""}, 0, false
	for above, line := range strings.SplitAfter(text, "\n") {
		m := sectionStart.FindStringSubmatch(line)
		if m != nil && hasCommand {
			sections, hasCommand = append(sections, strings.Repeat("\n", above)), false
		}
		if m != nil && m[1] != "" {
			firstOpen = len(sections) - 1
		}
		hasCommand = hasCommand || BeginsWithCommand(line)
		for i := firstOpen; i < len(sections); i++ {
			sections[i] += line
		}
		if last := len(sections) - 1; last > 0 && strings.HasPrefix(line, pin.EndMark) {
			sections[last] = strings.TrimLeft(sections[last], "\n")
		}
	}
	if !hasCommand && len(sections) > 1 {
		return sections[:len(sections)-1]
	}
	return sections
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

// parseSubmission parses a section for the cluster of the teacher. A bad line is an error only if there is no command.
func parseSubmission(path, text string, cluster command.Command) (sub submission, err error) {
	names := &view.View{Names: command.Settings(cluster.Args).NamesByID()}
	s := script.ParseWith(names, path, text, func(s *script.Script, wrong string, err *script.Error) bool {
		switch {
		case command.SpecOf(wrong).Does(command.Saves): // students copy it from the screen with their other commands
		case len(s.Lines) == 0:
			sub.title = cmp.Or(sub.title, error(err))
		default:
			sub.bad = err
			sub.hasMore = errors.Is(err, command.ErrSecondCluster) || slices.ContainsFunc(strings.Split(text, "\n")[err.Line:], BeginsWithCommand)
		}
		return sub.bad == nil
	})
	if len(s.Lines) == 0 {
		return submission{}, sub.title
	}
	stored, withoutFiles := session.StoredIn(s), new(session.Session)
	if err := stored.Pin(withoutFiles); err != nil {
		return sub, err
	}
	sub.lines, sub.isSession = s.Lines, stored.IsSession()
	if s.Lines[0].Command.StartsCluster() {
		sub.start, sub.lines = &s.Lines[0], s.Lines[1:]
	}
	return sub, nil
}

// addDoubts says in the result of the moves what was not read as the student could have meant it.
func (sub submission) addDoubts(r *Result) {
	if sub.title != nil {
		r.addDoubt(fmt.Sprint("the text above the first command is taken for a title: ", describe(sub.title)))
	}
	if !r.Reached {
		r.addDoubt(sub.otherSetup)
	}
	if sub.hasMore && r.Error == "" {
		r.addDoubt(fmt.Sprint("the attempt ends before its last command: ", describe(sub.bad)))
	}
}

// adoptSetup puts a setup in the place of a copy that has other commands, but reaches the same state, want. If the copy
// reaches another state, it sets otherSetup. copied is the number of commands up to the first difference.
func (sub *submission) adoptSetup(start command.Command, setup []script.Line, want *view.View) (copied int, err error) {
	lines, setup := acting(sub.lines), acting(setup)
	copied = countCopied(lines, setup)
	const minCopied = 2 // many solutions begin with "settle", as most setups do
	if copied == min(len(lines), len(setup)) || sub.start == nil && copied < minCopied {
		return copied, nil
	}
	states, err := statesAfter(start, lines, want.Step)
	for i, state := range slices.Backward(states) {
		if state.Step == want.Step && reflect.DeepEqual(record.Of(state), record.Of(want)) {
			sub.lines = slices.Concat(setup, lines[i+1:])
			return copied, nil
		}
	}
	sub.otherSetup = fmt.Sprintf("line %d: the setup has %q here; a copy of it must reach the same state", lines[copied].Number, setup[copied].Command)
	return copied, ofMachine(err)
}

// countCopied returns the number of first lines that repeat those of a setup.
func countCopied(lines, setup []script.Line) int {
	for i, l := range setup[:min(len(lines), len(setup))] {
		own, want := lines[i].Command, l.Command
		isSavedRole := want.HasRole() && own.Spec == want.Spec && own.Pin().ByKey
		if !isSavedRole && own.String() != want.String() {
			return i
		}
	}
	return min(len(lines), len(setup))
}

// statesAfter runs lines on a new cluster up to the first error, and returns the state after each.
func statesAfter(start command.Command, lines []script.Line, maxSteps int) (states []*view.View, err error) {
	on := session.New("")
	defer func() { err = cmp.Or(on.Close(), err) }()
	if _, err := on.Run(start); err != nil {
		return nil, err
	}
	err = runStudent(on, "", lines, maxSteps, func(c command.Command) error {
		if c.File() != "" {
			return errors.ErrUnsupported // the limits of the goal do not apply here
		}
		err := runOnce(on, c)
		states = append(states, on.View())
		return err
	})
	return states, err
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
