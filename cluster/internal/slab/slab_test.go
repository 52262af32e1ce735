package slab

import (
	"slices"
	"testing"
)

func TestSlabKeepsSeparateCopies(t *testing.T) {
	var s Slab[int]
	var got, want [][]int
	for i, n := range []int{1, 0, 3, Bytes / 16, Bytes / 16, 2, Bytes, 1} {
		values := slices.Repeat([]int{i + 1}, n)
		got, want = append(got, Keep(&s, values)), append(want, slices.Clone(values))
		clear(values)
	}
	for i := range got {
		if !slices.Equal(got[i], want[i]) || cap(got[i]) != len(want[i]) {
			t.Errorf("copy %d has changed, or has room for an append", i)
		}
	}
}
