package filter

import "raftviz/cluster"

// This file keeps the names of release d5b0543 working.

// Deprecated: Use Found.Events.
func (f *Found) At(i int) Ref { return f.Events[i] }

// Deprecated: Use Found.Events.
func (f *Found) Len() int { return len(f.Events) }

// Deprecated: Use [Found.Search].
func (f *Found) Scan(lab *cluster.Lab, from, to int) []Ref { return f.scan(lab, from, to) }
