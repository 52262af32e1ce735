package condition

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/builtin"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

// doubled returns declarations of a0 to a40, each of which has the one before twice.
func doubled(first, format string) string {
	text := "let a0 = " + first + "; "
	for i := range 40 {
		text += fmt.Sprintf("let a%d = %s; ", i+1, strings.ReplaceAll(format, "_", fmt.Sprint("a", i)))
	}
	return text
}

const longText = `let s = repeat("x", 400000); `

var expensive = []string{
	`let a = 1..9000; all(a, all(a, all(a, true)))`,
	`len(reduce(1..40, #acc + #acc, "x")) > 0`,
	`len(string(reduce(1..60, [#acc, #acc], 1))) > 0`,
	`len(toJSON(reduce(1..9000, [#acc], 1))) > 0`,
	`let a = 1..9000; len(map(filter(a, true), count(a, # > 0))[0:]) > 0`,
	`let a = 1..90000; all(a, sum(a) > 0)`,
	`let a = 1..90000; all(a, 90000 in a)`,
	`let a = 1..90000; len(flatten(map(a, a))) > 0`,
	`len(uniq(1..90000)) > 0`,
	`len(1..100000000) > 0`,
	`len(-9223372036854775807..9223372036854775807) > 0`,
	`let a = 1..9000; len(map(a, map(a, ({x: 1})))) > 0`,
	`all(1..90000, timezone("UTC") != nil)`,
	doubled(`"x"`, "_ + _") + `len(a40) > 0`,
	doubled(`[1]`, "[_, _]") + `a40 == a40`,
	doubled(`[1]`, "{x: _, y: _}") + `a40 == a40`,
	doubled(`[1]`, "concat(_, _)") + `len(a40) > 0`,
	doubled(`"x"`, "toJSON(_)") + `len(a40) > 0`,
	longText + `len(repeat(s, 900000)) > 0`,
	longText + `len(replace(s, "", s)) > 0`,
	longText + `len(join(split(s, ""), s)) > 0`,
	longText + `all(1..90000, len(s) > 0)`,
	longText + `s matches "(x?){900}(x?){900}y"`,
	longText + `s matches s`,
}

func TestAnExpensiveConditionEnds(t *testing.T) {
	v := exampleView(t)
	for _, text := range labtest.Sample(expensive, 18) {
		c, err := Compile(text)
		if err != nil {
			t.Errorf("%.70s: %v", text, err)
			continue
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err = c.Holds(v)
		runtime.ReadMemStats(&after)
		if bytes := after.TotalAlloc - before.TotalAlloc; !errors.Is(err, ErrLimit) || bytes > 256<<20 {
			t.Errorf("%.70s: allocates %d MiB and gives %.100v", text, bytes>>20, err)
		}
		if explained := (say.Printer{}).Say(c.Explain(v)); len(explained) > 5*maxLength {
			t.Errorf("%.70s: the explanation has %d bytes", text, len(explained))
		}
	}
}

func BenchmarkExpensive(b *testing.B) {
	v := exampleView(b)
	for i, text := range expensive {
		b.Run(fmt.Sprint(i), func(b *testing.B) {
			c, _ := Compile(text)
			for b.Loop() {
				_, _ = c.Holds(v)
			}
		})
	}
}

func nested(format string) string {
	text := "step"
	for range 50 {
		text = strings.Replace(format, "_", text, 1)
	}
	return text + " == 1"
}

func TestCompilingIsNotExponential(t *testing.T) {
	for _, format := range []string{"(_ ?: 1)", "(1 < _ < 3 ? 1 : 0)", "(_ in 1..2 ? 1 : 0)", "node(_).id"} {
		if _, err := Compile(nested(format)); !errors.Is(err, errComplex) {
			t.Errorf("%s: %v", format, err)
		}
	}
	for _, name := range labtest.Sample(append(builtin.Names, "$env.x", "node(1).String"), 8) {
		for _, arguments := range []string{"(_)", "([1], _)", "(_)?.x()"} {
			if allocations := testing.AllocsPerRun(1, func() { _, _ = Compile(nested(name + arguments)) }); allocations > 100_000 {
				t.Errorf("%s%s: %v allocations", name, arguments, allocations)
			}
		}
	}
}

func TestTheBudgetChangesNoResult(t *testing.T) {
	v := exampleView(t)
	for _, text := range []string{
		`step in 0..1000000000`, `all(1..300, all(1..300, # > 0))`, `sum(1..100000) > 0`, `1 < leader < 3`,
		`entry(1, 99)?.data ?? "none"`, `entry(1, 99)?.data == nil`, `entry(1, 99) == entry(2, 99)`, `entry(1, 99)?.data == "x"`,
		`node(1).kv == node(2).kv`, `"x" in node(1).kv`, `node(1).role in ["leader", "follower"]`, `string(node(1))`,
		`map(filter(messages, .from > 0), .type + "!")`, `sortBy(map(1..3, node(#)), .term)[0].id`, `groupBy(1..9, # % 2)`,
		`node(1).role matches "^(lead|follow)er$"`, `reduce(1..5, #acc * #)`, `{"a": [1, 2]}["a"][1:]`, `count([true, false])`,
		`join(sort(uniq(split("b,a,b", ","))), "-")`, `replace(repeat("ab", 3), "a", "", 2)`, `fromJSON(toJSON(leaders))`,
		`trim(" a ") + trim("xax", "x")`, `date("2020-01-02").Year()`, `int("x")`, `entry(1, 99).data == ""`, `$env.step`,
		`let n = node(1); n.progress[2].match + len(n.voters)`, `findLast(1..5, # < 3)`, `violations == []`, `join(["a"])`,
	} {
		c, err := Compile("[" + text + "] != nil")
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		c.begin(v)
		plain, _ := expr.Compile(text, c.reader.options()...)
		metered, _ := c.budget.compile(text, &c.reader)
		if got, want := fmt.Sprint(expr.Run(metered, &c.reader.env)), fmt.Sprint(expr.Run(plain, &c.reader.env)); got != want {
			t.Errorf("%s is %s, want %s", text, got, want)
		}
	}
}

func TestTextsDoNotCountAsElements(t *testing.T) {
	c, _ := Compile(longText + `len(s + s + s + s) < len(string([s, s, s, s]))`)
	if holds, err := c.Holds(exampleView(t)); !holds {
		t.Error(err)
	}
}

func TestEachEvaluationHasAWholeBudget(t *testing.T) {
	c, _ := Compile(`let s = repeat("x", 900000); all(1..10, s != "")`)
	for range 10 {
		if holds, err := c.Holds(exampleView(t)); !holds {
			t.Fatal(err)
		}
	}
}
