package explore

import (
	"os"
	"runtime/debug"

	"raftviz/cluster/disk"
	"raftviz/cluster/view"
)

const (
	// segmentBytes is the size of a WAL segment. With small segments, nodes start faster.
	segmentBytes = 16 << 10
	// gcPercent is the value of GOGC. With Go's default of 100, the garbage collector would run
	// very often: each start of a node allocates more than a megabyte for the buffers of its WAL.
	gcPercent = 300
)

// UseMemory makes many short runs faster. It changes settings of the whole process: the size of WAL
// segments, GOGC unless the user has set it, and TMPDIR unless the user has set it. TMPDIR becomes
// a directory in memory, if that has enough room for the runs. Call it before the first search.
func UseMemory(o Options) {
	disk.SetSegmentBytes(segmentBytes)
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
	// The files of a run are smaller than nodeBytes for each node and stepBytes for each step.
	const nodeBytes, stepBytes = 1 << 19, 100
	if os.Getenv("TMPDIR") == "" && hasRoom(memoryDir, o.Workers*(view.MaxNodes*nodeBytes+stepBytes*o.Steps)) {
		os.Setenv("TMPDIR", memoryDir)
	}
}
