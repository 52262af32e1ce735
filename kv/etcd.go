package kv

import (
	"encoding/json"
	"fmt"

	"google.golang.org/protobuf/encoding/protowire"
)

// etcd's entries are protobuf messages. An entry of the current API is an InternalRaftRequest (raft_internal.proto). It
// has one request. The number of its field says what the request does.
//
// An entry of the old API is a Request (etcdserver.proto). etcd 3.5 still uses it to announce members and the version
// of the cluster.
//
// The field numbers below are from these files and from rpc.proto.
const (
	fieldRange         = 3
	fieldPut           = 4
	fieldDelete        = 5
	fieldTransaction   = 6
	fieldCompaction    = 7
	fieldLeaseGrant    = 8
	fieldLeaseRevoke   = 9
	fieldAlarm         = 10
	fieldCheckpoint    = 11
	fieldHeader        = 100
	fieldVersion       = 1300
	fieldAttributes    = 1301
	fieldDowngrade     = 1302
	firstAuthField     = 1000
	oldMethod, oldPath = 2, 3
	oldValue, oldDir   = 4, 5
)

// field is one field of a protobuf message.
type field struct {
	number protowire.Number
	kind   protowire.Type
	// value is the content of a field with bytes, and the encoded value of any other field.
	value []byte
	// integer is the value of a varint field.
	integer uint64
}

// nextField returns the first field of a message, and the rest of the message. ok is false if the message is malformed.
func nextField(message []byte) (f field, rest []byte, ok bool) {
	number, kind, n := protowire.ConsumeTag(message)
	if n < 0 {
		return f, nil, false
	}
	f.number, f.kind, rest = number, kind, message[n:]
	switch kind {
	case protowire.VarintType:
		f.integer, n = protowire.ConsumeVarint(rest)
	case protowire.BytesType:
		f.value, n = protowire.ConsumeBytes(rest)
	case protowire.Fixed32Type, protowire.Fixed64Type:
		n = protowire.ConsumeFieldValue(number, kind, rest)
	default: // etcd's messages have no groups
		return f, nil, false
	}
	if n < 0 {
		return f, nil, false
	}
	if kind != protowire.BytesType {
		f.value = rest[:n]
	}
	return f, rest[n:], true
}

// fieldsOf calls yield for each field of a message, and stops at a malformed one.
func fieldsOf(message []byte) func(yield func(field) bool) {
	return func(yield func(field) bool) {
		for len(message) > 0 {
			f, rest, ok := nextField(message)
			if !ok || !yield(f) {
				return
			}
			message = rest
		}
	}
}

// isValid reports whether a message is well-formed.
func isValid(message []byte) bool {
	for len(message) > 0 {
		_, rest, ok := nextField(message)
		if !ok {
			return false
		}
		message = rest
	}
	return true
}

// bytesOf returns the content of the field with this number, nil if the message has no such field with bytes.
func bytesOf(message []byte, number protowire.Number) (value []byte) {
	for f := range fieldsOf(message) {
		if f.number == number && f.kind == protowire.BytesType {
			value = f.value
		}
	}
	return value
}

// integerOf returns the value of the varint field with this number, 0 if the message has no such field.
func integerOf(message []byte, number protowire.Number) (value uint64) {
	for f := range fieldsOf(message) {
		if f.number == number && f.kind == protowire.VarintType {
			value = f.integer
		}
	}
	return value
}

// request returns the request in an entry of etcd's current API. The entry has only this field and the ID of the
// request. ok is false for other data.
func request(data []byte) (r field, ok bool) {
	identified := false
	for len(data) > 0 {
		f, rest, fine := nextField(data)
		if !fine {
			return field{}, false
		}
		data = rest
		switch {
		case f.number == 1 && f.kind == protowire.VarintType:
			identified = true
		case f.number == fieldHeader && f.kind == protowire.BytesType:
			identified = true
		case f.kind != protowire.BytesType || r.number != 0 || !isValid(f.value):
			return field{}, false
		case f.number >= fieldRange && f.number <= fieldCheckpoint, f.number >= firstAuthField:
			r = f
		default:
			return field{}, false
		}
	}
	return r, identified && r.number != 0
}

// isOldRequest reports whether data is an entry of etcd's old API. Such an entry always has the field Dir, which is a
// varint. In the current API, the field with this number has bytes.
func isOldRequest(data []byte) bool {
	found := false
	for len(data) > 0 {
		f, rest, ok := nextField(data)
		if !ok || f.number > 17 || (f.number == oldMethod || f.number == oldPath || f.number == oldValue) != (f.kind == protowire.BytesType) && f.number != 6 {
			return false
		}
		found = found || f.number == oldDir
		data = rest
	}
	return found
}

