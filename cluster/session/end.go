package session

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"strings"

	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// endLine is the last line of a saved session. With it, load checks whether the replay ends in the same state.
type endLine struct {
	// steps is the number of the newest step.
	steps int
	// commands is the checksum of the file's text before the line: see sumCommands.
	commands uint32
	// fields is the id of the layout, which says what state covers.
	fields uint32
	// state is the checksum of the cluster after the newest step.
	state uint32
}

const (
	endMark   = pin.EndMark
	endFormat = endMark + "%d steps, commands %08x, fields %08x, state %08x\n"
)

func (e endLine) String() string {
	return fmt.Sprintf(endFormat, e.steps, e.commands, e.fields, e.state)
}

// endLine returns the last line for a file that has these commands of the branch.
func (b *branch) endLine(commands string) endLine {
	return endLine{b.newest(), sumCommands(commands), currentLayout.id, currentLayout.sum(b.lab.View())}
}

// isUpTo016 reports whether 0.16.0 or an earlier release has written the line.
func (e endLine) isUpTo016() bool { return findLayout(e.fields) != nil && e.fields != currentLayout.id }

// windowsLineEnd also matches a line end that was converted twice.
var windowsLineEnd = regexp.MustCompile(`\r+\n`)

// cutEnd splits the text of a script into its commands and its endLine. If there is no valid
// endLine, e is zero and missing says why. Otherwise missing is nil.
func cutEnd(text string) (commands string, e endLine, missing *say.Text) {
	text = windowsLineEnd.ReplaceAllString(text, "\n")
	at := strings.LastIndex(text, endMark)
	if at < 0 {
		if strings.Contains(text, "\n"+pin.FirstStateMark) {
			return text, endLine{}, say.New("an older version of raftviz wrote the checksums in the file, so they are ignored")
		}
		return text, endLine{}, say.New("the file has no checksums to compare with")
	}
	_, _ = fmt.Sscanf(text[at:], endFormat, &e.steps, &e.commands, &e.fields, &e.state)
	if rest := savedBreakpoint.ReplaceAllString(text[at:], ""); e.String() != strings.TrimSpace(rest)+"\n" {
		return text, endLine{}, say.New("the line with the checksums is damaged or not the last, so nothing is compared")
	}
	return text[:at], e, nil
}

// savedPart is cutEnd for a text in which further lines can follow the endLine. Both results are zero without a valid one.
func savedPart(text string) (commands string, e endLine) {
	at := strings.LastIndex(text, endMark)
	if at < 0 {
		return "", endLine{}
	}
	last, _, _ := strings.Cut(text[at:], "\n")
	commands, e, missing := cutEnd(text[:at] + last)
	if missing != nil {
		return "", endLine{}
	}
	return commands, e
}

// intactPart is savedPart for commands that are as "save" wrote them. Otherwise both results are zero. A terminal can have
// added blanks to each line.
func intactPart(text string) (commands string, e endLine) {
	commands, e = savedPart(text)
	if !e.covers(commands) {
		commands = trailingBlanks.ReplaceAllString(commands, "")
	}
	if !e.covers(commands) {
		return "", endLine{}
	}
	return commands, e
}

var trailingBlanks = regexp.MustCompile(`(?m)[ \t]+$`)

// sumCommands returns the checksum of the text above an endLine. It leaves out the breakpoints, which users edit.
func sumCommands(commands string) uint32 {
	return crc32.ChecksumIEEE([]byte(breakpointLine.ReplaceAllString(commands, "")))
}

// covers reports whether these are the commands that were saved. The checksum of 0.13.0 includes the breakpoints.
func (saved endLine) covers(commands string) bool {
	return crc32.ChecksumIEEE([]byte(commands)) == saved.commands || sumCommands(commands) == saved.commands
}

// matches reports whether a view is known to be the saved state.
func (saved endLine) matches(v *view.View) bool {
	l := findLayout(saved.fields)
	return l != nil && l.matches(v, saved.state)
}

// compare says whether the replay of a file with these commands is in the same state as the saved session. v is the
// view after the replay.
func (saved endLine) compare(commands string, v *view.View) *say.Text {
	l := findLayout(saved.fields)
	switch {
	case l == nil:
		return say.New("another version of raftviz saved the file, so the states are not compared")
	case l.matches(v, saved.state):
		return say.New("the replay ended in the same state")
	case !saved.covers(commands):
		return say.New("the replay ended in another state: the file was changed after it was saved")
	case v.Step != saved.steps:
		return say.New("the replay ended in another state: the saved session had %d steps", saved.steps)
	case l.sentence != nil && hasSentences(v):
		return say.New("the replay ended in another state after the same number of steps, or a failure or violation has another wording")
	}
	return say.New("the replay ended in another state after the same number of steps")
}
