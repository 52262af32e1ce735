package lessons

import (
	"slices"

	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// tasksItem returns the item of the list of lessons that leads to the tasks. There is none if the course has no task.
func tasksItem(m *screen.Model, c *walkthrough.Course, p *walkthrough.Progress) []screen.Item {
	solved, tasks := 0, 0
	for _, l := range inOrderOfStudy(c) {
		solved, tasks = solved+p.Solved(l), tasks+l.CountTasks()
	}
	if tasks == 0 {
		return nil
	}
	open := func(m *screen.Model) { openTasks(m, c, p) }
	return []screen.Item{{Key: "t", Does: "  " + m.T("Your turn: the tasks …"), About: m.F("%d of %d tasks solved", solved, tasks), Act: open}}
}

// openTasks lists the tasks of a course, and selects the first unsolved one.
func openTasks(m *screen.Model, c *walkthrough.Course, p *walkthrough.Progress) {
	var tasks []screen.Item
	var isSolved []bool
	for _, l := range inOrderOfStudy(c) {
		if l.CountTasks() == 0 {
			continue
		}
		l = l.Read()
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
	m.OpenMenu(screen.Menu{Title: m.T("the tasks"), Items: func(*screen.Model) []screen.Item { return tasks }, At: max(slices.Index(isSolved, false), 0)})
}
