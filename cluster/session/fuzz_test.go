package session

import (
	"strings"
	"testing"
	"unicode"
)

// FuzzCutEnd checks that the last line of a saved session, which has the checksums, can be written and read
// again.
func FuzzCutEnd(f *testing.F) {
	text, err := newSession(f, "cluster nodes=1", "tick all 3", "put x 1").Saved()
	if err != nil {
		f.Fatal(err)
	}
	f.Add(text)
	f.Add(text[:len(text)/2])
	f.Add(strings.ReplaceAll(text, "\n", "\r\n"))
	f.Add(strings.ReplaceAll(text, "\n", "\r\r\n"))
	f.Add(endMark + "-1 steps, commands x")
	f.Add("settle\n")
	f.Fuzz(func(t *testing.T, text string) {
		commands, saved, missing := cutEnd(text)
		if missing != nil {
			return
		}
		if again, savedAgain, _ := cutEnd(commands + saved.String()); again != commands || savedAgain != saved {
			t.Errorf("%q, %v is read as %q, %v", commands, saved, again, savedAgain)
		}
	})
}

// FuzzStateLines checks that the states in a session of the first format are quoted when they differ.
func FuzzStateLines(f *testing.F) {
	v := newSession(f, "cluster nodes=1").Lab().View()
	f.Add("#= step 0 00000000: " + strings.Join(stateParts(v)[:2], " | ") + " ~00000000")
	f.Add("#= other\n#= step 7 00000000: n1 \x1b | | | ~00000000\nsettle")
	f.Fuzz(func(t *testing.T, text string) {
		if differs := stateDifference(strings.Split(text, "\n"), v); differs != nil && strings.ContainsFunc(differs.String(), unicode.IsControl) {
			t.Errorf("%q has a control character", differs)
		}
	})
}
