package class

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/internal/class/classfile"
	"raftviz/ui/lang"
	"raftviz/ui/lessons"
	"raftviz/ui/pictures"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

// This file tests the law that no secret of a lesson reaches a student, the projector, a link or a handout before Y.

// marker is in each secret of a generated lesson. It is short, so that a pane does not cut it.
const marker = "zq"

// secretStep is a step of a generated lesson. Its number keeps its title and its goal apart from the others.
type secretStep struct {
	number        int
	kind          string
	startsCluster bool
}

type secretLesson struct {
	steps  []secretStep
	random *rand.Rand
	made   int
}

func generateSecrets(random *rand.Rand) *secretLesson {
	l := &secretLesson{random: random}
	l.insert(0, "task")
	for range 2 + random.IntN(3) {
		l.insert(random.IntN(len(l.steps)+1), "")
	}
	return l
}

// insert adds a step, of any kind for "".
func (l *secretLesson) insert(at int, kind string) {
	if kind == "" {
		kind = []string{"text", "commands", "question", "task"}[l.random.IntN(4)]
	}
	l.made++
	l.steps = slices.Insert(l.steps, at, secretStep{l.made, kind, kind != "text" && l.random.IntN(3) == 0})
}

func (l *secretLesson) edit() {
	switch at := l.random.IntN(len(l.steps)); l.random.IntN(4) {
	case 0:
		l.steps[at].startsCluster = !l.steps[at].startsCluster && l.steps[at].kind != "text"
	case 1:
		moved := l.steps[at]
		l.steps = slices.Insert(slices.Delete(l.steps, at, at+1), l.random.IntN(len(l.steps)), moved)
	default:
		l.insert(at+1, "")
	}
}

// text returns the lesson's file. A step that runs commands on the cluster of a solution is a secret as a whole.
func (l *secretLesson) text() string {
	text := "+++\ntitle = 'Secrets' # zq\nlang = 'en'\nminutes = 1\ncluster = 'nodes=2 seed=1'\n# zq\nwithhold = true\n+++\n"
	followsTask := false
	for _, s := range l.steps {
		title, setup := fmt.Sprint("Step ", s.number), "# zq\n"
		if s.startsCluster {
			setup, followsTask = "cluster nodes=2 seed=1 # zq\n", false
		}
		if followsTask && s.kind != "text" {
			title += " zq"
		}
		commands := "```raft view=kv\n" + setup + "settle\ncampaign 1\nsettle # zq\n```\n"
		text += fmt.Sprintf("## %[1]s\n\nThis is %[1]s.\n\n<!-- zq -->\n\n", title)
		switch s.kind {
		case "commands":
			text += commands
		case "question":
			text += "```question\nWhich?\n- [x] this\n- that\n```\n"
			if s.startsCluster {
				text += commands
			}
		case "task":
			text += commands + fmt.Sprintf("```task\nWrite it.\nstudent faults=0 # zq\n# zq\n\n# n2 has it\nexpect node(2).kv[\"k%[1]d\"] == \"done\" # zq\n# zq\n"+
				"hint: Use put.\nsolution:\n# zq\nput zq zq\nput k%[1]d done\nsettle\n```\n\nThe trick is zq.\n\n", s.number)
			followsTask = true
		}
	}
	return text
}

// save writes the lesson into the working folder, and returns it.
func (l *secretLesson) save(t *testing.T) *walkthrough.Lesson {
	screentest.WriteFiles(t, map[string]string{"secrets.md": l.text()})
	lesson, err := walkthrough.Open("secrets.md", nil)
	if err != nil {
		t.Fatal(err, l.text())
	}
	return lesson
}

// findMarker returns where the screens of a user have the marker, "" if they do not.
func findMarker(p *program) string {
	if view := p.M.View(); strings.Contains(view, marker) {
		return "the screen:\n" + view
	}
	for _, m := range p.All() {
		if work, ok := screen.CopyWork(m); ok {
			if commands, _ := work.Shelf.MarshalJSON(); strings.Contains(string(commands), marker) {
				return "a branch: " + string(commands)
			}
		}
		if m.Mode().Lesson() != nil && !m.Busy() {
			shared, _ := m.Mode().Share(m)
			_, address := m.Mode().Place(m)
			if links := fmt.Sprintf("%#v %#v", shared.Link, address); strings.Contains(links, marker) {
				return "a link: " + links
			}
		}
	}
	return ""
}

// lessonInputs are the keys and lines with which a user moves in a lesson and its history.
var lessonInputs = []string{
	" ", " ", " ", " ", "pgdown", "pgdown", "right", "X", "X", "X", "pgup", "backspace", "left", "L down enter", "L end enter", "L esc",
	"I", "I", "C", "E esc", "P", "@", "1", "3", "6", "{", "}", "S", "u", "a", "a", "A enter", "A enter A enter", "A down enter", "Y esc", "q y",
	":solution", ":skip", ":branch main", ":branch task", ":goto newest", ":walk",
}

