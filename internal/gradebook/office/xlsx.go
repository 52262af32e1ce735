package office

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
)

// These are the limits of docs/limits.md.
const (
	maxUnpackedBytes = 16 << 20
	maxRows          = 20_000
	maxColumns       = 256
)

var (
	errTooLarge = say.Errorf("it has more than %d rows or %d MiB", maxRows, maxUnpackedBytes>>20)
	errNoSheet  = say.Errorf("it has no sheet")
)

// Workbook is an XLSX file. It is in memory, and needs no Close.
type Workbook struct {
	// Sheets has the names of the visible sheets.
	Sheets []string
	// keys has the names under which file knows these sheets.
	keys []string
	file *excelize.File
}

// Cell is the content of a cell.
type Cell struct {
	Value string
	// Shown is a whole number with the zeros and letters that its format adds. It is "" if the format adds nothing.
	Shown string
	// IsDamaged is set if the file has no usable value for the cell. Value is "" then.
	IsDamaged bool
}

// OpenWorkbook reads the XLSX file at path.
func OpenWorkbook(path string) (*Workbook, error) {
	// With equal limits, excelize writes no temporary file.
	file, err := excelize.OpenFile(path, excelize.Options{UnzipSizeLimit: maxUnpackedBytes, UnzipXMLSizeLimit: maxUnpackedBytes})
	if errors.Is(err, io.EOF) { // another kind of ZIP, such as ODS
		return nil, errNoSheet
	} else if err != nil {
		return nil, err
	}
	w := &Workbook{file: file}
	w.listVisibleSheets()
	if len(w.Sheets) == 0 {
		return nil, errNoSheet
	}
	sharedStrings := countSharedStrings(file)
	for name, part := range file.Pkg.Range {
		file.Pkg.Store(name, normalizeSheet(part.([]byte), sharedStrings))
	}
	return w, nil
}

// listVisibleSheets fills Sheets. It renames a sheet in memory if excelize refuses its name, such as one of over 31 letters.
func (w *Workbook) listVisibleSheets() {
	for i, name := range w.file.GetSheetList() {
		key := name
		isVisible, err := w.file.GetSheetVisible(key)
		if err != nil {
			key = fmt.Sprint("\x00", i)        // XML cannot contain this character, so no other sheet has the name
			_ = w.file.SetSheetName(name, key) // it checks only the new name
			isVisible, _ = w.file.GetSheetVisible(key)
		}
		if isVisible {
			w.Sheets, w.keys = append(w.Sheets, name), append(w.keys, key)
		}
	}
}

// normalizeSheet gives the rows of a worksheet rising numbers, because excelize's iterator joins a row to a higher one before
// it. It also calls markCells. Other parts of a workbook, and damaged ones, stay as they are.
func normalizeSheet(part []byte, sharedStrings int) []byte {
	type row struct {
		Number int    `xml:"r,attr"`
		Cells  string `xml:",innerxml"`
	}
	var sheet struct {
		XMLName xml.Name `xml:"worksheet"`
		Rows    []row    `xml:"sheetData>row"`
	}
	if xml.Unmarshal(part, &sheet) != nil {
		return part
	}
	rows := slices.Insert(sheet.Rows, 0, row{})
	for i := 1; i < len(rows); i++ {
		rows[i].Number = cmp.Or(rows[i].Number, rows[i-1].Number+1)
		rows[i].Cells = markCells(rows[i].Cells, sharedStrings)
	}
	slices.SortStableFunc(rows, func(a, b row) int { return cmp.Compare(a.Number, b.Number) })
	for i := 1; i < len(rows); i++ {
		rows[i].Number = max(rows[i].Number, rows[i-1].Number+1)
	}
	sheet.Rows = rows[1:]
	sorted, _ := xml.Marshal(sheet) // these types cannot fail
	return sorted
}

