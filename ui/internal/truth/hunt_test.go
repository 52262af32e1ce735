package truth

import (
	"flag"
	"math/rand/v2"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// Most false statements are about clusters with a complication, and most steps have none. A hunt looks at few other steps,
// and so finds false statements several times as fast. It is for mending, and `make truth` does not use it.
var huntFlag = flag.Bool("hunt", false, "judge mostly the steps in which the cluster has a complication")

// hunt judges some steps of a seeded run, and asks each speaker about all of them.
func (j judge) hunt(seed int) {
	const draws, oneCalmStepIn = 4, 10
	r := generate(seed)
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	steps := slices.DeleteFunc(r.someSteps(random, draws), func(step int) bool {
		return !hasComplication(&r.lab.Step(step).View) && random.IntN(oneCalmStepIn) > 0
	})
	j.run(r, steps, func(*speaker) int { return len(steps) })
}

func hasComplication(v *view.View) bool {
	isSnapshot := func(f view.InFlight) bool { return f.Type == raftpb.MsgSnap }
	return slices.ContainsFunc(v.Messages, isSnapshot) || slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
		isFaulty := n.Loop.Own || n.Broken != 0
		isDelayed := longestStall(n) > 0 || n.Starting()
		changesMembers := leads(n) && (n.Config.Joint() || firstUnapplied(n) != nil)
		return isFaulty || isDelayed || changesMembers || n.Transferee != 0
	})
}
