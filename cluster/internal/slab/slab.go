// Package slab allocates the memory of recorded steps.
package slab

import "unsafe"

// Bytes is the size of an array of a Slab. It is a size class of Go's allocator, so that no memory is wasted.
const Bytes = 32 << 10

// Slab keeps the values to which steps point, in large arrays. A step needs several small values, and separate allocations
// would take most of its time. An array is freed when nothing points to any of its values. The zero value is ready to use.
//
// It has no methods, because Go would compile them again in each package that uses a Lab.
type Slab[T any] struct {
	array []T
	used  int
}

// Keep returns a copy of values, nil for an empty slice.
func Keep[T any](s *Slab[T], values []T) []T {
	if len(values) == 0 {
		return nil
	}
	kept := take(s, len(values))
	copy(kept, values)
	return kept
}

// KeepOne returns a copy of a value.
func KeepOne[T any](s *Slab[T], value *T) *T {
	kept := &take(s, 1)[0]
	*kept = *value
	return kept
}

// take returns n zero values.
func take[T any](s *Slab[T], n int) []T {
	if s.used+n > len(s.array) {
		isFirst := s.array == nil
		s.array, s.used = make([]T, max(n, Bytes/int(unsafe.Sizeof(s.array[0])))), 0
		if !isFirst { // a short run uses only a part of the first array
			Prefault(s.array)
		}
	}
	s.used += n
	return s.array[s.used-n : s.used : s.used]
}
