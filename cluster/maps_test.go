package cluster_test

import (
	"flag"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

var updateMaps = flag.Bool("update", false, "write cluster/README.md and ui/README.md")

const renewMaps = "go test ./cluster -run TestMaps -update"

// forOtherPrograms has the packages of cluster and ui that are meant to be imported.
var forOtherPrograms = map[string][]string{
	"cluster": {".", "record", "recorder/etcd", "recorder/raft", "recorder/raft37", "session", "view"},
	"ui":      {"."},
}

func TestMapsAreCurrent(t *testing.T) {
	for top, meant := range forOtherPrograms {
		packages := readPackages(t, top)
		for _, p := range packages {
			if p.synopsis() == "" {
				t.Errorf("%s/%s has no package comment", top, p.dir)
			}
		}
		for _, dir := range meant {
			if !slices.ContainsFunc(packages, func(p *sourcePackage) bool { return p.dir == dir }) {
				t.Errorf("%s/%s is listed, but is no package", top, dir)
			}
		}
		file, want := "../"+top+"/README.md", renderMap(top, packages)
		if *updateMaps {
			if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if got, err := os.ReadFile(file); string(got) != want {
			t.Errorf("%s is not current (error: %v); run: %s", file, err, renewMaps)
		}
	}
}

func renderMap(top string, packages []*sourcePackage) string {
	var b strings.Builder
	fmt.Fprintf(&b, "<!-- Generated from the packages' comments and cluster/features_test.go: %s -->\n\n# The packages of %s\n\n", renewMaps, top)
	b.WriteString("The packages stand by feature, with the core first. [How raftviz is built](../docs/architecture.md) says which to read first.\n")
	var meant []string
	for _, dir := range forOtherPrograms[top] {
		meant = append(meant, renderLink(top, dir))
	}
	fmt.Fprintf(&b, "\nFor other programs: %s.\n", strings.Join(meant, ", "))
	for _, f := range features {
		var lines string
		for _, pattern := range f.patterns() {
			for _, p := range packages {
				if patternOfPackage(path.Join(top, p.dir)) == pattern {
					lines += fmt.Sprintf("- %s %s\n", renderLink(top, p.dir), synopsisSubject.ReplaceAllString(p.synopsis(), ""))
				}
			}
		}
		if lines != "" {
			fmt.Fprintf(&b, "\n## %s\n\n%s", f.title(), lines)
		}
	}
	return b.String()
}

// synopsisSubject matches the words of a package's comment that its link replaces.
var synopsisSubject = regexp.MustCompile(`^(Package|Command|This) \w+ `)

func renderLink(top, dir string) string {
	name := strings.TrimPrefix(dir, "internal/")
	if name == "." {
		name = top
	}
	return fmt.Sprintf("[`%s`](%s)", name, dir)
}

// listedFile matches a file in the table of a package's comment. It can have a star.
var listedFile = regexp.MustCompile(`[\w*]+\.go\b`)

func TestMapsInTheCommentsOfTheLargePackagesHaveEachFileOnce(t *testing.T) {
	for _, dir := range []string{".", "../ui/screen"} {
		comment, err := os.ReadFile(dir + "/doc.go")
		do(t, err)
		_, section, _ := strings.Cut(string(comment), "// # The files\n")
		section, _, _ = strings.Cut(section, "// # ")
		listed := map[string]int{"doc.go": 1}
		for _, pattern := range listedFile.FindAllString(section, -1) {
			for _, file := range labtest.Glob(t, dir+"/"+pattern) {
				listed[filepath.Base(file)]++
			}
		}
		for _, file := range labtest.Glob(t, dir+"/*.go") {
			if name := filepath.Base(file); listed[name] != 1 && !strings.HasSuffix(name, "_test.go") {
				t.Errorf("%s/doc.go lists %s %d times; it belongs to one subject below \"The files\"", dir, name, listed[name])
			}
		}
	}
}
