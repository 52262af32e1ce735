package class

import (
	"context"
	"encoding/csv"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/schollz/progressbar/v3"

	"raftviz/cluster/grade"
	"raftviz/cluster/labtest"
	"raftviz/internal/gradebook"
	"raftviz/internal/gradebook/grader"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/journal"
	"raftviz/walkthrough"
)

// This file tests the law of the marks: whatever happens to the server, grade gives those of a plain ledger.

// plainLedger is the test's own record of a term. It uses no code of the product.
type plainLedger struct {
	answers []plainAnswer
	// solved has the time of each student's first solution.
	solved map[string]time.Time
}

// plainAnswer is an answer from before its result. who is a student with a key, or else one place.
type plainAnswer struct {
	student, who, question string
	class                  int
	isRight                bool
	at                     time.Time
}

// marks returns a student's point for the task, their right answers, and the number of questions.
func (l *plainLedger) marks(student string, due time.Time) string {
	questions, standing := map[string]bool{}, map[[2]string]bool{}
	for _, a := range l.answers {
		questions[a.question] = true
		if a.student == student && !a.at.After(due) {
			standing[[2]string{a.question, a.who}] = a.isRight
		}
	}
	point := 0
	if at, hasSolved := l.solved[student]; hasSolved && !at.After(due) {
		point = 1
	}
	return fmt.Sprintf("%d points, %d of %d right", point, countRight(standing), len(questions))
}

// countRight counts the right answers, by question and place. A question is answered by the first place that has an answer to
// it, in the order of places that is best for the student.
func countRight(standing map[[2]string]bool) (most int) {
	for first := range standing {
		right, rest := 0, maps.Clone(standing)
		for key, isRight := range standing {
			if _, isAnswered := standing[[2]string{key[0], first[1]}]; isAnswered {
				delete(rest, key)
			}
			if key[1] == first[1] && isRight {
				right++
			}
		}
		most = max(most, right+countRight(rest))
	}
	return most
}

// term is a series of classes with one lesson and one folder of hand-ins.
type term struct {
	*savedClass
	random  *rand.Rand
	hasKeys bool
	now     time.Time
	// The lesson has an introduction or none, and its options in one of two orders. versions counts how often each question
	// was replaced.
	hasIntro, isReversed bool
	versions             [2]int
	path                 string
	isPresented          bool

	// class counts the classes. seats has the connected students by their place.
	class int
	seats map[string]seated
	// seen has who has seen the result of a question, and shown the class that has.
	seen  map[[2]string]bool
	shown map[string]int
	plainLedger
}

func (c *term) title(question int) string {
	return fmt.Sprintf("Question %d.%d", question, c.versions[question])
}

// stepOf returns the step of a question. The task is the third one.
func (c *term) stepOf(question int) int {
	if c.hasIntro {
		return question + 1
	}
	return question
}

func (c *term) writeLesson() *walkthrough.Lesson {
	text := "+++\ntitle = 'Quiz'\nlang = 'en'\nminutes = 1\ncluster = 'nodes=2 seed=1'\n+++\n"
	if c.hasIntro {
		text += "## Welcome\nHello.\n"
	}
	for question, version := range c.versions {
		options := []string{"- [x] right", "- wrong", fmt.Sprintf("- other %d.%d", question, version)}
		if c.isReversed {
			slices.Reverse(options)
		}
		text += fmt.Sprintf("## %s\n```question ordered\nWhich?\n%s\n```\n", c.title(question), strings.Join(options, "\n"))
	}
	text += "## Task\n```raft\ncluster nodes=2 seed=2\nsettle\n```\n```task\nElect n2.\nstudent\nexpect leader == 2\nsolution:\ncampaign 2\nsettle\n```\n"
	if err := os.WriteFile(c.path, []byte(text), 0o600); err != nil {
		c.t.Fatal(err)
	}
	l, err := walkthrough.Open(c.path, nil)
	if err != nil {
		c.t.Fatal(err)
	}
	return l
}

