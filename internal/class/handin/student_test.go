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
		if e.Name() == replacedDir {
			continue
		}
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

func TestAStudentIsNotCreditedWithTheFilesOfOthers(t *testing.T) {
	dir := t.TempDir()
	f := open(dir)
	carl := f.Join(1, "", nil)
	must(t, carl.SetName("Carl"))
	offer(t, withKey(open(dir), "a", "Carl"), work(2, 0), Created)
	ben := f.Join(2, "", nil)
	must(t, ben.SetName("Ben"))
	offer(t, ben, work(2, 0), Created)
	for _, s := range []*Student{carl, withKey(f, "b", "Ben")} {
		offer(t, s, work(0, 1), Created)
		if name, solved, err := s.Flush(); solved != 0 || err != nil || s.Moves(work(0, 0).Task) != 0 {
			t.Errorf("%s has %d solutions (%v)", name, solved, err)
		}
	}
}

func TestANameMustBeShortAndNotThatOfAKey(t *testing.T) {
	dir := t.TempDir()
	offer(t, withKey(open(dir), "a", "Anna"), work(2, 0), Created)
	s := open(dir).Join(1, "", nil)
	for range 2 {
		expectError(t, s.SetName("anna"), "is taken")
		expectError(t, s.SetName(strings.Repeat("a", maxNameLetters+1)), "give your name")
	}
}

func TestWaitingSolutionsOutlastThePlaceOfAKnownStudent(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "homework")
	must(t, os.WriteFile(dir, nil, 0o600))
	f := open(dir)
	named, keyed, unknown := f.Join(1, "", nil), withKey(f, "b", "Ben"), f.Join(3, "", nil)
	must(t, named.SetName("Anna"))
	for _, s := range []*Student{named, keyed, unknown} {
		_, _ = s.Offer(work(2, 0)) // the folder cannot be written
		s.Leave()
	}
	if all, own := f.Waiting(), withKey(f, "b", "Ben").Waiting(); all != 2 || own != 1 {
		t.Errorf("%d solutions wait, and %d of the key that has come back", all, own)
	}
	expectList(t, f, "Anna 2/0, Ben 2/0")
}

func TestStudentsWithoutANameHaveARowEach(t *testing.T) {
	f := open(t.TempDir())
	offer(t, f.Join(1, "", nil), work(2, 0), NeedsName)
	offer(t, f.Join(2, "", nil), work(3, 0), NeedsName)
	expectList(t, f, " 2/0,  3/0")
}

func TestSessionsOfAKeyHaveItsNameAndReplaceNoTask(t *testing.T) {
	f := open(t.TempDir())
	anna := withKey(f, "a", "Anna")
	offer(t, anna, work(2, 0), Created)
	for _, typed := range []string{"", "anna", "Ben", "week5-task1"} {
		_, err := anna.PutSession(typed, "settle\n")
		must(t, err)
	}
	expectFiles(t, f, "anna+ben Anna 0", "anna+week5-task1.2 Anna 0", "anna+week5-task1 Anna 2", "anna Anna 0")
}

func TestOnlyTheFirstSessionThatIsWrittenNamesTheStudent(t *testing.T) {
	f := open(t.TempDir())
	s := f.Join(1, "", nil)
	_, err := s.PutSession("Ben", strings.Repeat("x", grade.MaxBytes+1))
	expectError(t, err, "at most")
	_, err = s.PutSession("Anna", "settle\n")
	must(t, err)
	_, err = s.PutSession("votes", "settle\n")
	expectError(t, err, "your name is Anna")
	_, err = s.PutSession("votes", "settle\n")
	must(t, err)
	offer(t, s, work(2, 0), Created)
	expectError(t, s.SetName("Ann"), "your name is Anna")
	must(t, s.SetName("Ann"))
	expectFiles(t, f, "anna+week5-task1 Ann 2", "anna  0", "votes  0")
}

