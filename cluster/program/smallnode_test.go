package program

import (
	"go/parser"
	"go/token"
	"strings"
	"testing"
)

func TestSmallNodeImportsNothingOfRaftviz(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "main.go", SmallNode(), parser.ImportsOnly)
	if err != nil {
		t.Fatal(err)
	}
	for _, imported := range file.Imports {
		if strings.HasPrefix(imported.Path.Value, `"raftviz`) {
			t.Errorf("the file imports %s", imported.Path.Value)
		}
	}
}

// The code pane shows the loop from its "for", and indents each level by two columns.
func TestLoopOfSmallNodeFitsIn44Columns(t *testing.T) {
	_, rest, found := strings.Cut(SmallNode(), "\nfunc readyLoop(")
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
