package truth

import (
	"flag"
	"math/rand/v2"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// Most false statements are about clusters in which several complications meet, and few steps have that. A hunt judges only
// such steps. It is for mending, and `make truth` does not use it.
var huntFlag = flag.Int("hunt", 0, "judge only steps in which the cluster has at least this many complications")

// hunt asks each speaker about one step of a seeded run, if it finds one with enough complications.
func (j judge) hunt(seed int) {
	const draws = 20
	r := generate(seed)
	steps := slices.DeleteFunc(r.someSteps(rand.New(rand.NewPCG(uint64(seed), 0)), draws), func(step int) bool {
		return complications(&r.lab.Step(step).View) < *huntFlag
	})
	j.run(r, steps[:min(len(steps), 1)], func(*speaker) int { return 1 })
}

// nodeComplications has the conditions that count as a complication if any node meets them.
var nodeComplications = []func(n *view.Node) bool{
	func(n *view.Node) bool { return n.Loop.Own || n.Broken != 0 },
	func(n *view.Node) bool { return leads(n) && longestStall(n) > 0 },
	func(n *view.Node) bool { return !leads(n) && longestStall(n) > 0 },
	func(n *view.Node) bool { return n.Transferee != 0 },
	func(n *view.Node) bool { return n.Up && n.Removed },
	func(n *view.Node) bool { return n.Up && n.Config.Joint() },
	func(n *view.Node) bool { return n.Up && n.Term > 1 && firstUnapplied(n) != nil },
	func(n *view.Node) bool { return leads(n) && firstUnapplied(n) != nil },
	func(n *view.Node) bool {
		return leads(n) && firstUnapplied(n) != nil && firstUnapplied(n).Index < n.PendingConfIndex
	},
	(*view.Node).Starting, (*view.Node).Down, isCandidate,
}

// complications counts the kinds of unusual things in a cluster.
func complications(v *view.View) int {
	isSnapshot := func(f view.InFlight) bool { return f.Type == raftpb.MsgSnap }
	ofCluster := []bool{
		slices.ContainsFunc(v.Messages, isSnapshot),
		len(v.Links.Rules) > 0,
		len(v.Links.Cut) > 0 || len(v.Links.Groups) > 0,
		len(v.Leaders()) > 1,
		len(v.Violations) > 0,
	}
	anyNode := func(has func(*view.Node) bool) bool { return slices.ContainsFunc(v.Nodes, has) }
	return count(ofCluster, func(has bool) bool { return has }) + count(nodeComplications, anyNode)
}
