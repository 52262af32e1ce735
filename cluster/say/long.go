package say

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"unicode/utf8"
)

// Long returns an argument for a text of any size, such as a client's value. A brief Printer prints at most maxBytes of it,
// and does not read the rest.
func Long(text string, maxBytes int) any {
	if len(text) <= maxBytes {
		return text
	}
	return long{text, maxBytes}
}

// Shorten returns a text of at most maxBytes unchanged. It cuts a longer one between two characters, and adds "…".
func Shorten(text string, maxBytes int) string {
	if len(text) <= maxBytes {
		return text
	}
	end := maxBytes
	for end > max(maxBytes-utf8.UTFMax+1, 0) && !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end] + "…"
}

type long struct {
	text     string
	maxBytes int
}

func (l long) In(p Printer) string {
	if p.Brief {
		return Shorten(l.text, l.maxBytes)
	}
	return l.text
}

func (l long) String() string { return l.text }

// MarshalJSONTo writes the whole text, which the checksums of saved sessions cover.
func (l long) MarshalJSONTo(e *jsontext.Encoder) error { return json.MarshalEncode(e, l.text) }
