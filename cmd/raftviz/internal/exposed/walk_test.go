package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"testing"
)

const internalSource = `package in
type Log struct { Count int; hidden Unreached; base }
type base struct { Promoted []int; *base }
func (*Log) Last(skip int) (kind Kind) { return 0 }
type Kind uint8
type Unreached struct { Field int }`

type onePackage struct{ *types.Package }

func (p onePackage) Import(string) (*types.Package, error) { return p.Package, nil }

func compile(t *testing.T, path, source string, imported *types.Package) *types.Package {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, source, 0)
	if err != nil {
		t.Fatal(err)
	}
	p, err := (&types.Config{Importer: onePackage{imported}}).Check(path, files, []*ast.File{file}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestTheListHasWhatAnotherProgramCanReach(t *testing.T) {
	all := []string{
		"m/internal/in.Kind is comparable",
		"m/internal/in.Kind is uint8",
		"m/internal/in.Log.Count int",
		"m/internal/in.Log.Last func(int) m/internal/in.Kind",
		"m/internal/in.Log.Promoted []int",
	}
	internal := compile(t, "m/internal/in", internalSource, nil)
	for declaration, want := range map[string][]string{
		"type Config struct { Calls *in.Log }":          all,
		"type Log = in.Log":                             all,
		"var Logs map[string][]chan in.Log":             all,
		"var Kinds map[in.Kind]int":                     all[:2],
		"func Watch(func(in.Log)) {}":                   all,
		"type Source interface { Log() in.Log }":        all,
		"type t int; func (*t) Set(in.Log) {}; var V t": all,
		"type Box[T any] []T; var V Box[in.Log]":        all,
		"type Config struct { calls *in.Log }":          nil,
		"func watch(in.Log) {}":                         nil,
	} {
		public := compile(t, "m/public", `package public; import "m/internal/in"; `+declaration, internal)
		if got := listExposed([]*types.Package{internal, public}); !slices.Equal(got, want) {
			t.Errorf("%s exposes %q, want %q", declaration, got, want)
		}
	}
}
