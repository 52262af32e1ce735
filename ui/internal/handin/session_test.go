package handin

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/grade"
)

func TestGuestsWriteOnlyTheirOwnFiles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	f := open(dir)
	guests := []*Student{1: f.Join(1, "", nil), 2: f.Join(2, "", nil)}
	if err := os.WriteFile(filepath.Join(dir, "old.raft"), []byte("last week"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		guest              int
		name, session, err string
	}{
		{1, "Anna", "first", ""}, {1, "anna", "second", ""}, {1, "anna", strings.Repeat("x", grade.MaxBytes+1), "at most 65536"},
		{2, "ANNA", "x", "is in use"}, {2, "old", "x", "is in use"},
		{2, "", "x", "give your name"}, {2, "../a", "x", "give your name"}, {2, `a\b`, "x", "give your name"},
		{2, "-rf", "x", "give your name"}, {2, "a\x1b", "x", "give your name"}, {2, "a\n", "x", "give your name"},
		{2, "李明", "x", ""}, {2, "2", "x", ""}, {2, "3", "x", ""}, {2, "4", "x", ""}, {2, "5", "x", ""},
		{2, "6", "x", "no further file"}, {2, "5", "y", ""},
	} {
		if _, err := guests[c.guest].PutSession(c.name, c.session); (err == nil) != (c.err == "") || !strings.Contains(fmt.Sprint(err), c.err) {
			t.Errorf("guest %d as %q: %v, want %q", c.guest, c.name, err, c.err)
		}
	}
	got := map[string]string{}
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		text, _ := os.ReadFile(filepath.Join(dir, e.Name()))
		got[strings.TrimSuffix(e.Name(), ".raft")] = string(text)
	}
	if want := map[string]string{"old": "last week", "anna": "second", "李明": "x", "2": "x", "3": "x", "4": "x", "5": "y"}; !maps.Equal(got, want) {
		t.Errorf("the folder has %v, want %v", got, want)
	}
}
