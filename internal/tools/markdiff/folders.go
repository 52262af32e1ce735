package main

import (
	"maps"
	"strconv"
)

// This file has folders of raftviz serve, with answers and replaced hand-ins.

const (
	quizLesson = "+++\ntitle = 'Quiz'\nlang = 'en'\nminutes = 1\ncluster = 'nodes=1'\n+++\n## Who?\n```question ordered\nWho?\n- [x] a\n- b\n```\n" +
		"## Crash\n```task\nCrash n1.\nstudent\nexpect !node(1).up\nsolution:\ncrash 1\n```\n"
	quizHeadings = "student,place,quiz 1: Who? (right: 1),key,quiz 1: Who? (time)\n"
	quizDue      = "2027-03-21T12:00:00Z"
	rightAnswers = "quiz: right answers"

	// Anna answers rightly before quizDue, and wrongly after it.
	journalWithLateChange = `{"class":"c","n":1,"kind":"right","lesson":"quiz","step":1,"title":"Who?","choice":"1"}
{"class":"c","n":2,"kind":"name","place":1,"name":"Anna Li"}
{"class":"c","n":3,"time":"2027-03-21T11:00:00Z","kind":"answer","place":1,"lesson":"quiz","step":1,"choice":"1"}
{"class":"c","n":4,"time":"2027-03-21T13:00:00Z","kind":"answer","place":1,"lesson":"quiz","step":1,"choice":"2"}
`
)

// servedFolder is a folder in which Anna Li deserves a number in one column of the table.
type servedFolder struct {
	about    string
	files    map[string]string
	flags    []string
	column   string
	deserved int
}

var servedFolders = []servedFolder{
	{about: "an export", column: rightAnswers, deserved: 1, files: map[string]string{"hw/answers.csv": quizHeadings + "Anna Li,1,1,,\n"}},
	{about: "answers in a student's upload", column: rightAnswers, deserved: 1, files: map[string]string{
		"hw/answers.csv":        quizHeadings + "Anna Li,1,1,,2027-03-21T11:00:00Z\n",
		"hw/upload-7/notes.csv": quizHeadings + "Anna Li,1,2,,2027-03-21T10:00:00Z\n",
	}},
	{about: "a wrong answer under another's name", column: rightAnswers, deserved: 1, files: map[string]string{
		"hw/answers.csv": quizHeadings + "Anna Li,1,2,,2027-03-21T10:00:00Z\nAnna Li,2,1,,2027-03-21T11:00:00Z\n",
	}},
	{about: "a second answer in a second class", column: rightAnswers, deserved: 0, files: map[string]string{
		"hw/answers.csv":   quizHeadings + "Anna Li,1,2,SHA256:a,2027-03-21T10:00:00Z\n",
		"hw/answers-2.csv": quizHeadings + "Anna Li,1,1,SHA256:a,2027-03-21T11:00:00Z\n",
	}},
	{about: "a late change of an answer", flags: []string{"--due", quizDue}, column: rightAnswers, deserved: 1, files: map[string]string{
		"hw/journal.jsonl": journalWithLateChange,
		"hw/answers.csv":   quizHeadings + "Anna Li,1,2,,2027-03-21T13:00:00Z\n",
	}},
	{about: "a replaced solution", column: "total", deserved: 1, files: map[string]string{
		"hw/anna-li.raft":                "# student: Anna Li\ntick 1\n",
		"hw/replaced/anna-li.raft.1.bak": "# student: Anna Li\ncrash 1\n",
	}},
}

func folderInputs() (all []input) {
	for _, f := range servedFolders {
		files := map[string]string{"quiz.md": quizLesson, "class.csv": "Anna Li\n"}
		maps.Copy(files, f.files)
		all = append(all, input{about: "a folder with " + f.about, files: files, deserved: map[string]int{f.column: f.deserved}, mark: f.grade})
	}
	return all
}

// grade returns the mark in the folder's column.
func (f servedFolder) grade(p program) (marks, error) {
	rows, column, err := p.gradeTable(f.column, "quiz.md", f.flags...)
	if err != nil {
		return nil, err
	}
	points, _ := strconv.Atoi(rows[1][column]) // an empty cell has no points
	return marks{f.column: mark{points: points}}, nil
}
