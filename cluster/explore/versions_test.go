package explore

import (
	"fmt"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

var newerClusters = []view.Versions{{view.Raft37}, {view.Raft35, view.Raft37, view.Raft37, view.Raft35}}

func TestCorrectNodesOfRaft37BreachNothing(t *testing.T) {
	seeds := labtest.Size(1, 100)
	for _, versions := range newerClusters {
		o := Options{Nodes: 3, Steps: 3000, Faults: AllFaults, Seed: 1, Seeds: seeds, Workers: 2, Contract: true, Recovery: true, Raft: versions}
		result, err := Search(t.Context(), o, func(int) {})
		if err != nil || result.Finding != nil {
			t.Errorf("raft=%v: the search ends with the error %v and the finding %+v", versions, err, result.Finding)
		}
	}
}

// The node derives the outline from raft's private fields, which differ between the versions.
func TestTheOutlineOfRaft37IsTheReadyThatIsTakenNext(t *testing.T) {
	describe := func(rd *view.Ready, messages []view.MessageGroup, reads int) string {
		return fmt.Sprint(rd.Soft, rd.Hard, rd.Entries, rd.CommittedEntries, rd.Snapshot != nil, messages, reads)
	}
	for seed := range uint64(labtest.Size(4, 200)) {
		l := runSchedule(t, Options{Nodes: 3, Faults: AllFaults, Raft: view.Versions{view.Raft37}}, seed)
		for at := 1; at < l.Len(); at++ {
			step := l.Step(at)
			if step.Kind != view.KindTake || step.Events[0].Kind != view.Took {
				continue
			}
			n, rd := l.Step(at-1).View.Node(step.Node), step.Events[0].Ready()
			got, want := describe(n.Outline(), n.Waiting.Messages.Groups(), n.Waiting.Reads), describe(rd, rd.MessageGroups(), len(rd.ReadStates))
			if got != want {
				t.Fatalf("seed %d, step %d: the outline is\n%s, but the Ready is\n%s", seed, at, got, want)
			}
		}
	}
}

// runSchedule returns a closed lab after 2,000 steps of a schedule. Every second seed limits the size of CommittedEntries.
func runSchedule(t *testing.T, o Options, seed uint64) *cluster.Lab {
	s := newSchedule(o, seed)
	parse := func(line string) command.Command {
		c, err := command.Parse(line)
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	settings := command.Settings(parse(s.next(nil)).Args)
	settings.CommittedSize = seed % 2 * 100
	l, err := cluster.New(settings, "")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	for l.Len() < 2000 {
		_, _ = parse(s.next(l)).Do(l) // a schedule also has commands that are not possible
	}
	return l
}
