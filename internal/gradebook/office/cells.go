package office

import (
	"encoding/xml"
	"fmt"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// This file finds the cells whose value is lost. excelize's iterator returns neither the type of a cell nor its error.

// damagedMark is the text that replaces a damaged cell. It is a noncharacter of Unicode, so no list contains it.
const damagedMark = "\uFDD0"

// storedCell is the element c of a worksheet. A pointer is nil if the element is missing.
type storedCell struct {
	Place   string  `xml:"r,attr"`
	Style   string  `xml:"s,attr"`
	Type    string  `xml:"t,attr"`
	Formula *string `xml:"f"`
	Value   *string `xml:"v"`
}

// countSharedStrings returns the number of the texts to which cells refer by their index.
func countSharedStrings(file *excelize.File) int {
	var table struct {
		Items []struct{} `xml:"si"`
	}
	if part, ok := file.Pkg.Load("xl/sharedStrings.xml"); ok {
		_ = xml.Unmarshal(part.([]byte), &table) // excelize reports a damaged table
	}
	return len(table.Items)
}

// markCells returns the XML of a row's cells, with a text in place of each cell whose value is lost: see markOf.
func markCells(cells string, sharedStrings int) string {
	var marked strings.Builder
	decoder, copied := xml.NewDecoder(strings.NewReader(cells)), int64(0)
	for {
		from := decoder.InputOffset()
		token, err := decoder.Token()
		if err != nil {
			return marked.String() + cells[copied:]
		}
		var c storedCell
		start, ok := token.(xml.StartElement)
		if !ok || start.Name.Local != "c" || decoder.DecodeElement(&c, &start) != nil {
			continue
		}
		if mark := c.markOf(sharedStrings); mark != "" {
			marked.WriteString(cells[copied:from] + `<c t="str" r="`)
			_ = xml.EscapeText(&marked, []byte(c.Place)) // a builder has no errors
			fmt.Fprintf(&marked, `"><v>%s</v></c>`, mark)
			copied = decoder.InputOffset()
		}
	}
}

// markOf returns damagedMark, or a number that has lost digits in the form 1.2E+15. It returns "" for any other cell.
func (c storedCell) markOf(sharedStrings int) string {
	value := ""
	if c.Value != nil {
		value = strings.TrimSpace(*c.Value)
	}
	if c.isDamaged(value, sharedStrings) {
		return damagedMark
	}
	number, err := strconv.ParseFloat(value, 64)
	if isNumber := err == nil && (c.Type == "" || c.Type == "n"); !isNumber || !mayHaveLostDigits(value, number) {
		return ""
	}
	number, _ = strconv.ParseFloat(strconv.FormatFloat(number, 'E', keptDigits-1, 64), 64)
	return strconv.FormatFloat(number, 'E', -1, 64)
}

// isDamaged reports whether a cell is malformed, has an error such as #REF!, or has a formula that was never computed.
func (c storedCell) isDamaged(value string, sharedStrings int) bool {
	_, err := strconv.Atoi(c.Style)
	hasBadStyle := c.Style != "" && err != nil
	switch {
	case hasBadStyle, c.Type == "e":
		return true
	case c.Type == "s" && value != "":
		index, err := strconv.Atoi(value)
		return err != nil || index < 0 || index >= sharedStrings
	case c.Type == "str": // a formula can return ""
		return c.Formula != nil && c.Value == nil
	}
	return c.Formula != nil && value == ""
}

// keptDigits is the number of digits that Excel keeps of a number. It replaces the others with zeros.
const keptDigits = 15

// mayHaveLostDigits reports whether a stored number can be the result of rounding a longer ID, by Excel or to a float64.
func mayHaveLostDigits(stored string, number float64) bool {
	const exactFloats = 1 << 53
	digits := stored
	if strings.ContainsAny(stored, ".eE") {
		digits = strconv.FormatFloat(number, 'f', -1, 64)
	}
	isLongID := len(digits) > keptDigits && strings.Trim(digits, "0123456789") == ""
	isRoundedFloat := number >= exactFloats && digits == strconv.FormatFloat(number, 'f', 0, 64)
	return isLongID && (strings.HasSuffix(digits, "0") || isRoundedFloat)
}
