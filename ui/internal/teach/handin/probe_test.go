package handin

import (
	"os"
	"path/filepath"
	"testing"

	"raftviz/cluster/say"
)

func TestProbeWarnsOnlyOfAFolderThatCannotBeWritten(t *testing.T) {
	dir := t.TempDir()
	for path, want := range map[string]bool{dir: false, filepath.Join(dir, "missing"): true} {
		warned := false
		New(path, func(*say.Text) { warned = true }).Probe()
		if left, _ := os.ReadDir(dir); warned != want || len(left) > 0 {
			t.Errorf("%s: warned is %t, and the probe has left %v", path, warned, left)
		}
	}
}
