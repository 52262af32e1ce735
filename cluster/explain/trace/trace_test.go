package trace_test

import (
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/internal/casetest"
	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// The flag -rewrite writes the present answers into the files.
func TestEachRequestHasItsStory(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		t.Parallel()
		var script casetest.Script
		defer script.Close()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			out, err := script.Run(d.Input)
			if err != nil {
				d.Fatalf(t, "%v", err)
			}
			return out
		})
	})
}
