//go:build unix

package differences

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// A move is some commands. $n and $other are nodes that are up, and $led is one that knows a leader. $ask is a put or a read.
var (
	plainMoves = []string{"run $ticks", "campaign $n", "tick $n $ticks", "$ask $led", "$put $led; $ask $led"}
	crashMoves = slices.Concat(plainMoves, []string{"crash $n; restart $n", "restart $down"})
	faultMoves = slices.Concat(crashMoves, []string{
		"isolate $n", "cut $n->$other", "heal", "crash $n", "$put $leader; ready $leader; crash $leader; settle; restart $leader",
	})

	// families has the moves of each kind of script.
	families = [][]string{
		plainMoves,
		faultMoves,
		slices.Concat(faultMoves, []string{"campaign $n; $ask $n", "crash $n; restart $n; settle; $ask $n"}),
		slices.Concat(crashMoves, slices.Repeat([]string{"add $new; settle; run 2", "remove $spare; settle; run 2"}, 2)),
		slices.Concat(crashMoves, slices.Repeat([]string{
			"$put $leader; fill $entries", "isolate $follower; $put $leader; fill $entries; settle; $put $leader; settle; heal; run 2",
		}, 2)),
	}
)

// generator writes a script, and runs it in a lab to know which commands are possible.
type generator struct {
	*rand.Rand
	lab   *session.Session
	of    Program
	lines []string
}

// generate returns the script of a seed. It ends without faults, and with a get of each key on each node.
func generate(t *testing.T, of Program, seed uint64) []string {
	g := generator{Rand: rand.New(rand.NewPCG(seed, 0)), lab: session.New(""), of: of}
	defer g.lab.Close()
	g.lines = []string{fmt.Sprintf("cluster nodes=%d seed=%d", []int{1, 3, 3, 3, 3, 5}[g.IntN(6)], seed)}
	do(t, g.lab, g.lines[0]+labSettings[of])
	g.play("settle; " + g.oneOf("campaign 1", "run 22"))
	for range 10 {
		g.play(g.oneOf(families[seed%uint64(len(families))]...))
	}
	for range g.lab.View().Nodes {
		g.play("restart $down")
	}
	g.play("heal; run 25")
	for _, n := range g.lab.View().Nodes {
		g.play(fmt.Sprintf("get x via %[1]d; get y via %[1]d", n.ID))
	}
	return g.lines
}

// oneOf returns "none" for no choice, which no command accepts.
func (g *generator) oneOf(choices ...string) string {
	if len(choices) == 0 {
		return "none"
	}
	return choices[g.IntN(len(choices))]
}

func (g *generator) node(test func(*view.Node) bool) string {
	var ids []string
	for _, id := range g.lab.View().Where(test) {
		ids = append(ids, fmt.Sprintf("%d", id))
	}
	return g.oneOf(ids...)
}

// play adds the commands of a move up to the first impossible one, and settles.
func (g *generator) play(move string) {
	v, isUp := g.lab.View(), func(n *view.Node) bool { return n.Up }
	move = strings.NewReplacer(
		"$new", fmt.Sprint(len(v.Nodes)+1), "$n", g.node(isUp), "$other", g.node(isUp),
		"$leader", g.node(func(n *view.Node) bool { return n.ID == v.Leader() }),
		"$led", g.node(func(n *view.Node) bool { return n.Up && n.Lead != 0 }),
		"$follower", g.node(func(n *view.Node) bool { return n.Up && n.ID != v.Leader() }),
		"$spare", g.node(func(n *view.Node) bool { return n.Up && len(n.Config.Voters) > 2 }),
		"$down", g.node(func(n *view.Node) bool { return !n.Up && !n.Removed }),
		"$ticks", fmt.Sprint(1+g.IntN(15)), "$entries", fmt.Sprint(8+g.IntN(18)),
	).Replace(move)
	for _, line := range labtest.Lines(move + "; settle") {
		line = g.withRequest(line)
		if _, err := g.lab.Do(line); err != nil {
			return
		}
		g.lines = append(g.lines, line)
	}
}

// withRequest fills in $put and $ask. raftexample has only puts that do not wait.
func (g *generator) withRequest(line string) string {
	put := fmt.Sprintf("put %s %d", g.oneOf("x", "y"), len(g.lines))
	ask := g.oneOf(put, put, put+" nowait", "read x")
	if g.of == Raftexample {
		put, ask = put+" nowait", put+" nowait"
	}
	return strings.NewReplacer("$put", put+" via", "$ask", ask+" via").Replace(line)
}
