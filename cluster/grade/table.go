package grade

import (
	"io"
	"regexp"
	"strings"

	"raftviz/cluster/say"
)

// This file writes tables for a teacher's spreadsheet.

// byteOrderMark makes Excel read a file as UTF-8.
const byteOrderMark = "\ufeff"

// WriteTable writes rows as CSV. Unlike encoding/csv, it quotes each separator at which a spreadsheet can split a cell.
func WriteTable(w io.Writer, rows [][]string) error {
	quote := func(cell string) string {
		if !strings.ContainsAny(cell, ",;\t\"\r\n") {
			return cell
		}
		return `"` + strings.ReplaceAll(cell, `"`, `""`) + `"`
	}
	lines := say.Each(rows, func(row []string) string { return strings.Join(say.Each(row, quote), ",") + "\n" })
	_, err := io.WriteString(w, byteOrderMark+strings.Join(lines, ""))
	return err
}

var (
	// noText matches a cell that a spreadsheet could read as a formula, a number or a truth value.
	noText = regexp.MustCompile(`^(\PL|(?i:true|false)$)`)
	// formula matches a cell that a spreadsheet would compute.
	formula = regexp.MustCompile(`^\s*[-+=@]`)
	// laterFormula matches a formula for the spreadsheets that begin a cell at a semicolon.
	laterFormula = regexp.MustCompile(`;([ "]*[-+=@])`)
)

// AsText adds the apostrophes that keep a cell text.
func AsText(cell string) string { return escapeCell(cell, noText) }

// AsID is AsText for a cell that a program must get exactly. It adds the apostrophes only to a formula.
func AsID(cell string) string { return escapeCell(cell, formula) }

func escapeCell(cell string, needsApostrophe *regexp.Regexp) string {
	cell = laterFormula.ReplaceAllString(say.Printable(cell), ";'$1")
	if needsApostrophe.MatchString(cell) {
		return "'" + cell
	}
	return cell
}
