package heapguard

import (
	"reflect"
	"sync"
	"time"
	"unsafe"
)

// Size returns the bytes that can be reached from some pointers. Shared memory counts once.
//
// It follows all pointers, so it needs no knowledge of clusters. It does not see into functions, channels, and the types that
// isOpaque names. It counts data[n:] from n on, although the garbage collector keeps the whole array.
//
// It locks the sync.Mutex of a struct while it reads what that struct points to. That must be a direct field, and the
// struct's only lock. Values that no such mutex protects must not change during the call: a write to a map ends the process.
func Size(roots ...any) int64 {
	w := newWalker()
	w.walk(roots)
	return w.bytes
}

// walker is the state of one call of Size.
type walker struct {
	bytes   int64
	seen    marks
	layouts layouts
	// pending has the values that are counted, but whose pointers are not yet followed.
	pending []array
}

func newWalker() *walker { return &walker{seen: marks{pages: map[uintptr]*page{}}, layouts: layouts{}} }

func (w *walker) walk(roots []any) {
	w.scanValue(reflect.ValueOf(roots))
	w.drain(0)
}

// array is a number of values in a row.
type array struct {
	first unsafe.Pointer
	count uintptr
	of    *layout
}

// add counts the part of an array that is new, and notes its elements as pending.
func (w *walker) add(a array) {
	if a.first == nil || a.count*a.of.size == 0 {
		return
	}
	fresh := w.seen.mark(uintptr(a.first), a.count*a.of.size)
	w.bytes += int64(fresh.bytes)
	if fresh.bytes > 0 && len(a.of.slots) > 0 {
		from, to := fresh.first/a.of.size, fresh.last/a.of.size
		w.pending = append(w.pending, array{unsafe.Add(a.first, from*a.of.size), to - from + 1, a.of})
	}
}

// drain scans pending arrays, until only the oldest `keep` are left.
func (w *walker) drain(keep int) {
	for len(w.pending) > keep {
		a := w.pending[len(w.pending)-1]
		w.pending = w.pending[:len(w.pending)-1]
		for i := range a.count {
			w.scan(unsafe.Add(a.first, i*a.of.size), a.of)
		}
	}
}

// scan adds what one value points to.
func (w *walker) scan(value unsafe.Pointer, l *layout) {
	if l.hasMutex {
		mu := (*sync.Mutex)(unsafe.Add(value, l.mutexOffset))
		if !tryLock(mu) {
			return
		}
		defer mu.Unlock()
		defer w.drain(len(w.pending))
	}
	for i := range l.slots {
		w.follow(unsafe.Add(value, l.slots[i].offset), &l.slots[i])
	}
}

// tryLock gives up after about a second, because a paused command could hold the lock.
func tryLock(mu *sync.Mutex) bool {
	for range 1000 {
		if mu.TryLock() {
			return true
		}
		time.Sleep(time.Millisecond)
	}
	return false
}

func (w *walker) follow(field unsafe.Pointer, s *slot) {
	switch s.kind {
	case reflect.Pointer:
		w.add(array{*(*unsafe.Pointer)(field), 1, s.target})
	case reflect.String:
		text := *(*string)(field)
		w.add(array{unsafe.Pointer(unsafe.StringData(text)), uintptr(len(text)), s.target})
	case reflect.Slice:
		header := *(*[]byte)(field) // all slices have the same header
		w.add(array{unsafe.Pointer(unsafe.SliceData(header)), uintptr(cap(header)), s.target})
	case reflect.Struct:
		w.scan(field, s.target)
	case reflect.Array:
		for i := range uintptr(s.typ.Len()) {
			w.scan(unsafe.Add(field, i*s.target.size), s.target)
		}
	case reflect.Map:
		w.scanMap(reflect.NewAt(s.typ, field).Elem())
	case reflect.Interface:
		w.scanInterface(field, s.typ)
	}
}

// scanInterface adds the value in an interface. If that is larger than a word, the second word of the interface points to it.
func (w *walker) scanInterface(field unsafe.Pointer, t reflect.Type) {
	switch v := reflect.NewAt(t, field).Elem().Elem(); {
	case !v.IsValid():
	case v.Kind() == reflect.Pointer:
		w.add(array{v.UnsafePointer(), 1, w.layouts.of(v.Type().Elem())})
	case v.Type().Size() > wordBytes:
		w.add(array{(*[2]unsafe.Pointer)(field)[1], 1, w.layouts.of(v.Type())})
	default:
		w.scanValue(v)
	}
}

// A map has at least minMapSlots slots, and about mapSlotsPerKey for each key.
const minMapSlots, mapSlotsPerKey = 8, 1.6

func (w *walker) scanMap(m reflect.Value) {
	if m.IsNil() || w.seen.mark(m.Pointer(), wordBytes).bytes == 0 {
		return
	}
	slots := max(minMapSlots, int64(float64(m.Len())*mapSlotsPerKey))
	w.bytes += slots * int64(m.Type().Key().Size()+m.Type().Elem().Size())
	for entry := m.MapRange(); entry.Next(); {
		w.scanValue(entry.Key())
		w.scanValue(entry.Value())
	}
}

// scanValue is scan for a value without an address.
func (w *walker) scanValue(v reflect.Value) {
	if l := w.layouts.of(v.Type()); len(l.slots) > 0 {
		clone := reflect.New(v.Type())
		clone.Elem().Set(v)
		w.scan(clone.UnsafePointer(), l)
	}
}
