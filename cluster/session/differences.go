package session

import (
	"errors"
	"fmt"
	"hash/crc32"
	"regexp"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/view"
)

// A session of the first format begins with firstHeader. After each command it has a line that matches stateLine.
const firstHeader = "# raftviz session 1\n"

var stateLine = regexp.MustCompile(`^#= step (\d+) [0-9a-f]{8}: (.*) ~[0-9a-f]{8}$`)

// runFile runs the lines of a script or saved session. text is the whole file.
//
// All checks in a saved session held when it was saved. If one fails now, raftviz has changed, and the session
// must still load. differs then says where the replay first differs from the file. Otherwise it is nil.
func (s *Session) runFile(b *branch, path, text string, lines []script.Line) (differs *say.Text, err error) {
	commands, end, missing := cutEnd(text)
	saved := missing == nil && end.commands == crc32.ChecksumIEEE([]byte(commands))
	var firstFormat []string
	if strings.HasPrefix(commands, firstHeader) {
		saved, firstFormat = true, strings.Split(commands, "\n")
	}
	for _, line := range lines {
		if s.limits != nil { // a guest's checks can be slow on purpose, and make no step
			if err := s.progress(b.newest(), end.steps); err != nil {
				return nil, err
			}
		}
		if line.Command.Spec.Does(command.TracesStep) {
			continue // its replay would make an output that nobody sees
		}
		if line.Command.Spec.Run == nil {
			_, err = s.look(b, line.Command)
		} else {
			_, err = b.run(line.Command, false)
		}
		var what *say.Text
		switch {
		case saved && errors.As(err, new(*command.Unmet)):
			what = say.New("%s no longer holds", line.Command.String())
		case endingOf(err) == stoppedEarly: // a violation is not an error: the script may show it on purpose
			return nil, &script.Error{Name: path, Line: line.Number, Err: err}
		case line.Number < len(firstFormat):
			what = stateDifference(firstFormat[line.Number:], b.lab.View())
		}
		if differs == nil && what != nil {
			differs = say.New("the replay differs from the saved session, first in line %d: %s", line.Number, what)
		}
	}
	return differs, nil
}

// stateDifference compares v with the state that a file of the first format has after a command. after has the
// lines after the command. The result is nil if they agree, or if the file has no state there.
func stateDifference(after []string, v *view.View) *say.Text {
	for _, line := range after {
		if !strings.HasPrefix(line, "#= ") {
			break
		}
		match := stateLine.FindStringSubmatch(line)
		if match == nil {
			continue
		}
		was, now := append(strings.Split(match[2], " | "), "step "+match[1]), stateParts(v)
		for i := range min(len(was), len(now)) {
			if was[i] != now[i] {
				return say.New("%q was saved as %q", now[i], was[i])
			}
		}
	}
	return nil
}

// stateParts describes a view in the words of the first format.
func stateParts(v *view.View) (parts []string) {
	for _, n := range v.Nodes {
		role := n.Role.String()
		if !n.Up {
			role = "down"
		}
		parts = append(parts, fmt.Sprintf("%v %s, term %d, log %d, commit %d, applied %d", n.ID, role, n.Term, n.Log.Last(), n.Commit, n.Applied))
	}
	return append(parts, fmt.Sprintf("tick %d, %d in flight", v.Tick, len(v.Messages)), fmt.Sprint("step ", v.Step))
}