// serve starts a server, which does not know what the last one had in memory. It has a random deadline, or keeps its last.
func (c *term) serve(resumes bool) {
	c.lesson, c.homework, c.seats = c.writeLesson(), nil, map[string]seated{}
	if !c.isPresented {
		c.lesson, c.homework = nil, []*walkthrough.Lesson{c.lesson}
	}
	c.start("code", resumes)
	clock := func() time.Time { return c.now }
	c.hall.votes.now, c.hall.folder.Now = clock, clock
	switch c.random.IntN(3) {
	case 0:
		c.hall.SetDue(new(c.now.Add(time.Duration(c.random.IntN(5)) * time.Minute)))
	case 1:
		c.hall.SetDue(nil)
	}
	c.saveOnce()
}

// saveOnce does what the server does in the background.
func (c *savedClass) saveOnce() {
	ended, cancel := context.WithCancel(c.t.Context())
	cancel()
	c.hall.SaveChanges(ended)
}

// kill ends the server in the middle of a line.
func (c *term) kill() {
	for _, dir := range []string{c.state, c.handIns} {
		if file, err := os.OpenFile(filepath.Join(dir, journal.FileName), os.O_WRONLY|os.O_APPEND, 0); err == nil && c.random.IntN(2) == 0 {
			_, _ = file.WriteString(`{"class":"torn","n":`)
			_ = file.Close()
		}
	}
}

func (c *term) edit() {
	switch question := c.random.IntN(4); question {
	case 2:
		c.hasIntro = !c.hasIntro
	case 3:
		c.isReversed = !c.isReversed
	default:
		c.answers = slices.DeleteFunc(c.answers, func(a plainAnswer) bool { return a.class == c.class && a.question == c.title(question) })
		c.versions[question]++
	}
}

// login returns a student in one of their places. Without keys, the second place can be that of somebody who uses their name.
func (c *term) login(student string) (s seated, who string) {
	key, place := GuestKey{}, fmt.Sprint(student, c.random.IntN(2))
	who = fmt.Sprint(place, " in ", c.class)
	if c.hasKeys {
		key, place, who = GuestKey{"SHA256:" + student, func() string { return student }}, student, student
	}
	if _, isConnected := c.seats[place]; !isConnected {
		c.seats[place] = c.joinWithKey(place, key)
		c.seats[place].closeNews()
		for range 2 { // a name that is in use must be given twice
			_ = c.seats[place].seat.guest.student.SetName(student)
		}
	}
	c.look(c.seats[place], who)
	return c.seats[place], who
}

func (c *term) answer(student string, question int) {
	s, who := c.login(student)
	title, option := c.title(question), []string{"right", "wrong"}[c.random.IntN(2)]
	if c.shown[title] == c.class {
		return
	}
	c.showStep(s, c.stepOf(question))
	s.choose(option)
	if !c.seen[[2]string{who, title}] {
		c.answers = append(c.answers, plainAnswer{student, who, title, c.class, option == "right", c.now})
	}
	c.t.Logf("%s chooses the %s option of %s", who, option, title)
	if c.random.IntN(3) == 0 {
		c.showResult(s, who, title)
	}
}

var shownResult = regexp.MustCompile(`(?s)(Question \d\.\d+).*│ [✓→] [ █\d]*right`)

// look notes the result that a student's screen shows.
func (c *term) look(s seated, who string) {
	if m := shownResult.FindStringSubmatch(ansi.Strip(s.M.View())); m != nil {
		c.seen[[2]string{who, m[1]}] = true
	}
}

func (c *term) showResult(s seated, who, title string) {
	c.t.Log("the result is asked for")
	if !c.isPresented {
		s.Press(" ")
		c.look(s, who) // the result stays hidden while an earlier question is open
		s.leaveOwnScreens()
		return
	}
	c.teacher.Press(" ")
	c.shown[title] = c.class
	for _, a := range c.answers {
		if a.class == c.class && a.question == title {
			c.seen[[2]string{a.who, title}] = true
		}
	}
}

