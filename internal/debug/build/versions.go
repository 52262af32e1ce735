package build

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Only the number of a release says which code a module has. A pseudo-version, an alpha, a fork and a folder can have any
// code, so raft's declarations choose the hooks, and the compiler decides whether they fit.

// pathsBefore35 are the import paths that raft had before version 3.5.
var pathsBefore35 = []string{"go.etcd.io/etcd/v3/raft", "go.etcd.io/etcd/raft", "github.com/coreos/etcd/raft"}

// releaseNumber matches the version of a release. Its groups have the first two numbers, and the third.
var releaseNumber = regexp.MustCompile(`^v(\d+\.\d+)\.(\d+)$`)

// version is "" for a module of a workspace.
func (m *goModule) version() string { return cmp.Or(cmp.Or(m.Replace, m).Version, m.Version) }

// releaseLine returns "3.5" if a module has the code of a release 3.5.x, and "" if it has no release's code.
func (m *goModule) releaseLine() string {
	code := cmp.Or(m.Replace, m)
	if number := releaseNumber.FindStringSubmatch(code.Version); number != nil && code.Path == m.Path {
		return number[1]
	}
	return ""
}

// checkVersion refuses a library that is known to be too old or too new.
func checkVersion(p *goPackage) error {
	line := p.Module.releaseLine()
	isSupported := line == ""
	for version := range raftHooks {
		isSupported = isSupported || line == version.String()
	}
	if !isSupported || slices.Contains(pathsBefore35, p.ImportPath) {
		return say.Errorf("the program uses %s %s; supported are the versions 3.5, 3.6 and 3.7", p.Module.Path, p.Module.version())
	}
	return nil
}

// versionOfCode returns the version of raft whose declarations a package has.
func versionOfCode(raft *goPackage) (view.RaftVersion, error) {
	fields := map[string]string{}
	for _, name := range raft.GoFiles {
		f, err := parseFile(filepath.Join(raft.Dir, name), name)
		if err != nil {
			return 0, errCompile(err)
		}
		addFields(fields, f.File)
	}
	switch {
	case strings.HasPrefix(fields["Ready.Entries"], "[]*"):
		return view.Raft37, nil
	case fields["Config.AsyncStorageWrites"] != "":
		return view.Raft36, nil
	}
	return view.Raft35, nil
}

// addFields adds the types of the fields of a file's structs, by names such as "Ready.Entries".
func addFields(fields map[string]string, f *ast.File) {
	for n := range ast.Preorder(f) {
		declared, isType := n.(*ast.TypeSpec)
		if !isType {
			continue
		}
		if structure, isStruct := declared.Type.(*ast.StructType); isStruct {
			for _, field := range structure.Fields.List {
				for _, name := range field.Names {
					fields[declared.Name.Name+"."+name.Name] = types.ExprString(field.Type)
				}
			}
		}
	}
}

// placeInHook matches the place of an error in a temporary file of the overlay.
var placeInHook = regexp.MustCompile(`^.*raftviz_\w+\.go:\d+(:\d+)?: `)

// errMisfit returns the error for hooks that do not compile. It names a release for each library that is none.
func (l *libraries) errMisfit(cause error) error {
	misfit := say.Errorf("the hooks of raftviz do not fit raft %s and etcd %s: %s",
		l.raft.Module.version(), l.wal.Module.version(), placeInHook.ReplaceAllString(cause.Error(), ""))
	var commands, releases []string
	for _, m := range []*goModule{l.raft.Module, l.wal.Module} {
		if m.releaseLine() != "" || m.Main { // "go get" cannot change a module of the workspace
			continue
		}
		if m.Replace != nil {
			commands = append(commands, "go mod edit -dropreplace "+m.Path)
		}
		releases = append(releases, m.Path+"@"+l.releaseFor(m))
	}
	if releases == nil {
		return misfit
	}
	commands = append(commands, "go get "+strings.Join(releases, " "))
	if l.isVendored() {
		commands = append(commands, "go mod vendor")
	}
	return say.Errorf("%w; the oldest release that fits is v%s.0; to get one for your program, run: %s", misfit, l.line(), strings.Join(commands, " && "))
}

// line returns the first two numbers of the releases that have the program's import path of raft, and its types.
func (l *libraries) line() string {
	if l.raft.ImportPath == raftPath && l.version == view.Raft35 { // raft has this path from 3.6 on
		return view.Raft36.String()
	}
	return l.version.String()
}

// releaseFor returns the oldest release of a module that goes with the program's other modules. Those of etcd's repository
// compile only with each other's release, and "go get" would downgrade some of them for an older one.
func (l *libraries) releaseFor(m *goModule) string {
	isOfEtcd := func(m *goModule) bool { return strings.HasPrefix(m.Path, "go.etcd.io/etcd/") }
	patch := 0
	for _, other := range l.modules {
		number := releaseNumber.FindStringSubmatch(other.Version)
		isRelated := other.Path == m.Path || isOfEtcd(other) && isOfEtcd(m)
		if isRelated && number != nil && number[1] == l.line() {
			required, _ := strconv.Atoi(number[2]) // it has only digits
			patch = max(patch, required)
		}
	}
	return fmt.Sprintf("v%s.%d", l.line(), patch)
}
