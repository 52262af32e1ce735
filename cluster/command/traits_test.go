package command

import (
	"slices"
	"testing"

	"raftviz/cluster/repair"
)

func TestEveryCommandDeclaresItsTraits(t *testing.T) {
	needs := map[Effect][]string{
		TicksNodes: {"N|all", "COUNT"}, RunsStages: {"COUNT"}, RunsSteps: {"COUNT"}, RunsTicks: {"TICKS"},
		BreaksRule: {"on"}, ExpectsViolation: {"PROPERTY"}, SearchesSteps: {"COND"},
	}
	for _, s := range Specs() {
		if s.scope == 0 || s.effect == 0 || s.clock == 0 || s.programs == 0 {
			t.Errorf("the row of %s needs the field traits: see traits.go", s.Name)
		}
		if s.InRecordings() && s.Run != nil && s.Look == nil {
			t.Errorf("%s has no Look, so its scope cannot be onAnySteps", s.Name)
		}
		if s.OnlyRunsSchedule() && !repair.Models(s.Name) {
			t.Errorf("%s only runs the schedule, so it belongs in the list modelled of package repair", s.Name)
		}
		for _, key := range needs[s.effect] {
			if !slices.ContainsFunc(s.Params, func(p Param) bool { return p.key() == key }) {
				t.Errorf("the effect of %s needs the argument %s", s.Name, key)
			}
		}
	}
}

func TestNoExampleMovesTheClockIfItsRowKeepsIt(t *testing.T) {
	for _, s := range Specs() {
		if s.Run == nil || s.clock != keepsClock {
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			l := lab(t)
			for _, line := range s.Examples {
				c, err := Parse(line)
				if err != nil {
					t.Fatal(err)
				}
				if _, _ = c.Do(l); l.View().Tick > 0 { // an example need not fit the cluster
					t.Fatalf("the row says keepsClock, but %q moves the clock", line)
				}
			}
		})
	}
}
