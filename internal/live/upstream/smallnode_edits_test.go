package upstream

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

// These tests change the small node's files, and run the result.

// edit replaces a text in a file. An empty old text stands for the whole file.
type edit struct{ file, old, new string }

// buildEdited gives all nodes a program with edits.
func (s *scenario) buildEdited(edits ...edit) {
	s.Helper()
	dir := s.TempDir()
	s.must(os.CopyFS(dir, os.DirFS("../../../cluster/program/smallnode")))
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile("../../../cmd/raftviz/smallnode/" + name + ".txt")
		s.must(err)
		s.must(os.WriteFile(filepath.Join(dir, name), text, 0o600))
	}
	for _, e := range edits {
		s.apply(filepath.Join(dir, e.file), e)
	}
	s.must(goTool(dir, "build", "-o", "edited", "."))
	for _, n := range s.Nodes {
		n.program = filepath.Join(dir, "edited")
	}
}

func (s *scenario) apply(path string, e edit) {
	s.Helper()
	if e.old == "" {
		s.must(os.WriteFile(path, []byte(e.new), 0o600))
		return
	}
	text, err := os.ReadFile(path)
	s.must(err)
	if strings.Count(string(text), e.old) != 1 {
		s.Fatalf("%s does not have %q once", e.file, e.old)
	}
	s.must(os.WriteFile(path, []byte(strings.Replace(string(text), e.old, e.new, 1)), 0o600))
}

// takeNewCommand does what a reader does: it adds a command in store.go and http.go.
func takeNewCommand(s *scenario) {
	s.buildEdited(
		edit{"store.go", "= iota\n", "= iota\nopDelete\n"},
		edit{"store.go", "\tcase opPut:", "case opDelete:\nold := s.values[c.Key]\ndelete(s.values, c.Key)\nreturn result{body: old}\ncase opPut:"},
		edit{"http.go", "\tdefault:\n\t\thttp.Error(w, usage", `case r.Method == http.MethodDelete:
			serveCommand(ctx, w, command{Op: opDelete, Key: key}, waits)
		default:
			http.Error(w, usage`},
	)
	leader, absent := s.Nodes[0], s.Nodes[2]
	s.must(s.Start())
	s.lead(leader)
	s.answers(absent, "PUT", "/doomed?wait=commit", "value", 204)
	s.kill(absent)
	s.endsWith(leader.begin("DELETE", "/doomed?wait=commit", ""), "200 value")
	s.answers(leader, "GET", "/doomed", "", 404)

	s.Log("the key stays deleted after a received snapshot, and after a restart from it")
	early := s.fill(leader, 5*smallSnapshot)
	s.must(s.Start(absent))
	s.hasBySnapshot(absent, early)
	s.answers(absent, "GET", "/doomed", "", 404)
	s.restart(absent, syscall.SIGKILL)
	s.must(absent.Has(0, s.filled, loadTimeout))
	s.answers(absent, "GET", "/doomed", "", 404)
}

// watchedFolder is a file for the small node. It notes the names in a folder at each fsync.
const watchedFolder = `package main

import "os"

type watchedFolder struct{ *os.File }

func openWatched(name string) (watchedFolder, error) {
	f, err := os.Open(name)
	return watchedFolder{f}, err
}

func (f watchedFolder) Sync() error {
	names, err := f.Readdirnames(0)
	for _, name := range names {
		must(os.WriteFile(name+".synced", nil, 0o600))
	}
	return err
}
`

// keepSnapshotInPowerLoss removes the snapshot files whose names were not synced. A kill alone would keep them.
func keepSnapshotInPowerLoss(s *scenario) {
	s.buildEdited(edit{file: "watched.go", new: watchedFolder}, edit{"disk.go", "fileutil.OpenDir(", "openWatched("})
	p := newPlayedLeader(s)
	p.ask(raftpb.Message{Type: raftpb.MsgHeartbeat, Term: 2})
	p.ask(snapshotAt(2, 10, 1))
	p.kill(p.node)
	folder := filepath.Join(p.node.Dir, "node-2")
	for _, name := range p.node.SnapshotFiles() {
		if _, err := os.Stat(filepath.Join(folder, name+".synced")); err != nil {
			s.must(os.Remove(filepath.Join(folder, "snap", name)))
		}
	}
	p.start()
	if !p.node.HasValue("/key", "from the snapshot", time.Minute) {
		s.Fatal("the node has lost the snapshot that it has acknowledged")
	}
}
