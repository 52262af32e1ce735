package build

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/debuggee/wire"
)

// agentStub has the types of what the changed files call.
const agentStub = `package main
type frame struct{}
func (frame) At(int) bool
func (frame) See(...any)
func (frame) Deferred(int)
func (frame) Leave()
var raftvizagent struct {
	Enter func(string, int) frame
	Own func(...string)
	Global func(string, any)
}
type node struct{ n int; m map[int]int; next *node }
func (*node) Tick()
func use(...any) bool
`

// recorded adds the calls to a function with this body, which begins in line 2. The error is that of the type checker.
func recorded(t *testing.T, body string) (sites []*wire.Site, err error) {
	source := "package main; var global int; func (s *node) f(a int, c chan int) {\n" + body + "\n}"
	f := &goFile{set: token.NewFileSet(), text: source}
	if f.File, err = parser.ParseFile(f.set, "a.go", source, 0); err != nil {
		t.Fatal(err)
	}
	recordLines(f, factsOf("main", []*goFile{f}, nil), &sites)
	changed, _, _ := strings.Cut(f.changed(), "\nconst raftvizsites")
	if strings.Count(changed, "\n") != strings.Count(source, "\n") {
		t.Errorf("the lines have moved: %s", changed)
	}
	var files []*ast.File
	for _, text := range []string{f.changed(), agentStub} {
		file, err := parser.ParseFile(f.set, "", text, 0)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	_, err = new(types.Config).Check("main", f.set, files, nil)
	return sites, err
}

func TestEachKindOfStatementCompilesWithItsCalls(t *testing.T) {
	for _, body := range []string{
		"", "{}", "for {}", "select {}", "switch {}", "goto end; end:", "L: for { continue L }", "L: M: for range c { goto L; break M }",
		"if a > 0 {} else if b := a; b > 1 {use(b)} else if a > 2 {}else{}",
		"for i := range 3 {if a > 0 {}else if i > 0 {}}",
		"for i := 0; i < a; i++ { const i = 1; type a int; global := i; use(global); continue }",
		"for a < global { global := 1; use(global) }",
		"switch v := any(a).(type) { case int: use(v); case nil: default: }",
		"switch a {case 1:fallthrough\ncase 2:}",
		"select {case v, ok := <-c:use(v, ok)\ncase c <- <-c:\ncase (<-c):\ndefault:}",
		"use(func() int { for { if a > 0 { return 1 } } }, func(int, string) {}, struct{ global int }{global: 1})",
		"defer delete(s.m, a)", "var x, _ = 1, 2; go func() { use(x) }()", "for s.n = range c {}",
	} {
		if _, err := recorded(t, body); err != nil {
			t.Errorf("%s: %v", body, err)
		}
	}
}

func TestAnUnusedVariableStaysAnError(t *testing.T) {
	for _, body := range []string{"x := 1; x = 2; use()", "var x int; use()", "for x := range c { use() }"} {
		if _, err := recorded(t, body); err == nil || !strings.Contains(err.Error(), "not used") {
			t.Errorf("%s: %v", body, err)
		}
	}
}

func TestASiteHasWhatItsLineUsesAndCanWrite(t *testing.T) {
	for statement, want := range map[string]string{
		"s.m[a] = <-c":               "[s.m[a] a c] [[] m]",
		"s.next.n++":                 "[s.next.n] [n]",
		"a = global":                 "[a global] []",
		"global, *s = 1, node{n: a}": "[global s a] [global *]",
		"use(&s.n, s.m[a+1])":        "[s.n s.m a] [n]",
		"delete(s.m, 1)":             "[s.m] [[]]",
		"s.next.Tick()":              "[s.next] []",
		"select { case s.n = <-c: }": "[s.n c] [n]",
	} {
		sites, err := recorded(t, statement)
		if err != nil {
			t.Fatal(err)
		}
		var operands []string
		for _, p := range sites[1].Operands {
			operands = append(operands, p.Text)
		}
		if got := fmt.Sprint(operands, sites[1].Writes); got != want {
			t.Errorf("%s has %s, want %s", statement, got, want)
		}
	}
}

func TestOnlyTheCodeForATickIsMuted(t *testing.T) {
	for body, want := range map[string][]int{
		"select {\ncase <-c:\nif a > 0 {\ns.Tick() }\ncase c <- 1:\nuse() }": {3, 4, 5},
		"for range c {\ns.Tick()\n}\nuse()":                                  {3},
	} {
		sites, _ := recorded(t, body)
		var muted []int
		for _, s := range sites {
			if s.IsMuted {
				muted = append(muted, s.Line)
			}
		}
		if !slices.Equal(muted, want) {
			t.Errorf("%q has the muted lines %v, want %v", body, muted, want)
		}
	}
}
