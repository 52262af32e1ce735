package glossary

import (
	"slices"
	"strings"
)

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Terms], which is not sorted.
func All() []Term {
	all := slices.Clone(Terms)
	slices.SortFunc(all, func(a, b Term) int { return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)) })
	return all
}
