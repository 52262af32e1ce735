package build

import (
	"bytes"
	"cmp"
	"encoding/json"
	"os"
	"os/exec"
	"slices"
	"strings"

	"raftviz/cluster/internal/debuggee"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// goPackage and goModule have fields of "go list".
type goPackage struct {
	ImportPath, Name, Dir string
	GoFiles               []string
	Module                *goModule
}

type goModule struct {
	Path, Version, Dir string
	Main               bool
	Replace            *goModule
}

// listPackages returns all packages of the program. The last one is its main package.
func (b *builder) listPackages() (all []*goPackage, err error) {
	if info, err := os.Stat(b.dir); err != nil || !info.IsDir() {
		return nil, say.Errorf("%s is not a folder; give the folder with the source of the program's main package", b.dir)
	}
	if _, err := exec.LookPath("go"); err != nil {
		return nil, say.Errorf("the command go is not in PATH; install Go, because raftviz builds the program with it")
	}
	output, err := b.runGo("list", "-deps", "-json=ImportPath,Name,Dir,GoFiles,Module", ".")
	if err != nil {
		return nil, errCompile(err)
	}
	for in := json.NewDecoder(bytes.NewReader(output)); in.More(); {
		all = append(all, new(goPackage))
		if err := in.Decode(all[len(all)-1]); err != nil {
			return nil, err
		}
	}
	if main := all[len(all)-1]; main.Name != "main" || main.Module == nil {
		return nil, say.Errorf("%s has the package %s; give the folder of the main package of a module", b.dir, main.Name)
	}
	return all, nil
}

// libraries are the packages that get hooks. wal and transport are nil if the program lacks them.
type libraries struct {
	raft, wal, transport *goPackage
	version              view.RaftVersion
}

// These are the import paths from etcd 3.6 on, with which the hooks are written.
const (
	raftPath      = "go.etcd.io/raft/v3"
	walPath       = "go.etcd.io/etcd/server/v3/storage/wal"
	transportPath = "go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp"
)

func librariesOf(all []*goPackage) (*libraries, error) {
	find := func(paths ...string) *goPackage {
		if i := slices.IndexFunc(all, func(p *goPackage) bool { return slices.Contains(paths, p.ImportPath) }); i >= 0 {
			return all[i]
		}
		return nil
	}
	l := &libraries{
		raft:      find(raftPath, "go.etcd.io/etcd/raft/v3", "go.etcd.io/etcd/raft", "github.com/coreos/etcd/raft"),
		wal:       find(walPath, "go.etcd.io/etcd/server/v3/wal"),
		transport: find(transportPath),
	}
	if l.raft == nil {
		return nil, say.Errorf(`the program does not import etcd's raft; "raftviz loop new --program DIR" writes one that does`)
	}
	for _, p := range []*goPackage{l.transport, l.raft} {
		if p == nil {
			continue
		}
		var isKnown bool
		if l.version, isKnown = p.Module.line(); !isKnown {
			return nil, say.Errorf("the program uses %s %s; supported are the versions 3.5, 3.6 and 3.7", p.Module.Path, p.Module.version())
		}
	}
	return l, nil
}

// checkShape returns an error if the program lacks a library.
func (l *libraries) checkShape() error {
	switch {
	case l.transport == nil:
		return debuggee.Unsupported(say.Word("a transport other than rafthttp"))
	case l.wal == nil:
		return debuggee.Unsupported(say.Word("a log other than etcd's wal"))
	}
	return nil
}

func (l *libraries) errMisfit(cause error) error {
	return say.Errorf("the hooks of raftviz do not fit raft %s and etcd %s: %w", l.raft.Module.version(), l.wal.Module.version(), cause)
}

// version is "" for a module of a workspace.
func (m *goModule) version() string { return cmp.Or(cmp.Or(m.Replace, m).Version, m.Version) }

// line returns the first two numbers of a module's version. Only the compiler can judge a module without a version. If
// that is raft, it is the one in etcd's own repository, which had it up to 3.5.
func (m *goModule) line() (_ view.RaftVersion, isKnown bool) {
	for version := range raftHooks {
		if strings.HasPrefix(m.version(), "v"+version.String()+".") {
			return version, true
		}
	}
	return view.Raft35, m.version() == ""
}
