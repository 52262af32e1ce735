package kv

import (
	"bytes"
	"encoding/gob"
	"math/bits"
)

// This file writes and reads the gob of a Put without reflection. The format is in encoding/gob, Encoding Details.
//
// A stream has messages, and each message begins with its length. The first one defines the type. The second one has the
// ID of the type, the fields that are not empty, and a zero. Each field begins with its distance from the one before.

// header is the message that defines the type Put, and typeID is the encoded ID of this type.
var header, typeID = func() (header, typeID []byte) {
	var b bytes.Buffer
	if err := gob.NewEncoder(&b).Encode(Put{}); err != nil {
		panic("kv: gob cannot encode a Put: " + err.Error())
	}
	header = b.Next(firstMessage(b.Bytes()))
	empty, _, _ := cutBytes(b.Bytes())
	return header, empty[:len(empty)-1]
}()

// The positions of the fields in Put.
const (
	keyField = iota + 1
	valField
	idField
)

// maxUintBytes is the largest size of an encoded number.
const maxUintBytes = 9

// Encode returns the proposal as a complete gob stream. It is safe for concurrent use.
func (p Put) Encode() []byte {
	// The value can be large. So it is copied only once, between the bytes before it and those after it.
	before, after := append(make([]byte, 0, 64), typeID...), make([]byte, 0, maxUintBytes+2)
	var last byte
	if p.Key != "" {
		before = appendUint(append(before, keyField-last), uint64(len(p.Key)))
		before = append(before, p.Key...)
		last = keyField
	}
	if p.Val != "" {
		before = appendUint(append(before, valField-last), uint64(len(p.Val)))
		last = valField
	}
	if p.ID != 0 {
		after = appendUint(append(after, idField-last), p.ID)
	}
	after = append(after, 0)
	size := len(before) + len(p.Val) + len(after)
	length := appendUint(make([]byte, 0, maxUintBytes), uint64(size))

	stream := make([]byte, 0, len(header)+len(length)+size)
	stream = append(append(stream, header...), length...)
	return append(append(append(stream, before...), p.Val...), after...)
}

// decodeOwn reads a result of Encode. If ok is false, package gob must decide what the data is.
func decodeOwn(data []byte) (p Put, ok bool) { return peekOwn(data, len(data), len(data)) }

// peekOwn is decodeOwn for the first bytes of the key and of the value.
func peekOwn(data []byte, keyBytes, valBytes int) (p Put, ok bool) {
	key, val, id, ok := cutOwn(data)
	p.Key, p.Val, p.ID = string(key[:min(len(key), keyBytes)]), string(val[:min(len(val), valBytes)]), id
	return p, ok
}

// PutsKey reports whether data is the result of Put.Encode for a key. It copies nothing.
func PutsKey(data []byte, key string) bool {
	own, _, _, ok := cutOwn(data)
	return ok && string(own) == key
}

// cutOwn returns the fields of a put as parts of its data.
func cutOwn(data []byte) (key, val []byte, id uint64, ok bool) {
	data, hasHeader := bytes.CutPrefix(data, header)
	message, after, _ := cutBytes(data)
	rest, hasType := bytes.CutPrefix(message, typeID)
	ok = hasHeader && hasType && len(after) == 0
	for field := 0; ok && len(rest) > 0 && rest[0] != 0; {
		field += int(rest[0])
		switch field {
		case keyField:
			key, rest, ok = cutBytes(rest[1:])
		case valField:
			val, rest, ok = cutBytes(rest[1:])
		case idField:
			id, rest, ok = cutUint(rest[1:])
		default:
			ok = false
		}
	}
	return key, val, id, ok && len(rest) == 1
}

// appendUint appends a number. A number below 128 is one byte. Otherwise the first byte is the negated count of the bytes
// that follow with the number, highest byte first.
func appendUint(b []byte, n uint64) []byte {
	if n < 128 {
		return append(b, byte(n))
	}
	count := (bits.Len64(n) + 7) / 8
	b = append(b, byte(-count))
	for i := count - 1; i >= 0; i-- {
		b = append(b, byte(n>>(8*i)))
	}
	return b
}

// cutUint is the inverse of appendUint. ok is false if b does not begin with a complete number.
func cutUint(b []byte) (n uint64, rest []byte, ok bool) {
	if len(b) == 0 {
		return 0, nil, false
	}
	if b[0] < 128 {
		return uint64(b[0]), b[1:], true
	}
	end := 1 + int(-b[0])
	if end > maxUintBytes || end > len(b) {
		return 0, nil, false
	}
	for _, digit := range b[1:end] {
		n = n<<8 | uint64(digit)
	}
	return n, b[end:], true
}

// cutBytes reads a length and that many bytes: a message or a string. ok is false if they are incomplete.
func cutBytes(b []byte) (content, rest []byte, ok bool) {
	length, rest, ok := cutUint(b)
	if !ok || length > uint64(len(rest)) {
		return nil, nil, false
	}
	return rest[:length], rest[length:], true
}
