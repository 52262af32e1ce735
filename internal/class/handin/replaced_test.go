package handin

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/grade"
)

const annasTask = "anna+week5-task1.raft"

func march(day int) time.Time { return time.Date(2021, 3, day, 12, 0, 0, 0, time.UTC) }

func setDay(f *Folder, day int) { f.Now = func() time.Time { return march(day) } }

func expectDay(t *testing.T, f *Folder, name string, day int) {
	t.Helper()
	text, err := f.read(name)
	if want := fmt.Sprintf("# time: 2021-03-%02dT12:00:00Z\n", day); !strings.Contains(text, want) {
		t.Fatalf("%s has %q (%v), want the day %d", name, text, err, day)
	}
}

func expectReplaced(t *testing.T, f *Folder, want int) {
	t.Helper()
	if entries, _ := os.ReadDir(filepath.Join(f.dir, replacedDir)); len(entries) != want {
		t.Fatalf("the replaced files are %v, want %d", entries, want)
	}
}

func TestOnlyNewWorkGetsANewTimeAndKeepsTheOldFile(t *testing.T) {
	f := open(t.TempDir())
	anna, unsolved := withKey(f, "a", "Anna"), work(0, 1)
	unsolved.Session = "settle\n"
	for i, step := range []struct {
		work          Work
		day, replaced int
	}{{work(0, 1), 1, 0}, {unsolved, 2, 0}, {work(0, 2), 2, 0}, {work(3, 2), 4, 1}, {work(3, 2), 4, 1}, {work(2, 2), 6, 2}} {
		setDay(f, i+1)
		_, err := anna.Offer(step.work)
		must(t, err)
		expectDay(t, f, annasTask, step.day)
		expectReplaced(t, f, step.replaced)
	}
	expectDay(t, f, "replaced/"+annasTask+".2.bak", 4)
	offer(t, withKey(open(f.dir), "a", "Anna Li"), work(9, 0), Kept)
	expectDay(t, f, annasTask, 6)
	expectList(t, open(f.dir), "Anna Li 2/2")
}

func TestALookAtTheSolutionHasItsOwnTime(t *testing.T) {
	f := open(t.TempDir())
	anna, unsolved, looked := withKey(f, "a", "Anna"), work(0, 0), work(0, 0)
	unsolved.Session, looked.SawSolution = "settle\n", true
	for i, w := range []Work{unsolved, looked} {
		setDay(f, i+1)
		_, err := anna.Offer(w)
		must(t, err)
	}
	expectDay(t, f, annasTask, 2)
	expectDay(t, f, "replaced/"+annasTask+".1.bak", 1)
	if text, _ := f.read(annasTask); !strings.Contains(text, "settle") || !grade.ParseHeader(text).SawSolution {
		t.Errorf("the file has %q", text)
	}
}

func TestAFileOfAnEarlierReleaseGetsNoTime(t *testing.T) {
	f, w := open(t.TempDir()), work(2, 0)
	w.Student, w.Key = "Ana", "a"
	must(t, os.WriteFile(filepath.Join(f.dir, annasTask), []byte(w.Above(w.Session)), 0o600))
	offer(t, withKey(f, "a", "Anna"), w, Created)
	if text, _ := f.read(annasTask); !strings.Contains(text, "Anna") || strings.Contains(text, "time") {
		t.Errorf("the file has %q", text)
	}
}

func TestASessionHasTheServersTimeAndIsKept(t *testing.T) {
	f := open(t.TempDir())
	anna := withKey(f, "a", "Anna")
	for i, session := range []string{"# time: 2000-01-01T00:00:00Z\nsettle\n", "settle\n", "crash 1\n", "crash 1\n"} {
		setDay(f, i+1)
		if _, err := anna.PutSession("", session); (err != nil) != (i == 2) {
			t.Fatalf("session %d: %v", i, err)
		}
	}
	expectDay(t, f, "anna.raft", 4)
	expectDay(t, f, "replaced/anna.raft.1.bak", 1)
	expectReplaced(t, f, 1)
}

