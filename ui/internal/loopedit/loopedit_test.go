package loopedit

import (
	"strings"
	"testing"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func loopOf(t *testing.T, text string) view.Loop {
	t.Helper()
	loop, err := view.ParseLoop(strings.Fields(text))
	if err != nil {
		t.Fatal(err)
	}
	return loop
}

func TestChangesOfALoop(t *testing.T) {
	loop := loopOf(t, "save-wal send advance")
	for want, got := range map[string]view.Loop{
		"save-wal advance":              new(Switches).Switch(loop, view.Send),
		"save-wal send advance publish": new(Switches).Switch(loop, view.Publish),
		"empty":                         new(Switches).Switch(loopOf(t, "send"), view.Send),
		"send save-wal advance":         Place(loop, view.Send, -1),
		"send advance save-wal":         Place(loop, view.SaveWAL, 7),
		"save-wal publish send advance": Place(loop, view.Publish, 1),
		"default":                       Place(new(Switches).Switch(view.Loop{}, view.SaveWAL), view.SaveWAL, 1),
	} {
		if got.String() != want {
			t.Errorf("the loop is %q, want %q", got, want)
		}
	}
}

// Any two calls are switched off, and then on again in either order.
func TestCallsReturnToTheirPlaces(t *testing.T) {
	for _, start := range []view.Loop{{}, loopOf(t, "advance send publish save-wal")} {
		for _, a := range view.Stages() {
			for _, b := range start.Stages() {
				for _, keys := range [][]view.Stage{{a, a}, {a, b, b, a}, {a, b, a, b}} {
					var sw Switches
					loop := start
					for _, s := range keys {
						loop = sw.Switch(loop, s)
					}
					if loop != start {
						t.Errorf("switching %v makes %q of %q", keys, loop, start)
					}
				}
			}
		}
	}
}

func TestTheRowsDoNotGiveTheUsualOrderAway(t *testing.T) {
	const want = "send advance append-storage apply-snapshot publish save-snapshot save-wal trigger-snapshot"
	if got := view.LoopOf(Rows(loopOf(t, "send"))).String(); got != want {
		t.Errorf("the rows are %s", got)
	}
}

func TestGivenReturnsTheLastLoopOfANode(t *testing.T) {
	commands := []string{"loop all a.go", "loop 1 send", "loop 2 publish", "first 1 loop 2 advance", `put "loop all" 1`}
	for id, want := range map[view.NodeID]string{1: "send", 2: "advance"} {
		if got, isGoFile := Given(commands, nil, id); got.String() != want || isGoFile {
			t.Errorf("%v has the loop %q, in Go: %t; want %q", id, got, isGoFile, want)
		}
	}
	if _, isGoFile := Given(commands, nil, 3); !isGoFile {
		t.Error("n3 has no loop in Go")
	}
}

func TestAMistakeIsOneThatTheLoopHas(t *testing.T) {
	b := &view.Breach{Obligation: rule.SaveBeforeSend}
	for loop, want := range map[string]Mistake{
		"send save-wal":               {view.Send, view.SaveWAL},
		"send":                        {Needed: view.SaveWAL},
		"save-wal send save-snapshot": {view.Send, view.SaveSnapshot},
		"default":                     {},
	} {
		if got := MistakeOf(loopOf(t, loop), b); got != want {
			t.Errorf("the mistake of %q is %v, want %v", loop, got, want)
		}
	}
	b.Source = &view.Source{}
	if got := MistakeOf(loopOf(t, "send"), b); got != (Mistake{}) {
		t.Errorf("a loop in Go has the mistake %v", got)
	}
}

func TestBlameNamesTheMistakeThatLeadsToTheHarm(t *testing.T) {
	loop := loopOf(t, "save-snapshot append-storage advance send publish save-wal")
	breaches := []*view.Breach{
		{Node: 1, Obligation: rule.SaveBeforeSend}, {Node: 1, Obligation: rule.KeepPromises},
		{Node: 2, Obligation: rule.SaveBeforeApply}, {Node: 1, Obligation: rule.SaveBeforeAdvance},
	}
	end := &view.View{Nodes: []*view.Node{{ID: 1, Loop: loop, Up: true}, {ID: 2, Loop: loop, Up: true}}}
	if m, first := Blame(end, end, breaches); m != (Mistake{view.Publish, view.SaveWAL}) || first != breaches[2] {
		t.Errorf("the mistake is %v, first in %+v", m, first)
	}
	end.Nodes[0].Failure = say.New("%s", "a panic")
	if m, first := Blame(end, end, breaches); m != (Mistake{view.Send, view.SaveWAL}) || first != breaches[0] {
		t.Errorf("after n1 has stopped, the mistake is %v, first in %+v", m, first)
	}
	down := &view.View{Nodes: []*view.Node{{ID: 1}, {ID: 2}}}
	if m, _ := Blame(down, end, breaches); m.Early == view.Send {
		t.Errorf("after n1 has failed to start, the mistake is %v", m)
	}
}
