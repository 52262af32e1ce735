package loopcheck

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

const (
	// maxRepeats is the number of equal lines that a reader can still count.
	maxRepeats = 4
	// shownBytes is the part of a long value that is shown.
	shownBytes = 12
)

// Story returns the lines of the Script for a reader: without the header, and without conditions, which the comments
// say in words. Many equal lines become one, and long values are cut.
func (f *Failure) Story() (story []string) {
	lines := strings.Split(strings.TrimSpace(f.Script), "\n")
	for strings.HasPrefix(lines[0], "#") || lines[0] == "" {
		lines = lines[1:]
	}
	for lines = slices.DeleteFunc(lines, isCheck); len(lines) > 0; {
		count := 1
		for count < len(lines) && lines[count] == lines[0] {
			count++
		}
		line := brief(lines[0])
		if count > maxRepeats {
			story = append(story, fmt.Sprintf("%s  # %d times", line, count))
		} else {
			story = append(story, slices.Repeat([]string{line}, count)...)
		}
		lines = lines[count:]
	}
	return story
}

// withHarm adds the harm to the end of a script, as a comment.
func withHarm(script, harm string) string {
	const columns = 76
	for line := range strings.Lines(say.WrapHanging("The harm: "+harm, columns, 0)) {
		script += "# " + line
	}
	return script + "\n"
}

// brief cuts the long values of the large tasks in a text.
func brief(text string) string {
	value := longValue()
	return strings.ReplaceAll(text, value, fmt.Sprintf("%s… (%d bytes)", value[:shownBytes], len(value)))
}
