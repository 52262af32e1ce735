package gradebook

import (
	"encoding/csv"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"raftviz/cluster/say"
)

// Person is a student of a class list.
type Person struct {
	Name string
	// IDs are the student's logins, addresses and numbers.
	IDs []string
	// Line is the line of the list, counted from 1.
	Line int
}

// record is a row of a class list, with the blanks around its cells removed.
type record struct {
	cells []string
	line  int
}

// ParseList reads a class list: a table with headings, or one student on each line. Errors begin with file.
func ParseList(file, text string) ([]Person, error) {
	text, ok := asUTF8(text)
	if !ok {
		return nil, say.Errorf(`%s: the encoding is unknown; save the list as "CSV UTF-8"`, file)
	}
	if sshKey.MatchString(text) {
		return nil, say.Errorf("%s: the file has SSH keys; give it with --keys", file)
	}
	people, err := parsePeople(text)
	if err != nil {
		return nil, say.Errorf("%s:%w", file, err)
	}
	if len(people) == 0 {
		return nil, say.Errorf("%s: the list has no student; write one name on each line", file)
	}
	return withoutRepeats(people), nil
}

var (
	sshKey     = regexp.MustCompile(`(?m)^(ssh-|ecdsa-|sk-)\S+ AAAA|^---- BEGIN SSH2`)
	tightComma = regexp.MustCompile(`(?m),(\S|$)|,.*,`)
	// separators are those that spreadsheets write between cells. A name can contain a comma, so that comes last.
	separators = []rune{'\t', ';', '|', ','}
)

// asUTF8 also reads Windows-1252, in which Excel saves a CSV file in western countries. Its names have few bytes above
// ASCII in a row. Other encodings have more, and cannot be told apart.
func asUTF8(text string) (decoded string, ok bool) {
	if utf8.ValidString(text) {
		return text, true
	}
	const maxAccentsInARow = 3
	run := 0
	for _, b := range []byte(text) {
		if run++; b < utf8.RuneSelf {
			run = 0
		}
		if run > maxAccentsInARow {
			return "", false
		}
	}
	decoded, err := charmap.Windows1252.NewDecoder().String(text)
	return decoded, err == nil
}

// parsePeople looks for the headings with each separator. Its errors begin with the line.
func parsePeople(text string) ([]Person, error) {
	used := slices.DeleteFunc(slices.Clone(separators), func(r rune) bool { return !strings.ContainsRune(text, r) })
	if len(used) == 0 {
		used = separators
	}
	for _, separator := range used {
		records, err := recordsOf(text, separator)
		if at := slices.IndexFunc(records, isHeadings); at >= 0 {
			return peopleBelow(records[at], records[at+1:]), err
		}
	}
	if used[0] == ',' && !tightComma.MatchString(text) && !idInName.MatchString(text) {
		used[0] = '\t' // each line is one name, such as "Li, Anna"
	}
	records, err := recordsOf(text, used[0])
	if err != nil {
		return nil, err
	}
	return peopleWithoutHeadings(records)
}

// recordsOf returns the rows up to the first error, without empty rows and comments.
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
		cells = say.Each(cells, cleanCell)
		if len(wordsOf(strings.Join(cells, " "))) > 0 && !comment.MatchString(cells[0]) {
			records = append(records, record{cells, line})
		}
	}
}

var (
	// comment matches a comment, and the line with which Excel learns the separator.
	comment = regexp.MustCompile(`^(#( |$)|sep=)`)
	// excelText matches the forms that keep a number text in Excel: ="007" and '007.
	excelText = regexp.MustCompile(`^="(.*)"$|^'(\d.*)$`)
)

func cleanCell(cell string) string {
	return excelText.ReplaceAllString(strings.Join(strings.Fields(cell), " "), "$1$2")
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
		switch {
		case noStudent.MatchString(r.cells[0]):
		case len(names) > 2:
			return nil, say.Errorf(`%d: it is unclear which cells are the name; add a first line such as "First name,Last name,Login"`, r.line)
		case len(names) > 0:
			people = append(people, Person{joinParts(names), ids, r.line})
		case len(ids) > 0:
			people = append(people, Person{ids[0], ids, r.line})
		}
	}
	if len(people) > 1 && hasUnknownHeadings(people) {
		return nil, say.Errorf(`%d: the headings are unknown; use for example "First name,Last name,Email"`, people[0].Line)
	}
	return people, nil
}

func splitCells(cells []string) (names, ids []string) {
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
