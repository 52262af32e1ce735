package cluster_test

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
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
	var meant, old string
	parts := map[string]string{} // by group
	for _, p := range packages {
		switch line := renderMapLine(top, p); {
		case slices.Contains(forOtherPrograms[top], p.dir):
			meant += line
		case strings.Contains(p.comment, "\nDeprecated:"):
			old += line
		default:
			parts[p.group()] += line
		}
	}
	var b strings.Builder
	fmt.Fprintf(&b, "<!-- Generated from the packages' comments: %s -->\n\n# The packages of %s\n\n", renewMaps, top)
	b.WriteString("[How raftviz is built](../docs/architecture.md) says which to read first.\n")
	fmt.Fprintf(&b, "\n## For other programs\n\n%s", meant)
	fmt.Fprintf(&b, "\n## Parts of raftviz\n\n%s", parts[""])
	for _, group := range slices.Sorted(maps.Keys(groups[top])) {
		fmt.Fprintf(&b, "\n### internal/%s\n\n%s", group, parts[group])
	}
	fmt.Fprintf(&b, "\n## Old import paths\n\n%s", old)
	return b.String()
}

var synopsisSubject = regexp.MustCompile(`^(Package|Command|This) \w+ `)

// renderMapLine returns the first sentence of a package's comment, with a link in place of its subject.
func renderMapLine(top string, p *sourcePackage) string {
	name := strings.TrimPrefix(p.dir, "internal/")
	if name == "." {
		name = top
	}
	return fmt.Sprintf("- [`%s`](%s) %s\n", name, p.dir, synopsisSubject.ReplaceAllString(p.synopsis(), ""))
}
