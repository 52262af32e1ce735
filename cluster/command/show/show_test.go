package show_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// TestEachTopicHasItsText runs each case in testdata on a new cluster, and compares the output of show, diff and trace. The
// flag -rewrite writes the present output into the files.
func TestEachTopicHasItsText(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		t.Parallel()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) (out string) {
			s := session.New("")
			defer s.Close()
			for line := range strings.SplitSeq(strings.ReplaceAll(d.Input, "; ", "\n"), "\n") {
				output, err := s.Do(line)
				if err != nil {
					d.Fatalf(t, "%s: %v", line, err)
				}
				if slices.Contains([]string{"show", "diff", "trace"}, strings.Fields(line)[0]) {
					out += "> " + line + "\n" + say.English(output)
				}
			}
			return out
		})
	})
}
