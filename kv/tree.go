package kv

import (
	"sync"

	"github.com/tidwall/btree"
)

// degree is the degree of the btree, whose nodes have up to twice as many keys. Changing a key
// copies one node on each level, so small nodes are cheaper here.
const degree = 4

// tree is an immutable sorted map.
type tree struct {
	// content is a *btree.Map. Go compiles all methods of a generic type again in each package that reaches the type through
	// fields or methods, and nearly all packages reach a State. So the type is hidden, which makes builds faster.
	content any
	mu      sync.Mutex
}

// mapOf returns the content of a tree. As a method, it would reveal the type.
func mapOf(t *tree) *btree.Map[string, string] { return t.content.(*btree.Map[string, string]) }

// newTree returns a tree with a copy of m.
func newTree(m map[string]string) *tree {
	t := &tree{content: btree.NewMap[string, string](degree)}
	for k, v := range m {
		mapOf(t).Set(k, v)
	}
	return t
}

// clone returns a copy that can be changed.
func (t *tree) clone() *tree {
	t.mu.Lock() // Copy also changes t: its nodes are shared now
	defer t.mu.Unlock()
	return &tree{content: mapOf(t).Copy()}
}

// with returns a tree with the puts added.
func (t *tree) with(puts []Put) *tree {
	if len(puts) == 0 {
		return t
	}
	next := t.clone()
	for _, p := range puts {
		mapOf(next).Set(p.Key, p.Val)
	}
	return next
}
