package main

import (
	_ "embed"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/kballard/go-shellquote"

	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/program"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// These are the module files of the small node. `make program-module` writes them.
var (
	//go:embed smallnode/go.mod.txt
	smallNodeMod string
	//go:embed smallnode/go.sum.txt
	smallNodeSum string
)

// smallNodeUsage says how to run the program in a folder. The ports are the defaults of raftviz live.
const smallNodeUsage = `%[1]s has a whole node on etcd's raft; begin to read at readyLoop in raft.go.
To step it, one statement of its loop at a time:

  raftviz debug %[1]s

After you have changed it, search it for bugs:

  raftviz explore %[1]s -- --snapshot 100

To make it the third member of a cluster, start two nodes, each in its own terminal:

  raftviz live --id 1
  raftviz live --id 2

Start the program in a third terminal:

  cd %[1]s
  go run . --id 3 --port 32380 --cluster http://127.0.0.1:12379,http://127.0.0.1:22379,http://127.0.0.1:32379

Then put a value through the program, and read it from node 1:

  curl -XPUT -d hello http://127.0.0.1:32380/greeting
  curl http://127.0.0.1:12380/greeting
`

// newProgram runs raftviz loop new --program.
func newProgram(dir string, raft view.Versions) error {
	if len(raft) > 1 || raft.Of(1) != view.Raft35 {
		return say.Errorf("new: the program uses raft 3.5; leave out --raft")
	}
	if err := checkProgramFolder(dir); err != nil {
		return err
	}
	if err := writeProgram(dir); err != nil {
		return err
	}
	if strings.HasPrefix(dir, "-") {
		dir = "./" + dir // cd would take it for a flag
	}
	fmt.Printf(smallNodeUsage, shellquote.Join(filepath.ToSlash(dir)))
	return nil
}

// checkProgramFolder returns an error if dir cannot become the program's module. It need not exist.
func checkProgramFolder(dir string) error {
	if command.IsLoopFile(dir) {
		return say.Errorf("new: --program needs a folder, but %s ends in .go; leave out --program for an empty loop", dir)
	}
	if info, err := os.Stat(dir); err == nil && !info.IsDir() {
		return say.Errorf("new: %s is a file; give the name of a new folder", dir)
	}
	entries, _ := os.ReadDir(dir) // writeProgram reports a folder that it cannot use
	for _, e := range entries {
		// Any Go file would become a part of the program.
		if name := e.Name(); name == "go.mod" || name == "go.sum" || filepath.Ext(name) == ".go" {
			return say.Errorf("new: %s has %s already; give the name of a new folder", dir, name)
		}
	}
	return nil
}

type programFile struct{ name, text string }

// programFiles returns the Go files of the small node, and then its module files.
func programFiles() (files []programFile) {
	sources := program.SmallNodeFiles() // they are embedded, so they can be read
	names, _ := fs.Glob(sources, "*.go")
	for _, name := range names {
		text, _ := fs.ReadFile(sources, name)
		files = append(files, programFile{name, string(text)})
	}
	return append(files, programFile{"go.mod", smallNodeMod}, programFile{"go.sum", smallNodeSum})
}

// writeProgram writes all files of the program, or none.
func writeProgram(dir string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return say.Errorf("new: %w", err)
	}
	files := programFiles()
	for i, f := range files {
		if err := disk.CreateOutput(filepath.Join(dir, f.name), []byte(f.text)); err != nil {
			for _, written := range files[:i] {
				_ = os.Remove(filepath.Join(dir, written.name))
			}
			return err
		}
	}
	return nil
}
