package interp

import (
	"cmp"
	"reflect"
	"slices"
	"unsafe"

	"golang.org/x/tools/go/ssa"

	"raftviz/cluster/say"
	"raftviz/cluster/userloop/internal/vclock"
)

// races finds two accesses to the same memory that no synchronisation orders, of which one is a write.
type races struct {
	// time is that of the newest epoch.
	time int
	// recent has the accesses since the time recentFrom, by page. old has those of the period before, since oldFrom.
	recent, old         map[uintptr][]access
	recentFrom, oldFrom int
	// objects has what happens before the next use of a channel, a lock, a wait group or an atomic value.
	objects map[unsafe.Pointer]*syncObject
}

const (
	pageBytes = 256
	// periodTurns is the least number of turns for which an access is remembered.
	periodTurns = 16
)

type access struct {
	// begin also keeps the memory from being used for another variable.
	begin  unsafe.Pointer
	bytes  uintptr
	writes bool
	line   int
	at     vclock.Epoch
}

func (a access) end() uintptr { return uintptr(a.begin) + a.bytes }

func (a access) conflicts(b access) bool {
	return (a.writes || b.writes) && uintptr(a.begin) < b.end() && uintptr(b.begin) < a.end()
}

// covers reports whether each access that conflicts with b also conflicts with a.
func (a access) covers(b access) bool {
	return (a.writes || !b.writes) && uintptr(a.begin) <= uintptr(b.begin) && b.end() <= a.end()
}

func (a access) verb() say.Word {
	if a.writes {
		return say.Word("a write")
	}
	return say.Word("a read")
}

func newRaces() *races {
	return &races{recent: map[uintptr][]access{}, objects: map[unsafe.Pointer]*syncObject{}}
}

func (r *races) nextEpoch(goroutine int) vclock.Epoch {
	r.time++
	return vclock.Epoch{Goroutine: goroutine, Time: r.time}
}

// beginPeriod forgets the old accesses, and the synchronisations that ordered only these.
func (r *races) beginPeriod() {
	r.old, r.oldFrom = r.recent, r.recentFrom
	r.recent, r.recentFrom = map[uintptr][]access{}, r.time
	for address, o := range r.objects {
		if o.used < r.oldFrom {
			delete(r.objects, address)
		}
	}
}

// add adds an access. It returns one that races with it, nil for none. Of several, the addresses do not decide.
func (r *races) add(a access, now vclock.Moment) (other *access) {
	for page := uintptr(a.begin) / pageBytes; page*pageBytes < a.end(); page++ {
		for _, list := range [][]access{r.old[page], r.recent[page]} {
			for i, b := range list {
				if a.conflicts(b) && !now.Follows(b.at) && (other == nil || b.line < other.line) {
					other = new(list[i])
				}
			}
		}
		kept := slices.DeleteFunc(r.recent[page], func(b access) bool { return a.covers(b) && now.Follows(b.at) })
		r.recent[page] = append(kept, a)
	}
	return other
}

// findsRaces reports whether accesses must be noted. Those before the first goroutine or timer race with nothing.
func (m *Machine) findsRaces() bool { return m.races != nil && (m.started > 0 || len(m.timers) > 0) }

// The kinds of an access.
const reading, writing = false, true

// access ends the run if an access of the current goroutine is a data race.
func (m *Machine) access(begin unsafe.Pointer, bytes uintptr, writes bool) {
	if !m.findsRaces() || begin == nil || bytes == 0 {
		return
	}
	a := access{begin: begin, bytes: bytes, writes: writes, line: m.line, at: m.current.now.Epoch}
	other := m.races.add(a, m.current.now)
	if other == nil {
		return
	}
	if !other.writes { // the report does not depend on which came first
		a, *other = *other, a
	}
	m.FailIn(a.line, say.Errorf("data race: no synchronisation orders %s here and a write in line %d; give the goroutine a copy, or wait for it", a.verb(), other.line))
}

// accessContent is access for the elements of a slice or a map. It ignores other values.
func (m *Machine) accessContent(v reflect.Value, writes bool) {
	switch v.Kind() {
	case reflect.Slice:
		m.access(v.UnsafePointer(), uintptr(v.Len())*v.Type().Elem().Size(), writes)
	case reflect.Map:
		m.access(v.UnsafePointer(), 1, writes)
	}
}

// noteElementsRead is called if a built-in or compiled function reads the elements of v.
func (m *Machine) noteElementsRead(v reflect.Value) {
	m.accessContent(v, reading)
	if m.Unawaited() && v.Kind() == reflect.Slice && v.Len() > 0 {
		m.scheduler.read(reflect.NewAt(reflect.ArrayOf(v.Len(), v.Type().Elem()), v.UnsafePointer()).Elem())
	}
}

// synchronising has the interpreted packages whose values goroutines can share.
var synchronising = []string{"sync", "sync/atomic", "context", "time", "log"}

// canRace reports whether an instruction's access to an address can be a data race.
func canRace(in ssa.Instruction, address ssa.Value) bool {
	fn := in.Parent()
	if home := cmp.Or(fn.Origin(), fn).Package(); home != nil && slices.Contains(synchronising, home.Pkg.Path()) {
		return false
	}
	switch a := address.(type) {
	case *ssa.Alloc:
		return a.Heap
	case *ssa.FieldAddr:
		return canRace(in, a.X)
	}
	return true
}
