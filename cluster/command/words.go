package command

import (
	"regexp"
	"strings"

	"github.com/kballard/go-shellquote"

	"raftviz/cluster/say"
)

// Split cuts text into words. Quotes and backslashes have the same meaning as in a shell.
// Nothing is expanded, and #, |, ~, > and < are ordinary characters.
func Split(text string) ([]string, error) {
	words, err := shellquote.Split(text)
	if err != nil {
		return nil, say.Errorf("a quote is not closed, or the line ends in a backslash")
	}
	return words, nil
}

// Quote returns a word as one argument of a command line, with quotes if it needs them.
func Quote(word string) string {
	if word != "" && word != "#" && !strings.ContainsAny(word, " \t'\"\\") {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// These expressions match the parts of a line that cutComment needs: quoted texts, brackets and #. A
// quote that is not closed goes on to the end of the line. Only conditions need brackets, because a #
// in brackets is the element of a predicate there, and not a comment.
var (
	shellParts     = regexp.MustCompile(`\\.|'[^']*'?|"(?:\\.|[^"\\])*"?|#`)
	conditionParts = regexp.MustCompile(`'(?:\\.|[^'\\])*'?|"(?:\\.|[^"\\])*"?|` + "`[^`]*`?" + `|[][(){}#]`)
)

// cutComment removes a comment. It begins with a # outside quotes and brackets that has a blank, or
// nothing, on both sides.
func cutComment(text string, parts *regexp.Regexp) string {
	if !strings.Contains(text, "#") { // the search is slow for a long value
		return text
	}
	depth := 0
	for _, at := range parts.FindAllStringIndex(text, -1) {
		switch text[at[0]] {
		case '(', '[', '{':
			depth++
		case ')', ']', '}':
			depth--
		case '#':
			if depth <= 0 && standsAlone(text, at[0]) {
				return text[:at[0]]
			}
		}
	}
	return text
}

// blanks separate words. Text from a web page or a Chinese keyboard has otherSpaces, which look the same or are not seen.
const (
	blanks      = " \t"
	otherSpaces = "\u00a0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u200b\u2028\u2029\u202f\u205f\u3000\ufeff"
	semicolons  = ";；"
)

var (
	semicolonAndWord = regexp.MustCompile(`[` + semicolons + `]([^\s` + semicolons + `]*)`)
	shellPartOrSpace = regexp.MustCompile(shellParts.String() + `|[` + otherSpaces + `]`)
)

// withOrdinarySpaces replaces the otherSpaces outside quotes.
func withOrdinarySpaces(line string) string {
	return shellPartOrSpace.ReplaceAllStringFunc(line, func(match string) string {
		if strings.Contains(otherSpaces, match) {
			return " "
		}
		return match
	})
}

// standsAlone reports whether the byte at i has a blank or nothing on both sides.
func standsAlone(text string, i int) bool {
	return (i == 0 || strings.IndexByte(blanks, text[i-1]) >= 0) &&
		(i+1 == len(text) || strings.IndexByte(blanks, text[i+1]) >= 0)
}
