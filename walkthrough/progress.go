package walkthrough

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"sync"

	"raftviz/cluster/say"
)

// Progress records how far the user is in each lesson. The lessons of the program's own course
// have the same progress in all languages. It is safe for concurrent use.
type Progress struct {
	// path is the path of the file, "" for none.
	path string
	mu   sync.Mutex
	// Lessons has the progress by Lesson.Key. Its steps have their stored numbers: see Lesson.StoredNumber.
	Lessons map[string]Reached `toml:"lessons"`
	// unsaved has the lessons that Set has changed since the last Save, each with its progress before these changes.
	unsaved map[string]Reached
	// file is the whole content that OpenProgress has read.
	file map[string]any
}

// Reached is the progress in one lesson.
type Reached struct {
	// Step is the step that was shown last, from 0. Done is set if its commands have run.
	Step int  `toml:"step"`
	Done bool `toml:"done"`
	// Finished is set after the last step. It stays set if the user starts the lesson again.
	Finished bool `toml:"finished"`
	// Chosen has the conditions of the chosen options, by the number of the step, from 0. A condition identifies
	// an option in all languages, and also if the order of the options changes: see Question.ChoiceID.
	Chosen map[string]string `toml:"chosen,omitempty"`
	// Earlier is set for the steps whose answer in Chosen is from before the user took a finished lesson again. Such an answer
	// counts for the score, but the lesson asks its question anew.
	Earlier map[string]bool `toml:"earlier,omitempty"`
	// RightChoices has the right answers to the questions whose result the user has seen, in the form of Chosen.
	RightChoices map[string]string `toml:"rightChoices,omitempty"`
	// Right is the score that a release up to 0.17.0 has stored. It stays until the user takes an answer back.
	Right int `toml:"right,omitempty"`
	// Answers has the chosen options as release d5b0543 saved them: by their place in the lesson's file, from 1.
	// If Chosen is nil, Progress.Of fills it from them.
	Answers map[string]int `toml:"answers,omitempty"`
	// Solved has the fewest moves with which the user has solved each task, by the number of the step, from 0.
	Solved map[string]int `toml:"solved,omitempty"`
	// Seen has the steps, from 0, whose result the user has seen. It is nil in the files of releases up to 1a549184.
	// Progress.Of then fills it with the steps that the user has passed.
	Seen []int `toml:"seen,omitempty"`
}

// Score returns the number of right answers.
func (r Reached) Score() (right int) {
	for step, choice := range r.RightChoices {
		if r.Chosen[step] == choice {
			right++
		}
	}
	return max(right, r.Right)
}

// passedSteps returns the steps before the position in a lesson, and all steps of a finished one. It is for a file without
// Seen, and leaves out the steps that its reader cannot have had, or may not have had.
func (r Reached) passedSteps(l *Lesson) []int {
	steps := []int{}
	for step, s := range l.Steps {
		isBehind := step < r.Step || step == r.Step && r.Done
		isFinished := r.Finished && (s.Task == nil || r.Moves(step) > 0) // a task can be newer than the file
		if (isBehind || isFinished) && !l.hasReusedNumber(step) {
			steps = append(steps, step)
		}
	}
	return steps
}

// Moves returns the fewest moves with which the user has solved the task of a step, 0 if they have not solved it.
func (r Reached) Moves(step int) int { return max(r.Solved[strconv.Itoa(step)], 0) }

// withSolved returns r with the better result for each task.
func (r Reached) withSolved(other Reached) Reached {
	if len(other.Solved) == 0 {
		return r
	}
	best := maps.Clone(other.Solved)
	for step, moves := range r.Solved {
		if best[step] <= 0 || moves < best[step] {
			best[step] = moves
		}
	}
	r.Solved = best
	return r
}

// Solved returns the number of a lesson's tasks that the user has solved.
func (p *Progress) Solved(l *Lesson) (count int) {
	r := p.Of(l)
	if len(r.Solved) == 0 {
		return 0
	}
	for _, step := range l.Read().Whole().Tasks() {
		if r.Moves(step) > 0 {
			count++
		}
	}
	return count
}

