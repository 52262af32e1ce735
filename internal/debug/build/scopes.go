package build

import (
	"go/ast"
	"go/token"
	"slices"
)

// This file finds out what the names in the user's files mean. Without types, it has only the objects of go/parser.

// object is what a name declares.
//
//lint:ignore SA1019 go/types would need a first build, for the types of the libraries.
type object = ast.Object

// packageFacts is what a file needs to know about its package.
type packageFacts struct {
	// module has the import paths of all packages of the user, as package reflect gives them.
	module []string
	// prefix is "" in package main, and else its name with a dot.
	prefix string
	// globals has the variables of the package. tickers has the functions that give raft a tick.
	globals, tickers map[string]bool
}

func factsOf(name string, files []*goFile, module []string) *packageFacts {
	p := &packageFacts{module: module, globals: map[string]bool{}, tickers: map[string]bool{"Tick": true}}
	if name != "main" {
		p.prefix = name + "."
	}
	var tickers []string
	for _, f := range files {
		for _, variable := range variablesOf(f) {
			p.globals[variable] = true
		}
		for _, d := range f.Decls {
			if function, ok := d.(*ast.FuncDecl); ok && function.Body != nil && slices.ContainsFunc(function.Body.List, p.isTick) {
				tickers = append(tickers, function.Name.Name)
			}
		}
	}
	for _, function := range tickers {
		p.tickers[function] = true
	}
	return p
}

// isTick reports whether a statement is a call that gives raft a tick.
func (p *packageFacts) isTick(s ast.Stmt) bool {
	e, _ := s.(*ast.ExprStmt)
	if e == nil {
		return false
	}
	call, isCall := e.X.(*ast.CallExpr)
	return isCall && p.tickers[lastName(call.Fun)]
}

func (p *packageFacts) hasTick(list []ast.Stmt) bool {
	for n := range ast.Preorder(&ast.BlockStmt{List: list}) {
		if s, isStatement := n.(ast.Stmt); isStatement && p.isTick(s) {
			return true
		}
	}
	return false
}

// lastName returns "c" for a.b.c and for c, and else "".
func lastName(e ast.Expr) string {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}

// variablesOf returns the names of the variables that a file declares for its package.
func variablesOf(f *goFile) (names []string) {
	for _, d := range f.Decls {
		if g, ok := d.(*ast.GenDecl); ok && g.Tok == token.VAR {
			for _, name := range declaredBy(&ast.DeclStmt{Decl: g}) {
				if name.Name != "_" {
					names = append(names, name.Name)
				}
			}
		}
	}
	return names
}

// variablesRead returns the variables that a file reads. To record another one would hide the error "declared and not used".
func variablesRead(f *goFile) map[*object]bool {
	read, written := map[*object]bool{}, map[ast.Expr]bool{}
	for n := range ast.Preorder(f.File) {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for _, target := range n.Lhs {
				written[target] = n.Tok == token.DEFINE || n.Tok == token.ASSIGN
			}
		case *ast.RangeStmt:
			written[n.Key], written[n.Value] = true, true
		case *ast.ValueSpec:
			for _, name := range n.Names {
				written[name] = true
			}
		case *ast.Ident:
			read[n.Obj] = read[n.Obj] || !written[n]
		}
	}
	return read
}

// variablesShared returns the variables that a function literal uses, but does not declare.
func variablesShared(f *goFile) map[*object]bool {
	shared := map[*object]bool{}
	for n := range ast.Preorder(f.File) {
		if literal, isLiteral := n.(*ast.FuncLit); isLiteral {
			for o := range objectsIn(literal) {
				shared[o] = shared[o] || o.Pos() < literal.Pos()
			}
		}
	}
	return shared
}

func objectsIn(root ast.Node) map[*object]bool {
	all := map[*object]bool{}
	for n := range ast.Preorder(root) {
		if name, isName := n.(*ast.Ident); isName && name.Obj != nil {
			all[name.Obj] = true
		}
	}
	return all
}

// declaredBy returns the names that a statement declares for those after it. The statement can be nil.
func declaredBy(s ast.Stmt) (names []*ast.Ident) {
	switch s := s.(type) {
	case *ast.AssignStmt:
		if s.Tok == token.DEFINE {
			return namesAmong(s.Lhs...)
		}
	case *ast.DeclStmt:
		for _, spec := range s.Decl.(*ast.GenDecl).Specs {
			if values, areValues := spec.(*ast.ValueSpec); areValues {
				names = append(names, values.Names...)
			} else {
				names = append(names, spec.(*ast.TypeSpec).Name)
			}
		}
	}
	return names
}

// declaredInHead returns the names that a statement declares for its own blocks.
func declaredInHead(s ast.Stmt) []*ast.Ident {
	switch s := s.(type) {
	case *ast.IfStmt:
		return declaredBy(s.Init)
	case *ast.ForStmt:
		return declaredBy(s.Init)
	case *ast.SwitchStmt:
		return declaredBy(s.Init)
	case *ast.TypeSwitchStmt:
		return declaredBy(s.Init)
	case *ast.RangeStmt:
		if s.Tok == token.DEFINE {
			return namesAmong(s.Key, s.Value)
		}
	}
	return nil
}

func namesAmong(all ...ast.Expr) (names []*ast.Ident) {
	for _, e := range all {
		if name, isName := e.(*ast.Ident); isName {
			names = append(names, name)
		}
	}
	return names
}

// with returns the liner for a place at which some more names are declared.
func (l liner) with(names ...*ast.Ident) liner {
	for _, name := range names {
		if name.Obj != nil && name.Name != "_" && !slices.Contains(l.scope, name.Obj) {
			l.scope = append(slices.Clip(l.scope), name.Obj)
		}
	}
	return l
}

func (l liner) withFields(list *ast.FieldList) liner {
	for i := 0; list != nil && i < len(list.List); i++ {
		l = l.with(list.List[i].Names...)
	}
	return l
}

// lookUp returns what a name means in the function at the present place, nil if the function does not declare it.
func (l liner) lookUp(name string) *object {
	for _, o := range slices.Backward(l.scope) {
		if o.Name == name {
			return o
		}
	}
	return nil
}

// visible returns the local variables whose addresses can be taken at the present place.
func (l liner) visible() []*object {
	return slices.DeleteFunc(slices.Clone(l.scope), func(o *object) bool {
		return o.Kind != ast.Var || !l.read[o] || l.lookUp(o.Name) != o
	})
}

// isGlobal reports whether a name means a variable of the package.
func (l liner) isGlobal(name *ast.Ident) bool {
	return l.globals[name.Name] && (name.Obj == nil || name.Obj == l.Scope.Lookup(name.Name))
}
