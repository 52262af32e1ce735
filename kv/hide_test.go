package kv

import (
	"strings"
	"testing"
)

func TestAStandInWithoutDataIsTheSameInEachProcess(t *testing.T) {
	if got, want := string(HidePart(nil, nil, 12)), standInMark+strings.Repeat("\x00", 8)+"(12 bytes)"; got != want {
		t.Errorf("the stand-in is %q, want %q", got, want)
	}
}
