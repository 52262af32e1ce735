package grader

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/unicode"

	"raftviz/cluster/grade"
	"raftviz/cluster/labtest"
	"raftviz/internal/gradebook"
	"raftviz/internal/gradebook/office"
	"raftviz/internal/gradebook/ziptest"
	"raftviz/internal/open/load"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

func TestMain(m *testing.M) { os.Exit(labtest.MainInMemory(m)) }

const (
	week = "+++\ntitle = 'T'\nlang = 'en'\nminutes = 1\ncluster = 'nodes=1'\n+++\n## Who?\n```question ordered\nWho?\n- [x] a\n- b\n```\n" +
		"## Crash\n```task\nCrash n1.\nstudent\nexpect !node(1).up\nsolution:\ncrash 1\n```\n"
	// In this journal, Anna is right and Ben is wrong.
	ofClass = `{"class":"c","n":1,"kind":"right","lesson":"week","step":1,"title":"Who?","choice":"1"}
{"class":"c","n":2,"kind":"name","place":1,"name":"Anna Li"}
{"class":"c","n":3,"kind":"name","place":2,"name":"Ben Roth"}
{"class":"c","n":4,"kind":"answer","place":1,"lesson":"week","step":1,"choice":"1"}
{"class":"c","n":5,"kind":"answer","place":2,"lesson":"week","step":1,"choice":"2"}
`
	export = "student,place,week 1: Who? (right: 1)\nAnna Li,1,1\nBen Roth,2,2\n"
	forged = "student,place,week 1: Who? (right: 1)\nAnna Li,1,2\nBen Roth,2,1\n"
	// These are the rows of Anna and Ben with the answers of the class, and without doubts.
	annaIsRight, benIsWrong = `(?m)^Anna Li,[^"]*,,1,1$`, `(?m)^Ben Roth,[^"]*,,0,1$`
)

// gradeFiles writes files into the working folder, and returns all that grade prints about some paths.
func gradeFiles(t *testing.T, flags Flags, files map[string]string, paths ...string) string {
	t.Helper()
	t.Chdir(t.TempDir())
	contents := map[string][]byte{"week.md": []byte(week), "names.csv": []byte("Anna Li\nBen Roth\n")}
	for path, text := range files {
		contents[path] = []byte(text)
	}
	for path, content := range ziptest.PackFolders(contents) {
		_ = os.MkdirAll(filepath.Dir(path), 0o700) // the write reports it
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	exam, err := OpenExam("week.md", "en")
	if err != nil {
		t.Fatal(err)
	}
	var printed strings.Builder
	flags.CSV, flags.Class, flags.Time = !flags.JSON, "names.csv", time.Hour
	g := Grader{
		Exam: exam, ExamName: "week.md", Flags: flags, Language: lang.English, Stdout: &printed, Stderr: &printed,
		RunScript: func(_ context.Context, file string) ([]grade.Mark, error) { return exam.Run(file, 1000) },
		ReadKeys:  func(string) ([]gradebook.Key, error) { return nil, nil }, Unpack: load.Unpack, NewBar: newSilentBar,
	}
	if err := g.Grade(t.Context(), paths); err != nil {
		printed.WriteString(err.Error())
	}
	return filepath.ToSlash(printed.String())
}

func expectAll(t *testing.T, printed string, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(printed) {
			t.Errorf("no line matches %s:\n%s", pattern, printed)
		}
	}
}

func workbookWith(t *testing.T, rows ...[]any) string {
	path := filepath.Join(t.TempDir(), "answers.xlsx")
	if err := office.WriteTable(path, rows); err != nil {
		t.Fatal(err)
	}
	data, _ := os.ReadFile(path)
	return string(data)
}

