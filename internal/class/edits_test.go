package class

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/lessons"
	"raftviz/walkthrough"
)

// draft is the text of a lesson in parts. Each step with commands starts its own cluster, so that steps can move.
type draft struct {
	withholds bool
	steps     []*draftStep
}

type draftStep struct {
	title, body string
	// hasChanged is set after an edit of the meaning of its question or task.
	hasChanged bool
}

const (
	ownCluster = "~~~raft\ncluster nodes=3 seed=1\nsettle\ncampaign 1\nsettle\n"
	// secret is a command of a solution that no student types.
	secret = "put secret 1"
)

func draftTask(key string) string {
	return ownCluster + fmt.Sprintf("~~~\n\n~~~task\nWrite %[1]s.\nstudent faults=0\nexpect node(2).kv[%[1]q] == \"1\"\nhint: Use put.\n"+
		"solution:\n%[2]s\nput %[1]s 1\nsettle\n~~~\n", key, secret)
}

func newDraft() *draft {
	question := "~~~question\nWhich fruit has n2?\n"
	for _, fruit := range []string{"apple", "banana", "cherry", "damson"} {
		question += fmt.Sprintf("- %[1]s :: node(2).kv[\"x\"] == %[1]q\n", fruit)
	}
	return &draft{steps: []*draftStep{
		{title: "Start", body: "Hello.\n"},
		{title: "Fruit", body: question + "~~~\n\n" + ownCluster + "---\nput x apple\nsettle\n~~~\n"},
		{title: "First", body: draftTask("a")}, {title: "Second", body: draftTask("b")},
		{title: "End", body: "Bye.\n"},
	}}
}

func (d *draft) parse(t *testing.T) *walkthrough.Lesson {
	t.Helper()
	text := fmt.Sprintf("+++\ntitle = 'Draft'\nlang = 'en'\nminutes = 1\nwithhold = %v\n+++\n", d.withholds)
	for _, s := range d.steps {
		text += "\n## " + s.title + "\n\n" + s.body
	}
	lesson, err := walkthrough.Parse("draft.md", text)
	if err != nil {
		t.Fatal(err, text)
	}
	return lesson
}

// edit makes one random edit, and describes it. A step gets a new title or a new meaning, but not both: it would be another step.
func (d *draft) edit(random *rand.Rand, number int) string {
	at := random.IntN(len(d.steps))
	s, title := d.steps[at], fmt.Sprint("New ", number)
	isRenamed := strings.HasPrefix(s.title, "New")
	switch kind := random.IntN(8); {
	case kind == 0:
		bodies := []string{"Text.\n", ownCluster + "crash 2\n~~~\n", draftTask(fmt.Sprint("k", number))}
		d.steps = slices.Insert(d.steps, random.IntN(len(d.steps)+1), &draftStep{title: title, body: bodies[random.IntN(len(bodies))]})
		return "insert " + title
	case kind == 1:
		d.steps = slices.Insert(slices.Delete(d.steps, at, at+1), random.IntN(len(d.steps)), s)
		return "move " + s.title
	case kind == 2 && !strings.Contains(s.body, "~~~"):
		d.steps = slices.Delete(d.steps, at, at+1)
		return "delete " + s.title
	case kind == 3 && !s.hasChanged:
		s.title = title
		return "rename to " + title
	case kind == 4 && !isRenamed:
		return s.changeMeaning(random)
	case kind == 5:
		d.withholds = true
		return "withhold"
	case kind == 6:
		s.body = strings.NewReplacer("Which fruit", "What fruit", "Write ", "Store ", "- cherry ", "- a cherry ").Replace(s.body)
		return "reword " + s.title
	}
	d.steps = slices.Insert(d.steps, 0, &draftStep{title: title, body: "Welcome.\n"})
	return "begin with " + title
}

func (s *draftStep) changeMeaning(random *rand.Rand) string {
	edits := [][]string{
		{`== "cherry"`, `== "quince"`, "faults=0", "faults=1"},
		{"put x apple", "put x cherry", "campaign 1", "campaign 3"},
		{`== "banana"`, `== "damson"`, `== "damson"`, `== "banana"`, "seed=1", "seed=2"},
	}
	edit := edits[random.IntN(len(edits))]
	if strings.Contains(s.body, "~~~question") {
		edit = edit[:len(edit)-2]
	}
	if !s.hasChanged { // a second edit could undo the first
		before := s.body
		s.body = strings.NewReplacer(edit...).Replace(before)
		s.hasChanged = s.body != before
	}
	return fmt.Sprintf("replace %q in %s", edit, s.title)
}

