package session

import (
	"fmt"
	"strconv"
	"strings"
)

// SetHeader sets the comments that the command "save" writes above the session, "" for none.
func (s *Session) SetHeader(header string) { s.header = header }

// WithHeader replaces the comments above the first command of a script by header, whose lines end in "\n". The pins and
// the checksums of a saved session stay valid.
func WithHeader(text, header string) string {
	commands, end := intactPart(text)
	if commands == "" {
		body, _ := cutHeader(text)
		return header + body
	}
	_, added, _ := strings.Cut(text[strings.LastIndex(text, endMark):], "\n")
	body, removed := cutHeader(commands)
	commands = header + movePins(body, strings.Count(header, "\n")-removed)
	end.commands = sumCommands(commands)
	return commands + end.String() + added
}

// cutHeader returns a script without the comments at its beginning, and the number of those that pins count.
func cutHeader(text string) (body string, lines int) {
	for body = text; strings.HasPrefix(body, "#"); lines++ {
		_, body, _ = strings.Cut(body, "\n")
	}
	return body, lines - len(breakpointLine.FindAllString(strings.TrimSuffix(text, body), -1))
}

// movePins adds an offset to the line that each pin names.
func movePins(text string, offset int) string {
	var moved strings.Builder
	for line := range strings.Lines(text) {
		if comment, isPin := strings.CutPrefix(line, pinMark); isPin {
			digits, value, _ := strings.Cut(comment, ":")
			number, _ := strconv.Atoi(digits)
			line = fmt.Sprintf("%s%d:%s", pinMark, number+offset, value)
		}
		moved.WriteString(line)
	}
	return moved.String()
}
