package cluster_test

import (
	"testing"

	"raftviz/cluster/labtest"
)

// The test is not parallel, because it measures the heap.
func TestAStepStaysWithinItsBudgetOfMemory(t *testing.T) {
	const budgetBytes = 700
	puts := labtest.Size(2000, 5000)
	l := newLab(t)
	before, first := heap(), l.Len()
	for i := range puts {
		put(t, l, i)
	}
	if each := (int(heap()) - int(before)) / (l.Len() - first); each > budgetBytes {
		t.Errorf("a step takes %d bytes, want at most %d", each, budgetBytes)
	}
}
