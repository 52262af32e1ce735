package cluster_test

import (
	"bytes"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

var printsSize = flag.Bool("size", false, "print the lines of each feature")

// feature is a part of raftviz that a reader needs, or skips, as a whole.
type feature struct {
	name   string
	isCore bool
	// parts has packages, in the order of the maps. "DIR/..." is a package with all below it, except those that are listed
	// themselves. A pattern that ends with .go takes files out of a package that several features share.
	parts string
}

// features is the source of cluster/README.md, ui/README.md and `make size`. A folder in which features mix has no "/...",
// so that a new package there needs a decision.
var features = []feature{
	{"the node and the lab", true, `
		cluster/node/... cluster/view cluster cluster/program/smallnode kv cluster/disk cluster/network cluster/safety
		cluster/rule cluster/history cluster/internal/random cluster/say cluster/internal/lab/... cluster/internal/model
		cluster/internal/nodefacts cluster/internal/nodefacts cluster/internal/entryfate
		cluster/internal/givenlogs cluster/internal/etcd cluster/internal/protoconflict`},
	{"commands and sessions", true, `
		cluster/command/... cluster/session cluster/script cluster/condition cluster/transcript cluster/record cluster/explain/moment
		cluster/internal/input/... cluster/internal/explain cluster/explain/notation
		cluster/explain/exact cluster/explain/readylist cluster/explain/flood cmd/raftviz cmd/raftviz/internal/noquery`},
	{"keys and menus", true, `ui ui/screen/... ui/config ui/internal/filter ui/internal/glossary ui/lang`},
	{"drawing", true, `
		ui/frame ui/internal/scene ui/grid ui/paint ui/internal/pane/... ui/internal/views/noderow ui/internal/views/messages ui/internal/views/ready ui/internal/views/logs
		ui/internal/views/progress ui/internal/views/spacetime ui/internal/views/disk ui/internal/views/store ui/internal/views/events ui/internal/views/timeline ui/internal/inspect ui/internal/caption/story
		ui/internal/summary ui/internal/pane/majority ui/internal/code ui/internal/code/nodecode ui/internal/code/differences`},
	{"lessons", true, `
		walkthrough/... ui/lessons/lessonview ui/internal/teach ui/lessons ui/lessons/lessonstate
		ui/frame ui/internal/speakernotes internal/draft cmd/raftviz/walk.go`},

	{"`open`, repairs and recorders", false, `
		internal/open/evidence/... cluster/recorder/... cluster/repair cluster/walltime internal/open/reportview
		cluster/recording.go cluster/restore.go cluster/*copies.go cluster/repairs.go cluster/etcd.go
		ui/screen/recording.go cmd/raftviz/open.go cmd/raftviz/repair.go`},
	{"a user's program: `debug` and `loop`", false, `
		internal/debug/... cluster/debuggee/... cluster/program cluster/userloop/internal/... ui/internal/code/usercode
		ui/internal/code/loopedit internal/loopcheck cluster/processes*.go cluster/node/follow*.go
		cluster/node/code.go cluster/session/program.go cluster/session/rebuild.go ui/screen/program.go
		ui/internal/pane/linewalk ui/internal/views/walkpane ui/screen/walk*.go
		ui/screen/raftexample.go ui/screen/loopedit.go cmd/raftviz/debug.go cmd/raftviz/loop.go cmd/raftviz/smallnode.go`},
	{"`why` and `trace`", false, `
		cluster/explain/why cluster/explain/trace cluster/explain/whycause cluster/explain/whycause
		cluster/explain/readycause cluster/explain/forecast cluster/explain/stack
		cluster/session/forecast.go cluster/session/stack.go ui/screen/stack.go`},
	{"`explore`, `can` and what-if", false, `
		cluster/explore/... cluster/internal/proof cluster/explain/harmstory cluster/explain/seeds
		cluster/explain/seeds cluster/session/explore*.go cluster/session/can.go cluster/session/rerun.go
		cluster/session/seeds.go ui/screen/explored.go ui/screen/way.go ui/screen/what*.go
		cmd/raftviz/explore*.go`},
	{"grading", false, `
		cluster/grade/... internal/gradebook internal/gradebook/office cmd/raftviz/grade.go cmd/raftviz/exam.go
		cmd/raftviz/homework.go cmd/raftviz/due.go cmd/raftviz/marksheet.go cmd/raftviz/students.go cmd/raftviz/zip.go`},
	{"a class over SSH", false, `
		classroom/... internal/class internal/class/classfile internal/class/handin ui/screen/heapguard
		cluster/session/guest.go cluster/session/shelf*.go ui/screen/mirror.go ui/screen/shelved.go
		cmd/raftviz/serve*.go`},
	{"live clusters and REST", false, `
		internal/live internal/live/api internal/live/watch internal/live/stepstream internal/live.go cluster/wire.go cluster/batch.go cluster/backlog.go
		cluster/ask.go cluster/rest.go cluster/remotefeed.go cluster/matcher.go cluster/unobserved.go
		ui/screen/live.go ui/screen/client*.go ui/screen/curl.go cmd/raftviz/live.go`},
	{"the view of raftexample", false, `ui/internal/views/inside ui/internal/code/raftexample ui/internal/code/examplestate`},
	{"the page and pictures", false, `
		cmd/raftviz/internal/web/... ui/pictures ui/internal/link ui/screen/page_*.go
		ui/screen/places.go ui/internal/link.go ui/screen/share.go ui/screen/headless.go
		cmd/raftviz/picture.go`},
	{"judges and test kits", false, `
		ui/internal/truth/... ui/frametest ui/screen/screentest cluster/labtest cluster/internal/commandtests
		cluster/internal/casetest cluster/node/internal/raftbugs internal/live/upstream/...
		internal/open/tools/incidents/... internal/open/tools/accuracy internal/open/tools/etcdtest
		internal/open/tools/logforms cmd/raftviz/internal/exposed internal/tools/markdiff
		internal/tools/stepdiff`},
	{"what is kept for old releases", false, `
		cluster/explain/availability cluster/lang ui/chronicle ui/layout ui/theme */deprecated.go */*/deprecated.go
		cluster/node/source.go`},
}

func (f feature) patterns() []string { return strings.Fields(f.parts) }

func (f feature) title() string {
	if f.isCore {
		return "Core: " + f.name
	}
	return strings.ToUpper(f.name[:1]) + f.name[1:]
}

// featureOfPattern has the index in features.
var featureOfPattern = func() map[string]int {
	all := map[string]int{}
	for i, f := range features {
		for _, pattern := range f.patterns() {
			all[pattern] = i
		}
	}
	return all
}()

// patternOfPackage returns the closest pattern that covers a folder, "" for none.
func patternOfPackage(dir string) string {
	if _, ok := featureOfPattern[dir]; ok {
		return dir
	}
	for ; dir != "."; dir = path.Dir(dir) {
		if _, ok := featureOfPattern[dir+"/..."]; ok {
			return dir + "/..."
		}
	}
	return ""
}

// patternOfFile returns the first pattern for files that matches, or else that of the file's package.
func patternOfFile(name string, forFiles []string) string {
	for _, pattern := range forFiles {
		if matches, _ := path.Match(pattern, name); matches {
			return pattern
		}
	}
	return patternOfPackage(path.Dir(name))
}

// listGoFiles returns the Go files of the repository, without test data and the results of builds.
func listGoFiles(t *testing.T) (names []string) {
	do(t, fs.WalkDir(os.DirFS(".."), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		isNoSource := slices.Contains([]string{"testdata", "node_modules", "dist"}, d.Name()) || strings.HasPrefix(d.Name(), ".")
		if d.IsDir() && isNoSource {
			return fs.SkipDir
		}
		if path.Ext(name) == ".go" {
			names = append(names, name)
		}
		return nil
	}))
	return names
}

