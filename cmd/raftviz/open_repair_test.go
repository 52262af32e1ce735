package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
)

// scriptLine matches a command in the output, between its line number and its result.
var scriptLine = regexp.MustCompile(`^ {0,3}\d+  (.*?)(?: {2,}[\w ]+)?$`)

// TestTheRepairsInTheDocumentationRun runs the examples in docs/open.md with recorded incidents. An example
// has a command line after $, and its output, which has the commands of the script.
func TestTheRepairsInTheDocumentationRun(t *testing.T) {
	page, err := os.ReadFile("../../docs/open.md")
	if err != nil {
		t.Fatal(err)
	}
	examples := strings.Split(string(page), "\n    $ raftviz open --lab ")[1:]
	incidents := []string{"data-lost", "data-lost"}
	if len(examples) != len(incidents) {
		t.Fatalf("docs/open.md has %d examples, want one for each of %v", len(examples), incidents)
	}
	dir := t.TempDir()
	for i, example := range examples {
		line, rest, _ := strings.Cut(example, "\n")
		var commands, output strings.Builder
		for text := range strings.SplitSeq(rest, "\n") {
			text, inside := strings.CutPrefix(text, "    ")
			if !inside && text != "" { // a blank line comes before the summary
				break
			}
			fmt.Fprintln(&output, text)
			if m := scriptLine.FindStringSubmatch(text); m != nil {
				fmt.Fprintln(&commands, m[1])
			}
		}
		status := 0
		if strings.Contains(output.String(), " is violated: ") {
			status = 1
		}
		var script strings.Builder
		for _, member := range []string{"alpha", "beta", "gamma"} {
			fmt.Fprintf(&script, "symlink %s -> $INCIDENTS/%s/%[1]s\n", member, incidents[i])
		}
		fmt.Fprintf(&script, "exits %d raftviz open --lab %s\ncmp stdout want\n-- repair.raft --\n%s-- want --\n%s\n", status, line, &commands, strings.TrimRight(output.String(), "\n"))
		if err := os.WriteFile(filepath.Join(dir, fmt.Sprintf("example%d.txtar", i+1)), []byte(script.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	testscript.Run(t, scripts(t, dir))
}
