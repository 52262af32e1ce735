package program

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
)

// rewritten returns the source for the interpreter. It reports each statement, so that errors have a line and endless
// loops end. It has no operations on channels. Statements after lastLine are left out.
func (u *unit) rewritten(lastLine int) string {
	u.lastLine, u.copies = lastLine, nil
	text := fmt.Sprintf("package main; import (%q; raftviz_raft %q; raftviz_raftpb %q)", labPath, raftPath, raftPath+"/raftpb")
	for _, d := range u.file.Decls {
		text += "\n" + u.text(d)
	}
	for i, f := range u.copies {
		text += fmt.Sprintf("\nfunc raftviz%d%s", i, f)
	}
	return text + "\nfunc main() { readyLoop(raftviz.Node()) }\n"
}

func (u *unit) at(n ast.Node) string { return fmt.Sprintf("raftviz.At(%d);", u.line(n.Pos())) }

// text returns the new source of n, "" for nil.
func (u *unit) text(n ast.Node) string {
	if n == nil {
		return ""
	}
	if text := u.replace(n); text != "" {
		return text
	}
	return u.inner(n)
}

// inner returns the source of n, in which only its parts are replaced.
func (u *unit) inner(n ast.Node) string {
	var b strings.Builder
	from := n.Pos()
	ast.Inspect(n, func(part ast.Node) bool {
		if part == n || part == nil {
			return true
		}
		text := u.replace(part)
		if text != "" {
			b.WriteString(u.between(from, part.Pos()) + text)
			from = part.End()
		}
		return text == ""
	})
	return b.String() + u.between(from, n.End())
}

func (u *unit) between(from, to token.Pos) string {
	return u.source[from-u.file.FileStart : to-u.file.FileStart]
}

func (u *unit) texts(all []ast.Expr) []string {
	return say.Each(all, func(e ast.Expr) string { return u.text(e) })
}

func (u *unit) list(all []ast.Expr) string { return strings.Join(u.texts(all), ", ") }

func (u *unit) statements(all []ast.Stmt) (text string) {
	for _, s := range all {
		if u.line(s.Pos()) <= u.lastLine {
			text += u.at(s) + u.text(s) + "\n"
		}
	}
	return text
}

// round returns the body of a range statement, after an assignment of the next value.
func (u *unit) round(n *ast.RangeStmt, next string) string {
	to := "_ ="
	if n.Key != nil {
		to = u.text(n.Key) + n.Tok.String()
	}
	return "{" + to + next + ";" + u.text(n.Body) + "}"
}

// replace returns the new source of n, or "" if only parts of it can change.
func (u *unit) replace(n ast.Node) (text string) {
	switch n := n.(type) {
	case *ast.ImportSpec:
		if n.Path.Value == `"slices"` { // see generics
			return `_ "errors"`
		}
	case ast.Stmt:
		text = u.statement(n)
	case ast.Expr:
		text = u.expression(n)
	}
	if text == "" {
		return u.workaround(n)
	}
	return text
}

func (u *unit) statement(n ast.Stmt) string {
	switch n := n.(type) {
	case *ast.BlockStmt:
		if len(n.List) == 0 || !is[*ast.CaseClause](n.List[0]) {
			return "{" + cmp.Or(u.statements(n.List), u.at(n)) + "}"
		}
	case *ast.CaseClause:
		if n.List == nil {
			return "default:" + u.at(n) + u.statements(n.Body)
		}
		return "case " + u.list(n.List) + ":" + u.at(n) + u.statements(n.Body)
	case *ast.SelectStmt:
		return u.selection(n)
	case *ast.RangeStmt:
		if is[*types.Chan](u.TypeOf(n.X).Underlying()) {
			return "for " + u.round(n, u.receive(n.X))
		}
	case *ast.ExprStmt: // n.Send(filter(…)) must have its own line, not the last one of filter
		if c, ok := n.X.(*ast.CallExpr); ok && len(c.Args) == 1 && is[*ast.CallExpr](c.Args[0]) && is[*ast.SelectorExpr](c.Fun) && !c.Ellipsis.IsValid() {
			before, args := u.evaluated(c.Args)
			return fmt.Sprintf("func() { %s %s %s(%s) }()", before, u.at(n), u.text(c.Fun), args[0])
		}
	case *ast.AssignStmt:
		if x, ok := n.Rhs[0].(*ast.UnaryExpr); ok && x.Op == token.ARROW && len(n.Lhs) > len(n.Rhs) {
			return u.list(n.Lhs) + n.Tok.String() + u.text(x) + ", true"
		}
		if n.Tok == token.ADD_ASSIGN && u.TypeOf(n.Lhs[0]) == types.Typ[types.String] {
			return u.list(n.Lhs) + " += raftviz.Text(" + u.list(n.Rhs) + ")"
		}
	}
	return ""
}