func TestMapsGiveEachFileAFeature(t *testing.T) {
	var patterns []string
	for _, f := range features {
		patterns = append(patterns, f.patterns()...)
	}
	forFiles := slices.DeleteFunc(slices.Clone(patterns), func(p string) bool { return path.Ext(p) != ".go" })
	files := map[string][]string{} // by pattern
	isUsed := map[string]bool{}
	for _, name := range listGoFiles(t) {
		ofPackage, pattern := patternOfPackage(path.Dir(name)), patternOfFile(name, forFiles)
		if ofPackage == "" {
			t.Fatalf("the package %s has no feature; add it to cluster/features_test.go, and run: %s", path.Dir(name), renewMaps)
		}
		isUsed[ofPackage], isUsed[pattern] = true, true
		files[pattern] = append(files[pattern], name)
	}
	for i, pattern := range patterns {
		if !isUsed[pattern] || slices.Index(patterns, pattern) < i {
			t.Errorf("%s has no files, or is listed twice", pattern)
		}
	}
	if *printsSize {
		printSize(t, files)
	}
}

// printSize prints the lines of each feature, with comments and blank lines. files has the files of each pattern.
func printSize(t *testing.T, files map[string][]string) {
	var core, all int
	for _, f := range features {
		lines := 0
		for _, pattern := range f.patterns() {
			lines += countSourceLines(t, files[pattern])
		}
		fmt.Printf("%7d  %s\n", lines, strings.ReplaceAll(f.title(), "`", ""))
		all += lines
		if f.isCore {
			core += lines
		}
	}
	fmt.Printf("%7d  lines of Go without _test.go files; the core has %d (%d %%)\n", all, core, 100*core/all)
}

func countSourceLines(t *testing.T, names []string) (lines int) {
	for _, name := range names {
		if !strings.HasSuffix(name, "_test.go") {
			text, err := os.ReadFile("../" + name)
			do(t, err)
			lines += bytes.Count(text, []byte("\n"))
		}
	}
	return lines
}

func TestMapsAndTheArchitectureHaveTheSameFeatures(t *testing.T) {
	page, err := os.ReadFile("../docs/architecture.md")
	do(t, err)
	for _, f := range features {
		if row := "\n| " + f.title() + " |"; !bytes.Contains(page, []byte(row)) {
			t.Errorf("docs/architecture.md has no row for the feature %q", f.title())
		}
	}
}