// Key returns the text that identifies the lesson in Progress and Presented. This is the name for a lesson of
// the program's own course, a checksum for one from a link or in the page, and the path of the file for all others.
func (l *Lesson) Key() string {
	if l.own {
		return l.Name
	}
	return cmp.Or(l.linkKey, l.droppedKey, l.path())
}

func (l *Lesson) path() string {
	if abs, err := filepath.Abs(l.File); err == nil {
		return abs
	}
	return l.File
}

// OpenProgress reads the progress from the file at path. If there is no such file, the progress is empty, and
// Save creates the file. If the file cannot be read, OpenProgress returns an error and an empty Progress. Then,
// and also if path is "", Save writes nothing.
func OpenProgress(path string) (*Progress, error) {
	p := &Progress{path: path, unsaved: map[string]Reached{}, file: map[string]any{}}
	_, err := readState(path, p)
	if err == nil {
		_, err = readState(path, &p.file)
	}
	if err != nil {
		p.path, p.Lessons, err = "", nil, notSaved(err)
	}
	if p.Lessons == nil {
		p.Lessons = map[string]Reached{}
	}
	for key, r := range p.Lessons {
		if r.Chosen == nil && p.table(key)["chosen"] != nil { // package toml reads an empty table as nil
			r.Chosen = map[string]string{}
			p.Lessons[key] = r
		}
	}
	return p, err
}

// table returns the table of a lesson in p.file.
func (p *Progress) table(key string) map[string]any {
	return subtable(subtable(p.file, "lessons"), key)
}

func notSaved(err error) error { return say.Errorf("your progress is not saved: %w", err) }

// find returns the stored progress in a lesson. Up to 0.17.0, the page has stored that of a dropped lesson under its path.
func (p *Progress) find(l *Lesson) Reached {
	if r, ok := p.Lessons[l.Key()]; ok || l.droppedKey == "" {
		return r
	}
	return p.Lessons[l.path()]
}

// Has reports whether there is any progress in a lesson.
func (p *Progress) Has(l *Lesson) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, hasKey := p.Lessons[l.Key()]
	if hasKey || l.droppedKey == "" {
		return hasKey
	}
	_, hasPath := p.Lessons[l.path()]
	return hasPath
}

// Of returns the progress in a lesson. Its Step is always a step of the lesson, even if the lesson has
// become shorter. It reads a lesson of OwnIndex only if the user has opened it.
func (p *Progress) Of(l *Lesson) Reached {
	if l.isUnread() && !p.Has(l) {
		return Reached{}
	}
	l = l.Read()
	p.mu.Lock()
	defer p.mu.Unlock()
	r := l.withValues(p.find(l).withOlderAnswers(l), shownValues).renumbered(l.StepOfNumber)
	r.Step = min(max(r.Step, 0), len(l.Steps)-1)
	if r.Seen == nil {
		r.Done = r.Done && !l.hasReusedNumber(r.Step)
		r.Seen = r.passedSteps(l)
	}
	return r
}

// withOlderAnswers fills Chosen from Answers, if it is nil.
func (r Reached) withOlderAnswers(l *Lesson) Reached {
	if r.Chosen == nil && len(r.Answers) > 0 {
		r.Chosen = l.numbered.chosen(r.Answers)
	}
	return r
}

// Current returns the lesson of a course with which the user goes on: the last one that they have begun and not
// finished, else the first one that they have not finished, else the first one. begun is set if they have begun or
// finished any lesson.
func (p *Progress) Current(c *Course) (current *Lesson, begun bool) {
	current = c.Lessons[0]
	unfinished := false
	for _, l := range c.Lessons {
		switch r := p.Of(l); {
		case r.Finished:
			begun = true
		case r.Step > 0 || r.Done:
			current, begun, unfinished = l, true, true
		case !unfinished:
			current, unfinished = l, true
		}
	}
	return current, begun
}

