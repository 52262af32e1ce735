package transcript

import (
	"regexp"
	"slices"
	"testing"

	"raftviz/cluster/rule"
	"raftviz/cluster/script"
	"raftviz/cluster/view"
)

// TestRunsOfAScriptWriteTheSameBytes covers only the faults that a script has.
func TestScriptsHaveEveryFault(t *testing.T) {
	want := []string{
		`^partition `, `^isolate `, `^cut `, `^mend `, `^heal$`, `^link .*delay=`, `^link .*loss=`,
		`^drop `, `^duplicate `, `^delay `, `^crash \d$`, `^crash \d power$`, `^restart `,
		`^fail-disk \d at save-wal$`, `^fail-disk \d at save-snapshot$`, `^fail-disk \d at trigger-snapshot$`,
	}
	for _, s := range view.AllStages() {
		want = append(want, `^crash \d at `+s.String()+`$`, `^crash \d at `+s.String()+` power$`)
	}
	for _, r := range rule.All() {
		want = append(want, `^violate `+r.String()+`\b`)
	}
	lines := commandLines(t)
	for _, pattern := range want {
		if !slices.ContainsFunc(lines, regexp.MustCompile(pattern).MatchString) {
			t.Errorf("no script has a line that matches %s", pattern)
		}
	}
}

// commandLines returns the commands of all scripts in their canonical form.
func commandLines(t *testing.T) []string {
	t.Helper()
	var lines []string
	for _, path := range scripts(t) {
		s, err := script.Open(path, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, l := range s.Lines {
			lines = append(lines, l.Command.String())
		}
	}
	return lines
}
