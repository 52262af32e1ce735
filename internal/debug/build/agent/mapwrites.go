//go:build unix && go1.26

package agent

import (
	"reflect"
	"runtime"
	"unsafe"

	"raftviz/cluster/debuggee/wire"
)

// This file makes it safe to read a map that a library can write. Go can interrupt a goroutine in the middle of a write, and ends
// the process if another one then reads that map. It knows this from a flag in the map. The agent tests the same flag, and keeps
// the program's only thread until it has copied what it needs.

// procPin keeps Go from interrupting the caller, up to procUnpin. Go promises to keep both: see go.dev/issue/67401.
//
//go:linkname procPin runtime.procPin
func procPin() int

//go:linkname procUnpin runtime.procUnpin
func procUnpin()

// writingFlag is the field that Go sets in a map during a write. It is private, so a later Go can rename it.
var writingFlag, hasWritingFlag = findWritingFlag()

// findWritingFlag follows the fields from an iterator to the runtime's type of a map.
func findWritingFlag() (f reflect.StructField, exists bool) {
	f.Type = reflect.TypeFor[reflect.MapIter]()
	for _, name := range []string{"hiter", "m", "writing"} {
		if f.Type.Kind() == reflect.Pointer {
			f.Type = f.Type.Elem()
		}
		if f.Type.Kind() != reflect.Struct {
			return f, false
		}
		if f, exists = f.Type.FieldByName(name); !exists {
			return f, false
		}
	}
	return f, f.Type.Kind() == reflect.Uint8
}

// copyFromMap calls copyItems if it is safe to look through a map, and reports whether it has. copyItems must neither block nor
// panic. Without the flag, and in a program that has asked for more threads, that is safe only at the end of a command.
func (r *reader) copyFromMap(m reflect.Value, copyItems func()) bool {
	seesWrites := hasWritingFlag && runtime.GOMAXPROCS(0) == 1
	procPin()
	defer procUnpin()
	isSafe := r.isAtRest
	if seesWrites {
		isSafe = m.IsNil() || *(*uint8)(unsafe.Add(m.UnsafePointer(), writingFlag.Offset)) == 0
	}
	r.isBlocked = r.isBlocked || !isSafe
	if r.mayRead(wire.Elements) {
		copyItems()
	}
	return !r.isBlocked
}