// giveRandomInput returns what it has pressed or typed.
func giveRandomInput(p *program, random *rand.Rand, lesson string, steps int) string {
	input := lessonInputs[random.IntN(len(lessonInputs))]
	switch {
	case input == "q y" && len(p.All()) == 1: // it would end the class
	case input == ":walk":
		input = fmt.Sprintf(":walk %s step %d", lesson, 1+random.IntN(steps))
		p.Enter(input[1:])
	case input[0] == ':':
		p.Enter(input[1:])
	case input == " ":
		p.Press(input)
	default:
		p.Press(strings.Fields(input)...)
	}
	return input
}

// checkHandout checks the handout that walk export writes by default.
func checkHandout(t *testing.T, l *walkthrough.Lesson) {
	p := pictures.Picture{Width: 80, Height: 24, Appearance: screen.Appearance{Language: lang.Of("en")}}
	if err := p.ExportLesson(context.Background(), l, true, false, "handout.html"); err != nil {
		t.Fatal(err)
	}
	if page, _ := os.ReadFile("handout.html"); strings.Contains(string(page), marker) || !strings.Contains(string(page), "Write it.") {
		t.Errorf("the handout has a secret, or lacks the first task:\n%s", l.Source())
	}
}

// playSecretClass lets the users of a class give random inputs, and checks all screens after each.
func playSecretClass(c *savedClass, student seated, random *rand.Rand, steps int) {
	for range 20 {
		actor, lesson := student.program, "secrets"
		if c.teacher != nil && random.IntN(2) == 0 {
			actor, lesson = c.teacher, "secrets.md"
		}
		student.seat.guest.line.Store(&line{cut: func() {}})
		c.t.Logf("presenter %v: %q", actor == c.teacher, giveRandomInput(actor, random, lesson, steps))
		users := []*program{student.program}
		if c.teacher != nil {
			student.follow()
			users = append(users, c.teacher)
		}
		for _, user := range users {
			if where := findMarker(user); where != "" {
				c.t.Fatalf("a secret is in %s", where)
			}
		}
		if actor.M.Frame().Dialog != nil {
			actor.Press("esc")
		}
	}
}

func TestNoSecretReachesAnAudienceBeforeY(t *testing.T) {
	for seed := range uint64(labtest.Size(3, 60)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Chdir(t.TempDir())
			random := rand.New(rand.NewPCG(seed, 190))
			secrets, c := generateSecrets(random), beginSavedClass(t, nil)
			var student seated
			for meeting := range 3 {
				t.Log(secrets.text())
				lesson := secrets.save(t)
				if isHomework := seed%3 == 2; isHomework {
					c.homework = []*walkthrough.Lesson{lesson}
				} else {
					c.lesson = lesson
				}
				if meeting == 0 {
					c.start("first", true)
					checkHandout(t, lesson)
				} else {
					c.restart(student)
				}
				student = c.join("anna")
				if meeting == 0 && c.homework != nil {
					student.Enter("walk secrets")
				}
				playSecretClass(c, student, random, len(lesson.Steps))
				secrets.edit()
			}
		})
	}
}

// beginSecretClass returns a class at a task, and a student who follows. The steps of these kinds come after the task.
func beginSecretClass(t *testing.T, kinds ...string) (*savedClass, *secretLesson, seated) {
	t.Chdir(t.TempDir())
	secrets := &secretLesson{steps: []secretStep{{number: 1, kind: "task"}}}
	for i, kind := range kinds {
		secrets.steps = append(secrets.steps, secretStep{number: i + 2, kind: kind})
	}
	c := beginSavedClass(t, secrets.save(t))
	return c, secrets, c.join("anna")
}

func TestAnEditDoesNotMakeAResumedClassRunASkippedSolution(t *testing.T) {
	c, secrets, anna := beginSecretClass(t, "text")
	c.teacher.Press("X")
	anna.follow()
	anna.Press("a")
	secrets.steps = slices.Insert(secrets.steps, 1, secretStep{number: 3, kind: "question"})
	c.lesson = secrets.save(t)
	c.restart(anna)
	anna = c.join("anna")
	for _, user := range []*program{c.teacher, anna.program} {
		if where := findMarker(user); where != "" {
			t.Errorf("the solution is in %s", where)
		}
	}
	c.teacher.Shows("3 of 3")
}

func TestYAsksAndThenOpensTheLaterStepsAlsoForAResumedClass(t *testing.T) {
	c, _, anna := beginSecretClass(t, "commands")
	c.teacher.Press("Y")
	c.teacher.Shows("show the solution?")
	if where := findMarker(c.teacher); where != "" {
		t.Fatalf("before the answer, the solution is in %s", where)
	}
	c.teacher.Press("y")
	c.teacher.PlayToTheEnd()
	c.teacher.Shows("The trick is zq.")
	c.teacher.Press("X")
	anna.follow()
	anna.Press("a")
	c.restart(anna)
	anna = c.join("anna")
	c.teacher.Shows("Step 2 zq")
	anna.Shows("yours", "Step 2 zq")
	if findMarker(anna.program) == "" {
		t.Error("the judge does not find the solution")
	}
}

