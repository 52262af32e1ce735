package grid

import (
	"strings"
)

// This file shortens a text without cutting off a sentence in its middle.

// ends are the marks that end a clause, in English and in Chinese.
var ends = []string{". ", ": ", "; ", ", ", "。", "：", "；", "，"}

// FirstClause returns as many clauses of a text as fit a width, and at least one.
func FirstClause(text string, width int) string {
	for Width(text) > width {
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
