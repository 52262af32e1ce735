package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/grade"
	"raftviz/walkthrough"
)

// BenchmarkGrade grades a class in which each student has solved both tasks of a lesson of the course.
func BenchmarkGrade(b *testing.B) {
	tasks := walkthrough.Own("en").Find("minority").Assignments()
	for _, students := range []int{30, 300} {
		b.Run(fmt.Sprint("students=", students), func(b *testing.B) {
			dir := b.TempDir()
			for i := range students * len(tasks) {
				task := tasks[i%len(tasks)]
				text := grade.Header{Task: task.ID, Student: fmt.Sprint("student ", i/len(tasks))}.String()
				for _, l := range task.Task.Solution {
					text += l.Command.String() + "\n"
				}
				if err := os.WriteFile(filepath.Join(dir, fmt.Sprint(i, ".raft")), []byte(text), 0o600); err != nil {
					b.Fatal(err)
				}
			}
			writeAnswers(b, dir, students)
			for b.Loop() {
				table, err := exec.Command("raftviz", "grade", "minority", dir, "--csv").Output()
				if err != nil || strings.Count(string(table), ",1,1,2,,30,30\n") != students {
					b.Fatalf("%v\n%s", err, table)
				}
			}
			b.ReportMetric(b.Elapsed().Seconds()*1000/float64(b.N*students), "ms/student")
		})
	}
}

// writeAnswers writes the right answers of each student to 30 questions.
func writeAnswers(b *testing.B, dir string, students int) {
	text := "student,place"
	for step := range 30 {
		text += fmt.Sprintf(",minority %d: Why? (right: 2)", step+1)
	}
	for student := range students {
		text += fmt.Sprintf("\nstudent %d,%d%s", student, student+1, strings.Repeat(",2", 30))
	}
	if err := os.WriteFile(filepath.Join(dir, "answers.csv"), []byte(text), 0o600); err != nil {
		b.Fatal(err)
	}
}
