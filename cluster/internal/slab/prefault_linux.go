package slab

import (
	"os"
	"syscall"
	"unsafe"
)

// populateWrite is MADV_POPULATE_WRITE of madvise(2). Linux has it since 5.14.
const populateWrite = 23

// Prefault asks the system for the memory of an array that will be filled soon. It does not change the content.
//
// One call is cheaper than a page fault for each page. While the garbage collector runs, a new page even costs two faults,
// because Go reads each pointer before it replaces it. BenchmarkPuts in package cluster shows the difference.
func Prefault[T any](array []T) {
	start := uintptr(unsafe.Pointer(unsafe.SliceData(array)))
	size := uintptr(len(array)) * unsafe.Sizeof(array[0])
	inPage := start % uintptr(os.Getpagesize())
	// After an error, page faults bring the memory as usual.
	_, _, _ = syscall.Syscall(syscall.SYS_MADVISE, start-inPage, inPage+size, populateWrite)
}
