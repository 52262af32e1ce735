package build

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strconv"

	"raftviz/cluster/debuggee/wire"
)

// This file describes one line for the agent: what it uses, what it can write, and its channels.

// headOf returns the parts of a statement that run before its blocks.
func headOf(s ast.Stmt) (parts []ast.Node) {
	switch s := s.(type) {
	case *ast.IfStmt:
		return present(s.Init, s.Cond)
	case *ast.ForStmt:
		return present(s.Init, s.Cond, s.Post)
	case *ast.RangeStmt:
		return present(s.X)
	case *ast.TypeSwitchStmt:
		return present(s.Init, s.Assign)
	case *ast.SwitchStmt:
		parts = present(s.Init, s.Tag)
		for _, c := range s.Body.List {
			for _, e := range c.(*ast.CaseClause).List {
				parts = append(parts, e)
			}
		}
	case *ast.SelectStmt:
		for _, c := range s.Body.List {
			parts = append(parts, present(c.(*ast.CommClause).Comm)...)
		}
	case *ast.BranchStmt:
	default:
		return present(s)
	}
	return parts
}

func present(nodes ...ast.Node) []ast.Node {
	return slices.DeleteFunc(nodes, func(n ast.Node) bool { return n == nil })
}

// siteBuilder fills a site.
type siteBuilder struct {
	liner
	*wire.Site
	locals []*object
}

// newSite adds a site for some code. It has the variables of scope that are visible at the liner's place.
func (l liner) newSite(at token.Pos, scope []*object, code ...ast.Node) *wire.Site {
	return l.buildSite(at, scope, code).Site
}

func (l liner) buildSite(at token.Pos, scope []*object, code []ast.Node) *siteBuilder {
	place := l.place(at)
	b := &siteBuilder{liner: l, Site: &wire.Site{Number: len(*l.sites), File: place.Filename, Line: place.Line, Function: l.function, IsMuted: l.isMuted}}
	*l.sites = append(*l.sites, b.Site)
	b.locals = slices.DeleteFunc(l.visible(), func(o *object) bool { return !slices.Contains(scope, o) })
	for _, o := range b.locals {
		b.Variables = append(b.Variables, keyOf(o))
	}
	b.Locals = len(b.locals)
	for _, n := range code {
		ast.Inspect(n, b.findOperands)
		ast.Inspect(n, b.findWrites)
	}
	return b
}

func keyOf(local *object) string { return fmt.Sprintf("%s#%d", local.Name, local.Pos()) }

// siteOf is newSite for the head of a statement.
func (l liner) siteOf(s ast.Stmt, scope []*object, head []ast.Node) *wire.Site {
	b := l.buildSite(s.Pos(), scope, head)
	switch s := s.(type) {
	case *ast.SelectStmt:
		b.IsSelect, b.IsHead = true, true
		for _, comm := range head { // the first one is the case's own
			b.Channels = append(b.Channels, b.channelsIn(comm)[0])
		}
		return b.Site
	case *ast.RangeStmt:
		b.IsHead = true
		b.Channels = []wire.Channel{b.channel(s.X, s.Key)}
		b.Channels[0].IsRange = true
		if s.Tok == token.ASSIGN {
			b.addWrite(s.Key)
			b.addWrite(s.Value)
		}
		return b.Site
	case *ast.ForStmt:
		b.IsHead = true
	}
	for _, n := range head {
		for _, c := range b.channelsIn(n) {
			c.IsOptional = c.IsOptional || !c.IsSend && canSkip(s, n)
			b.Channels = append(b.Channels, c)
		}
	}
	return b.Site
}

// canSkip reports whether a statement can leave out a part of its head.
func canSkip(s ast.Stmt, part ast.Node) bool {
	switch s := s.(type) {
	case *ast.ForStmt:
		return part == s.Post
	case *ast.SwitchStmt:
		return part.Pos() > s.Body.Lbrace
	}
	return false
}

// pathOf returns nil unless an expression can be read without running code.
func (b *siteBuilder) pathOf(e ast.Expr) *wire.Path {
	switch e := e.(type) {
	case *ast.Ident:
		return b.rootPath(e)
	case *ast.ParenExpr:
		return b.pathOf(e.X)
	case *ast.SelectorExpr:
		return extended(b.pathOf(e.X), e, wire.Part{Field: e.Sel.Name})
	case *ast.IndexExpr:
		if index, err := strconv.ParseInt(types.ExprString(e.Index), 0, 32); err == nil {
			return extended(b.pathOf(e.X), e, wire.Part{Index: int(index)})
		}
		if key := b.pathOf(e.Index); key != nil {
			return extended(b.pathOf(e.X), e, wire.Part{Key: key})
		}
	}
	return nil
}

func (b *siteBuilder) rootPath(name *ast.Ident) *wire.Path {
	root := slices.Index(b.locals, name.Obj)
	if root < 0 && b.isGlobal(name) && b.lookUp(name.Name) == nil {
		if !slices.Contains(b.Variables, name.Name) {
			b.Variables = append(b.Variables, name.Name)
		}
		root = slices.Index(b.Variables, name.Name)
	}
	if root < 0 {
		return nil
	}
	return &wire.Path{Text: name.Name, Root: root}
}

func extended(p *wire.Path, whole ast.Expr, part wire.Part) *wire.Path {
	if p != nil {
		p.Text, p.Parts = types.ExprString(whole), append(p.Parts, part)
	}
	return p
}

