package heapguard

// Budget watches the size of something that grows. A measurement is slow, so it measures again only when the process has
// allocated enough to use up the rest.
type Budget struct {
	bytes   int64
	measure func() int64
	// usedBytes is the last result of measure, and allocatedBytes is that of the heap after it.
	usedBytes, allocatedBytes int64
}

// slackParts keeps measurements rare at the end of a budget: Fits can miss an excess of 1/slackParts.
const slackParts = 16

// NewBudget returns a budget of so many bytes for something that is still empty.
func NewBudget(bytes int64, measure func() int64) *Budget {
	return &Budget{bytes: bytes, measure: measure, allocatedBytes: readHeap().allocatedBytes}
}

// Fits reports whether the measured size is at most a fraction of the budget. part is that fraction, from 0 to 1.
func (b *Budget) Fits(part float64) bool {
	allowed := int64(part * float64(b.bytes))
	rest := allowed - b.usedBytes
	if rest < 0 || readHeap().allocatedBytes-b.allocatedBytes > max(rest, b.bytes/slackParts) {
		b.usedBytes = b.measure()
		b.allocatedBytes = readHeap().allocatedBytes
	}
	return b.usedBytes <= allowed
}
