package condition

import (
	"fmt"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/expr-lang/expr/builtin"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// unstable has values with an order or an address that Go chooses.
var unstable = []string{
	`{a: 1, b: "x", c: 2.5, d: nil, e: [1]}`, `groupBy(1..12, #)`, `groupBy(1..3, node(#))`, `groupBy(1..5, entry(1, 5))`,
	`groupBy([1, 1.0, "1", nil, true], #)`, `groupBy(1..5, 0 / 0)`, `node(leader).progress`, `node(1)`, `messages`,
	`[[messages[0].sent]]`, `[$env, entry(1, 5)]`, `node(1).String`, `timezone("Asia/Shanghai")`,
}

// results returns the value of an expression, and what a failed condition says about it.
func results(text string, v *view.View) (all string, compiles bool) {
	x, err := CompileExpression(text)
	if err != nil {
		return "", false
	}
	c := Condition{text: "[" + text + "] == nil"}
	return fmt.Sprint(x.Value(v)) + say.English(c.Explain(v)), true
}

func TestEveryBuiltinAlwaysGivesTheSameResult(t *testing.T) {
	v, hexadecimal := exampleView(t), regexp.MustCompile(`0x[0-9a-f]{4}`)
	forms := []string{"%s(%s)", "%s([%s], #)", "%s(%s, %[2]s)", "map(filter([%[2]s], true), ::%[1]s(#))"}
	for _, name := range labtest.Sample(builtin.Names, 5) {
		calls := []string{name + "()", "::" + name + "()"}
		for _, value := range unstable {
			for _, form := range forms[:labtest.Size(2, len(forms))] {
				calls = append(calls, fmt.Sprintf(form, name, value))
			}
		}
		for _, call := range calls {
			want, compiles := results(call, v)
			for i := 0; compiles && i < labtest.Size(1, 10); i++ {
				if got, _ := results(call, v); got != want || hexadecimal.MatchString(got) {
					t.Errorf("%s is %.200q, and then %.200q", call, want, got)
					break
				}
			}
		}
	}
}

func TestMapsAreListedInTheOrderOfTheirKeys(t *testing.T) {
	v := exampleView(t)
	for text, want := range map[string]string{
		`keys({b: 1, a: 2, c: 0})`:        `["a", "b", "c"]`,
		`values({b: 1, a: 2, c: 0})`:      `[2, 1, 0]`,
		`toPairs(groupBy([10, 9], #))`:    `[[9, [9]], [10, [10]]]`,
		`string(groupBy([10, 9], #))`:     `"map[9:[9] 10:[10]]"`,
		`string(groupBy(1..2, node(#)))`:  `"map[n1:[1] n2:[2]]"`,
		`string([nil, 1.5, "a", {b: 1}])`: `"[<nil> 1.5 a map[b:1]]"`,
	} {
		if got, err := (&Expression{text: text}).Value(v); got != want {
			t.Errorf("%s is %s, want %s; %v", text, got, want, err)
		}
	}
}

func TestAnExcerptIsTheBeginningOfTheValue(t *testing.T) {
	v := exampleView(t)
	for _, text := range append([]string{`repeat("é\x00鍵", 30)`, `["a", repeat("😀", 30)]`}, unstable...) {
		x := &Expression{text: text}
		whole, _ := x.Value(v)
		for limit := 0; limit < 100; limit += labtest.Size(7, 1) {
			got, rest, _ := x.Excerpt(v, limit)
			if got != whole[:min(limit, len(whole))] || (rest == "") != (got == whole) {
				t.Fatalf("%d bytes of %s are %s, with the rest %q", limit, whole, got, rest)
			}
		}
	}
	seen := map[string]bool{}
	for _, end := range []string{`"a", "b"`, `"ab", ""`, strconv.Quote(`a", "b`), `1`, `"1"`, `{a: 1}`, `{b: 1}`} {
		_, rest, _ := (&Expression{text: `["a long text", ` + end + `]`}).Excerpt(v, 5)
		if seen[rest] {
			t.Errorf("the digest does not tell %s from another end", end)
		}
		seen[rest] = true
	}
}

func heap() (kept, allocated int) {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc), int(m.TotalAlloc)
}

func TestALargeValueIsNeitherKeptNorWrittenOut(t *testing.T) {
	const size = 4 << 20
	v := exampleView(t)
	for _, form := range labtest.Sample([]string{`s`, `[s, s]`, `{(s): 1}`, `map([s], #)`, `split(s, "x")`}, 5) {
		text := fmt.Sprintf(`let s = repeat("%s", %d); %s`, strings.Repeat(`\x00`, 8), size/8, form)
		x, c := &Expression{text: text}, &Condition{text: text + " != nil"}
		keptBefore, before := heap()
		_, _, err := x.Excerpt(v, 100)
		holds, _ := c.Holds(v)
		if kept, after := heap(); err != nil || !holds || kept-keptBefore > size/4 || after-before > 3*size {
			t.Errorf("%s keeps %d bytes, and allocates %d; %v", form, kept-keptBefore, after-before, err)
		}
		runtime.KeepAlive([]any{x, c})
	}
}

func TestEntriesInFlightAreDecodedOnlyIfTheyAreUsed(t *testing.T) {
	v := exampleView(t)
	for _, text := range []string{`messages`, `[toJSON(messages)]`, `map(take(messages, 1), (# ?? 0)[lower("ENTRIES")])`, `$env`} {
		x, err := CompileExpression(text)
		if err != nil {
			t.Fatal(text, err)
		}
		if got, err := x.Value(v); !strings.Contains(got, "put x=1") {
			t.Errorf("%s is %s; %v", text, got, err)
		}
	}
	const size = 1 << 20
	v.Messages[0].Entries[0].Data = kv.Put{Key: "x", Val: strings.Repeat("v", size)}.Encode()
	v.Messages = slices.Repeat(v.Messages[:1], 100)
	for text, most := range map[string]int{`map(messages, .type)`: size, `all(messages, len(.entries) > 0)`: 10 * size} {
		_, before := heap()
		_, err := (&Expression{text: text}).Value(v)
		if _, after := heap(); err != nil || int(after-before) > most {
			t.Errorf("%s allocates %d bytes, want at most %d; %v", text, after-before, most, err)
		}
	}
}
