package class

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/internal/class/handin"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
)

// This file has the teacher's list of names. No other screen of the presenter has a name, because of the projector.

// rosterItem returns the item that opens the list. Followers do not get a pager.
func (h *Hall) rosterItem(m *screen.Model) screen.Item {
	return screen.Item{Key: "n", Does: m.T("names, scores, and who has solved what"), About: m.T("only on your screen: mind the projector"), Act: func(m *screen.Model) {
		h.countVotes()
		m.OpenSavable(m.T("names, scores, and who has solved what"), cmp.Or(h.roster(m), m.T("nobody has come yet")), h.saveAnswers)
	}}
}

func (h *Hall) roster(m *screen.Model) string {
	var lines []string
	rows, namesakes := h.folder.List(h.Start.Due), map[string]int{}
	scores := h.score()
	for _, row := range rows {
		namesakes[row.Name]++
	}
	for _, row := range rows {
		about := []string{cmp.Or(row.Name, m.T("no name yet"))}
		if !h.isConnected(row.Number) {
			about = append(about, m.T("not connected"))
		}
		if row.Number > 0 {
			about = append(about, m.F("student %d", row.Number))
		}
		if row.Key != "" && namesakes[row.Name] > 1 {
			about = append(about, row.Key)
		}
		if row.Sessions > 0 {
			about = append(about, m.F("other files: %d", row.Sessions))
		}
		lines = append(lines, strings.Join(about, " · "))
		lines = append(lines, listScores(&m.State, scores, row.Places)...)
		for _, result := range row.Tasks {
			lines = append(lines, resultLine(m, result))
		}
	}
	return strings.Join(say.Each(lines, say.Printable), "\n")
}

// listScores returns a line for each lesson in which the class has voted, for each voter of a row. Namesakes share a row.
func listScores(m *screen.State, scores journal.Scores, places []int) (lines []string) {
	for _, v := range scores.Voters {
		if !slices.ContainsFunc(v.Places, func(place int) bool { return slices.Contains(places, place) }) {
			continue
		}
		for _, name := range listJudgedLessons(scores) {
			label := name
			if len(places) > 1 {
				label = m.F("student %d", v.Places[0]) + " · " + name
			}
			lines = append(lines, "    "+label+": "+describeScore(m, scores, v, name))
		}
	}
	return lines
}

// isJudged reports whether the list may count a question. The projector can show it, so an open vote does not count.
func isJudged(q *journal.Question) bool { return q.IsShown && q.Right != 0 }

func listJudgedLessons(scores journal.Scores) (names []string) {
	for _, q := range scores.Questions {
		if isJudged(q) && !slices.Contains(names, q.Name) {
			names = append(names, q.Name)
		}
	}
	return names
}

// describeScore returns a voter's score in the lesson with a name.
func describeScore(m *screen.State, scores journal.Scores, v *journal.Voter, lesson string) string {
	sheet, late := lessonstate.Sheet{Right: map[int]lessonstate.Choice{}, Answers: map[int]lessonstate.Choice{}}, 0
	for i, q := range scores.Questions {
		if !isJudged(q) || q.Name != lesson {
			continue
		}
		sheet.Right[i], sheet.Answers[i] = q.Right, v.Marks[q].Counted.Choice
		if v.Marks[q].Late.Choice != 0 {
			late++
		}
	}
	if late > 0 {
		return m.F("%s; %s", sheet.DescribeInClass(m.Language), m.F("late answers: %d", late))
	}
	return sheet.DescribeInClass(m.Language)
}

func (h *Hall) isConnected(student int) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.ContainsFunc(h.seats, func(s *Seat) bool { return s.guest.number == student && s.Connected() })
}

func resultLine(m *screen.Model, r handin.Result) string {
	sign, parts := "  ✗ ", []string{m.F("%s, task %d", r.Task.Lesson, r.Task.Number)}
	if r.Moves > 0 {
		sign, parts = "  ✓ ", append(parts, m.Plural(r.Moves, "1 move", "%d moves"))
	}
	if r.Hints > 0 {
		parts = append(parts, m.F("hints: %d", r.Hints))
	}
	if r.SawSolution {
		parts = append(parts, m.T("saw the solution"))
	}
	if r.IsLate {
		parts = append(parts, m.Within("hand-in", "late"))
	}
	if r.Waits {
		parts = append(parts, m.T("not handed in"))
	}
	return sign + strings.Join(parts, " · ")
}
