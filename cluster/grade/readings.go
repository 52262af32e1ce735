package grade

import (
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/command"
)

// A script ends at a line that is no command. So a new word of the language makes some old hand-ins longer, which can cost
// them points. This file finds the lines at which earlier releases ended a script.

// findEarlierEnds returns the numbers of these lines, the last one first.
func (g *Goal) findEarlierEnds(path, text string) (ends []int) {
	if line := findSentence(text); line > 0 {
		ends = append(ends, line)
	}
	sub, _ := parseSubmission(path, text, g.cluster) // the whole reading has this error
	seen := map[string]bool{"": true}
	for i, l := range sub.lines {
		addition := l.Command.Addition()
		followsCommand := i > 0 || sub.start != nil // otherwise the release refused the whole file
		if !seen[addition] && followsCommand {
			ends = append(ends, l.Number)
		}
		seen[addition] = true
	}
	slices.Sort(ends)
	slices.Reverse(ends)
	return slices.Compact(ends)
}

// capitalized matches a line that begins as a sentence does.
var capitalized = regexp.MustCompile(`^\s*[A-Z][a-z]+\s`)

// findSentence returns the line of the first command that can be a sentence, such as "Note that …", or 0. Such a command
// begins with a capital, and takes any word.
func findSentence(text string) int {
	for i, l := range strings.SplitAfter(text, "\n") {
		if !capitalized.MatchString(l) {
			continue
		}
		if c, err := command.Parse(l); err == nil && acts(c) && len(c.Spec.Params) > 0 {
			if _, takesWord := c.Args[c.Spec.Params[0].Name].(string); takesWord {
				return i + 1
			}
		}
	}
	return 0
}

// cutAtLine returns the text before a line. The first line has the number 1.
func cutAtLine(text string, line int) string {
	return strings.Join(strings.SplitAfter(text, "\n")[:line-1], "")
}
