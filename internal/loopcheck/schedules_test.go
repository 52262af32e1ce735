package loopcheck

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// graph says for each call which earlier calls it waits for.
type graph [advance + 1][]int

// randomGraph returns the required order with a few more edges. It can lack a required one.
func randomGraph(r *rand.Rand, lacksEdge bool) (g graph) {
	edges := slices.Clone(required)
	if i := r.IntN(len(edges)); lacksEdge {
		edges = slices.Delete(edges, i, i+1)
	}
	for range r.IntN(3) {
		to := 1 + r.IntN(advance)
		edges = append(edges, [2]int{r.IntN(to), to})
	}
	for _, e := range edges {
		g[e[1]] = append(g[e[1]], e[0])
	}
	return g
}

func (g graph) orders(first, second int) bool {
	return first == second || slices.ContainsFunc(g[second], func(call int) bool { return g.orders(first, call) })
}

func (g graph) isWrong() bool {
	return slices.ContainsFunc(required, func(pair [2]int) bool { return !g.orders(pair[0], pair[1]) })
}

// withGoroutines returns a loop with a go statement for each call, in this order.
func (g graph) withGoroutines(order []int) string {
	code := "var done [8]chan bool\nfor i := range done { done[i] = make(chan bool) }\n"
	for _, call := range order {
		waits := ""
		for _, before := range g[call] {
			waits += fmt.Sprintf("<-done[%d]; ", before)
		}
		code += fmt.Sprintf("go func() { %s%s; close(done[%d]) }()\n", waits, calls[call], call)
	}
	return code + "for _, c := range done { <-c }"
}

// withSelect returns a loop with a case for each call, in this order.
func (g graph) withSelect(order []int) string {
	code := "var done [8]bool\nready := make(chan bool); close(ready)\nwhen := map[bool]chan bool{true: ready}\nfor range done { select {\n"
	for _, call := range order {
		terms := []string{fmt.Sprintf("!done[%d]", call)}
		for _, before := range g[call] {
			terms = append(terms, fmt.Sprintf("done[%d]", before))
		}
		code += fmt.Sprintf("case <-when[%s]: %s; done[%d] = true\n", strings.Join(terms, " && "), calls[call], call)
	}
	return code + "} }"
}

func TestTheOrderOfGoStatementsAndCasesDoesNotChangeTheVerdict(t *testing.T) {
	t.Parallel()
	for seed := range labtest.Size(1, 8) {
		r := rand.New(rand.NewPCG(uint64(seed), 3))
		g := randomGraph(r, seed%4 != 3)
		for _, order := range labtest.Sample([][]int{r.Perm(len(calls)), {0, 1, 2, 3, 4, 5, 6, 7}}, 2) {
			for _, code := range labtest.Sample([]string{g.withSelect(order), g.withGoroutines(order)}, 2) {
				t.Run(fmt.Sprint(seed), func(t *testing.T) {
					t.Parallel()
					_, f, err := check(t, inLoop(code), 1)
					if err != nil || (f != nil) != g.isWrong() || f != nil && f.Unordered == "" {
						t.Errorf("wrong is %v, but the result is %+v, %v:\n%s", g.isWrong(), f, err, code)
					}
				})
			}
		}
	}
}
