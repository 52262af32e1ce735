package build

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"

	"raftviz/cluster/debuggee/wire"
)

// This file adds the calls with which the user's module records its lines: see agent/lines.go. It needs no types.

// frameName is the variable with the agent's record of the present call.
const frameName = "raftvizframe"

// liner adds the calls to one function. It is passed by value, so a block cannot change what is around it.
type liner struct {
	*goFile
	*packageFacts
	sites *[]*wire.Site
	// table is the constant that has the sites of the file.
	table    string
	function string
	// read has the variables that the file reads, and shared those that a function literal uses from outside.
	read, shared map[*object]bool
	// scope has what the function has declared so far, the innermost names last.
	scope []*object
	// loops has the loops around a statement, by their labels. "" is the innermost one.
	loops   map[string]loop
	isMuted bool
}

// loop is a for statement with the scope of its head.
type loop struct {
	ast.Stmt
	scope   []*object
	isMuted bool
}

// recordLines adds the calls to a file, and its sites to a list.
func recordLines(f *goFile, p *packageFacts, sites *[]*wire.Site) {
	first := len(*sites)
	l := liner{goFile: f, packageFacts: p, sites: sites, table: fmt.Sprint("raftvizsites", first), read: variablesRead(f), shared: variablesShared(f)}
	for _, d := range f.Decls {
		if function, isFunction := d.(*ast.FuncDecl); !isFunction {
			l.function = p.prefix + "init"
			l.literalsIn(d)
		} else if function.Body != nil {
			l.declared(function)
		}
	}
	setPlaces((*sites)[first:])
	var tail strings.Builder
	if len(*sites) > first {
		table, _ := json.Marshal((*sites)[first:]) // it has only plain data
		// A variable would change the order in which Go initialises those of the user.
		fmt.Fprintf(&tail, "\nconst %s = %q\n", l.table, table)
	}
	fmt.Fprintf(&tail, "\nfunc init() { %s.Own(%#v...)", agentName, p.module)
	for _, name := range variablesOf(f) {
		fmt.Fprintf(&tail, "; %s.Global(%q, &%s)", agentName, p.prefix+name, name)
	}
	f.insertions = append(f.insertions, insertion{len(f.text), rankOpen, tail.String() + " }\n"})
}

// setPlaces sets Place in the sites of one file.
func setPlaces(sites []*wire.Site) {
	places := map[int]int{}
	for _, s := range sites {
		if _, isKnown := places[s.Line]; !isKnown {
			places[s.Line] = s.Number
		}
		s.Place = places[s.Line]
	}
}

func (l liner) declared(d *ast.FuncDecl) {
	l.function = l.prefix + d.Name.Name
	receiver := ""
	if d.Recv != nil && len(d.Recv.List) == 1 {
		owner, _, _ := strings.Cut(strings.Trim(types.ExprString(d.Recv.List[0].Type), "*()"), "[")
		l.function = l.prefix + owner + "." + d.Name.Name
		if l = l.withFields(d.Recv); len(l.scope) > 0 {
			receiver = l.prefix + owner
		}
	}
	l.enter(d.Type, d.Body, receiver)
}

func (l liner) enter(head *ast.FuncType, body *ast.BlockStmt, receiver string) {
	l = l.withFields(head.Params).withFields(head.Results)
	l.loops, l.isMuted = nil, false
	var parameters []ast.Node
	for _, field := range head.Params.List {
		for _, name := range field.Names {
			parameters = append(parameters, name)
		}
	}
	s := l.newSite(head.Pos(), l.scope, parameters...)
	s.IsEntry, s.Receiver = true, receiver
	text := fmt.Sprintf("%s := %s.Enter(%s, %d); defer %[1]s.Leave(); ", frameName, agentName, l.table, s.Number)
	l.insertAs(rankAfter, body.Lbrace+1, text+callOf(s))
	l.statements(body.List, false)
}

// literalsIn handles the function literals in some nodes.
func (l liner) literalsIn(nodes ...ast.Node) {
	for _, n := range nodes {
		ast.Inspect(n, func(n ast.Node) bool {
			literal, isLiteral := n.(*ast.FuncLit)
			if isLiteral {
				inner, used := l, objectsIn(literal)
				inner.function = strings.TrimSuffix(l.function, ".func") + ".func"
				inner.scope = slices.DeleteFunc(slices.Clone(l.scope), func(o *object) bool { return !used[o] })
				inner.enter(literal.Type, literal.Body, "")
			}
			return !isLiteral
		})
	}
}

// callOf returns the code for a site.
func callOf(s *wire.Site) string {
	var addresses []string
	for _, v := range s.Variables {
		name, _, _ := strings.Cut(v, "#")
		addresses = append(addresses, "&"+name)
	}
	return fmt.Sprintf("if %s.At(%d) { %[1]s.See(%[3]s) }; ", frameName, s.Number, strings.Join(addresses, ", "))
}

