//go:build unix

package debug_test

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/labtest"
)

// generator writes functions whose statements tell their lines and values: see testdata/lines/judged.go. They hide each
// other's variables, and leave their loops in all ways.
type generator struct {
	*rand.Rand
	strings.Builder
	labels int
}

const generatedNames = "abc"

func (g *generator) name() string { return string(generatedNames[g.IntN(len(generatedNames))]) }

func (g *generator) linef(format string, args ...any) { fmt.Fprintf(g, format+"\n", args...) }

func (g *generator) value() string { return fmt.Sprintf("at(%s + %d)", g.name(), g.IntN(9)) }

// block writes statements. loops has the labels of the loops around them.
func (g *generator) block(depth int, loops []string) {
	if g.IntN(2) == 0 {
		g.linef("%s := %s", g.name(), g.value())
	}
	for range 1 + g.IntN(3) {
		g.linef(`tell("a", a, "b", b, "c", c)`)
		g.statement(depth, loops)
	}
}

func (g *generator) statement(depth int, loops []string) {
	const maxDepth, maxLoops = 3, 2 // no line runs more often than a command records it
	kind := g.IntN(8)
	switch {
	case kind == 0 && depth < maxDepth:
		g.linef("if %s := %s; %[1]s%%2 == 0 {", g.name(), g.value())
		g.block(depth+1, loops)
		g.linef("} else if %s%%2 == 0 {", g.value())
		g.block(depth+1, loops)
		g.linef("}")
	case kind == 1 && depth < maxLoops:
		g.labels++
		label := fmt.Sprint("loop", g.labels)
		g.linef("%s:\nfor i := 0; at(i) < 2; i++ {\nif false { break %[1]s }", label)
		g.block(depth+1, append(slices.Clip(loops), label))
		g.linef("}")
	case kind == 2 && depth < maxDepth:
		g.linef("func() {")
		g.block(depth+1, nil)
		g.linef("}()")
	case kind == 3 && loops != nil:
		g.linef("if %s%%2 == 0 {\n%s %s\n}", g.value(), []string{"break", "continue"}[g.IntN(2)], loops[g.IntN(len(loops))])
	case kind == 4:
		g.linef("*(&%s) = %s", g.name(), g.value())
	case kind == 5:
		g.linef("counter = %s", g.value())
	default:
		g.linef("%s = %s", g.name(), g.value())
	}
}

// generated returns a file whose function generated calls the others.
func generated(functions int) string {
	g := &generator{Rand: rand.New(rand.NewPCG(1, 2))}
	calls := ""
	g.linef("package main")
	for i := range functions {
		g.linef("func generated%d(a, b, c int) {\n{", i)
		g.block(0, nil)
		g.linef("}\n}")
		calls += fmt.Sprintf("generated%d(1, 2, 3)\n", i)
	}
	return g.String() + "func generated() {\n" + calls + "}\n"
}

// asTold writes a recorded line in the form of a line that the program has told.
func asTold(l *linelog.Line, told string) string {
	text, variables := fmt.Sprint(filepath.Base(l.File), ":", l.Line), l.Variables()
	for _, match := range toldName.FindAllStringSubmatch(told, -1) {
		i := slices.IndexFunc(variables, func(v linelog.Variable) bool { return v.Name == match[1] })
		if field, isOfBox := strings.CutPrefix(match[1], "box."); i < 0 && isOfBox { // a method has it under the receiver's name
			i = slices.IndexFunc(variables, func(v linelog.Variable) bool { return v.Name == "s."+field })
		}
		if i >= 0 && !variables[i].IsUnreadable {
			text += " " + match[1] + "=" + variables[i].Value
		}
	}
	return text
}

var (
	toldName = regexp.MustCompile(` ([\w.\[\]]+)=`)
	tells    = regexp.MustCompile(`[^\w](at|tell)\(`)
)

func TestLinesAndValuesAreThoseThatTheProgramTells(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir, toldPath := module(t, edited(t, "\treadyLoop(ctx,", "\tjudged()\n\tgenerated()\n\treadyLoop(ctx,")), t.TempDir()+"/told"
	write(t, dir+"/judged.go", read("testdata/lines/judged.go"))
	write(t, dir+"/generated.go", generated(100))
	r := start(t, buildWithLines(t, dir, "--told", toldPath))
	r.do("cluster nodes=1")
	lines := slices.DeleteFunc(slices.Clone(r.Lab().Processes().Lines(1).Lines), func(l *linelog.Line) bool {
		return l.IsEntry || !tells.MatchString(" "+r.sourceOf(l.Site))
	})
	told := strings.Split(strings.TrimSpace(read(toldPath)), "\n")
	for i := range min(len(told), len(lines)) {
		if got := asTold(lines[i], told[i]); got != told[i] {
			t.Fatalf("line %d is recorded as\n%s, but was\n%s", i, got, told[i])
		}
	}
	if len(lines) != len(told) || len(told) < 1000 {
		t.Errorf("%d lines are recorded, and the program has told %d", len(lines), len(told))
	}
}