// Range is a range of keys.
type Range struct {
	From string
	// To is the first key after the range. "" means that the range has only the key From, and
	// "\x00" that it has no end.
	To string
}

// Has reports whether a key is in the range.
func (r Range) Has(key string) bool {
	switch r.To {
	case "":
		return key == r.From
	case "\x00":
		return key >= r.From
	}
	return key >= r.From && key < r.To
}

// String returns "a", "a..b" or "a..".
func (r Range) String() string {
	switch r.To {
	case "":
		return r.From
	case "\x00":
		return r.From + ".."
	}
	return r.From + ".." + r.To
}

// rangeOf returns the range of a request whose fields 1 and 2 are key and range_end.
func rangeOf(message []byte) Range {
	return Range{string(bytesOf(message, 1)), string(bytesOf(message, 2))}
}

// WrittenKeys returns the keys that an entry writes or deletes. For a transaction of etcd, these are all keys that it
// can write, because the entry does not say which branch was executed. It returns nil for entries without keys.
func WrittenKeys(data []byte) []Range {
	if p, ok := peekOwn(data, len(data), 0); ok {
		return []Range{{From: p.Key}}
	}
	if r, ok := request(data); ok {
		return writtenKeys(nil, r)
	}
	if len(data) == 0 || isOldRequest(data) || isStandIn(data) {
		return nil
	}
	if p, err := Decode(data); err == nil {
		return []Range{{From: p.Key}}
	}
	return nil
}

// writtenKeys appends the keys that a request writes or deletes to a list.
func writtenKeys(to []Range, r field) []Range {
	switch r.number {
	case fieldPut:
		return append(to, Range{From: string(bytesOf(r.value, 1))})
	case fieldDelete:
		return append(to, rangeOf(r.value))
	case fieldTransaction:
		for f := range fieldsOf(r.value) {
			if f.number != ifTrue && f.number != ifFalse {
				continue
			}
			for operation := range fieldsOf(f.value) {
				to = writtenKeys(to, operationOf(operation))
			}
		}
	}
	return to
}

// The fields of a transaction.
const comparison, ifTrue, ifFalse = 1, 2, 3

// operationOf returns an operation of a transaction as a request. The kinds of operations have the same order as the
// kinds of requests, but their numbers begin with 1.
func operationOf(f field) field {
	f.number += fieldRange - 1
	return f
}

// MemberName returns the ID and the name of a member, if the entry is the one with which etcd announces the member. ok
// is false for other entries.
func MemberName(data []byte) (id uint64, name string, ok bool) {
	a := Announced(data)
	return a.ID, a.Name, a.Name != ""
}

// Announcement is an entry with which etcd announces a member, or the version of the cluster.
type Announcement struct {
	ID            uint64
	Name, Version string
	ClientURLs    []string
}

// Announced returns the zero value for other entries.
func Announced(data []byte) (a Announcement) {
	// Most entries are excluded by their first byte, which is fast. etcd writes the fields in the order of their
	// numbers, so an announcement begins with the ID or with the header.
	if len(data) == 0 || data[0] != 1<<3 && data[0] != 0xa2 {
		return a
	}
	switch r, current := request(data); {
	case current && r.number == fieldVersion:
		a.Version = string(bytesOf(r.value, 1))
	case current && r.number == fieldAttributes:
		a.ID = integerOf(r.value, 1)
		a.Name, a.ClientURLs = currentAttributes(r.value)
	case current, !isOldRequest(data):
	case string(bytesOf(data, oldPath)) == "/0/version":
		a.Version = string(bytesOf(data, oldValue))
	default:
		if _, err := fmt.Sscanf(string(bytesOf(data, oldPath)), "/0/members/%x/attributes", &a.ID); err == nil {
			a.Name, a.ClientURLs = attributes(bytesOf(data, oldValue))
		}
	}
	return a
}

// currentAttributes reads the request with which a member announces itself in the current API.
func currentAttributes(m []byte) (name string, urls []string) {
	a := bytesOf(m, 2)
	for f := range fieldsOf(a) {
		if f.number == 2 {
			urls = append(urls, string(f.value))
		}
	}
	return string(bytesOf(a, 1)), urls
}

// attributes reads the JSON with which a member announces itself in the old API.
func attributes(data []byte) (name string, urls []string) {
	var a struct {
		Name       string   `json:"name"`
		ClientURLs []string `json:"clientURLs"`
	}
	if json.Unmarshal(data, &a) != nil {
		return "", nil
	}
	return a.Name, a.ClientURLs
}

// DecodeKeyValue returns the key and the value of a record in etcd's database (mvccpb.KeyValue). They share memory with
// the record.
func DecodeKeyValue(record []byte) (key, value []byte) { return bytesOf(record, 1), bytesOf(record, 5) }
