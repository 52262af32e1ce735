package gradebook

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
)

// This file finds the headings and the columns of a class list.

// Columns has the columns that a teacher has named.
type Columns []chosenColumn

// chosenColumn has a use, such as "name", and a heading or a number from 1.
type chosenColumn struct{ use, heading string }

// ParseColumns reads a text such as "name=Naam,id=2". It returns nil for "".
func ParseColumns(text string) (chosen Columns, _ error) {
	for _, pair := range strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == '，' }) {
		use, heading, _ := strings.Cut(pair, "=")
		c := chosenColumn{strings.ToLower(strings.TrimSpace(use)), strings.TrimSpace(heading)}
		isRepeated := c.use != "id" && slices.ContainsFunc(chosen, func(other chosenColumn) bool { return other.use == c.use })
		if !slices.Contains([]string{"name", "first", "last", "id"}, c.use) || headingOf(c.heading) == "" || isRepeated {
			return nil, say.Errorf("grade: --columns has %q; allowed are name=, first= and last= once, and id=, each with a heading or a number", pair)
		}
		chosen = append(chosen, c)
	}
	return chosen, nil
}

// table is a class list whose layout is decided.
type table struct {
	// headings is zero for none.
	headings record
	// upperLine is the first of two rows of headings, else 0.
	upperLine int
	rows      []record
	// columns is nil if each cell is taken for what it looks like.
	columns *columns
}

// maxTitleRows is the number of rows in which the headings are looked for.
const maxTitleRows = 100

// findHeadings returns the index of the first row with the most headings, -1 for none.
func findHeadings(rows []record, chosen Columns) int {
	best, most := -1, 0
	for i, r := range rows[:min(len(rows), maxTitleRows)] {
		if slices.ContainsFunc(chosen, func(c chosenColumn) bool { return !isNumber(c.heading) && r.find(c.heading) >= 0 }) {
			return i
		}
		if count := r.countHeadings(rows); count > most {
			best, most = i, count
		}
	}
	return best
}

// countHeadings counts the known headings in a row. "Student" is none beside an address, or if different rows have it.
func (r record) countHeadings(rows []record) (count int) {
	if r.isComment() || slices.ContainsFunc(r.cells, func(cell string) bool { return strings.Contains(cell, "@") }) {
		return 0
	}
	c := columnsOf(r)
	for i, cell := range r.cells {
		isKnown := c.hasName() && slices.Contains([]int{c.first, c.last, c.name}, i) || onlyIDHeading.MatchString(headingOf(cell))
		repeats := func(other record) bool { return i > 0 && other.cell(i) == cell && other.cell(0) != r.cell(0) }
		if isKnown && !slices.ContainsFunc(rows, repeats) {
			count++
		}
	}
	return count
}

// hasOtherHeadings reports whether the first row has a word in a column in which all other rows have an address or a number.
func hasOtherHeadings(rows []record) bool {
	return len(rows) > 1 && slices.ContainsFunc(columnsWhere(rows[1:], isPlainID), func(i int) bool {
		return len(wordsOf(rows[0].cell(i))) > 0 && !strings.ContainsAny(rows[0].cell(i), "@0123456789")
	})
}

func isPlainID(cell string) bool { return cell != "" && idInName.FindString(cell) == cell }

// columnsWhere returns the columns in which a condition holds for all rows.
func columnsWhere(rows []record, holds func(cell string) bool) (found []int) {
	for i := 0; len(rows) > 0 && i < len(rows[0].cells); i++ {
		if !slices.ContainsFunc(rows, func(r record) bool { return !holds(r.cell(i)) }) {
			found = append(found, i)
		}
	}
	return found
}

func tableOf(rows []record, chosen Columns) (t table, err error) {
	at := findHeadings(rows, chosen)
	if at < 0 && hasOtherHeadings(rows) && (chosen != nil || columnsWhere(rows[1:], isWholeName) != nil) {
		at = 0
	}
	if t.rows = rows; at >= 0 {
		t = tableBelow(rows, at)
	}
	t.rows = withoutHashRows(t.rows)
	t = t.withBlocksStacked(chosen)
	c, names := columnsOf(t.headings, t.rows...), columnsWhere(t.rows, isWholeName)
	switch {
	case chosen != nil:
		c, err = t.choose(chosen)
	case c.hasName():
	case names != nil && (at >= 0 || len(t.rows) > 1 && t.hasOnlyFactsBeside(names[0])):
		c = columns{first: -1, last: -1, given: -1, name: names[0], ids: c.ids}
		c.ids = slices.Compact(slices.Sorted(slices.Values(append(c.ids, columnsWhere(t.rows, looksLikeID)...))))
	case at < 0:
		return t, nil
	}
	t.columns = &c
	return t, err
}

