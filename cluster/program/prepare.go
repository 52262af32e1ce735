package program

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"sort"
	"strconv"
	"strings"

	"raftviz/cluster/say"
)

// unit is a file with its types.
type unit struct {
	types.Info
	set    *token.FileSet
	file   *ast.File
	source string
	// err is the first reason to refuse the file.
	err error
	// copies has the functions of generics that the file needs.
	copies []string
	// params and results, if they have names, belong to the function that is being rewritten.
	params   []*ast.Field
	results  []string
	lastLine int
}

// compile checks a file as Go's compiler would, and rewrites it for the interpreter.
func compile(file, source string) (*Program, error) {
	u := &unit{set: token.NewFileSet(), source: source, Info: types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Defs: map[*ast.Ident]types.Object{},
		Instances: map[*ast.Ident]types.Instance{}, Selections: map[*ast.SelectorExpr]*types.Selection{},
	}}
	if u.file, u.err = parser.ParseFile(u.set, file, source, parser.SkipObjectResolution); u.err != nil {
		return nil, u.err
	}
	statements := 0
	for n := range ast.Preorder(u.file) {
		if _, ok := n.(ast.Stmt); ok {
			statements++
		}
	}
	if statements > maxFileStatements {
		return nil, say.Errorf("%s: has %d statements; a loop has at most %d", file, statements, maxFileStatements)
	}
	var wrong error
	config := types.Config{Importer: theLibrary(), Error: func(err error) {
		if e := err.(types.Error); !e.Soft && wrong == nil { // an unused name is no obstacle
			wrong = say.Errorf("%s:%d: %s", file, u.line(e.Pos), strings.Join(strings.Fields(e.Msg), " "))
		}
	}}
	main, _ := config.Check("main", u.set, []*ast.File{u.file}, &u.Info)
	ast.Inspect(u.file, u.check)
	if err := cmp.Or(u.err, wrong); err != nil {
		return nil, err
	}
	loop, ok := main.Scope().Lookup("readyLoop").(*types.Func)
	if !ok || loop.Signature().Params().Len() != 1 {
		return nil, say.Errorf("%s has no function readyLoop(n Node); raftviz loop new FILE.go writes a file that has it", file)
	}
	ours := theLibrary().packages[labPath].Scope().Lookup("Node").(*types.Func).Signature().Results().At(0).Type()
	if !types.AssignableTo(ours, loop.Signature().Params().At(0).Type()) {
		u.refuse(loop, say.Errorf("the type Node differs from the one that raftviz loop new writes"))
	}
	p := &Program{file: file, text: source, line: u.line(loop.Pos())}
	if !slices.ContainsFunc(main.Scope().Names(), func(name string) bool { return is[*types.Var](main.Scope().Lookup(name)) }) {
		p.idle = make(chan *Process, maxIdle)
	}
	return u.program(p)
}

// program completes p. If the interpreter cannot compile it, its words would mislead, and often have no line. So program
// searches for the first statement that fails.
func (u *unit) program(p *Program) (*Program, error) {
	fails := func(lastLine int) (failed bool) {
		defer func() { failed = recover() != nil || failed }()
		p.source = u.rewritten(lastLine)
		return p.interpret(&Process{}) != nil
	}
	lines := strings.Split(u.source, "\n")
	if failed := fails(len(lines)); u.err != nil {
		return nil, u.err
	} else if !failed {
		return p, nil
	}
	if n := sort.Search(len(lines), fails); n > 0 {
		return nil, say.Errorf("%s:%d: %w", p.file, n, unsupported(say.Cut(strconv.Quote(strings.TrimSpace(lines[n-1])), 80)))
	}
	return nil, say.Errorf("%s: %w", p.file, unsupported(say.Word("a declaration of this file")))
}

func (u *unit) line(at token.Pos) int { return u.set.PositionFor(at, false).Line }

func (u *unit) refuse(n interface{ Pos() token.Pos }, why error) {
	u.err = cmp.Or(u.err, say.Errorf("%s:%d: %w", u.set.Position(n.Pos()).Filename, u.line(n.Pos()), why))
}

// check refuses what could block the lab, and what the interpreter lacks. The types can be incomplete.
func (u *unit) check(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.ImportSpec:
		path, _ := strconv.Unquote(n.Path.Value)
		if _, err := theLibrary().Import(path); err != nil {
			u.refuse(n, err)
		}
	case *ast.SelectorExpr:
		if x, ok := n.X.(*ast.Ident); ok && is[*types.PkgName](u.Uses[x]) && u.Uses[n.Sel] == nil {
			u.refuse(n, unsupported(types.ExprString(n)))
		}
	case *ast.ChanType:
		if n.Dir != ast.RECV || u.TypeOf(n.Value) != theLibrary().packages[raftPath].Scope().Lookup("Ready").Type() {
			u.refuse(n, say.Errorf("other channels than n.Ready() are not allowed"))
		}
	case *ast.GoStmt:
		u.refuse(n, say.Errorf("the statement go is not allowed, because the lab runs one statement at a time"))
	case *ast.SelectStmt:
		if len(n.Body.List) == 0 {
			u.refuse(n, say.Errorf("a select without a case waits for ever"))
		}
	case *ast.RangeStmt:
		if t := u.TypeOf(n.X); t != nil && is[*types.Signature](t.Underlying()) {
			u.refuse(n, unsupported(say.Word("range over a function")))
		}
	case *ast.BranchStmt:
		if n.Tok == token.GOTO {
			u.refuse(n, say.Errorf("goto is not allowed; use for"))
		}
	case *ast.Ident:
		if n.Name == labPath || is[*types.Builtin](u.Uses[n]) && (n.Name == "recover" || n.Name == "clear") {
			u.refuse(n, unsupported(n.Name))
		}
	}
	return true
}

func is[T any](v any) bool {
	_, ok := v.(T)
	return ok
}
