// Package kv is the replicated state machine: a map of strings.
//
// It is compatible with etcd's raftexample in both directions. A proposal is a gob of {Key, Val},
// and a snapshot is the map as JSON. The package does not depend on raft.
package kv

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"strings"
)

// Store applies committed entries in the order of the log. It is not safe for concurrent use, but
// its States are.
type Store struct{ state *State }

// NewStore returns a store with the content of a State. Stores with the same State share memory.
func NewStore(s *State) *Store { return &Store{state: s} }

// State returns the content of the store.
func (s *Store) State() *State { return s.state }

// Lookup returns the value of key, and whether there is one.
func (s *Store) Lookup(key string) (value string, ok bool) { return s.state.Get(key) }

// Apply applies the data of the entry at index, and returns its put. The put is empty if an entry of
// etcd does something else. If the data is not
// a proposal, Apply returns an error and changes nothing, so every replica skips the same entry.
// The data must not be changed afterwards.
func (s *Store) Apply(index uint64, data []byte) (Put, error) {
	old := s.state
	if old.db != nil && index <= old.db.Applied {
		return Put{}, nil
	}
	next, err := old.Apply(data)
	if err != nil {
		return Put{}, fmt.Errorf("entry %d is not a proposal: %w", index, err)
	}
	s.state = next
	if next == old || old.db != nil && next.db.keys == old.db.keys {
		return Put{}, nil
	}
	put, _ := next.Last()
	return put, nil
}

// Snapshot returns the content in raftexample's form: a JSON object of strings, with sorted keys.
// A store with a Database has a form of its own, which only such a store can recover.
func (s *Store) Snapshot() ([]byte, error) {
	if s.hasDatabase() {
		return s.state.db.snapshot()
	}
	return s.state.JSON(), nil
}

func (s *Store) hasDatabase() bool { return s.state != nil && s.state.db != nil }

// memberPrefix begins the keys under which the small node keeps facts about members. No entry puts them, so a store that kept
// them would differ from one that has applied the log.
const memberPrefix = "\x00member/"

// Recover replaces the content with that of a snapshot. If the snapshot has no data, the store is
// empty afterwards, unless it has a Database. After an error the store is unchanged.
func (s *Store) Recover(snapshot []byte) error {
	if saved, ok := bytes.CutPrefix(snapshot, []byte(standInMark)); ok && s.hasDatabase() {
		return s.recoverDatabase(saved)
	}
	if len(snapshot) == 0 && s.hasDatabase() {
		return nil // etcd's own snapshots have no keys
	}
	var content map[string]string
	if len(snapshot) > 0 {
		if err := json.Unmarshal(snapshot, &content); err != nil {
			return fmt.Errorf("snapshot is not a JSON map of strings: %w", err)
		}
	}
	maps.DeleteFunc(content, func(key, _ string) bool { return strings.HasPrefix(key, memberPrefix) })
	s.state = NewState(content)
	return nil
}
