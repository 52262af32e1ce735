package class

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"raftviz/cluster/disk"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file exports the scores as a table for the teacher.

// formatAnswers returns the CSV with a row for each student, and a column for each question that has votes. It is nil without any.
func (h *Hall) formatAnswers() []byte {
	scores := h.score()
	if len(scores.Questions) == 0 {
		return nil
	}
	var table bytes.Buffer
	_ = grade.WriteTable(&table, scores.Export()) // a buffer has no errors
	return table.Bytes()
}

// score returns the scores of the class, with the questions of the teacher's lessons, then those of the course, and then any others.
func (h *Hall) score() journal.Scores {
	h.solveVoted()
	scores, order := h.votes.score(), say.Each(h.lessons, (*walkthrough.Lesson).Key)
	for _, group := range walkthrough.Groups {
		order = append(order, group.Names...)
	}
	rank := func(q *journal.Question) int { return slices.Index(append(order, q.Lesson), q.Lesson) }
	slices.SortStableFunc(scores.Questions, func(a, b *journal.Question) int { return cmp.Compare(rank(a), rank(b)) })
	return scores
}

// solve returns the right answer for each step of a lesson. A lesson that fails has none after its error.
func solve(l *walkthrough.Lesson) (right []lessonstate.Choice) {
	numbers, _ := l.RightChoices(context.Background()) // the last file of a class needs them too
	for step, number := range numbers {
		right = append(right, lessonstate.ChoiceOfNumber(l.Steps[step].Question, number))
	}
	return right
}

// findRight returns the right answer to a question, whether or not the class has seen it. It is zero if that is unknown.
func (h *Hall) findRight(q asked) lessonstate.Choice {
	h.mu.Lock()
	solver := h.solvers[q.Lesson]
	h.mu.Unlock()
	if solver == nil || q.Step >= len(solver()) { // the lesson can be gone, or newer than a vote of 0.13.0
		return 0
	}
	return solver()[q.Step]
}

// solveAhead records the right answers of the homework and of the presented lesson, so that no kill comes between a vote and
// its right answer.
func (h *Hall) solveAhead() {
	keys := append(say.Each(h.homework, (*walkthrough.Lesson).Key), h.presented.get().position.Lesson)
	for _, key := range keys {
		for step, s := range h.outlineOf(key) {
			if q := (asked{key, step}); s.Question != "" && h.folder.Accepts() {
				h.votes.setRight(q, h.findRight(q))
			}
		}
	}
}

// solveVoted records the right answer to each question that has votes.
func (h *Hall) solveVoted() {
	for _, q := range h.votes.listVoted() {
		h.votes.setRight(q, h.findRight(q))
	}
}

// countVotes freezes each vote that the presenter has left behind, so that the list of the scores has it.
func (h *Hall) countVotes() {
	at := h.presented.get().position
	h.votes.freezeVoted(func(q asked) bool { return q.Lesson != at.Lesson || q.Step < at.Step })
}

// keepAnswers brings the export in the folder of the hand-ins up to date. It leaves a file that the teacher has
// changed, or that another class has written, and takes a free name. class writes the file of the class.
func (h *Hall) keepAnswers(class *writer) {
	dir, name := h.folder.Dir(), h.answers.Name
	if dir == "" {
		return
	}
	table := h.formatAnswers()
	if table == nil {
		return
	}
	old, err := os.ReadFile(filepath.Join(dir, name))
	if isOwn := err == nil && slices.Contains(h.answers.Sums[:], checksum(old)); !isOwn {
		name, old = findFreeName(dir), table
	} else if bytes.Equal(old, table) {
		return
	}
	h.answers = answersFile{name, [2]string{checksum(old), checksum(table)}}
	h.saveClass(class)          // first, so that the file is known after a crash
	_ = os.MkdirAll(dir, 0o700) // the teacher can have moved it away; the write reports a problem
	h.warnWhile(disk.WriteOutput(filepath.Join(dir, name), table) != nil, answersNotWritten)
}

var answersNotWritten = say.New("the file of the answers cannot be written into the folder of the hand-ins")

// saveAnswers writes the table into a new file in the working folder.
func (h *Hall) saveAnswers(m *screen.Model) {
	table, name := h.formatAnswers(), findFreeName(".")
	if table == nil {
		m.Status.ShowError(m.T("nobody has voted yet"))
	} else if err := disk.CreateOutput(name, table); err != nil {
		m.Status.ShowFailure(err)
	} else {
		m.ShowAnswer(m.F("the answers are in %s, in the working folder", name))
	}
}

// findFreeName returns a name for the file of the answers that a folder does not have.
func findFreeName(dir string) string {
	for n, name := 2, "answers.csv"; ; n++ {
		if _, err := os.Lstat(filepath.Join(dir, name)); err != nil { // the write reports a problem of the folder
			return name
		}
		name = fmt.Sprintf("answers-%d.csv", n)
	}
}

func checksum(content []byte) string { return fmt.Sprintf("%.8x", sha256.Sum256(content)) }