// addOperand adds an expression if it is a path, and else the paths in it.
func (b *siteBuilder) addOperand(e ast.Expr) {
	if address, ok := ast.Unparen(e).(*ast.UnaryExpr); ok && address.Op == token.AND {
		e = address.X
	}
	p := b.pathOf(e)
	if p == nil {
		ast.Inspect(e, b.findOperands)
		return
	}
	b.addPath(*p)
}

func (b *siteBuilder) addPath(p wire.Path) {
	if !slices.ContainsFunc(b.Operands, func(old wire.Path) bool { return old.Text == p.Text }) {
		b.Operands = append(b.Operands, p)
	}
	for _, part := range p.Parts {
		if part.Key != nil {
			b.addPath(*part.Key)
		}
	}
}

// findOperands is a function for ast.Inspect.
func (b *siteBuilder) findOperands(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.FuncLit, *ast.FuncType, *ast.StructType, *ast.InterfaceType:
		return false
	case *ast.KeyValueExpr: // a name as a key can be that of a field
		ast.Inspect(n.Value, b.findOperands)
		return false
	case *ast.CallExpr:
		if method, isSelector := n.Fun.(*ast.SelectorExpr); isSelector {
			b.addOperand(method.X)
		} else {
			ast.Inspect(n.Fun, b.findOperands)
		}
		for _, argument := range n.Args {
			b.addOperand(argument)
		}
		return false
	case ast.Expr:
		if p := b.pathOf(n); p != nil {
			b.addPath(*p)
			return false
		}
		if field, isSelector := n.(*ast.SelectorExpr); isSelector {
			ast.Inspect(field.X, b.findOperands)
			return false
		}
	}
	return true
}

var (
	// writesElements matches the functions that change a map or a slice, also one that is deep in an argument.
	writesElements = regexp.MustCompile(`^(delete|clear|copy)$|Decode|Unmarshal|Scan|Bind|Merge`)
	// endsProcess matches the functions that end a process without running its deferred calls.
	endsProcess = regexp.MustCompile(`^(Fatal|Exit$)`)
)

// findWrites is a function for ast.Inspect.
func (b *siteBuilder) findWrites(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.AssignStmt:
		for _, target := range n.Lhs {
			b.addWrite(target)
		}
	case *ast.IncDecStmt:
		b.addWrite(n.X)
	case *ast.CallExpr:
		b.CanExit = b.CanExit || endsProcess.MatchString(lastName(n.Fun))
		if writesElements.MatchString(lastName(n.Fun)) {
			b.Writes = append(b.Writes, wire.Elements)
		}
		for _, argument := range n.Args {
			if address, ok := ast.Unparen(argument).(*ast.UnaryExpr); ok && address.Op == token.AND && !servesHTTP(n) {
				b.addWrite(address.X)
			}
		}
	}
	_, isLiteral := n.(*ast.FuncLit)
	return !isLiteral
}

// servesHTTP reports whether a call is like http.Serve. It only calls the methods of its handler, and never returns.
func servesHTTP(call *ast.CallExpr) bool {
	return slices.Contains([]string{"Serve", "ServeTLS", "ListenAndServe", "ListenAndServeTLS"}, lastName(call.Fun))
}

// addWrite notes the target of an assignment. It can be nil.
func (b *siteBuilder) addWrite(target ast.Expr) {
	switch e := ast.Unparen(target).(type) {
	case *ast.Ident:
		if b.isGlobal(e) {
			b.Writes = append(b.Writes, e.Name)
		} else if b.shared[e.Obj] {
			b.Writes = append(b.Writes, keyOf(e.Obj))
		}
	case *ast.SelectorExpr:
		b.Writes = append(b.Writes, e.Sel.Name)
	case *ast.IndexExpr:
		b.Writes = append(b.Writes, wire.Elements)
		b.addWrite(e.X)
	case *ast.StarExpr:
		b.Writes = append(b.Writes, wire.Anything)
	}
}

// channel describes a receive into a variable, or a send of a value. That can be nil.
func (b *siteBuilder) channel(channel, value ast.Expr) wire.Channel {
	c := wire.Channel{Path: b.pathOf(channel), Text: types.ExprString(channel)}
	if value != nil {
		c.Value = types.ExprString(value)
	}
	return c
}

// channelsIn returns the sends and receives in some code, the outermost one first.
func (b *siteBuilder) channelsIn(code ast.Node) (all []wire.Channel) {
	into, callees := map[ast.Expr]ast.Expr{}, map[ast.Expr]string{}
	var skippable []ast.Expr
	ast.Inspect(code, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BinaryExpr:
			if n.Op == token.LAND || n.Op == token.LOR {
				skippable = append(skippable, n.Y)
			}
		case *ast.AssignStmt:
			if n.Tok == token.DEFINE || n.Tok == token.ASSIGN {
				into[n.Rhs[0]] = n.Lhs[0]
			}
		case *ast.CallExpr:
			for _, argument := range n.Args {
				callees[argument] = lastName(n.Fun)
			}
		case *ast.SendStmt:
			all = append(all, b.channel(n.Chan, n.Value))
			all[len(all)-1].IsSend = true
		case *ast.UnaryExpr:
			if n.Op == token.ARROW {
				all = append(all, b.channel(n.X, into[n]))
				all[len(all)-1].Callee = callees[n]
				all[len(all)-1].IsOptional = slices.ContainsFunc(skippable, func(e ast.Expr) bool { return e.Pos() <= n.Pos() && n.End() <= e.End() })
			}
		}
		_, isLiteral := n.(*ast.FuncLit)
		return !isLiteral
	})
	return all
}
