package raftrec

import (
	"path/filepath"
	"testing"
	"time"
)

// In these files, the vote of beta reaches alpha before alpha has reported its request as sent. The first process of gamma
// is missing, so gamma waits for nobody.
func TestNobodyRunsAheadOfMessagesThatCrossed(t *testing.T) {
	t.Parallel()
	paths, err := filepath.Glob("testdata/3.7/crossed/*.raftrec")
	if err != nil {
		t.Fatal(err)
	}
	r := replay(t, paths...)
	for i := 1; i < r.Len(); i++ {
		// Time may go back a little, because the step that reports a message as sent comes before the step of its arrival.
		if back := time.Duration(r.Step(i-1).Time() - r.Step(i).Time()); back > time.Millisecond {
			t.Errorf("step %d is %v before the one before it", i, back)
		}
	}
}
