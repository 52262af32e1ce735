package cluster

import (
	"testing"

	"pgregory.net/rapid"

	"raftviz/cluster/act"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// With any broken rules, loops and commands, nodes can stop, but the lab does not panic, every command
// ends, and the recorded steps do not change.
func TestBrokenRulesAndLoopsDoNotStopTheLab(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l, err := New(randomSettings(t), "")
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		var recorded []string
		l.Watch(func(number int) error {
			recorded = append(recorded, describeStep(l.Step(number)))
			return nil
		})
		actions := randomCommands(l)
		rules := rapid.SampledFrom(rule.Every.Rules())
		actions["violate"] = func(t *rapid.T) {
			if err := act.Violate(l.Sim, rules.Draw(t, "rule"), view.NodeID(rapid.IntRange(0, 4).Draw(t, "on"))); err != nil {
				t.Log(err)
			}
		}
		actions["obey"] = func(t *rapid.T) {
			if err := act.Obey(l.Sim, rules.Draw(t, "rule"), 0); err != nil {
				t.Log(err)
			}
		}
		actions["loop"] = func(t *rapid.T) {
			stages := rapid.SliceOfDistinct(rapid.SampledFrom(view.Stages()), rapid.ID).Draw(t, "loop")
			if err := act.SetLoop(l.Sim, view.LoopOf(stages), view.NodeID(rapid.IntRange(0, 4).Draw(t, "on")), false); err != nil {
				t.Log(err)
			}
		}
		mostlyWithPuts(t, l)
		t.Repeat(actions)
		for i, want := range recorded {
			if got := describeStep(l.Step(i + 1)); got != want {
				t.Fatalf("step %d has changed since it was recorded:\n got %+v\nwant %+v", i+1, got, want)
			}
		}
	})
}
