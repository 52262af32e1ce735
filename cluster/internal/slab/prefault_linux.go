package slab

import (
	"os"
	"sync/atomic"
	"syscall"
	"unsafe"
)

const (
	// populateWrite is MADV_POPULATE_WRITE of madvise(2). Linux has it since 5.14.
	populateWrite = 23
	// growthBytes is the unit in which Go's heap grows. It grows towards higher addresses.
	growthBytes = 4 << 20
	// aheadBytes is more than a busy live node usually allocates between two arrays.
	aheadBytes = 512 << 10
)

// prefaulted is the address up to which Prefault has asked for memory.
var prefaulted atomic.Uintptr

// Prefault asks the system for the memory of a new array, and for the memory that Go will allocate after it. It does
// nothing if Go reuses memory, and it never changes any content.
//
// One call is cheaper than a page fault for each page. While the garbage collector runs, a new page even costs two faults,
// because Go reads each pointer before it replaces it. BenchmarkPuts in package cluster shows the difference.
func Prefault[T any](array []T) { prefaultFrom(uintptr(unsafe.Pointer(unsafe.SliceData(array)))) }

func prefaultFrom(address uintptr) {
	address -= address % uintptr(os.Getpagesize())
	start := max(address, prefaulted.Load())
	end := min(address+aheadBytes, address-address%growthBytes+growthBytes)
	if start >= end {
		return
	}
	prefaulted.Store(end) // a race between two labs only repeats a request
	// After an error, page faults bring the memory as usual.
	_, _, _ = syscall.Syscall(syscall.SYS_MADVISE, start, end-start, populateWrite)
}
