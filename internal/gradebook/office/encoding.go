// Package office reads files as spreadsheets and the ZIP programs of Windows write them, and writes XLSX. Its libraries are
// large, so the page must not import it.
package office

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"

	"raftviz/cluster/say"
)

// Encoding is the encoding of text that is not UTF-8. The zero value refuses such text.
type Encoding struct {
	name     string
	encoding encoding.Encoding
}

// ParseEncodings reads one name for both a class list and the names in a ZIP, or two names with a comma between them.
func ParseEncodings(names string) (ofList, ofZIP Encoding, err error) {
	first, second, _ := strings.Cut(names, ",")
	if ofList, err = ParseEncoding(first); err == nil {
		ofZIP, err = ParseEncoding(cmp.Or(second, first))
	}
	return ofList, ofZIP, err
}

// ParseEncoding returns the encoding with a name of the WHATWG or the IANA, and the zero value for "".
func ParseEncoding(name string) (Encoding, error) {
	ofWeb, _ := htmlindex.Get(name)
	ofIANA, _ := ianaindex.IANA.Encoding(name) // only it has the code pages of DOS, which Windows uses in a ZIP
	e := Encoding{name, cmp.Or(ofWeb, ofIANA)}
	if name != "" && e.encoding == nil {
		return e, say.Errorf("--encoding %q is unknown; allowed are names such as gbk, windows-1252, macintosh and cp850", say.Cut(name, 40))
	}
	return e, nil
}

// Decode returns a text in UTF-8. A text that is UTF-8 already stays as it is.
func (e Encoding) Decode(text string) (string, error) {
	if utf8.ValidString(text) {
		return text, nil
	}
	return e.convert(text)
}

func (e Encoding) convert(text string) (string, error) {
	if e.encoding == nil {
		return "", say.Errorf("not UTF-8")
	}
	decoded, err := e.encoding.NewDecoder().String(text)
	if err != nil || strings.ContainsRune(decoded, utf8.RuneError) {
		return "", say.Errorf("neither UTF-8 nor %s", e.name)
	}
	return decoded, nil
}
