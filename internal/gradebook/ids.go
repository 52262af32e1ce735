package gradebook

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// This file carries the IDs of a class list to the marks.

// idCell is a cell of a class list with an ID. Its heading differs from the others of its row.
type idCell struct{ heading, value string }

// addID adds a cell of the row r. heading is "" for none.
func (p *Person) addID(r record, heading, value string) {
	heading = cmp.Or(heading, "id")
	cell := idCell{heading, value}
	for n := 2; slices.ContainsFunc(p.idCells, func(other idCell) bool { return other.heading == cell.heading }); n++ {
		cell.heading = fmt.Sprint(heading, " ", n)
	}
	if shown := r.otherForms[value]; isRounded(value) {
		cell.value = ""
	} else if cleanCell(shown) == value || strings.TrimLeft(shown, "0") == value { // the zeros are in the format of a workbook
		cell.value = shown
	}
	p.idCells = append(p.idCells, cell)
}

// IDs returns a student's IDs by their headings in the class list.
func (b *Book) IDs(student string) map[string]string {
	ids := map[string]string{}
	for _, cell := range b.ids[student] {
		ids[cell.heading] = cell.value
	}
	return ids
}
