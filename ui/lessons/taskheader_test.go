package lessons

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/grade"
	"raftviz/cluster/labtest"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// enter types lines, and closes the reports of violations.
func (s *lessonScreen) enter(lines ...string) {
	for _, line := range lines {
		if s.Press(":", line, "enter"); s.hasOverlay() {
			s.Press("esc")
		}
	}
}

func (s *lessonScreen) savedFile() string {
	file := filepath.Join(s.T.TempDir(), "me.raft")
	s.enter("save " + strconv.Quote(file))
	return file
}

// agreesWithGrade compares the mark of a file with the shown attempt.
func (s *lessonScreen) agreesWithGrade(file string, solved bool) {
	s.T.Helper()
	w := walkOf(s.M)
	marks, err := w.Lesson.In("zh").Assignments().Grade(file, 100_000)
	if err != nil || len(marks) != 1 {
		s.T.Fatalf("the marks are %+v (%v)", marks, err)
	}
	m := marks[0]
	isOfTask := m.Task == w.Lesson.TaskID(w.Step).Number && !m.TaskChanged && m.Error == ""
	if !isOfTask || m.Reached != solved || w.Attempt.Reached != solved {
		s.T.Fatalf("the mark is %+v, and the screen has %+v; want solved=%v\n%s", m, w.Attempt, solved, s.M.View())
	}
	if solved && m.Moves != w.Attempt.Moves {
		s.T.Errorf("grade counts %d moves, and the screen %d", m.Moves, w.Attempt.Moves)
	}
}

func TestGradeAgreesWithTheScreenOnEachTaskOfTheCourse(t *testing.T) {
	t.Parallel()
	for _, l := range labtest.Sample(walkthrough.Own("en").All(), 16) {
		for _, step := range l.Tasks() {
			t.Run(l.Name, func(t *testing.T) {
				progress, _ := walkthrough.OpenProgress("")
				s := openWalk(t, 80, 24, Walk{Lesson: l, Progress: progress})
				w := walkOf(s.M)
				s.Send(func() { s.lesson().walkTo(s.M, w.Beginning(step)) })
				s.enter("step 3", "fork", "put z 9", "return")
				s.agreesWithGrade(s.savedFile(), false)

				s.enter("back 3")
				for _, line := range w.Task().Solution {
					if !w.Attempt.Reached {
						s.enter(line.Command.String())
					}
				}
				s.enter("undo")
				s.agreesWithGrade(s.savedFile(), false)
				s.enter("redo", "back 2")
				file := s.savedFile()
				s.agreesWithGrade(file, true)

				text, _ := os.ReadFile(file)
				bare := strings.Replace(grade.Header{}.Above(string(text)), "# the task begins here\n", "", 1)
				if err := os.WriteFile(file, []byte(bare), 0o600); err != nil {
					t.Fatal(err)
				}
				s.agreesWithGrade(file, true)
			})
		}
	}
}

func TestSaveInATaskNamesTheTaskAndTheHelp(t *testing.T) {
	t.Parallel()
	s := openWith(t, 200, 24, newWalk(t, withTask), screen.Appearance{})
	s.Press("I", "Y", "C")
	s.savedFile()
	s.Shows("saved, but these moves do not solve task 1")
	s.enter("campaign 2", "until leader == 2")
	s.Shows("type :save FILE now")
	file := s.savedFile()
	s.Lacks("saved, but")
	want := grade.Header{Task: walkOf(s.M).Lesson.TaskID(0), Moves: 2, Hints: 1, SawSolution: true}
	if got := grade.ReadHeader(file); got != want {
		t.Errorf("the header is %+v, want %+v", got, want)
	}
	s.Press("X")
	if got := grade.ReadHeader(s.savedFile()); got != (grade.Header{SawSolution: true}) {
		t.Errorf("after the task, the header is %+v", got)
	}
	s.Shows("saved, but with the lesson's solution")
	s.enter("load " + strconv.Quote(file))
	s.Shows("the replay ended in the same state")
}

func TestAFileWithTheLessonsSolutionSaysSo(t *testing.T) {
	t.Parallel()
	week5, _ := os.ReadFile("../../internal/class/testdata/week5.md")
	secondTask := "## Again\n```task\nMake n3 the leader.\nstudent faults=0\nexpect leader == 3\nsolution:\ncampaign 3\nsettle\n```\n"
	chained := withTask[:strings.Index(withTask, "## Afterwards")] + secondTask
	cases := map[string]struct {
		lesson, lines string
		want          bool
	}{
		"played after the own one":      {withTask, "campaign 2;settle;solution", true},
		"skipped":                       {withTask, "skip", true},
		"skipped, and continued":        {withTask, "skip;fork own;tick 1;fork further", true},
		"a fork within the solution":    {withTask, "skip;back 2;fork own", true},
		"a fork before the solution":    {withTask, "skip;fork own;goto 3;fork early;run 40", false},
		"a fork of the attempt":         {withTask, "fork own;campaign 2;settle;skip;branch own", false},
		"another cluster":               {withTask, "skip;cluster nodes=3;run 40", false},
		"the own one, after the played": {withTask, "campaign 2;settle;solution;branch attempt", false},
		"the setup of the next task":    {chained, "skip;campaign 3;settle", false},
		"that of another task":          {string(week5), "skip;branch main", true},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 7) {
		tt := cases[name]
		t.Run(name, func(t *testing.T) {
			s := openLesson(t, 200, 24, tt.lesson)
			w := walkOf(s.M)
			s.Send(func() { s.lesson().walkTo(s.M, w.Beginning(w.Lesson.Tasks()[0])) })
			for _, line := range labtest.Lines(tt.lines) {
				if s.enter(strings.Replace(line, "attempt", w.Attempt.Branch, 1)); s.M.Status.Current().Error {
					t.Fatalf("%s: %s", line, s.M.Status.Current().Note)
				}
			}
			if h := grade.ReadHeader(s.savedFile()); h.SawSolution != tt.want {
				t.Errorf("the header is %+v", h)
			}
		})
	}
}
