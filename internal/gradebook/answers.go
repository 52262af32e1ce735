package gradebook

import (
	"encoding/csv"
	"regexp"
	"slices"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/gradebook/office"
)

// This file reads the file of answers that internal/class writes, and finds its students. docs/serving.md has the format.

// Answers is a file of answers.
type Answers struct {
	path    string
	columns []column
	voters  []voter
}

// column is a question as its heading names it. right is no choice if the server did not know the right one.
type column struct {
	lesson, title, right string
	step                 int
	// isCurrent is set if the lesson has a question with this step and title today.
	isCurrent bool
}

// voter is a row with at least one vote. votes has them by their index in columns.
type voter struct {
	File
	place string
	votes map[int]vote
}

// vote is a choice such as "1+3". at is zero if the time is unknown.
type vote struct {
	choice string
	at     time.Time
}

var (
	// AnswersHeadings finds the headings of a file of answers. Its group is the separator, which a spreadsheet can have changed.
	AnswersHeadings = regexp.MustCompile(`(?i)(?:student|place|out of)[ "]*([,;\t]).*[(（]right[:：]`)
	questionHeading = regexp.MustCompile(`(?i)^('?(.+?) (\d+)(?:: (.*))?) \(right: (.+)\)$`)
	choicePattern   = regexp.MustCompile(`^\d(\+\d)*$`)
)

// ParseAnswers reads a text that AnswersHeadings matches.
func ParseAnswers(path, text string, e office.Encoding) (Answers, error) {
	separator := AnswersHeadings.FindStringSubmatch(text)[1]
	text, err := e.Decode(text)
	if err != nil {
		return Answers{}, say.Errorf(`the text is %w; save it as "CSV UTF-8", or give --encoding`, err)
	}
	reader := csv.NewReader(strings.NewReader(text))
	reader.Comma, reader.LazyQuotes = rune(separator[0]), true
	rows, err := reader.ReadAll()
	if err != nil {
		return Answers{}, err
	}
	records := say.Each(rows, func(cells []string) record { return record{cells: say.Each(cells, strings.TrimSpace)} })
	a, headings := Answers{path: path}, records[0]
	isStudent := func(heading string) bool { return strings.HasSuffix(headingOf(heading), "student") } // it can have a garbled byte order mark
	student, place, key := slices.IndexFunc(headings.cells, isStudent), headings.find("place"), headings.find("key")
	if student < 0 || !slices.ContainsFunc(headings.cells, questionHeading.MatchString) {
		return Answers{}, say.Errorf(`the first row needs the heading "student", and one such as "election 3: Who wins? (right: 2)"`)
	}
	voters := say.Each(records[1:], func(r record) voter { // like a hand-in whose path names nobody
		return voter{File{Path: "homework.raft", Root: ".", Student: strings.TrimPrefix(r.cell(student), "'"), Key: r.cell(key)}, r.cell(place), map[int]vote{}}
	})
	for i, heading := range headings.cells {
		m := questionHeading.FindStringSubmatch(heading)
		if m == nil {
			continue
		}
		times := slices.IndexFunc(headings.cells, func(other string) bool { return strings.EqualFold(other, m[1]+" (time)") })
		for n, r := range records[1:] {
			choice, written := r.cell(i), r.cell(times)
			at, err := time.Parse(time.RFC3339, written)
			switch {
			case choice == "":
			case !choicePattern.MatchString(choice), err != nil && written != "":
				return Answers{}, say.Errorf("row %d, %s: %q at %q is no answer such as 1+3 at 2027-03-21T16:42:07+01:00", n+2, m[1], choice, written)
			default:
				voters[n].votes[len(a.columns)] = vote{choice, at}
			}
		}
		a.columns = append(a.columns, column{lesson: m[2], step: number(m[3]), title: m[4], right: m[5]})
	}
	a.voters = slices.DeleteFunc(voters, func(v voter) bool { return len(v.votes) == 0 })
	return a, nil
}

// IsOfStudent reports whether a path is that of a student's upload.
func (c Class) IsOfStudent(f File) bool {
	people := c.people
	if people == nil {
		people = say.Each(c.Students, func(name string) Person { return Person{Name: name} })
	}
	e := newClassList(people, nil).evidenceOf(f, commonRoot([]File{{Root: f.Root + "/.."}}))
	return e.anchor() >= 0 || e.upload.isCertain()
}

// match finds the student of each voter. Without a class list, a name that is not among students is a new one.
func (c Class) match(voters []voter, keys []Key, students []string) Class {
	if c.people != nil {
		return MatchClass(say.Each(voters, func(v voter) File { return v.File }), c.people, keys)
	}
	guessed, roster := Class{Doubts: map[int]Doubt{}}, newRoster(keys)
	for i, v := range voters {
		a, hasName := roster.headerAuthor(v.File)
		if !hasName {
			guessed.Doubts[i] = Doubt{Reason: "it has no name"}
		}
		students = append(students, a.name)
		known := slices.IndexFunc(students, func(name string) bool { return folded(name) == folded(a.name) })
		guessed.Authors = append(guessed.Authors, students[known])
	}
	return guessed
}
