package heapguard

import (
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

// addReachable adds a type, and each type that Size can read through it. It does not know what an interface holds.
func addReachable(all map[reflect.Type]bool, t reflect.Type) {
	if all[t] {
		return
	}
	all[t] = true
	switch t.Kind() {
	case reflect.Map:
		addReachable(all, t.Key())
		addReachable(all, t.Elem())
	case reflect.Pointer, reflect.Slice, reflect.Array:
		addReachable(all, t.Elem())
	case reflect.Struct:
		for f := range t.Fields() {
			if !isOpaque(t) {
				addReachable(all, f.Type)
			}
		}
	}
}

// listIgnoredLocks returns the fields of a struct that are locks, and that Size does not take.
func listIgnoredLocks(t reflect.Type) (fields []string) {
	if t.Kind() != reflect.Struct || isOpaque(t) {
		return nil
	}
	taken := layouts{}.of(t)
	for f := range t.Fields() {
		isLock := slices.Contains([]string{"sync.Mutex", "sync.RWMutex", "sync.Locker"}, strings.TrimPrefix(f.Type.String(), "*"))
		isTaken := f.Type == reflect.TypeFor[sync.Mutex]() && taken.hasMutex && taken.mutexOffset == f.Offset
		if isLock && !isTaken && hasPointers(t) {
			fields = append(fields, f.Name)
		}
	}
	return fields
}

// A map that changes while Size reads it ends the whole server.
func TestSizeTakesEachLockOfASession(t *testing.T) {
	t.Parallel()
	const script = "until leader != 0; put x 1; fill 30; settle; get x; slow-disk 1 2; breakpoint tick == 999; " +
		"crash 2; restart 2; fork; put y 1; undo; cluster raft=3.7; until leader != 0; put x 1; watch leader"
	s := session.ForGuest(session.Limits{Steps: 50_000, Kept: 4000, Branches: 8, Line: 1000})
	defer s.Close()
	w := newWalker()
	for _, line := range labtest.Lines(script) {
		if _, err := s.Do(line); err != nil {
			t.Fatal(line, err)
		}
	}
	w.walk([]any{s}) // it finds the types in interfaces
	types := map[reflect.Type]bool{}
	for found := range w.layouts {
		addReachable(types, found)
	}
	for found := range types {
		if fields := listIgnoredLocks(found); fields != nil {
			t.Errorf("Size does not lock %v of %v; give the struct one field of the type sync.Mutex", fields, found)
		}
	}
}

func TestOnlyOneDirectMutexIsTaken(t *testing.T) {
	t.Parallel()
	type locks struct {
		first, last sync.Mutex
		shared      *sync.Mutex
		readers     sync.RWMutex
		any         sync.Locker
		data        map[int]int
	}
	example := &locks{first: sync.Mutex{}, last: sync.Mutex{}, shared: nil, readers: sync.RWMutex{}, any: nil, data: nil}
	if got := strings.Join(listIgnoredLocks(reflect.TypeOf(example).Elem()), " "); got != "first shared readers any" {
		t.Errorf("the ignored locks are %q", got)
	}
}

func TestSizeCountsASliceFromItsFirstElement(t *testing.T) {
	t.Parallel()
	data := make([]byte, 1<<20)
	if got := Size(data[1<<19:]); got>>10 != 1<<9 {
		t.Errorf("the second half of 1 MiB has %d bytes", got)
	}
}
