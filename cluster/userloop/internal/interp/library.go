package interp

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// Package has the names of a compiled package. A nil pointer stands for a type, and another pointer for a variable. A
// function can have a *Machine as its first parameter, which the file does not see.
type Package map[string]any

// Library has the packages that a file can import. It describes them to go/types, which cannot read their source without a
// Go installation. It is immutable.
type Library struct {
	// packages has all names of each package: those of its compiled part, and those of its source.
	packages      map[string]*types.Package
	compiledParts map[string]*types.Package
	// sources are the packages that are interpreted too, because they are generic, or wait.
	sources []source
	// values has the functions and the variables by path and name: "fmt.Println".
	values map[string]reflect.Value
	// named has the types with a name. compiled is its reverse, and also has the underlying types of the structs.
	named    map[reflect.Type]types.Type
	compiled map[types.Type]reflect.Type
}

// source is a file with its types.
type source struct {
	pkg  *types.Package
	file *ast.File
	info *types.Info
}

var (
	machineType = reflect.TypeFor[*Machine]()
	errorType   = reflect.TypeFor[error]()
)

// NewLibrary returns a library with these packages, by import path, and a part of Go's own.
func NewLibrary(packages map[string]Package) *Library {
	l := &Library{
		packages: map[string]*types.Package{}, values: map[string]reflect.Value{}, compiled: map[types.Type]reflect.Type{},
		compiledParts: map[string]*types.Package{},
		named:         map[reflect.Type]types.Type{errorType: types.Universe.Lookup("error").Type()},
	}
	all := standard()
	maps.Copy(all, packages)
	for at, names := range all {
		l.declare(at, names)
	}
	for t, named := range l.named {
		if t != errorType {
			l.define(named.(*types.Named), t)
		}
	}
	for at, names := range all {
		l.complete(l.compiledParts[at], names)
		l.export(l.compiledParts[at])
	}
	for _, at := range standardSources {
		l.addSource(at)
	}
	delete(l.packages, machinePath)
	return l
}

// export adds the names of a part of a package to those that a file can import.
func (l *Library) export(part *types.Package) {
	p := l.packages[part.Path()]
	if p == nil {
		p = types.NewPackage(part.Path(), part.Name())
		p.MarkComplete()
		l.packages[part.Path()] = p
	}
	for _, name := range part.Scope().Names() {
		if token.IsExported(name) {
			p.Scope().Insert(part.Scope().Lookup(name))
		}
	}
}

// Paths returns the import paths of the packages, in order.
func (l *Library) Paths() []string { return slices.Sorted(maps.Keys(l.packages)) }

// Import implements types.Importer.
func (l *Library) Import(at string) (*types.Package, error) {
	if p := l.packages[at]; p != nil {
		return p, nil
	}
	return nil, fmt.Errorf("the library has no package %s", at)
}

// Type returns a compiled type as a file sees it, nil if the library lacks it.
func (l *Library) Type(t reflect.Type) types.Type { return l.of(t) }

// Methods returns the exported methods of a compiled type, as a file sees them.
func (l *Library) Methods(t reflect.Type) (all []*types.Func) {
	for m := range t.Methods() {
		if signature := l.signature(nil, m.Type, 1); signature != nil {
			all = append(all, types.NewFunc(0, nil, m.Name, signature))
		}
	}
	return all
}

// declare adds a package with the names of its types.
func (l *Library) declare(at string, names Package) {
	p := types.NewPackage(at, path.Base(strings.TrimSuffix(at, "/v3")))
	l.compiledParts[at] = p
	for name, value := range names {
		if v := reflect.ValueOf(value); v.Kind() == reflect.Pointer && v.IsNil() {
			named := types.NewNamed(types.NewTypeName(0, p, name, nil), nil, nil)
			p.Scope().Insert(named.Obj())
			l.named[v.Type().Elem()], l.compiled[named] = named, v.Type().Elem()
		}
	}
}

// define gives a type its underlying type, and those of its methods whose types the library has.
func (l *Library) define(named *types.Named, t reflect.Type) {
	p := named.Obj().Pkg()
	if t.Kind() == reflect.Struct {
		named.SetUnderlying(l.structOf(p, t))
		l.compiled[named.Underlying()] = t
	} else {
		named.SetUnderlying(l.underlying(t))
	}
	for m := range reflect.PointerTo(t).Methods() {
		var receiver types.Type = types.NewPointer(named)
		if _, onValue := t.MethodByName(m.Name); onValue {
			receiver = named
		}
		if signature := l.signature(types.NewVar(0, p, "", receiver), m.Type, 1); signature != nil {
			named.AddMethod(types.NewFunc(0, p, m.Name, signature))
		}
	}
}

