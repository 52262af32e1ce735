package kv

import (
	"encoding/json"
	"slices"
)

// partBytes is the size of the keys and values that are encoded at once.
const partBytes = 1 << 20

// marshal returns what json.Marshal returns for the Map. It encodes a large one in parts, because encoding/json doubles
// its buffer while it writes, and keeps it afterwards.
func (s *State) marshal() ([]byte, error) {
	parts := s.parts()
	if len(parts) == 1 {
		return json.Marshal(parts[0])
	}
	pieces := [][]byte{[]byte("{")}
	for _, part := range parts {
		object, err := json.Marshal(part)
		if err != nil {
			return nil, err
		}
		pieces = append(pieces, object[1:len(object)-1], []byte(","))
	}
	pieces[len(pieces)-1] = []byte("}")
	return slices.Concat(pieces...), nil
}

// parts splits the content in the order of its keys. An empty State has one empty part.
func (s *State) parts() []map[string]string {
	parts, bytes := []map[string]string{{}}, 0
	for key, value := range s.All {
		if bytes >= partBytes {
			parts, bytes = append(parts, map[string]string{}), 0
		}
		parts[len(parts)-1][key] = value
		bytes += len(key) + len(value)
	}
	return parts
}
