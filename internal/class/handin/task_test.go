package handin

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/ui/lessons/journal"
)

func open(dir string) *Folder { return New(dir, func(*say.Text) {}, func(journal.Event) {}) }

func withKey(f *Folder, key, name string) *Student {
	return f.Join(1, key, func() string { return name })
}

func work(moves, hints int) Work {
	id := grade.TaskID{Lesson: "week5", Number: 1, Title: "A", Setup: "00000001", Goal: "00000002"}
	return Work{grade.Header{Task: id, Moves: moves, Hints: hints}, strings.Repeat("tick 1\n", moves)}
}

func offer(t *testing.T, s *Student, w Work, want Effect) {
	t.Helper()
	if r, err := s.Offer(w); err != nil || r.Effect != want {
		t.Fatalf("%d moves, %d hints: %+v, %v; want the effect %d", w.Moves, w.Hints, r, err, want)
	}
}

// expectList compares the list with rows of the form "NAME MOVES/HINTS".
func expectList(t *testing.T, f *Folder, want string) {
	t.Helper()
	rows := say.Each(f.List(nil), func(r Row) string {
		for _, task := range r.Tasks {
			r.Name += fmt.Sprintf(" %d/%d", task.Moves, task.Hints)
		}
		return r.Name
	})
	if got := strings.Join(rows, ", "); got != want {
		t.Fatalf("the list is %q, want %q", got, want)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestAKeyKeepsItsHelpAndItsBestSolutionOverRestarts(t *testing.T) {
	dir := t.TempDir()
	anna := func() *Student { return withKey(open(dir), "a", "Anna") }
	offer(t, anna(), work(0, 1), Created)
	offer(t, anna(), work(3, 0), Created)
	for _, worse := range []Work{work(4, 0), work(0, 0), work(2, 2)} {
		offer(t, anna(), worse, Kept)
	}
	expectList(t, open(dir), "Anna 3/1")
	offer(t, anna(), work(2, 0), Replaced)
	offer(t, withKey(open(dir), "a", "Anna Li"), work(9, 0), Kept)
	expectList(t, open(dir), "Anna Li 2/1")
}

func TestEachKeyGetsAFileInTheFolder(t *testing.T) {
	dir := t.TempDir()
	f := open(dir)
	names := []string{"", "", "anna@laptop", "anna@laptop", "=1+1", "../x", "..", "李明", strings.Repeat("李", 200)}
	for i, name := range names {
		w := work(2, 0)
		w.Task.Lesson = strings.Repeat("课", 50)
		offer(t, withKey(f, fmt.Sprint(i), name), w, Created)
	}
	if rows := open(dir).List(nil); len(rows) != len(names) {
		t.Errorf("%d keys have these rows: %+v", len(names), rows)
	}
}

func TestOnlyAKeyWithoutANameTakesATypedOne(t *testing.T) {
	dir := t.TempDir()
	for key, name := range map[string]string{"a": "", "b": "Bob"} {
		s := withKey(open(dir), key, name)
		offer(t, s, work(2, 0), Created)
		must(t, s.SetName("Anna"))
		offer(t, withKey(open(dir), key, name), work(1, 0), Replaced)
	}
	expectList(t, open(dir), "Anna key-ca978112 1/0, Bob 1/0")
}

func TestWithoutKeysSolutionsWaitForANameAndEarlierFilesStay(t *testing.T) {
	dir := t.TempDir()
	f := open(dir)
	anna, other := f.Join(1, "", nil), f.Join(2, "", nil)
	offer(t, anna, work(3, 0), NeedsName)
	offer(t, anna, work(0, 1), NeedsName)
	must(t, anna.SetName("Ana"))
	if _, solved, err := anna.Flush(); solved != 1 || err != nil {
		t.Fatalf("%d solutions, %v", solved, err)
	}
	if anna.SetName("Anna") == nil {
		t.Error("the name changes without a question")
	}
	must(t, anna.SetName("Anna"))
	expectList(t, open(dir), "Anna 3/0")
	if other.SetName("ANNA") == nil {
		t.Fatal("the name of another place needs no confirmation")
	}
	anna = open(dir).Join(1, "", nil)
	if anna.SetName("Anna") == nil {
		t.Fatal("an earlier name needs no confirmation")
	}
	must(t, anna.SetName("Anna"))
	offer(t, anna, work(2, 0), Created)
	expectList(t, open(dir), "Anna 2/0")
}

func TestTheListFollowsTheTeachersChanges(t *testing.T) {
	dir := t.TempDir()
	f := open(dir)
	anna, path := withKey(f, "a", "Anna"), filepath.Join(dir, "anna+week5-task1.raft")
	offer(t, anna, work(2, 1), Created)
	expectList(t, f, "Anna 2/1")
	text, _ := os.ReadFile(path)
	must(t, os.WriteFile(path, []byte(strings.Replace(string(text), "# hints: 1\n", "", 1)), 0o600))
	must(t, os.WriteFile(filepath.Join(dir, "old.raft"), []byte("settle\n"), 0o600))
	expectList(t, f, "Anna 2/0, old")
	must(t, os.RemoveAll(dir))
	expectList(t, f, "Anna")
	offer(t, anna, work(5, 0), Created)
}

func TestAFailedWriteIsReportedWithoutANameAndTriedAgain(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "anna")
	must(t, os.WriteFile(dir, nil, 0o600))
	var warning *say.Text
	f := New(dir, func(w *say.Text) { warning = w }, func(journal.Event) {})
	_, err := withKey(f, "a", "anna").Offer(work(2, 0))
	if err == nil || warning == nil || strings.Contains(fmt.Sprint(err, warning), "anna") {
		t.Fatalf("the student gets %v, and the teacher %v", err, warning)
	}
	must(t, os.Remove(dir))
	f.List(nil)
	expectList(t, open(dir), "anna 2/0")
	if warning != nil {
		t.Errorf("the warning stays: %v", warning)
	}
}

func TestASolutionReplacesOnlyThatOfTheSameTask(t *testing.T) {
	for name, tt := range map[string]struct {
		edit func(*grade.TaskID)
		want Effect
	}{
		"another lesson":           {func(id *grade.TaskID) { id.Lesson = "week6" }, Created},
		"another setup":            {func(id *grade.TaskID) { id.Setup = "0000000f" }, Created},
		"another goal":             {func(id *grade.TaskID) { id.Goal = "0000000f" }, Created},
		"another number and title": {func(id *grade.TaskID) { id.Number, id.Title = 2, "B" }, Created},
		"another number":           {func(id *grade.TaskID) { id.Number = 2 }, Replaced},
		"another title":            {func(id *grade.TaskID) { id.Title = "B" }, Replaced},
	} {
		t.Run(name, func(t *testing.T) {
			anna, next := withKey(open(t.TempDir()), "a", "Anna"), work(2, 0)
			offer(t, anna, work(3, 0), Created)
			tt.edit(&next.Task)
			offer(t, anna, next, tt.want)
		})
	}
}

func TestASeenSolutionStaysInTheFileAfterARestart(t *testing.T) {
	dir, seen := t.TempDir(), work(0, 0)
	seen.SawSolution = true
	offer(t, withKey(open(dir), "a", "Anna"), seen, Created)
	offer(t, withKey(open(dir), "a", "Anna"), work(2, 0), Created)
	if got := open(dir).List(nil)[0].Tasks[0]; !got.SawSolution || got.Moves != 2 {
		t.Errorf("the result is %+v", got)
	}
}

func TestEachKindOfEditOfAFileIsNoticed(t *testing.T) {
	const before, sameSize = "# student: Anna\n", "# student: Anne\n"
	early, late := time.Unix(1e9, 0), time.Unix(2e9, 0)
	for name, tt := range map[string]struct {
		file, text, want string
		at               time.Time
	}{
		"the time": {"a.raft", sameSize, "Anne", late},
		"the size": {"a.raft", "# student: Ann\n", "Ann", early},
		"the file": {"new", sameSize, "Anne", early},
	} {
		t.Run(name, func(t *testing.T) {
			f := open(t.TempDir())
			put := func(file, text string, at time.Time) {
				path := filepath.Join(f.dir, file)
				must(t, os.WriteFile(path, []byte(text), 0o600))
				must(t, os.Chtimes(path, at, at))
				must(t, os.Rename(path, filepath.Join(f.dir, "a.raft")))
			}
			must(t, os.Mkdir(filepath.Join(f.dir, "folder.raft"), 0o700))
			must(t, os.WriteFile(filepath.Join(f.dir, "notes.txt"), nil, 0o600))
			put("a.raft", before, early)
			expectList(t, f, "Anna")
			put(tt.file, tt.text, tt.at)
			expectList(t, f, tt.want)
		})
	}
}

func TestHelpAfterASolutionDoesNotCountWhenItsFileIsGone(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		dir, seen := t.TempDir(), work(0, 2)
		seen.SawSolution = true
		anna := withKey(open(dir), "a", "Anna")
		offer(t, anna, work(3, 1), Created)
		if restarts {
			anna = withKey(open(dir), "a", "Anna")
		}
		must(t, os.RemoveAll(dir))
		offer(t, anna, seen, Kept)
		expectFiles(t, anna.folder)
		offer(t, anna, work(3, 1), Created)
		_, err := anna.Force(work(4, 1))
		must(t, err)
		if got := anna.folder.List(nil)[0].Tasks[0]; got.SawSolution || got.Hints != 1 {
			t.Errorf("restarts=%t: the result is %+v", restarts, got)
		}
	}
}

func TestHelpBeforeASolutionCountsWhenItsFileIsGone(t *testing.T) {
	dir := t.TempDir()
	offer(t, withKey(open(dir), "a", "Anna"), work(0, 1), Created)
	offer(t, withKey(open(dir), "b", "Ben"), work(2, 2), Created)
	anna := withKey(open(dir), "a", "Anna")
	must(t, os.RemoveAll(dir))
	offer(t, anna, work(3, 0), Created)
	expectList(t, anna.folder, "Anna 3/1")
}
