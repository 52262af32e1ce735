package explore

import (
	"fmt"
	"regexp"
	"strings"

	"raftviz/cluster/view"
)

// commentWidth is the largest number of columns in a comment.
const commentWidth = 100

// comment returns a text as lines of a comment.
func comment(text string) (lines []string) {
	line := "#"
	for _, word := range strings.Fields(text) {
		if len(line)+1+len(word) > commentWidth && line != "#" {
			lines, line = append(lines, line), "#"
		}
		line += " " + word
	}
	return append(lines, line)
}

// listOf returns nodes as commands read them: "1,2".
func listOf(nodes []view.NodeID) string {
	var words []string
	for _, id := range nodes {
		words = append(words, fmt.Sprintf("%d", id))
	}
	return strings.Join(words, ",")
}

// numbers matches node IDs, indexes and terms in a text.
var numbers = regexp.MustCompile(`[0-9a-f]*[0-9]+`)

// withoutNumbers is equal for texts that differ only in node IDs, indexes and terms.
func withoutNumbers(text string) string { return numbers.ReplaceAllString(text, "N") }
