package class

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"iter"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftviz/cluster/disk"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/ui/lessons"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file writes the ledger as a table for the teacher.

// formatAnswers returns the CSV with a row for each place, and a column for each question that has votes. It is nil without any.
func (h *Hall) formatAnswers() []byte {
	polls, names := h.votes.copyVoted(), h.folder.Names()
	if len(polls) == 0 {
		return nil
	}
	questions, headings, ofTimes := h.sortByLecture(maps.Keys(polls)), []string{"student", "place"}, []string{"score", "out of", "key"}
	outOf := 0
	for _, q := range questions {
		polls[q] = poll{choices: polls[q].choices, times: polls[q].times, right: cmp.Or(h.findRight(q), polls[q].right)}
		if polls[q].counts() {
			outOf++
		}
		title := grade.AsText(h.describeQuestion(q))
		headings = append(headings, fmt.Sprintf("%s (right: %s)", title, cmp.Or(formatChoice(polls[q].right), "unknown")))
		ofTimes = append(ofTimes, title+" (time)")
		for place := range polls[q].choices {
			if _, hasName := names[place]; !hasName { // the teacher has removed their key
				names[place] = grade.Header{}
			}
		}
	}
	rows := [][]string{append(headings, ofTimes...)}
	for _, place := range slices.Sorted(maps.Keys(names)) {
		row, times, score := []string{grade.AsText(names[place].Student), strconv.Itoa(place)}, make([]string, len(questions)), 0
		for i, q := range questions {
			choice, at := polls[q].choices[place], polls[q].times[place]
			if choice != 0 && !at.IsZero() {
				times[i] = at.Format(time.RFC3339)
			}
			row = append(row, formatChoice(choice))
			if choice != 0 && choice == polls[q].right {
				score++
			}
		}
		rows = append(rows, slices.Concat(row, []string{strconv.Itoa(score), strconv.Itoa(outOf), names[place].Key}, times))
	}
	var table bytes.Buffer
	_ = grade.WriteTable(&table, rows) // a buffer has no errors
	return table.Bytes()
}

// sortByLecture returns the questions of the teacher's lessons, then those of the course, and then any others.
func (h *Hall) sortByLecture(questions iter.Seq[asked]) []asked {
	order := say.Each(h.lessons, (*walkthrough.Lesson).Key)
	for _, group := range walkthrough.Groups {
		order = append(order, group.Names...)
	}
	rank := func(q asked) int { return slices.Index(append(order, q.Lesson), q.Lesson) }
	return slices.SortedFunc(questions, func(a, b asked) int { return cmp.Or(cmp.Compare(rank(a), rank(b)), compareAsked(a, b)) })
}

// describeQuestion returns a text such as "election 4: Who wins?".
func (h *Hall) describeQuestion(q asked) string {
	name := strings.TrimSuffix(filepath.Base(q.Lesson), ".md")
	if l := lessons.Find(q.Lesson, "en", h.lessons); l != nil {
		name = l.NameAmong(h.lessons)
	}
	heading := fmt.Sprint(name, " ", q.Step+1)
	if outline := h.outlineOf(q.Lesson); q.Step < len(outline) {
		heading += ": " + outline[q.Step].Title
	}
	return heading
}

// formatChoice returns the numbers of the options on the screen, such as "1+3".
func formatChoice(c lessonstate.Choice) string {
	return strings.Join(say.Each(c.Options(), func(option int) string { return strconv.Itoa(option + 1) }), "+")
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

// solveHomework gives the ledger the right answers of the homework, if a file needs them.
func (h *Hall) solveHomework() {
	for _, l := range h.homework {
		for step, s := range l.Steps {
			if q := (asked{l.Key(), step}); s.Question != nil && h.folder.Accepts() {
				h.votes.setRight(q, h.findRight(q))
			}
		}
	}
}

// countVotes freezes and judges each vote that the presenter has left behind, so that the list of the scores has it.
func (h *Hall) countVotes() {
	at := h.presented.get().position
	for q, p := range h.votes.copyVoted() {
		if q.Lesson != at.Lesson || q.Step < at.Step {
			h.votes.setOutcome(q, outcome{isFrozen: true, right: cmp.Or(h.findRight(q), p.right)})
		}
	}
}

// keepAnswers brings the file of the answers in the folder of the hand-ins up to date. It leaves a file that the teacher has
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
	switch err := disk.WriteOutput(filepath.Join(dir, name), table); {
	case err != nil && h.warning.get() == nil:
		h.Warn(answersNotWritten)
	case err == nil && h.warning.get() == answersNotWritten:
		h.Warn(nil)
	}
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
