package interp

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strconv"
	"strings"
)

// File is a file of Go with its types.
type File struct {
	Set     *token.FileSet
	Syntax  *ast.File
	Package *types.Package
	Info    *types.Info
	// Errors has what Go would not compile, in order. It leaves out what is no obstacle, such as an unused name. The types are
	// incomplete if it is not empty.
	Errors []types.Error
	// Places has the statements of all blocks, and the cases that have no statement.
	Places []ast.Stmt

	library *Library
}

// language is the version of Go that a file is written in.
const language = "go1.27"

// marker is the name of the function that a file calls before each statement. No file can have this name.
const marker = "line·"

// Check finds the types of a parsed file. It adds a call before each statement, so that errors have a line and endless loops
// end. So a syntax tree can be checked only once.
func (l *Library) Check(set *token.FileSet, syntax *ast.File) *File {
	f := &File{Set: set, Syntax: syntax, library: l}
	ast.Inspect(syntax, f.mark)
	parameters := &ast.FieldList{List: []*ast.Field{{Type: &ast.InterfaceType{Methods: &ast.FieldList{}}}}}
	syntax.Decls = append(syntax.Decls, &ast.FuncDecl{Name: ast.NewIdent(marker), Type: &ast.FuncType{Params: parameters}, Body: &ast.BlockStmt{}})
	f.findTypes()
	if f.addressReceivers() {
		f.findTypes()
	}
	return f
}

func (f *File) findTypes() {
	f.Info, f.Errors = newInfo(), nil
	config := types.Config{Importer: f.library, GoVersion: language, Error: func(err error) {
		if e := err.(types.Error); !isHarmless(e) {
			f.Errors = append(f.Errors, e)
		}
	}}
	f.Package, _ = config.Check("main", f.Set, []*ast.File{f.Syntax}, f.Info)
}

// addressReceivers turns f().Size() into new(f()).Size() for a type of the library, and reports whether it has. Go needs a
// variable for a pointer method, but the loops of saved sessions do not always have one.
func (f *File) addressReceivers() (changed bool) {
	for n := range ast.Preorder(f.Syntax) {
		s, ok := n.(*ast.SelectorExpr)
		if !ok || f.library.compiled[f.Info.TypeOf(s.X)] == nil {
			continue
		}
		if slices.ContainsFunc(f.Errors, func(e types.Error) bool { return e.Pos == s.Sel.Pos() && strings.Contains(e.Msg, "pointer method") }) {
			s.X = &ast.CallExpr{Fun: &ast.Ident{NamePos: s.Pos(), Name: "new"}, Args: []ast.Expr{s.X}}
			changed = true
		}
	}
	return changed
}

// isHarmless reports whether a file has the same meaning with this error. Other soft errors are not harmless: a type that
// does not satisfy its constraint could turn a number into a pointer.
func isHarmless(e types.Error) bool {
	return e.Soft && (strings.HasSuffix(e.Msg, " and not used") || strings.HasPrefix(e.Msg, "declared and not used: ") ||
		e.Msg == "no new variables on left side of :=" || strings.HasPrefix(e.Msg, "func main must have"))
}

// Line returns the line of a position. It ignores //line comments.
func (f *File) Line(at token.Pos) int { return f.Set.PositionFor(at, false).Line }

func newInfo() *types.Info {
	return &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Defs: map[*ast.Ident]types.Object{},
		Instances: map[*ast.Ident]types.Instance{}, Selections: map[*ast.SelectorExpr]*types.Selection{},
		Implicits: map[ast.Node]types.Object{}, Scopes: map[ast.Node]*types.Scope{}, FileVersions: map[*ast.File]string{},
	}
}

// mark adds the calls of the marker to the statements of n.
func (f *File) mark(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.BlockStmt:
		if len(n.List) == 0 {
			break
		}
		if !isCase(n.List[0]) {
			n.List = f.marked(n.List)
		}
	case *ast.CaseClause:
		n.Body = f.markedCase(n, n.Body)
	case *ast.CommClause:
		n.Body = f.markedCase(n, n.Body)
	case *ast.ForStmt:
		f.markIfEmpty(n.Body)
	case *ast.RangeStmt:
		f.markIfEmpty(n.Body)
	}
	return true
}

// markIfEmpty makes each round of an empty loop count as a statement.
func (f *File) markIfEmpty(body *ast.BlockStmt) {
	if len(body.List) == 0 {
		body.List = []ast.Stmt{&ast.EmptyStmt{Semicolon: body.Pos()}}
	}
}

func (f *File) marked(list []ast.Stmt) (out []ast.Stmt) {
	for i, s := range list {
		isLastEmpty := i > 0 && is[*ast.EmptyStmt](s) // "return;;" still ends a function
		if !isLastEmpty {
			out = append(out, f.newMarker(s))
		}
		out = append(out, s)
	}
	return out
}

func (f *File) markedCase(clause ast.Stmt, body []ast.Stmt) []ast.Stmt {
	if len(body) == 0 {
		return []ast.Stmt{f.newMarker(clause)}
	}
	return f.marked(body)
}

// newMarker adds s to the Places, and returns a call of the marker with its index.
func (f *File) newMarker(s ast.Stmt) ast.Stmt {
	index := &ast.BasicLit{ValuePos: s.Pos(), Kind: token.INT, Value: strconv.Itoa(len(f.Places))}
	f.Places = append(f.Places, s)
	return &ast.ExprStmt{X: &ast.CallExpr{Fun: &ast.Ident{NamePos: s.Pos(), Name: marker}, Args: []ast.Expr{index}}}
}

func isCase(s ast.Stmt) bool { return is[*ast.CaseClause](s) || is[*ast.CommClause](s) }

// Statements returns a list of a checked file without the calls that Check has added.
func Statements(list []ast.Stmt) []ast.Stmt {
	return slices.DeleteFunc(slices.Clone(list), func(s ast.Stmt) bool {
		e, ok := s.(*ast.ExprStmt)
		return ok && strings.HasPrefix(types.ExprString(e.X), marker)
	})
}

func is[T any](v any) bool {
	_, ok := v.(T)
	return ok
}
