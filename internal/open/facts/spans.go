package facts

import (
	"cmp"
	"slices"
)

// Span is a time from From to To, both included.
type Span struct{ From, To int64 }

// Length returns the duration.
func (s Span) Length() int64 { return s.To - s.From }

// Index finds values by a key and a time. Each sorted list is an interval tree with its root in the middle. The zero
// value is empty.
type Index[K comparable, V any] struct {
	lists  map[K][]indexed[V]
	sorted bool
}

type indexed[V any] struct {
	Span
	value V
	reach int64 // the latest end in its subtree
}

// Add adds a value.
func (x *Index[K, V]) Add(key K, s Span, value V) {
	if x.lists == nil {
		x.lists = map[K][]indexed[V]{}
	}
	x.lists[key], x.sorted = append(x.lists[key], indexed[V]{s, value, s.To}), false
}

// During returns the values of a key whose spans overlap a time, the earliest one first.
func (x *Index[K, V]) During(key K, from, to int64) []V {
	return overlapping(nil, x.tree(key), Span{from, to})
}

// Has reports whether a span of a key overlaps a time.
func (x *Index[K, V]) Has(key K, from, to int64) bool {
	for tree := x.tree(key); len(tree) > 0; {
		mid := len(tree) / 2
		left := tree[:mid]
		switch {
		case tree[mid].From <= to && tree[mid].To >= from:
			return true
		case len(left) > 0 && left[len(left)/2].reach >= from: // if none of these overlaps, the others begin too late as well
			tree = left
		default:
			tree = tree[mid+1:]
		}
	}
	return false
}

func (x *Index[K, V]) tree(key K) []indexed[V] {
	if !x.sorted {
		for _, list := range x.lists {
			slices.SortStableFunc(list, func(a, b indexed[V]) int { return cmp.Compare(a.From, b.From) })
			setReach(list)
		}
		x.sorted = true
	}
	return x.lists[key]
}

func setReach[V any](tree []indexed[V]) int64 {
	if len(tree) == 0 {
		return -Forever
	}
	mid := len(tree) / 2
	tree[mid].reach = max(tree[mid].To, setReach(tree[:mid]), setReach(tree[mid+1:]))
	return tree[mid].reach
}

func overlapping[V any](found []V, tree []indexed[V], s Span) []V {
	mid := len(tree) / 2
	if len(tree) == 0 || tree[mid].reach < s.From || tree[0].From > s.To {
		return found
	}
	found = overlapping(found, tree[:mid], s)
	if tree[mid].From <= s.To && tree[mid].To >= s.From {
		found = append(found, tree[mid].value)
	}
	return overlapping(found, tree[mid+1:], s)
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
