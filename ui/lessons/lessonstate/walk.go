// Package lessonstate keeps the state of a lesson on the screen: the reader's position and answers, and the step of the
// cluster for each position. It runs no commands itself.
package lessonstate

import (
	"errors"
	"maps"
	"slices"
	"strconv"

	"raftviz/cluster/grade"
	"raftviz/cluster/script"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/walkthrough"
)

// Walk is the state of a lesson. The commands of a step run only once. When the reader goes back
// and forth later, the screen shows the steps of the cluster that these commands have made.
type Walk struct {
	// Lesson is a result of Lesson.For. ChooseAudience and OpenSolved replace it.
	Lesson   *walkthrough.Lesson
	Progress *walkthrough.Progress
	// Course and Presents can be nil.
	Course   *walkthrough.Course
	Presents *walkthrough.Presentation
	// FirstView is the view until a step names one. It is "" for the row of view 1.
	FirstView string
	Position
	// places has the place in the cluster's history for each position that the lesson has reached.
	// latest is the last of these positions. Done has the results of the steps that have run.
	places map[Position]Location
	latest Position
	Done   []Result
	// Running is set while the lesson itself runs commands, to start or to go to another position.
	Running bool
	// Pending is set while the step's commands have run, but the reader has not yet seen them play to their end.
	Pending bool
	// Answers has the reader's choices by step. None is zero.
	Answers map[int]Choice
	// Asked has the right answer to each question that a presenter has asked the reader. It is nil for a reader on their own.
	Asked map[int]Choice
	// IsVoteClosed is set if the class can no longer vote on the shown question.
	IsVoteClosed bool
	// Retry has the steps of the missed questions that the reader has yet to answer again. It is nil outside a retry.
	Retry []int
	// Attempt is the reader's work on the last task that they have opened.
	Attempt frame.Attempt
	// HasSolvedLastStep is set if the reader has left the last step with their own solution.
	HasSolvedLastStep bool
	// headers has the results of Header by step.
	headers map[int]*grade.Header
	// terms are the terms that each step uses for the first time.
	terms []walkthrough.Terms
	// aboutReady has the result of isAboutReady for the step of each task.
	aboutReady map[int]bool
	// Urged is the number of the last step that has told the reader to choose an answer before it runs. Steps
	// count from 1, and 0 is none.
	Urged int
	// Scroll is the first visible row of the text: see frame.Lesson.
	Scroll int
	// VisitedTask is the step of a task to which the reader has jumped without reading the steps before it, 0 for none.
	// After such a jump, the progress records solved tasks, but no steps as read.
	VisitedTask int
	// PresenterStep is the presenter's step at the time when the student copied the lesson. It is 0 if this is no copy.
	PresenterStep int
	// HidesText is that of frame.Lesson.
	HidesText bool
	// Click and HasClass are those of frame.Lesson.
	Click    int
	HasClass bool
	// FollowsSlides is set if the screen has the slides of a presenter.
	FollowsSlides bool
	// followedSince is the presenter's result of Since.
	followedSince int
}

// Position is the place of the reader in the lesson: the text of a step is shown, and its
// commands may have run. The position after the last step is the end.
type Position struct {
	Step int // from 0
	Ran  bool
}

// Location is a step of a branch of the cluster.
type Location struct {
	Branch string
	At     int
}

// Passage is a part of a branch: the steps after From, up to and including To.
type Passage struct {
	Branch   string
	From, To int
}

// Has reports whether a location is in the passage, or is the step before it.
func (p Passage) Has(l Location) bool { return l.Branch == p.Branch && p.From <= l.At && l.At <= p.To }

// Result has the data that the lesson keeps about a step after the step's commands have run.
type Result struct {
	// Right is the right choice for the step's question. It is zero without a Question.
	Right Choice
	// Outputs are the outputs of its commands.
	Outputs []string
	// unsolved is the step's Unsolved at the time of this result. If it is set, no commands have run.
	unsolved int
}

// New returns a lesson that has not begun. Begin or Follow must be called next.
func New(l *walkthrough.Lesson, p *walkthrough.Progress, c *walkthrough.Course, presents *walkthrough.Presentation) *Walk {
	w := &Walk{Lesson: l, Progress: p, Course: c, Presents: presents, Running: true, Answers: map[int]Choice{}, headers: map[int]*grade.Header{}}
	w.ChooseAudience(l.Audience)
	return w
}

