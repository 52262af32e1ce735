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

	"golang.org/x/text/unicode/norm"

	"raftviz/cluster/say"
)

// FixNames gives each entry of a ZIP a name in UTF-8 that no other file has, on any file system. The notes say what it has
// renamed. An error is that of Encoding.Decode.
func FixNames(entries []*zip.File, e Encoding) (notes []*say.Text, _ error) {
	for _, f := range entries {
		if name := unicodePath(f); name != "" {
			f.Name, f.NonUTF8 = name, false
		}
	}
	if err := decodeNames(entries, e); err != nil {
		return nil, err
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
	return notes, nil
}

var extension = regexp.MustCompile(`(?i)(\.raft)?\.[^./]*$`)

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

// decodeNames converts the names that the ZIP does not mark as UTF-8, unless all are UTF-8, as macOS writes them. One name
// does not decide, because a short name in GBK can be valid UTF-8 by chance.
func decodeNames(entries []*zip.File, e Encoding) (err error) {
	unmarked := slices.DeleteFunc(slices.Clone(entries), func(f *zip.File) bool { return !f.NonUTF8 })
	if !slices.ContainsFunc(unmarked, func(f *zip.File) bool { return !utf8.ValidString(f.Name) }) {
		return nil
	}
	for _, f := range unmarked {
		if f.Name, err = e.convert(f.Name); err != nil {
			return err
		}
	}
	return nil
}
