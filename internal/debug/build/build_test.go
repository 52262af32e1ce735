//go:build unix

package build

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftviz/cluster/view"
)

func TestTheComplaintsOfGoBecomeOneLine(t *testing.T) {
	for complaints, want := range map[string]string{
		"# node\n./main.go:4:2: undefined: x\n":                     "my/node/main.go:4:2: undefined: x",
		"go: downloading a v1\n../lib/a.go:1:1: bad\nb.go:2: bad\n": "my/lib/a.go:1:1: bad (+1)",
		"/abs/a.go:1:1: bad\n":                                      "/abs/a.go:1:1: bad",
		"go: updates to go.mod needed:\n\tgo mod tidy\n":            "go: updates to go.mod needed: go mod tidy",
	} {
		if got := (&builder{dir: "my/node"}).firstComplaint(complaints); got != want {
			t.Errorf("%q becomes %q, want %q", complaints, got, want)
		}
	}
}

// marked marks a program whose function main has this body. It returns the file as the overlay has it.
func marked(t *testing.T, body string) (string, error) {
	main := packageWith(t, moduleAt("node", ""), "func main() {\n"+body+"\n}")
	library := &goPackage{ImportPath: raftPath}
	b := &builder{dir: "node", overlay: overlay{}}
	err := b.markProgram([]*goPackage{main}, &libraries{raft: library, wal: library, transport: library}, new(Result))
	return b.overlay[main.Dir+"/a.go"], err
}

func TestEachStatementOfTheLoopGetsAMarkInItsLine(t *testing.T) {
	for loop, want := range map[string]string{
		"case rd := <-n.Ready():\nsave(rd)\nif ok {\nsend()\n}": "case rd := <-n.Ready():\n@Mark(3); save(rd)\n@Mark(4); if ok {\nsend()\n}",
		"case rd, ok = (<-s.node.Ready()): a(); b()":            "case rd, ok = (<-s.node.Ready()): @Mark(2); a(); @Mark(2); b()",
		"case _ = <-n.Ready():":                                 "case _ = <-n.Ready():@Mark(2); ",
	} {
		want = strings.ReplaceAll("case <-@Waits(): select {}; "+want, "@", agentName+".")
		if got, err := marked(t, "n.Tick(); select { "+loop+"\n}"); err != nil || !strings.Contains(got, want) {
			t.Errorf("got %q, %v; want %q", got, err, want)
		}
	}
}

func TestAProgramOfAnotherShapeIsRefused(t *testing.T) {
	const loop = "select { case rd := <-n.Ready(): }\n"
	for body, want := range map[string]string{
		"n.Tick(); select { case <-n.Ready(): }":      "has no Ready loop",
		"n.Tick(); select { case rd := <-n.Done(): }": "has no Ready loop",
		"n.Tick(); " + loop + loop:                    "at node/a.go:2 and another at node/a.go:3",
		loop:                                          "never calls Tick",
		"raft.NewRawNode(c); n.Tick(); " + loop:       "a RawNode",
		"n.Tick(":                                     "does not compile: node/a.go:3",
	} {
		if _, err := marked(t, body); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: the error is %v, want %q", body, err, want)
		}
	}
}

func TestAHookRenamesOnlyTheFunctionsThatItReplaces(t *testing.T) {
	p := packageWith(t, goModule{}, "func Save() {}; func (w *WAL) Save() {}; func (w *WAL) Sync() {}")
	for replaced, want := range map[string]string{
		"Save":       "func raftvizSave() {}; func (w *WAL) Save() {}; func (w *WAL) Sync() {}",
		"*WAL.Save":  "func Save() {}; func (w *WAL) raftvizSave() {}; func (w *WAL) Sync() {}",
		"*WAL.Close": "package raft has no *WAL.Close",
	} {
		b := &builder{overlay: overlay{}}
		err := b.overlay.renameOriginals(hook{goPackage: p, replaced: []string{replaced}})
		if got := fmt.Sprint(b.overlay[p.Dir+"/a.go"], err); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", replaced, got, want)
		}
	}
}

func TestAHookGetsThePathsAndTypesOfTheProgram(t *testing.T) {
	const source = `import "go.etcd.io/raft/v3/raftpb"; var m ptr[pb.Message]`
	for _, tt := range []struct {
		path    string
		version view.RaftVersion
		want    string
	}{
		{raftPath35, view.Raft35, `import "go.etcd.io/etcd/raft/v3/raftpb"; var m pb.Message`},
		{raftPath, view.Raft36, `import "go.etcd.io/raft/v3/raftpb"; var m pb.Message`},
		{raftPath, view.Raft37, `import "go.etcd.io/raft/v3/raftpb"; var m *pb.Message`},
	} {
		library := &goPackage{ImportPath: tt.path}
		if got := (&libraries{raft: library, wal: library, transport: library, version: tt.version}).adapted(source); got != tt.want {
			t.Errorf("%v: got %q, want %q", tt.version, got, tt.want)
		}
	}
}

func TestTheOverlayKeepsFilesWithOneNameApart(t *testing.T) {
	files := overlay{"/a/main.go": "a", "/b/main.go": "b"}
	path, err := files.write(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	var index struct{ Replace map[string]string }
	encoded, _ := os.ReadFile(path)
	if err := json.Unmarshal(encoded, &index); err != nil {
		t.Fatal(err)
	}
	for name, want := range files {
		if got, err := os.ReadFile(index.Replace[name]); string(got) != want {
			t.Errorf("%s has %q, %v; want %q", name, got, err, want)
		}
	}
}

func TestNoCompilerOutlivesACancelledBuild(t *testing.T) {
	dir := t.TempDir()
	pipe := filepath.Join(dir, "pipe")
	script := "#!/bin/sh\n(echo; exec sleep 120) >pipe 2>&1 &\nwait\n" // its child stands for a compiler
	if err := cmp.Or(syscall.Mkfifo(pipe, 0o600), os.WriteFile(filepath.Join(dir, "go"), []byte(script), 0o700)); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		_, err := (&builder{ctx: ctx, dir: dir, work: dir}).runGo("build")
		ended <- err
	}()
	child, err := os.Open(pipe) // it waits for the child
	if err != nil {
		t.Fatal(err)
	}
	defer child.Close()
	cancel()
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("the build ends with %v", err)
	}
	_ = child.SetDeadline(time.Now().Add(30 * time.Second))
	if _, err := io.ReadAll(child); err != nil {
		t.Errorf("the child still has its pipe: %v", err)
	}
}

func TestTheRootOfAModuleNamesItsMainPackage(t *testing.T) {
	root := t.TempDir()
	main := filepath.Join(root, "cmd", "node")
	if err := os.MkdirAll(main, 0o700); err != nil {
		t.Fatal(err)
	}
	writeFile(t, filepath.Join(root, "go.mod"), "module node\n")
	writeFile(t, filepath.Join(main, "main.go"), "package main\nfunc main() {}\n")
	check := func(want string) {
		t.Helper()
		if _, err := Program(t.Context(), root, t.TempDir(), true); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
	check("give the folder of the main package: " + main)
	writeFile(t, filepath.Join(root, "a.go"), "package node\n")
	check("give the folder of the main package: " + main)
	writeFile(t, filepath.Join(root, "a.go"), "package main\nimport \"node/missing\"\n")
	check("does not compile")
}
