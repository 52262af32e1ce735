package upstream

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestThePageHasAllOfRaftexample reads raftexample's source. docs/raftexample.md must explain each function, type,
// field and package variable.
func TestThePageHasAllOfRaftexample(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../../docs/raftexample.md")
	if err != nil {
		t.Fatal(err)
	}
	dir, err := exec.Command("go", "list", "-f", "{{.Dir}}", "go.etcd.io/etcd/v3/contrib/raftexample").Output()
	if err != nil {
		t.Skip("the source of raftexample is not available: ", err)
	}
	files, err := filepath.Glob(filepath.Join(strings.TrimSpace(string(dir)), "*.go"))
	if err != nil || len(files) == 0 {
		t.Fatalf("raftexample has no files: %v", err)
	}
	for _, path := range files {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range declared(file) {
			if !strings.Contains(string(page), "`"+name+"`") {
				t.Errorf("docs/raftexample.md does not explain %s in %s", name, filepath.Base(path))
			}
		}
	}
}

// declared returns the names of a file's functions, types, fields and variables. The name of a method begins with its
// type: "raftNode.stop".
func declared(file *ast.File) (names []string) {
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			name := n.Name.Name
			if n.Recv != nil {
				receiver := n.Recv.List[0].Type
				if pointer, ok := receiver.(*ast.StarExpr); ok {
					receiver = pointer.X
				}
				name = receiver.(*ast.Ident).Name + "." + name
			}
			names = append(names, name)
			return false
		case *ast.TypeSpec:
			names = append(names, n.Name.Name)
		case *ast.Field:
			for _, name := range n.Names {
				names = append(names, name.Name)
			}
		case *ast.ValueSpec:
			for _, name := range n.Names {
				names = append(names, name.Name)
			}
		}
		return true
	})
	return names
}