// Begin notes where the cluster is before the first step.
func (w *Walk) Begin(here Location) {
	w.latest = Position{-1, true}
	w.places = map[Position]Location{w.latest: here}
}

// Follow shows a position, for which a presenter has run the commands.
func (w *Walk) Follow(p Position, pending bool, since int, done []Result) {
	w.followedSince = since
	if w.Position != p || w.Pending != pending {
		w.Scroll = 0
	}
	w.Position, w.Pending, w.Done, w.Running = p, pending, done, false
}

// isFollower reports whether the commands run on another screen.
func (w *Walk) isFollower() bool { return w.places == nil }

// Place returns where the cluster is at a position. If the lesson has not reached it, Place returns where the
// next commands must run.
func (w *Walk) Place(p Position) (where Location, reached bool) {
	if where, reached = w.places[p]; !reached {
		where = w.places[w.latest]
	}
	return where, reached
}

// Passage returns the steps of the cluster that the commands of the shown step have made after its setup. It is empty
// before they have run.
func (w *Walk) Passage() Passage {
	from, begun := w.places[Position{w.Step, false}]
	to, ended := w.places[Position{w.Step, true}]
	if !w.Ran || !begun || !ended {
		return Passage{}
	}
	if from.Branch != to.Branch { // explore has started a cluster
		from.At = 0
	}
	return Passage{to.Branch, from.At, to.At}
}

// ShowsResult reports whether the reader sees the answer, and the text after the commands.
func (w *Walk) ShowsResult() bool { return w.Ran && !w.Pending }

// Away reports whether the cluster is in another state than the lesson explains.
func (w *Walk) Away(here Location) bool {
	if w.OpenTask() != nil {
		return here.Branch != w.Attempt.Branch || here.At < w.Attempt.Start
	}
	if w.EndsWithAttempt(w.Position) && here.Branch == w.Attempt.Branch {
		return false
	}
	return !w.Running && w.places[w.Position] != here
}

// EndsWithAttempt reports whether a position is the end of the lesson, and the reader has just solved the task of its last step.
// The end then keeps their cluster.
func (w *Walk) EndsWithAttempt(p Position) bool {
	return p.Step == len(w.Lesson.Steps) && w.HasSolvedLastStep && w.Attempt.Reached
}

// Advance returns the commands that lead to the first position which the lesson has not reached. The caller runs
// them, and then calls Reached.
func (w *Walk) Advance() []script.Line {
	next := w.After(w.latest)
	w.Position = Position{Step: next.Step}
	return w.lines(next)
}

// Reached notes the result of the commands of Advance. It returns an error if the step has a question without a
// right choice.
func (w *Walk) Reached(here Location, v *view.View, outputs []string) (err error) {
	w.latest = w.After(w.latest)
	w.places[w.latest] = here
	if !w.latest.Ran {
		return nil
	}
	right := -1
	if q := w.Question(); q != nil {
		if right, err = q.RightChoice(v); err != nil {
			right, err = -1, &script.Error{Name: w.Lesson.File, Line: q.Line, Err: err}
		}
	}
	w.Done = append(w.Done, Result{Right: ChoiceOfNumber(w.Question(), right), Outputs: outputs, unsolved: w.Current().Unsolved})
	return err
}

// Urge reports whether the reader is to be asked for an answer before the step runs. It does so once for a question.
func (w *Walk) Urge() bool {
	if w.OpenQuestion() == nil || w.Answers[w.Step] != 0 || w.Presents != nil || w.Urged == w.Step+1 {
		return false
	}
	w.Urged = w.Step + 1
	return true
}

// Current returns the shown step of the lesson, nil at the end.
func (w *Walk) Current() *walkthrough.Step {
	if w.Step >= len(w.Lesson.Steps) {
		return nil
	}
	return &w.Lesson.Steps[w.Step]
}

// Beginning returns the position that shows the text of a step. If the step has no result, its
// commands count as run.
func (w *Walk) Beginning(step int) Position {
	return Position{step, step < len(w.Lesson.Steps) && !w.Lesson.Steps[step].HasResult()}
}

// After returns the position that follows p. It must not be called for the end of the lesson.
func (w *Walk) After(p Position) Position {
	if !p.Ran {
		return Position{p.Step, true}
	}
	return w.Beginning(p.Step + 1)
}

