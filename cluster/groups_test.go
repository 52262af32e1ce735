package cluster_test

import (
	"go/doc"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// groups has each folder of cluster/internal and ui/internal, with the groups and packages beside it that it may import.
// A new package goes into one of them. The comment of a group says what belongs there.
var groups = map[string]map[string][]string{
	"cluster": {
		"debuggee": nil,
		"etcd":     nil,
		"explain":  {"model", "lab", "input"},
		"input":    {"etcd"},
		"lab":      nil,
		"model":    {"lab", "input"},
	},
	"ui": {
		"code":     nil,
		"pane":     {"screen/keyaction"},
		"pictures": {"screen", "teach", "pane"},
		"screen":   {"pane", "code", "teach/heapguard", "teach/lessonstate", "teach/speakernotes"},
		"teach":    {"screen", "pane"},
		"truth":    nil,
	},
}

// sourcePackage is a folder with Go files.
type sourcePackage struct {
	// dir is relative to cluster or ui.
	dir     string
	comment string
	// imports leaves out those of the tests.
	imports []string
}

func (p *sourcePackage) synopsis() string { return new(doc.Package).Synopsis(p.comment) }

// group returns the name of the package's group, "" if it is in none.
func (p *sourcePackage) group() string {
	if parts := strings.Split(p.dir, "/"); parts[0] == "internal" && len(parts) > 1 {
		return parts[1]
	}
	return ""
}

// readPackages returns the packages below a top-level folder, sorted. Unlike "go list", it includes nested modules.
func readPackages(t *testing.T, top string) []*sourcePackage {
	t.Helper()
	byDir := map[string]*sourcePackage{}
	err := fs.WalkDir(os.DirFS("../"+top), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && (d.Name() == "testdata" || strings.HasPrefix(d.Name(), "_")) {
			return fs.SkipDir
		}
		if err != nil || path.Ext(name) != ".go" {
			return err
		}
		dir := path.Dir(name)
		if byDir[dir] == nil {
			byDir[dir] = &sourcePackage{dir: dir}
		}
		return byDir[dir].addFile(path.Join("..", top, name))
	})
	if err != nil {
		t.Fatal(err)
	}
	return slices.SortedFunc(maps.Values(byDir), func(a, b *sourcePackage) int { return strings.Compare(a.dir, b.dir) })
}

func (p *sourcePackage) addFile(name string) error {
	file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly|parser.ParseComments)
	if err != nil {
		return err
	}
	p.comment += file.Doc.Text()
	if !strings.HasSuffix(name, "_test.go") {
		for _, spec := range file.Imports {
			p.imports = append(p.imports, strings.Trim(spec.Path.Value, `"`))
		}
	}
	return nil
}

func TestEachInternalPackageIsInAGroup(t *testing.T) {
	for top, own := range groups {
		comments := map[string]string{}
		for _, p := range readPackages(t, top) {
			comments[p.dir] = strings.Join(strings.Fields(p.comment), " ")
			if _, isListed := own[p.group()]; !isListed && p.group() != "" {
				t.Errorf("%s/%s must be in one of the groups %v", top, p.dir, slices.Sorted(maps.Keys(own)))
			}
		}
		for group, allowed := range own {
			for _, words := range append([]string{"belongs here", "may import"}, allowed...) {
				if !strings.Contains(comments["internal/"+group], words) {
					t.Errorf("%s/internal/%s needs a package comment with %q", top, group, words)
				}
			}
		}
	}
}

func TestAGroupImportsOnlyWhatItMay(t *testing.T) {
	for top, own := range groups {
		for _, p := range readPackages(t, top) {
			if p.group() == "" {
				continue
			}
			allowed := append([]string{p.group()}, own[p.group()]...)
			for _, imported := range p.imports {
				other, isGrouped := strings.CutPrefix(imported, "raftviz/"+top+"/internal/")
				covers := func(dir string) bool { return strings.HasPrefix(other+"/", dir+"/") }
				if isGrouped && !slices.ContainsFunc(allowed, covers) {
					t.Errorf("%s/%s imports %s, but may import only %v", top, p.dir, other, allowed)
				}
			}
		}
	}
}
