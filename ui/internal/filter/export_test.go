package filter

import (
	"raftviz/cluster"
	"raftviz/cluster/view"
	"raftviz/ui/lang"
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

// Match reports whether s.Events[i] matches. The words match its text in the given language.
func (f *Filter) Match(s *view.Step, i int, in lang.Language) bool {
	e := &s.Events[i]
	return f.matchFacts(s, e) && f.matchWords(f.rowOf(e, in))
}
