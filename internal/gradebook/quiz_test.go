package gradebook

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"raftviz/internal/gradebook/office"
	"raftviz/walkthrough"
)

const (
	early = "2027-03-21T16:00:00Z"
	due   = "2027-03-21T17:00:00Z"
	late  = "2027-03-21T17:00:01Z"
)

// gradeAnswers returns the table and the notes for some paths, each of which is followed by its text.
func gradeAnswers(t *testing.T, z Quiz, pathsAndTexts ...string) (table, notes string) {
	t.Helper()
	var files []Answers
	for i := 0; i < len(pathsAndTexts); i += 2 {
		file, err := ParseAnswers(pathsAndTexts[i], pathsAndTexts[i+1], office.Encoding{})
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	z.Book, z.Note = New(nil), func(note string) { notes += note + "\n" }
	if z.Class.people != nil {
		z.Book.SetStudents(z.Class)
	}
	if z.Due != nil {
		z.Book.AddLateColumn()
	}
	z.Enter(t.Context(), nil, files)
	var b strings.Builder
	_ = z.Book.WriteCSV(&b)
	return strings.TrimPrefix(b.String(), "\ufeff"), notes
}

func TestAQuestionCountsOnce(t *testing.T) {
	const first = "student,place,week 2: Who? (right: 1),week 4: Why? (right: 2)\nAnna,1,1,2\n"
	for name, c := range map[string]struct{ second, want string }{
		"the same":        {first, "2,2"},
		"a new question":  {"student,place,week 2: Who? (right: 1),week 5: How? (right: 1)\nAnna,1,1,1\n", "3,3"},
		"moved steps":     {"student,place,week 4: Who? (right: 1),week 6: Why? (right: 2)\nAnna,1,1,2\n", "2,2"},
		"another title":   {"student,place,week 2: Which? (right: 1)\nAnna,1,1\n", "2,2"},
		"a repeated one":  {"student,place,week 1: Who? (right: 1),week 2: Who? (right: 1)\nAnna,1,2,1\n", "2,3"},
		"moved options":   {"student,place,week 2: Who? (right: 3)\nAnna,1,3\n", "2,2"},
		"a garbled mark":  {"ï»¿" + first, "2,2"},
		"moved columns":   {"Place, Student, week 5: How? (Right: 1)\n1, Anna, 1\n", "3,3"},
		"an unknown one":  {"student,place,week 7: When? (right: unknown)\nAnna,1,2\n", "2,2"},
		"a spreadsheet's": {"\"student\";\"place\";\"week 2: Who? (right: 1)\";note\nAnna;1; 1;good\n;;;\n", "2,2"},
	} {
		table, _ := gradeAnswers(t, Quiz{}, "answers-2.csv", c.second, "answers.csv", first)
		if want := "student,total,week: right answers,week: questions\nAnna,0," + c.want + "\n"; table != want {
			t.Errorf("%s: the table is\n%s", name, table)
		}
	}
}

func TestQuestionsWithOneTitleStayApart(t *testing.T) {
	l := walkthrough.OwnLesson("en", "practice-elections")
	for _, z := range []Quiz{{}, {Lecture: walkthrough.Course{Lessons: []*walkthrough.Lesson{l}}}} {
		const file = "student,place,practice-elections %d: A tick (right: 1)\nAnna,1,1\n"
		if table, _ := gradeAnswers(t, z, "class/answers.csv", fmt.Sprintf(file, 2), "home/answers.csv", fmt.Sprintf(file, 4)); !strings.HasSuffix(table, ",2,2\n") {
			t.Errorf("the table is\n%s", table)
		}
	}
}

func TestDifferentAnswersOfOneStudentAreADoubt(t *testing.T) {
	const headings = "student,place,week 2: Who? (right: 1),key,week 2: Who? (time)\n"
	const ofKey, ofName = "came after its result, and does not count", "that of a better place with this name counts"
	for name, c := range map[string]struct{ first, second, doubt, score string }{
		"a key in two classes":      {"Anna,1,2,k," + early, "Anna,1,1,k," + due, ofKey, "0,1"},
		"the same, in other files":  {"Anna,1,1,k," + due, "Anna,2,2,k," + early, ofKey, "0,1"},
		"another's name, first":     {"Anna,1,2,," + early + "\nanna,2,1,," + due, "", ofName, "1,1"},
		"another's name, later":     {"Anna,1,1,," + early, "anna,2,2,," + due, ofName, "1,1"},
		"the name of somebody else": {"Anna,1,1,k," + due, "Anna,1,2,," + early, ofName, "1,1"},
		"two files, no time":        {"Anna,1,1,,", "Anna,1,2,,", ofName, "1,1"},
	} {
		table, _ := gradeAnswers(t, Quiz{}, "answers-10.csv", headings+c.second, "answers-2.csv", headings+c.first)
		if !strings.HasSuffix(table, c.doubt+`",`+c.score+"\n") {
			t.Errorf("%s: the table is\n%s", name, table)
		}
	}
}

func TestVotersAreMatchedLikeHandIns(t *testing.T) {
	list, err := ParseList("class.csv", "Name,ID\nAnna Li,00123\nBen Roth,00124\nEva Kern,00125\nOle Berg,00126\nMax Mai,00127\n", nil)
	if err != nil {
		t.Fatal(err)
	}
	z := Quiz{Class: MatchClass(nil, list.People, nil), Keys: []Key{{"SHA256:abc", "Eva Kern"}}}
	table, notes := gradeAnswers(t, z, "answers.csv", "student,place,week 2 (right: 1),key\n"+
		"li anna,1,1,\nBen,2,1,\nold name,3,1,SHA256:abc\n'00126,4,1,\nNobody Here,5,,\nMax Mai Junior,6,1,\n")
	const want = `student,total,doubts,ID,week: right answers,week: questions
Anna Li,0,,00123,1,1
Ben Roth,0,"answers.csv, place 2 ""Ben"": it counts for nobody: it fits no student of the class list; a part of the name fits Ben Roth",00124,0,1
Eva Kern,0,,00125,1,1
Ole Berg,0,,00126,1,1
Max Mai,0,"answers.csv, place 6 ""Max Mai Junior"": it counts for Max Mai, but ""junior"" is left over in ""Max Mai Junior""",00127,1,1
`
	if table != want || strings.Contains(notes, "Nobody") {
		t.Errorf("the table is\n%s%s", table, notes)
	}
}

func TestALateAnswerIsListedAndGetsNoPoint(t *testing.T) {
	deadline, _ := time.Parse(time.RFC3339, due)
	table, notes := gradeAnswers(t, Quiz{Due: &deadline}, "answers.csv",
		"student,place,week 2 (right: 1),week 2 (time)\nAnna,1,1,"+due+"\nBen,2,1,"+late+"\nEva,3,1,\n")
	const want = "student,total,late,week: right answers,week: questions\nAnna,0,,1,1\nBen,0,week step 2 (1 of 1 points at 2027-03-21 17:00:01),0,1\nEva,0,,1,1\n"
	if table != want || notes != "some answers have no time, and count\n" {
		t.Errorf("the table is\n%s%s", table, notes)
	}
}

func TestTheLessonsSupplyTheirOrderAndMissingRightAnswers(t *testing.T) {
	var z Quiz
	for _, file := range []string{"01-b.md", "02-a.md"} {
		l, err := walkthrough.Parse(file, "+++\ntitle = 'T'\nlang = 'en'\nminutes = 1\n+++\n## Who?\n```question ordered several\nWho?\n- [x] a\n- b\n- [x] c\n```\n")
		if err != nil {
			t.Fatal(err)
		}
		z.Lecture.Lessons = append(z.Lecture.Lessons, l)
	}
	table, notes := gradeAnswers(t, z, "answers.csv", "student,place,other 1 (right: 1),'02-a 1: Who? (right: not shown yet),'01-b 1: Who? (right: 2),"+
		"a 1: Why? (right: unknown),a 0: Who? (right: unknown),a 2: Who? (right: unknown)\nAnna,1,1,1+3,1+3,1+3,1+3,1+3\n")
	const want = "student,total,b: right answers,b: questions,a: right answers,a: questions,other: right answers,other: questions\nAnna,0,0,1,1,1,1,1\n"
	if table != want || strings.Count(notes, "does not count") != 3 {
		t.Errorf("the table is\n%s%s", table, notes)
	}
}

func TestAnUnclearCellIsADoubtOfItsStudentAlone(t *testing.T) {
	deadline, _ := time.Parse(time.RFC3339, due)
	for row, want := range map[string]string{
		"Anna,1,x,":                          `""x"" is no answer .*,0,1`,
		"Anna,1,1,soon":                      `""soon"" is no time.*,1,1`,
		"Anna,1,1.0,2027-03-21 16:00:00Z":    "^Anna,0,,1,1",
		"Anna,1,1,2027-03-21T18:00:00+0000":  `^Anna,0,week step 2 \(1 of 1.*,0,1`,
		"Anna,1,1\n \nCarl,3\n,,,\nDora,4,,": "^Anna,0,,1,1",
	} {
		text := "student,place,week 2 (right: 1),week 2 (time)\n" + row + "\nBen,2,1," + early
		table, _ := gradeAnswers(t, Quiz{Due: &deadline}, "answers.csv", text)
		if !regexp.MustCompile(`(?m)` + want + `\nBen,0,,+1,1\n\z`).MatchString(table) {
			t.Errorf("%q: the table is\n%s", row, table)
		}
	}
}

func TestAnExportIsReadAsASpreadsheetSavesIt(t *testing.T) {
	const text = "student,place,week 2: Who? (right: 1+3)\nAnna,1,1+3\n"
	for _, saved := range []string{strings.ReplaceAll(text, ",", "\t"), "sep=;\n" + strings.ReplaceAll(text, ",", ";"), "Marks,,\n\n" + text} {
		if table, _ := gradeAnswers(t, Quiz{}, "answers.txt", saved); !strings.HasSuffix(table, "\nAnna,0,1,1\n") {
			t.Errorf("%q: the table is\n%s", saved, table)
		}
	}
}

func TestAnExportNeedsItsHeadingsAndAKnownEncoding(t *testing.T) {
	for text, want := range map[string]string{
		"place,week 2 (right: 1)\n1,1\n":           "a row needs",
		"student,week 2 （right：1）\nAnna,1\n":       "a row needs",
		"student,week 2 (right: 1)\nJ\xfcrgen,1\n": "--encoding",
	} {
		if _, err := ParseAnswers("answers.csv", text, office.Encoding{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestAnExportCountsOnlyTheQuestionsThatTheTeachersLessonStillHas(t *testing.T) {
	l, err := walkthrough.Parse("week.md", "+++\ntitle = 'T'\nlang = 'en'\nminutes = 1\n+++\n## Who?\n```question ordered\nWho?\n- [x] a\n- b\n```\n")
	if err != nil {
		t.Fatal(err)
	}
	for heading, counts := range map[string]bool{
		"week 1: Who? (right: 2)": true, "week 4: Who? (right: 1)": true, "week 1: Old title (right: 1)": true,
		"week 1: Replaced (right: 2)": false, "week 2: Removed (right: 1)": false,
	} {
		table, notes := gradeAnswers(t, Quiz{Lecture: walkthrough.Course{Lessons: []*walkthrough.Lesson{l}}}, "answers.csv", "student,place,"+heading+"\nAnna,1,1\n")
		if strings.Contains(table, "week: questions") != counts || strings.Contains(notes, "no longer has") == counts {
			t.Errorf("%s: the table is\n%s%s", heading, table, notes)
		}
	}
}

func TestAStudentsUploadIsNoFileOfTheClass(t *testing.T) {
	guessed := Class{Students: []string{"Anna Li"}}
	for file, want := range map[[2]string]bool{
		{"hw", "hw/answers.csv"}:                                           false,
		{".", "answers-2.csv"}:                                             false,
		{"hw", "hw/week 1/answers.csv"}:                                    false,
		{"/home/anna-li/cs/hw", "/home/anna-li/cs/hw/answers.csv"}:         false,
		{"hw", "hw/anna-li/answers.csv"}:                                   true,
		{"hw/anna-li", "hw/anna-li/answers.csv"}:                           true,
		{"hw", "hw/Ben Roth_4711_assignsubmission_file_/answers.csv"}:      true,
		{"hw.zip", "hw.zip/Anna Li_12_assignsubmission_file_/answers.csv"}: true,
	} {
		if got := guessed.IsOfStudent(File{Root: file[0], Path: file[1]}); got != want {
			t.Errorf("%q: %v", file, got)
		}
	}
}

func TestTheBetterOfTwoPlacesCountsAndTheOtherFillsItsGaps(t *testing.T) {
	const headings = "student,place,week 1: A (right: 1),week 2: B (right: 1),week 3: C (right: 1)\n"
	for name, c := range map[string]struct{ first, second, score string }{
		"split votes":       {"1,2,2", "2,1,2", "1,3"},
		"a lost connection": {"1,,", ",1,1", "3,3"},
		"an impostor":       {"1,1,2", "2,2,2", "2,3"},
		"equally many":      {"1,2,", "2,,1", "2,3"},
	} {
		for _, rows := range [][2]string{{c.first, c.second}, {c.second, c.first}} {
			table, _ := gradeAnswers(t, Quiz{}, "answers.csv", fmt.Sprintf("%sDan,1,%s\nDan,2,%s\n", headings, rows[0], rows[1]),
				"lecture/answers.csv", "student,place,other 1: D (right: 1)\nDan,1,2\n")
			if !strings.HasSuffix(table, ","+c.score+",0,1\n") {
				t.Errorf("%s, first %s: the table is\n%s", name, rows[0], table)
			}
		}
	}
}

func TestADoubtNamesThePlaceOfTheAnswerThatCameAfterItsResult(t *testing.T) {
	const headings = "student,place,week 2: Who? (right: 1),key,week 2: Who? (time)\n"
	for _, paths := range [][2]string{{"a.csv", "b.csv"}, {"b.csv", "a.csv"}} {
		table, _ := gradeAnswers(t, Quiz{}, paths[0], headings+"Anna,1,2,k,"+early, paths[1], headings+"Anna,7,1,k,"+due)
		if !strings.Contains(table, paths[1]+", place 7") {
			t.Errorf("the table is\n%s", table)
		}
	}
}
