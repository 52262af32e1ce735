package processes

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/setting"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

func TestAProgramDecidesTheSettingsOfItsRaft(t *testing.T) {
	s := setting.Defaults()
	s.Nodes, s.Seed = 5, 7
	if err := checkForProgram(s, &debuggee.Program{}); err != nil {
		t.Errorf("nodes= and seed= are refused: %v", err)
	}
	s.PreVote = true
	if _, err := Start(s, &debuggee.Program{}); err == nil || !strings.Contains(err.Error(), "the program decides prevote") {
		t.Errorf("prevote=true gives the error %v", err)
	}
}

func TestAnotherKindOfClusterHasNoGroup(t *testing.T) {
	g := Of(sim.New(setting.Defaults(), nil))
	if g != nil || g.Program() != nil || g.Lines(1) != nil || g.HangingRequests(0) != nil || g.Warnings(0) != nil || g.HandlerPanics(0) != nil {
		t.Error("raftviz's own nodes have something of a program")
	}
	if err := g.CrashAtLine(LineCrash{}); err != errNoLines {
		t.Errorf("a crash at a line gives the error %v", err)
	}
}

func TestAProbeRepeatsTheLastWritesOfItsKeyAndOfOthers(t *testing.T) {
	all := []timedWrite{{0, probedWrite{key: "y"}}}
	for i := range maxProbedPuts + 1 {
		all = append(all, timedWrite{i + 1, probedWrite{key: "x", value: fmt.Sprint(i)}})
	}
	if last := lastWrites(all, "x"); len(last) != maxProbedPuts+1 || last[0].key != "y" || last[1].value != "1" {
		t.Errorf("the probe writes %v, want y, and then x from the value 1", last)
	}
}

func TestSetOfNodeLeavesTheMapOfEarlierSteps(t *testing.T) {
	earlier := map[view.NodeID]*int{1: new(1)}
	now := earlier
	setOfNode(&now, 2, new(2))
	setOfNode(&now, 1, nil)
	if len(earlier) != 1 || earlier[1] == nil || len(now) != 1 || now[2] == nil {
		t.Errorf("the maps are %v and %v, want only n1 and only n2", earlier, now)
	}
}
