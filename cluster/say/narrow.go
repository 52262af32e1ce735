package say

import (
	"regexp"
	"strings"
	"unicode"
)

// Narrow replaces the punctuation of a Chinese keyboard by the ASCII character of the same key: "1，2｜3" becomes "1,2|3".
// Use it for keys and separators, and never for a user's own text.
func Narrow(text string) string { return strings.Map(narrow, text) }

// otherShapes has the punctuation that is more than a wide form of its key, and the comma of lists.
var otherShapes = map[rune]rune{'、': ',', '。': '.', '【': '[', '】': ']', '《': '<', '》': '>'}

func narrow(r rune) rune {
	switch {
	case r <= unicode.MaxASCII, unicode.IsLetter(r), unicode.IsDigit(r):
		return r
	case r >= '！' && r <= '～': // Unicode has them in the order of ASCII
		return r - '！' + '!'
	case otherShapes[r] != 0:
		return otherShapes[r]
	}
	return r
}

// stringOrWide matches a string in quotes, or one character that Narrow replaces.
var stringOrWide = regexp.MustCompile(`"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\x60[^\x60]*\x60|[！-～、。【】《》]`)

// NarrowCode is Narrow for source text, such as a condition. Its strings stay as they are.
func NarrowCode(source string) string {
	if Narrow(source) == source {
		return source
	}
	return stringOrWide.ReplaceAllStringFunc(source, func(match string) string {
		if isString := match[0] <= unicode.MaxASCII; isString {
			return match
		}
		return Narrow(match)
	})
}
