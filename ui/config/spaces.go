package config

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// spaceOrText matches a space of any kind, or a whole string or comment of TOML.
var spaceOrText = regexp.MustCompile(`(?s)` + strings.Join([]string{
	`\p{Zs}`,
	`"""(?:[^\\]|\\.)*?"{3,5}`, // a string with several lines can end with two quotes of its own
	`'''.*?'{3,5}`,
	`"(?:[^"\\\n]|\\.)*"`,
	`'[^'\n]*'`,
	`#[^\n]*`,
}, "|"))

// withOrdinarySpaces replaces the no-break and wide spaces outside of strings, which TOML refuses. Text from a web page or
// a Chinese keyboard has them. Each line keeps its number.
func withOrdinarySpaces(toml []byte) []byte {
	return spaceOrText.ReplaceAllFunc(toml, func(match []byte) []byte {
		if first, _ := utf8.DecodeRune(match); unicode.Is(unicode.Zs, first) {
			return []byte(" ")
		}
		return match
	})
}
