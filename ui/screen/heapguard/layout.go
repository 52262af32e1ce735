package heapguard

import (
	"reflect"
	"slices"
	"strings"
	"sync"
)

// layout says where the values of a type have pointers.
type layout struct {
	size  uintptr
	slots []slot
	// hasMutex is set for a struct that has a sync.Mutex at mutexOffset.
	hasMutex    bool
	mutexOffset uintptr
}

// slot is a part of a value that can have pointers.
type slot struct {
	offset uintptr
	typ    reflect.Type
	kind   reflect.Kind
	// target is the layout of a struct, or else of the elements. It is nil for a map and an interface.
	target *layout
}

// layouts computes the layout of each type once.
type layouts map[reflect.Type]*layout

func (ls layouts) of(t reflect.Type) *layout {
	if l := ls[t]; l != nil {
		return l
	}
	l := &layout{size: t.Size()}
	ls[t] = l // a type can point to itself
	switch {
	case !hasPointers(t):
	case t.Kind() != reflect.Struct:
		l.slots = []slot{ls.newSlot(0, t)}
	default:
		for f := range t.Fields() {
			if f.Type == reflect.TypeFor[sync.Mutex]() {
				l.hasMutex, l.mutexOffset = true, f.Offset
			} else if hasPointers(f.Type) {
				l.slots = append(l.slots, ls.newSlot(f.Offset, f.Type))
			}
		}
	}
	return l
}

func (ls layouts) newSlot(offset uintptr, t reflect.Type) slot {
	s := slot{offset: offset, typ: t, kind: t.Kind()}
	switch s.kind {
	case reflect.Struct:
		s.target = ls.of(t)
	case reflect.String:
		s.target = ls.of(reflect.TypeFor[byte]())
	case reflect.Pointer, reflect.Slice, reflect.Array:
		s.target = ls.of(t.Elem())
	}
	return s
}

// hasPointers reports whether a type has pointers that Size follows.
func hasPointers(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.String, reflect.Map, reflect.Interface:
		return true
	case reflect.Array:
		return hasPointers(t.Elem())
	case reflect.Struct:
		return !isOpaque(t) && slices.ContainsFunc(slices.Collect(t.Fields()), func(f reflect.StructField) bool { return hasPointers(f.Type) })
	}
	return false
}

// dataPackages are the beginnings of the packages whose structs hold the data of a cluster.
var dataPackages = []string{"raftviz/", "go.etcd.io/", "github.com/tidwall/btree", "bytes", "bufio", "strings", "container/"}

// isOpaque reports whether Size stays out of a struct. Other libraries and the interpreter of loops point to caches of the
// whole process, which can change at any time.
func isOpaque(t reflect.Type) bool {
	isIn := func(prefix string) bool { return strings.HasPrefix(t.PkgPath(), prefix) }
	return t.Name() != "" && (isIn("raftviz/cluster/userloop") || !slices.ContainsFunc(dataPackages, isIn))
}
