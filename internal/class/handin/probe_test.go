package handin

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"raftviz/cluster/say"
)

func TestProbeWarnsOnlyOfAFolderThatCannotBeWritten(t *testing.T) {
	dir := t.TempDir()
	for path, want := range map[string]bool{dir: false, filepath.Join(dir, "missing"): true} {
		warned := false
		New(path, func(*say.Text) { warned = true }, nil).Probe()
		if left, _ := os.ReadDir(dir); warned != want || len(left) > 0 {
			t.Errorf("%s: warned is %t, and the probe has left %v", path, warned, left)
		}
	}
}

func TestProbeRemovesTheLeftoversOfAKilledServer(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	stays := map[string]bool{".raftviz-99-0": false, ".probe123": false, ".raftviz-98-0": true, "anna.raft": true, ".raftviz-notes": true}
	for name := range stays {
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
		if isInUse := name == ".raftviz-98-0"; !isInUse {
			_ = os.Chtimes(filepath.Join(dir, name), time.Time{}, time.Now().Add(-time.Hour))
		}
	}
	New(dir, nil, nil).Probe()
	for name, want := range stays {
		if _, err := os.Stat(filepath.Join(dir, name)); (err == nil) != want {
			t.Errorf("%s: %v", name, err)
		}
	}
}
