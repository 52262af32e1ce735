package class

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/walkthrough"
)

// This file tests the law of a class: no accident changes a student's score, votes or tasks.

// pupil is a person of a generated class.
type pupil struct {
	// seated is zero while they have no seat.
	seated
	name, place string
	// lost has the numbers of their places that the teacher has not yet given back, the newest last.
	lost []int
	// chosen has their last option, and moves their shortest solution, by step. The test notes both, and not the class.
	chosen map[int]string
	moves  map[int]int
}

// meeting is a generated class. Two meetings with the same seed do the same work.
type meeting struct {
	*savedClass
	pupils []*pupil
	work   *rand.Rand
	// step is that of the last work.
	step int
	// asked has the steps at which the presenter has got a vote.
	asked map[int]bool
}

func beginMeeting(t *testing.T, seed uint64, isHomework bool) *meeting {
	c := &meeting{savedClass: beginQuiz(t, isHomework), asked: map[int]bool{}, work: rand.New(rand.NewPCG(seed, 1))}
	for _, name := range []string{"Anna", "Ben"} {
		c.pupils = append(c.pupils, &pupil{name: name, place: name, chosen: map[int]string{}, moves: map[int]int{}})
	}
	return c
}

// connect brings a pupil back to their newest place.
func (c *meeting) connect(p *pupil) {
	if p.seat == nil {
		p.seated = c.joinWithRelay(p.place)
	}
	p.seat.guest.line.Store(&line{})
	p.closeNews()
}

// act lets a pupil answer a question or solve a task.
func (c *meeting) act() {
	p := c.pupils[c.work.IntN(len(c.pupils))]
	if c.work.IntN(3) > 0 {
		c.step = c.work.IntN(len(quizHasTask))
	}
	option, ticks, repeats := []string{"right", "wrong"}[c.work.IntN(2)], c.work.IntN(2), c.work.IntN(5) == 0
	c.t.Logf("%s works on step %d: %s option, %d ticks, repeats %v", p.name, c.step+1, option, ticks, repeats)
	c.connect(p)
	c.showStep(p.seated, c.step)
	if quizHasTask[c.step] {
		c.solve(p.seated, ticks)
		if best := p.moves[c.step]; best == 0 || 2+ticks < best {
			p.moves[c.step] = 2 + ticks
		}
		return
	}
	p.choose(option)
	p.chosen[c.step] = option
	if c.lesson != nil {
		c.asked[c.step] = true
	}
	if repeats && c.lesson != nil {
		c.teacher.Press("A", "v")
	}
}

// disturb causes an accident, or repairs one.
func (c *meeting) disturb(random *rand.Rand) {
	p := c.pupils[random.IntN(len(c.pupils))]
	accident := []string{"kill", "hang up", "idle", "forget", "forget", "give", "return", "none"}[random.IntN(8)]
	c.t.Logf("%s: %s", p.name, accident)
	switch {
	case accident == "kill":
		c.kill()
	case accident == "give":
		c.giveBack(p)
	case accident == "return":
		c.connect(p)
	case p.seat != nil && accident != "none":
		c.leave(p, accident)
	}
}

// leave ends the connection of a pupil. With "idle" their seat ends too, and with "forget" they lose the way to their place.
func (c *meeting) leave(p *pupil, accident string) {
	p.hangUp()
	switch accident {
	case "idle":
		p.seat.Close()
		p.seated = seated{}
	case "forget":
		p.lost, p.place, p.seated = append(p.lost, p.seat.guest.number), p.place+"+", seated{}
	}
}

func (c *meeting) kill() {
	for _, p := range c.pupils {
		if p.seat != nil {
			p.save()
		}
		p.seated = seated{}
	}
	c.restart()
}

