package gradebook

import (
	"maps"
	"slices"
	"strconv"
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
	first, content := -1, sheet{}
	for err == nil && content.isEmpty() && first+1 < len(book.Sheets) {
		first++
		content, err = readSheet(book, first)
	}
	if err != nil {
		return List{}, say.Errorf(`%s: cannot be read as XLSX: %w; save the list as "CSV UTF-8"`, file, err)
	}
	list, err := content.findList(file, chosen)
	if len(book.Sheets) <= first+1 {
		return list, err
	}
	read, tried := first, book.Sheets[first+1:min(first+1+maxLaterSheets, len(book.Sheets))]
	for i := first + 1; err != nil && i <= first+len(tried); i++ {
		later, _ := readSheet(book, i) // a damaged sheet has no list
		if found, failure := later.findList(file, chosen); failure == nil && findHeadings(later.records, chosen) >= 0 {
			list, read, err = found, i, nil
		}
	}
	if err != nil {
		return list, say.Errorf("%w; this is the sheet %q, and no list with headings is found in %s", err, book.Sheets[first], strings.Join(tried, ", "))
	}
	others := slices.Concat(book.Sheets[first:read], book.Sheets[read+1:])
	list.Notes = append(list.Notes, say.New("%s: only the sheet %q is read, and not %s", file, book.Sheets[read], strings.Join(others, ", ")))
	if read == first && findHeadings(content.records, chosen) < 0 { // it can be a cover whose lines look like names
		list.Notes = append(list.Notes, say.New("%s: to read another sheet, name its headings, as in --columns name=Name,id=ID", file))
	}
	return list, nil
}

// sheet is the content of a sheet.
type sheet struct {
	// records has its rows, all of one width, without empty rows.
	records []record
	// damaged has the numbers of the rows with a damaged cell.
	damaged []int
}

func (s sheet) isEmpty() bool { return s.records == nil && s.damaged == nil }

// findList is listOf with a note about the damaged rows.
func (s sheet) findList(file string, chosen Columns) (List, error) {
	list, err := listOf(file, s.records, chosen)
	if s.damaged == nil {
		return list, err
	}
	note := say.New("a cell that is damaged or not computed is read as empty, in the rows: %s", strings.Join(say.Each(s.damaged, strconv.Itoa), ", "))
	if err != nil {
		return list, say.Errorf("%w; %s", err, note)
	}
	list.Notes = append(list.Notes, say.New("%s: %s", file, note))
	return list, nil
}

func readSheet(book *office.Workbook, index int) (s sheet, _ error) {
	rows, err := book.Rows(index)
	width := 0
	for _, cells := range rows {
		for column := range cells {
			width = max(width, column+1)
		}
	}
	for i, cells := range rows {
		r, isDamaged := record{cells: make([]string, width), line: i + 1}, false
		for _, column := range slices.Sorted(maps.Keys(cells)) {
			c := cells[column]
			value, other := cleanCell(c.Value), c.Shown
			if isPlainID(other) && !isPlainID(value) { // 789 alone could number the rows
				value, other = other, ""
			}
			r.cells[column] = value
			r.addForm(value, other)
			r.addWrittenForm(c.Value)
			isDamaged = isDamaged || c.IsDamaged
		}
		if isDamaged {
			s.damaged = append(s.damaged, r.line)
		}
		if !r.isEmpty() {
			s.records = append(s.records, r)
		}
	}
	return s, err
}
