package office

import (
	"cmp"
	"encoding/xml"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"

	"raftviz/cluster/say"
)

// This file reads the values of an XLSX file (ECMA-376, SpreadsheetML). A class list needs no formulas, so a
// library is not worth the time that it adds to the first build.

// These are the limits of docs/limits.md.
const (
	maxPartBytes = 16 << 20
	maxRows      = 20_000
	maxColumns   = 256
)

// Workbook is an XLSX file.
type Workbook struct {
	// Sheets has the names of the visible sheets, and sheetParts their paths.
	Sheets     []string
	sheetParts []string
	parts      parts
	// shared has the strings that cells share, and formats the number format of each style.
	shared, formats []string
}

// Cell is the content of a cell.
type Cell struct {
	Value string
	// Shown is a whole number with the zeros and letters that its format adds. It is "" if the format adds nothing.
	Shown string
}

// richText is a string whose parts can have different fonts.
type richText struct {
	Text string   `xml:"t"`
	Runs []string `xml:"r>t"`
}

func (t richText) String() string {
	return unescape(t.Text) + strings.Join(say.Each(t.Runs, unescape), "")
}

// escapes matches UTF-16 in a text of the type ST_Xstring, as in _x000D_.
var escapes = regexp.MustCompile(`(_x[[:xdigit:]]{4}_)+`)

func unescape(text string) string {
	return escapes.ReplaceAllStringFunc(text, func(run string) string {
		var units []uint16
		for escape := range slices.Chunk([]byte(run), len("_x000D_")) {
			unit, _ := strconv.ParseUint(string(escape[2:6]), 16, 16) // the pattern has checked it
			units = append(units, uint16(unit))
		}
		return string(utf16.Decode(units))
	})
}

type cell struct {
	Place  string   `xml:"r,attr"`
	Type   string   `xml:"t,attr"`
	Style  string   `xml:"s,attr"`
	Value  string   `xml:"v"`
	Inline richText `xml:"is"`
}

// OpenWorkbook reads all but the sheets from the files in an XLSX. The files must stay open for Rows.
func OpenWorkbook(files fs.FS) (*Workbook, error) {
	w := &Workbook{parts: partsOf(files)}
	var book struct {
		XMLName xml.Name `xml:"workbook"`
		Sheets  []struct {
			Name  string `xml:"name,attr"`
			State string `xml:"state,attr"`
			ID    string `xml:"id,attr"`
		} `xml:"sheets>sheet"`
	}
	ofPackage, _ := w.parts.relationsOf("") // without them, the workbook has its usual path
	main := cmp.Or(ofPackage.byType["officeDocument"], "xl/workbook.xml")
	related, err := w.parts.relationsOf(main)
	if err := cmp.Or(w.parts.read(main, &book), err); err != nil {
		return nil, err
	}
	for _, s := range book.Sheets {
		if s.State == "" || s.State == "visible" {
			w.Sheets, w.sheetParts = append(w.Sheets, unescape(s.Name)), append(w.sheetParts, related.byID[s.ID])
		}
	}
	var table struct {
		Strings []richText `xml:"si"`
	}
	if part := related.byType["sharedStrings"]; part != "" {
		err = w.parts.read(part, &table)
	}
	w.shared, w.formats = say.Each(table.Strings, richText.String), readFormats(w.parts, related.byType["styles"])
	return w, err
}

var errTooLarge = say.Errorf("it has more than %d rows or %d MiB", maxRows, maxPartBytes>>20)

// Rows returns the cells of the sheet with this index in Sheets. rows[0] is row 1, and a row ends with its last value.
func (w *Workbook) Rows(index int) (rows [][]Cell, _ error) {
	var sheet struct {
		Rows []struct {
			Number int    `xml:"r,attr"`
			Cells  []cell `xml:"c"`
		} `xml:"sheetData>row"`
	}
	if err := w.parts.read(w.sheetParts[index], &sheet); err != nil {
		return nil, err
	}
	number, size := 0, 0
	for _, r := range sheet.Rows {
		number = max(r.Number, number+1)
		values := w.valuesOf(r.Cells)
		if values == nil {
			continue
		}
		for _, value := range values {
			size += len(value.Value) + len(value.Shown)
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

func (w *Workbook) valuesOf(cells []cell) (values []Cell) {
	column := 0
	for _, c := range cells {
		column = max(c.column(), column+1)
		if text := c.text(w.shared); text != "" && column <= maxColumns {
			values = putAt(values, column, Cell{text, c.shown(text, w.formats)})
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
	case "str":
		return unescape(c.Value)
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

// shown returns Cell.Shown for a cell with this text.
func (c cell) shown(text string, formats []string) string {
	style, _ := strconv.Atoi(c.Style) // a cell without one has style 0
	if c.Type != "" && c.Type != "n" || style < 0 || style >= len(formats) {
		return ""
	}
	return formatNumber(text, formats[style])
}
