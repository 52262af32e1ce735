package safety

import (
	"iter"
	"maps"
	"slices"
)

// byIndex maps the indices of a log, or the IDs of requests, to values that are not zero. Consecutive indices share a page. A map with
// a key for each index costs a busy cluster a cache miss for each entry and check.
//
// It has no methods, because Go would compile them again in each package that uses a Lab.
type byIndex[T comparable] map[uint64]*[pageLen]T

const pageLen = 32

// valueAt returns the value at an index, zero for none.
func valueAt[T comparable](b byIndex[T], index uint64) (value T) {
	if page := b[index/pageLen]; page != nil {
		value = page[index%pageLen]
	}
	return value
}

// lookUp returns the value at an index, and whether there is one.
func lookUp[T comparable](b byIndex[T], index uint64) (T, bool) {
	var zero T
	value := valueAt(b, index)
	return value, value != zero
}

// valuesOf returns the values in the order of their indices.
func valuesOf[T comparable](b byIndex[T]) iter.Seq[T] {
	return func(yield func(T) bool) {
		var zero T
		for _, number := range slices.Sorted(maps.Keys(b)) {
			for _, value := range b[number] {
				if value != zero && !yield(value) {
					return
				}
			}
		}
	}
}

func setAt[T comparable](b byIndex[T], index uint64, value T) {
	page := b[index/pageLen]
	if page == nil {
		page = new([pageLen]T)
		b[index/pageLen] = page
	}
	page[index%pageLen] = value
}

func deleteAt[T comparable](b byIndex[T], index uint64) {
	var zero T
	setAt(b, index, zero)
}

// forgetIndices removes the values at the indices that are gone, and frees the empty pages.
func forgetIndices[T comparable](b byIndex[T], gone func(index uint64) bool) {
	var empty [pageLen]T
	for number, page := range b {
		for i := range uint64(pageLen) {
			if gone(number*pageLen + i) {
				page[i] = empty[i]
			}
		}
		if *page == empty {
			delete(b, number)
		}
	}
}
