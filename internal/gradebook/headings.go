package gradebook

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// This file reads the rows of a class list whose columns are known.

// These match a heading in the form of headingOf.
var (
	firstNameHeading = regexp.MustCompile(`^(student)?((first|given|fore)(names?)?|vornamen?|prenoms?|名|名字)$`)
	lastNameHeading  = regexp.MustCompile(`^(student)?((last|family|sur)(names?)?|nachname|familienname|nomdefamille|apellidos?|姓|姓氏)$`)
	nameHeading      = regexp.MustCompile(`^((full|student|display|sortable)?names?|students?|participants?|vollstandigername|nom|nombre|(学生)?姓名|学生)$`)
	idHeading        = regexp.MustCompile(`alias|login|user|mail|account|number|nummer|matri[kc]|benutzer|courriel|correo|^studentno$|学号|邮箱|账号|用户名`)
	// partlyIDHeading matches "netid", but also "Paid" and "Resident".
	partlyIDHeading = regexp.MustCompile(`id$|ident`)
	// othersHeading matches a column about another person, such as "Tutor email".
	othersHeading = regexp.MustCompile(`tutor|teacher|instructor|advis[eo]r|supervisor|mentor|grader|marker|partner|parent|guardian|betreuer|导师|教师|家长`)
)

// headingOf returns the same text for "First name", "first_name" and "FirstName".
func headingOf(cell string) string { return withoutAccents(strings.Join(wordsOf(cell), "")) }

var (
	// humps matches the places in "NetID" and "UserId" at which a word begins.
	humps = regexp.MustCompile(`(\p{Ll})(\p{Lu})`)
	// idWord matches words that are separated by blanks.
	idWord = regexp.MustCompile(`\bid$|\bident`)
)

// namesID reports whether a heading says that its column has logins, addresses or numbers.
func namesID(cell string) bool {
	return idHeading.MatchString(headingOf(cell)) || idWord.MatchString(strings.Join(wordsOf(humps.ReplaceAllString(cell, "$1 $2")), " "))
}

// isPreferredName reports whether a column has what the students like to be called.
func isPreferredName(heading string) bool {
	return strings.Contains(headingOf(heading), "preferred") && !namesID(heading)
}

// plainWord matches an answer, or a word with one capital, which no login is.
var plainWord = regexp.MustCompile(`^((?i:yes|no|y|n|true|false|ja|nein)|\p{Lu}\p{Ll}+)$`)

// hasIDs reports whether all values in a column differ, and look like logins or numbers of students.
func hasIDs(rows []record, column int) bool {
	seen := map[string]string{}
	return !slices.ContainsFunc(rows, func(r record) bool {
		cell, row := strings.TrimPrefix(r.cell(column), "#"), strings.Join(r.cells, "\n")
		isLogin := strings.ContainsFunc(cell, unicode.IsLetter) && !strings.Contains(cell, " ") && !plainWord.MatchString(cell)
		isShared := cmp.Or(seen[cell], row) != row
		seen[cell] = row
		identifiesRow := (isLogin || isPlainID(cell)) && !isShared
		return cell != "" && !isRounded(cell) && !identifiesRow
	})
}

// onlyIDHeading is stricter than namesID, which also matches the name Ismail.
var onlyIDHeading = regexp.MustCompile(`^(e?mail(address)?|login|user(name|id)|(student)?id|identifier|学号)$`)

// columns has the indexes of the columns of a class list, -1 for one that it lacks.
type columns struct {
	first, last, name int
	ids               []int
	// ofOthers has the columns whose addresses are not those of the student.
	ofOthers []int
	// given is the column of GitHub Classroom with what the teacher has written. Each student has chosen its "name".
	given int
}

// columnsOf finds the columns by their headings. The rows decide about a heading that need not mean an ID.
func columnsOf(headings record, rows ...record) columns {
	find := func(heading *regexp.Regexp) int {
		return slices.IndexFunc(headings.cells, func(cell string) bool { return heading.MatchString(headingOf(cell)) })
	}
	c := columns{first: find(firstNameHeading), last: find(lastNameHeading), name: find(nameHeading), given: -1}
	if headings.find("github_username") >= 0 {
		c.given = headings.find("identifier")
	}
	for i, cell := range headings.cells {
		if othersHeading.MatchString(headingOf(cell)) {
			c.ofOthers = append(c.ofOthers, i)
		} else if namesID(cell) || isPreferredName(cell) || partlyIDHeading.MatchString(headingOf(cell)) && hasIDs(rows, i) {
			c.ids = append(c.ids, i)
		}
	}
	return c
}

