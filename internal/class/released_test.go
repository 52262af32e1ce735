package class

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/say"
	"raftviz/walkthrough"
)

// The script record-class has made the classes of this file, and says what their students have done.
const releasedDir = "../../cmd/raftviz/testdata/released"

// releasedClass is a copy of a recorded class.
type releasedClass struct {
	*savedClass
	dir string
}

// forEachReleased tests a class of each release whose commit matches a pattern.
func forEachReleased(t *testing.T, release, class string, test func(*testing.T, releasedClass)) {
	folders, _ := filepath.Glob(filepath.Join(releasedDir, release, "saved-class", class, "classes", "*"))
	if len(folders) == 0 {
		t.Fatal("no class is recorded")
	}
	for _, folder := range folders {
		dir := filepath.Dir(filepath.Dir(folder))
		t.Run(filepath.Base(filepath.Dir(filepath.Dir(dir))), func(t *testing.T) {
			t.Setenv("XDG_STATE_HOME", t.TempDir())
			c := releasedClass{&savedClass{t: t, state: filepath.Join(t.TempDir(), "class"), handIns: t.TempDir()}, dir}
			if err := os.CopyFS(c.state, os.DirFS(folder)); err != nil {
				t.Fatal(err)
			}
			err := os.CopyFS(c.handIns, os.DirFS(filepath.Join(dir, "hand-ins")))
			if hasNone := errors.Is(err, os.ErrNotExist); err != nil && !hasNone { // git keeps no empty folder
				t.Fatal(err)
			}
			test(t, c)
		})
	}
}

// read returns the first line of a recorded file.
func (c releasedClass) read(name string) string {
	text, err := os.ReadFile(filepath.Join(c.dir, name+".txt"))
	if err != nil {
		c.t.Fatal(err)
	}
	line, _, _ := strings.Cut(string(text), "\n")
	return line
}

func (c releasedClass) comeBack(student string) seated {
	s := c.join("key , code " + c.read(student))
	s.Resize(120, 40)
	return s
}

// resumeQuorums resumes the class with an edit of its lesson.
func (c releasedClass) resumeQuorums(edits ...string) {
	text, _ := os.ReadFile(filepath.Join(releasedDir, "quorums.md"))
	var err error
	if c.lesson, err = walkthrough.Parse(c.read("arguments"), strings.NewReplacer(edits...).Replace(string(text))); err != nil {
		c.t.Fatal(err)
	}
	c.start("other", true)
}

func (c *savedClass) checkRoster(texts ...string) {
	c.t.Helper()
	roster := c.hall.roster(c.teacher.M)
	for _, text := range texts {
		if !strings.Contains(roster, text) {
			c.t.Errorf("the list has no %q:\n%s", text, roster)
		}
	}
}

// checkAttempt checks that a student is at an open task with one move and one hint.
func (s seated) checkAttempt() {
	s.T.Helper()
	w := s.M.Mode().Lesson()
	if w == nil || w.OpenTask() == nil || s.M.Viewer.State().Task.Moves != 1 || w.Attempt.Hints != 1 {
		s.T.Fatalf("the attempt is %+v, and the student sees\n%s", s.M.Viewer.State().Task, s.M.View())
	}
}