// structOf converts a struct. A field that a file cannot use keeps only its place, and whether it is comparable.
func (l *Library) structOf(p *types.Package, t reflect.Type) *types.Struct {
	var fields []*types.Var
	for f := range t.Fields() {
		switch known := l.of(f.Type); {
		case f.IsExported() && known != nil && f.Type.Kind() != reflect.Interface:
			fields = append(fields, types.NewField(0, p, f.Name, known, f.Anonymous))
		case f.Type.Comparable():
			fields = append(fields, types.NewField(0, p, "_", types.Typ[types.Bool], false))
		default:
			fields = append(fields, types.NewField(0, p, "_", types.NewSlice(types.Typ[types.Bool]), false))
		}
	}
	return types.NewStruct(fields, nil)
}

// complete adds the functions, variables and constants of a package.
func (l *Library) complete(p *types.Package, names Package) {
	for name, value := range names {
		v := reflect.ValueOf(value)
		l.values[p.Path()+"."+name] = v
		switch t := v.Type(); {
		case t.Kind() == reflect.Func && takesMachine(t):
			p.Scope().Insert(types.NewFunc(0, p, name, l.signature(nil, t, 1)))
		case t.Kind() == reflect.Func:
			p.Scope().Insert(types.NewFunc(0, p, name, l.signature(nil, t, 0)))
		case v.CanInt():
			p.Scope().Insert(types.NewConst(0, p, name, l.of(t), constant.MakeInt64(v.Int())))
		case v.CanUint():
			p.Scope().Insert(types.NewConst(0, p, name, l.of(t), constant.MakeUint64(v.Uint())))
		case !v.IsNil():
			p.Scope().Insert(types.NewVar(0, p, name, l.of(t.Elem())))
		}
	}
	p.MarkComplete()
}

func takesMachine(f reflect.Type) bool { return f.NumIn() > 0 && f.In(0) == machineType }

// addSource adds the interpreted part of a package.
func (l *Library) addSource(at string) {
	text, err := sourceFiles.ReadFile("sources/" + path.Base(at) + ".txt")
	if err != nil {
		panic(err)
	}
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, "", text, 0)
	if err != nil {
		panic(err)
	}
	s := source{file: file, info: newInfo()}
	if s.pkg, err = (&types.Config{Importer: l}).Check(at, set, []*ast.File{file}, s.info); err != nil {
		panic(err)
	}
	l.sources = append(l.sources, s)
	l.export(s.pkg)
}

// of converts a type. It returns nil if the library lacks a part of it.
func (l *Library) of(t reflect.Type) types.Type {
	if known := l.named[t]; known != nil || t.PkgPath() != "" {
		return known
	}
	return l.underlying(t)
}

func (l *Library) underlying(t reflect.Type) types.Type {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Chan:
		return l.referenceTo(t)
	case reflect.Func:
		if signature := l.signature(nil, t, 0); signature != nil {
			return signature
		}
	case reflect.Interface:
		if t == anyType {
			return types.Universe.Lookup("any").Type()
		}
	}
	if basic := types.Universe.Lookup(t.Kind().String()); basic != nil {
		return basic.Type()
	}
	return nil
}

func (l *Library) referenceTo(t reflect.Type) types.Type {
	switch element := l.of(t.Elem()); {
	case element == nil, t.Elem() == errorType: // the layout of error is any
		return nil
	case t.Kind() == reflect.Pointer:
		return types.NewPointer(element)
	case t.Kind() == reflect.Slice:
		return types.NewSlice(element)
	default:
		return types.NewChan(types.RecvOnly, element)
	}
}

// signature converts the type of a function, without its first `hidden` parameters. It returns nil as of does.
func (l *Library) signature(receiver *types.Var, t reflect.Type, hidden int) *types.Signature {
	in, out := say.Each(slices.Collect(t.Ins())[hidden:], l.of), say.Each(slices.Collect(t.Outs()), l.of)
	if slices.Contains(in, nil) || slices.Contains(out, nil) {
		return nil
	}
	variable := func(t types.Type) *types.Var { return types.NewVar(0, nil, "", t) }
	return types.NewSignatureType(receiver, nil, nil, types.NewTuple(say.Each(in, variable)...), types.NewTuple(say.Each(out, variable)...), t.IsVariadic())
}
