package lessons

import (
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/grade"
	"raftviz/cluster/labtest"
	"raftviz/ui/internal/link"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

const testPage = "https://example.org/raftviz/"

// openAtHome returns the program with the home screen, in a terminal of w by h cells. Its files are in a temporary directory.
func openAtHome(t *testing.T, w, h int) *lessonScreen {
	t.Helper()
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	o := screen.Options{Home: true, Lessons: Course(), Appearance: screen.Appearance{PageURL: testPage}}
	return &lessonScreen{Driver: screentest.Open(t, w, h, withTools(o).Probe)}
}

// shared returns the link that "share" shows. The dialog breaks it into lines.
func (s *lessonScreen) shared() string {
	s.T.Helper()
	s.Enter("share")
	s.Shows("a link to this screen")
	text := ""
	for _, line := range s.M.Frame().Dialog.Lines {
		for _, part := range line {
			text += part.Text
		}
	}
	return regexp.MustCompile(regexp.QuoteMeta(testPage) + `\S*`).FindString(text)
}

func TestATeacherCanLinkTheirOwnLesson(t *testing.T) {
	t.Chdir(t.TempDir())
	screentest.WriteFiles(t, map[string]string{"ours.md": screentest.OwnLesson("step 7")})
	teacher := openAtHome(t, 120, 40)
	teacher.Enter("walk ours.md")
	address := teacher.shared()

	p := openAtHome(t, 120, 40)
	p.Paste(address + ").")
	p.Shows("1 of 2: Hello")
	if strings.Contains(p.M.View(), "\x1b[2J") {
		t.Error("the lesson controls the terminal")
	}
	p.Press(" ")
	p.Shows("2 of 2: Then")
	p.Press("q")
	p.Enter("open " + testPage + "#" + screentest.LessonLink(screentest.OwnLesson("step 7")))
	p.Shows("2 of 2: Then") // the progress belongs to the text
	p.Enter("save mine.raft")
	if _, err := os.Stat("mine.raft"); err != nil {
		t.Errorf("the reader cannot save: %s", p.M.Status.Current().Note)
	}
}

func TestALessonInALinkHasTheLimitsOfASession(t *testing.T) {
	labtest.OnlyLong(t)
	p := openAtHome(t, 120, 40)
	p.Enter("open " + testPage + "#" + screentest.LessonLink(screentest.OwnLesson("run 100000")) + "&step=2&ran=1")
	if note := p.M.Status.Current().Note; !strings.Contains(note, "has 50000 steps, and no more are allowed") {
		t.Errorf("at step %d: %s", p.M.Viewer.At(), note)
	}
}

func TestShareRefusesALessonThatIsTooLarge(t *testing.T) {
	t.Chdir(t.TempDir())
	screentest.WriteFiles(t, map[string]string{"ours.md": screentest.OwnLesson("step") + strings.Repeat("\nA text.\n", link.MaxText/9)})
	p := openAtHome(t, 120, 40)
	p.Enter("walk ours.md", "share")
	p.Shows("at most 65536 are allowed")
}

func TestALinkToALessonLeavesTheProgressUntilTheReaderMoves(t *testing.T) {
	const address = testPage + "#v=3&lesson=election&step=3&ran=1"
	p := openAtHome(t, 120, 40)
	p.Enter("open " + address)
	if got := p.shared(); got != address || p.M.Mode().Lesson().Step != 2 {
		t.Errorf("%s at %+v", got, p.M.Mode().Lesson().Position)
	}
	if _, err := os.Stat(screen.ProgressFile()); err == nil {
		t.Error("the link has saved progress")
	}
	p.Press("esc", "enter")
	if _, err := os.Stat(screen.ProgressFile()); err != nil {
		t.Error(err)
	}
}

func TestShareSaysWhenALinkLacksTheLesson(t *testing.T) {
	p := openAtHome(t, 120, 40)
	p.Enter("walk election", "crash 1")
	p.shared()
	p.Shows("This link has the cluster, but not the text of the lesson.")
}

func TestALinkKeepsTheOrderOfTheAnswers(t *testing.T) {
	t.Chdir(t.TempDir())
	question := "```question\nWho leads?\n- nobody :: leader == 0\n- a :: leader == 1\n- b :: leader == 2\n- c :: leader == 3\n```\n\n```raft"
	for _, file := range []string{"03-ours.md", "Q&A+100%.md", "选举.md"} {
		screentest.WriteFiles(t, map[string]string{file: strings.Replace(screentest.OwnLesson("step"), "```raft", question, 1)})
		p := openAtHome(t, 80, 24)
		p.Enter("walk " + file)
		want := p.M.Mode().Lesson().Lesson.Steps[1].Question.Options
		for range 2 { // a reload opens the link to the linked lesson
			address := p.shared()
			p = openAtHome(t, 80, 24)
			p.Paste(address)
			if got := p.M.Mode().Lesson().Lesson.Steps[1].Question.Options; !reflect.DeepEqual(got, want) {
				t.Errorf("%s: the answers are %v, want %v", file, got, want)
			}
		}
	}
}

func TestLeavingALessonReturnsToTheHomeScreen(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "enter")
	p.Shows("the course", "Ticks, timeouts and the first election")
	p.Press("down", "down", "enter")
	p.Shows("1 of ", "One PUT, three stores")
	p.Press(" ", "q")
	p.Shows("Explore a cluster", "go on with “shape”")
	p.Press(":walk ready", "enter")
	p.Shows("What is in a Ready")
	p.Press(":walk election", "enter") // it replaces the other lesson
	p.Shows("1 of 15: What you will see")
	p.Press("q")
	p.Shows("Explore a cluster")
}

