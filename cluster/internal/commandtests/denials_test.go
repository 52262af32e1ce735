package commandtests

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// A trial returns the denial that the view predicts for a request, and then makes the request.
type trial func(l *cluster.Lab, n *view.Node) (view.Denial, error)

var trials = map[string]trial{
	"campaign": func(l *cluster.Lab, n *view.Node) (view.Denial, error) { return n.DeniesCampaign(), l.Campaign(n.ID) },
	"put": func(l *cluster.Lab, n *view.Node) (view.Denial, error) {
		return n.DeniesProposal(l.View().Timing, len(kv.Put{Key: "k", Val: "v", ID: 1}.Encode())), l.Put("k", "v", n.ID)
	},
	"change": func(l *cluster.Lab, n *view.Node) (view.Denial, error) {
		cc := raftpb.ConfChangeV2{Changes: []raftpb.ConfChangeSingle{{Type: raftpb.ConfChangeRemoveNode, NodeID: 1}}}
		return n.DeniesChange(l.View().Timing, cc.Size(), false), act.Change(l.Sim, n.ID, cc.Changes, cc.Transition)
	},
	"leave-joint": func(l *cluster.Lab, n *view.Node) (view.Denial, error) {
		return n.DeniesChange(l.View().Timing, new(raftpb.ConfChangeV2).Size(), true), act.LeaveJoint(l.Sim, n.ID)
	},
}

// deniedRuns together end their commands in states with every kind of denial.
var deniedRuns = []string{
	"cluster uncommitted=10 noforwarding=true; settle; campaign 1; settle; put x 1; add 4; settle; transfer 2",
	"cluster nodes=1; settle; campaign 1; settle; add 2 learner; run 3; change +2 explicit; settle; leave-joint",
	"cluster catchup=0; settle; campaign 1; settle; isolate 3; put x 1; settle; snapshot 1; heal; until node(3).first > 1; settle; remove 1; settle",
}

// The short form tries the requests after each command, and the long form after each step.
func TestRaftRefusesExactlyWhatTheViewDenies(t *testing.T) {
	seeds, everyStep := labtest.Size(1, 4), labtest.Long()
	for i, version := range labtest.Sample([]string{"raft=3.5", "raft=3.7", "raft=3.7 async=true"}, 3) {
		var runs [][]string
		for _, run := range deniedRuns {
			runs = append(runs, labtest.Lines(run))
		}
		for seed := range seeds {
			d := draw.Dice(rand.New(rand.NewPCG(uint64(seed), uint64(i))).IntN)
			lines := []string{fmt.Sprintf("cluster seed=%d snapshot=3 catchup=1 uncommitted=150", seed), "settle", "campaign 1", "settle"}
			for range 16 {
				lines = append(lines, d.Action())
			}
			runs = append(runs, lines)
		}
		seen := map[view.Denial]int{}
		for _, lines := range runs {
			lines[0] += " " + version
			for _, prefix := range prefixesOf(lines, everyStep) {
				for name := range trials {
					labtest.ReplayInMemory(func() { tryOnEachNode(t, prefix, name, seen) })
				}
			}
		}
		t.Logf("%s: requests by denial: %v", version, seen)
		if len(seen) <= int(view.DeniedOutsideJoint) {
			t.Errorf("%s: a kind of denial was never tried", version)
		}
	}
}

// prefixesOf returns the scripts that end after each command of a run, or after each of its steps.
func prefixesOf(lines []string, everyStep bool) (prefixes [][]string) {
	s := sessionAfter(lines[:1])
	defer s.Close()
	for i := 1; i < len(lines); i++ {
		before := s.Lab().Len()
		_, _ = s.Do(lines[i])
		for steps := 1; everyStep && steps < s.Lab().Len()-before; steps++ {
			prefixes = append(prefixes, append(slices.Clone(lines[:i]), fmt.Sprintf("first %d %s", steps, lines[i])))
		}
		prefixes = append(prefixes, lines[:i+1])
	}
	return prefixes
}

func sessionAfter(lines []string) *session.Session {
	s := session.New("")
	for _, line := range lines {
		_, _ = s.Do(line) // the cluster can refuse a random line
	}
	return s
}

// tryOnEachNode needs only one replay, because a request changes only the raft of its own node.
func tryOnEachNode(t *testing.T, lines []string, name string, seen map[view.Denial]int) {
	s := sessionAfter(lines)
	defer s.Close()
	l := s.Lab()
	for _, n := range l.View().Nodes {
		if !n.Up || n.StalledTicks > 0 || n.WaitsForNil {
			continue // the request does not reach raft
		}
		step := l.Len()
		denial, err := trials[name](l, n)
		if l.Len() == step {
			t.Fatalf("%s on %v after %q: %v", name, n.ID, lines, err)
		}
		seen[denial]++
		if refusal := l.Step(step).Refusal(); (refusal != nil) != (denial != view.NoDenial) {
			t.Fatalf("%s on %v after %q: the denial is %d, and raft's refusal is %v", name, n.ID, lines, denial, refusal)
		}
	}
}