func TestReleasedClassHasItsVotesNamesAndWork(t *testing.T) {
	forEachReleased(t, "*", "lesson", func(t *testing.T, c releasedClass) {
		c.resumeQuorums()
		c.teacher.Shows("Write two keys")
		c.checkSaid("Anna Li", "Carol Ng", "no name yet")
		c.checkRoster("Anna Li · not connected", "hints: 1", "no name yet · not connected", "3 moves · not handed in", "Carol Ng")
		anna, ben, carol := c.comeBack("anna"), c.comeBack("ben"), c.comeBack("carol")
		question := asked{c.lesson.Key(), 1}
		votes := countOptions(c.lesson.Steps[1].Question, c.hall.listChoices(c.lesson, 1))
		if b := c.teacher.role().ballot; !slices.Equal(votes, []int{1, 2}) || b.repeated != question || b.earlier[0] != 2 || c.code != c.read("code") {
			t.Errorf("the votes are %v, the ballot is %+v, and the code is %s", votes, b, c.code)
		}
		for _, s := range []seated{anna, ben, carol} {
			s.Lacks("a part of", "has changed")
		}
		anna.Shows("your work is restored")
		anna.checkAttempt()
		anna.Enter("put b 2", "settle")
		anna.Shows("task 1 is handed in as Anna Li")
		ben.Enter("hand-in Ben Ode")
		ben.Shows("task 1 is handed in as Ben Ode")
		if s := carol.M.Viewer.State(); s.Branch.Name != "mine" || len(s.Branches) != 3 || len(s.Breakpoints) != 1 {
			t.Errorf("Carol has the branches %v, and the breakpoints %v", s.Branches, s.Breakpoints)
		}
		carol.Do(`expect node(1).kv["x"] == "7"`)
		if files := c.listHandIns(); len(files) != 3 || c.hall.warning.get() != nil {
			t.Errorf("the hand-ins are %v, and the warning is %v", files, c.hall.warning.get())
		}
	})
}

// From 0.17.0 on, a class keeps a file of its answers. If it did not know the file as its own, it would write a second one.
func TestReleasedClassKeepsItsFileOfTheAnswers(t *testing.T) {
	forEachReleased(t, "fc5f9183", "lesson", func(t *testing.T, c releasedClass) {
		judge := strings.NewReplacer("not shown yet", "1", "Li,1,1,0,0", "Li,1,1,1,1", ",2,0,0", ",2,0,1") // 0.17.0 has not counted the open vote
		released := judge.Replace(c.readHandIn("answers.csv"))
		c.resumeQuorums()
		rows := c.readAnswers()
		if len(rows) != 4 || c.readScores("answers.csv") != released {
			t.Errorf("the rows are %q, want\n%s", rows, released)
		}
		if second := c.readHandIn("answers-2.csv"); second != "" {
			t.Errorf("the class has written a second file:\n%s", second)
		}
	})
}

// Only the files of 0.13.0 have no outline.
func TestReleasedClassFindsItsTaskInAnEditedLesson(t *testing.T) {
	forEachReleased(t, "15da7045", "lesson", func(_ *testing.T, c releasedClass) {
		c.resumeQuorums("## A leader", "## Welcome\n\nHello.\n\n## A leader")
		c.checkSaid("the lesson has changed")
		c.teacher.Shows("Write two keys")
		c.restart() // Anna has missed a meeting
		anna := c.comeBack("anna")
		anna.Shows("Your vote in step 2 is dropped")
		anna.Press("esc")
		anna.checkAttempt()
		anna.Enter("put b 2", "settle")
		anna.Shows("task 1 is handed in as Anna Li")
	})
}

// What the tour of 0.13.0 had when Dora voted and began its task.
const (
	dorasVote     = `all(1..3, node(#).kv["x"] == "1")`
	dorasQuestion = `settle; until leader != 0; settle; put x 1; settle; ` + dorasVote +
		`; len(filter(1..3, node(#).kv["x"] == "1")) == 1; len(filter(1..3, node(#).kv["x"] == "1")) == 2`
	dorasTask = "d77d66ee-9d47a398"
)

// findDorasQuestion returns the step that still has her question, after the same commands. It is -1 for none.
func findDorasQuestion(l *walkthrough.Lesson) int {
	var acts []string
	for step, s := range l.Steps {
		acts = append(acts, s.Acts()...)
		if s.Question == nil {
			continue
		}
		conditions := slices.Sorted(slices.Values(say.Each(s.Question.Options, walkthrough.Option.ID)))
		if strings.Join(slices.Concat(acts, conditions), "; ") == dorasQuestion {
			return step
		}
	}
	return -1
}

