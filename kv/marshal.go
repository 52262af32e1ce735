package kv

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"unicode/utf8"
)

// JSON returns the content as a JSON object with sorted keys.
func (s *State) JSON() []byte {
	comma, colon := []byte(","), []byte(":")
	pieces := append(make([][]byte, 0, 4*s.Len()+2), []byte("{"))
	for key, value := range s.All {
		if len(pieces) > 1 {
			pieces = append(pieces, comma)
		}
		pieces = append(pieces, QuoteJSON(key), colon, QuoteJSON(value))
	}
	return slices.Concat(append(pieces, []byte("}"))...)
}

// replacement is U+FFFD, which json.Marshal writes for each byte of invalid UTF-8.
const replacement = string(utf8.RuneError)

// QuoteJSON returns a JSON string as json.Marshal does, but writes each byte of invalid UTF-8 as the escape \ufffd. The
// checksums of saved sessions depend on that form.
func QuoteJSON(s string) []byte {
	if utf8.ValidString(s) {
		quoted, _ := json.Marshal(s) // a string has no error
		return quoted
	}
	var parts [][]byte
	for part := range strings.SplitSeq(s, replacement) { // a U+FFFD in the input stays unescaped
		quoted, _ := json.Marshal(part)
		parts = append(parts, bytes.ReplaceAll(quoted[1:len(quoted)-1], []byte(replacement), []byte(`\ufffd`)))
	}
	return slices.Concat([]byte(`"`), bytes.Join(parts, []byte(replacement)), []byte(`"`))
}