// tableBelow returns the table whose headings are in a row. They can fill two rows, such as "Name" above "First" and "Last".
func tableBelow(rows []record, at int) table {
	const minHeadings = 2 // one could be a student's role, or a title
	hasLower := at+1 < len(rows) && rows[at+1].countHeadings(rows) >= minHeadings && !slices.Equal(rows[at].cells, rows[at+1].cells)
	switch {
	case hasLower:
		at++
	case at == 0 || rows[at-1].line != rows[at].line-1 || !rows[at-1].hasIDHeadingAbove(rows[at]):
		return table{headings: rows[at], rows: rows[at+1:]}
	}
	upper, lower := rows[at-1], rows[at]
	c, joined := columnsOf(lower), record{line: lower.line}
	for i := range max(len(upper.cells), len(lower.cells)) {
		isKnown := slices.Contains(append([]int{c.first, c.last, c.name}, c.ids...), i)
		if isKnown || !namesID(upper.cell(i)) && lower.cell(i) != "" {
			joined.cells = append(joined.cells, lower.cell(i))
		} else {
			joined.cells = append(joined.cells, upper.cell(i))
		}
	}
	return table{headings: joined, upperLine: upper.line, rows: rows[at+1:]}
}

// hasIDHeadingAbove reports whether a row has several cells, and the heading of an ID where the row below has none.
func (r record) hasIDHeadingAbove(lower record) bool {
	isTitle := len(columnsWhere([]record{r}, func(cell string) bool { return cell != "" })) < 2
	return !isTitle && slices.ContainsFunc(columnsWhere([]record{r}, namesID), func(i int) bool { return lower.cell(i) == "" })
}

// withoutHashRows drops the comments whose first cell is "#". If all rows begin so, it is a bullet.
func withoutHashRows(rows []record) []record {
	if others := slices.DeleteFunc(slices.Clone(rows), func(r record) bool { return r.cells[0] == "#" }); len(others) > 0 {
		return others
	}
	return rows
}

func looksLikeID(cell string) bool {
	return isPlainID(cell) || login.MatchString(cell) && !isNumber(cell)
}

// hasOnlyFactsBeside reports whether the other columns with words repeat them, as for a role or a group. There must be one.
func (t table) hasOnlyFactsBeside(name int) bool {
	others := columnsWhere(t.rows, func(cell string) bool { return !looksLikeID(cell) && !isNumber(cell) })
	return len(others) > 1 && !slices.ContainsFunc(others, func(i int) bool {
		values := distinct(say.Each(t.rows, func(r record) string { return r.cell(i) }))
		isWord := func(value string) bool { return len(value) > 1 }
		return i != name && 3*len(values) > 2*len(t.rows) && slices.ContainsFunc(values, isWord)
	})
}

// choose returns the teacher's columns. If they name only the name or only the IDs, the headings give the rest.
func (t table) choose(chosen Columns) (columns, error) {
	c, known := columnsOf(record{}), columnsOf(t.headings, t.rows...)
	for _, column := range chosen {
		at := t.headings.find(column.heading)
		if n, err := strconv.Atoi(column.heading); err == nil {
			at = n - 1
		}
		if !slices.ContainsFunc(t.rows, func(r record) bool { return r.cell(at) != "" }) {
			first := t.firstRow()
			return c, say.Errorf("the column %q is missing or empty, and row %d is %s; give --columns a heading of the list, or a number from 1", column.heading, first.line, first.quote())
		}
		if part := (map[string]*int{"name": &c.name, "first": &c.first, "last": &c.last})[column.use]; part != nil {
			*part = at
		} else {
			c.ids = append(c.ids, at)
		}
	}
	if c.ids != nil { // the teacher has named all IDs
		known.ofOthers = columnsWhere(t.rows, func(string) bool { return true })
	}
	c.ofOthers = known.ofOthers
	if max(c.name, c.first, c.last) < 0 {
		known.ids = c.ids
		return known, nil
	}
	if c.ids == nil {
		c.ids = known.ids
	}
	return c, nil
}

// firstRow returns the headings, or else the first row. It returns an empty row 1 if there is none.
func (t table) firstRow() record {
	switch {
	case t.headings.line > 0:
		return t.headings
	case len(t.rows) > 0:
		return t.rows[0]
	}
	return record{line: 1}
}

// people returns the students. Its errors begin with the line.
func (t table) people() ([]Person, error) {
	if t.columns == nil {
		return peopleWithoutHeadings(t.rows)
	}
	return t.columns.peopleBelow(t.headings, t.rows), nil
}

// describe says how the table is read. It writes the columns as --columns takes them.
func (t table) describe() *say.Text {
	if t.columns == nil {
		return say.New("no headings; each row is a name, with any logins, addresses and numbers")
	}
	var pairs []string
	add := func(use string, columns ...int) {
		for _, i := range columns {
			if i >= 0 {
				pairs = append(pairs, use+"="+cmp.Or(t.headings.cell(i), strconv.Itoa(i+1)))
			}
		}
	}
	c := t.columns
	if slices.ContainsFunc(t.rows, func(r record) bool { return isWholeName(r.cell(c.given)) }) {
		add("name", c.given)
	} else if min(c.first, c.last) < 0 {
		add("name", c.name)
	}
	add("first", c.first)
	add("last", c.last)
	add("id", c.ids...)
	if t.headings.line == 0 {
		return say.New("no headings; --columns %q", strings.Join(pairs, ","))
	}
	return say.New("headings in row %d; --columns %q", t.headings.line, strings.Join(pairs, ","))
}
