package availability_test

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/explain/availability"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// TestTheEstimateIsFrozen runs each case in testdata/cases on a new cluster, and compares the estimate after each line of commands.
// The results are released, so a change of this package must not need the flag -rewrite.
func TestTheEstimateIsFrozen(t *testing.T) {
	datadriven.Walk(t, "testdata/cases", func(t *testing.T, path string) {
		t.Parallel()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) (out string) {
			s := session.New("")
			defer s.Close()
			for line := range strings.SplitSeq(d.Input, "\n") {
				for _, command := range labtest.Lines(line) {
					if _, err := s.Do(command); err != nil {
						d.Fatalf(t, "%s: %v", command, err)
					}
				}
				out += describe(s.View()) + "\n"
			}
			return out
		})
	})
}

// describe returns the value of "available", and the releases in which it had the other value.
func describe(v *view.View) string {
	text := valueOf(v)
	for i, release := range []string{"0.4.0", "0.3.0"} {
		if availability.ReleasedAvailable()[i](v) != availability.IsAvailable(v) {
			text += "; " + release + " differs"
		}
	}
	return text
}

func valueOf(v *view.View) string {
	switch {
	case !availability.IsKnown(v):
		return "unknown"
	case availability.IsAvailable(v):
		return "available"
	}
	return "not available"
}
