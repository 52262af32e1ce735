package main

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// movesPerScript is enough for several snapshots and restarts.
const movesPerScript = 30

// loopsInGo are relative to the root of the repository.
var loopsInGo = []string{
	"cluster/session/testdata/released/loops/parallel.go",
	"cluster/session/testdata/released/loops/prints.go",
	"internal/tools/stepdiff/testdata/parts.go",
}

// generator plays each line at once, so that the next one can fit the state. A refused line is compared too.
type generator struct {
	*rand.Rand
	player   *player
	outcomes []outcome
	async    bool
	// rules are the few that the script breaks and obeys. With all rules at once, no cluster would get far.
	rules []rule.Rule
}

// generate makes and plays the script of a seed. The seeds take the rules in turn, so each rule is as frequent.
func generate(h header, seed uint64) []outcome {
	g := &generator{Rand: rand.New(rand.NewPCG(seed, 0)), player: newPlayer(h)}
	defer g.player.session.Close()
	all := rule.Every.Rules()
	first := all[seed%uint64(len(all))]
	g.async = first.Applies(true) && (!first.Applies(false) || g.oneIn(3))
	g.rules = []rule.Rule{first, pick(g, rule.All()), pick(g, rule.All())}
	g.startCluster(seed)
	g.do("violate %v", first)
	moves := []func(){g.work, g.work, g.fallBehind, g.fallBehind, g.crash, g.restart, g.changeRule, g.changeMembers, g.disturb}
	if !g.async && g.oneIn(2) {
		moves = append(moves, g.changeLoop, g.changeLoop)
	}
	for range movesPerScript {
		pick(g, moves)()
	}
	return g.outcomes
}

func pick[T any](g *generator, list []T) T { return list[g.IntN(len(list))] }

func (g *generator) oneIn(n int) bool { return g.IntN(n) == 0 }

func (g *generator) oneOf(texts ...string) string { return pick(g, texts) }

func (g *generator) nodes() []*view.Node { return g.player.session.View().Nodes }

// node returns a node that is up, or else n1.
func (g *generator) node() view.NodeID {
	up := slices.DeleteFunc(slices.Clone(g.nodes()), func(n *view.Node) bool { return !n.Up })
	if len(up) == 0 {
		return 1
	}
	return pick(g, up).ID
}

func (g *generator) do(format string, args ...any) {
	g.outcomes = append(g.outcomes, g.player.play(strings.TrimSpace(fmt.Sprintf(format, args...))))
}

func (g *generator) startCluster(seed uint64) {
	version := g.oneOf("raft=3.5", "raft=3.5", "raft=3.7", "raft=3.7 stepdown=true novalidation=true")
	if g.async {
		version = "raft=3.7 async=true"
	}
	g.do("cluster seed=%d nodes=%s snapshot=%d catchup=%d %s %s", seed, g.oneOf("1", "3", "3", "3", "3", "4"), 1+g.IntN(5), g.IntN(3),
		version, g.oneOf("", "", "index=10", "msgsize=0", "committedsize=60", "prevote=true checkquorum=true"))
	g.do("settle")
	g.do("campaign 1")
	g.do("settle")
}

// proceed lets the cluster run. It often stops between two stages, so that the next line meets a Ready in progress.
func (g *generator) proceed() {
	if g.player.session.View().Leader() == 0 {
		g.do("campaign %v", g.node())
	}
	g.do("first %s run 2 settled", g.oneOf("150", fmt.Sprint(1+g.IntN(40))))
}

func (g *generator) work() {
	for range 1 + g.IntN(4) {
		g.do("put %s %d", g.oneOf("x", "y"), len(g.outcomes))
	}
	g.proceed()
}

// fallBehind makes a node miss so many entries that it may need a snapshot.
func (g *generator) fallBehind() {
	n := g.node()
	g.do("put x %d", len(g.outcomes))
	g.do("step %d", 1+g.IntN(12)) // the node may have an entry, and not know that it is committed
	g.do("%s %v", g.oneOf("isolate", "crash", "crash"), n)
	g.work()
	g.work()
	g.do("heal")
	g.restart()
	if g.oneIn(2) {
		g.stopInSnapshot(n)
	}
	g.proceed()
}

