package gradebook

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// This file reads a list whose headings repeat. The later blocks of columns have more students if the list is for printing.
// But they can also have other people, such as each student's tutor.

// block says where a person stands in such a list.
type block int

const (
	firstBlock block = iota
	// adjoiningBlock is a later block. printedBlock is one that follows an empty column, or ends before the last row.
	adjoiningBlock
	printedBlock
)

// withBlocksStacked returns a table with one person in each row. The numbers in chosen would lose their meaning, so they keep
// the table as it is.
func (t table) withBlocksStacked(chosen Columns) table {
	places := map[string][]int{}
	var headings []string
	for i, heading := range t.headings.cells {
		if places[heading] == nil {
			headings = append(headings, heading)
		}
		places[heading] = append(places[heading], i)
	}
	c := columnsOf(t.headings)
	names := places[t.headings.cell(max(c.name, c.last))]
	if !c.hasName() || len(names) < 2 || slices.ContainsFunc(chosen, func(c chosenColumn) bool { return isNumber(c.heading) }) {
		return t
	}
	stacked, kind := table{headings: record{cells: headings, line: t.headings.line}, upperLine: t.upperLine}, firstBlock
	for number := range names {
		for _, r := range t.rows {
			cells := make([]string, len(headings))
			for i, heading := range headings {
				if number < len(places[heading]) {
					cells[i] = r.cell(places[heading][number])
				}
			}
			r.cells, r.block = cells, kind
			stacked.rows = append(stacked.rows, r)
		}
		if number == 0 {
			kind = t.laterBlock(names)
		}
	}
	return stacked
}

// laterBlock returns the kind of all blocks but the first. names has the column with the names of each block.
func (t table) laterBlock(names []int) block {
	hasGap := slices.Contains(t.headings.cells[names[0]:names[1]], "")
	endsEarly := len(t.rows) > 0 && t.rows[len(t.rows)-1].cell(slices.Max(names)) == ""
	if hasGap || endsEarly {
		return printedBlock
	}
	return adjoiningBlock
}

// ChooseStudents returns the people of a list who are students. If its headings repeat, it takes the reading with which more
// files count, and says so in a note. keys can be nil.
func ChooseStudents(files []File, people []Person, keys []Key) (students []Person, notes []string) {
	at := slices.IndexFunc(people, func(p Person) bool { return p.block != firstBlock })
	if at <= 0 {
		return people, nil
	}
	countLost := func(people []Person) int {
		return len(slices.DeleteFunc(MatchClass(files, people, keys).Authors, func(author string) bool { return author != "" }))
	}
	later := strings.Join(distinct(say.Each(people[at:], func(p Person) string { return p.Name })), "; ")
	gain := countLost(people[:at]) - countLost(people)
	if gain > 0 || gain == 0 && people[at].block == printedBlock {
		return people, []string{fmt.Sprintf("the headings of the class list repeat, and these people count as students: %s; "+
			"if they are none, name the columns by their numbers, as in --columns name=1,id=2", later)}
	}
	return people[:at], []string{fmt.Sprintf("the headings of the class list repeat, and the files do not show that these people are students: %s; "+
		"they get no row; if they are students, move them below the others", later)}
}
