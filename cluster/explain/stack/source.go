package stack

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/cluster/view"
)

// module is a linked version of raft. link is the format of the address of a line, with the version, the file and the line.
type module struct{ path, version, link string }

// modules has the versions of go.mod, which a test compares. Not every build knows them.
var modules = [...]module{
	view.Raft35: {"go.etcd.io/etcd/raft/v3", "v3.5.37", "https://github.com/etcd-io/etcd/blob/%s/raft/%s#L%d"},
	view.Raft37: {"go.etcd.io/raft/v3", "v3.7.0", "https://github.com/etcd-io/raft/blob/%s/%s#L%d"},
}

// Place is a line of raft's source.
type Place struct {
	// File is the path within the module. Line counts from 1.
	File string
	Line int
	// Source has all lines of the file, nil if it cannot be read.
	Source []string
	module *module
}

// Short returns "raft.go:441".
func (p *Place) Short() string { return fmt.Sprintf("%s:%d", path.Base(p.File), p.Line) }

// Link returns the address of the line at this version.
func (p *Place) Link() string { return fmt.Sprintf(p.module.link, p.module.version, p.File, p.Line) }

// sources reads each file of raft once.
type sources struct {
	files userfile.Access
	read  map[string][]string
}

var goFile = userfile.Kind{Noun: say.Word("a source file"), MaxBytes: 1 << 20}

func (s sources) place(version view.RaftVersion, f runtime.Frame) Place {
	m := &modules[version]
	folder, _, _ := strings.Cut(strings.TrimPrefix(f.Function, m.path), ".") // "" or "/tracker"
	p := Place{File: path.Join(".", folder, path.Base(f.File)), Line: f.Line, module: m}
	lines, known := s.read[f.File]
	if !known {
		lines = s.lines(f.File, filepath.Join(s.moduleCache(), m.path+"@"+m.version, p.File))
		s.read[f.File] = lines
	}
	if p.Line <= len(lines) {
		p.Source = lines
	}
	return p
}

// lines returns the lines of the first file that can be read. It skips relative paths, which a build with -trimpath has.
func (s sources) lines(paths ...string) []string {
	for _, file := range paths {
		if !filepath.IsAbs(file) {
			continue
		}
		if text, err := s.files.Read(file, goFile); err == nil {
			return strings.Split(text, "\n")
		}
	}
	return nil
}

// moduleCache returns the folder in which the go command keeps modules.
func (s sources) moduleCache() string {
	if dir := s.goEnv("GOMODCACHE"); dir != "" {
		return dir
	}
	home, _ := os.UserHomeDir()
	roots := append(filepath.SplitList(s.goEnv("GOPATH")), filepath.Join(home, "go"))
	return filepath.Join(roots[0], "pkg", "mod")
}

// goEnv returns a variable of the go command. The environment comes first, then the file that "go env -w" writes.
func (s sources) goEnv(name string) string {
	configDir, _ := os.UserConfigDir()
	written := ""
	for _, line := range s.lines(cmp.Or(os.Getenv("GOENV"), filepath.Join(configDir, "go", "env"))) {
		if value, ok := strings.CutPrefix(line, name+"="); ok {
			written = value
		}
	}
	return cmp.Or(os.Getenv(name), written)
}
