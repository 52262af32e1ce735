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
	// AnswersBeginning matches a file of answers. Its group is the separator, which a spreadsheet can have changed.
	AnswersBeginning = regexp.MustCompile(`^"?student"?([,;\t])"?place"?[,;\t]`)
	questionHeading  = regexp.MustCompile(`^('?(.+?) (\d+)(?:: (.*))?) \(right: (.+)\)$`)
	choicePattern    = regexp.MustCompile(`^\d(\+\d)*$`)
)

// ParseAnswers reads a text that AnswersBeginning matches.
func ParseAnswers(path, text string, e office.Encoding) (Answers, error) {
	separator := AnswersBeginning.FindStringSubmatch(text)[1]
	text, err := e.Decode(text)
	if err != nil {
		return Answers{}, say.Errorf(`the text is %w; save it as "CSV UTF-8", or give --encoding`, err)
	}
	reader := csv.NewReader(strings.NewReader(text))
	reader.Comma = rune(separator[0])
	rows, err := reader.ReadAll()
	if err != nil {
		return Answers{}, err
	}
	a, headings := Answers{path: path}, rows[0]
	cell := func(row []string, heading string) string {
		return record{cells: row}.cell(slices.Index(headings, heading))
	}
	voters := say.Each(rows[1:], func(row []string) voter { // like a hand-in whose path names nobody
		return voter{File{Path: "homework.raft", Root: ".", Student: strings.TrimPrefix(row[0], "'"), Key: cell(row, "key")}, row[1], map[int]vote{}}
	})
	for i, heading := range headings {
		m := questionHeading.FindStringSubmatch(heading)
		if m == nil {
			continue
		}
		for n, row := range rows[1:] {
			choice, written := strings.TrimSpace(row[i]), cell(row, m[1]+" (time)")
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
