package facts

import (
	"cmp"
	"slices"
	"sort"
)

// Span is a time from From to To, both included.
type Span struct{ From, To int64 }

// Length returns the duration.
func (s Span) Length() int64 { return s.To - s.From }

// Index finds values by a key and a time. A search takes logarithmic time if few spans of a key overlap. The zero
// value is empty.
type Index[K comparable, V any] struct {
	lists  map[K][]indexed[V]
	sorted bool
}

type indexed[V any] struct {
	Span
	value V
	reach int64 // the latest end of this span and all earlier ones
}

// Add adds a value.
func (x *Index[K, V]) Add(key K, s Span, value V) {
	if x.lists == nil {
		x.lists = map[K][]indexed[V]{}
	}
	x.lists[key], x.sorted = append(x.lists[key], indexed[V]{s, value, s.To}), false
}

// During returns the values of a key whose spans overlap a time, the earliest one first.
func (x *Index[K, V]) During(key K, from, to int64) (found []V) {
	if !x.sorted {
		for _, list := range x.lists {
			slices.SortStableFunc(list, func(a, b indexed[V]) int { return cmp.Compare(a.From, b.From) })
			for i := 1; i < len(list); i++ {
				list[i].reach = max(list[i].To, list[i-1].reach)
			}
		}
		x.sorted = true
	}
	list := x.lists[key]
	for i := sort.Search(len(list), func(i int) bool { return list[i].reach >= from }); i < len(list) && list[i].From <= to; i++ {
		if list[i].To >= from {
			found = append(found, list[i].value)
		}
	}
	return found
}

// Episodes groups the values that have the same key and follow each other with pauses of at most maxPause. The groups
// and their values are sorted by time.
func Episodes[K comparable, V any](values []V, maxPause int64, of func(V) (K, Span)) (groups [][]V) {
	values = slices.SortedStableFunc(slices.Values(values), func(a, b V) int {
		_, x := of(a)
		_, y := of(b)
		return cmp.Compare(x.From, y.From)
	})
	group, end := map[K]int{}, map[K]int64{}
	for _, v := range values {
		key, s := of(v)
		if last, ok := end[key]; !ok || s.From-last > maxPause {
			group[key], groups = len(groups), append(groups, nil)
		}
		groups[group[key]], end[key] = append(groups[group[key]], v), max(end[key], s.To)
	}
	return groups
}