// WriteTable creates a workbook with one sheet. Each string becomes a cell of the type text.
func WriteTable(path string, rows [][]any) (err error) {
	file := excelize.NewFile()
	for i, row := range rows {
		cells := say.Each(row, hideEscapes)
		err = cmp.Or(err, file.SetSheetRow(file.GetSheetName(0), fmt.Sprint("A", i+1), &cells))
	}
	if file.SharedStrings != nil {
		for _, item := range file.SharedStrings.SI {
			item.T.Val = strings.ReplaceAll(item.T.Val, hiddenUnderscore, "_x005F_")
		}
	}
	data, writeErr := file.WriteToBuffer()
	if err = cmp.Or(err, writeErr); err != nil {
		return err
	}
	return disk.CreateOutput(path, data.Bytes())
}

// escape matches the beginning of a text such as _x0041_, which XLSX reads as "A" (ECMA-376, ST_Xstring).
var escape = regexp.MustCompile(`_(x[[:xdigit:]]{4})`)

// hiddenUnderscore stands for the underscore of such a text until all cells are set. excelize does not escape a shared string.
// It also confuses a text with its escaped form, so it must get neither.
const hiddenUnderscore = "\x00"

func hideEscapes(cell any) any {
	text, isText := cell.(string)
	if !isText {
		return cell
	}
	return escape.ReplaceAllString(strings.ReplaceAll(text, hiddenUnderscore, "\uFFFD"), hiddenUnderscore+"$1")
}

// Rows returns the cells with a value of the sheet with this index in Sheets, by their column from 0. rows[0] is row 1.
func (w *Workbook) Rows(index int) ([]map[int]Cell, error) {
	stored, err := w.texts(w.keys[index], excelize.Options{RawCellValue: true})
	if err != nil {
		return nil, err
	}
	shown, err := w.texts(w.keys[index], excelize.Options{})
	if err != nil {
		return nil, err
	}
	// The iterator of rows takes damaged XML for the end of the sheet. A search reads all of it, and keeps no cell.
	if _, err := w.file.SearchSheet(w.keys[index], "\x00"); errors.As(err, new(*xml.SyntaxError)) {
		return nil, err
	}
	rows := make([]map[int]Cell, len(stored))
	for i, values := range stored {
		rows[i] = map[int]Cell{}
		for column, value := range values {
			rows[i][column] = cellOf(value, shown[i][column])
		}
	}
	return rows, nil
}

// texts returns the first maxRows rows of a sheet. It is an error if a later one has a value.
func (w *Workbook) texts(sheet string, o excelize.Options) (texts []map[int]string, _ error) {
	rows, err := w.file.Rows(sheet)
	if err != nil {
		return nil, err
	}
	for size := 0; rows.Next(); {
		cells, err := rows.Columns(o)
		if err != nil {
			return nil, err
		}
		values := map[int]string{}
		for column, value := range cells[:min(len(cells), maxColumns)] {
			if value != "" {
				values[column] = value
			}
			size += len(value) // many cells can share one long string
		}
		switch isFull := len(texts) == maxRows; {
		case size > maxUnpackedBytes, isFull && len(values) > 0:
			return nil, errTooLarge
		case !isFull:
			texts = append(texts, values)
		}
	}
	return texts, rows.Close()
}

// cellOf returns the cell with a stored value and a formatted one. These are equal for a text.
func cellOf(stored, shown string) Cell {
	if stored == damagedMark {
		return Cell{IsDamaged: true}
	}
	number, err := strconv.ParseFloat(stored, 64)
	if err != nil || shown == stored {
		return Cell{Value: stored}
	}
	if strings.ContainsAny(stored, ".eE") { // as in 2.0270101E7
		stored = strconv.FormatFloat(number, 'f', -1, 64)
	}
	if shown = strings.TrimSpace(shown); shown == stored || strings.Trim(stored, "0123456789") != "" {
		shown = ""
	}
	return Cell{Value: stored, Shown: shown}
}
