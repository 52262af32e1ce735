package walkthrough

import (
	"fmt"
	"slices"
	"testing"

	"raftviz/cluster/view"
)

func TestOnlyAConditionEndsAHint(t *testing.T) {
	l := lesson(t, "## A\n```task\nElect n1.\nstudent\nexpect leader == 1\n"+
		"hint: One. :: leader == 0\nhint: Two.\n  :: leader != 0\nhint: Three :: in two words\nsolution:\ncampaign 1\nsettle\n```\n")
	task := l.Steps[0].Task
	if got := fmt.Sprint(Block{Spans: task.Hints[0]}, Block{Spans: task.Hints[1]}, Block{Spans: task.Hints[2]}); got != "One. Two. Three :: in two words" {
		t.Errorf("the hints are %q", got)
	}
	if got := task.NeededHints(&view.View{}); !slices.Equal(got, []bool{false, true, true}) || len(l.Warnings) != 1 {
		t.Errorf("the needed hints are %v, and the warnings %v", got, l.Warnings)
	}
}
