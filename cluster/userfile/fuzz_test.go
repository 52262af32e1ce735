package userfile

import (
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
)

// FuzzRead checks that a text has only Unix line ends, and is the same in UTF-16.
func FuzzRead(f *testing.F) {
	for _, seed := range []string{"put 键 1\r\r\nsettle\r\x1a", "\ufeffa", "\xff\xfea\x00", "\x00a\x00b", "\xff\xfe\x00\x00a\x00\x00\x00", "%PDF-"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, data string) {
		text, err := Script.Read("file", strings.NewReader(data))
		if strings.ContainsAny(text, "\r\x00") || err != nil && !strings.HasPrefix(err.Error(), "file: ") {
			t.Fatalf("the result is %q, %v", text, err)
		}
		if utf8.ValidString(data) && !strings.Contains(data, "\x00") {
			wide, _ := unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewEncoder().String(data)
			if again, err := Script.Read("file", strings.NewReader(wide)); again != text {
				t.Errorf("in UTF-16 the result is %q, %v; want %q", again, err, text)
			}
		}
	})
}