// giveBack gives a pupil all their lost places.
func (c *meeting) giveBack(p *pupil) {
	for ; len(p.lost) > 0; p.lost = p.lost[:len(p.lost)-1] {
		c.connect(p)
		for len(p.All()) > 3 { // a guest can have only a few
			if p.M == p.All()[0] {
				p.Send(func() { p.seat.guest.screens.TakeBack() })
			}
			p.leaveScreen()
		}
		c.give(p.lost[len(p.lost)-1], p.seated)
	}
}

// finish returns what the class says about each pupil at the end of the lesson.
func (c *meeting) finish() (results []string) {
	for _, p := range c.pupils {
		c.giveBack(p)
		c.connect(p)
		p.leaveOwnScreens()
		p.Enter("hand-in " + p.name)
	}
	for _, p := range c.pupils {
		if c.lesson == nil {
			c.showResults(p.seated, slices.Sorted(maps.Keys(p.chosen))...)
		}
		c.showEnd(p.seated)
		p.checkEnd(len(c.asked))
		w, g := p.M.Mode().Lesson(), p.seat.guest
		for step, hasTask := range quizHasTask {
			if hasTask && g.student.Moves(w.Lesson.TaskID(step)) != p.moves[step] {
				c.t.Errorf("%s has no file with %d moves for step %d", p.name, p.moves[step], step+1)
			}
			q := asked{w.Lesson.Key(), step}
			results = append(results, fmt.Sprintf("%s, step %d: answer %d, vote %d, moves %d",
				p.name, step+1, w.Answers[step], c.hall.votes.choicesOn(q)[g.number], c.hall.solutionOf(g, q).moves))
		}
		end := p.M.Frame().Lesson
		results = append(results, end.Result, end.Solved)
	}
	return results
}

// checkEnd compares the last page with the pupil's work. asked is the number of a presenter's questions.
func (p *pupil) checkEnd(asked int) {
	right := 0
	for _, option := range p.chosen {
		if option == "right" {
			right++
		}
	}
	if len(p.chosen) > 0 {
		p.Shows(fmt.Sprintf("%d of %d question", right, max(asked, len(p.chosen))))
	}
	p.Shows(fmt.Sprintf("%d of 2 tasks solved", len(p.moves)))
}

func TestNoAccidentChangesAScoreAVoteOrATask(t *testing.T) {
	const acts = 8
	for seed := range uint64(labtest.Size(2, 80)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			isHomework, accidents := seed%2 == 1, rand.New(rand.NewPCG(seed, 2))
			calm, disturbed := beginMeeting(t, seed, isHomework), beginMeeting(t, seed, isHomework)
			for range acts {
				calm.act()
			}
			want := strings.Join(calm.finish(), "\n")
			for range acts {
				disturbed.act()
				disturbed.disturb(accidents)
				disturbed.disturb(accidents)
			}
			if got := strings.Join(disturbed.finish(), "\n"); got != want {
				t.Errorf("with accidents, the class has\n%s\nand without them\n%s", got, want)
			}
		})
	}
}

// quizHasTask says for each step of quiz whether it has a task, and not a question. A summary follows them.
var quizHasTask = []bool{false, true, false, true, false}

// quiz returns a lesson with three questions and two tasks. Each question has the options "right" and "wrong".
func quiz(t *testing.T) *walkthrough.Lesson {
	const (
		task     = "```raft\ncluster nodes=2 seed=%d\nsettle\n```\n```task\nElect n2.\nstudent\nexpect leader == 2\nhint: Campaign.\nsolution:\ncampaign 2\nsettle\n```\n"
		question = "```question\nWhich of %d?\n- [x] right\n- wrong\n```\n"
	)
	text := "+++\ntitle = 'Quiz'\nlang = 'en'\nminutes = 1\ncluster = 'nodes=2 seed=1'\n+++\n"
	for step, hasTask := range quizHasTask {
		block := question
		if hasTask {
			block = task
		}
		text += fmt.Sprintf("## Step %d\n"+block, step+1, step)
	}
	lesson, err := walkthrough.Parse("quiz.md", text+"## Summary\n\nThat is all.\n")
	if err != nil {
		t.Fatal(err)
	}
	return lesson
}
