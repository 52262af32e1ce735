package kv

import (
	"bytes"
	"cmp"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
)

// visibleFields says which fields of a protobuf message may be shown. Other fields can have values or passwords, or are
// unknown.
type visibleFields struct {
	// shown has the numbers of the fields that may be shown completely.
	shown []protowire.Number
	// inside has the rules for the fields that are messages.
	inside map[protowire.Number]*visibleFields
}

// These variables say which fields of etcd's protobuf messages can be shown. All other fields are hidden, because they
// can have values of keys. plain is for the messages that have no values. They have at most 13 fields.
var (
	plain       = &visibleFields{shown: []protowire.Number{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13}}
	putRequest  = &visibleFields{shown: []protowire.Number{1, 3, 4, 5, 6}}
	operation   = &visibleFields{inside: map[protowire.Number]*visibleFields{1: plain, 2: putRequest, 3: plain, 4: transaction}}
	transaction = &visibleFields{}
	onlyName    = &visibleFields{shown: []protowire.Number{1}}
)

func init() {
	compare := &visibleFields{shown: []protowire.Number{1, 2, 3, 4, 5, 6, 8, 64}}
	transaction.inside = map[protowire.Number]*visibleFields{comparison: compare, ifTrue: operation, ifFalse: operation}
}

// requestFields has the rules for etcd's requests. onlyName is the rule for all others.
var requestFields = map[protowire.Number]*visibleFields{
	fieldRange: plain, fieldPut: putRequest, fieldDelete: plain, fieldTransaction: transaction,
	fieldCompaction: plain, fieldLeaseGrant: plain, fieldLeaseRevoke: plain, fieldAlarm: plain,
	fieldCheckpoint: plain, fieldHeader: plain, fieldVersion: plain, fieldAttributes: plain,
	fieldDowngrade: plain, 1104: plain, 1105: plain, 1203: plain, 1204: plain,
}

// maxDepth is the maximum depth of transactions inside transactions.
const maxDepth = 20

// hide appends a message to dst, with a stand-in for each field that may not be shown.
func (h *visibleFields) hide(dst, message []byte, depth int) []byte {
	for f := range fieldsOf(message) {
		inside := h.inside[f.number]
		switch {
		case slices.Contains(h.shown, f.number), len(f.value) == 0:
			dst = appendField(dst, f)
		case inside != nil && f.kind == protowire.BytesType && depth < maxDepth:
			dst = appendInside(dst, f, inside, depth+1)
		default:
			dst = protowire.AppendTag(dst, f.number, protowire.BytesType)
			dst = protowire.AppendVarint(dst, uint64(standInSize(f.value)))
			dst = appendStandIn(dst, f.value)
		}
	}
	return dst
}

func appendField(dst []byte, f field) []byte {
	dst = protowire.AppendTag(dst, f.number, f.kind)
	if f.kind == protowire.BytesType {
		return protowire.AppendBytes(dst, f.value)
	}
	return append(dst, f.value...)
}

// appendInside appends a field that is a message. It inserts the length before the message at the end, because it is
// not known earlier.
func appendInside(dst []byte, f field, inside *visibleFields, depth int) []byte {
	dst = protowire.AppendTag(dst, f.number, protowire.BytesType)
	begin := len(dst)
	dst = inside.hide(dst, f.value, depth)
	length := len(dst) - begin
	var size [10]byte
	return slices.Insert(dst, begin, protowire.AppendVarint(size[:0], uint64(length))...)
}

// hideRequest appends an entry of etcd's current API to dst without its values.
func hideRequest(dst, data []byte) []byte {
	for f := range fieldsOf(data) {
		if f.kind == protowire.BytesType {
			dst = appendInside(dst, f, cmp.Or(requestFields[f.number], onlyName), 0)
		} else {
			dst = appendField(dst, f)
		}
	}
	return dst
}

// hideOld appends an entry of etcd's old API to dst without its values. etcd itself stores only the members and the
// version of the cluster there. These are not secret, so they are kept.
func hideOld(dst, data []byte) []byte {
	if bytes.HasPrefix(bytesOf(data, oldPath), []byte("/0/")) {
		return append(dst, data...)
	}
	keep := &visibleFields{shown: []protowire.Number{1, 2, 3, 5, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17}}
	return keep.hide(dst, data, 0)
}
