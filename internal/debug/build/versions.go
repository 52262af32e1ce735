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

// errMisfit returns the error for hooks that do not compile. If raft or etcd is no release, it names the commands that get one.
func (l *libraries) errMisfit(cause error) error {
	misfit := say.Errorf("the hooks of raftviz do not fit raft %s and etcd %s: %s",
		l.raft.Module.version(), l.wal.Module.version(), placeInHook.ReplaceAllString(cause.Error(), ""))
	if !l.raft.Module.needsRelease() && !l.wal.Module.needsRelease() {
		return misfit
	}
	var drops, releases []string
	for _, m := range l.modules {
		release := m.Path + "@" + l.releaseFor(m)
		isPinned := m.Replace != nil && !m.Main // it would keep its code, which fits only the present versions of the others
		goesWithRaft := m.Path == l.raft.Module.Path || isOfEtcd(m)
		if !goesWithRaft || !isPinned && !m.needsRelease() || slices.Contains(releases, release) {
			continue
		}
		if releases = append(releases, release); isPinned {
			drops = append(drops, "-dropreplace "+m.Path)
		}
	}
	commands := "go get " + strings.Join(releases, " ") + " ." // the program's packages can need further checksums
	if drops != nil {
		commands = "go mod edit " + strings.Join(drops, " ") + " && " + commands
	}
	if l.isVendored() {
		commands += " && go mod vendor"
	}
	return say.Errorf("%w; the oldest release that fits is v%s.0; to get one, change to your program's folder and run: %s", misfit, l.line(), commands)
}

// needsRelease reports whether a module has no release's code, and "go get" can change that. It cannot in a workspace.
func (m *goModule) needsRelease() bool { return m.releaseLine() == "" && !m.Main }

// isOfEtcd reports whether a module is in etcd's repository.
func isOfEtcd(m *goModule) bool { return strings.HasPrefix(m.Path, "go.etcd.io/etcd/") }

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
