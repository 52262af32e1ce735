package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/grade"
	"raftviz/ui/lessons/journal"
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
			writeJournal(b, dir, students)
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

// writeJournal writes a class in which each student answers 30 questions wrongly, and then rightly.
func writeJournal(b *testing.B, dir string, students int) {
	c := journal.NewClass("class")
	for place := 1; place <= students; place++ {
		c.Append(journal.Event{Kind: journal.Named, Place: place, Name: fmt.Sprint("student ", place-1)})
	}
	for step := 1; step <= 30; step++ {
		c.Append(journal.Event{Kind: journal.RightAnswer, Lesson: "minority", Step: step, Title: fmt.Sprint("Why ", step), Choice: "2"})
		for place := 1; place <= students; place++ {
			for _, choice := range []string{"1", "2"} {
				c.Append(journal.Event{Kind: journal.Answered, Place: place, Lesson: "minority", Step: step, Choice: choice})
			}
		}
	}
	file := journal.File{Path: filepath.Join(dir, journal.FileName)}
	if err := file.CatchUp(c.Events); err != nil {
		b.Fatal(err)
	}
}
