package main

import (
	"fmt"
	"go/types"
	"slices"
	"strings"
)

// listExposed returns a sorted line for each property of the internal types that the public packages expose. A change is
// compatible if it removes no line.
func listExposed(module []*types.Package) []string {
	w := walker{module: module, visited: map[string]bool{}}
	for _, p := range module {
		if isInternal(p) || p.Name() == "main" {
			continue
		}
		for _, name := range p.Scope().Names() {
			if object := p.Scope().Lookup(name); object.Exported() {
				w.visit(object.Type())
			}
		}
	}
	slices.Sort(w.lines)
	return slices.Compact(w.lines)
}

func isInternal(p *types.Package) bool {
	return slices.Contains(strings.Split(p.Path(), "/"), "internal")
}

// walker visits each type of which another program can get a value.
type walker struct {
	module  []*types.Package
	visited map[string]bool
	lines   []string
}

func (w *walker) visit(t types.Type) {
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		w.visitNamed(t)
	case *types.Map:
		w.visit(t.Key())
		w.visit(t.Elem())
	case interface{ Elem() types.Type }: // a pointer, a slice, an array or a channel
		w.visit(t.Elem())
	case *types.Signature:
		w.visit(t.Params())
		w.visit(t.Results())
	case *types.Tuple:
		for v := range t.Variables() {
			w.visit(v.Type())
		}
	case *types.Struct, *types.Interface:
		for _, member := range listMembers(t) {
			w.visit(member.Type())
		}
	}
}

func (w *walker) visitNamed(t *types.Named) {
	for argument := range t.TypeArgs().Types() {
		w.visit(argument)
	}
	t = t.Origin()
	if w.visited[t.String()] || !slices.Contains(w.module, t.Obj().Pkg()) {
		return
	}
	w.visited[t.String()] = true
	if isInternal(t.Obj().Pkg()) {
		w.lines = append(w.lines, describe(t)...)
	}
	w.visit(t.Underlying())
	for _, member := range listMembers(t) {
		w.visit(member.Type())
	}
}

// describe returns the lines of one type.
func describe(t *types.Named) (lines []string) {
	if _, isStruct := t.Underlying().(*types.Struct); !isStruct {
		lines = append(lines, fmt.Sprintf("%v is %s", t, formatType(t.Underlying())))
	}
	if types.Comparable(t) {
		lines = append(lines, fmt.Sprintf("%v is comparable", t))
	}
	for _, member := range listMembers(t) {
		lines = append(lines, fmt.Sprintf("%v.%s %s", t, member.Name(), formatType(member.Type())))
	}
	return lines
}

// listMembers returns the exported fields and methods of a variable of a type, also the promoted ones.
func listMembers(t types.Type) []types.Object {
	members := listFields(t, nil)
	if !types.IsInterface(t) {
		t = types.NewPointer(t)
	}
	for method := range types.NewMethodSet(t).Methods() {
		members = append(members, method.Obj())
	}
	return slices.DeleteFunc(members, func(member types.Object) bool { return !member.Exported() })
}

// listFields returns the fields of a struct and of those that it embeds. outer has the structs that embed it.
func listFields(t types.Type, outer []*types.Struct) (fields []types.Object) {
	if pointer, ok := t.Underlying().(*types.Pointer); ok {
		t = pointer.Elem()
	}
	s, ok := t.Underlying().(*types.Struct)
	if !ok || slices.Contains(outer, s) {
		return nil
	}
	for field := range s.Fields() {
		fields = append(fields, field)
		if field.Embedded() {
			fields = append(fields, listFields(field.Type(), append(outer, s))...)
		}
	}
	return fields
}

// formatType leaves out the names of a function's parameters and results, on which no caller depends.
func formatType(t types.Type) string {
	if f, ok := t.(*types.Signature); ok {
		t = types.NewSignatureType(nil, nil, nil, dropNames(f.Params()), dropNames(f.Results()), f.Variadic())
	}
	return t.String()
}

func dropNames(tuple *types.Tuple) *types.Tuple {
	var unnamed []*types.Var
	for v := range tuple.Variables() {
		unnamed = append(unnamed, types.NewParam(v.Pos(), v.Pkg(), "", v.Type()))
	}
	return types.NewTuple(unnamed...)
}