// statements adds the calls to a list, and returns the liner for its end. areSteps is set for those of the Ready case.
func (l liner) statements(list []ast.Stmt, areSteps bool) liner {
	for _, whole := range list {
		if areSteps {
			held := l.newSite(whole.Pos(), l.scope)
			held.IsHeld = true
			l.insertAs(rankHold, whole.Pos(), callOf(held))
		}
		s, label, at := whole, "", whole.Pos()
		for labeled, ok := s.(*ast.LabeledStmt); ok; labeled, ok = s.(*ast.LabeledStmt) {
			s, label = labeled.Stmt, labeled.Label.Name
			if at = s.Pos(); needsLabel(labeled) {
				at = labeled.Pos()
			}
		}
		if _, isEmpty := s.(*ast.EmptyStmt); !isEmpty {
			l.statement(s, at, label)
		}
		l = l.with(declaredBy(s)...)
	}
	return l
}

// needsLabel reports whether a break or a continue names a label. It must then stay at its statement.
func needsLabel(s *ast.LabeledStmt) bool {
	for n := range ast.Preorder(s) {
		if b, ok := n.(*ast.BranchStmt); ok && b.Tok != token.GOTO && b.Label != nil && b.Label.Name == s.Label.Name {
			return true
		}
	}
	return false
}

// statement inserts the call for a statement at a place before it, and handles its blocks.
func (l liner) statement(s ast.Stmt, at token.Pos, label string) {
	if block, isBlock := s.(*ast.BlockStmt); isBlock {
		l.statements(block.List, false)
		return
	}
	site := l.siteOf(s, l.scope, headOf(s))
	l.insertAs(rankBefore, at, callOf(site))
	l = l.with(declaredInHead(s)...)
	l.literalsIn(headOf(s)...)
	switch s := s.(type) {
	case *ast.BranchStmt:
		if s.Tok == token.CONTINUE {
			l.insertAs(rankBefore, at, l.backTo(l.loops[nameOf(s.Label)]))
		}
	case *ast.DeferStmt:
		if len(site.Writes) > 0 || len(s.Call.Args) > 0 {
			l.insertAs(rankAfter, s.End(), fmt.Sprintf("; defer %s.Deferred(%d)", frameName, site.Number))
		}
	case *ast.IfStmt:
		l.branches(s)
	case *ast.ForStmt:
		l.loop(s, s.Body, label)
	case *ast.RangeStmt:
		l.loop(s, s.Body, label)
	case *ast.SwitchStmt:
		l.cases(s.Body)
	case *ast.TypeSwitchStmt:
		l.with(declaredBy(s.Assign)...).cases(s.Body)
	case *ast.SelectStmt:
		l.selectCases(s, site)
	}
}

func nameOf(label *ast.Ident) string {
	if label == nil {
		return ""
	}
	return label.Name
}

func (l liner) branches(s *ast.IfStmt) {
	l.statements(s.Body.List, false)
	if _, isIf := s.Else.(*ast.IfStmt); isIf { // it needs a block for its call
		l.insertAs(rankAfter, s.Else.Pos(), "{ ")
		l.insertAs(rankAfter, s.Else.End(), " }")
	}
	if s.Else != nil {
		l.statement(s.Else, s.Else.Pos(), "")
	}
}

// loop also records each return to the head, because a range over a channel waits there.
func (l liner) loop(s ast.Stmt, body *ast.BlockStmt, label string) {
	this := loop{s, l.scope, l.isMuted}
	l.loops = maps.Collect(maps.All(l.loops))
	l.loops[""], l.loops[label] = this, this
	l.isMuted = l.isMuted || slices.ContainsFunc(body.List, l.isTick)
	atEnd := l.statements(body.List, false)
	l.insertAs(rankBefore, body.Rbrace, "; "+atEnd.backTo(this))
}

// backTo returns the code for a return to the head of a loop, "" if that head is empty.
func (l liner) backTo(to loop) string {
	head := headOf(to.Stmt)
	if f, isFor := to.Stmt.(*ast.ForStmt); isFor {
		head = present(f.Cond, f.Post)
	}
	if len(head) == 0 {
		return ""
	}
	l.isMuted = to.isMuted
	return callOf(l.siteOf(to.Stmt, to.scope, head))
}

func (l liner) cases(body *ast.BlockStmt) {
	for _, s := range body.List {
		c := s.(*ast.CaseClause)
		l.insertAs(rankAfter, c.Colon+1, " "+callOf(l.newSite(c.Pos(), l.scope)))
		l.statements(c.Body, false)
	}
}

func (l liner) selectCases(s *ast.SelectStmt, ofSelect *wire.Site) {
	position := 0
	for _, clause := range s.Body.List {
		c := clause.(*ast.CommClause)
		inner := l.with(declaredBy(c.Comm)...)
		inner.isMuted = !receivesReady(c) && (l.isMuted || l.hasTick(c.Body))
		site := inner.newSite(c.Pos(), inner.scope, present(c.Comm)...)
		site.Writes = nil // the select has done that
		if c.Comm != nil {
			position++
			site.Case, site.Chosen = position, &ofSelect.Channels[position-1]
		}
		l.insertAs(rankAfter, c.Colon+1, " "+callOf(site))
		inner.statements(c.Body, receivesReady(c))
	}
}
