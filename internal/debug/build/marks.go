package build

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"slices"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
)

// agentName is the name under which the user's files import the agent.
const agentName = "raftvizagent"

// TimerCalls has the functions that the agent wraps under the same name, by their packages.
var TimerCalls = map[string][]string{"context": {"WithTimeout"}, "time": {"After", "Sleep"}}

// clockCalls has the functions of package time that read the clock. The agent wraps them too.
var clockCalls = []string{"Now", "Since", "Until"}

// marker changes the user's files, and notes what they use.
type marker struct {
	*debuggee.Source
	// loops has the place of each Ready loop.
	loops                           []string
	usesNode, usesRawNode, usesTick bool
}

// markProgram adds the user's changed files to the overlay, and describes them in r.
func (b *builder) markProgram(packages []*goPackage, l *libraries, r *Result) error {
	main, m := packages[len(packages)-1], &marker{Source: &r.Source}
	own := slices.DeleteFunc(slices.Clone(packages), func(p *goPackage) bool { return p.Module == nil || p.Module.Path != main.Module.Path })
	module := append(say.Each(own, func(p *goPackage) string { return p.ImportPath }), "main")
	var sites []*wire.Site
	r.Files, r.ShownNames = map[string]*string{}, map[string]string{}
	for _, p := range own {
		files, err := b.parsePackage(p, main, r)
		if err != nil {
			return errCompile(err)
		}
		facts := factsOf(p.Name, files, module)
		for i, f := range files {
			if b.recordsLines {
				recordLines(f, facts, &sites)
			}
			if m.markFile(f); f.insertions != nil {
				f.insert(f.Name.End(), "; import "+l.importOf(agentName, agentHome))
				b.overlay[filepath.Join(p.Dir, p.GoFiles[i])] = f.changed()
			}
		}
	}
	if b.recordsLines {
		r.Lines = linelog.NewTable(sites)
	}
	return m.checkShape(l)
}

// parsePackage reads the GoFiles of a package, and adds their texts and names to r.
func (b *builder) parsePackage(p, main *goPackage, r *Result) (files []*goFile, err error) {
	below, _ := filepath.Rel(main.Dir, p.Dir) // both are absolute
	for _, name := range p.GoFiles {
		shown := b.showPath(filepath.Join(below, name))
		f, err := parseFile(filepath.Join(p.Dir, name), shown)
		if err != nil {
			return nil, err
		}
		r.Files[shown], r.ShownNames[p.ImportPath+"/"+name] = &f.text, shown
		files = append(files, f)
	}
	return files, nil
}

func (m *marker) checkShape(l *libraries) error {
	if m.usesRawNode && !m.usesNode {
		return debuggee.Unsupported(say.Word("a RawNode"))
	}
	if err := l.checkShape(); err != nil {
		return err
	}
	switch {
	case len(m.loops) == 0:
		return say.Errorf(`the program's module has no Ready loop; it needs a select with a case like "case rd := <-node.Ready():"`)
	case len(m.loops) > 1:
		return say.Errorf("the program has a Ready loop at %s and another at %s; one is allowed", m.loops[0], m.loops[1])
	case !m.usesTick: // the ticks of raftviz would hide this mistake
		return say.Errorf("the program never calls Tick, so by itself it would have no elections and no heartbeats")
	}
	return nil
}

func (m *marker) markFile(f *goFile) {
	for n := range ast.Preorder(f.File) {
		switch n := n.(type) {
		case *ast.CommClause:
			if receivesReady(n) {
				m.markLoop(f, n)
			}
		case *ast.CallExpr:
			if callee, isSelector := n.Fun.(*ast.SelectorExpr); isSelector {
				m.markCall(f, callee)
			}
		case *ast.SelectorExpr:
			m.usesTick = m.usesTick || n.Sel.Name == "Tick" && f.packageOf(n) == ""
			if f.packageOf(n) == "time" && slices.Contains(clockCalls, n.Sel.Name) {
				m.ReadsClock = true
				wrap(f, n)
			}
		}
	}
	m.WaitNamed = cmp.Or(m.WaitNamed, findParameter(f, debuggee.WaitParameter))
	m.ReadNamed = cmp.Or(m.ReadNamed, findParameter(f, debuggee.ReadParameter))
}

// receivesReady reports whether a case has the form "rd := <-x.Ready()".
func receivesReady(c *ast.CommClause) bool {
	assignment, ok := c.Comm.(*ast.AssignStmt)
	if !ok {
		return false
	}
	receive, ok := ast.Unparen(assignment.Rhs[0]).(*ast.UnaryExpr)
	if !ok {
		return false
	}
	call, ok := ast.Unparen(receive.X).(*ast.CallExpr)
	if !ok {
		return false
	}
	method, ok := call.Fun.(*ast.SelectorExpr)
	return ok && method.Sel.Name == "Ready"
}

func (m *marker) markLoop(f *goFile, c *ast.CommClause) {
	place := f.place(c.Pos())
	m.File, m.Waits = place.Filename, place.Line
	m.loops = append(m.loops, fmt.Sprintf("%s:%d", m.File, m.Waits))
	f.insert(c.Pos(), fmt.Sprintf("case <-%s.Waits(): select {}; ", agentName))
	mark := func(at token.Pos) { f.insert(at, fmt.Sprintf("%s.Mark(%d); ", agentName, f.place(at).Line)) }
	m.Stops = []int{m.Waits}
	for _, statement := range c.Body {
		m.Stops = append(m.Stops, f.place(statement.Pos()).Line)
		mark(statement.Pos())
	}
	if len(c.Body) == 0 {
		mark(c.End())
	}
}

func (m *marker) markCall(f *goFile, callee *ast.SelectorExpr) {
	name := callee.Sel.Name
	m.usesNode = m.usesNode || name == "StartNode" || name == "RestartNode"
	m.usesRawNode = m.usesRawNode || name == "NewRawNode"
	if slices.Contains(TimerCalls[f.packageOf(callee)], name) {
		wrap(f, callee)
	}
}

// wrap passes a function to the agent's function of the same name.
func wrap(f *goFile, function *ast.SelectorExpr) {
	f.insertAs(rankOpen, function.Pos(), agentName+"."+function.Sel.Name+"(")
	f.insertAs(rankClose, function.End(), ")")
}
