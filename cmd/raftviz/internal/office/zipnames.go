package office

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"

	"raftviz/cluster/say"
)

// FixNames gives each entry of a ZIP a name in UTF-8 that no other file has, on any file system. The notes say what it has
// guessed or renamed.
func FixNames(entries []*zip.File) (notes []*say.Text) {
	for _, f := range entries {
		if name := unicodePath(f); name != "" {
			f.Name, f.NonUTF8 = name, false
		}
	}
	if guess := decodeNames(entries); guess != "" {
		notes = append(notes, say.New("its names are not UTF-8; they are read as %s, which is a guess", guess))
	}
	uses := map[string]int{}
	for _, f := range entries {
		f.Name = strings.ReplaceAll(f.Name, `\`, "/") // only now, because this byte can be half of a character in GBK
		for dir := path.Dir(keyOf(f.Name)); uses[dir] == 0; dir = path.Dir(dir) {
			uses[dir] = 1
		}
	}
	for _, f := range entries {
		if f.FileInfo().IsDir() {
			continue
		}
		name := f.Name
		for uses[keyOf(f.Name)] > 0 {
			uses[keyOf(name)]++
			end := extension.FindString(name)
			f.Name = fmt.Sprintf("%s (%d)%s", strings.TrimSuffix(name, end), uses[keyOf(name)], end)
		}
		if uses[keyOf(f.Name)] = 1; f.Name != name {
			notes = append(notes, say.New("another entry has the path of %q, so it is called %q here", name, f.Name))
		}
	}
	return notes
}

var (
	extension = regexp.MustCompile(`(?i)(\.raft)?\.[^./]*$`)
	// chinese matches a name that is certainly in UTF-8, if it is valid. A short name in GBK can be valid UTF-8 by chance.
	chinese = regexp.MustCompile(`\p{Han}{2}`)
)

// keyOf returns the same text for the paths that Windows or macOS take for one file.
func keyOf(name string) string { return strings.ToLower(norm.NFC.String(path.Clean("/" + name))) }

// unicodePath returns the name in an entry's extra field (APPNOTE 4.6.9). It returns "" if there is none, or if a program
// has renamed the entry and left the field as it was.
func unicodePath(f *zip.File) string {
	const fieldID, version = 0x7075, 1
	prefix := binary.LittleEndian.AppendUint32([]byte{version}, crc32.ChecksumIEEE([]byte(f.Name)))
	for rest := f.Extra; len(rest) >= 4; {
		end := min(4+int(binary.LittleEndian.Uint16(rest[2:])), len(rest))
		if name, fits := bytes.CutPrefix(rest[4:end], prefix); binary.LittleEndian.Uint16(rest) == fieldID && fits && utf8.Valid(name) {
			return string(name)
		}
		rest = rest[end:]
	}
	return ""
}

// decodeNames returns the encoding that it has guessed, "" for none. macOS writes UTF-8 without saying so.
func decodeNames(entries []*zip.File) (guess string) {
	unknown := slices.DeleteFunc(slices.Clone(entries), func(f *zip.File) bool {
		return !f.NonUTF8 || utf8.ValidString(f.Name) && chinese.MatchString(f.Name)
	})
	all := strings.Join(say.Each(unknown, func(f *zip.File) string { return f.Name }), "\n")
	switch {
	case utf8.ValidString(all):
		return ""
	case isGBK(all):
		for _, f := range unknown {
			f.Name = fromGBK(f.Name)
		}
		return "GBK"
	}
	for _, f := range unknown {
		if !utf8.ValidString(f.Name) {
			f.Name, _ = charmap.CodePage850.NewDecoder().String(f.Name) // each byte has a character
		}
	}
	return "CP850" // it has the Latin letters of CP437 in the same places, and more
}
