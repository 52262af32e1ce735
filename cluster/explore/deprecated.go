package explore

import "slices"

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Faults.String].
func FaultNames() []string { return slices.Clone(faultNames) }
