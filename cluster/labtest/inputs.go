package labtest

import (
	"path/filepath"
	"strings"
)

// Lines splits a script that has ";" between its commands, and removes the blanks around each.
func Lines(script string) (lines []string) {
	for line := range strings.SplitSeq(script, ";") {
		lines = append(lines, strings.TrimSpace(line))
	}
	return lines
}

// Glob returns the paths that match a pattern. The test fails if there are none, because it would then check nothing.
func Glob(t interface {
	Helper()
	Fatalf(format string, args ...any)
}, pattern string) []string {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	if len(paths) == 0 {
		t.Fatalf("no path matches %s (error: %v)", pattern, err)
	}
	return paths
}
