package session

import (
	"fmt"
	"hash/crc32"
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
	end.commands = crc32.ChecksumIEEE([]byte(commands))
	return commands + end.String() + added
}

// cutHeader returns a script without the comments at its beginning, and their number.
func cutHeader(text string) (body string, lines int) {
	for ; strings.HasPrefix(text, "#"); lines++ {
		_, text, _ = strings.Cut(text, "\n")
	}
	return text, lines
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
