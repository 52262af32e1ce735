package rescued

import (
	"os"
	"path/filepath"
	"testing"
)

func TestASessionGoesToTheWorkingFolderIfTheStateFolderCannotBeWritten(t *testing.T) {
	work := t.TempDir()
	t.Chdir(work)
	if err := os.WriteFile("file", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("XDG_STATE_HOME", filepath.Join(work, "file"))
	path, err := Write("put precious 1\n", false)
	if text, _ := os.ReadFile(path); err != nil || filepath.Dir(path) != work || string(text) != "put precious 1\n" {
		t.Errorf("%q has %q (error: %v)", path, text, err)
	}
}
