package facts

import (
	"math/rand/v2"
	"slices"
	"testing"

	"raftviz/cluster/view"
)

func TestIndexFindsExactlyTheOverlappingSpans(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var index Index[bool, Span]
	var all []Span
	for from := range int64(300) {
		s := Span{from, from + random.Int64N(1<<random.IntN(9))}
		index.Add(true, s, s)
		all = append(all, s)
		at := random.Int64N(320)
		want := slices.DeleteFunc(slices.Clone(all), func(s Span) bool { return s.To < at || s.From > at+3 })
		if got := index.During(true, at, at+3); !slices.Equal(got, want) || index.Has(true, at, at+3) != (len(want) > 0) {
			t.Fatalf("at %d: got %v, want %v", at, got, want)
		}
	}
}

func TestAQuorumNeedsBothHalvesAndNoLearner(t *testing.T) {
	c := &view.Config{Voters: []view.NodeID{1, 2, 3}, Outgoing: []view.NodeID{3, 4, 5}, Learners: []view.NodeID{6}}
	for ids, want := range map[[3]view.NodeID]bool{{2, 3, 4}: true, {1, 2, 3}: false, {3, 4, 6}: false} {
		if got := c.Majority(func(id view.NodeID) bool { return slices.Contains(ids[:], id) }); got != want {
			t.Errorf("%v: got %v", ids, got)
		}
	}
}
