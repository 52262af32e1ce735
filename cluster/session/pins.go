package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sort"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/explain/availability"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/script"
)

// A saved session has its pins in comments after the commands.
const (
	pinMark       = "# line "
	stepsFormat   = pinMark + "%d: %d steps\n"
	sourceFormat  = pinMark + "%d: source %q\n"
	releaseFormat = pinMark + "%d: as in %s\n"
	keyFormat     = pinMark + "%d: by key\n"
)

// pinComment returns the comments for a command in this line of a saved session, "" if it needs none.
func pinComment(c command.Command, line, steps int) string {
	if source := c.Pin().Source; source != nil {
		return fmt.Sprintf(sourceFormat, line, source.Text)
	}
	var comments string
	if release := c.Pin().Release; release != "" {
		comments = fmt.Sprintf(releaseFormat, line, release)
	}
	if c.Pin().ByKey {
		return comments + fmt.Sprintf(keyFormat, line)
	}
	if isUntil(c) {
		return fmt.Sprintf(stepsFormat, line, steps)
	}
	return comments
}

// readPins returns the pins in a saved session, by the number of their command's line.
func readPins(text string) map[int]pin.Pin {
	saved := readPinComments(text)
	if len(saved) == 0 {
		return nil
	}
	pins, inFile, counted := map[int]pin.Pin{}, 0, 0
	for line := range strings.Lines(text) {
		inFile++
		if strings.Contains(line, "#") && breakpointLine.MatchString(line) {
			continue
		}
		counted++
		if p, ok := saved[counted]; ok {
			pins[inFile] = p
		}
	}
	return pins
}

// readPinComments returns the pins by the numbers in their comments, which count no line with a breakpoint.
func readPinComments(text string) map[int]pin.Pin {
	pins := map[int]pin.Pin{}
	for comment := range strings.Lines(text) {
		if !strings.HasPrefix(comment, pinMark) {
			continue
		}
		var line, steps int
		var source pin.Source
		var release pin.Release
		if _, err := fmt.Sscanf(comment, stepsFormat, &line, &steps); err == nil {
			pins[line] = pin.Pin{Steps: steps}
		} else if _, err := fmt.Sscanf(comment, sourceFormat, &line, &source.Text); err == nil {
			pins[line] = pin.Pin{Source: &source}
		} else if _, err := fmt.Sscanf(comment, releaseFormat, &line, &release); err == nil {
			pins[line] = pin.Pin{Release: release}
		} else if _, err := fmt.Sscanf(comment, keyFormat, &line); err == nil {
			pins[line] = pin.Pin{ByKey: true, Release: pins[line].Release}
		}
	}
	return pins
}

func isUntil(c command.Command) bool { return c.Whole().Spec.Does(command.RunsUntil) }

func loadsLoop(c command.Command) bool {
	return c.Whole().Spec.Does(command.SetsLoop) && c.File() != ""
}

// keepingSource returns a command that keeps the text of the loop that it loads.
func keepingSource(c command.Command) command.Command {
	if loadsLoop(c) && c.Pin().Source == nil {
		return c.WithPin(pin.Pin{Source: new(pin.Source)})
	}
	return c
}

// withPins returns a copy of the lines in which each command that can use a pin has one.
func withPins(lines []script.Line, pinOf func(line int) pin.Pin) []script.Line {
	lines = slices.Clone(lines)
	for i, l := range lines {
		if p := pinOf(l.Number); isUntil(l.Command) || loadsLoop(l.Command) || p.Release != "" || p.ByKey {
			lines[i].Command = l.Command.WithPin(p)
		}
	}
	return lines
}

// withReleasedMeaning pins the lines of a session that has no pins in its file. The file does not name its release, so
// each meaning of "available" is tried until one ends in the saved state. If none does, the lines stay as they are.
func (s *Session) withReleasedMeaning(stored Stored) ([]script.Line, error) {
	lines := stored.script.Lines
	added := stored.savedLines()
	waitsForAvailable := func(l script.Line) bool {
		return isUntil(l.Command) && strings.Contains(l.Command.String(), "available")
	}
	if !stored.end.isUpTo016() || !slices.ContainsFunc(lines, waitsForAvailable) {
		return lines, nil
	}
	for _, meaning := range slices.Insert(availability.ReleasedAvailable(), 0, nil) {
		pinned := withPins(lines[:added], func(int) pin.Pin { return pin.Pin{Available: meaning} })
		if same, err := s.endsAsSaved(stored, pinned); same || err != nil {
			return append(pinned, lines[added:]...), err
		}
	}
	return lines, nil
}

// withRelease returns a copy of the lines in which each command has the meaning of a release.
func (s *Session) withRelease(lines []script.Line, release pin.Release) []script.Line {
	lines = slices.Clone(lines)
	for i, l := range lines {
		lines[i].Command = l.Command.AsIn(release, s.program != nil)
	}
	return lines
}

// withReleasedCommands pins the commands of a saved session that have changed in a release before 0.16.0. As in
// withReleasedMeaning, each meaning is tried. A file with such a pin needs no trial.
func (s *Session) withReleasedCommands(stored Stored) ([]script.Line, error) {
	lines, added := stored.script.Lines, stored.savedLines()
	isPinned := func(l script.Line) bool { return l.Command.Pin().Release != "" }
	readings := [][]script.Line{lines[:added]}
	for _, release := range pin.Releases[slices.Index(pin.Releases, pin.Release13):] {
		if pinned := s.withRelease(lines[:added], release); slices.ContainsFunc(pinned, isPinned) {
			readings = append(readings, pinned)
		}
	}
	if len(readings) == 1 || slices.ContainsFunc(lines, isPinned) || !stored.end.isUpTo016() {
		return lines, nil
	}
	for _, reading := range readings {
		if same, err := s.endsAsSaved(stored, reading); same || err != nil {
			return slices.Concat(reading, lines[added:]), err
		}
	}
	return lines, nil
}

// withMeaningOf016 pins the saved lines of a session from 0.16.0 or earlier. It needs no trial, because the file shows its age.
func (s *Session) withMeaningOf016(stored Stored, lines []script.Line) []script.Line {
	if !stored.end.isUpTo016() {
		return lines
	}
	added := stored.savedLines()
	return slices.Concat(s.withRelease(lines[:added], pin.Release16), lines[added:])
}

// savedLines returns the number of the script's lines that "save" has written. The user has added the others.
func (st *Stored) savedLines() int {
	last := strings.Count(st.commands, "\n")
	return sort.Search(len(st.script.Lines), func(i int) bool { return st.script.Lines[i].Number > last })
}

// errTooLong ends a trial that has more steps than the saved session.
var errTooLong = errors.New("too many steps")

// endsAsSaved reports whether the lines lead to the state of a saved session. A line that fails is no error.
func (s *Session) endsAsSaved(stored Stored, lines []script.Line) (bool, error) {
	var stopped error
	trial := Session{files: s.files, limits: s.limits, program: s.program, keep: keptOfRevisit}
	trial.progress = func(done, total int) error {
		if done > stored.end.steps {
			return errTooLong
		}
		stopped = cmp.Or(stopped, s.reportProgress(done, total))
		return stopped
	}
	b := &branch{shown: -1}
	if err := trial.runLines(b, &stored, s.withMeaningOf016(stored, lines)); err != nil {
		return false, stopped
	}
	return stored.end.matches(b.lab.View()), b.lab.Close()
}
