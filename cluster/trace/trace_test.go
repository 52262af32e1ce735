package trace_test

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// TestEachRequestHasItsStory runs the commands of each file in testdata, and compares their output. A line can
// have several commands. Only trace may fail. The flag -rewrite writes the present output into the files.
func TestEachRequestHasItsStory(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		t.Parallel()
		s := session.New("")
		defer func() { s.Close() }()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var out strings.Builder
			for line := range strings.SplitSeq(strings.ReplaceAll(d.Input, "; ", "\n"), "\n") {
				if strings.HasPrefix(line, "cluster") {
					s.Close()
					s = session.New("")
				}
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