// Set changes the progress in a lesson. A finished lesson stays finished. Solved tasks stay solved, and the results of steps
// that the lesson has lost stay too. Set changes only the memory: Save writes the file.
func (p *Progress) Set(l *Lesson, r Reached) {
	p.mu.Lock()
	defer p.mu.Unlock()
	before := p.find(l)
	if _, isChanged := p.unsaved[l.Key()]; !isChanged {
		p.unsaved[l.Key()] = before
	}
	if r.Chosen != nil { // it takes the place of Answers
		before = before.withOlderAnswers(l)
	}
	p.Lessons[l.Key()] = l.withKept(l.stored(r), before)
}

// Save writes the file if Set has changed something. It keeps the progress that other processes have saved, and the
// fields that it does not know.
func (p *Progress) Save() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.path == "" || len(p.unsaved) == 0 {
		return nil
	}
	lock, err := lockState(p.path)
	if err != nil {
		return notSaved(err)
	}
	defer lock.Close()
	latest, err := OpenProgress(p.path)
	if err != nil {
		return err
	}
	for key, before := range p.unsaved {
		own := p.Lessons[key].withSolved(latest.Lessons[key])
		own.merge(before, latest.Lessons[key]).update(latest.table(key))
		latest.Lessons[key] = own // the open lesson lacks the other answers, so the next Set would take them back
	}
	if err := writeState(p.path, latest.file); err != nil {
		return notSaved(err)
	}
	p.Lessons = latest.Lessons
	clear(p.unsaved)
	return nil
}

// merge returns r with the progress that another process has saved in the same lesson. This process has changed before to
// r, and the file has saved. If the other process has moved too, the further position counts.
func (r Reached) merge(before, saved Reached) Reached {
	hasOtherMoved := saved.Step != before.Step || saved.Done != before.Done
	isFurther := saved.Step > r.Step || saved.Step == r.Step && saved.Done
	if hasOtherMoved && isFurther {
		r.Step, r.Done = saved.Step, saved.Done
	}
	r.RightChoices = Join(saved.RightChoices, r.RightChoices)
	r.Finished = r.Finished || saved.Finished
	for _, step := range saved.Seen {
		if !slices.Contains(r.Seen, step) {
			r.Seen = append(slices.Clip(r.Seen), step)
		}
	}
	for step, answer := range saved.Chosen {
		own := r.Chosen[step]
		hasOtherAnswered, hasNewAnswer := answer != before.Chosen[step], own != "" && own != before.Chosen[step]
		if hasOtherAnswered && !hasNewAnswer {
			r.Chosen, r.Earlier = Join(r.Chosen, map[string]string{step: answer}), maps.Clone(r.Earlier)
			delete(r.Earlier, step)
		}
	}
	return r
}

// update writes r into a lesson's table in the file.
func (r Reached) update(table map[string]any) {
	table["step"], table["done"], table["finished"] = r.Step, r.Done, r.Finished
	table["right"] = r.Right
	if r.Right == 0 {
		delete(table, "right")
	}
	if len(r.RightChoices) > 0 {
		table["rightChoices"] = r.RightChoices
	}
	if r.Answers != nil {
		table["answers"] = r.Answers
	}
	if len(r.Solved) > 0 {
		table["solved"] = r.Solved
	}
	if r.Seen != nil {
		table["seen"] = r.Seen
	}
	table["earlier"] = r.Earlier
	if len(r.Earlier) == 0 {
		delete(table, "earlier")
	}
	delete(table, "chosen")
	// Beside Answers, an empty table says that the user has started again.
	if len(r.Chosen) > 0 || r.Chosen != nil && r.Answers != nil {
		table["chosen"] = r.Chosen
	}
}

// subtable returns a table in a TOML table. It adds it if there is none.
func subtable(table map[string]any, name string) map[string]any {
	sub, ok := table[name].(map[string]any)
	if !ok {
		sub = map[string]any{}
		table[name] = sub
	}
	return sub
}