func TestEscLeavesALesson(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press(":walk election", "enter")
	p.Shows("q leave")
	p.Press(" ", " ", "T", "esc") // from free play to the lesson
	if p.M.Mode().Lesson() == nil || p.M.Away() {
		t.Fatal("esc does not return to the lesson")
	}
	p.Press("H")
	p.Shows("Back to the lesson")
	p.Press("esc", "esc")
	p.Shows("leave without saving?")
	p.Press("y")
	p.Shows("Explore a cluster", "go on with “election”")
}

const withSecrets = "+++\ntitle = 'Homework'\nlang = 'en'\nminutes = 5\nwithhold = true\n+++\n## Lists\n\n" +
	"1. one\n\n<!-- secret note\n\n## secret title\nsecret end -->\n\n1. two\n\n```\n<!-- shown -->\n```\n\n" +
	"## First\n```raft\nsettle\n```\n~~~task\nMake n1 the leader.\nstudent\nexpect leader == 1\nhint: Campaign.\nSolution:\n# secret comment\ncampaign 1\nsettle\n~~~\n" +
	"## Second\n```raft\ncluster seed=2\n```\n<!-- secret -->\n```task\nCrash n3.\nstudent faults=1\nviolated election-safety\nsolution:\ncrash 3"

// shareLesson returns the program of a teacher, and the text in the link to their lesson.
func shareLesson(t *testing.T, source string) (teacher *lessonScreen, address, text string) {
	t.Chdir(t.TempDir())
	screentest.WriteFiles(t, map[string]string{"ours.md": source})
	teacher = openAtHome(t, 120, 40)
	teacher.Enter("walk ours.md")
	address = teacher.shared()
	l, err := link.Parse(strings.TrimPrefix(address, testPage+"#"))
	if _, place := teacher.M.Mode().Place(teacher.M); err != nil || place != l {
		t.Fatalf("%v: the browser's address has\n%s", err, place.Markdown)
	}
	return teacher, address, l.Markdown
}

func TestALinkHasNoNotes(t *testing.T) {
	teacher, address, text := shareLesson(t, strings.NewReplacer("withhold = true\n", "", "# secret comment\n", "").Replace(withSecrets))
	p := openAtHome(t, 120, 40)
	p.Paste(address)
	got, want := walkOf(p.M).Lesson.Steps[0].Before, walkOf(teacher.M).Lesson.Steps[0].Before
	if strings.Contains(text, "secret") || !strings.Contains(text, "crash 3") || !reflect.DeepEqual(got, want) {
		t.Errorf("the link has\n%s", text)
	}
}

func TestALinkHasNoWithheldSolutions(t *testing.T) {
	teacher, address, text := shareLesson(t, withSecrets)
	if regexp.MustCompile(`secret|campaign 1|crash 3`).MatchString(text) {
		t.Fatalf("the link has\n%s", text)
	}
	p := openAtHome(t, 120, 40)
	p.Paste(address)
	p.Press(" ", "Y")
	p.Shows("this lesson withholds its solutions")
	p.Enter("campaign 1", "settle")
	p.Shows("Solved in 2 moves.")
	p.Lacks("The solution has")
	got := grade.ParseHeader(readFile(t, p.savedFile()))
	if want := walkOf(teacher.M).Lesson.TaskID(1); got.Task.Setup != want.Setup || got.Task.Goal != want.Goal || got.SawSolution {
		t.Errorf("the header is %+v, want the task %+v", got, want)
	}
	p.Press("X")
	p.Shows("Crash n3.")
	p.Press("X") // without the solution, its violation cannot be expected
	p.Shows("The end")
	if _, err := walkthrough.Parse("ours.md", text); err == nil {
		t.Error("a file can lack the solutions too")
	}

	teacher.Press("esc", " ", "Y", "y", " ")
	teacher.Enter("crash 2", "share")
	teacher.Shows("share: this lesson withholds its solutions")
}

func TestShareRefusesALessonThatBuildsOnAWithheldSolution(t *testing.T) {
	t.Chdir(t.TempDir())
	screentest.WriteFiles(t, map[string]string{"ours.md": strings.Replace(withSecrets, "cluster seed=2", "settle", 1)})
	p := openAtHome(t, 200, 40)
	p.Enter("walk ours.md", "share")
	p.Shows("share: later steps need the withheld solution of step 2")
	if _, place := p.M.Mode().Place(p.M); place.Markdown != "" {
		t.Errorf("the browser's address has\n%s", place.Markdown)
	}
}

func TestAnOldLinkKeepsItsAddressAndItsSolutions(t *testing.T) {
	p := openAtHome(t, 120, 40)
	p.Paste(testPage + "#" + screentest.LessonLink(withSecrets))
	if _, place := p.M.Mode().Place(p.M); place.Markdown != withSecrets { // the progress belongs to the text
		t.Errorf("the browser's address has\n%s", place.Markdown)
	}
	if l, _ := link.Parse(strings.TrimPrefix(p.shared(), testPage+"#")); l.Markdown == "" || strings.Contains(l.Markdown, "secret") {
		t.Errorf("the new link has\n%s", l.Markdown)
	}
	p.Press("esc", " ", "Y", "y")
	p.Shows("campaign 1")
}
