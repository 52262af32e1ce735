package grader

import (
	"errors"
	"testing"

	"github.com/schollz/progressbar/v3"
)

func newSilentBar(total int64, _, _ string) *progressbar.ProgressBar {
	return progressbar.DefaultSilent(total)
}

func TestTheLimitsOfAZipIncludeTheZipsInIt(t *testing.T) {
	class := &archive{name: "class.zip", isGiven: true}
	student := &archive{outer: class}
	if err := student.admit(maxZipBytes); err != nil {
		t.Fatal(err)
	}
	if err := (&archive{outer: student}).admit(0); err == nil || errors.Is(err, errClassTooLarge) {
		t.Errorf("an empty file in the ZIP of a student who is at the limit gives %v", err)
	}
	if err := class.admit(maxGivenZipBytes); err == nil || errors.Is(err, errClassTooLarge) {
		t.Errorf("a large file in the given ZIP gives %v", err)
	}
	class.unpacked = maxGivenZipBytes
	if err := (&archive{outer: class}).admit(0); !errors.Is(err, errClassTooLarge) {
		t.Errorf("the next student in a full class gets %v", err)
	}
}
