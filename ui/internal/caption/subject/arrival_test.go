package subject

import (
	"testing"

	"raftviz/cluster/command"
)

func TestOnlyACommandAboutOneStepGoesByStep(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]bool{
		"step": true, "back": true, "put x 1": true,
		"": false, "next": false, "prev": false, "settle": false, "run 1": false, "until leader == 1": false, "expect leader == 1": false,
	} {
		if got := (Steps{}).WentByStep(Arrival{Line: command.Read(line)}); got != want || (Steps{Plays: true}).WentByStep(Arrival{Line: command.Read(line)}) {
			t.Errorf("%q: got %t", line, got)
		}
	}
}

func TestAStoryWaitsForATickIfNoWorkIsLeft(t *testing.T) {
	t.Parallel()
	for commands, want := range map[string]bool{
		"put x 1":                       false,
		"put x 1; stage 1":              false,
		"put x 1; stall 1 3":            true,
		"put x 1; ready 1":              false,
		"put x 1; ready 1; delay all 1": true,
		"put x 1; settle":               false,
	} {
		if s, _ := after(t, elected+commands); s.WaitsForTick() != want {
			t.Errorf("%s: got %t", commands, !want)
		}
	}
}
