package why_test

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// TestWhy runs each file of testdata as one session, and compares the output of its commands. Only trace may fail.
func TestWhy(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		s := session.New("")
		t.Cleanup(func() { s.Close() })
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var out strings.Builder
			for _, line := range strings.Split(d.Input, "\n") {
				output, err := s.Do(line)
				out.WriteString(say.English(output))
				if err != nil && !strings.HasPrefix(line, "trace ") {
					d.Fatalf(t, "%s: %v", line, err)
				} else if err != nil {
					out.WriteString(err.Error() + "\n")
				}
			}
			return out.String()
		})
	})
}
