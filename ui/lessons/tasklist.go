package lessons

import (
	"slices"

	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// tasksItem returns the item of the list of lessons that leads to the tasks. There is none if the course has no task.
func tasksItem(m *screen.Model, c *walkthrough.Course, p *walkthrough.Progress) []screen.Item {
	var tasks []screen.Item
	var isSolved []bool
	solved := 0
	for _, l := range inOrderOfStudy(c) {
		solved += p.Solved(l)
		for _, step := range l.Tasks() {
			moves := p.Of(l).Moves(step)
			sign, about := " ", l.Title
			if moves > 0 {
				sign, about = "✓", about+" · "+m.Plural(moves, "1 move", "%d moves")
			}
			open := func(m *screen.Model) {
				openFrom(m, Walk{Lesson: l, Course: c, Progress: p, AtTask: true, linked: &lessonstate.Position{Step: step}})
			}
			tasks = append(tasks, screen.Item{Does: sign + " " + l.Steps[step].Title, About: about, Act: open})
			isSolved = append(isSolved, moves > 0)
		}
	}
	if tasks == nil {
		return nil
	}
	open := func(m *screen.Model) {
		m.OpenMenu(screen.Menu{Title: m.T("the tasks"), Items: func(*screen.Model) []screen.Item { return tasks }, At: max(slices.Index(isSolved, false), 0)})
	}
	return []screen.Item{{Key: "t", Does: "  " + m.T("Your turn: the tasks …"), About: m.F("%d of %d tasks solved", solved, len(tasks)), Act: open}}
}
