package interp

import (
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"go/types"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

var library = NewLibrary(nil)

// interpret runs the function entry of a source, and returns what it prints.
func interpret(t *testing.T, source string) (printed string, err error) {
	t.Helper()
	set := token.NewFileSet()
	syntax, err := parser.ParseFile(set, "case.go", source, 0)
	if err != nil {
		t.Fatal(err)
	}
	f := library.Check(set, syntax)
	if len(f.Errors) > 0 {
		t.Fatal(f.Errors[0])
	}
	code, _, err := f.Compile(f.Package.Scope().Lookup("entry").(*types.Func))
	if err != nil {
		return "", err
	}
	err = NewMachine(Host{Strict: true, Print: func(s string) { printed += s }, Input: reflect.ValueOf(make(chan int))}).Run(code, 0)
	return printed, err
}

func testdata(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// compiled returns what each body of a function prints if Go's compiler builds it. "panic" stands for a panic.
func compiled(t *testing.T, head string, bodies []string) []string {
	t.Helper()
	source := head + "func run(f func()) { defer func() { if recover() != nil { fmt.Print(`panic`) }; fmt.Println() }(); f() }\nfunc main() {\n"
	for _, body := range bodies {
		source += "run(func() {" + body + "})\n"
	}
	file := filepath.Join(t.TempDir(), "cases.go")
	if err := os.WriteFile(file, []byte(source+"}\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	out, err := exec.CommandContext(t.Context(), "go", "run", file).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return strings.Split(string(out), "\n")
}

// The written forms must run. A generated case can be refused, but only for an order that Go leaves open.
func TestStatementsMeanTheSameAsInCompiledGo(t *testing.T) {
	t.Parallel()
	head, bodies := testdata(t, "head.txt"), strings.Split(strings.TrimSpace(testdata(t, "forms.txt")), "\n")
	written, generated := len(bodies), labtest.Size(4, 300)
	for seed := range generated {
		bodies = append(bodies, generate(rand.New(rand.NewPCG(uint64(seed), 1))))
	}
	refused := 0
	for i, want := range compiled(t, head, bodies)[:len(bodies)] {
		got, err := interpret(t, head+"func entry(int) {"+bodies[i]+"}")
		_, isRefused := errors.AsType[*Unsupported](err)
		switch {
		case isRefused && i >= written && strings.Contains(err.Error(), "Go leaves their order open"):
			refused++
		case err != nil && !isRefused && got+"panic" == want:
		case err != nil || got != want:
			t.Errorf("got %q, %v\nwant %q from\n%s", got, err, want, bodies[i])
		}
	}
	if t.Logf("%d of %d generated cases are refused", refused, generated); refused > generated/4 {
		t.Error("too few cases are compared")
	}
}

// variables begins a generated case. Its functions bump and swap change variables, and show prints them all.
const variables = `i, j, u, ok, s := 0, 1, uint8(200), true, "s"
a, b, arr, m := []int{1, 2, 3}, make([]int, 2, 3), [2]int{4, 5}, map[int]int{0: 6}
st, o := pair{7, 8, [2]int{9, 10}}, outer{more: &pair{}}
p, ps, f, fs := &j, &st, func() int { return 3 }, []func() int{}
var e any = 1
var sm summer = st
bump := func() int { i++; return i }
swap := func() []int { a, b = b, a; return a }
show := func() {
	fmt.Print(i, j, u, ok, s, a, b, arr, m, st, o.pair, *o.more, *p, *ps, f(), e, sm.sum(), ";")
	for _, f := range fs { fmt.Print(f(), " ") }
}
_, _ = bump, swap
`

// grammar has the forms of each <symbol>. Those of its first list have no symbol of their own kind, so that a text ends.
var grammar = map[string][2][]string{
	"place": {
		{"i", "j", "*p", "st.x", "ps.y", "o.x", "o.more.y", "a[i&1]", "m[i&1]", "arr[j&1]"},
		{"a[<int>&1]", "b[<int>&1]", "m[<int>&3]", "st.in[<int>&1]", "ps.in[<int>&1]"},
	},
	"int": {
		{"i", "j", "1", "7", "*p", "st.x", "ps.y", "len(a)", "int(u)"},
		{
			"<place>", "<place>", "(<int> + <int>)", "(<int> - <int>)", "(<int> * <int>)", "(<int> / (j | 1))", "(<int> % (i | 1))", "(<int> &^ <int>)",
			"(<int> << (i & 7))", "(<int> >> (j & 7))", "(-<int>)", "(^<int>)", "int(int8(i + <int>))", "min(<int>, <int>)", "max(<int>, j)", "f()",
			"(<pair>).sum()", "ps.spoil()", "sm.sum()", "o.sum()", "total(<int>, <int>)", "total(<slice>...)", "doubled(<int>)", "first(<slice>)",
			"func(k int) int { k++; return k + <int> }(<int>)", "<effect>",
		},
	},
	"effect": {{"bump()", "st.add(1)", "len(swap())"}, {"ps.add(<int>)"}},
	"bool": {
		{"ok", "!ok", "(e == nil)", "(p == &j)"},
		{"(<int> < <int>)", "(<int> == <int>)", "(<bool> && <bool>)", "(<bool> || <bool>)", "(<pair> == st)", "(e != <any>)", "(s > \"s1\")"},
	},
	"slice": {{"a", "b", "arr[:]", "st.in[:]"}, {"[]int{<int>, <int>}", "append(<slice>[:1:1], <int>)", "append(a[:1], <int>)", "<slice>[:2:2]"}},
	"pair":  {{"st", "(*ps)", "o.pair", "(pair{})"}, {"(pair{x: <int>, y: <int>})", "(pair{st.y, st.x, arr})", "(pair{in: [2]int{<int>, <int>}})"}},
	"any":   {{"any(nil)", "any(s)", "any(u)"}, {"any(<int>)", "any(count(<int>))", "any(<pair>)", "any(sm)"}},
	"func":  {{"st.sum", "ps.sum", "sm.sum", "o.sum", "f"}, {"func() int { return i + st.y }", "(<pair>).sum", "count(<int>).sum"}},
	"statement": {
		{
			"i++", "u += 99", "i, j = j, i", "a, b = b, a", "arr = [2]int{arr[1], arr[0]}", "p = &i", "p = &a[1]", "p = &st.in[0]", "ps = &o.pair",
			"ps = o.more", "st, *ps = *ps, st", "delete(m, i&1)", "sm = ps", "sm = &o", "show()",
		},
		{
			"<place> = <int>", "<place>, <place> = <int>, <int>", "<place>, <place>, <place> = <int>, <int>, <int>", "<place>, <place> = two(<int>, <int>)",
			"<place> += <int>", "<place>--", "p, *p = &j, <int>", "a, a[0] = <slice>, <int>", "ps, ps.x = o.more, <int>", "<place>, ok = m[<int>&3]",
			"<place>, ok = e.(int)", "ok = <bool>", "b = <slice>", "st = <pair>", "*ps = <pair>", "o = outer{<pair>, ps}", "e = <any>", "f = <func>",
			"sm = <pair>", "fs = append(fs, <func>)", "copy(<slice>, <slice>)", "s += fmt.Sprint(<int>, <bool>)", "u = u*3 + uint8(i + <int>)",
			"if <bool> { <block> } else { <block> }", "if i := <int>; i > 2 { <block> }", "{ j, k := <int>, <int>; i, k := k, j; fs = append(fs, func() int { return i + k }); <block> }",
			"for k := 0; k < 3; k++ { fs = append(fs, func() int { return k }); if <bool> { continue }; <block> }",
			"for k := range 3 { <place> += k; if <bool> { break }; <block> }", "for k, v := range <slice> { <block>; <place> += k + v }",
			"for k, v := range arr { <block>; <place> += k + v }", "for i, <place> = range <slice> { <block> }", "for j = range upTo(2) { <block> }",
			"switch <int> & 3 { case 0: <block>; fallthrough; default: <block>; case 1, j: <block> }", "switch { case <bool>, <bool>: <block>; default: <block> }",
			"switch v := e.(type) { case int: <place> = v; case summer: sm = v; case nil, string: e = v; <block> }",
			"func() { defer func(k int) { <place> = k }(<int>); <block> }()", "func() { defer ps.add(<int>); <block> }()",
			"<place> = func() (r int) { defer func() { r += i }(); <block>; return <int> }()",
		},
	},
	"block": {{"<statement>"}, {"<statement>; <statement>"}},
}

var symbol = regexp.MustCompile(`<[a-z]+>`)

// generate returns the body of a function with random statements.
func generate(r *rand.Rand) string {
	const statements, maxDepth = 8, 4
	var expand func(text string, depth int) string
	expand = func(text string, depth int) string {
		return symbol.ReplaceAllStringFunc(text, func(name string) string {
			forms := grammar[strings.Trim(name, "<>")][0]
			if r.IntN(maxDepth+1) > depth {
				forms = grammar[strings.Trim(name, "<>")][1]
			}
			return expand(forms[r.IntN(len(forms))], depth+1)
		})
	}
	return variables + expand(strings.Repeat("<statement>\nshow()\n", statements), 0)
}

func TestDoubtfulFormsAreRefusedByName(t *testing.T) {
	t.Parallel()
	head := testdata(t, "head.txt")
	for body, want := range map[string]string{
		"p := pair{}; fmt.Print(p.x, p.add(1))":                            "Go leaves their order open",
		"m := map[int]int{}; _ = m[0] + func() int { m[0]++; return 1 }()": "Go leaves their order open",
		"var a [1 << 40]int; a[0]++":                                       "more than 64 MiB",
		"for { go func() { select {} }() }":                                "goroutines",
	} {
		_, err := interpret(t, head+"func entry(int) {"+body+"}")
		if u, ok := errors.AsType[*Unsupported](err); !ok || !strings.Contains(fmt.Sprint(u.What), want) {
			t.Errorf("%s: the error is %v, want a refusal with %q", body, err, want)
		}
	}
}