func (c *term) solveTask(student string) {
	s, who := c.login(student)
	c.showStep(s, c.stepOf(len(c.versions)))
	c.solve(s, c.random.IntN(3))
	if _, hasSolved := c.solved[student]; !hasSolved {
		c.solved[student] = c.now
	}
	c.t.Logf("%s solves the task", who)
}

var termStudents = []string{"Anna", "Ben", "Carol"}

func (c *term) act() {
	c.now = c.now.Add(time.Minute)
	student := termStudents[c.random.IntN(len(termStudents))]
	switch action := c.random.IntN(12); action {
	case 0:
		c.solveTask(student)
	case 1, 2:
		c.kill()
		if action == 2 {
			c.edit()
		}
		c.t.Logf("resumed with the questions %v; introduction: %v; reversed: %v", c.versions, c.hasIntro, c.isReversed)
		c.serve(true)
	default:
		c.answer(student, c.random.IntN(len(c.versions)))
	}
}

// grade returns the marks of raftviz grade, by student.
func (c *term) grade(due time.Time) map[string]string {
	exam, err := grader.OpenExam(c.path, "en")
	if err != nil {
		c.t.Fatal(err)
	}
	var table strings.Builder
	g := grader.Grader{
		Exam: exam, ExamName: c.path, Flags: grader.Flags{CSV: true, Time: time.Hour, Due: &due}, Language: lang.English,
		Stdout: &table, Stderr: io.Discard,
		RunScript: func(_ context.Context, file string) ([]grade.Mark, error) { return exam.Run(file, 1000) },
		ReadKeys:  func(string) ([]gradebook.Key, error) { return nil, nil },
		NewBar:    func(total int64, _, _ string) *progressbar.ProgressBar { return progressbar.DefaultSilent(total) },
	}
	_ = g.Grade(c.t.Context(), []string{c.handIns}) // not everybody has all points
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(table.String(), "\ufeff"))).ReadAll()
	if err != nil || rows == nil {
		c.t.Fatalf("the table is %q (error: %v)", &table, err)
	}
	marks := map[string]string{}
	for _, row := range rows[1:] {
		cell := func(heading string) (number int) {
			if i := slices.Index(rows[0], heading); i >= 0 {
				number, _ = strconv.Atoi(row[i])
			}
			return number
		}
		marks[row[0]] = fmt.Sprintf("%d points, %d of %d right", cell("total"), cell("quiz: right answers"), cell("quiz: questions"))
	}
	return marks
}

func TestTheMarksAreThoseOfAPlainLedger(t *testing.T) {
	const actsOfAClass = 12
	for seed := range uint64(labtest.Size(4, 60)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Setenv("XDG_STATE_HOME", t.TempDir())
			begin := time.Date(2120, 3, 21, 12, 0, 0, 0, time.UTC)
			c := &term{
				savedClass: &savedClass{t: t, state: filepath.Join(t.TempDir(), "class"), handIns: t.TempDir()},
				random:     rand.New(rand.NewPCG(seed, 3)), hasKeys: seed%2 == 0, now: begin, path: filepath.Join(t.TempDir(), "quiz.md"),
				seen: map[[2]string]bool{}, shown: map[string]int{}, plainLedger: plainLedger{solved: map[string]time.Time{}},
			}
			for c.class = 1; c.class <= 2; c.class++ {
				c.isPresented = c.class == 1 && seed%4 < 2
				c.serve(false)
				for range actsOfAClass {
					c.act()
				}
				c.kill()
			}
			for _, due := range []time.Time{begin.Add(time.Duration(c.random.IntN(2*actsOfAClass)) * time.Minute), c.now} {
				got := c.grade(due)
				for _, student := range termStudents {
					want := c.marks(student, due)
					if hasRow := got[student] != ""; hasRow && got[student] != want || !hasRow && !strings.HasPrefix(want, "0 points, 0 of") {
						t.Errorf("at %v, %s has %q, want %q", due.Sub(begin), student, got[student], want)
					}
				}
			}
		})
	}
}