func TestWaitingWorkHasTheTimeOfItsFirstSolution(t *testing.T) {
	f := open(t.TempDir())
	anna := f.Join(1, "", nil)
	for i, w := range []Work{work(0, 1), work(3, 1), work(2, 1)} {
		setDay(f, i+1)
		offer(t, anna, w, NeedsName)
	}
	must(t, anna.SetName("Anna"))
	f.List(nil)
	expectDay(t, f, annasTask, 2)
}

func TestAFileIsReplacedAndKeptOrNeither(t *testing.T) {
	f := open(t.TempDir())
	anna, obstacle := withKey(f, "a", "Anna"), filepath.Join(f.dir, replacedDir)
	offer(t, anna, work(3, 0), Created)
	must(t, os.WriteFile(obstacle, nil, 0o600))
	_, err := anna.Force(work(2, 0))
	expectError(t, err, "cannot be written")
	must(t, os.Remove(obstacle))
	_, err = anna.Force(work(grade.MaxBytes, 0))
	expectError(t, err, "at most")
	expectReplaced(t, f, 0)
	expectList(t, f, "Anna 3/0")
}

// fillReplaced gives a key as many replaced files of another task as it may have.
func fillReplaced(t *testing.T, f *Folder, key string) {
	must(t, os.Mkdir(filepath.Join(f.dir, replacedDir), 0o700))
	for i := range maxReplaced {
		text := withTime(grade.Header{Key: key}, march(1), "settle\n")
		must(t, os.WriteFile(filepath.Join(f.dir, replacedName("other.raft", i+1)), []byte(text), 0o600))
	}
}

func TestAtTheLimitOnlyTheFirstSolutionOfATaskIsKept(t *testing.T) {
	f := open(t.TempDir())
	fillReplaced(t, f, "a")
	anna, unsolved := withKey(f, "a", "Anna"), work(0, 0)
	unsolved.Session = "tick 1\n"
	for i, w := range []Work{unsolved, work(4, 0), work(3, 0), work(2, 0)} {
		setDay(f, i+1)
		_, err := anna.Offer(w)
		must(t, err)
	}
	expectReplaced(t, f, maxReplaced+1)
	expectDay(t, f, "replaced/"+annasTask+".1.bak", 2)
	expectDay(t, f, annasTask, 4)
}

func TestAtTheLimitNoSessionIsReplacedButAnotherStudentsIs(t *testing.T) {
	f := open(t.TempDir())
	fillReplaced(t, f, "a")
	for key, isRefused := range map[string]bool{"a": true, "b": false} {
		s := withKey(f, key, "Student "+key)
		_, err := s.PutSession("", "settle\n")
		must(t, err)
		if _, err = s.PutSession("", "settle\ncrash 1\n"); (err != nil) != isRefused {
			t.Errorf("the second session of the key %s gives %v", key, err)
		}
	}
	expectReplaced(t, f, maxReplaced+1)
}

func TestTheListHasTheBestPunctualAttempt(t *testing.T) {
	f := open(t.TempDir())
	anna, unsolved := withKey(f, "a", "Anna"), work(0, 0)
	unsolved.Session = "tick 1\n"
	for i, w := range []Work{work(4, 0), work(3, 0), unsolved} {
		setDay(f, i+2)
		_, err := anna.Force(w)
		must(t, err)
	}
	for day, want := range map[int]string{1: "3 moves, late: true", 2: "4 moves, late: false", 9: "3 moves, late: false"} {
		r := f.List(new(march(day)))[0].Tasks[0]
		if got := fmt.Sprintf("%d moves, late: %v", r.Moves, r.IsLate); got != want {
			t.Errorf("with the deadline on day %d, the list has %s, want %s", day, got, want)
		}
	}
}
