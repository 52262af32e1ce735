// Package ziptest packs the ZIPs for the tests of grading.
package ziptest

import (
	"archive/zip"
	"bytes"
	"maps"
	"slices"
	"strings"
)

// Zip returns a ZIP with these files, by their paths.
func Zip(contents map[string][]byte) []byte {
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	for _, name := range slices.Sorted(maps.Keys(contents)) {
		entry, _ := archive.Create(name) // a buffer has no errors
		_, _ = entry.Write(contents[name])
	}
	_ = archive.Close()
	return data.Bytes()
}

// PackFolders replaces the files below each "NAME.zip/" by that ZIP.
func PackFolders(contents map[string][]byte) map[string][]byte {
	packed, inside := map[string][]byte{}, map[string]map[string][]byte{}
	for path, content := range contents {
		name, inner, isInZip := strings.Cut(path, ".zip/")
		if !isInZip {
			packed[path] = content
			continue
		}
		if inside[name] == nil {
			inside[name] = map[string][]byte{}
		}
		inside[name][inner] = content
	}
	for name, files := range inside {
		packed[name+".zip"] = Zip(PackFolders(files))
	}
	return packed
}