func TestOnlyTheTeachersFilesHaveAnswers(t *testing.T) {
	const bensTask, ofBen = "# student: Ben Roth\ncrash 1\n", `(?m)^Ben Roth,1,1,,"hw/upload-17/.*count for nobody",0,1$`
	forgedJournal := strings.NewReplacer(`"c"`, `"d"`, "Anna Li", "Ben Roth").Replace(ofClass)
	for name, tt := range map[string]struct {
		files map[string]string
		paths string
		want  []string
	}{
		"an export at the top": {map[string]string{"hw/answers.csv": export}, "hw", []string{benIsWrong}},
		"a journal":            {map[string]string{"hw/journal.jsonl": ofClass + `{"cla`}, "hw", []string{benIsWrong, "damaged, and do not count: 6"}},
		"a journal twice":      {map[string]string{"a/journal.jsonl": ofClass, "b/journal.jsonl": ofClass}, "a b a/journal.jsonl", []string{benIsWrong}},
		"a packed folder":      {map[string]string{"hw.zip/hw/journal.jsonl": ofClass}, "hw.zip", []string{benIsWrong}},
		"its export": {
			map[string]string{"hw/journal.jsonl": ofClass, "hw/answers.csv": export}, "hw/answers.csv hw/journal.jsonl",
			[]string{benIsWrong, "answers.csv +skipped: it is an export of the journal"},
		},
		"an edited export": {
			map[string]string{"hw/journal.jsonl": ofClass, "hw/answers.csv": forged}, "hw",
			[]string{benIsWrong, `differs from the journal .* place 1 to week step 1 is "2", and in the journal "1"; other differences: 1`},
		},
		"an export from before the journal": {
			map[string]string{"hw/journal.jsonl": `{"class":"c","n":1,"kind":"found","file":"answers.csv"}`, "hw/answers.csv": export}, "hw", []string{benIsWrong},
		},
		"an uploaded export": {
			map[string]string{"hw/answers.csv": export, "hw/upload-17/notes.csv": forged, "hw/upload-17/task.raft": bensTask}, "hw", []string{ofBen},
		},
		"an uploaded journal": {
			map[string]string{"hw/answers.csv": export, "hw/upload-17/journal.jsonl": forgedJournal, "hw/upload-17/task.raft": bensTask}, "hw", []string{ofBen},
		},
		"a journal with another name": {
			map[string]string{"hw/journal.jsonl": ofClass, "hw/journal (1).jsonl": forgedJournal}, "hw", []string{benIsWrong, `\(1\).jsonl +skipped`},
		},
		"an uploaded ZIP": {
			map[string]string{"hw/answers.csv": export, "hw/up.zip/answers.csv": forged}, "hw", []string{benIsWrong, "up.zip/answers.csv +skipped"},
		},
		"a student's folder that is named": {
			map[string]string{"answers.csv": export, "ben-roth/answers.csv": forged}, "answers.csv ben-roth", []string{`(?m)^Ben Roth,.*nobody",0,1$`},
		},
		"text with tabs in UTF-16": {
			map[string]string{"hw/answers.txt": encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), strings.ReplaceAll(export, ",", "\t"))}, "hw", []string{benIsWrong},
		},
		"XLSX": {
			map[string]string{"hw/answers.xlsx": workbookWith(t, []any{"student", "place", "week 1: Who? (right: 1)"}, []any{"Anna Li", 1, 1}, []any{"Ben Roth", 2, 2})},
			"hw", []string{benIsWrong},
		},
	} {
		t.Run(name, func(t *testing.T) {
			expectAll(t, gradeFiles(t, Flags{}, tt.files, strings.Fields(tt.paths)...), append(tt.want, annaIsRight)...)
		})
	}
}

func TestAFileOfAnswersThatCannotBeReadIsEverybodysDoubt(t *testing.T) {
	for _, files := range []map[string]string{
		{"hw/answers.csv": export + "\x00"},
		{"hw/answers.csv": export + strings.Repeat(" ", maxAnswersBytes)},
		{"hw/journal.jsonl": strings.ReplaceAll(ofClass, "\n", "\r")},
	} {
		printed := gradeFiles(t, Flags{}, files, "hw")
		expectAll(t, printed, "Anna Li,.*its answers count for nobody", "Ben Roth,.*its answers count for nobody")
	}
}

