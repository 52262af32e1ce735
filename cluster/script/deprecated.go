package script

import (
	"io"

	"raftviz/cluster/internal/input/userfile"
)

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Open].
func Read(name string, r io.Reader) (*Script, error) {
	text, err := ReadText(name, r)
	if err != nil {
		return nil, err
	}
	return Parse(name, text)
}

// Deprecated: Use [ReadFile].
func ReadText(name string, r io.Reader) (string, error) { return userfile.Script.Read(name, r) }

// Deprecated: Use [ReadFile].
func Text(path string) (string, error) {
	_, text, err := ReadFile(path, nil)
	return text, err
}
