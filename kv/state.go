package kv

import (
	"bytes"
	"slices"
	"sync"
	"weak"
)

// State is the content of a store at one time: an immutable map of strings, with its keys
// in the order of their bytes. The nil State is empty and can only be read. A State is safe for
// concurrent use.
//
// A put makes a new State that shares memory with the old one, so it is cheap for any number of
// keys.
//
// A value can be a stand-in (see Hide) or Unknown. The methods return its text.
type State struct {
	// The content is that of base, changed by puts. These are not in base yet, and the oldest is
	// first.
	base *tree
	puts []Put
	// db is the database of etcd whose keys these are, nil for none.
	db *database

	mu sync.Mutex
	// all is base with the puts. It is nil until all keys are needed.
	all *tree
	// extended is set if a later State has appended to the array of puts.
	extended bool
	// putBytes is the size of the keys and values in puts, but at most maxPutBytes. It never changes.
	putBytes int32
	// next is the State after the newest put on this one, as long as it is in use, and data is the
	// encoded put. Another replica that applies the same put gets the same State.
	next weak.Pointer[State]
	data []byte
}

// maxPuts is the maximum number of puts outside the tree. Adding many puts to the tree at once
// copies fewer of its nodes than adding each put separately.
const maxPuts = 256

// maxPutBytes limits the size of these puts, because they keep values in memory that later puts have overwritten.
const maxPutBytes = 1 << 20

// NewState returns a State with a copy of m.
func NewState(m map[string]string) *State {
	return &State{base: newTree(m)}
}

// content returns all keys and values.
func (s *State) content() *tree {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.merged()
}

// merged does the same as content, but the caller must have locked s.mu.
func (s *State) merged() *tree {
	if s.all == nil {
		s.all = s.base.with(s.puts)
	}
	return s.all
}

// Get returns the value of key, and whether there is one. A key that a partial Database lacks is Unknown.
func (s *State) Get(key string) (value string, ok bool) {
	if value, ok = s.stored(key); !ok && s.Database().Partial {
		return Unknown, true
	}
	return textOf(value), ok
}

// stored returns the value of key, which can be a stand-in.
func (s *State) stored(key string) (value string, ok bool) {
	if s == nil {
		return "", false
	}
	for _, p := range slices.Backward(s.puts) {
		if p.Key == key {
			return p.Val, true
		}
	}
	return mapOf(s.base).Get(key)
}

// Len returns the number of keys.
func (s *State) Len() int {
	if s == nil {
		return 0
	}
	return mapOf(s.content()).Len()
}

// Last returns the newest put that led to the State. ok is false if no put did: the State is nil or
// was made by NewState.
func (s *State) Last() (p Put, ok bool) {
	if s == nil || len(s.puts) == 0 {
		return Put{}, false
	}
	p = s.puts[len(s.puts)-1]
	p.Val = textOf(p.Val)
	return p, true
}

// Map returns the content as a Go map that the caller owns.
func (s *State) Map() map[string]string {
	m := make(map[string]string, s.Len())
	for k, v := range s.All {
		m[k] = v
	}
	return m
}

// All calls yield for each key in order, until it returns false.
func (s *State) All(yield func(key, value string) bool) {
	if s != nil {
		mapOf(s.content()).Scan(func(key, value string) bool { return yield(key, textOf(value)) })
	}
}

// Equal reports whether two States have the same content. This is fast if they are the same State,
// as in replicas that have applied the same puts. Otherwise it can compare all keys.
//
// A key whose value is Unknown in one State can have any value in the other, or none.
func (s *State) Equal(other *State) bool {
	return s == other || len(s.Different(other)) == 0
}

// Different returns the keys because of which two States are not Equal, sorted.
func (s *State) Different(other *State) []string {
	keys := append(s.unmatched(other), other.unmatched(s)...)
	slices.Sort(keys)
	return slices.Compact(keys)
}

// unmatched returns the keys of s that the other State does not have with the same values.
func (s *State) unmatched(other *State) (keys []string) {
	if s == nil {
		return nil
	}
	if other == nil {
		other = NewState(nil)
	}
	content := mapOf(other.content())
	mapOf(s.content()).Scan(func(key, value string) bool {
		theirs, ok := content.Get(key)
		if agrees := ok && theirs == value || textOf(value) == Unknown || ok && alike(theirs, value) || !ok && other.Database().Partial; !agrees {
			keys = append(keys, key)
		}
		return true
	})
	return keys
}

// alike reports whether two different values can stand for the same one. A snapshot has only the text of
// a stand-in.
func alike(a, b string) bool {
	text := textOf(a)
	return text == Unknown || text == textOf(b) && (text == a || b == text)
}

// Apply returns the State after the proposal in data, which must not be changed
// afterwards. Data that is not a proposal is an error.
//
// A proposal can also be an entry of etcd. If it does not tell the new value of a key, the value is
// Unknown. Without a Database, an entry that changes no keys returns the same State.
func (s *State) Apply(data []byte) (*State, error) {
	if next := s.after(data); next != nil {
		return next, nil
	}
	if !bytes.HasPrefix(data, header) {
		if r, ok := request(data); ok && s.db != nil {
			return s.db.apply(r), nil
		} else if ok {
			return s.applyRequest(r), nil
		}
		if isOldRequest(data) {
			return s, nil
		}
	}
	p, err := decode(data)
	if err != nil {
		return nil, err
	}
	switch {
	case s.db == nil:
		return s.with(p, data), nil
	case len(s.db.Alarms) > 0:
		return s, nil
	}
	return s.db.applyPut(p), nil
}

// with returns the State after p. If another replica has already applied the same put to s, both
// get the same State. data is the encoded p, or nil.
func (s *State) with(p Put, data []byte) *State {
	s.mu.Lock()
	defer s.mu.Unlock()
	if next := s.next.Value(); next != nil && next.puts[len(next.puts)-1] == p {
		return next
	}
	next := &State{base: s.base, puts: s.puts, putBytes: s.putBytes}
	if s.all != nil || len(s.puts) == maxPuts || s.putBytes == maxPutBytes {
		next.base, next.puts, next.putBytes = s.merged(), nil, 0
	} else if s.extended {
		next.puts = slices.Clip(s.puts)
	} else {
		s.extended = true
	}
	next.puts = append(next.puts, p)
	next.putBytes = int32(min(int(next.putBytes)+len(p.Key)+len(p.Val), maxPutBytes))
	s.next, s.data = weak.Make(next), data
	return next
}

// after returns the State after the put in data, if another replica has already applied the same
// slice to this State. Then the data is not decoded again. Otherwise it returns nil.
func (s *State) after(data []byte) *State {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(data) == 0 || len(s.data) != len(data) || &s.data[0] != &data[0] {
		return nil
	}
	return s.next.Value()
}