func (c *savedClass) turnTo(title string) {
	step := slices.IndexFunc(c.lesson.Steps, func(s walkthrough.Step) bool { return s.Title == title })
	c.teacher.Press("L")
	c.teacher.Press(slices.Repeat([]string{"down"}, step-c.teacher.M.Mode().Lesson().Step)...)
	c.teacher.Press("enter")
}

// follow shows a student's screen of the class what the presenter shows.
func (s seated) follow() {
	s.Send(func() { followedBy(s.All()[0]).take(s.All()[0], s.seat.guest.hall.stage.get()) })
}

// listVotes returns the texts of the options for which the class has voted.
func (c *savedClass) listVotes() (texts []string) {
	for _, q := range c.hall.votes.listVoted() {
		for _, choice := range c.hall.votes.choicesOn(q) {
			texts = append(texts, walkthrough.Block{Spans: c.lesson.Steps[q.Step].Question.Options[choice.Options()[0]].Text}.String())
		}
	}
	return texts
}

// checkHidden checks that no branch of the student has the secret.
func (s seated) checkHidden() {
	s.T.Helper()
	current := s.M.Viewer.State().Branch.Name
	for _, b := range s.M.Viewer.State().Branches {
		s.Do("branch " + b.Name)
		if script, err := s.M.Saved(); err != nil || strings.Contains(script, secret) {
			s.T.Errorf("%v: the branch %s has\n%s", err, b.Name, script)
		}
	}
	s.Do("branch " + current)
}

// beginDraft returns a class at the second task. Anna has voted for banana, and has a hint and one move there.
func beginDraft(t *testing.T, d *draft) (*savedClass, seated) {
	c := beginSavedClass(t, d.parse(t))
	c.turnTo("Fruit")
	for lessons.HasMoreText(c.teacher.M) {
		c.teacher.Press(" ")
	}
	anna := c.join("anna")
	isBanana := func(o walkthrough.Option) bool { return strings.Contains(o.Right, "banana") }
	anna.Press(fmt.Sprint(slices.IndexFunc(c.lesson.Steps[1].Question.Options, isBanana) + 1))
	c.turnTo("Second")
	anna.follow()
	anna.Press("a", "I")
	anna.Enter("hand-in Anna", "put b 1")
	return c, anna
}

func TestGeneratedEditsOfALessonKeepWhatTheyDoNotChange(t *testing.T) {
	for seed := range labtest.Size(3, 50) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			d, random := newDraft(), rand.New(rand.NewPCG(uint64(seed), 156))
			question, task := d.steps[1], d.steps[3]
			c, anna := beginDraft(t, d)
			for number := range 1 + random.IntN(6) {
				t.Log(d.edit(random, number))
				c.lesson = d.parse(t)
				if random.IntN(3) == 0 { // a meeting without Anna
					c.restartWithout(anna)
				}
			}
			c.restartWithout(anna)
			if title := c.teacher.M.Mode().Lesson().Current().Title; title != task.title {
				t.Errorf("the teacher is at %q, want %q", title, task.title)
			}
			c.checkReturn(d, question, task)
		})
	}
}

// restartWithout resumes the class. It saves a student only if they belong to the server that ends.
func (c *savedClass) restartWithout(s seated) {
	if s.seat.guest.hall == c.hall {
		s.save()
	}
	c.restart()
}

func (c *savedClass) checkReturn(d *draft, question, task *draftStep) {
	anna := c.join("anna")
	anna.Resize(120, 40)
	wantVotes := []string{"banana"}
	if question.hasChanged {
		wantVotes = nil
		anna.Shows("Your vote in step 2 is dropped")
	}
	if votes := c.listVotes(); !slices.Equal(votes, wantVotes) {
		c.t.Errorf("the votes are %q, want %q", votes, wantVotes)
	}
	if task.hasChanged {
		anna.Shows(":branch task shows them")
	}
	c.restart(anna) // the restored screen is saved too
	anna = c.join("anna")
	anna.Resize(120, 40)
	anna.Lacks("has changed")
	if d.withholds {
		anna.checkHidden()
	}
	if title := anna.M.Mode().Lesson().Current().Title; title != task.title {
		c.t.Errorf("Anna is at %q, want %q", title, task.title)
	}
	if task.hasChanged {
		anna.Enter("put b 1")
	} else {
		anna.checkAttempt()
	}
	anna.Enter("settle")
	anna.Shows("is handed in as Anna")
}

