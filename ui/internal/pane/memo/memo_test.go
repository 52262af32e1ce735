package memo

import "testing"

func TestAValueIsComputedOnceForEachKeyAndItsType(t *testing.T) {
	type other int
	c, calls := Cache{}, 0
	count := func() int { calls++; return calls }
	got := [...]int{Get(c, 7, count), Get(c, other(7), count), Get(c, 7, count), Get(nil, 7, count), Get(nil, 7, count)}
	if want := [...]int{1, 2, 1, 3, 4}; got != want {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestACacheStaysSmall(t *testing.T) {
	c := Cache{}
	for key := range 3 * maxValues {
		if got := Get(c, key, func() int { return key }); got != key || len(c) > maxValues {
			t.Fatalf("key %d has the value %d, among %d values", key, got, len(c))
		}
	}
}
