// Package usercode finds the parts of a stepped program that the code pane shows: its Ready loop, and its functions. It reads
// only the texts that were built, and no file.
package usercode

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"sync"

	"raftviz/cluster"
)

// Program is the source of one build.
type Program struct {
	// Loop is the Ready loop, which receives a Ready in the line Waits.
	Loop  Part
	Waits int

	positions *token.FileSet
	files     map[string]*ast.File
	lines     map[string][]string
	// statements are those that process a Ready.
	statements []ast.Stmt
	// names says what the identifiers in the loop's package stand for.
	names func() *types.Info
}

// Part is a range of lines, which count from 1. Name is that of the function that has them.
type Part struct {
	File, Name  string
	First, Last int
}

// Has reports whether a line of a file is in the part.
func (p Part) Has(file string, line int) bool {
	return file == p.File && p.First <= line && line <= p.Last
}

// Of returns the source of the program that a lab runs, nil if the nodes are raftviz's own.
func Of(lab *cluster.Lab) *Program {
	built := lab.Program()
	if built == nil {
		return nil
	}
	return parse(built.Files, built.File, built.Waits)
}

func parse(texts map[string]*string, fileOfLoop string, waits int) *Program {
	p := &Program{Waits: waits, positions: token.NewFileSet(), files: map[string]*ast.File{}, lines: map[string][]string{}}
	for name, text := range texts {
		p.files[name], _ = parser.ParseFile(p.positions, name, *text, parser.ParseComments) // Go has compiled it
		p.lines[name] = strings.Split(strings.ReplaceAll(*text, "\r\n", "\n"), "\n")
	}
	p.findLoop(fileOfLoop)
	p.names = sync.OnceValue(p.resolveNames)
	return p
}

// findLoop takes the innermost "for" around the line Waits, or else the whole function.
func (p *Program) findLoop(file string) {
	p.Loop = p.FunctionAt(file, p.Waits)
	for n := range ast.Preorder(p.files[file]) {
		switch n := n.(type) {
		case *ast.ForStmt:
			if loop := p.partOf(n, p.Loop.Name); loop.Has(file, p.Waits) {
				p.Loop = loop
			}
		case *ast.CommClause:
			if p.place(n.Pos()).Line == p.Waits {
				p.statements = n.Body
			}
		}
	}
}

// Text returns a line of a file, "" if there is none.
func (p *Program) Text(file string, line int) string {
	if line < 1 || line > len(p.lines[file]) {
		return ""
	}
	return p.lines[file][line-1]
}

// FunctionAt returns the function around a line, with its comment. Outside a function, it returns only the line.
func (p *Program) FunctionAt(file string, line int) Part {
	for _, d := range p.files[file].Decls {
		f, isFunction := d.(*ast.FuncDecl)
		if !isFunction {
			continue
		}
		part := p.partOf(f, f.Name.Name)
		if f.Doc != nil {
			part.First = p.place(f.Doc.Pos()).Line
		}
		if part.Has(file, line) {
			return part
		}
	}
	return Part{File: file, First: line, Last: line}
}

func (p *Program) partOf(n ast.Node, name string) Part {
	begin := p.place(n.Pos())
	return Part{File: begin.Filename, Name: name, First: begin.Line, Last: p.place(n.End()).Line}
}

// place ignores //line comments, because they name files that the program does not have.
func (p *Program) place(at token.Pos) token.Position { return p.positions.PositionFor(at, false) }
