package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sort"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/script"
	"raftviz/cluster/why"
)

// A saved session has its pins in comments after the commands, so earlier releases can read it too.
const (
	pinMark      = "# line "
	stepsFormat  = pinMark + "%d: %d steps\n"
	sourceFormat = pinMark + "%d: source %q\n"
)

// pinComment returns the comment for a command in this line of a saved session, "" if it needs none.
func pinComment(c command.Command, line, steps int) string {
	if source := c.Pin().Source; source != nil {
		return fmt.Sprintf(sourceFormat, line, source.Text)
	}
	if isUntil(c) {
		return fmt.Sprintf(stepsFormat, line, steps)
	}
	return ""
}

// readPins returns the pins in a saved session, by the number of their command's line.
func readPins(text string) map[int]pin.Pin {
	pins := map[int]pin.Pin{}
	for comment := range strings.Lines(text) {
		if !strings.HasPrefix(comment, pinMark) {
			continue
		}
		var line, steps int
		var source pin.Source
		if _, err := fmt.Sscanf(comment, stepsFormat, &line, &steps); err == nil {
			pins[line] = pin.Pin{Steps: steps}
		} else if _, err := fmt.Sscanf(comment, sourceFormat, &line, &source.Text); err == nil {
			pins[line] = pin.Pin{Source: &source}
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
		if isUntil(l.Command) || loadsLoop(l.Command) {
			lines[i].Command = l.Command.WithPin(pinOf(l.Number))
		}
	}
	return lines
}

// withReleasedMeaning pins the lines of a session that has no pins in its file. The file does not name its release, so
// each meaning of "available" is tried until one ends in the saved state. If none does, the lines stay as they are.
func (s *Session) withReleasedMeaning(stored Stored) ([]script.Line, error) {
	lines := stored.script.Lines
	lastSaved := strings.Count(stored.commands, "\n")
	added := sort.Search(len(lines), func(i int) bool { return lines[i].Number > lastSaved })
	waitsForAvailable := func(l script.Line) bool {
		return isUntil(l.Command) && strings.Contains(l.Command.String(), "available")
	}
	if findLayout(stored.end.fields) == nil || !slices.ContainsFunc(lines, waitsForAvailable) {
		return lines, nil
	}
	for _, meaning := range slices.Insert(why.ReleasedAvailable(), 0, nil) {
		pinned := withPins(lines[:added], func(int) pin.Pin { return pin.Pin{Available: meaning} })
		if same, err := s.endsAsSaved(stored, pinned); same || err != nil {
			return append(pinned, lines[added:]...), err
		}
	}
	return lines, nil
}

// errTooLong ends a trial that has more steps than the saved session.
var errTooLong = errors.New("too many steps")

// endsAsSaved reports whether the lines lead to the state of a saved session. A line that fails is no error.
func (s *Session) endsAsSaved(stored Stored, lines []script.Line) (bool, error) {
	var stopped error
	trial := Session{files: s.files, limits: s.limits, keep: keptOfRevisit}
	trial.progress = func(done, total int) error {
		if done > stored.end.steps {
			return errTooLong
		}
		stopped = cmp.Or(stopped, s.reportProgress(done, total))
		return stopped
	}
	b := &branch{shown: -1}
	if err := trial.runLines(b, &stored, lines); err != nil {
		return false, stopped
	}
	return stored.end.matches(b.lab.View()), b.lab.Close()
}
