package interp

// The usual limits for one turn. Saved sessions depend on them.
const (
	maxStatements = 100_000
	maxDepth      = 5_000
	maxAllocated  = 64 << 20
)

// The additions for the size of an input.
const (
	// statementsPerItem lets a file compare each pair of a thousand items.
	statementsPerItem = 1500
	// statementsPerByte is enough for a checksum.
	statementsPerByte = 3
	// allocatedPerItem is enough for a buffer for each item.
	allocatedPerItem = 128 << 10
	// waitsPerItem is the number of timers, and of places in a channel, that the work on an item can need.
	waitsPerItem = 4
)

// inputSize is the size of an input: the elements of its lists, and their data. The zero value gives the usual limits.
type inputSize struct{ items, bytes int }

func (s inputSize) maxStatements() int {
	return maxStatements + s.items*statementsPerItem + s.bytes*statementsPerByte
}

func (s inputSize) maxAllocated() int { return maxAllocated + s.items*allocatedPerItem }
func (s inputSize) maxKept() int      { return maxKept + s.items*allocatedPerItem }
func (s inputSize) maxLateSkips() int { return maxLateSkips + s.items*waitsPerItem }
func (s inputSize) maxUnread() int    { return maxUnread + s.items*waitsPerItem }

// Allow raises the limits for an input. They stay raised, because the file can keep the data for a later turn.
func (m *Machine) Allow(items, bytes int) {
	m.largest = inputSize{max(m.largest.items, items), max(m.largest.bytes, bytes)}
}