// stopInSnapshot changes something while a node processes the leader's snapshot.
func (g *generator) stopInSnapshot(n view.NodeID) {
	g.do(`first 80 until node(%d).stage == "save-snapshot" || node(%[1]d).appendStage == "save-snapshot" within 3`, n)
	g.do("stage %v %d", n, 1+g.IntN(3))
	if g.oneIn(2) {
		g.do("%s %v", g.oneOf("crash", "snapshot"), n)
		return
	}
	g.do("obey %v on %v", g.rules[0], n) // a mistake can outlast its rule
	g.do("ready %v", n)
	g.do("violate %v on %v", g.rules[0], n)
}

func (g *generator) crash() {
	stage := pick(g, slices.Concat(view.Stages(), view.Stages(), view.StartStages(), []view.Stage{view.SendResponses, view.ReportApplied}))
	g.do("crash %v %s %s", g.node(), g.oneOf("", "at "+stage.String()), g.oneOf("", "power"))
	g.work()
	g.restart()
}

// restart starts each node that is down.
func (g *generator) restart() {
	for _, n := range g.nodes() {
		switch {
		case n.Up || n.Removed:
		case n.Failure != nil && g.oneIn(3): // its files may be damaged for good
			g.do("wipe %v", n.ID)
			g.do("restart %v", n.ID)
		case g.oneIn(5):
			g.restartWithStore(n)
		default:
			g.do("restart %v %s", n.ID, g.oneOf("", "", "slowly"))
		}
	}
}

// restartWithStore breaks the node's rules only after the command "restart", because 0.17.0 refuses it with them.
func (g *generator) restartWithStore(n *view.Node) {
	for _, r := range n.Broken.Rules() {
		g.do("obey %v on %v", r, n.ID)
	}
	g.do("loop %v default", n.ID)
	g.do("restart %v applied=%s %s", n.ID, g.oneOf("store", "0", fmt.Sprint(g.IntN(20))), g.oneOf("", "slowly"))
	for _, r := range n.Broken.Rules() {
		g.do("violate %v on %v", r, n.ID)
	}
}

func (g *generator) changeRule() {
	if g.oneIn(10) {
		g.do("raftexample %s", g.oneOf("2020", "3.6"))
		return
	}
	g.do("%s %v %s", g.oneOf("violate", "obey"), pick(g, g.rules), g.oneOf("", "on "+g.node().String()))
}

// changeLoop gives a node a loop in Go, or one with a moved or missing stage, and often takes it back.
func (g *generator) changeLoop() {
	stages := view.Stages()
	from := g.IntN(len(stages))
	moved := stages[from]
	stages = slices.Delete(stages, from, from+1)
	if !g.oneIn(3) {
		stages = slices.Insert(stages, g.IntN(len(stages)+1), moved)
	}
	own := view.LoopOf(stages).String()
	nodes := g.oneOf("all", g.node().String())
	g.do("loop %s %s", nodes, g.oneOf("default as-code", own, own+" as-code", pick(g, loopsInGo)))
	pick(g, []func(){g.work, g.fallBehind})()
	if g.oneIn(2) {
		g.do("loop %s default %s", nodes, g.oneOf("", "as-code"))
	}
}

func (g *generator) changeMembers() {
	n, next := g.node(), len(g.nodes())+1
	g.do("%s", g.oneOf(fmt.Sprint("add ", next), fmt.Sprint("add ", next, " learner"), fmt.Sprint("remove ", n),
		fmt.Sprintf("change +%d -%d", next, n), fmt.Sprint("transfer ", n)))
	g.proceed()
}

func (g *generator) disturb() {
	lines := []string{"snapshot %v", "compact %v " + fmt.Sprint(1+g.IntN(20)), "read x via %v", "campaign %v", "stop %v", "slow-disk %v 1",
		"stall %v 2", "fail-disk %v at " + g.oneOf("save-snapshot", "save-wal", "trigger-snapshot")}
	if g.async {
		lines = append(lines, "stall %v 6 lane=apply", "stall %v 6 lane=apply", "stall %v 3 lane=append")
	}
	g.do(pick(g, lines), g.node())
	g.work()
}
