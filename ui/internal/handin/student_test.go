package handin

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/grade"
)

// claim returns a new place that has given a name which is in use, and has confirmed it.
func claim(t *testing.T, f *Folder, number int, name string) *Student {
	t.Helper()
	s := f.Join(number, "", nil)
	expectError(t, s.SetName(name), "if that is you")
	must(t, s.SetName(name))
	return s
}

func expectError(t *testing.T, err error, want string) {
	t.Helper()
	if !strings.Contains(fmt.Sprint(err), want) {
		t.Fatalf("the error is %v, want %q", err, want)
	}
}

// expectFiles compares the folder with entries of the form "FILE STUDENT MOVES".
func expectFiles(t *testing.T, f *Folder, want ...string) {
	t.Helper()
	var got []string
	entries, _ := os.ReadDir(f.dir)
	for _, e := range entries {
		h := grade.ReadHeader(filepath.Join(f.dir, e.Name()))
		got = append(got, fmt.Sprintf("%s %s %d", strings.TrimSuffix(e.Name(), ending), h.Student, h.Moves))
	}
	if fmt.Sprintf("%q", got) != fmt.Sprintf("%q", want) {
		t.Fatalf("the folder has %q, want %q", got, want)
	}
}

// The old place has not ended, as when the server has not noticed that its connection is dead.
func TestAStudentReturnsToTheirNameWhileTheOldPlaceStays(t *testing.T) {
	f := open(t.TempDir())
	old := f.Join(1, "", nil)
	must(t, old.SetName("Anna"))
	anna := claim(t, f, 2, "Anna")
	offer(t, old, work(3, 0), Created)
	offer(t, anna, work(0, 1), Kept)
	offer(t, anna, work(2, 0), Created)
	expectList(t, f, "Anna 2/1")
}

func TestAPlaceWithTheSameNameCannotDestroyASolution(t *testing.T) {
	f := open(t.TempDir())
	other := f.Join(1, "", nil)
	must(t, other.SetName("Anna"))
	anna := claim(t, f, 2, "Anna")
	offer(t, other, work(2, 0), Created)
	offer(t, anna, work(3, 0), Created)
	_, err := other.Force(work(0, 0))
	must(t, err)
	expectFiles(t, f, "anna+week5-task1.2 Anna 3", "anna+week5-task1 Anna 0")
	expectError(t, other.SetName("Ben"), "your name is Anna")
	must(t, other.SetName("Ben"))
	expectFiles(t, f, "anna+week5-task1.2 Anna 3", "anna+week5-task1 Ben 0")
}

func TestASecondPlaceHandsInASessionBesideTheFirst(t *testing.T) {
	f := open(t.TempDir())
	put := func(s *Student, name string) error {
		_, err := s.PutSession(name, "settle\n")
		return err
	}
	old, anna := f.Join(1, "", nil), f.Join(2, "", nil)
	must(t, put(old, "Anna Li"))
	expectError(t, put(anna, "Anna Li"), "if that is you")
	must(t, put(anna, "Anna Li"))
	must(t, put(old, ""))
	expectFiles(t, f, "anna-li.2 Anna Li 0", "anna-li Anna Li 0")
	must(t, os.Remove(filepath.Join(f.dir, "anna-li.raft")))
	must(t, put(anna, ""))
	expectFiles(t, f, "anna-li.2 Anna Li 0")
}
