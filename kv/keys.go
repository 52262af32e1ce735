package kv

import (
	"slices"
	"sort"
)

// Keys is the sorted set of the keys that at least one of several States has. Its methods are fast
// for any number of keys.
type Keys struct{ states []*State }

// KeysOf returns the keys of all the given States together. It ignores nil States.
func KeysOf(states ...*State) Keys {
	var k Keys
	for _, s := range states {
		if s != nil && !slices.Contains(k.states, s) {
			k.states = append(k.states, s)
		}
	}
	return k
}

// From returns the first key that is not below key. ok is false if there is none.
func (k Keys) From(key string) (first string, ok bool) { return k.from(key, false) }

func (k Keys) from(key string, skipsKey bool) (first string, ok bool) {
	for _, s := range k.states {
		mapOf(s.content()).Ascend(key, func(next, _ string) bool {
			if skipsKey && next == key {
				return true
			}
			if !ok || next < first {
				first, ok = next, true
			}
			return false
		})
	}
	return first, ok
}

// Behind returns the first key above key. ok is false if there is none.
func (k Keys) Behind(key string) (next string, ok bool) { return k.from(key, true) }

// Before returns the last key below key. ok is false if there is none.
func (k Keys) Before(key string) (last string, ok bool) {
	for _, s := range k.states {
		mapOf(s.content()).Descend(key, func(before, _ string) bool {
			if before < key && (!ok || before > last) {
				last, ok = before, true
			}
			return before == key
		})
	}
	return last, ok
}

// Last returns the last key. ok is false if there is none.
func (k Keys) Last() (last string, ok bool) {
	for _, s := range k.states {
		if end, _, found := mapOf(s.content()).Max(); found && (!ok || end > last) {
			last, ok = end, true
		}
	}
	return last, ok
}

// Has reports whether one of the States has the key.
func (k Keys) Has(key string) bool {
	return slices.ContainsFunc(k.states, func(s *State) bool {
		_, ok := s.Get(key)
		return ok
	})
}

// Rank returns how many keys of the first State are below key. At is its inverse.
func (k Keys) Rank(key string) int {
	if len(k.states) == 0 {
		return 0
	}
	content := mapOf(k.states[0].content())
	return sort.Search(content.Len(), func(i int) bool {
		at, _, _ := content.GetAt(i)
		return at >= key
	})
}

// At returns the key of the first State that has this rank. If the rank is below 0, it returns the
// first key. ok is false if the State has too few keys.
func (k Keys) At(rank int) (key string, ok bool) {
	if len(k.states) == 0 {
		return "", false
	}
	key, _, ok = mapOf(k.states[0].content()).GetAt(max(rank, 0))
	return key, ok
}
