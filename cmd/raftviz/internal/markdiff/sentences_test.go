package main

import (
	"math/rand/v2"
	"slices"
	"testing"

	"raftviz/cluster/labtest"
)

func TestTheLinesHaveEachKindOfWord(t *testing.T) {
	labtest.OnlyLong(t)
	lines := tableLines()
	for _, want := range []string{"Crash leader", "restart crashed-node", "crash 1 power", "Show readies", "slow-disk all 2", "print node(1).fsyncLeft", "help seeds"} {
		if !slices.Contains(lines, want) {
			t.Errorf("%q is missing", want)
		}
	}
}

func TestTheChosenLinesHaveEachWord(t *testing.T) {
	chosen := coverWords(rand.New(rand.NewPCG(1, 0)), []string{"clock leader", "clock", "Clock 1", "crash leader power", "crash power leader"})
	if len(chosen) != 3 || chosen[1] != "clock leader" {
		t.Errorf("the lines are %q", chosen)
	}
}
