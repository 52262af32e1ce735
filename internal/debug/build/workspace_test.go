//go:build unix

package build

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestRaftexampleIgnoresTheUsersWorkspace(t *testing.T) {
	work := t.TempDir()
	writeFile(t, filepath.Join(work, "go.work"), "go 1.24\n")
	t.Setenv("GOWORK", filepath.Join(work, "go.work"))
	b := &builder{ctx: t.Context(), work: work, dir: filepath.Join(work, "example")}
	if err := b.writeExampleModule(); err != nil {
		t.Fatal(err)
	}
	if workspace, err := b.runGo("env", "GOWORK"); err != nil || strings.TrimSpace(string(workspace)) != "off" {
		t.Errorf("go uses the workspace %q: %v", workspace, err)
	}
}
