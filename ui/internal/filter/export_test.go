package filter

import (
	"raftviz/cluster"
)

// scan returns the events that match in the steps from..to-1, ordered by step. While it runs, other
// goroutines may use the lab.
func (f *Found) scan(lab *cluster.Lab, from, to int) []Ref {
	var found []Ref
	for kept := lab.Kept(); from < to; from++ {
		found = f.appendMatches(found, kept, from, new(int))
	}
	return found
}