// Before returns the previous position. ok is false at the first one. It leaves out closed steps, and the solution of a task.
func (w *Walk) Before() (before Position, ok bool) {
	if b := w.Beginning(w.Step); w.Ran && b != w.Position {
		return b, true
	}
	if w.Step == 0 {
		return before, false
	}
	step := w.Step - 1
	for w.Lesson.Steps[step].ClosedBy > 0 {
		step--
	}
	return Position{step, w.Lesson.Steps[step].Task == nil}, true
}

// lines returns the commands that lead to a position from the one before it.
func (w *Walk) lines(p Position) []script.Line {
	if p.Step == len(w.Lesson.Steps) {
		return nil
	}
	setup, rest := w.Lesson.Steps[p.Step].Begins()
	if !p.Ran || !w.Lesson.Steps[p.Step].HasResult() {
		return setup
	}
	return rest
}

// Question returns the question of the shown step, nil for none.
func (w *Walk) Question() *walkthrough.Question {
	if s := w.Current(); s != nil {
		return s.Question
	}
	return nil
}

// OpenQuestion returns the question whose answer the screen does not show yet, nil for none.
func (w *Walk) OpenQuestion() *walkthrough.Question {
	if s := w.Current(); s != nil && !w.Ran && !w.Running {
		return s.Question
	}
	return nil
}

// TakesAnswer reports whether the reader can answer a question now.
func (w *Walk) TakesAnswer() bool { return w.OpenQuestion() != nil && !w.IsVoteClosed }

// Choose notes that the reader has pressed an option of the open question, counted from 0.
func (w *Walk) Choose(option int) {
	w.Answers[w.Step] = w.Answers[w.Step].Press(w.Question(), option)
	if w.Answers[w.Step] == 0 {
		delete(w.Answers, w.Step)
	}
}

// Save saves the reader's position, for the next time and for the speaker's notes.
func (w *Walk) Save() error {
	end := w.Current() == nil
	right := maps.Clone(w.Sheet().Right)
	maps.DeleteFunc(right, func(step int, _ Choice) bool { return !w.Passed(step) })
	r := walkthrough.Reached{Step: min(w.Step, len(w.Lesson.Steps)-1), Done: w.Ran || end, Finished: end}
	r.Chosen, r.RightChoices = w.formatChoices(w.Answers), w.formatChoices(right)
	if w.Step < w.VisitedTask {
		w.VisitedTask = 0
	} else if w.VisitedTask > 0 {
		r = w.Progress.Of(w.Lesson)
	}
	r.Seen = w.seenSteps()
	if w.OpenTask() != nil && w.Attempt.Reached {
		r.Solved = map[string]int{strconv.Itoa(w.Step): w.Attempt.Moves}
	}
	w.Progress.Set(w.Lesson, r)

	now := w.Lesson.Presented()
	now.Step, now.Ran = w.Step, w.Ran
	w.Presents.Set(now)
	return errors.Join(w.Progress.Save(), w.Presents.Save())
}

// formatChoices returns answers as a progress has them.
func (w *Walk) formatChoices(choices map[int]Choice) map[string]string {
	formatted := map[string]string{}
	for step, choice := range choices {
		if q := w.questionAt(step); choice.Fits(q) {
			formatted[strconv.Itoa(step)] = q.ChoiceID(choice.Number(q))
		}
	}
	return formatted
}

// seenSteps returns the steps whose result the reader has ever seen, with the shown one.
func (w *Walk) seenSteps() []int {
	seen := w.Progress.Of(w.Lesson).Seen
	if w.Ran && !slices.Contains(seen, w.Step) {
		seen = append(seen, w.Step)
	}
	return seen
}

// Resume returns the saved position, or the first one if again is set or the reader has finished the lesson. It
// also restores the answers.
func (w *Walk) Resume(again bool) Position {
	r := w.Progress.Of(w.Lesson)
	if again || r.Finished {
		return w.Beginning(0)
	}
	w.RestoreAnswers()
	if r.Done {
		return Position{r.Step, true}
	}
	return w.Beginning(r.Step)
}

// RestoreAnswers takes over the answers of the progress. It ignores those of an earlier run, and those that no longer fit the
// text of the lesson.
func (w *Walk) RestoreAnswers() {
	r := w.Progress.Of(w.Lesson)
	for i, s := range w.Lesson.Whole().Steps {
		if s.Question == nil || r.Earlier[strconv.Itoa(i)] {
			continue
		}
		if number := s.Question.FindChoice(r.Chosen[strconv.Itoa(i)]); number >= 0 {
			w.Answers[i] = ChoiceOfNumber(s.Question, number)
		}
	}
}
