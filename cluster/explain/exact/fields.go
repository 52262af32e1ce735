package exact

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// This file writes single values.

const unknownValue = "?"

func value(name string, v any) Field {
	return Field{Name: name, Value: fmt.Sprint(v), IsZero: isZero(reflect.ValueOf(v))}
}

// as returns the field with its names in the glossary and in the paper.
func (f Field) as(term, paper string) Field {
	f.Term, f.Paper = term, paper
	return f
}

func (f Field) unknown() Field {
	f.Value, f.IsZero, f.Bytes = unknownValue, true, nil
	return f
}

func members(name string, ids []uint64) Field { return value(name, ids).as(name, "") }

// maxQuoted is the width of the longest bytes that a row spells out. It has room for the counter of reads in raft 3.7.
const maxQuoted = 34

// bytesField has the bytes in ASCII if they are short, and else their size.
func bytesField(name string, data []byte) Field {
	f := Field{Name: name, Value: formatSize(data), Bytes: data}
	switch {
	case len(data) == 0:
		f.Value, f.IsZero = "nil", true
	case kv.StandInText(data) != "":
		return f.unknown()
	case len(data) <= maxQuoted:
		if quoted := strconv.QuoteToASCII(string(data)); len(quoted) <= maxQuoted {
			f.Value = quoted
		}
	}
	return f
}

func formatSize(data []byte) string { return "(" + strconv.Itoa(len(data)) + " B)" }

// zeroStruct returns the zero value of a struct to which some versions have a pointer.
func (r *Ready) zeroStruct(hasPointer ...view.RaftVersion) Field {
	if slices.Contains(hasPointer, r.node.Raft) {
		return Field{Value: "nil", IsZero: true}
	}
	return Field{Value: "{}", IsZero: true}
}

// address returns the field To or From.
func address(name string, id uint64, paper string) Field {
	f := value(name, id).as("message", paper)
	if thread := threadNames[id]; thread != "" {
		f.Value = thread
	}
	return f
}
