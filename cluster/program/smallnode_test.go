package program

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

func TestSmallNodeImportsNothingOfRaftviz(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "main.go", labtest.JoinGoFiles(SmallNodeFiles()), parser.ImportsOnly)
	if err != nil {
		t.Fatal(err)
	}
	for _, imported := range file.Imports {
		if strings.HasPrefix(imported.Path.Value, `"raftviz`) {
			t.Errorf("the file imports %s", imported.Path.Value)
		}
	}
}

func TestSmallNodeIsAWholeProgram(t *testing.T) {
	labtest.OnlyLong(t)
	file := filepath.Join(t.TempDir(), "main.go")
	if err := os.WriteFile(file, []byte(labtest.JoinGoFiles(SmallNodeFiles())), 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command("go", "build", "-o", os.DevNull, file).CombinedOutput(); err != nil {
		t.Errorf("%v: %s", err, out)
	}
}

func TestTheStoreImportsNothingOfEtcd(t *testing.T) {
	if source := string(embedded(fs.ReadFile(SmallNodeFiles(), "store.go"))); strings.Contains(source, "go.etcd.io") {
		t.Error("store.go imports a package of etcd")
	}
}

func TestNoLineOfSmallNodeIsLongerThan120Columns(t *testing.T) {
	for line := range strings.Lines(labtest.JoinGoFiles(SmallNodeFiles())) {
		if shown := strings.ReplaceAll(strings.TrimRight(line, "\r\n"), "\t", "    "); len(shown) > 120 {
			t.Errorf("%q has %d columns", shown, len(shown))
		}
	}
}

// The code pane shows the loop from its "for", and indents each level by two columns.
func TestLoopOfSmallNodeFitsIn44Columns(t *testing.T) {
	_, rest, found := strings.Cut(labtest.JoinGoFiles(SmallNodeFiles()), "\nfunc readyLoop(")
	if !found {
		t.Fatal("the file has no function readyLoop")
	}
	function, _, _ := strings.Cut(rest, "\n}\n")
	for _, line := range strings.Split(function, "\n")[1:] {
		shown := strings.ReplaceAll(strings.TrimPrefix(line, "\t"), "\t", "  ")
		if len(shown) > 44 {
			t.Errorf("%q has %d columns", shown, len(shown))
		}
	}
}
