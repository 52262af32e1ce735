package build

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"slices"
	"strconv"
	"strings"
)

// goFile is a Go file into which texts are inserted. They have no line breaks, so each line keeps its number.
type goFile struct {
	*ast.File
	set        *token.FileSet
	text       string
	insertions []insertion
}

type insertion struct {
	offset, rank int
	text         string
}

// Insertions at one offset have the order of these ranks.
const (
	rankClose = iota - 3 // the end of a wrapped function
	rankAfter            // what belongs to the code before
	rankHold             // the recording of a loop that waits in Mark
	rankUsual
	rankBefore // what belongs to the statement behind
	rankOpen   // the beginning of a wrapped function
)

// parseFile reads a file. Its places and errors have the name shown.
func parseFile(path, shown string) (*goFile, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	f := &goFile{set: token.NewFileSet(), text: string(content)}
	f.File, err = parser.ParseFile(f.set, shown, content, 0)
	return f, err
}

func (f *goFile) place(at token.Pos) token.Position { return f.set.PositionFor(at, false) }

func (f *goFile) insert(at token.Pos, text string) { f.insertAs(rankUsual, at, text) }

func (f *goFile) insertAs(rank int, at token.Pos, text string) {
	f.insertions = append(f.insertions, insertion{f.place(at).Offset, rank, text})
}

// changed returns the text with the insertions.
func (f *goFile) changed() string {
	slices.SortStableFunc(f.insertions, func(a, b insertion) int { return cmp.Or(a.offset-b.offset, a.rank-b.rank) })
	var text strings.Builder
	done := 0
	for _, in := range f.insertions {
		text.WriteString(f.text[done:in.offset] + in.text)
		done = in.offset
	}
	return text.String() + f.text[done:]
}

// packageOf returns "time" for time.After, if the file imports that package of the standard library, and else "".
func (f *goFile) packageOf(selector *ast.SelectorExpr) string {
	name, isName := selector.X.(*ast.Ident)
	if !isName || name.Obj != nil { // a variable hides the package
		return ""
	}
	for _, imported := range f.Imports {
		if path, _ := strconv.Unquote(imported.Path.Value); cmp.Or(imported.Name, ast.NewIdent(path)).Name == name.Name {
			return path
		}
	}
	return ""
}

// functionsOf returns a file's functions by name. A method has the name "*Type.Method".
func functionsOf(f *ast.File) map[string]*ast.FuncDecl {
	all := map[string]*ast.FuncDecl{}
	for _, declaration := range f.Decls {
		switch function, ok := declaration.(*ast.FuncDecl); {
		case ok && function.Recv != nil:
			all[types.ExprString(function.Recv.List[0].Type)+"."+function.Name.Name] = function
		case ok:
			all[function.Name.Name] = function
		}
	}
	return all
}
