package gradebook

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestTheOtherFoldersShowWhoTheStudentsAre(t *testing.T) {
	for files, want := range map[string]string{
		"hw/by-mail/Anna Li/a, hw/by-mail/José García/a, hw/Anna Li/b":        "Anna Li, José García, Anna Li",
		"hw/2027-03-20/anna/a, hw/2027-03-20/bob/a, hw/21.3./anna/a":          "anna, bob, anna",
		"hw/Q1/anna.raft, hw/Q1/bob.raft, hw/Aufgabe 2b/anna.raft":            "anna, bob, anna",
		"hw/anna/xx/a, hw/anna/yy/a, hw/bob/xx/a":                             "anna, anna, bob",
		"hw/usb/Anna Li/a, hw/usb/José García/a, hw/usb/task1.raft, hw/bob/a": "usb/Anna Li, usb/José García, usb, bob",
		"hw/usb/anna/a, hw/usb/task1.raft, hw/usb/bob/a, hw/dan/a":            "usb, usb, usb, dan",
		"hw/usb/student1/a, hw/usb/student2/a, hw/dan/a":                      "usb/student1, usb/student2, dan",
		"hw/usb/m1001/a, hw/usb/m1002/a, hw/dan/a":                            "usb/m1001, usb/m1002, dan",
		"hw/usb/anna/a, hw/usb/bob/a, hw/cd/dan/a, hw/Eva Roy/xx/a":           "usb/anna, usb/bob, cd/dan, Eva Roy",
		"hw/anna/xx/a, hw/anna/yy/a, hw/usb/bob/xx/a, hw/usb/bob/yy/a":        "anna, anna, usb, usb",
		"hw/anna/xx/a, hw/anna/yy/a, hw/bob/xx/a|Bob Roy":                     "anna, anna, Bob Roy",
		"hw/anna/task1.raft, hw/anna/Red Herring/a, hw/bob/a":                 "anna, anna, bob",
		"hw/anna/anna-xx/a, hw/anna/yy/a, hw/bob/a":                           "anna, anna, bob",
		"hw/anna/go1/a, hw/anna/go2/a, hw/bob/20270301/a, hw/bob/20270412/a":  "anna, anna, bob, bob",
		"hw/usb/Anna Li/a, hw/usb/Ben Roy/a, hw/cd/Anna Li/a":                 "Anna Li, Ben Roy, Anna Li",
		// A header shows that a name is a person's.
		"hw/anna/xx/a, hw/anna/yy/a, hw/bob/a, hw/1.raft|anna": "anna, anna, bob, anna",
		// A student's ZIP does not choose its student.
		"hw/anna_1_1000_a.zip/Ben_2_assignsubmission_file/a, hw/ben-task1.zip/a": "anna, ben",
	} {
		if got := strings.Join(authorsIn(files, nil), ", "); got != want {
			t.Errorf("%s: the students are %s, want %s", files, got, want)
		}
	}
}

func TestANoteSaysWhatNothingDecides(t *testing.T) {
	for files, want := range map[string]string{
		"hw/usb/anna/a, hw/usb/bob/a, hw/dan/a":              "hw/usb can be one student or several, so anna, bob each have a row",
		"hw/usb/anna.raft, hw/usb/bob.raft, hw/dan/a":        "each of these folders counts as one student, although its files have different names: hw/usb (anna, bob)",
		"hw/Group A/anna/a, hw/Group B/anna/a":               "Group A/anna, Group B/anna count as different students",
		"hw/usb/Anna Li/a, hw/usb/José García/a, hw/dan/a":   "",
		"hw/Anna Li/votes.raft, hw/Anna Li/x.raft, hw/dan/a": "",
	} {
		got := ""
		for _, note := range GuessClass(parseFiles(files), nil).Notes {
			if doubt, ok := strings.CutSuffix(note, "; "+askForList); ok {
				got += filepath.ToSlash(doubt)
			}
		}
		if got != want {
			t.Errorf("%s: the doubts are %q, want %q", files, got, want)
		}
	}
}

func TestKeysFindANameAmongIDsAndDates(t *testing.T) {
	keys := keysOf("Anna Li", "7")
	for folder, want := range map[string]string{
		"Li_Anna_ali_7001": "Anna Li", "Li, Anna(u2)/Submission attachment(s)": "Anna Li",
		"1200-88123 - Anna Li - Mar 21, 2027 441 PM": "Anna Li",
		"Anna Li Wang": "Anna Li Wang", "Week 7/zed": "zed", "Group 7": "Group 7",
	} {
		files := []File{{Path: filepath.Join("hw", folder, "a.raft"), Root: "hw"}}
		if got := GuessClass(files, keys).Authors[0]; got != want {
			t.Errorf("%s: the student is %s, want %s", folder, got, want)
		}
	}
	if got := authorsIn("Li_Anna_ali_7001/task1.raft", keys)[0]; got != "Anna Li" {
		t.Errorf("the student of the given folder is %s", got)
	}
}

func TestOnlySeveralUploadsLoseTheirTime(t *testing.T) {
	var files []File
	for _, folder := range []string{"1-5 - Ben - Mar 1, 2027 441 PM", "1-5 - Ben - Mar 2, 2027 902 AM", "2-5 - Eva - Mar 1, 2027 441 PM"} {
		files = append(files, File{Path: filepath.Join("hw", folder, "a.raft"), Root: "hw"})
	}
	if got := strings.Join(GuessClass(files, nil).Students, "; "); got != "1-5 - Ben; 2-5 - Eva - Mar 1, 2027 441 PM" {
		t.Errorf("the rows are %s", got)
	}
}

func TestOneFolderWithEachTaskOnceCanStillBeTwoStudents(t *testing.T) {
	files := parseFiles("hw/usb/anna/a, hw/usb/bob/a, hw/dan/a")
	files[0].Task, files[1].Task, files[2].Task = 1, 2, 1
	if got := strings.Join(GuessClass(files, nil).Authors, ", "); got != "usb/anna, usb/bob, dan" {
		t.Errorf("the students are %s", got)
	}
}
