package history

import (
	"testing"

	"raftviz/cluster/view"
)

func TestBeforeArrivalsSkipsOnlyArrivals(t *testing.T) {
	var h History
	for _, kind := range []view.EventKind{view.Arrived, view.Delivered, view.Arrived, view.Arrived, view.Ticked} {
		h.Append(&view.Step{Events: []view.Event{{Kind: kind}}})
	}
	for step, want := range []int{0, 1, 1, 1, 4} {
		if got := h.Kept().BeforeArrivals(step); got != want {
			t.Errorf("step %d gives %d, want %d", step, got, want)
		}
	}
}
