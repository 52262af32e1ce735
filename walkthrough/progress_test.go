package walkthrough

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

func TestSavedProgressIsReadAgain(t *testing.T) {
	file := filepath.Join(t.TempDir(), "state", "progress.toml")
	ownLesson := Own("en").Lessons[0]
	otherLesson := lesson(t, "## A\n\n## B\n")
	p, err := OpenProgress(file)
	if err != nil {
		t.Fatal(err)
	}
	want := Reached{Step: 1, Done: true, Chosen: map[string]string{"0": "leader == 1"}, Right: 1, Seen: []int{1}}
	p.Set(ownLesson, want)
	p.Set(otherLesson, Reached{Step: 1, Finished: true})
	if err := p.Save(); err != nil {
		t.Fatal(err)
	}
	again, err := OpenProgress(file)
	if err != nil {
		t.Fatal(err)
	}
	if got := again.Of(ownLesson); !reflect.DeepEqual(got, want) {
		t.Errorf("the progress is %+v, want %+v", got, want)
	}
	if got := again.Of(Own("zh").Lessons[0]); got.Step != 1 {
		t.Errorf("the progress in the Chinese lesson is %+v, want step 1", got)
	}
	if got := again.Of(otherLesson); !got.Finished {
		t.Errorf("the progress in the other lesson is %+v, want it finished", got)
	}
	if info, err := os.Stat(file); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the file is %v (%v), want the permissions 0600", info, err)
	}
}

func TestProgressInAShortenedLessonIsItsLastStep(t *testing.T) {
	p, err := OpenProgress("")
	if err != nil {
		t.Fatal(err)
	}
	short := lesson(t, "## A\n")
	p.Set(short, Reached{Step: 7})
	if got := p.Of(short).Step; got != 0 {
		t.Errorf("the progress is step %d, want 0", got)
	}
	if err := p.Save(); err != nil {
		t.Error(err)
	}
}

func TestUnreadableProgressIsNotOverwritten(t *testing.T) {
	file := filepath.Join(t.TempDir(), "progress.toml")
	if err := os.WriteFile(file, []byte("not toml"), 0o600); err != nil {
		t.Fatal(err)
	}
	p, err := OpenProgress(file)
	if err == nil || !strings.HasPrefix(err.Error(), "your progress is not saved: "+file+" cannot be read: ") {
		t.Errorf("the error is %v", err)
	}
	p.Set(lesson(t, "## A\n"), Reached{})
	if err := p.Save(); err != nil {
		t.Error(err)
	}
	if text, _ := os.ReadFile(file); string(text) != "not toml" {
		t.Errorf("the file was changed to %q", text)
	}
}

func TestReadPresentedReturnsTheSavedState(t *testing.T) {
	file := filepath.Join(t.TempDir(), "presented.toml")
	if _, ok, err := ReadPresented(file); ok || err != nil {
		t.Errorf("before the presentation, ReadPresented returns %v, %v", ok, err)
	}
	p := Present(file)
	state := Own("zh").Lessons[1].Presented()
	state.Step, state.Ran = 3, true
	p.Set(state)
	if err := p.Save(); err != nil {
		t.Fatal(err)
	}
	got, ok, err := ReadPresented(file)
	if !ok || err != nil || got.Step != 3 || !got.Ran || got.Process != os.Getpid() {
		t.Errorf("ReadPresented returns %+v, %v, %v", got, ok, err)
	}
	if l, err := got.Open(); err != nil || l.Title != Own("zh").Lessons[1].Title {
		t.Errorf("the lesson is %v, %v", l, err)
	}
	if err := p.End(); err != nil {
		t.Fatal(err)
	}
	if _, ok, err := ReadPresented(file); ok || err != nil {
		t.Errorf("after End, ReadPresented returns %v, %v", ok, err)
	}
}

func TestNilPresentationDoesNothing(t *testing.T) {
	var p *Presentation
	p.Set(Presented{})
	if err := errors.Join(p.Save(), p.End()); err != nil {
		t.Error(err)
	}
}

