//go:build !js

package usercode

import (
	"errors"
	"go/ast"
	"go/types"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/types/typeutil"
)

// Callees returns the functions of the program that the loop's statement in a line calls, in the order in which they run. It
// passes over a function that only checks an error, such as must. It cannot follow a call of an interface or of a variable.
func (p *Program) Callees(line int) (callees []Part) {
	calls := p.callsAt(line)
	slices.SortFunc(calls, func(a, b *ast.CallExpr) int { return int(a.End() - b.End()) }) // arguments first
	for _, call := range calls {
		callee := typeutil.StaticCallee(p.names(), call)
		if callee == nil || takesError(callee) {
			continue
		}
		declared := p.place(callee.Pos())
		if part := p.FunctionAt(declared.Filename, declared.Line); !slices.Contains(callees, part) {
			callees = append(callees, part)
		}
	}
	return callees
}

// callsAt returns the calls in the outermost statement that begins in a line of the loop. The loop itself has none.
func (p *Program) callsAt(line int) (calls []*ast.CallExpr) {
	for n := range ast.Preorder(p.files[p.Loop.File]) {
		_, isStatement := n.(ast.Stmt)
		if !isStatement || p.place(n.Pos()).Line != line || p.partOf(n, "").Has(p.Loop.File, p.Waits) {
			continue
		}
		for inner := range ast.Preorder(n) {
			if call, isCall := inner.(*ast.CallExpr); isCall {
				calls = append(calls, call)
			}
		}
		break
	}
	return calls
}

// takesError reports whether the last parameter of a function is an error.
func takesError(f *types.Func) bool {
	params := f.Signature().Params()
	return params.Len() > 0 && params.At(params.Len()-1).Type() == types.Universe.Lookup("error").Type()
}

// resolver checks the types of the program's own packages. The names of libraries stay unresolved.
type resolver struct {
	*Program
	info *types.Info
	// packages has the result for each folder, and nil while that folder is being checked.
	packages map[string]*types.Package
}

func (p *Program) resolveNames() *types.Info {
	info := &types.Info{Uses: map[*ast.Ident]types.Object{}, Types: map[ast.Expr]types.TypeAndValue{}}
	resolver{p, info, map[string]*types.Package{}}.check(filepath.Dir(p.Loop.File))
	return info
}

func (r resolver) check(folder string) *types.Package {
	if known, isKnown := r.packages[folder]; isKnown {
		return known
	}
	r.packages[folder] = nil
	var files []*ast.File
	for _, name := range slices.Sorted(maps.Keys(r.files)) {
		if filepath.Dir(name) == folder {
			files = append(files, r.files[name])
		}
	}
	config := types.Config{Importer: r, Error: func(error) {}} // each library is an error
	r.packages[folder], _ = config.Check(folder, r.positions, files, r.info)
	return r.packages[folder]
}

// Import finds a package of the program by the name of its folder. A user's own "log" or "wal" must not stand for the one
// of Go or of etcd.
func (r resolver) Import(importPath string) (*types.Package, error) {
	isLibrary := !strings.Contains(importPath, "/") || strings.HasPrefix(importPath, "go.etcd.io/")
	for _, name := range slices.Sorted(maps.Keys(r.files)) {
		folder := filepath.Dir(name)
		if !isLibrary && filepath.Base(folder) == path.Base(importPath) && r.check(folder) != nil {
			return r.packages[folder], nil
		}
	}
	return nil, errors.ErrUnsupported
}
