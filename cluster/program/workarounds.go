package program

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// workaround returns equivalent Go for a form that yaegi 0.16 runs wrongly, "" for other forms. The comments say what
// it would do. samples_test.go has an example of each.
func (u *unit) workaround(n ast.Node) string {
	switch n := n.(type) {
	case *ast.FuncDecl:
		return u.unnamed(n, n.Type, n.Body)
	case *ast.FuncLit:
		return u.unnamed(n, n.Type, n.Body)
	case *ast.Field:
		if n.Names == nil && slices.Contains(u.params, n) { // It has no room for a parameter without a name.
			return temporary(n) + " " + u.text(n.Type)
		}
	case *ast.ReturnStmt:
		if n.Results == nil {
			return "return " + strings.Join(u.results, ", ")
		}
	case *ast.ForStmt:
		if n.Cond == nil && (n.Init != nil || n.Post != nil) { // It repeats Init.
			return fmt.Sprintf("for %s; true; %s %s", u.text(n.Init), u.text(n.Post), u.text(n.Body))
		}
	case *ast.RangeStmt:
		if t, ok := u.TypeOf(n.X).Underlying().(*types.Basic); ok && t.Info()&types.IsInteger != 0 { // It panics.
			return fmt.Sprintf("for raftvizI, raftvizN := 0, int(%s); raftvizI < raftvizN; raftvizI++ %s",
				u.text(n.X), u.round(n, u.typeName(u.TypeOf(n.X))+"(raftvizI)"))
		}
		if n.Tok == token.ASSIGN { // It declares new variables.
			return fmt.Sprintf("for raftvizK, raftvizV := range %s { %s = raftvizV; %s }", u.text(n.X), cmp.Or(u.text(n.Value), "_"), u.round(n, "raftvizK"))
		}
	case *ast.SwitchStmt:
		return u.cases(n)
	case *ast.AssignStmt:
		return u.assignment(n)
	case *ast.DeferStmt: // It reads the arguments too late.
		before, args := u.evaluated(n.Call.Args)
		if before != "" && !n.Call.Ellipsis.IsValid() && !u.Types[n.Call.Fun].IsBuiltin() {
			return fmt.Sprintf("{ %s defer %s(%s) }", before, u.text(n.Call.Fun), strings.Join(args, ", "))
		}
	case *ast.BinaryExpr:
		if u.Types[n.X].IsNil() { // It compares nil with itself.
			return u.text(n.Y) + n.Op.String() + "nil"
		}
	case *ast.IndexExpr:
		if t, ok := u.TypeOf(n).(*types.Tuple); ok { // v, ok := m[k] keeps the last v if k is missing.
			return fmt.Sprintf("func() (%s, bool) { raftvizV, raftvizOK := %s; return raftvizV, raftvizOK }()", u.typeName(t.At(0).Type()), u.inner(n))
		}
	case *ast.CallExpr:
		if f, ok := n.Fun.(*ast.Ident); ok && u.Instances[f].TypeArgs != nil && !n.Ellipsis.IsValid() { // It infers few types.
			return fmt.Sprintf("%s[%s](%s)", f.Name, strings.Join(say.Each(slices.Collect(u.Instances[f].TypeArgs.Types()), u.typeName), ", "), u.list(n.Args))
		}
	}
	return ""
}

// unnamed turns named results into variables. yaegi would begin with the values of the caller's variables.
func (u *unit) unnamed(f ast.Node, t *ast.FuncType, body *ast.BlockStmt) string {
	defer func(outer []string) { u.results = outer }(u.results)
	u.params = t.Params.List
	if u.results = nil; body == nil || t.Results.NumFields() == 0 || t.Results.List[0].Names == nil {
		return u.inner(f)
	}
	var results, variables string
	for _, field := range t.Results.List {
		for _, name := range field.Names {
			u.results = append(u.results, name.Name)
			results += u.text(field.Type) + ","
			variables += "var " + name.Name + " " + u.text(field.Type) + ";"
		}
	}
	for n := range ast.Preorder(body) {
		if d, ok := n.(*ast.DeferStmt); ok && is[*ast.FuncLit](d.Call.Fun) {
			u.refuse(n, unsupported(say.Word("defer in a function with named results")))
		}
	}
	return fmt.Sprintf("%s(%s) { %s %s }", u.between(f.Pos(), t.Params.Pos())+u.text(t.Params), results, variables, u.statements(body.List))
}

// cases moves default to the end, where yaegi would swap it with the last case. Of several conditions in a case, yaegi
// would test only the first.
func (u *unit) cases(n *ast.SwitchStmt) string {
	var text, last string
	for _, s := range n.Body.List {
		switch c := s.(*ast.CaseClause); {
		case c.List == nil:
			if last = u.text(c); s != n.Body.List[len(n.Body.List)-1] && strings.HasSuffix(text, "fallthrough\n") || strings.HasSuffix(last, "fallthrough\n") {
				u.refuse(c, unsupported("fallthrough"))
			}
		case n.Tag == nil:
			text += "case " + strings.Join(u.texts(c.List), " || ") + ":" + u.at(c) + u.statements(c.Body)
		default:
			text += u.text(c)
		}
	}
	return fmt.Sprintf("switch %s; %s { %s%s }", u.text(n.Init), u.text(n.Tag), text, last)
}

// assignment assigns through new variables. yaegi would replace a variable by a literal or by a redeclaration, so that
// closures keep the old one. Of several values, it would assign some too early.
func (u *unit) assignment(n *ast.AssignStmt) (text string) {
	literal := is[*ast.CompositeLit](ast.Unparen(n.Rhs[0]))
	if n.Tok == token.ASSIGN && (len(n.Rhs) > 1 || literal) {
		text, values := u.evaluated(n.Rhs)
		for i, to := range n.Lhs {
			text += u.text(to) + " = " + values[i] + ";"
		}
		return "func() {" + text + "}()" // a for statement cannot have a block there
	}
	if n.Tok != token.DEFINE || len(n.Lhs) == 1 {
		return ""
	}
	names := u.texts(n.Lhs)
	for i, to := range n.Lhs {
		if u.Uses[to.(*ast.Ident)] != nil {
			names[i] = temporary(to)
			text += ";" + u.text(to) + " = " + names[i]
		}
	}
	return strings.Join(names, ", ") + " := " + u.list(n.Rhs) + text
}

// evaluated returns statements that evaluate expressions, and the names of the values.
func (u *unit) evaluated(all []ast.Expr) (statements string, values []string) {
	values = u.texts(all)
	for i, e := range all {
		if t := u.Types[e]; t.Value == nil && !t.IsNil() && !is[*types.Tuple](t.Type) {
			statements += temporary(e) + " := " + values[i] + ";"
			values[i] = temporary(e)
		}
	}
	return statements, values
}

func temporary(n ast.Node) string { return fmt.Sprint("raftvizAt", n.Pos()) }
