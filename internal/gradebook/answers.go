package gradebook

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/gradebook/office"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
)

// This file reads the export of a class, also after a spreadsheet has saved it. docs/serving.md has the format.

// Answers is an export.
type Answers struct {
	path    string
	columns []column
	voters  []voter
}

// column is a question as its heading names it. step counts from 1. right is zero if the server did not know it.
type column struct {
	lesson, title string
	step          int
	right         lessonstate.Choice
}

func (c column) String() string { return fmt.Sprintf("%s step %d", c.lesson, c.step) }

// voter is a row with at least one answer, or with a cell that is unclear.
type voter struct {
	name, key, place string
	// votes has the answers by their index in columns.
	votes  map[int]vote
	doubts []string
}

// vote is an answer. at is zero if the time is unknown.
type vote struct {
	choice lessonstate.Choice
	at     time.Time
}

var (
	// AnswersHeadings finds the headings of an export.
	AnswersHeadings = regexp.MustCompile(`(?i)(?:student|place|out of)[ "]*[,;\t|].*[(（]right[:：]`)
	questionHeading = regexp.MustCompile(`(?i)^'?((.+?) (\d+)(?:: (.*))?) \(right: (.+)\)$`)
	// answersColumns lets the reader of class lists find the separator and the row of the headings.
	answersColumns = Columns{{"name", "student"}, {"id", "place"}}
)

// ParseAnswers reads an export that is text.
func ParseAnswers(path, text string, e office.Encoding) (Answers, error) {
	text, err := e.Decode(text)
	if err != nil {
		return Answers{}, say.Errorf(`the text is %w; save it as "CSV UTF-8", or give --encoding`, err)
	}
	records, err := splitText(text, answersColumns)
	if err != nil {
		return Answers{}, say.Errorf("%s:%w", path, err)
	}
	return answersIn(path, sheet{records: records})
}

// AnswersInWorkbook reads an export in the first sheet of an XLSX file. name is its path for the teacher.
func AnswersInWorkbook(name, path string) (Answers, error) {
	content, err := readFirstSheet(path)
	if err != nil {
		return Answers{}, say.Errorf(`it cannot be read as XLSX: %w; save it as "CSV UTF-8"`, err)
	}
	return answersIn(name, content)
}

// IsWorkbookOfAnswers reports whether a file is XLSX, and has the headings of an export.
func IsWorkbookOfAnswers(path string) bool {
	content, _ := readFirstSheet(path)
	return slices.ContainsFunc(content.records, func(r record) bool { return AnswersHeadings.MatchString(strings.Join(r.cells, ",")) })
}

func readFirstSheet(path string) (sheet, error) {
	book, err := office.OpenWorkbook(path)
	if err != nil {
		return sheet{}, err
	}
	return readSheet(book, 0)
}

func answersIn(path string, content sheet) (Answers, error) {
	records := content.records
	isStudent := func(heading string) bool { return strings.HasSuffix(headingOf(heading), "student") } // it can have a garbled byte order mark
	at := slices.IndexFunc(records, func(r record) bool {
		return slices.ContainsFunc(r.cells, isStudent) && slices.ContainsFunc(r.cells, questionHeading.MatchString)
	})
	if at < 0 {
		return Answers{}, say.Errorf(`a row needs the heading "student", and one such as "election 3: Who wins? (right: 2)"`)
	}
	a, headings, rows := Answers{path: path}, records[at], records[at+1:]
	student, place, key := slices.IndexFunc(headings.cells, isStudent), headings.find("place"), headings.find("key")
	voters := say.Each(rows, func(r record) voter {
		v := voter{name: strings.TrimPrefix(r.cell(student), "'"), key: r.cell(key), place: r.cell(place), votes: map[int]vote{}}
		if slices.Contains(content.damaged, r.line) {
			v.doubts = []string{fmt.Sprintf("a cell of row %d is damaged or not computed, and is read as empty", r.line)}
		}
		return v
	})
	for i, heading := range headings.cells {
		m := questionHeading.FindStringSubmatch(heading)
		if m == nil {
			continue
		}
		right, _ := journal.ParseChoice(m[5])
		c := column{lesson: m[2], step: number(m[3]), title: m[4], right: right}
		times := slices.IndexFunc(headings.cells, func(other string) bool { return strings.EqualFold(strings.TrimPrefix(other, "'"), m[1]+" (time)") })
		for n, r := range rows {
			voters[n].read(len(a.columns), c, r.cell(i), r.cell(times))
		}
		a.columns = append(a.columns, c)
	}
	a.voters = slices.DeleteFunc(voters, func(v voter) bool { return len(v.votes)+len(v.doubts) == 0 })
	return a, nil
}

// read adds the answer and the time in the cells of a column. A cell that is unclear is a doubt of this voter alone.
func (v *voter) read(index int, c column, written, writtenTime string) {
	choice, isChoice := journal.ParseChoice(strings.ReplaceAll(written, " ", ""))
	if !isChoice {
		v.doubts = append(v.doubts, fmt.Sprintf("%s: %q is no answer such as 2 or 1+3, and does not count", c, written))
	}
	if choice == 0 {
		return
	}
	at, err := time.Parse(time.RFC3339, writtenTime)
	if err != nil && writtenTime != "" {
		at, err = ParseMoment(writtenTime, time.Local)
	}
	if err != nil && writtenTime != "" {
		v.doubts = append(v.doubts, fmt.Sprintf("%s: %q is no time, so the answer counts as punctual", c, writtenTime))
	}
	v.votes[index] = vote{choice, at}
}

// listCells returns what the export says, by the place of each cell. It leaves out the times, and what is computed.
func (a Answers) listCells() map[string]string {
	cells := map[string]string{}
	for _, c := range a.columns {
		cells["the right answer to "+c.String()] = journal.FormatChoice(c.right)
	}
	for _, v := range a.voters {
		cells["the name of place "+v.place] = v.name
		for i, cast := range v.votes {
			cells[fmt.Sprintf("the answer of place %s to %s", v.place, a.columns[i])] = journal.FormatChoice(cast.choice)
		}
	}
	return cells
}

// CompareWith names the first difference from the most similar class in some journals. It returns "" for the export of one.
func (a Answers) CompareWith(journals []Journal) string {
	own := a.listCells()
	var fewest []string
	for _, j := range journals {
		for _, class := range journal.Replay(j.Events) {
			differences := listDifferences(own, exportOf(class).listCells())
			if differences == nil {
				return ""
			}
			if fewest == nil || len(differences) < len(fewest) {
				fewest = differences
			}
		}
	}
	if len(fewest) > 1 {
		return fmt.Sprintf("%s; other differences: %d", fewest[0], len(fewest)-1)
	}
	return strings.Join(fewest, "")
}

// exportOf returns the export that the server of a class writes. It is empty for a class without answers.
func exportOf(class *journal.Class) Answers {
	rows := journal.Score([]*journal.Class{class}, class.Due).Export()
	records := say.Each(rows, func(cells []string) record { return record{cells: say.Each(cells, cleanCell)} })
	export, _ := answersIn("", sheet{records: records})
	return export
}

func listDifferences(export, ofJournal map[string]string) (differences []string) {
	all := maps.Clone(export)
	maps.Copy(all, ofJournal)
	for _, cell := range slices.Sorted(maps.Keys(all)) {
		if export[cell] != ofJournal[cell] {
			differences = append(differences, fmt.Sprintf("%s is %q, and in the journal %q", cell, export[cell], ofJournal[cell]))
		}
	}
	return differences
}
