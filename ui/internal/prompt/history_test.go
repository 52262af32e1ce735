package prompt

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// TestHistoryKeepsTheNewestLines adds more lines than the history keeps, the last one twice.
func TestHistoryKeepsTheNewestLines(t *testing.T) {
	file := filepath.Join(t.TempDir(), "state", "raftviz", "history")
	var h History
	if err := h.Load(file); err != nil {
		t.Fatal(err)
	}
	for i := range maxHistory + 20 {
		if err := h.Add(fmt.Sprintf("tick %d", i)); err != nil {
			t.Fatal(err)
		}
	}
	if err := h.Add(fmt.Sprintf("tick %d", maxHistory+19)); err != nil || len(h.lines) != maxHistory || h.lines[0] != "tick 20" {
		t.Errorf("the history has %d lines from %q on (%v), want %d from \"tick 20\" on", len(h.lines), h.lines[0], err, maxHistory)
	}
	info, err := os.Stat(file)
	if err != nil || info.Mode().Perm() != 0o600 {
		t.Fatalf("the file is %v (%v), want the permissions 0600", info, err)
	}
	var loaded History
	if err := loaded.Load(file); err != nil || !slices.Equal(loaded.lines, h.lines) {
		t.Fatalf("%d lines are loaded (%v), which differ from the %d lines of the history", len(loaded.lines), err, len(h.lines))
	}
	data, err := os.ReadFile(file)
	if err != nil || strings.Count(string(data), "\n") != maxHistory {
		t.Errorf("the file has %d lines (%v), want %d", strings.Count(string(data), "\n"), err, maxHistory)
	}
}
