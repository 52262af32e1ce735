package gradebook

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/grade"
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
	if shown := r.otherForms[value]; strings.TrimLeft(shown, "0") == value { // the zeros are in the format of a workbook
		cell.value = shown
	} else if isRounded(value) {
		cell.value = ""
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

// stableID matches the numbers and addresses that a spreadsheet shows as they are. Excel shortens a number with 12 digits.
var stableID = regexp.MustCompile(`^([1-9]\d{0,10}|#\w+|\w[\w.-]*@[\w.-]+)$`)

// numberLike matches the other IDs that a spreadsheet could read as a number or a date.
var numberLike = regexp.MustCompile(`^\d[\w./-]*$`)

// asID is grade.AsText without needless apostrophes, because a spreadsheet shows them, and a platform would not know such an ID.
func asID(id string) string {
	switch {
	case id == "" || stableID.MatchString(id):
		return id
	case numberLike.MatchString(id):
		return id + "\t" // it keeps the cell text, and is not seen
	}
	return grade.AsText(id)
}
