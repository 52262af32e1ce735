package main

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// mark is the result for a file, a student or a lesson. The zero value also stands for a missing result.
type mark struct {
	points int
	// why is the program's reason for missing points, "" for none.
	why string
}

// marks has the results of one program, by what they are for.
type marks map[string]mark

// corrections has parts of the reasons, of either program, for the marks that the last release gave wrongly.
// docs/upgrading.md must name each of them. Empty the list after a release.
var corrections = []string{}

// difference is a mark that two programs do not agree on.
type difference struct {
	subject  string
	was, now mark
	isBreak  bool
}

func (d difference) String() string {
	kind := "differs"
	if d.isBreak {
		kind = "BREAK"
	}
	return fmt.Sprintf("%s: %s: %d points before, %d now; %s", kind, d.subject, d.was.points, d.now.points, cmp.Or(d.now.why, d.was.why, "no reason is given"))
}

// compare returns the differences in the order of their subjects. deserved has the right points of those subjects for which
// the generator knows them.
func compare(was, now marks, deserved map[string]int) (all []difference) {
	subjects := maps.Clone(was)
	maps.Copy(subjects, now)
	for _, subject := range slices.Sorted(maps.Keys(subjects)) {
		d := difference{subject: subject, was: was[subject], now: now[subject]}
		if d.was.points == d.now.points {
			continue
		}
		if right, isKnown := deserved[subject]; isKnown {
			hasOthersPoints := d.now.points != right && d.now.points > 0
			d.isBreak = d.was.points == right || hasOthersPoints
		} else {
			isCorrected := slices.ContainsFunc(corrections, func(reason string) bool { return strings.Contains(d.was.why+"\n"+d.now.why, reason) })
			d.isBreak = d.now.points < d.was.points && !isCorrected
		}
		all = append(all, d)
	}
	return all
}
