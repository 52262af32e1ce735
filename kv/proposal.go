package kv

import (
	"bytes"
	"encoding/gob"
	"errors"
	"fmt"
	"sync"
)

// Put is a proposal that sets Key to Val. It is raftexample's proposal with one more field, ID. gob
// ignores unknown fields, so each of the two programs can read the other's proposals.
type Put struct {
	Key, Val string
	// ID is the number of a client's request, 0 for a proposal of another program.
	ID uint64
}

// Decode reads a proposal of Encode or of raftexample. It is safe for concurrent use.
func Decode(data []byte) (Put, error) {
	p, err := decode(data)
	p.Val = textOf(p.Val)
	return p, err
}

// Peek is like Decode, but returns at most maxBytes of the key and of the value. For a result of Encode, its cost does not
// depend on the rest.
func Peek(data []byte, maxBytes int) (p Put, err error) {
	p, ok := peekOwn(data, maxBytes, min(maxBytes, len(data))+standInHead)
	if !ok {
		p, err = decode(data)
	}
	p.Val = textOf(p.Val)
	p.Key, p.Val = p.Key[:min(len(p.Key), maxBytes)], p.Val[:min(len(p.Val), maxBytes)]
	return p, err
}

// decode is like Decode, but the value can be a stand-in.
func decode(data []byte) (Put, error) {
	if p, ok := decodeOwn(data); ok {
		return p, nil
	}
	d := decoders.Get().(*decoder)
	defer decoders.Put(d)
	return d.decode(data)
}

var decoders = sync.Pool{New: func() any { return new(decoder) }}

// decoder reuses a gob decoder that has already read the header. A new gob decoder has to compile
// the type first, which takes fifty times as long as decoding a value. raftexample's header is
// different, so the decoder keeps the header of the last proposal.
type decoder struct {
	in     bytes.Buffer
	header []byte
	gob    *gob.Decoder
}

// interfaceType is the byte with which a type definition of gob declares an interface. The header of
// a proposal does not have it.
const interfaceType = 8 << 1

func (d *decoder) decode(data []byte) (Put, error) {
	var p Put
	length := firstMessage(data)
	head, rest := data[:length], data[length:]
	if length == 0 || len(rest) == 0 || firstMessage(rest) != len(rest) || bytes.IndexByte(head, interfaceType) >= 0 {
		// It is not one type definition and one value, or the value can define a type. A second
		// definition would change how the decoder reads later proposals.
		return p, decodeWhole(gob.NewDecoder(bytes.NewReader(data)), &p)
	}
	if d.gob == nil || !bytes.Equal(d.header, head) {
		d.header = append(d.header[:0], head...)
		d.in.Reset()
		d.in.Write(head)
		d.gob = gob.NewDecoder(&d.in)
	}
	d.in.Write(rest)
	err := decodeWhole(d.gob, &p)
	if err != nil || d.in.Len() > 0 {
		// The position of the gob decoder in the stream is not known now.
		d.gob = nil
	}
	return p, err
}

// firstMessage returns the length of the first gob message of a stream, 0 if it is not complete.
func firstMessage(stream []byte) int {
	_, rest, ok := cutBytes(stream)
	if !ok {
		return 0
	}
	return len(stream) - len(rest)
}

// decodeWhole decodes a proposal. gob can panic for malformed data, which becomes an error. The
// error is never io.EOF, so that a caller cannot take it for the end of a file.
func decodeWhole(dec *gob.Decoder, p *Put) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("gob: %v", r)
		}
	}()
	if err := dec.Decode(p); err != nil {
		*p = Put{}
		return errors.New(err.Error())
	}
	return nil
}

// Describe returns the content of a normal raft entry as text: "put x=1", or "empty" for the entry
// that a new leader appends. It also describes the entries of etcd, and those that Hide returns. Any
// other data is "undecodable", with its size and its first characters.
func Describe(data []byte) string {
	if len(data) == 0 {
		return "empty"
	}
	if isStandIn(data) {
		return textOf(string(data))
	}
	if !bytes.HasPrefix(data, header) {
		if r, ok := request(data); ok {
			return describeRequest(r)
		}
		if isOldRequest(data) {
			return describeOld(data)
		}
	}
	p, err := Decode(data)
	if err != nil {
		return "undecodable " + preview(data, len(data))
	}
	return "put " + p.Key + "=" + p.Val
}
