package program

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strconv"

	"raftviz/cluster/say"
)

// The packages that a program can import, and the one of the functions that prepare calls.
const (
	raftPath   = "go.etcd.io/etcd/raft/v3"
	raftpbPath = raftPath + "/raftpb"
	labPath    = "raftviz/lab"
)

// entryPoint is the function that prepare adds to the program. It calls readyLoop.
const entryPoint = "raftvizRun"

// prepare checks a program. It adds a call of node.at before each statement, on the same line, so that errors
// have a line, and endless loops end.
func prepare(file, source string) (string, error) {
	set := token.NewFileSet()
	f, err := parser.ParseFile(set, file, source, parser.SkipObjectResolution)
	if err != nil {
		return "", err
	}
	if err := check(set, f); err != nil {
		return "", err
	}
	type insertion struct {
		offset int
		text   string
	}
	insertions := []insertion{{set.Position(f.Name.End()).Offset, fmt.Sprintf("; import raftviz %q", labPath)}}
	insert := func(at token.Pos, text string) {
		insertions = append(insertions, insertion{set.Position(at).Offset, text})
	}
	mark := func(at, line token.Pos) { insert(at, fmt.Sprintf("raftviz.At(%d);", set.Position(line).Line)) }
	wait := waiting(f)
	statements := func(list []ast.Stmt) {
		for _, s := range list {
			mark(s.Pos(), s.Pos())
			if s == wait {
				insert(s.Pos(), "if raftviz.Ended() { return };")
			}
		}
	}
	clauses := map[*ast.BlockStmt]bool{} // the bodies of switch and select, which have only clauses
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			if n.Name.Name == "main" && n.Recv == nil { // the interpreter would run it
				insert(n.Name.End(), "NotRun")
			}
		case *ast.SwitchStmt:
			clauses[n.Body] = true
		case *ast.TypeSwitchStmt:
			clauses[n.Body] = true
		case *ast.SelectStmt:
			clauses[n.Body] = true
		case *ast.BlockStmt:
			if !clauses[n] {
				mark(n.Lbrace+1, n.Lbrace)
				statements(n.List)
			}
		case *ast.CaseClause:
			statements(n.Body)
		case *ast.CommClause:
			statements(n.Body)
		}
		return true
	})
	slices.SortStableFunc(insertions, func(a, b insertion) int { return cmp.Compare(b.offset, a.offset) })
	for _, i := range insertions {
		source = source[:i.offset] + i.text + source[i.offset:]
	}
	return source + fmt.Sprintf("\nfunc %s() { readyLoop(raftviz.Node()) }\n", entryPoint), nil
}

// waiting returns the select statement in the for statement of readyLoop, which waits for the next Ready, or nil.
// There the loop can end with a return. In other places it ends with a panic, which takes the interpreter longer
// than the whole loop.
func waiting(f *ast.File) ast.Stmt {
	for _, d := range f.Decls {
		loop, ok := d.(*ast.FuncDecl)
		if !ok || loop.Name.Name != "readyLoop" || loop.Body == nil {
			continue
		}
		for _, s := range loop.Body.List {
			if s, ok := s.(*ast.ForStmt); ok {
				for _, s := range s.Body.List {
					if s, ok := s.(*ast.SelectStmt); ok {
						return s
					}
				}
			}
		}
	}
	return nil
}

// check returns an error if a program has no readyLoop, or if it uses something that could block the lab or make
// its result depend on more than the Ready.
func check(set *token.FileSet, f *ast.File) error {
	var wrong error
	refuse := func(n ast.Node, what string) {
		if wrong == nil {
			at := set.Position(n.Pos())
			wrong = say.Errorf("%s:%d: %s", at.Filename, at.Line, say.Word(what))
		}
	}
	found := false
	for _, d := range f.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			found = found || d.Name.Name == "readyLoop" && d.Recv == nil
		case *ast.GenDecl:
			if d.Tok == token.VAR {
				refuse(d, "package variables are not allowed, because a crash would not reset them")
			}
		}
	}
	statements := 0
	ast.Inspect(f, func(n ast.Node) bool {
		if _, ok := n.(ast.Stmt); ok {
			statements++
		}
		switch n := n.(type) {
		case *ast.ImportSpec:
			if path, _ := strconv.Unquote(n.Path.Value); path != raftPath && path != raftpbPath {
				refuse(n, "this import is not allowed; allowed are "+raftPath+" and "+raftpbPath)
			}
		case *ast.InterfaceType:
			return false // Node.Ready returns a channel
		case *ast.ChanType:
			refuse(n, "other channels than n.Ready() are not allowed")
		case *ast.GoStmt:
			refuse(n, "the statement go is not allowed, because the lab runs one statement at a time")
		case *ast.SelectStmt:
			if len(n.Body.List) == 0 {
				refuse(n, "a select without a case waits for ever")
			}
		case *ast.BranchStmt:
			if n.Tok == token.GOTO {
				refuse(n, "goto is not allowed; use for")
			}
		case *ast.Ident:
			if n.Name == "recover" {
				refuse(n, "recover is not allowed, because it would hide the end of the loop from the lab")
			}
		}
		return true
	})
	if statements > maxFileStatements {
		return say.Errorf("%s: has %d statements; a loop has at most %d", set.File(f.Pos()).Name(), statements, maxFileStatements)
	}
	if !found {
		return cmp.Or(wrong, say.Errorf("%s has no function readyLoop(n Node); raftviz loop new FILE.go writes a file that has it", set.File(f.Pos()).Name()))
	}
	return wrong
}
