// Package clause shortens a text without cutting off a sentence in its middle.
package clause

import (
	"strings"

	"raftviz/ui/grid"
)

// ends are the marks that end a clause, in English and in Chinese.
var ends = []string{". ", ": ", "; ", ", ", "。", "：", "；", "，"}

// First returns as many clauses of a text as fit a width, and at least one.
func First(text string, width int) string {
	for grid.Width(text) > width {
		end := -1
		for _, mark := range ends {
			end = max(end, strings.LastIndex(text, mark))
		}
		if end < 0 {
			break
		}
		text = text[:end]
	}
	return text
}
