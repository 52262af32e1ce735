// Package memo keeps computed values from one frame to the next, because most frames show the same step as the frame before.
package memo

// Cache has values by their keys. Each user declares its own type of key, so two users never share one. A nil Cache keeps
// nothing. Each language needs its own Cache.
type Cache map[any]any

// maxValues is more than one screen needs.
const maxValues = 4096

// Get returns the value of a key. It calls compute only if the cache lacks the key. The caller must not change the value.
func Get[K comparable, V any](c Cache, key K, compute func() V) V {
	if known, ok := c[key]; ok {
		return known.(V)
	}
	value := compute()
	if c == nil {
		return value
	}
	if len(c) >= maxValues {
		clear(c)
	}
	c[key] = value
	return value
}
