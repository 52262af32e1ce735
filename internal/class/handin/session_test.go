package handin

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/grade"
)

func TestGuestsWriteOnlyTheirOwnFiles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	f := open(dir)
	setDay(f, 1)
	guests := []*Student{1: f.Join(1, "", nil), 2: f.Join(2, "", nil)}
	if err := os.WriteFile(filepath.Join(dir, "old.raft"), []byte("last week"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		guest              int
		name, session, err string
	}{
		{1, "Anna", "first", ""}, {1, "anna", "second", "repeat the command"}, {1, "anna", "second", ""},
		{1, "anna", "second\n" + strings.Repeat("x", grade.MaxBytes), "at most 65536"},
		{2, "ANNA", "x", "is in use"}, {2, "old", "x", "is in use"},
		{2, "", "x", "give your name"}, {2, "../a", "x", "give your name"}, {2, `a\b`, "x", "give your name"},
		{2, "-rf", "x", "give your name"}, {2, "a\x1b", "x", "give your name"}, {2, "a\n", "x", "give your name"},
		{2, "李明", "x", ""}, {2, "2", "x", "your name is 李明; if you repeat the command, this session counts for 2"}, {2, "2", "x", ""},
		{2, "3", "x", "your name"}, {2, "3", "x", ""}, {2, "4", "x", "your name"}, {2, "4", "x", ""}, {2, "5", "x", "your name"}, {2, "5", "x", ""},
		{2, "5", "y", "would replace"}, {2, "5", "y", ""}, {2, "6", "x", "your name"}, {2, "6", "x", "no further file"},
	} {
		if _, err := guests[c.guest].PutSession(c.name, c.session); (err == nil) != (c.err == "") || !strings.Contains(fmt.Sprint(err), c.err) {
			t.Errorf("guest %d as %q: %v, want %q", c.guest, c.name, err, c.err)
		}
	}
	got := map[string]string{}
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		text, _ := os.ReadFile(filepath.Join(dir, e.Name()))
		got[strings.TrimSuffix(e.Name(), ".raft")] = string(text)
	}
	const at = "# time: 2021-03-01T12:00:00Z\n"
	want := map[string]string{
		"old": "last week", "anna": at + "second", "李明": at + "x", "2": at + "x", "3": at + "x", "4": at + "x", "5": at + "y", replacedDir: "",
	}
	if !maps.Equal(got, want) {
		t.Errorf("the folder has %v, want %v", got, want)
	}
}

func TestOnlyAContinuationReplacesASessionWithoutAQuestion(t *testing.T) {
	const first = "cluster nodes=3\nstep 2\ncrash 1\nstep 3\n# end: 7 steps\n"
	for second, asks := range map[string]bool{
		first: false,
		"cluster nodes=3\nstep 2\ncrash 1\nstep 3\ntick 1\n# end: 9 steps\n": false,
		"cluster nodes=3\nstep 2\ncrash 1\nstep 12\n":                        false,
		"cluster nodes=3\nstep 2\ncrash 1\nstep 2\n":                         true,
		"cluster nodes=3\nstep 2\ncrash 1\ntick 4\n":                         true,
		"cluster nodes=3\nstep 4\ncrash 1\nstep 3\n":                         true,
		"cluster nodes=3\nstep 2\ncrash 1\n":                                 true,
		"cluster nodes=5\nstep 2\ncrash 1\nstep 3\n":                         true,
	} {
		anna := withKey(open(t.TempDir()), "a", "Anna")
		_, err := anna.PutSession("", first)
		must(t, err)
		_, err = anna.PutSession("", second)
		if (err != nil) != asks {
			t.Errorf("%q: the question is %v", second, err)
		}
	}
}

func TestARepeatedCommandReplacesOnlyTheSessionThatWasAskedAbout(t *testing.T) {
	f := open(t.TempDir())
	anna := withKey(f, "a", "Anna")
	for i, c := range []struct {
		word, session string
		asks          bool
		inFile        string
	}{
		{"", "tick 1\n", false, "tick 1"}, {"votes", "tick 1\n", false, "tick 1"},
		{"votes", "tick 2\n", true, "tick 1"}, {"", "tick 2\n", true, "tick 1"},
		{"", "tick 3\n", true, "tick 1"}, {"", "tick 3\n", false, "tick 3"},
		{"", "tick 3\nsettle\n", false, "settle"}, {"", "tick 3\n", true, "settle"},
	} {
		_, err := anna.PutSession(c.word, c.session)
		text, _ := f.read("anna.raft")
		if strings.Contains(fmt.Sprint(err), ":hand-in WORD") != c.asks || !strings.Contains(text, c.inFile) {
			t.Fatalf("hand-in %d: %v, and the file has %q", i, err, text)
		}
	}
}

func TestASessionThatCannotBeReadIsNotReplacedWithoutAQuestion(t *testing.T) {
	f := open(t.TempDir())
	anna := f.Join(1, "", nil)
	_, err := anna.PutSession("Anna", "settle\n")
	must(t, err)
	must(t, os.WriteFile(filepath.Join(f.dir, "anna.raft"), []byte(strings.Repeat("settle\n", grade.MaxBytes)), 0o600))
	_, err = anna.PutSession("", "settle\n")
	expectError(t, err, "would replace")
}

func TestASessionKeepsItsMarkAndANameThatItsFileCannotHave(t *testing.T) {
	f := open(t.TempDir())
	for file, tt := range map[string]struct {
		student *Student
		name    string
	}{
		"anna.raft":       {withKey(f, "a", "Anna"), "Anna"},
		"bob-o-neil.raft": {f.Join(2, "", nil), "Bob O'Neil"},
		"d-arcy.raft":     {f.Join(3, "", nil), "D’Arcy"},
	} {
		_, err := tt.student.PutSession(tt.name, "# solution: seen\nsettle\n")
		must(t, err)
		if h := grade.ReadHeader(filepath.Join(f.dir, file)); !h.SawSolution || h.Student != tt.name {
			t.Errorf("%s has the header %+v", file, h)
		}
	}
}