func TestASolutionStaysAfterTheTeacherHasCorrectedItsName(t *testing.T) {
	f := open(t.TempDir())
	s, corrected := f.Join(1, "", nil), work(2, 0)
	must(t, s.SetName("Ana"))
	offer(t, s, corrected, Created)
	corrected.Student = "Anna"
	must(t, os.WriteFile(filepath.Join(f.dir, "ana+week5-task1.raft"), []byte(corrected.Above(corrected.Session)), 0o600))
	offer(t, s, work(3, 0), Kept)
}

func TestOnlyASolutionWaitsAndOnlyForAFolder(t *testing.T) {
	for _, tt := range []struct {
		dir     string
		work    Work
		effect  Effect
		waiting int
	}{
		{t.TempDir(), work(2, 0), NeedsName, 1}, {t.TempDir(), work(0, 1), NeedsName, 0}, {"", work(2, 0), Noted, 0},
	} {
		s := open(tt.dir).Join(1, "", nil)
		offer(t, s, tt.work, tt.effect)
		if got := s.Waiting(); got != tt.waiting {
			t.Errorf("%+v: %d solutions wait", tt, got)
		}
	}
}

func TestASolutionInALaterFileCountsAndWaitsNoMore(t *testing.T) {
	f := open(t.TempDir())
	old := f.Join(1, "", nil)
	must(t, old.SetName("Anna"))
	anna := claim(t, f, 2, "Anna")
	offer(t, old, work(0, 1), Created)
	offer(t, anna, work(0, 1), Created)
	offer(t, old, work(3, 0), Created)
	expectList(t, f, "Anna 3/1")
	if moves, waiting := anna.Moves(work(0, 0).Task), f.Waiting(); moves != 3 || waiting != 0 {
		t.Errorf("the solution has %d moves, and %d solutions wait", moves, waiting)
	}
}

func TestNoNameIsNobodysName(t *testing.T) {
	if isSameName("", "?") || isSameName("?", "") {
		t.Error("a missing name is the same as one without letters")
	}
}

func TestAKeyStaysInTheListAfterItsPlace(t *testing.T) {
	f := open(t.TempDir())
	withKey(f, "a", "Anna").Leave()
	expectList(t, f, "Anna")
}

func TestAFileThatCannotBeReadIsNotReplaced(t *testing.T) {
	f, name := open(t.TempDir()), "Anna"
	anna, path := f.Join(1, "a", func() string { return name }), filepath.Join(f.dir, "anna+week5-task1.raft")
	offer(t, anna, work(3, 0), Created)
	expectList(t, f, "Anna 3/0")
	info, err := os.Stat(path)
	must(t, err)
	unreadable := make([]byte, info.Size()) // with the same size and time, the folder keeps the header that it knows
	must(t, os.WriteFile(path, unreadable, 0o600))
	must(t, os.Chtimes(path, info.ModTime(), info.ModTime()))
	name = "Anna Li"
	_, err = anna.Force(work(0, 1))
	expectError(t, err, "cannot be written")
	if now, _ := os.ReadFile(path); string(now) != string(unreadable) {
		t.Errorf("the file has become %q", now)
	}
}

func TestAFullFolderTakesNoFurtherFile(t *testing.T) {
	f := open(t.TempDir())
	f.files = make([]file, maxClassFiles)
	expectError(t, f.create(nil, "anna", ""), "no more are allowed")
}

func TestARenameSaysWhoGetsTheSolutionsAlsoIfTheNameIsInUse(t *testing.T) {
	f := open(t.TempDir())
	bob := f.Join(1, "", nil)
	must(t, bob.SetName("Bob"))
	offer(t, bob, work(2, 0), Created)
	must(t, f.Join(2, "", nil).SetName("Carl"))
	expectError(t, bob.SetName("Dora"), "your earlier solutions count for Dora")
	expectError(t, bob.SetName("Carl"), "is in use")
	expectError(t, bob.SetName("Carl"), "your earlier solutions count for Carl")
	expectFiles(t, f, "bob+week5-task1 Bob 2")
	must(t, bob.SetName("Carl"))
	expectFiles(t, f, "bob+week5-task1 Carl 2")
}
