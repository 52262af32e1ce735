package walkthrough

import (
	"slices"
	"strings"
)

// omission is a part of a lesson's file that readers do not get.
type omission struct {
	// line is its first line, from 1, and count the number of its lines.
	line, count int
	replacement []string
}

// SourceForReaders returns the text of the lesson without the speaker's notes. If the lesson withholds its solutions, the
// text lacks them too, and only ParseLinkedAs accepts it.
func (l *Lesson) SourceForReaders() string {
	lines := strings.Split(l.source, "\n")
	for _, o := range slices.Backward(l.omissions) {
		lines = slices.Replace(lines, o.line-1, o.line-1+o.count, o.replacement...)
	}
	return strings.Join(lines, "\n")
}

// IsLinked reports whether the lesson comes from a link.
func (l *Lesson) IsLinked() bool { return l.linkKey != "" }

// omit notes that readers get the replacement instead of a text that begins in a line.
func (p *parser) omit(line int, text string, replacement ...string) {
	p.lesson.omissions = append(p.lesson.omissions, omission{line, len(slices.Collect(strings.Lines(text))), replacement})
}