// beginAtFirst returns a class at the first task of a draft, which Anna has opened.
func beginAtFirst(t *testing.T, d *draft) (*savedClass, seated) {
	c := beginSavedClass(t, d.parse(t))
	c.turnTo("First")
	anna := c.join("anna")
	anna.Press("a")
	return c, anna
}

func TestASolutionStaysWithheldAfterARestart(t *testing.T) {
	for _, wasWithheld := range []bool{false, true} {
		d := newDraft()
		d.withholds = wasWithheld
		c, anna := beginAtFirst(t, d)
		d.withholds = true
		c.lesson = d.parse(t)
		c.restart(anna)
		anna = c.join("anna")
		anna.closeNews()
		anna.Press("X")
		anna.Shows("Write b.")
		anna.checkHidden()
	}
}

func TestABranchAfterASolutionThatIsWithheldNowStaysWithTheTeacher(t *testing.T) {
	for _, isEditedBefore := range []bool{false, true} {
		d := newDraft()
		c, anna := beginAtFirst(t, d)
		anna.Press("Y", "y")
		anna.PlayToTheEnd()
		anna.Do("put mine 1")
		if isEditedBefore { // the branch loses its parent
			d.steps = d.steps[1:]
			c.lesson = d.parse(t)
			c.restart(anna)
			anna = c.join("anna")
		}
		d.withholds = true
		c.lesson = d.parse(t)
		c.restart(anna)
		anna = c.join("anna")
		anna.Shows("a part of your work", "is not restored")
		anna.Press("esc")
		anna.checkHidden()
		anna.Lacks("secret")
		c.checkKeptCopy("anna", "put mine 1")
	}
}

func TestAStudentGoesBackToASkippedTaskWhoseSolutionIsWithheldNow(t *testing.T) {
	d := newDraft()
	d.steps[3].body = strings.Replace(d.steps[3].body, ownCluster, "~~~raft\nrun 1\n", 1) // it builds on the first task
	c, anna := beginAtFirst(t, d)
	anna.Press("X")
	anna.Enter("put b 1")
	d.withholds = true
	c.lesson = d.parse(t)
	c.restart(anna)
	anna = c.join("anna")
	anna.Press("esc")
	anna.Shows("Write a.")
	anna.checkHidden()
}

// rejoinProgress returns the progress in the lesson that a place has before its screens open.
func (c *savedClass) rejoinProgress(place string) walkthrough.Reached {
	seat := &Seat{guest: newGuest(c.hall, GuestKey{}, Terminal{}, Return{Place: place})}
	c.hall.enter(seat)
	seat.resumePlace()
	return seat.guest.progress.Of(c.lesson)
}

func TestSolvedTasksOfTheProgressFollowTheirSteps(t *testing.T) {
	d := newDraft()
	c, anna := beginAtFirst(t, d)
	anna.seat.guest.progress.Set(c.lesson, walkthrough.Reached{Step: 3, Solved: map[string]int{"2": 5}})
	d.steps = slices.Insert(d.steps, 0, &draftStep{title: "Welcome", body: "Hello.\n"})
	c.lesson = d.parse(t)
	c.restart(anna)
	if r := c.rejoinProgress("anna"); r.Step != 4 || r.Moves(3) != 5 || r.Moves(2) != 0 {
		t.Errorf("the progress is %+v", r)
	}
}

func TestTheFirstRoundOfAVoteFollowsItsOptions(t *testing.T) {
	d := newDraft()
	c, anna := beginDraft(t, d)
	c.teacher.Press("L", "up", "up", "enter")
	for lessons.HasMoreText(c.teacher.M) {
		c.teacher.Press(" ")
	}
	c.teacher.Press("A", "v")
	for step := range 4 { // each position has its own order of the options
		d.steps = slices.Insert(d.steps, 0, &draftStep{title: fmt.Sprint("New ", step), body: "Hello.\n"})
		c.lesson = d.parse(t)
		c.restartWithout(anna)
		b := c.teacher.role().ballot
		option := c.lesson.Steps[b.repeated.Step].Question.Options[slices.Index(b.earlier[:], 1)]
		if !strings.Contains(option.Right, "banana") || !slices.Equal(c.listVotes(), []string{"banana"}) {
			t.Errorf("the earlier vote is for %s, and the votes are %q", option.Right, c.listVotes())
		}
	}
}

