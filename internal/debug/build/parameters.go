package build

import (
	"go/ast"
	"go/token"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/view"
)

// findParameter returns the line that shows that a file knows a parameter such as "wait=commit", nil if none does. A single
// word is no evidence: raftexample would take the parameter for a part of the key, and answer before the commit.
func findParameter(f *goFile, parameter string) *view.Source {
	name, value, _ := strings.Cut(parameter, "=")
	for _, declaration := range f.Decls {
		evidence := findString(declaration, parameter, "?"+parameter, "&"+parameter)
		if evidence == nil && findString(declaration, value) != nil {
			evidence = findLookup(declaration, name)
		}
		if evidence != nil {
			at := f.place(evidence.Pos())
			return &view.Source{File: at.Filename, Line: at.Line}
		}
	}
	return nil
}

// findString returns the first string in a declaration that is one of some texts, nil for none.
func findString(in ast.Decl, texts ...string) ast.Node {
	for n := range ast.Preorder(in) {
		if slices.Contains(texts, stringOf(n)) {
			return n
		}
	}
	return nil
}

// lookups has the methods with which net/http and the usual routers read a parameter of the query.
var lookups = []string{"Get", "FormValue", "Query", "DefaultQuery", "GetQuery", "QueryParam"}

// findLookup returns the first expression in a declaration that reads a parameter, nil for none.
func findLookup(in ast.Decl, name string) ast.Node {
	for n := range ast.Preorder(in) {
		switch n := n.(type) {
		case *ast.CallExpr:
			method, isMethod := n.Fun.(*ast.SelectorExpr)
			readsQuery := isMethod && slices.Contains(lookups, method.Sel.Name) && !isHeader(method.X)
			if readsQuery && len(n.Args) > 0 && stringOf(n.Args[0]) == name {
				return n
			}
		case *ast.IndexExpr:
			if stringOf(n.Index) == name && isQuery(n.X) {
				return n
			}
		}
	}
	return nil
}

// isHeader reports whether an expression is like r.Header.
func isHeader(e ast.Expr) bool {
	field, isField := e.(*ast.SelectorExpr)
	return isField && field.Sel.Name == "Header"
}

// isQuery reports whether an expression is like r.URL.Query() or r.Form, or is a variable with such a value.
func isQuery(e ast.Expr) bool {
	switch e := valueOf(e).(type) {
	case *ast.CallExpr:
		method, isMethod := e.Fun.(*ast.SelectorExpr)
		return isMethod && method.Sel.Name == "Query"
	case *ast.SelectorExpr:
		return e.Sel.Name == "Form"
	}
	return false
}

// stringOf returns the text of a string literal, or of a name that its file declares with one. Otherwise it returns "".
func stringOf(n ast.Node) string {
	literal, isLiteral := valueOf(n).(*ast.BasicLit)
	if !isLiteral || literal.Kind != token.STRING {
		return ""
	}
	text, _ := strconv.Unquote(literal.Value) // the parser has checked it
	return text
}

// valueOf returns the expression with which a name is declared. It returns any other node unchanged.
func valueOf(n ast.Node) ast.Node {
	name, isName := n.(*ast.Ident)
	if !isName || name.Obj == nil {
		return n
	}
	switch declaration := name.Obj.Decl.(type) {
	case *ast.ValueSpec:
		if i := slices.IndexFunc(declaration.Names, func(id *ast.Ident) bool { return id.Name == name.Name }); i < len(declaration.Values) {
			return declaration.Values[i]
		}
	case *ast.AssignStmt:
		if len(declaration.Lhs) == 1 {
			return declaration.Rhs[0]
		}
	}
	return n
}
