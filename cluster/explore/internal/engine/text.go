package engine

import (
	"fmt"
	"regexp"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// commentWidth is the largest number of columns in a comment.
const commentWidth = 100

// Comment returns a text as lines of a comment.
func Comment(text string) (lines []string) {
	line := "#"
	for word := range strings.FieldsSeq(text) {
		if len(line)+1+len(word) > commentWidth && line != "#" {
			lines, line = append(lines, line), "#"
		}
		line += " " + word
	}
	return append(lines, line)
}

// ListOf returns nodes as commands read them: "1,2".
func ListOf(nodes []view.NodeID) string {
	return strings.Join(say.Each(nodes, func(id view.NodeID) string { return fmt.Sprintf("%d", id) }), ",")
}

// numbers matches node IDs, indexes and terms in a text.
var numbers = regexp.MustCompile(`[0-9a-f]*[0-9]+`)

// WithoutNumbers is equal for texts that differ only in node IDs, indexes and terms.
func WithoutNumbers(text string) string { return numbers.ReplaceAllString(text, "N") }