func TestTheBestVersionOfAHandInCounts(t *testing.T) {
	const solved, unsolved = "# task: 1\n# time: 2027-03-20T12:00:00Z\ncrash 1\n", "# task: 1\n# time: 2027-03-22T12:00:00Z\nsettle\n"
	lateSolution := strings.Replace(solved, "03-20", "03-22", 1)
	files := map[string]string{
		"hw/anna-li.raft": unsolved, "hw/replaced/anna-li.raft.1.bak": solved,
		"hw/ben-roth.raft": lateSolution, "hw/replaced/ben-roth.raft.1.bak": solved,
	}
	due := time.Date(2027, 3, 21, 0, 0, 0, 0, time.UTC)
	expectAll(t, gradeFiles(t, Flags{}, files, "hw"), "\nAnna Li,1,1,,\nBen Roth,1,1,,\n")
	expectAll(t, gradeFiles(t, Flags{Due: &due}, files, "hw"), "\nAnna Li,1,1,,,\nBen Roth,1,1,,,\n")
	if printed := gradeFiles(t, Flags{Due: &due, JSON: true}, files, "hw"); strings.Contains(printed, "latePoints") || strings.Count(printed, `"late":true`) != 2 {
		t.Errorf("two files are late, and have cost nothing:\n%s", printed)
	}
	delete(files, "hw/replaced/ben-roth.raft.1.bak")
	expectAll(t, gradeFiles(t, Flags{Due: &due}, files, "hw"), `\nBen Roth,,0,,week 1 \(1 of 1 points at 2027-03-22 12:00:00\),\n`)
	expectAll(t, gradeFiles(t, Flags{Due: &due, JSON: true}, files, "hw"), `"late":true,"latePoints":1`)
}

func TestDeletingAHandInWithdrawsItsPoint(t *testing.T) {
	files := map[string]string{
		"hw/journal.jsonl":                ofClass + `{"class":"c","n":6,"kind":"hand-in","place":1,"task":"week 1","moves":1,"file":"anna-li.raft"}`,
		"hw/replaced/ben-roth.raft.1.bak": "crash 1\n",
	}
	expectAll(t, gradeFiles(t, Flags{}, files, "hw"), "\nAnna Li,,0,,,1,1\n", "deleted ones do not count: anna-li.raft", `Ben Roth,1,1,,".*delete it too"`)
}

func TestATextThatBeginsWithACommandInCapitalsIsAScript(t *testing.T) {
	expectAll(t, gradeFiles(t, Flags{}, map[string]string{"hw/anna-li.txt": "Crash 1\n", "hw/ben-roth.txt": "CRASH 1；settle\n"}, "hw"), "\nAnna Li,1,1,,\nBen Roth,1,1,")
}

func TestASecondLessonIsNoStudentsFile(t *testing.T) {
	files := map[string]string{"hw/week6.md": week, "anna-li.raft": "crash 1\n"}
	expectAll(t, gradeFiles(t, Flags{}, files, "hw/week6.md", "anna-li.raft"), "^grade: hw/week6.md is a lesson, and only the first argument can be one")
	expectAll(t, gradeFiles(t, Flags{}, files, "week.md", "anna-li.raft"), "week.md +skipped: it is the goal", "\nAnna Li,1,1,")
}

func TestTheLessonCorrectsARightAnswerOfTheJournal(t *testing.T) {
	mistaken, err := walkthrough.Parse("week.md", strings.NewReplacer("- [x] a", "- a", "- b", "- [x] b").Replace(week))
	if err != nil {
		t.Fatal(err)
	}
	outline, _ := json.Marshal(lessonstate.OutlineOf(mistaken))
	events := strings.Replace(ofClass, `"Who?","choice":"1"`, `"Who?","choice":"2"`, 1) +
		`{"class":"c","n":6,"kind":"lesson","lesson":"week","name":"week","outline":` + string(outline) + "}\n"
	events = strings.NewReplacer(`"n":1,`, `"n":7,`, `"n":4,`, `"n":8,`, `"n":5,`, `"n":9,`).Replace(events)
	expectAll(t, gradeFiles(t, Flags{}, map[string]string{"hw/journal.jsonl": events}, "hw"), annaIsRight, benIsWrong, "week step 1 has another right answer")
}

func TestHandInsOfALectureAndAHomeworkAreOfOnePerson(t *testing.T) {
	const task = "# lesson: week\n# task: 1\n# student: %s\ncrash 1\n"
	printed := gradeFiles(t, Flags{}, map[string]string{
		"lec/anna-li+week-task1.raft": fmt.Sprintf(task, "Anna Li"), "hw/anna-li+week-task1.raft": fmt.Sprintf(task, "Anna Li"),
		"lec/ben-roth+week-task1.raft": fmt.Sprintf(task, "Ben Roth"),
	}, "lec", "hw")
	expectAll(t, printed, "(?m)^Anna Li,1,1,,$")
}
