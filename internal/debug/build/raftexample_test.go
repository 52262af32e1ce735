//go:build unix

package build

import (
	"io"
	"os"
	"slices"
	"strings"
	"testing"
)

func TestRaftexampleHasTheVersionsOfTheTestsAgainstUpstream(t *testing.T) {
	const renew = "copy go.mod and go.sum from internal/live/upstream, drop raftviz's own module, and run go mod tidy"
	requirements := strings.ReplaceAll(exampleMod[strings.Index(exampleMod, "\t"):], " // indirect", "")
	for file, pinned := range map[string]string{"go.mod": requirements, "go.sum": exampleSum} {
		tested, err := os.ReadFile("../../live/upstream/" + file)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(pinned) {
			if !strings.Contains(string(tested), strings.TrimSpace(line)) {
				t.Errorf("upstream's %s lacks %q; %s", file, line, renew)
			}
		}
	}
	if module := ExampleModule + " " + ExampleVersion; !strings.Contains(exampleMod, module+" ") || !strings.Contains(exampleSum, module+" h1:") {
		t.Errorf("%s is not pinned", module)
	}
}

func TestDownloadsAreReportedFromPartsOfLines(t *testing.T) {
	var got []string
	w := &downloadWatcher{downloading: func(module string) { got = append(got, module) }}
	for _, part := range []string{"go: down", "loading a v1\ngo: an error\ngo: downloading b", " v2\n"} {
		_, _ = io.WriteString(w, part)
	}
	if want := []string{"a v1", "b v2"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
