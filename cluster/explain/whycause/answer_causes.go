package whycause

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// This file chooses the causes of an answer, and writes their rows.

const (
	// maxCauses limits the row "because". The ground counts as a cause.
	maxCauses = 3
	// hang is the further indentation of a cause after its first line.
	hang = 2
)

// Because adds causes. A cause can be zero, and can name a fault again.
func (a *Answer) Because(causes ...Cause) {
	a.causes = append(a.causes, Lines(causes...)...)
}

// PrependCauses adds causes before all others.
func (a *Answer) PrependCauses(causes ...Cause) {
	a.causes = append(Ranked(Root, causes...), a.causes...)
}

// Names notes that the first row has the faults of a cause, so that no cause repeats them.
func (a *Answer) Names(c Cause) { a.named = append(a.named, c.Faults()...) }

// Repairs notes that a command of the advice removes some faults. Its cause moves up. If the answer has none of the faults, it
// gets the first one.
func (a *Answer) Repairs(faults []Cause) {
	removed := Group(nil, faults...).Faults()
	a.causes = byRank(a.causes)
	i := slices.IndexFunc(a.causes, func(c Cause) bool { return namesAny(c, removed) })
	switch {
	case i >= 0:
		a.causes[i] = Ranked(min(a.causes[i].Rank(), Repaired), a.causes[i])[0]
	case len(faults) > 0:
		a.Because(Ranked(Blocking, faults[0])...)
	}
}

func namesAny(c Cause, faults []Fault) bool {
	return slices.ContainsFunc(c.Faults(), func(f Fault) bool { return slices.Contains(faults, f) })
}

func byRank(causes []Cause) []Cause {
	return slices.SortedStableFunc(slices.Values(causes), func(a, b Cause) int { return cmp.Compare(a.Rank(), b.Rank()) })
}

// sortedCauses returns the causes for the row "because", and the others.
func (a *Answer) sortedCauses() (main, rest []*say.Text) {
	room := maxCauses
	if a.Ground != nil {
		room--
	}
	named := slices.Clone(a.named)
	for _, c := range byRank(a.causes) {
		for _, part := range without(c, named) {
			if len(main) < room && c.Rank() != Aside {
				main = append(main, part.Text)
			} else {
				rest = append(rest, part.Text)
			}
		}
		named = append(named, c.Faults()...)
	}
	return main, rest
}

// without returns a cause if it names none of some faults. Otherwise it returns the parts that name none.
func without(c Cause, named []Fault) (parts []Cause) {
	if !namesAny(c, named) {
		return []Cause{c}
	}
	for _, part := range c.Parts() {
		parts = append(parts, without(part, named)...)
	}
	return parts
}

func (a *Answer) becauseRow(p say.Printer, causes []*say.Text) string {
	switch {
	case a.IsWhole && a.FactsHaveGround && len(causes) == 0:
		return ""
	case a.Ground != nil && len(causes) > 0:
		causes = slices.Concat([]*say.Text{a.Ground, say.New("but %s", causes[0])}, causes[1:])
	case a.Ground != nil:
		causes = []*say.Text{a.Ground}
	case len(causes) == 0:
		return ""
	}
	return listRow(p, say.New("because   %s", causes[0]), causes[1:])
}

func alsoRow(p say.Printer, causes []*say.Text) string {
	if len(causes) == 0 {
		return ""
	}
	return listRow(p, say.New("also      %s", causes[0]), causes[1:])
}

// listRow returns a row in which each text begins a line. The first one has the label.
func listRow(p say.Printer, first *say.Text, others []*say.Text) string {
	text := say.WrapHanging(first.In(p), width, margin+hang) + "\n"
	for _, other := range others {
		text += say.WrapHanging(strings.Repeat(" ", margin)+other.In(p), width, margin+hang) + "\n"
	}
	return text
}
