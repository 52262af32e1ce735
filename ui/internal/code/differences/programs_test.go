//go:build unix

package differences

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/program"
)

const root = "../../../../"

func read(file string) string { return string(must(os.ReadFile(file))) }

// smallNodeFolder returns a module with the unchanged small node.
func smallNodeFolder(t *testing.T) string {
	dir := t.TempDir()
	if err := os.CopyFS(dir, program.SmallNodeFiles()); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"/go.mod", "/go.sum"} {
		write(t, dir+name, read(root+"cmd/raftviz/smallnode"+name+".txt"))
	}
	return dir
}

// raftexampleFolder returns a module with upstream's source. A further file gives it the lab's thresholds for snapshots.
func raftexampleFolder(t *testing.T) string {
	const pinning = root + "internal/live/upstream"
	dir := t.TempDir()
	source := must(exec.Command("go", "list", "-C", pinning, "-f", "{{.Dir}}", "go.etcd.io/etcd/v3/contrib/raftexample").Output())
	for _, file := range append(must(filepath.Glob(strings.TrimSpace(string(source))+"/*.go")), pinning+"/go.mod", pinning+"/go.sum") {
		write(t, filepath.Join(dir, filepath.Base(file)), read(file))
	}
	write(t, dir+"/thresholds.go", "package main\n\nfunc init() { defaultSnapshotCount, snapshotCatchUpEntriesN = 20, 5 }\n")
	must(exec.Command("go", "mod", "edit", "-C", dir, "-droprequire", "raftviz/cluster/recorder/raft").Output())
	return dir
}
