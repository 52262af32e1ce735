package inspect

import (
	"testing"

	"raftviz/cluster/view"
)

func TestRecordedReadsAreNoEmptyField(t *testing.T) {
	if g := partFields(&view.Ready{Foreign: true, RecordedReads: 2}, view.PartReadStates); len(g.rows) != 1 {
		t.Errorf("ReadStates has the rows %v, want their number", g.rows)
	}
}
