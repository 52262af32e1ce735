package gradebook

import (
	"maps"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/internal/gradebook/office"
)

// This file finds the class list in an XLSX file.

// maxLaterSheets is the number of sheets that are tried after one without a list.
const maxLaterSheets = 10

// ListInWorkbook is ParseList for an XLSX file. It reads the first sheet with a value. If that has no list, it can be
// a cover, and a later sheet with headings is read.
func ListInWorkbook(file string, chosen Columns) (List, error) {
	book, err := office.OpenWorkbook(file)
	first, records := -1, []record(nil)
	for err == nil && records == nil && first+1 < len(book.Sheets) {
		first++
		records, err = recordsInSheet(book, first)
	}
	if err != nil {
		return List{}, say.Errorf(`%s: cannot be read as XLSX: %w; save the list as "CSV UTF-8"`, file, err)
	}
	list, err := listOf(file, records, chosen)
	if len(book.Sheets) <= first+1 {
		return list, err
	}
	read, tried := first, book.Sheets[first+1:min(first+1+maxLaterSheets, len(book.Sheets))]
	for i := first + 1; err != nil && i <= first+len(tried); i++ {
		later, _ := recordsInSheet(book, i) // a damaged sheet has no list
		if found, failure := listOf(file, later, chosen); failure == nil && findHeadings(later, chosen) >= 0 {
			list, read, err = found, i, nil
		}
	}
	if err != nil {
		return list, say.Errorf("%w; this is the sheet %q, and no list with headings is found in %s", err, book.Sheets[first], strings.Join(tried, ", "))
	}
	others := slices.Concat(book.Sheets[first:read], book.Sheets[read+1:])
	list.Notes = append(list.Notes, say.New("%s: only the sheet %q is read, and not %s", file, book.Sheets[read], strings.Join(others, ", ")))
	if read == first && findHeadings(records, chosen) < 0 { // it can be a cover whose lines look like names
		list.Notes = append(list.Notes, say.New("%s: to read another sheet, name its headings, as in --columns name=Name,id=ID", file))
	}
	return list, nil
}

// recordsInSheet returns the rows of a sheet, all of one width, without empty rows.
func recordsInSheet(book *office.Workbook, sheet int) (records []record, _ error) {
	rows, err := book.Rows(sheet)
	width := 0
	for _, cells := range rows {
		for column := range cells {
			width = max(width, column+1)
		}
	}
	for i, cells := range rows {
		r := record{cells: make([]string, width), line: i + 1}
		for _, column := range slices.Sorted(maps.Keys(cells)) {
			c := cells[column]
			value, other := cleanCell(c.Value), c.Shown
			if isPlainID(other) && !isPlainID(value) { // 789 alone could number the rows
				value, other = other, ""
			}
			r.cells[column] = value
			r.addForm(value, other)
			r.addWrittenForm(c.Value)
		}
		if !r.isEmpty() {
			records = append(records, r)
		}
	}
	return records, err
}
