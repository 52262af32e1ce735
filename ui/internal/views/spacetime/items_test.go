package spacetime

import "testing"

func TestNoRowBeforeTheDiagramIsNearTheWindow(t *testing.T) {
	p := &picture{window: window{lo: 0, hi: 2}}
	for row, want := range map[int]bool{before: false, 0: true, 2: true, 3: false} {
		if got := p.near(row); got != want {
			t.Errorf("near(%d) is %v, want %v", row, got, want)
		}
	}
}
