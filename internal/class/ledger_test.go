package class

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/walkthrough"
)

// This file tests that each score of a generated class is that of a plain ledger of the keys. That ledger reads no screen.

// pollQuestions is the number of steps of pollLesson before its summary.
const pollQuestions = 4

// pollLesson has single and several marks in turn. The right options are 1, and 1 with 2.
func pollLesson(t *testing.T) *walkthrough.Lesson {
	const pair = "## One\n```question ordered\nWhich of %d?\n- [x] a\n- b\n- c\n```\n## Several\n```question ordered several\nWhich of %[1]d?\n- [x] a\n- [x] b\n- c\n```\n"
	l, err := walkthrough.Parse("poll.md", "+++\ntitle = 'Poll'\nlang = 'en'\nminutes = 1\n+++\n"+fmt.Sprintf(pair, 1)+fmt.Sprintf(pair, 2)+"## Summary\nThat is all.\n")
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// marks has the marked options of each question.
type marks [pollQuestions][3]bool

func (m marks) isRight(step int) bool { return m[step] == [3]bool{true, step%2 == 1, false} }

// slide is a step of pollLesson, before or after its answer.
type slide struct {
	step       int
	isAnswered bool
}

// polling is a generated class, and the plain ledger of its keys.
type polling struct {
	*meeting
	shown slide
	// seen has the slide on the screen of each place, and keys its marks.
	seen map[string]slide
	keys map[string]*marks
	// numbers has the number of each place.
	numbers map[string]string
	frozen  [pollQuestions]bool
}

func (c *polling) hasVotes(step int) bool {
	for _, m := range c.keys {
		if m[step] != [3]bool{} {
			return true
		}
	}
	return false
}

// teach lets the teacher press some keys. The first pupil is there to see the result.
func (c *polling) teach(random *rand.Rand) {
	c.arrive(c.pupils[0])
	step := c.shown.step
	switch move := random.IntN(4); {
	case move == 0:
		c.shown = slide{step: random.IntN(pollQuestions)}
		c.teacher.openStep(c.shown.step)
	case c.shown.isAnswered:
		c.shown.isAnswered = false
		c.teacher.Press("backspace")
	case move == 1:
		c.teacher.Press("A", "v")
		c.teacher.closeBoxes()
	default:
		c.shown.isAnswered, c.frozen[step] = true, true
		for !c.teacher.M.Mode().Lesson().Ran {
			c.teacher.Press(" ")
		}
	}
	c.t.Logf("the teacher shows %v", c.shown)
}

// arrive connects a pupil. A new screen has the present slide.
func (c *polling) arrive(p *pupil) {
	if p.seat == nil {
		c.seen[p.place] = c.shown
	}
	if c.connect(p); c.keys[p.place] == nil {
		c.keys[p.place], c.numbers[p.place] = &marks{}, strconv.Itoa(p.seat.guest.number)
	}
}

// vote lets a pupil press a digit, sometimes in a box, and sometimes before their screen has the teacher's slide.
func (c *polling) vote(random *rand.Rand) {
	p := c.pupils[random.IntN(len(c.pupils))]
	c.arrive(p)
	isLate := random.IntN(4) == 0 && c.seen[p.place].step == c.shown.step
	if !isLate {
		c.seen[p.place] = c.shown
		p.follow()
	}
	if isOpen := !c.shown.isAnswered && !c.frozen[c.shown.step]; !isOpen || isLate {
		p.leaveOwnScreens() // only a new question brings them back
	}
	box, option, at := []string{"", "", "?", "E", "H", ":", "enter", ">"}[random.IntN(8)], random.IntN(3), c.seen[p.place]
	c.t.Logf("%s sees %v, and presses %q and %d", p.place, at, box, option+1)
	p.Press(strings.Fields(box)...)
	p.Press(strconv.Itoa(option + 1))
	if p.closeBoxes(); p.M.AtHome() {
		p.Press("esc")
	}
	if m := &c.keys[p.place][at.step]; !at.isAnswered && !c.frozen[at.step] {
		if hasSeveral := at.step%2 == 1; !hasSeveral {
			*m = [3]bool{}
		}
		m[option] = !m[option]
	}
}

// wander lets a pupil look back, work on a copy, or read ahead there. They stay where they are.
func (c *polling) wander(random *rand.Rand) {
	p := c.pupils[random.IntN(len(c.pupils))]
	c.arrive(p)
	c.seen[p.place] = c.shown
	p.follow()
	p.leaveOwnScreens()
	if p.Press("left", "left", "a"); p.M.Frame().Dialog != nil {
		p.Press("r")
	}
	if followedBy(p.M) != nil {
		return // the class is voting
	}
	step := random.IntN(pollQuestions + 1)
	c.t.Logf("%s reads step %d of a copy", p.place, step+1)
	if p.M.Away() {
		p.Press("L")
	}
	p.openStep(step)
	for range 4 {
		p.Press("1", " ")
		if w := p.M.Mode().Lesson(); w.Question() != nil && w.Ran && !c.frozen[w.Step] {
			c.t.Fatalf("the copy has an answer that the class lacks:\n%s", p.M.View())
		}
	}
	if random.IntN(2) == 0 {
		p.Enter("put mine 1")
	}
}

// checkFile compares the file of the answers with the keys.
func (c *polling) checkFile() {
	rows := c.readAnswers()
	for place, m := range c.keys {
		want, score, outOf := []string{}, 0, 0
		for step := range pollQuestions {
			if !c.hasVotes(step) {
				continue
			}
			var options []string
			for option, isMarked := range m[step] {
				if isMarked {
					options = append(options, strconv.Itoa(option+1))
				}
			}
			want = append(want, strings.Join(options, "+"))
			outOf++
			if m.isRight(step) {
				score++
			}
		}
		if got := rows[c.numbers[place]]; len(want) > 0 && got != fmt.Sprintf(",%s,%s,%d,%d", c.numbers[place], strings.Join(want, ","), score, outOf) {
			c.t.Fatalf("%s has the row %q, want %q with %d of %d", place, got, want, score, outOf)
		}
	}
	if len(rows) > 0 && len(rows) != len(c.keys)+1 {
		c.t.Fatalf("the file has the rows %q, want %d places", rows, len(c.keys))
	}
}

// mergePlaces gives a pupil their lost places, whose names lack the last signs of the newest one.
func (c *polling) mergePlaces(p *pupil) {
	c.arrive(p)
	c.giveBack(p)
	for old, ok := strings.CutSuffix(p.place, "+"); ok; old, ok = strings.CutSuffix(old, "+") {
		for step := range pollQuestions {
			if c.keys[old] != nil && c.keys[p.place][step] == [3]bool{} {
				c.keys[p.place][step] = c.keys[old][step]
			}
		}
		delete(c.keys, old)
	}
}

func (c *polling) haveAccident(random *rand.Rand) {
	p := c.pupils[random.IntN(len(c.pupils))]
	switch accident := random.IntN(5); {
	case accident == 0:
		c.t.Log("kill")
		c.kill()
	case accident == 1:
		c.t.Logf("%s gets their places", p.place)
		c.mergePlaces(p)
	case p.seat != nil:
		c.t.Logf("%s leaves in way %d", p.place, accident)
		c.leave(p, []string{"hang up", "idle", "forget"}[accident-2])
	}
}

// describeScore returns the score of a place in the words of the screen.
func (c *polling) describeScore(place string) string {
	right, asked, skipped := 0, 0, 0
	for step := range pollQuestions {
		if !c.hasVotes(step) {
			continue
		}
		asked++
		if c.keys[place].isRight(step) {
			right++
		} else if c.keys[place][step] == [3]bool{} {
			skipped++
		}
	}
	if asked == 0 {
		return ""
	}
	score := fmt.Sprintf("%d of %d questions answered right", right, asked)
	if asked == 1 {
		score = strings.Replace(score, "questions", "question", 1)
	}
	if skipped > 0 {
		score += fmt.Sprintf(", %d skipped", skipped)
	}
	return score
}

// checkTallies compares the teacher's last page with the keys. It also has the places that nobody has got back.
func (c *polling) checkTallies() {
	for step := range pollQuestions {
		right, answered := 0, 0
		for m := range maps.Values(c.keys) {
			if m[step] != [3]bool{} {
				answered++
			}
			if m.isRight(step) {
				right++
			}
		}
		if answered > 0 {
			c.teacher.Shows(fmt.Sprintf("step  %d %3d%% (%d of %d)", step+1, 100*right/answered, right, answered))
		}
	}
}

func TestEachScoreIsThatOfAPlainLedgerOfTheKeys(t *testing.T) {
	for seed := range uint64(labtest.Size(3, 100)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := &polling{meeting: &meeting{savedClass: beginSavedClass(t, pollLesson(t))}, seen: map[string]slide{}, keys: map[string]*marks{}, numbers: map[string]string{}}
			for _, name := range []string{"Anna", "Ben", "Cem"} {
				c.pupils = append(c.pupils, &pupil{name: name, place: name})
			}
			random := rand.New(rand.NewPCG(seed, 3))
			for range 40 {
				[]func(*rand.Rand){c.teach, c.haveAccident, c.wander, c.vote, c.vote, c.vote}[random.IntN(6)](random)
				c.checkFile()
			}
			c.teacher.openStep(pollQuestions)
			c.teacher.Press(" ")
			c.checkTallies()
			for _, p := range c.pupils {
				c.mergePlaces(p)
			}
			for _, p := range c.pupils {
				p.follow()
				p.leaveOwnScreens()
				want := c.describeScore(p.place)
				if got := p.M.Frame().Lesson.Result; got != want {
					t.Errorf("%s has the score %q, want %q", p.place, got, want)
				}
				if want != "" {
					c.checkRoster(fmt.Sprintf("student %d\n    poll: %s", p.seat.guest.number, want))
				}
			}
		})
	}
}
