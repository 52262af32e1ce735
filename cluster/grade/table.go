package grade

import (
	"encoding/csv"
	"io"
	"regexp"

	"raftviz/cluster/say"
)

// This file writes tables for a teacher's spreadsheet.

// byteOrderMark makes Excel read a file as UTF-8.
const byteOrderMark = "\ufeff"

// AnswersHeadings begins the table of a class's answers, which can be in the folder of its hand-ins.
const AnswersHeadings = byteOrderMark + "student,place,"

// WriteTable writes rows as CSV. Each cell with a user's text must be a result of AsText.
func WriteTable(w io.Writer, rows [][]string) error {
	if _, err := io.WriteString(w, byteOrderMark); err != nil {
		return err
	}
	return csv.NewWriter(w).WriteAll(rows)
}

var (
	// noText matches a cell that a spreadsheet could read as a formula, a number or a truth value.
	noText = regexp.MustCompile(`^(\PL|(?i:true|false)$)`)
	// laterFormula matches a formula for the spreadsheets that begin a cell at a semicolon.
	laterFormula = regexp.MustCompile(`;([ "]*[-+=@])`)
)

// AsText adds the apostrophes that keep a cell text.
func AsText(cell string) string {
	cell = laterFormula.ReplaceAllString(say.Printable(cell), ";'$1")
	if noText.MatchString(cell) {
		return "'" + cell
	}
	return cell
}
