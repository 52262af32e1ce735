package main

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
)

// This file generates class lists. The students of a class deserve different points, so a mark shows whose file has counted.

// student has a last name and a number that no other student has.
type student struct{ first, last, number string }

var students = []student{
	{"Ada", "Müller", "301234567"}, {"Bob", "Wu", "301234568"}, {"Eva", "Kern", "301765432"}, {"Ada", "Novak", "302000111"},
	{"Jean-Luc", "O'Neil", "302999000"}, {"María José", "García", "303141592"}, {"Finn", "van der Berg", "304271828"}, {"Li", "Zhang", "305161803"},
}

// expand replaces the names in braces by the values of a student.
func (s student) expand(pattern string) string {
	login := strings.ToLower(s.first[:1]) + s.number[6:]
	tutor := []string{"Max Power", "Ida Lund", "Tom Reyes", "Uma Rao"}[slices.Index(students, s)/2]
	return strings.NewReplacer("{tutor}", tutor, "{first}", s.first, "{last}", s.last, "{number}", s.number, "{login}", login,
		"{ascii}", regexp.MustCompile(`[^a-z]`).ReplaceAllString(strings.ToLower(s.last+s.first), ""),
		"{grouped}", s.number[:3]+" "+s.number[3:6]+" "+s.number[6:]).Replace(pattern)
}

// layout is a kind of class list. Bars separate its cells.
type layout struct {
	// above has the lines before the students.
	above []string
	row   string
	// paths are further ways to name a student's file, which need a column of this list.
	paths []string
}

var layouts = []layout{
	{nil, "{first} {last}", nil},
	{[]string{"Name|Student ID"}, "{first} {last}|{number}", []string{"{number}.raft"}},
	{[]string{"Name|Student ID"}, "{first} {last}|{grouped}", []string{"{grouped}.raft"}},
	{[]string{"Last name|First name|Login"}, "{last}|{first}|{login}", []string{"{login}/goal.raft"}},
	{[]string{"Nr|Name|Email"}, "7|{last}, {first}|{login}@uni.edu", []string{"{login}@uni.edu.raft"}},
	{[]string{"Student|ID|SIS Login ID", "Points Possible||"}, "{last}, {first}|{number}|{login}", []string{"{login}.raft", "{ascii}_{number}_880004_goal.raft"}},
	{[]string{"Distributed Systems||", "Nachname|Vorname|Matrikelnummer"}, "{last}|{first}|{number}", []string{"{last}_{first}_{number}.raft"}},
	{[]string{"Name|Email|Name|Email"}, "{first} {last}|{login}@uni.edu|{tutor}|staff@uni.edu", []string{"{tutor}/{first}-{last}.raft"}},
}

// pathsByName are the ways to name a file that each list allows.
var pathsByName = []string{"{first} {last}.raft", "{last}-{first}.raft", "{first} {last}_4711_assignsubmission_file_/goal.raft"}

// classSize is the number of students with a file. One more student has none.
const classSize = 3

func classInputs(random *rand.Rand) (all []input) {
	for _, l := range layouts {
		for _, path := range append([]string{pick(random, pathsByName), pick(random, pathsByName)}, l.paths...) {
			all = append(all, classInput(random, l, path))
		}
	}
	return all
}

func classInput(random *rand.Rand, l layout, path string) input {
	class := say.Each(random.Perm(len(students))[:classSize+1], func(i int) student { return students[i] })
	in := input{files: map[string]string{"goal.raft": "cluster nodes=1\nstudent\n"}, deserved: map[string]int{}}
	rows := slices.Clone(l.above)
	for points, s := range class {
		rows, in.deserved[s.last] = append(rows, s.expand(l.row)), points
		if points > 0 {
			in.files["goal.raft"] += fmt.Sprintf("expect tick >= %d\n", points)
			in.files["hw/"+s.expand(path)] = fmt.Sprintf("run %d\n", points)
		}
	}
	in.files["class.csv"] = formatList(random, rows)
	in.about = fmt.Sprintf("the class list %q with the files %s", in.files["class.csv"], path)
	in.mark = func(p program) (marks, error) { return gradeClass(p, class) }
	return in
}

// formatList writes rows as one of the spreadsheets would.
func formatList(random *rand.Rand, rows []string) string {
	var text strings.Builder
	text.WriteString(pick(random, []string{"", "\ufeff"}))
	w := csv.NewWriter(&text)
	w.Comma, w.UseCRLF = pick(random, []rune(",;\t")), random.IntN(2) == 0
	for _, row := range rows {
		_ = w.Write(strings.Split(row, "|")) // a Builder cannot fail
	}
	w.Flush()
	return text.String()
}

// gradeClass returns the total of each student, by their last name.
func gradeClass(p program, class []student) (marks, error) {
	rows, total, err := p.gradeTable("total", "goal.raft")
	if err != nil {
		return nil, err
	}
	all := marks{}
	for _, row := range rows[1:] {
		if i := slices.IndexFunc(class, func(s student) bool { return strings.Contains(row[0], s.last) }); i >= 0 {
			points, _ := strconv.Atoi(row[total]) // an empty cell has no points
			all[class[i].last] = mark{points, strings.Join(row[total+1:], " ")}
		}
	}
	return all, nil
}