func (c columns) hasName() bool { return c.name >= 0 || c.first >= 0 && c.last >= 0 }

// noStudent matches the rows that Canvas and spreadsheets add to the students.
var noStudent = regexp.MustCompile(`(?i)^(points possible|student, test|test student|(grand )?total\b.*|sum|summe|average|合计|总计)$|[:：]`)

// peopleBelow returns the students in the rows below the headings.
func (c columns) peopleBelow(headings record, rows []record) (people []Person) {
	hasAnyID := slices.ContainsFunc(rows, func(r record) bool { return len(c.idsIn(r)) > 0 })
	for _, r := range rows {
		if len(headings.cells) == 1 { // the comma of "Li, Anna" separates no cells
			r.cells = []string{strings.Join(r.cells, ", ")}
		}
		p := r.withForms(Person{Name: c.nameIn(r), IDs: c.idsIn(r), Line: r.line, Late: lateIn(headings, r), block: r.block})
		p.preferred = c.preferredIn(headings, r)
		for _, i := range c.ids {
			if heading := headings.cell(i); !isPreferredName(heading) && headingOf(heading) != "alias" {
				p.addID(r, heading, r.cell(i))
			}
		}
		if p.Name == "" && len(p.IDs) > 0 {
			p.Name = p.IDs[0]
		}
		isRepeatedHeading := slices.Equal(r.cells, headings.cells)
		lacksPartOfName := min(c.first, c.last) >= 0 && (r.cell(c.first) == "" || r.cell(c.last) == "")
		// Google Classroom has the rows "Date" and "Points" above the students.
		isSubheading := people == nil && hasAnyID && p.IDs == nil && lacksPartOfName
		if p.Name != "" && !isSubheading && !isRepeatedHeading && !noStudent.MatchString(p.Name) {
			people = append(people, p)
		}
	}
	return people
}

// nameIn returns the whole name. Beside one part of the name, the column "Name" can have the other part.
func (c columns) nameIn(r record) string {
	first, last, name := r.cell(c.first), r.cell(c.last), r.cell(c.name)
	switch {
	case isWholeName(r.cell(c.given)):
		return r.cell(c.given)
	case c.first >= 0 && c.last >= 0:
	case isPartOfName(first+last, name):
		return name
	case c.first >= 0:
		last = name
	default:
		first = name
	}
	if han.MatchString(first + last) {
		return last + first
	}
	return strings.TrimSpace(first + " " + last)
}

func (c columns) idsIn(r record) (ids []string) {
	for i, cell := range r.cells {
		isGivenName := i == c.given && isWholeName(cell)
		isOwnAddress := strings.Contains(cell, "@") && !slices.Contains(c.ofOthers, i)
		isID := slices.Contains(c.ids, i) && !isGivenName || isOwnAddress
		if id := strings.TrimPrefix(cell, "#"); isID && len(wordsOf(id)) > 0 && !isRounded(id) { // Brightspace writes "#ali"
			ids = append(ids, id)
		}
	}
	return ids
}

// preferredIn returns the preferred names in a row, unless the student has them as a login too.
func (c columns) preferredIn(headings, r record) []string {
	var names, logins []string
	for _, i := range c.ids {
		if isPreferredName(headings.cell(i)) && !strings.Contains(r.cell(i), "@") {
			names = append(names, r.cell(i))
		} else {
			short, _, _ := strings.Cut(r.cell(i), "@")
			logins = append(logins, folded(short))
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" || slices.Contains(logins, folded(name)) })
}

// cell returns "" for a column that the row lacks.
func (r record) cell(column int) string {
	if column < 0 || column >= len(r.cells) {
		return ""
	}
	return r.cells[column]
}

// find returns the column with a heading, -1 for none.
func (r record) find(heading string) int {
	return slices.IndexFunc(r.cells, func(cell string) bool { return headingOf(cell) == headingOf(heading) })
}

func isWholeName(cell string) bool { return isFullName(cell) || chineseName.MatchString(cell) }

func isPartOfName(part, name string) bool {
	words, all := wordsOf(part), wordsOf(name)
	return len(words) < len(all) && !slices.ContainsFunc(words, func(word string) bool { return !slices.Contains(all, word) })
}
