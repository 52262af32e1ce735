package say

import (
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Escape returns a text with escape sequences for its control characters, and for all characters that are
// not ASCII: `\x1b`, `\u202e`.
func Escape(text string) string {
	quoted := strconv.QuoteToASCII(text)
	return quoted[1 : len(quoted)-1]
}

// obeyed matches the characters that a terminal obeys instead of showing: control characters except tabs
// and line breaks, and the characters that change the direction of text.
var obeyed = regexp.MustCompile(`[\x00-\x08\x0b-\x1f\x7f-\x{9f}\x{61c}\x{200e}\x{200f}\x{202a}-\x{202e}\x{2066}-\x{2069}]`)

// Printable returns a text that can be written to a terminal. Keys and values of clients can have any
// characters, so it escapes those that a terminal obeys, and bytes that are not UTF-8.
func Printable(text string) string { return obeyed.ReplaceAllStringFunc(UTF8(text), Escape) }

// OneLine is Printable, but also escapes line breaks.
func OneLine(text string) string { return strings.ReplaceAll(Printable(text), "\n", `\n`) }

// UTF8 returns a text with an escape sequence such as `\xd5` for each byte that is not UTF-8. Terminals and JSON
// replace all these bytes with the same character, so two names of files in another encoding would look the same.
func UTF8(text string) string {
	if utf8.ValidString(text) {
		return text
	}
	var valid strings.Builder
	for text != "" {
		r, size := utf8.DecodeRuneInString(text)
		if r == utf8.RuneError && size == 1 {
			valid.WriteString(Escape(text[:1]))
		} else {
			valid.WriteRune(r)
		}
		text = text[size:]
	}
	return valid.String()
}
