package office

import (
	"cmp"
	"encoding/xml"
	"io"
	"io/fs"
	"path"
	"strconv"
	"strings"

	"raftviz/cluster/say"
)

// This file reads the values of an XLSX file (ECMA-376, SpreadsheetML). A class list needs no styles and no formulas, so a
// library is not worth the time that it adds to the first build.

// These are the limits of docs/limits.md.
const (
	maxPartBytes = 16 << 20
	maxRows      = 20_000
	maxColumns   = 256
)

// Sheet has the values of a worksheet. Rows[0] is row 1, and a row ends with its last value.
type Sheet struct {
	Name string
	Rows [][]string
	// Others has the names of the later sheets.
	Others []string
}

// richText is a string whose parts can have different fonts.
type richText struct {
	Text string   `xml:"t"`
	Runs []string `xml:"r>t"`
}

func (t richText) String() string { return t.Text + strings.Join(t.Runs, "") }

type cell struct {
	Place  string   `xml:"r,attr"`
	Type   string   `xml:"t,attr"`
	Value  string   `xml:"v"`
	Inline richText `xml:"is"`
}

// ReadSheet returns the first visible sheet with a value, from the files in an XLSX.
func ReadSheet(files fs.FS) (found Sheet, _ error) {
	var book struct {
		Sheets []struct {
			Name  string `xml:"name,attr"`
			State string `xml:"state,attr"`
			ID    string `xml:"id,attr"`
		} `xml:"sheets>sheet"`
	}
	parts, shared, err := readRelations(files)
	if err := cmp.Or(readPart(files, "xl/workbook.xml", &book), err); err != nil {
		return found, err
	}
	for _, s := range book.Sheets {
		switch {
		case s.State != "" && s.State != "visible":
		case found.Rows != nil:
			found.Others = append(found.Others, s.Name)
		default:
			found.Name = s.Name
			if found.Rows, err = readRows(files, parts[s.ID], shared); err != nil {
				return found, err
			}
		}
	}
	return found, nil
}

// readRelations returns the path of each part by its ID, and the strings that cells share.
func readRelations(files fs.FS) (parts map[string]string, shared []string, err error) {
	var relations struct {
		All []struct {
			ID           string `xml:"Id,attr"`
			Type, Target string `xml:",attr"`
		} `xml:"Relationship"`
	}
	var table struct {
		Strings []richText `xml:"si"`
	}
	parts, err = map[string]string{}, readPart(files, "xl/_rels/workbook.xml.rels", &relations)
	for _, r := range relations.All {
		if parts[r.ID] = path.Join("xl", r.Target); path.IsAbs(r.Target) {
			parts[r.ID] = r.Target[1:]
		}
		if path.Base(r.Type) == "sharedStrings" && err == nil && table.Strings == nil {
			err = readPart(files, parts[r.ID], &table)
		}
	}
	return parts, say.Each(table.Strings, richText.String), err
}

var errTooLarge = say.Errorf("it has more than %d rows or %d MiB", maxRows, maxPartBytes>>20)

func readPart(files fs.FS, name string, into any) error {
	file, err := files.Open(name)
	if err != nil {
		return say.Errorf("it has no part %q", name)
	}
	defer file.Close()
	limited := &io.LimitedReader{R: file, N: maxPartBytes}
	if err = xml.NewDecoder(limited).Decode(into); limited.N == 0 {
		return errTooLarge
	}
	return err
}

func readRows(files fs.FS, part string, shared []string) (rows [][]string, _ error) {
	var sheet struct {
		Rows []struct {
			Number int    `xml:"r,attr"`
			Cells  []cell `xml:"c"`
		} `xml:"sheetData>row"`
	}
	if err := readPart(files, part, &sheet); err != nil {
		return nil, err
	}
	number, size := 0, 0
	for _, r := range sheet.Rows {
		number = max(r.Number, number+1)
		values := valuesOf(r.Cells, shared)
		if values == nil {
			continue
		}
		for _, value := range values {
			size += len(value)
		}
		if number > maxRows || size > maxPartBytes {
			return nil, errTooLarge
		}
		rows = putAt(rows, number, values)
	}
	return rows, nil
}

// putAt appends a value at a position from 1, after any gap.
func putAt[T any](list []T, position int, value T) []T {
	return append(append(list, make([]T, max(position-1-len(list), 0))...), value)
}

func valuesOf(cells []cell, shared []string) (values []string) {
	column := 0
	for _, c := range cells {
		column = max(c.column(), column+1)
		if text := c.text(shared); text != "" && column <= maxColumns {
			values = putAt(values, column, text)
		}
	}
	return values
}

// column returns 28 for the place AB7, and 0 for none.
func (c cell) column() (column int) {
	for _, letter := range strings.TrimRight(c.Place, "0123456789") {
		column = min(26*column+int(letter-'A')+1, maxColumns+1)
	}
	return column
}

func (c cell) text(shared []string) string {
	switch c.Type {
	case "inlineStr":
		return c.Inline.String()
	case "s":
		if i, err := strconv.Atoi(c.Value); err == nil && i >= 0 && i < len(shared) {
			return shared[i]
		}
		return ""
	case "", "n":
		if n, err := strconv.ParseFloat(c.Value, 64); err == nil && strings.ContainsAny(c.Value, ".eE") { // as in 2.0270101E7
			return strconv.FormatFloat(n, 'f', -1, 64)
		}
	}
	return c.Value
}
