package userfile

import (
	"io"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"raftviz/cluster/say"
)

// Kind is a kind of text file.
type Kind struct {
	// Noun names the kind in errors: "a script".
	Noun     say.Word
	MaxBytes int
}

// Script is the kind of scripts, saved sessions and goals.
var Script = Kind{say.Word("a script"), MaxScriptBytes}

// MaxScriptBytes is the maximum size of a script.
const MaxScriptBytes = 16 << 20

// lineEnds replaces the line ends of all systems. A file that was converted for Windows twice has "\r\r\n".
var lineEnds = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n")

// Read reads UTF-8, or UTF-16 with a byte order mark, with the line ends of any system. It returns UTF-8 with "\n" and
// without a mark. Bytes of other encodings stay as they are, because they do no harm in a comment. Errors begin with name.
func (k Kind) Read(name string, r io.Reader) (string, error) {
	data, err := io.ReadAll(io.LimitReader(r, int64(k.MaxBytes)+1))
	tooLarge := len(data) > k.MaxBytes
	if err == nil {
		data, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), data)
	}
	text := string(data)
	switch {
	case err != nil:
		return "", say.Errorf("%s: cannot be read: %w", name, Cause(err))
	case strings.HasPrefix(text, `{\rtf`), strings.HasPrefix(text, "PK\x03\x04"), strings.HasPrefix(text, "%PDF-"):
		return "", say.Errorf("%s: is a formatted document or an archive; save it as plain text", name)
	case strings.Contains(text, "\x00"):
		return "", say.Errorf("%s: is a binary file; %s is UTF-8 text", name, k.Noun)
	case tooLarge:
		return "", say.Errorf("%s: is too large; %s has at most %s", name, k.Noun, say.Size(k.MaxBytes))
	}
	const byteOrderMark, endOfDOSFile = "\ufeff", "\x1a"
	return lineEnds.Replace(strings.TrimSuffix(strings.TrimLeft(text, byteOrderMark), endOfDOSFile)), nil
}