// removeKey makes a file look as if a release without this key had written it.
func removeKey(t *testing.T, file classfile.File, key string) {
	var content json.RawMessage
	if err := file.Read(&content); err != nil || !strings.Contains(string(content), strconv.Quote(key)) {
		t.Fatalf("%v: the file has no %s:\n%s", err, key, content)
	}
	if err := file.Write([]byte(strings.ReplaceAll(string(content), strconv.Quote(key), `"unused"`))); err != nil {
		t.Fatal(err)
	}
}

func TestAClassOfAnOlderReleaseStaysBehindTheSolutionThatItWasShown(t *testing.T) {
	c, _, anna := beginSecretClass(t, "commands")
	c.teacher.Press("Y", "y", "X")
	anna.follow()
	anna.Press("a")
	anna.Enter("put mine 1")
	c.restart(anna)
	removeKey(t, c.hall.files.Class(), "known")
	removeKey(t, c.hall.files.Place("anna"), "known")
	c.start("third", true)
	c.teacher.Shows("Step 2 zq")
	anna = c.join("anna")
	anna.Lacks("not restored")
	anna.Do("settle", `expect node(2).kv["mine"] == "1"`)
}

func TestNobodyGetsTheStepsThatAStudentsSolutionHasOpened(t *testing.T) {
	c, _, anna := beginSecretClass(t, "commands")
	ben := c.join("ben")
	anna.Press("a")
	anna.Enter("put k1 done", "settle")
	anna.Press("X")
	anna.Shows("Step 2 zq")
	c.teacher.chooseRow("look at the cluster")
	c.teacher.Press("y")
	c.teacher.chooseRow("show this cluster")
	c.teacher.Press("y")
	c.teacher.Shows("student 1, shown to the class", "Solved in")
	ben.follow()
	ben.Press("a")
	ben.openStep(1)
	ben.Shows("solve the task first")
	for _, user := range []*program{c.teacher, ben.program} {
		if where := findMarker(user); where != "" {
			t.Errorf("a secret is in %s", where)
		}
	}
}

func TestAPresenterWithoutAClassPlaysAWithheldSolutionOnlyWithY(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	secrets := &secretLesson{steps: []secretStep{{number: 1, kind: "task"}, {number: 2, kind: "commands"}}}
	progress, _ := walkthrough.OpenProgress("")
	p := openOnStage(t, lessons.Show(lessons.Walk{Lesson: secrets.save(t), Progress: progress, Presents: walkthrough.Present("presented.toml")}))
	for range 4 {
		if p.Press("pgdown"); findMarker(p) != "" {
			t.Fatalf("the clicker has brought the solution to %s", findMarker(p))
		}
	}
	p.Shows("The end")
	p.Press("pgup", "Y")
	p.Shows("show the solution?")
}

func TestAReloadedLessonKeepsWhatWasShownAndOpensNoOtherTask(t *testing.T) {
	c, secrets, _ := beginSecretClass(t, "commands")
	c.teacher.Enter("put k1 done", "settle", "walk secrets.md step 2")
	c.teacher.Shows("Step 2 zq")

	secrets.steps[0].number = 7 // another goal in the same place
	secrets.save(t)
	c.teacher.Enter("walk secrets.md step 2")
	c.teacher.Shows("Step 7", "need its solution")
}

func TestATextThatQuotesASolutionIsClosed(t *testing.T) {
	for text, isClosed := range map[string]bool{"So `campaign 2` wins.": true, "Let it settle, and campaign 20 times.": false} {
		_, s := beginExam(t, "```raft\nput x 1\nsettle\n```\nDone.", text)
		if s.Press("X"); strings.Contains(s.M.View(), "Afterwards") == isClosed {
			t.Errorf("after a task, the step %q gives\n%s", text, s.M.View())
		}
	}
}

func TestTheProjectorGetsAStudentsSolutionWithoutTheTextBelowTheTask(t *testing.T) {
	c, _, anna := beginSecretClass(t)
	anna.Press("a")
	anna.Enter("put k1 done", "settle")
	anna.Shows("The trick is zq.")
	c.teacher.chooseRow("look at the cluster")
	c.teacher.Press("y")
	if c.teacher.Shows("student 1", "Solved in"); findMarker(c.teacher) != "" {
		t.Errorf("a secret is in %s", findMarker(c.teacher))
	}
}

func TestAPresenterGetsNoSearchedMoveOfAWithheldTask(t *testing.T) {
	c, _, _ := beginSecretClass(t)
	c.teacher.Press("I", "I")
	c.teacher.Shows("no further hint")
}

func TestAVoteKeepsItsRightAnswerWhileItsStepIsClosed(t *testing.T) {
	c, secrets, anna := beginSecretClass(t, "question")
	c.teacher.Press("Y", "y", "X")
	anna.follow()
	anna.choose("this")
	c.answer(1, anna)
	secrets.steps[0].number = 7
	c.lesson = secrets.save(t)
	c.restart(anna)
	anna = c.join("anna")
	c.teacher.Press("X")
	anna.follow()
	anna.Shows("1 of 1 question answered right")
}
