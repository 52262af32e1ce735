package exact

import (
	"math"
)

// Values returns a struct with the fields of raft.Ready, so that a test can compare them with raft's own.
func Values(r *Ready) any { return r.values }

// AllRows returns the rows of a Ready without any fold.
func AllRows(r *Ready) Rows { return (&builder{Ready: r, page: math.MaxInt32}).build() }
