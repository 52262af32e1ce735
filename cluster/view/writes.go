package view

import (
	"strings"

	"raftviz/cluster/say"
)

// Writes are the entries in a part of a log that write keys.
type Writes struct {
	Count int
	// Keys are the written keys and ranges in the order of the log, each once.
	Keys []string
}

// maxKeys is the number of keys that In lists.
const maxKeys = 8

// In lists the keys: "a, b, c", or "a, b, c and 7 more keys" if there are many.
func (w Writes) In(p say.Printer) string {
	text := strings.Join(w.Keys[:min(len(w.Keys), maxKeys)], ", ")
	switch more := len(w.Keys) - maxKeys; {
	case more == 1:
		return say.New("%s and 1 more key", text).In(p)
	case more > 1:
		return say.New("%s and %d more keys", text, more).In(p)
	}
	return text
}

func (w Writes) String() string { return w.In(say.Printer{}) }
