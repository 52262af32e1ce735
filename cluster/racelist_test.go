package cluster_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
)

// withoutRaceTests has the packages that start goroutines, and are not in the race list. Each has its reason.
var withoutRaceTests = map[string]string{
	"internal/open/tools/incidents":   "a tool that needs real etcd",
	"internal/open/tools/repairs":     "a tool that needs real etcd",
	"internal/open/tools/etcdtest":    "a helper of tests",
	"internal/live/upstream":          "a helper of tests, which downloads raftexample",
	"internal/live/upstream/bench":    "a benchmark, which downloads raftexample",
	"cluster/recorder/raft37/example": "an example without tests",
	"ui/screen/screentest":            "a helper of tests",
}

// startOfGoroutine matches a go statement, and a call of a method such as WaitGroup.Go.
var startOfGoroutine = regexp.MustCompile(`(?m)^\t+(go [\w.]+\(|[\w.]+\.Go\()`)

// listConcurrentPackages returns the folders whose code starts goroutines. Tests do not count.
func listConcurrentPackages(t *testing.T, root fs.FS) map[string]bool {
	found := map[string]bool{}
	err := fs.WalkDir(root, ".", func(file string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := entry.Name()
		isHidden := file != "." && strings.HasPrefix(name, ".")
		if entry.IsDir() && (isHidden || name == "testdata" || name == "node_modules") {
			return fs.SkipDir
		}
		if !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return nil
		}
		source, err := fs.ReadFile(root, file)
		if startOfGoroutine.Match(source) {
			found[path.Dir(file)] = true
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

func TestEachPackageWithGoroutinesIsInTheRaceList(t *testing.T) {
	t.Parallel()
	list, err := os.ReadFile("../.ci/race-tests.txt")
	if err != nil {
		t.Fatal(err)
	}
	isListed := func(dir string) bool { return strings.Contains(string(list), "\n"+dir+" ") }
	concurrent := listConcurrentPackages(t, os.DirFS(".."))
	for dir := range concurrent {
		if !isListed(dir) && withoutRaceTests[dir] == "" {
			t.Errorf("%s starts goroutines; add it to .ci/race-tests.txt", dir)
		}
	}
	for dir := range withoutRaceTests {
		if isListed(dir) || !concurrent[dir] {
			t.Errorf("%s needs no exception; remove it from withoutRaceTests", dir)
		}
	}
}
