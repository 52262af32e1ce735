package raftlog

import (
	"math"
	"testing"
)

func TestAPositionPrintsAsTermAndIndex(t *testing.T) {
	for p, want := range map[Position]string{
		{}:                                 "0/0",
		At(2, 5):                           "2/5",
		At(math.MaxUint64, math.MaxUint64): "18446744073709551615/18446744073709551615",
	} {
		if got := p.String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestTheTermDecidesBeforeTheIndex(t *testing.T) {
	oldestFirst := []Position{{}, At(1, 1), At(1, 9), At(2, 3), At(2, 4)}
	for i, p := range oldestFirst {
		for j, q := range oldestFirst {
			if got := p.IsNewerThan(q); got != (i > j) {
				t.Errorf("%v is newer than %v: %v", p, q, got)
			}
		}
	}
}
