package class

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/internal/class/handin"
	"raftviz/ui/lessons"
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
	rows, namesakes := h.folder.List(), map[string]int{}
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
		lines = append(lines, h.listScores(m, row.Places)...)
		for _, result := range row.Tasks {
			lines = append(lines, resultLine(m, result))
		}
	}
	return strings.Join(say.Each(lines, say.Printable), "\n")
}

// listScores returns a line for each lesson in which the class has voted, for each place of a row. Namesakes share a row.
func (h *Hall) listScores(m *screen.Model, places []int) (lines []string) {
	for _, place := range places {
		for _, key := range h.votes.listScoredLessons() {
			name := key
			if l := lessons.Find(key, "en", h.lessons); l != nil {
				name = l.Name
			}
			if len(places) > 1 {
				name = m.F("student %d", place) + " · " + name
			}
			lines = append(lines, "    "+name+": "+h.votes.sheetOf(place, key).DescribeInClass(m.Language))
		}
	}
	return lines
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
	if r.Waits {
		parts = append(parts, m.T("not handed in"))
	}
	return sign + strings.Join(parts, " · ")
}