func TestSaveWritesTheNewestStateAndNothingAfterEnd(t *testing.T) {
	file := filepath.Join(t.TempDir(), "presented.toml")
	p, state := Present(file), Own("en").Lessons[1].Presented()
	state.Step = 1
	p.Set(state)
	state.Step = -7 // ReadPresented returns 0 for it
	p.Set(state)
	if err := p.Save(); err != nil {
		t.Fatal(err)
	}
	if got, ok, err := ReadPresented(file); !ok || err != nil || got.Step != 0 {
		t.Errorf("ReadPresented returns %+v, %v, %v, want step 0", got, ok, err)
	}
	if err := p.End(); err != nil {
		t.Fatal(err)
	}
	if err := p.Save(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(file); err == nil {
		t.Error("Save wrote the file again after End")
	}
}

// TestPresentationOfAnotherProcessLastsUntilItEnds checks that End keeps the file of another process, and that
// ReadPresented ignores the file after that process was killed.
func TestPresentationOfAnotherProcessLastsUntilItEnds(t *testing.T) {
	file := filepath.Join(t.TempDir(), "presented.toml")
	p, other := Present(file), exec.Command("sleep", "60")
	p.Set(Own("en").Lessons[1].Presented())
	if err := errors.Join(p.Save(), other.Start()); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	ofOther := strings.Replace(string(text), strconv.Itoa(os.Getpid()), strconv.Itoa(other.Process.Pid), 1)
	if err := os.WriteFile(file, []byte(ofOther), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := p.End(); err != nil {
		t.Error(err)
	}
	if _, ok, err := ReadPresented(file); !ok || err != nil {
		t.Errorf("while the other process runs, ReadPresented returns %v, %v", ok, err)
	}
	_ = other.Process.Kill()
	_ = other.Wait()
	if _, ok, err := ReadPresented(file); ok || err != nil {
		t.Errorf("after the other process was killed, ReadPresented returns %v, %v", ok, err)
	}
}

func TestSaveKeepsTheProgressOfOtherProcesses(t *testing.T) {
	file := filepath.Join(t.TempDir(), "progress.toml")
	lessons := Own("en").Lessons
	a, errA := OpenProgress(file)
	b, errB := OpenProgress(file)
	a.Set(lessons[0], Reached{Step: 1})
	b.Set(lessons[1], Reached{Step: 2})
	if err := errors.Join(errA, errB, a.Save(), b.Save(), a.Save()); err != nil {
		t.Fatal(err)
	}
	again, err := OpenProgress(file)
	if err != nil || again.Of(lessons[0]).Step != 1 || again.Of(lessons[1]).Step != 2 {
		t.Errorf("the file has %+v (%v), want step 1 and step 2", again.Lessons, err)
	}
}

func TestWorseResultDoesNotReplaceTheBest(t *testing.T) {
	p, err := OpenProgress("")
	if err != nil {
		t.Fatal(err)
	}
	l := lesson(t, "## A\n")
	p.Set(l, Reached{Finished: true, Right: 3})
	p.Set(l, Reached{Right: 1})
	if got := p.Of(l); !got.Finished || got.Right != 3 {
		t.Errorf("the progress is %+v, want it finished with 3 right answers", got)
	}
}

func TestProgressFollowsASymbolicLink(t *testing.T) {
	dir := t.TempDir()
	file, link := filepath.Join(dir, "target.toml"), filepath.Join(dir, "progress.toml")
	if err := errors.Join(os.WriteFile(file, nil, 0o600), os.Symlink(file, link)); err != nil {
		t.Fatal(err)
	}
	p, err := OpenProgress(link)
	if err != nil {
		t.Fatal(err)
	}
	p.Set(lesson(t, "## A\n"), Reached{Finished: true})
	if err := p.Save(); err != nil {
		t.Fatal(err)
	}
	if text, err := os.ReadFile(file); err != nil || len(text) == 0 {
		t.Errorf("the target of the link has %q, %v", text, err)
	}
}

func TestProgressRejectsALargeFileAndADirectory(t *testing.T) {
	dir := t.TempDir()
	large := filepath.Join(dir, "large.toml")
	if err := errors.Join(os.WriteFile(large, nil, 0o600), os.Truncate(large, 1<<40)); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{large, dir} {
		if _, err := OpenProgress(path); err == nil || !strings.HasPrefix(err.Error(), "your progress is not saved: "+path+" is not a file of raftviz") {
			t.Errorf("%s: %v", path, err)
		}
	}
}

func TestLessonFromStdinIsText(t *testing.T) {
	text := "\ufeff+++\ntitle = \"T\"\nlang = \"en\"\nminutes = 1\ncluster = \"\"\n+++\n\n## A\n"
	if l, err := Open("-", strings.NewReader(text)); err != nil || l.Title != "T" {
		t.Errorf("the error for a text with a byte order mark is %v", err)
	}
	if _, err := Open("-", strings.NewReader("\x00")); err == nil || !strings.Contains(err.Error(), "stdin: is a binary file") {
		t.Errorf("the error for a binary file is %v", err)
	}
}

func TestTwoWindowsKeepEachOthersProgress(t *testing.T) {
	t.Parallel()
	const question = "## Q\n\n```question\nWhich?\n- [x] a\n- b\n```\n\n"
	l, file := lesson(t, strings.Repeat(question, 5)), filepath.Join(t.TempDir(), "progress.toml")
	a, b := l.Steps[0].Question.ChoiceID(0), l.Steps[0].Question.ChoiceID(1)
	type chosen = map[string]string
	open := func() *Progress {
		p, err := OpenProgress(file)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	first, second := open(), open()
	for _, tt := range []struct {
		name      string
		window    *Progress
		set, want Reached
	}{
		{"the first answers", first,
			Reached{Step: 3, Done: true, Chosen: chosen{"2": a, "3": a}, Seen: []int{2, 3}},
			Reached{Step: 3, Done: true, Chosen: chosen{"2": a, "3": a}, Seen: []int{2, 3}}},
		{"the second goes back", second,
			Reached{Step: 1, Chosen: chosen{}, Seen: []int{1}},
			Reached{Step: 3, Done: true, Chosen: chosen{"2": a, "3": a}, Seen: []int{1, 2, 3}}},
		{"the second gives another answer", second,
			Reached{Step: 3, Chosen: chosen{"3": b}, Seen: []int{1}},
			Reached{Step: 3, Done: true, Chosen: chosen{"2": a, "3": b}, Seen: []int{1, 2, 3}}},
		{"the first goes back", first,
			Reached{Step: 2, Chosen: chosen{"2": a, "3": a}, Seen: []int{2, 3}},
			Reached{Step: 2, Chosen: chosen{"2": a, "3": b}, Seen: []int{1, 2, 3}}},
		{"the first starts again", first,
			Reached{Chosen: chosen{}, Seen: []int{2, 3}},
			Reached{Chosen: chosen{"3": b}, Seen: []int{1, 2, 3}}},
		{"the second finishes", second,
			Reached{Step: 4, Finished: true, Chosen: chosen{"3": b}, Seen: []int{1}},
			Reached{Step: 4, Finished: true, Chosen: chosen{"3": b}, Seen: []int{1, 2, 3}}},
		{"the first goes on", first,
			Reached{Step: 1, Chosen: chosen{}, Seen: []int{2, 3}},
			Reached{Step: 4, Finished: true, Chosen: chosen{"3": b}, Seen: []int{1, 2, 3}}},
	} {
		tt.window.Set(l, tt.set)
		if err := tt.window.Save(); err != nil {
			t.Fatal(err)
		}
		got := open().Of(l)
		if slices.Sort(got.Seen); !reflect.DeepEqual(got, tt.want) {
			t.Fatalf("%s: the file has %+v, want %+v", tt.name, got, tt.want)
		}
	}
}

func TestWindowsThatSaveAtTheSameTimeLoseNothing(t *testing.T) {
	t.Parallel()
	const windows = 16
	l, file := lesson(t, strings.Repeat("## A\n", windows)), filepath.Join(t.TempDir(), "progress.toml")
	var saving sync.WaitGroup
	for step := range windows {
		saving.Go(func() {
			p, _ := OpenProgress(file)
			p.Set(l, Reached{Seen: []int{step}})
			if err := p.Save(); err != nil {
				t.Error(err)
			}
		})
	}
	saving.Wait()
	if p, err := OpenProgress(file); err != nil || len(p.Of(l).Seen) != windows {
		t.Errorf("%v: the file has the steps %v", err, p.Of(l).Seen)
	}
}

func TestADroppedLessonFindsTheProgressUnderItsPath(t *testing.T) {
	t.Parallel()
	p, _ := OpenProgress("")
	l := lesson(t, "## A\n## B\n")
	p.Set(l, Reached{Step: 1, Solved: map[string]int{"0": 2}})
	l.droppedKey = keyOfLink(l.ForLink().Source())
	p.Set(l, Reached{Step: p.Of(l).Step})
	if r := p.Lessons[l.droppedKey]; r.Step != 1 || r.Moves(0) != 2 {
		t.Errorf("the progress is %+v", r)
	}
}

func TestAnEarlierAnswerIsStoredUntilAnyWindowAnswersAgain(t *testing.T) {
	t.Parallel()
	path, l := filepath.Join(t.TempDir(), "progress.toml"), OwnLesson("en", "five-minutes")
	step := slices.IndexFunc(l.Steps, func(s Step) bool { return s.Question != nil })
	key, q := strconv.Itoa(step), l.Steps[step].Question
	open := func() *Progress {
		p, err := OpenProgress(path)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	save := func(p *Progress, r Reached, wantsEarlier bool) {
		t.Helper()
		p.Set(l, r)
		if err := p.Save(); err != nil || open().Of(l).Earlier[key] != wantsEarlier || open().Of(l).Chosen[key] == "" {
			t.Fatalf("%v: after %+v, the file has %+v", err, r, open().Of(l))
		}
	}
	save(open(), Reached{Finished: true, Chosen: map[string]string{key: q.ChoiceID(0)}}, false)
	first := open()
	save(first, Reached{Chosen: map[string]string{}}, true)
	save(open(), Reached{Chosen: map[string]string{key: q.ChoiceID(1)}}, false)
	save(first, Reached{Step: 1, Chosen: map[string]string{}}, false)
}
