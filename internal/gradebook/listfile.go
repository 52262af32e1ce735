package gradebook

import (
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// Person is a student of a class list.
type Person struct {
	Name string
	// IDs are the student's logins, addresses and numbers.
	IDs []string
	// Line is the line of the list, counted from 1.
	Line int
	// Late is what the list says about late work, "" for nothing.
	Late string
	// otherForms has further ways to write the IDs, such as 301 234 567.
	otherForms []string
	// preferred has those IDs that are only what the student likes to be called.
	preferred []string
	// idCells has the IDs for the table of the marks.
	idCells []idCell
	block   block
}

// record is a row of a class list, with the blanks around its cells removed.
type record struct {
	cells []string
	line  int
	// otherForms has a second way to write the number in a cell, by the cell's text.
	otherForms map[string]string
	block      block
}

// addForm notes another way to write a cell, unless that is "".
func (r *record) addForm(cell, other string) {
	if other == "" {
		return
	}
	if r.otherForms == nil {
		r.otherForms = map[string]string{}
	}
	r.otherForms[cell] = other
}

// addWrittenForm keeps a cell whose blanks or groups cleanCell changes also as it is written.
func (r *record) addWrittenForm(cell string) {
	if written := excelText.ReplaceAllString(strings.TrimSpace(cell), "$1$2$3"); written != cleanCell(cell) && !exponent.MatchString(written) {
		r.addForm(cleanCell(cell), written)
	}
}

// withForms returns the student of a row with the other forms of their IDs.
func (r record) withForms(p Person) Person {
	for _, id := range p.IDs {
		if other := r.otherForms[id]; other != "" {
			p.otherForms = append(p.otherForms, other)
		}
	}
	return p
}

// List is a class list.
type List struct {
	People []Person
	// Notes say how the list was read.
	Notes []*say.Text
}

// ParseList reads a class list in UTF-8: a table with headings, or one student on each line. chosen can be nil.
// Errors begin with file.
func ParseList(file, text string, chosen Columns) (List, error) {
	if markup.MatchString(text) {
		return List{}, say.Errorf(`%s: the file is HTML or XML; save the list as XLSX or "CSV UTF-8"`, file)
	}
	if sshKey.MatchString(text) {
		return List{}, say.Errorf("%s: the file has SSH keys; give it with --keys", file)
	}
	records, err := splitText(text, chosen)
	if err != nil {
		return List{}, say.Errorf("%s:%w", file, err)
	}
	return listOf(file, records, chosen)
}

// listOf finds the students in the rows of a list.
func listOf(file string, records []record, chosen Columns) (List, error) {
	rows := slices.DeleteFunc(slices.Clone(records), record.isComment)
	t, err := tableOf(rows, chosen)
	if err != nil {
		return List{}, say.Errorf("%s: %w", file, err)
	}
	people, err := t.people()
	if err != nil {
		return List{}, say.Errorf("%s:%w", file, err)
	}
	people, rounded := withoutRepeats(people), noteRounded(file, t)
	if len(people) == 0 {
		return List{}, say.Errorf("%s", cmp.Or(rounded, say.New("%s: the list has no student; write one name on each line", file)))
	}
	list := List{people, []*say.Text{say.New("%s: students: %d; %s", file, len(people), t.describe())}}
	if rounded != nil {
		list.Notes = append(list.Notes, rounded)
	}
	isUsed := map[int]bool{t.headings.line: true, t.upperLine: true}
	for _, p := range people {
		isUsed[p.Line] = true
	}
	if dropped := slices.DeleteFunc(slices.Clone(records), func(r record) bool { return isUsed[r.line] }); len(dropped) > 0 {
		list.Notes = append(list.Notes, say.New("%s: dropped rows: %s", file, strings.Join(say.Each(dropped, record.excerpt), ", ")))
	}
	return list, nil
}

// noteRounded names the first ID that a spreadsheet has rounded. It returns nil for none.
func noteRounded(file string, t table) *say.Text {
	for _, r := range t.rows {
		for i, cell := range r.cells {
			if isRounded(cell) && (t.columns == nil || slices.Contains(t.columns.ids, i)) {
				return say.New("%s:%d: IDs such as %s have lost digits in a spreadsheet, and are not used; give the original export, or a list with the IDs as text", file, r.line, cell)
			}
		}
	}
	return nil
}

// quote returns the cells for an error.
func (r record) quote() string {
	return fmt.Sprintf("%.80q", strings.Trim(strings.Join(r.cells, " | "), " |"))
}

func (r record) excerpt() string {
	return fmt.Sprintf("%d %.40q", r.line, cleanCell(strings.Join(r.cells, " ")))
}

func (r record) isEmpty() bool { return len(wordsOf(strings.Join(r.cells, " "))) == 0 }

// isComment is also true for the line with which Excel learns the separator. A "#" alone can be the heading of a column:
// see withoutHashRows.
func (r record) isComment() bool {
	return strings.HasPrefix(r.cells[0], "# ") || strings.HasPrefix(r.cells[0], "sep=")
}

var (
	markup     = regexp.MustCompile(`(?i)^\s*<(\?xml|!doctype|html|head|meta|style|div|table)[\s>]`)
	sshKey     = regexp.MustCompile(`(?m)^(ssh-|ecdsa-|sk-)\S+ AAAA|^---- BEGIN SSH2`)
	tightComma = regexp.MustCompile(`(?m),(\S|$)|,.*,`)
	// separators are those that spreadsheets write between cells. A name can contain a comma, so that comes last.
	separators = []rune{'\t', ';', '|', ','}
)

// splitText returns the rows for the separator that gives headings, or else for the first one that the text has. Its errors
// begin with the line.
func splitText(text string, chosen Columns) ([]record, error) {
	used := slices.DeleteFunc(slices.Clone(separators), func(r rune) bool { return !strings.ContainsRune(text, r) })
	if len(used) == 0 {
		used = separators
	}
	for _, separator := range used {
		if records, err := recordsOf(text, separator); findHeadings(records, chosen) >= 0 {
			return records, err
		}
	}
	if used[0] == ',' && chosen == nil && !tightComma.MatchString(text) && !idInName.MatchString(text) {
		used[0] = '\t' // each line is one name, such as "Li, Anna"
	}
	return recordsOf(text, used[0])
}

// recordsOf returns the rows up to the first error, without empty rows.
func recordsOf(text string, separator rune) (records []record, err error) {
	reader := csv.NewReader(strings.NewReader(text + "\n\n")) // a quotation that is not closed takes these lines
	reader.Comma, reader.FieldsPerRecord, reader.LazyQuotes = separator, -1, true
	reader.TrimLeadingSpace = separator != '\t'
	for {
		cells, err := reader.Read()
		if errors.Is(err, io.EOF) {
			return records, nil
		} else if err != nil {
			return records, say.Errorf(" %w", err)
		}
		line, _ := reader.FieldPos(0)
		if isOpen := strings.HasSuffix(cells[len(cells)-1], "\n\n"); isOpen {
			return records, say.Errorf("%d: a quotation mark is not closed", line)
		}
		r := record{cells: say.Each(cells, cleanCell), line: line}
		for _, cell := range cells {
			r.addWrittenForm(cell)
		}
		if !r.isEmpty() {
			records = append(records, r)
		}
	}
}

// These match the forms in which spreadsheets write an ID that is a number.
var (
	// excelText matches ="007", '007 and 7001.0.
	excelText = regexp.MustCompile(`^="(.*)"$|^'(\d.*)$|^(\d+)[.,]00?$`)
	thousands = regexp.MustCompile(`^[1-9]\d{0,2}([,. '’]\d{3})+$`)
	exponent  = regexp.MustCompile(`^(\d)[.,](\d+)[eE]\+?(\d\d?)$`)
	// isRounded reports whether a result of cleanCell is a number that has lost digits.
	isRounded = regexp.MustCompile(`^\d([.,]\d+[eE]\+?|[eE]\+)\d\d?$`).MatchString
)

func cleanCell(cell string) string {
	cell = excelText.ReplaceAllString(strings.Join(strings.Fields(cell), " "), "$1$2$3")
	if thousands.MatchString(cell) {
		return strings.Join(wordsOf(cell), "")
	}
	if m := exponent.FindStringSubmatch(cell); m != nil && len(m[2]) >= number(m[3]) { // a shorter one has lost digits
		return m[1] + m[2][:number(m[3])]
	}
	return cell
}

// withoutRepeats drops a line that repeats the name and the IDs of an earlier one. Without IDs, it can be a namesake.
func withoutRepeats(people []Person) []Person {
	seen := map[string]bool{}
	return slices.DeleteFunc(people, func(p Person) bool {
		all := folded(p.Name + "\n" + strings.Join(p.IDs, "\n"))
		isRepeated := seen[all] && len(p.IDs) > 0
		seen[all] = true
		return isRepeated
	})
}

var (
	// bullet matches what numbers the lines of a list.
	bullet = regexp.MustCompile(`^(\d{1,3}[.)、] ?|[-*•] )`)
	// idInName matches an ID beside a name: an address, a long number, or a word in brackets.
	idInName = regexp.MustCompile(`[<(][^\s<>()]+[>)]|\S+@\S+|[A-Za-z]*\d{4,}`)
	// login matches a cell that is no name if it stands beside one with capitals.
	login = regexp.MustCompile(`^[a-z\d._-]+$`)
)

// peopleWithoutHeadings takes the cells of each row for a name, except those that look like IDs.
func peopleWithoutHeadings(records []record) (people []Person, err error) {
	for _, r := range records {
		names, ids := splitCells(r.cells)
		p := r.withForms(Person{Name: joinParts(names), IDs: ids, Line: r.line})
		for _, id := range ids {
			p.addID(r, "", id)
		}
		switch {
		case noStudent.MatchString(joinParts(names)):
		case len(names) > 2:
			return nil, say.Errorf(`%d: it is unclear which cells are the name in %s; name the columns, as in --columns first=1,last=2,id=3`, r.line, r.quote())
		case len(names) > 0:
			people = append(people, p)
		case len(ids) > 0:
			p.Name = ids[0]
			people = append(people, p)
		}
	}
	if len(people) > 1 && hasUnknownHeadings(people) {
		return nil, say.Errorf(`%d: the headings are unknown: %q; name the columns, as in --columns first=1,last=2,id=3`, people[0].Line, people[0].Name)
	}
	return people, nil
}

func splitCells(cells []string) (names, ids []string) {
	cells = slices.DeleteFunc(slices.Clone(cells), isRounded)
	row := strings.Join(cells, " ")
	hasCapitals := strings.ToLower(row) != row
	for _, cell := range cells {
		cell = bullet.ReplaceAllString(cell, "")
		for _, id := range idInName.FindAllString(cell, -1) {
			ids = append(ids, strings.Trim(id, "<>()"))
		}
		switch name := cleanCell(idInName.ReplaceAllString(cell, " ")); {
		case len(wordsOf(name)) == 0, len(cells) > 1 && isNumber(name):
		case hasCapitals && login.MatchString(name) && name == cell:
			ids = append(ids, name)
		default:
			names = append(names, name)
		}
	}
	return names, ids
}

// hasUnknownHeadings reports whether only the first of several rows lacks an ID.
func hasUnknownHeadings(people []Person) bool {
	lacksID := func(p Person) bool { return len(p.IDs) == 0 }
	return lacksID(people[0]) && !slices.ContainsFunc(people[1:], lacksID)
}

var han = regexp.MustCompile(`^\p{Han}+$`)

// joinParts joins the cells of a name. Chinese names have no blank.
func joinParts(parts []string) string {
	if joined := strings.Join(parts, ""); han.MatchString(joined) {
		return joined
	}
	return strings.Join(parts, " ")
}
