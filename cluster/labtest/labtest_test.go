package labtest

import (
	"slices"
	"testing"
)

func TestEachFormHasItsSeedsAndCases(t *testing.T) {
	cases := []int{0, 1, 2, 3, 4, 5, 6, 7}
	for _, tt := range []struct {
		name, effort, share string
		whole               bool
		// seeds is Size(3, 50), and stride is Size(20, 2).
		seeds, stride int
		// sample is Sample(cases, 5).
		sample []int
	}{
		{name: "short", seeds: 3, stride: 20, sample: []int{0, 5}},
		{name: "short with a share", share: "4", seeds: 3, stride: 20, sample: []int{0, 5}},
		{name: "long", effort: "3", whole: true, seeds: 50, stride: 2, sample: cases},
		{name: "long with the whole share", effort: "3", share: "1", whole: true, seeds: 50, stride: 2, sample: cases},
		{name: "a quarter", effort: "3", share: "4", seeds: 13, stride: 8, sample: []int{3, 7}},
		{name: "a share is no smaller than the short form", effort: "3", share: "100", seeds: 3, stride: 20, sample: []int{2, 7}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Setenv(effortVariable, tt.effort)
			t.Setenv(shareVariable, tt.share)
			if whole, seeds, stride := Whole(), Size(3, 50), Size(20, 2); whole != tt.whole || seeds != tt.seeds || stride != tt.stride {
				t.Errorf("got %v, %d seeds and the stride %d; want %v, %d and %d", whole, seeds, stride, tt.whole, tt.seeds, tt.stride)
			}
			if got := Sample(cases, 5); !slices.Equal(got, tt.sample) {
				t.Errorf("the sample is %v, want %v", got, tt.sample)
			}
		})
	}
}

func TestAShareOfFewCasesHasTheLastOne(t *testing.T) {
	t.Setenv(effortVariable, "3")
	t.Setenv(shareVariable, "8")
	if got := Sample([]string{"en", "zh"}, 12); !slices.Equal(got, []string{"zh"}) {
		t.Errorf("the sample is %v, want the last case", got)
	}
	if got := Sample([]string{}, 0); got != nil {
		t.Errorf("the sample of no cases is %v", got)
	}
}
