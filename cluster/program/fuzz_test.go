package program

import (
	"strings"
	"testing"
)

// FuzzLoop checks that any code is refused, fails or comes back for the next Ready. An error names the file.
func FuzzLoop(f *testing.F) {
	f.Add("n.SaveWAL(rd.HardState, rd.Entries[1:]); defer n.Advance()", "")
	f.Add("a: for i, m := range rd.Messages { switch m.Type { case 3: n.Send(rd.Messages[i:]); default: break a } }", "")
	f.Add(`for s := "x"; len(s) < 9; s += s { m[s]++; println(min(1, 2), make([]int, 3)) }`, "var m = map[string]int{}")
	f.Add("select { case r, ok := <-n.Ready(): _, _ = f(r), ok }", "func f[T any](x T) (y []T) { y = append(y, x); return }")
	f.Add("var x any = &t{}; if v, ok := x.(*t); ok { func() { v.f(1) }() }", "type t struct{ a [2]int }\nfunc (p *t) f(i ...int) { p.a[i[0]]++ }")
	f.Fuzz(func(t *testing.T, code, declarations string) {
		p, err := compile("loop.go", with(code)+declarations)
		if err == nil {
			_, _, err = p.Plan(full)
		}
		if err != nil && !strings.HasPrefix(err.Error(), "loop.go") {
			t.Errorf("the error does not begin with the file: %q", err)
		}
	})
}