// The course can have been edited since. What it still has must come back, and Dora must be told about the rest.
func TestReleasedClassOfTheCourseResumes(t *testing.T) {
	forEachReleased(t, "15da7045", "course", func(t *testing.T, c releasedClass) {
		c.lesson = walkthrough.OwnLesson("en", "tour")
		c.start("other", true)
		c.checkRoster("Dora Novak", "hints: 1")
		dora := c.comeBack("dora")
		question := findDorasQuestion(c.lesson)
		task := slices.IndexFunc(c.lesson.Tasks(), func(step int) bool {
			return c.lesson.TaskID(step).Setup+"-"+c.lesson.TaskID(step).Goal == dorasTask
		})
		t.Logf("the tour has her question: %v; her task: %v", question >= 0, task >= 0)

		var votes []string
		for q, answer := range c.hall.votes.answersOf(dora.seat.guest.number) {
			votes = append(votes, c.lesson.Steps[q.Step].Question.Options[answer.Choice.Options()[0]].ID())
		}
		if votes == nil && question < 0 {
			dora.Shows("Your vote in step 2 is dropped")
		} else if !slices.Equal(votes, []string{dorasVote}) {
			t.Errorf("her votes are for %q", votes)
		}

		if task < 0 {
			dora.Shows(":branch task shows them")
			dora.Press("esc")
			dora.Do("branch task", "settle", "expect leader == 2")
			return
		}
		if step := c.teacher.M.Mode().Lesson().Step; step != c.lesson.Tasks()[task] {
			t.Errorf("the teacher is at step %d", step+1)
		}
		dora.closeNews()
		dora.checkAttempt()
		dora.Enter("settle")
		dora.Shows("is handed in as Dora Novak")
	})
}

// closeNews closes the text about the guest's place, if it is open.
func (s seated) closeNews() {
	if s.M.Frame().Dialog != nil {
		s.Press("esc")
	}
}

// releasedKeys has the JSON keys of each object that release 0.13.0 has written, by the path of the object.
var releasedKeys = map[string]string{
	"class":          "code position ballot rounds",
	"class.position": "lesson Step Ran click", "class.ballot": "shown repeated earlier", "class.ballot.shown": "lesson step",
	"class.rounds":  "lesson step round",
	"place":         "student progress votes solutions open closed lacksScreens",
	"place.student": "place name tasks", "place.student.tasks": "help solved waiting offered",
	"place.student.tasks.waiting":      "Task Student Key Moves Hints SawSolution Session",
	"place.student.tasks.waiting.Task": "Lesson Number Title Setup Goal",
	"place.progress":                   "Step Done Finished Chosen Right Answers Solved Seen",
	"place.votes":                      "lesson step round option", "place.solutions": "lesson step moves script",
	"place.open": "shelf state lesson", "place.open.state": "view ring unsaved inFiles",
	"place.open.lesson":             "key language checksum hasCourse walk firstStep attempted judged",
	"place.open.lesson.walk":        "position places latest done answers attempt headers visitedTask withholds running",
	"place.open.lesson.walk.places": "Step Ran Branch At", "place.open.lesson.walk.done": "Right Outputs",
	"place.open.lesson.walk.attempt": "Branch Start Newest Moves Faults Reached Broken Script IsUndone Hints Searched Move Student Held",
}

// listKeys adds the paths of a type's keys. A field without a tag is an error, because a new name would change the file.
func listKeys(t *testing.T, path string, of reflect.Type, paths map[string]bool) {
	for slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map}, of.Kind()) {
		of = of.Elem()
	}
	if of.Kind() != reflect.Struct || of == reflect.TypeFor[time.Time]() {
		return
	}
	for field := range of.Fields() {
		switch key, _, _ := strings.Cut(field.Tag.Get("json"), ","); {
		case field.Anonymous:
			listKeys(t, path, field.Type, paths)
		case key != "":
			paths[path+"."+key] = true
			listKeys(t, path+"."+key, field.Type, paths)
		case field.IsExported():
			t.Errorf("%v.%s has no tag", of, field.Name)
		}
	}
}

func TestReleasedKeysOfAClassStay(t *testing.T) {
	paths := map[string]bool{}
	listKeys(t, "class", reflect.TypeFor[storedClass](), paths)
	listKeys(t, "place", reflect.TypeFor[storedPlace[json.RawMessage]](), paths)
	for _, object := range slices.Sorted(maps.Keys(releasedKeys)) {
		for key := range strings.FieldsSeq(releasedKeys[object]) {
			if path := fmt.Sprint(object, ".", key); !paths[path] {
				t.Errorf("the files have lost %s", path)
			}
		}
	}
}
