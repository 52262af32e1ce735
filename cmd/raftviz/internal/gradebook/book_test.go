package gradebook

import (
	"path/filepath"
	"strings"
	"testing"
)

// A file is written as "path|student|key". Its first folder is the given one.
func TestEachFileBelongsToItsStudent(t *testing.T) {
	for files, want := range map[string]string{
		"hw/anna.raft, hw/anna (1).RAFT.txt, hw/anna-task2.raft, hw/anna-2.raft": "anna, anna, anna, anna-2",
		"hw/anna/1.raft, hw/anna/old/1.raft, hw/bob/1.raft":                      "anna, anna, bob",
		"hw/anna/1.raft, hw/anna/2.raft":                                         "anna, anna",
		"hw/zip/week5/anna/1.raft, hw/zip/week5/bob/1.raft":                      "anna, bob",
		"anna/me.raft, bob/me.raft":                                              "me (anna), me (bob)",
		"home/anna-li.raft, hw/1.raft|Anna Li|k1":                                "Anna Li, Anna Li",
		"hw/1.raft|Li|k1, hw/2.raft|Li|k2, hw/3.raft|Li":                         "Li (k1), Li (k2), Li",
		"hw/1.raft|Ana|k1, hw/2.raft|Anna|k1":                                    "Ana, Ana",
		"hw/a/1.raft|Li, hw/b/1.raft|Li":                                         "Li (a), Li (b)",
		"hw/张三_7_assignsubmission_file_/a, hw/张三_8_assignsubmission_file_a.raft": "张三 (7), 张三 (8)",
		"hw/Bob_7_assignsubmission_file/copied.raft|Anna|k1":                     "Bob",
		"hw/lianna_12_34567_a.raft, hw/lianna_LATE_12_34568_b.raft":              "lianna, lianna",
		"hw/Week 5_ali_attempt_2026-03-01-10-11-12_a.raft":                       "ali",
		"hw/\xd5\xc5.raft, hw/\xcd\xf5.raft":                                     `\xd5\xc5, \xcd\xf5`,
	} {
		var all []File
		for file := range strings.SplitSeq(files, ", ") {
			fields := strings.Split(file+"||", "|")
			root, _, _ := strings.Cut(file, "/")
			all = append(all, File{Path: filepath.FromSlash(fields[0]), Root: root, Student: fields[1], Key: fields[2]})
		}
		if got := strings.Join(Students(all), ", "); got != want {
			t.Errorf("%s: the students are %s, want %s", files, got, want)
		}
	}
}

func TestNamesStayTextAndTheBestAttemptCounts(t *testing.T) {
	for name, cell := range map[string]string{
		"张三": "张三", "=1+1": "'=1+1", "＝1": "'＝1", "@a": "'@a", " +1": "' +1", "007": "'007", "True": "'True",
		"a;=1": "a;'=1", `Li, "Al"`: `"Li, ""Al"""`,
	} {
		b := New([]string{"-a", "b", "c"})
		for _, points := range [][]int{{0, 1}, {2, 0}, {0, 1}} {
			b.Add(name, 0, points)
		}
		var got strings.Builder
		want := "\ufeffstudent,'-a,b,c,total\n" + cell + ",2,0,,2\n"
		if err := b.WriteCSV(&got); err != nil || got.String() != want {
			t.Errorf("the table is %q (%v), want %q", &got, err, want)
		}
	}
}