// selection replaces a select by a switch, in which break means the same. The lab runs the loop only when there is a
// Ready, so it cannot run a default that does something.
func (u *unit) selection(n *ast.SelectStmt) (text string) {
	for _, s := range n.Body.List {
		switch c := s.(*ast.CommClause); {
		case c.Comm != nil && text == "":
			text = "switch { default:" + u.text(c.Comm) + ";" + u.statements(c.Body) + "}"
		case c.Comm != nil, len(c.Body) > 0 && u.text(c.Body[0]) != "continue":
			u.refuse(c, unsupported(say.Word("a select with another case than n.Ready()")))
		}
	}
	return text
}

func (u *unit) receive(channel ast.Expr) string {
	return fmt.Sprintf("raftviz.Receive(%d, %s)", u.line(channel.Pos()), u.text(channel))
}

func (u *unit) expression(n ast.Expr) string {
	switch n := n.(type) {
	case *ast.Ident:
		if f, ok := u.ObjectOf(n).(*types.Func); ok && f.FullName() == "main.main" {
			return "raftvizMain" // it does not run
		}
	case *ast.UnaryExpr:
		if n.Op == token.ARROW {
			return u.receive(n.X)
		}
	case *ast.BinaryExpr:
		if t := u.Types[n]; t.Type == types.Typ[types.String] && t.Value == nil {
			return "raftviz.Text(" + u.inner(n) + ")"
		}
	case *ast.StarExpr:
		if u.Types[n].IsValue() {
			return "*" + u.notNil(u.text(n.X), u.TypeOf(n.X))
		}
	case *ast.SelectorExpr:
		if f := u.Uses[n.Sel]; f != nil && f.Pkg() == theLibrary().packages["slices"] {
			return u.instance(f.Name(), u.Instances[n.Sel].TypeArgs.At(0))
		}
		if s := u.Selections[n]; s != nil && s.Kind() != types.MethodExpr {
			return u.path(n, s)
		}
	case *ast.CallExpr:
		if f, ok := n.Fun.(*ast.Ident); ok && is[*types.Builtin](u.Uses[f]) {
			return u.builtin(f.Name, n)
		}
	}
	return ""
}

// path spells out the embedded fields of a selector, such as SoftState in rd.Lead.
func (u *unit) path(n *ast.SelectorExpr, s *types.Selection) string {
	text, t := u.text(n.X), s.Recv()
	for k, i := range s.Index() {
		if s.Kind() == types.MethodVal && k == len(s.Index())-1 {
			return text + "." + n.Sel.Name
		}
		if p, ok := t.Underlying().(*types.Pointer); ok {
			text, t = u.notNil(text, t), p.Elem()
		}
		f := t.Underlying().(*types.Struct).Field(i)
		text, t = text+"."+f.Name(), f.Type()
	}
	return text
}

// notNil adds a check to a pointer into raft's data. The interpreter's own panic looks like one of its faults.
func (u *unit) notNil(text string, pointer types.Type) string {
	if !strings.HasPrefix(pointer.String(), "*"+raftPath) {
		return text
	}
	return u.instance("notNil", pointer) + "(" + text + ")"
}

func (u *unit) builtin(name string, n *ast.CallExpr) string {
	switch name {
	case "min", "max":
		if v := u.Types[n].Value; v != nil {
			return u.typeName(u.TypeOf(n)) + "(" + v.ExactString() + ")"
		}
		return u.instance(name, u.TypeOf(n)) + "(" + u.list(n.Args) + ")"
	case "print", "println":
		return "raftviz.Print(" + u.list(n.Args) + ")"
	case "panic":
		return "raftviz.Panic(" + u.list(n.Args) + ")"
	case "make":
		text, size := "make("+u.text(n.Args[0]), int64(8)
		if s, ok := u.TypeOf(n).Underlying().(*types.Slice); ok && !is[*types.TypeParam](s.Elem()) {
			size = types.SizesFor("gc", "amd64").Sizeof(s.Elem())
		}
		for _, count := range n.Args[1:] {
			text += fmt.Sprintf(", raftviz.Allocate(int(%s), %d)", u.text(count), size)
		}
		return text + ")"
	}
	return ""
}

// instance returns the name of the copy of one of the generics for a type.
func (u *unit) instance(name string, t types.Type) string {
	f := strings.ReplaceAll(generics[name], "E", u.typeName(t))
	if !slices.Contains(u.copies, f) {
		u.copies = append(u.copies, f)
	}
	return "raftviz" + strconv.Itoa(slices.Index(u.copies, f))
}

// typeName returns a type with names of packages that the file cannot have hidden.
func (u *unit) typeName(t types.Type) string {
	return types.TypeString(types.Default(t), func(p *types.Package) string {
		if p.Path() == "main" {
			return ""
		}
		return "raftviz_" + p.Name()
	})
}
