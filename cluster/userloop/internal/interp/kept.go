package interp

import (
	"reflect"
	"runtime"
	"slices"
	"unsafe"
	"weak"

	"raftviz/cluster/say"
)

const (
	// maxKept limits the memory that a file keeps. It has room for a string of maxAllocated, and the half from which it was joined.
	maxKept = 100 << 20
	// sampleBytes is the mean distance between two samples, and checkBytes that between two checks of the limit.
	sampleBytes, checkBytes = 16 << 10, 8 << 20
	// recordBytes estimates what the interpreter needs for a call, a closure, a timer, a channel or an empty map.
	// registerBytes is the same for each value in a call.
	recordBytes, registerBytes = 256, 48
)

// kept estimates the memory that a file has not released, as a heap profile does: it follows samples of the allocations. The
// estimate depends only on the run, and not on other machines or on the times at which Go collects garbage.
type kept struct {
	// samples has the bytes for which each sampled allocation stands.
	samples map[weak.Pointer[byte]]int
	// unsampled and unchecked are the bytes since the last sample and the last check. gap is the distance to the next sample.
	unsampled, unchecked, gap int
}

// keep notes that the memory at an address is new or has grown by some bytes, and now has a size. A size of 0 stands for `grown`.
func (m *Machine) keep(at unsafe.Pointer, grown, size int) {
	if m.unsampled += grown; m.unsampled <= m.gap || grown <= 0 {
		return
	}
	m.samples[weak.Make((*byte)(at))] = max(size, m.unsampled)
	m.unchecked += m.unsampled
	m.unsampled, m.gap = 0, (m.gap+7919)%(2*sampleBytes) // with a fixed gap, each sample of a loop could hit the same statement
	if m.unchecked < checkBytes {
		return
	}
	m.unchecked = 0
	if limit := m.largest.maxKept(); m.keptBytes() > limit {
		if runtime.GC(); m.keptBytes() > limit {
			m.refuse(say.New("a loop that keeps more than %d MiB", limit>>20))
		}
	}
}

// keptBytes drops the samples that Go has collected, and returns the bytes of the others.
func (k *kept) keptBytes() (sum int) {
	for sample, bytes := range k.samples {
		if sample.Value() == nil {
			delete(k.samples, sample)
		} else {
			sum += bytes
		}
	}
	return sum
}

// keepNew calls keep for the memory that a value refers to, and returns the value.
func (m *Machine) keepNew(v reflect.Value) reflect.Value {
	at, size := footprint(v)
	m.keep(at, size, size)
	return v
}

// footprint returns an address in the memory that a value refers to directly, and its size. That is 0 if there is none.
func footprint(v reflect.Value) (at unsafe.Pointer, size int) {
	switch v.Kind() {
	case reflect.String:
		return v.UnsafePointer(), v.Len()
	case reflect.Slice: // all slices of an array have the same last byte
		size = v.Cap() * int(v.Type().Elem().Size())
		return unsafe.Add(v.UnsafePointer(), max(size-1, 0)), size
	case reflect.Pointer:
		return v.UnsafePointer(), int(v.Type().Elem().Size())
	case reflect.Chan:
		return v.UnsafePointer(), recordBytes + v.Cap()*int(v.Type().Elem().Size())
	case reflect.Map, reflect.Func: // the value is one pointer
		return *(*unsafe.Pointer)(addressOf(v)), recordBytes
	case reflect.Interface: // its second word points to a copy of the content
		if content := Unboxed(v.Interface()); content != nil {
			return (*[2]unsafe.Pointer)(addressOf(v))[1], contentBytes(content)
		}
	}
	return nil, 0
}

// contentBytes returns the size of a value in an interface. The errors of the library have a copy of their text.
func contentBytes(content any) int {
	if err, ok := content.(error); ok {
		return len(err.Error())
	}
	return int(reflect.TypeOf(content).Size())
}

// keepResults notes the memory that a compiled function has taken for its results.
func (m *Machine) keepResults(args, results []reflect.Value) {
	for _, result := range results {
		if !slices.ContainsFunc(args, func(arg reflect.Value) bool { return isSubstring(result, arg) }) {
			m.keepNew(result)
		}
	}
}

// bufferIn returns the address and the capacity of a strings.Builder or a bytes.Buffer among the arguments, nil and 0 for none.
func bufferIn(args []reflect.Value) (at unsafe.Pointer, size int) {
	for _, arg := range args {
		if buffer, ok := arg.Interface().(interface{ Cap() int }); ok && !arg.IsNil() {
			return reflect.ValueOf(buffer).UnsafePointer(), buffer.Cap()
		}
	}
	return nil, 0
}

func isSubstring(part, of reflect.Value) bool {
	return part.Kind() == reflect.String && of.Kind() == reflect.String && part.Pointer()-of.Pointer() < uintptr(of.Len())
}

// reserve is called before one value grows to a size. It refuses a size that make would not get.
func (m *Machine) reserve(size int) {
	if limit := m.largest.maxAllocated(); size > limit {
		m.refuse(say.New("a loop that keeps more than %d MiB in one value", limit>>20))
	}
}
