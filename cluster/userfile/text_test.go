package userfile

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

func TestEachEncodingAndLineEndGivesTheSameText(t *testing.T) {
	const want = "# Übung 选举 🙂\n\nsettle\n"
	for _, e := range []encoding.Encoding{
		unicode.UTF8, unicode.UTF8BOM,
		unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	} {
		for _, end := range []string{"\n", "\r\n", "\r", "\r\r\n"} {
			saved, _ := e.NewEncoder().String(strings.ReplaceAll(want, "\n", end))
			if got, err := Script.Read("a", strings.NewReader(saved)); got != want {
				t.Errorf("%v with %q gives %q, %v", e, end, got, err)
			}
		}
	}
}

func TestARefusalNamesItsCause(t *testing.T) {
	for text, want := range map[string]string{
		`{\rtf1\ansi settle}`:           "a: is a formatted document or an archive; save it as plain text",
		"PK\x03\x04\x00":                "a: is a formatted document or an archive; save it as plain text",
		"\x7fELF\x00\x00":               "a: is a binary file; a loop is UTF-8 text",
		"a\x00b\x00":                    "a: is a binary file; a loop is UTF-8 text", // UTF-16 without a mark
		"\xff\xfe\x00\x00a\x00\x00\x00": "a: is a binary file; a loop is UTF-8 text", // UTF-32
		strings.Repeat("x", 1025):       "a: is too large; a loop has at most 1 KiB",
	} {
		if _, err := (Kind{"a loop", 1024}).Read("a", strings.NewReader(text)); err == nil || err.Error() != want {
			t.Errorf("%.10q gives %v, want %s", text, err, want)
		}
	}
}
