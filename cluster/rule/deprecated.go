package rule

import "strings"

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Rule.Effect].
func (r Rule) CaughtBy() string { return strings.TrimPrefix(r.Effect().String(), "violates ") }