func TestTheTeacherLearnsOfChangesAndDamageBeforeTheQuestion(t *testing.T) {
	d := newDraft()
	c, anna := beginDraft(t, d)
	c.join("ben")
	c.restart(anna)
	if c.checkSaid("student 1 · Anna", "student 2 · no name yet"); strings.Contains(c.said, "warning") {
		t.Errorf("the start says %s", c.said)
	}
	d.steps[1].changeMeaning(rand.New(rand.NewPCG(1, 1)))
	c.lesson = d.parse(t)
	c.restart()
	c.checkSaid("the lesson has changed", `the question of "Fruit" has changed, so its votes are dropped`)

	class, ben := string(c.hall.files.Class()), string(c.hall.files.Place("ben"))
	if err := cmp.Or(os.Truncate(class, 20), os.Truncate(ben, 20)); err != nil {
		t.Fatal(err)
	}
	c.start("third", true)
	c.checkSaid(class+" cannot be used", "the code is new", ben+" cannot be used", "student 1 · Anna")
}

func TestAWithholdingLessonLetsAStudentStayBeyondASolvedTask(t *testing.T) {
	d := newDraft()
	d.withholds, d.steps[3].body = true, strings.Replace(d.steps[3].body, ownCluster, "~~~raft\nrun 1\n", 1)
	c, anna := beginAtFirst(t, d)
	anna.Enter("put a 1", "settle")
	anna.Press("X", "y", "I")
	anna.Enter("put b 1")
	d.steps = d.steps[1:]
	c.lesson = d.parse(t)
	c.restart(anna)
	anna = c.join("anna")
	anna.closeNews()
	anna.checkAttempt()
}

func TestThePresenterDoesNotResumeAtASolutionThatIsWithheldNow(t *testing.T) {
	d := newDraft()
	c, _ := beginAtFirst(t, d)
	c.teacher.Press("Y")
	c.teacher.PlayToTheEnd()
	c.teacher.Shows(secret)
	d.withholds = true
	c.lesson = d.parse(t)
	c.restart()
	c.teacher.Lacks(secret)
}

func TestMovesSurviveThatADeletedStepLeadsToAnotherTask(t *testing.T) {
	d := newDraft()
	d.steps = slices.Insert(d.steps, 3, &draftStep{title: "Between", body: "Text.\n"})
	c, anna := beginAtFirst(t, d)
	anna.Enter("put mine 1")
	anna.Press("X")
	d.steps = slices.Delete(d.steps, 3, 4)
	c.lesson = d.parse(t)
	c.restart(anna)
	anna = c.join("anna")
	anna.closeNews()
	anna.Do("branch task", "settle", `expect node(2).kv["mine"] == "1"`)
}

func TestWorkOnALessonThatIsGoneComesBackAsALab(t *testing.T) {
	for _, withholds := range []bool{false, true} {
		d := newDraft()
		c, anna := beginAtFirst(t, d)
		anna.Press("X")
		anna.Enter("put mine 1")
		d.withholds = withholds
		c.lesson = d.parse(t)
		c.lesson.File = "renamed.md"
		c.restart(anna)
		c.checkSaid("no longer has the lesson")
		anna = c.join("anna")
		anna.Shows("The lesson is gone")
		anna.closeNews()
		if withholds {
			anna.checkHidden()
		}
		anna.Do("branch "+anna.M.Viewer.State().Branches[len(anna.M.Viewer.State().Branches)-1].Name, "settle", `expect node(2).kv["mine"] == "1"`)
	}
}

func TestAVoteIsDroppedIfTheConditionsAreSwapped(t *testing.T) {
	d := newDraft()
	c, anna := beginDraft(t, d)
	d.steps[1].body = strings.NewReplacer(`== "banana"`, `== "damson"`, `== "damson"`, `== "banana"`).Replace(d.steps[1].body)
	c.lesson = d.parse(t)
	c.restart(anna)
	c.join("anna").Shows("Your vote in step 2 is dropped")
}
