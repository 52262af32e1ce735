package unpack

import "testing"

func TestBudgetEndsExactlyAtItsLimits(t *testing.T) {
	var b Budget
	for range maxFiles {
		if err := b.File(); err != nil {
			t.Fatal(err)
		}
	}
	if !IsFatal(b.File()) {
		t.Error("one more file is allowed")
	}
	b.Input(10)
	if err := b.Write(freeBytes + 10*maxRatio); err != nil {
		t.Error(err)
	}
	if !IsFatal(b.Write(1)) {
		t.Error("one more byte is allowed")
	}
}
