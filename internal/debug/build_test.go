//go:build unix

package debug_test

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/internal/debug"
)

// refused checks that a program is refused in one line, when it is built or when it starts.
func refused(t *testing.T, dir, want string, arguments ...string) {
	t.Helper()
	p, err := debug.BuildWith(t.Context(), dir, debug.Options{Arguments: arguments, Patience: patience})
	if err == nil {
		_, err = start(t, p).Do("cluster")
	}
	if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
		t.Errorf("the error is %v, want one line with %q", err, want)
	}
}

func TestAMissingGoAndAWrongPlaceholderAreNamed(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	refused(t, ".", "the command go is not in PATH")
	refused(t, "debug.go", "debug.go is not a folder")
	refused(t, ".", "the placeholder {ID} is unknown; allowed are {id}, {join}", "--node={ID}")
}

func TestOtherProgramsGetOneLine(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	const raft, transport = `package main; import "go.etcd.io/etcd/raft/v3"; `, `import _ "go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp"; `
	cases := map[string]string{
		"does not import etcd's raft":           "package main; func main() {}",
		"has the package store":                 "package store",
		"a RawNode, which raftviz cannot step":  raft + "func main() { raft.NewRawNode(nil) }",
		"a transport other than rafthttp":       raft + "func main() { raft.RestartNode(nil) }",
		"a log other than etcd's wal":           raft + transport + "func main() { raft.RestartNode(nil) }",
		"has no Ready loop":                     edited(t, "<-node.Ready()", "<-make(chan raft.Ready)"),
		"never calls Tick":                      edited(t, "node.Tick()", "time.Tick(1)"),
		"one is allowed":                        edited(t) + "func more() { select { case _ = <-node.Ready(): } }",
		":4: undefined: nod":                    edited(t, advance, "nod.Advance()"),
		"missing ','":                           edited(t, advance, "node.Advance(1"),
		"a Storage other than":                  edited(t, " storage,\n", " struct{ raft.Storage }{storage},\n"),
		"a second raft.Node":                    edited(t, "	loadStore(snapshot)", "	raft.RestartNode(config)"),
		"n1 does not start: panic: too early (": edited(t, "	flag.Parse()", `	panic("too early")`),
	}
	for _, want := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 4) {
		source := cases[want]
		refused(t, module(t, source), want)
	}
	refused(t, module(t, edited(t, "	flag.Parse()", `	log.Fatal(os.Chdir("state"))`)), "no such file or directory; it runs in a temporary folder, and --files DIR")
	dir := module(t, edited(t))
	refused(t, dir, "flag provided but not defined: -fast; give the program's flags after --", "--fast")
	refused(t, module(t, edited(t, " *id,\n", " 1,\n")), "n2 does not start: it has started raft with the ID 1")
}

func TestAVendoredProgramRunsUnlessItsLibraryDoesNotFit(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := module(t, edited(t, `"id"`, `"node"`, `"cluster"`, `"peers"`))
	runGo(t, dir, "mod", "vendor")
	refused(t, dir, "also need {id}", "-peers", "{peers}")
	start(t, build(t, dir, "-node={id}", "-peers", "{peers}", "-port", "{port}")).do(elected + "expect leader == 1")

	replace := func(pattern, old, new string) {
		for _, path := range must(filepath.Glob(dir + pattern)) {
			write(t, path, strings.ReplaceAll(read(path), old, new))
		}
	}
	replace("/vendor/go.etcd.io/etcd/raft/v3/*.go", "heartbeatElapsed", "sinceHeartbeat")
	refused(t, dir, "the hooks of raftviz do not fit raft v3.5.")
	replace("/vendor/go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp/*.go", "startPeer", "newPeer")
	refused(t, dir, "package rafthttp has no startPeer")
	replace("/go.mod", "raft/v3 v3.5.", "raft/v3 v3.9.")
	replace("/vendor/modules.txt", "raft/v3 v3.5.", "raft/v3 v3.9.")
	refused(t, dir, "supported are the versions 3.5, 3.6 and 3.7")
}

func TestARaftThatDoesNotFitIsRefusedBeforeTheProgramIsCompiled(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	const raft = "go.etcd.io/etcd/raft/v3"
	dir := module(t, edited(t, advance, "nod.Advance()"))
	if err := os.CopyFS(dir+"/fork", os.DirFS(runGo(t, dir, "list", "-f", "{{.Dir}}", raft))); err != nil {
		t.Fatal(err)
	}
	runGo(t, dir, "mod", "edit", "-replace", raft+"=./fork")
	write(t, dir+"/fork/raft.go", strings.ReplaceAll(read(dir+"/fork/raft.go"), "heartbeatElapsed", "sinceHeartbeat"))
	refused(t, dir, "run: go mod edit -dropreplace "+raft)
	write(t, dir+"/fork/raft.go", read(dir+"/fork/raft.go")+"var _ int = own")
	refused(t, dir, "the program does not compile")
}

func TestABuildAndARunChangeNoFileOfTheUser(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := module(t, edited(t))
	content := func() (all string) {
		for _, path := range must(filepath.Glob(dir + "/*")) {
			all += path + read(path)
		}
		return all
	}
	before := content()
	start(t, build(t, dir)).do(elected)
	if content() != before {
		t.Error("the folder has changed")
	}
}

// Scripts, sessions, lessons, links, hand-ins, requests and guests reach only packages that cannot build a program.
func TestOnlyTheCommandLineCanBuildAProgram(t *testing.T) {
	for line := range strings.Lines(runGo(t, ".", "list", "-f", `{{.ImportPath}} {{join .Imports " "}}`, "raftviz/...")) {
		importer, imports, _ := strings.Cut(line, " ")
		isAllowed := importer == "raftviz/cmd/raftviz" || strings.HasPrefix(importer, "raftviz/internal/debug")
		if strings.Contains(imports, "raftviz/internal/debug") && !isAllowed {
			t.Errorf("%s imports package debug", importer)
		}
	}
	for _, path := range labtest.Glob(t, "../../cmd/raftviz/*.go") {
		if strings.Contains(read(path), `"raftviz/internal/debug"`) && !strings.HasSuffix(path, "_test.go") && filepath.Base(path) != "debug.go" {
			t.Errorf("%s imports package debug", path)
		}
	}
}
