package home

import (
	"slices"
	"strings"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/ui/grid"
	"raftviz/ui/screen"
	"raftviz/ui/screen/rescued"
)

// openRescued opens the list of the rescued sessions. Later starts no longer mention them.
func openRescued(m *screen.Model) {
	files := rescued.List()
	if len(files) == 0 {
		m.ShowAnswer(m.T("no earlier session is unsaved"))
		return
	}
	rescued.EndOffers(files...)
	items := say.Each(files[:min(len(files), listedRescues)], func(f rescued.File) screen.Item { return rescuedItem(m, f) })
	if older := len(files) - len(items); older > 0 {
		items = append(items, screen.Item{Does: m.F("older sessions: %d", older), Disabled: m.T("raftviz info names their folder")})
	}
	m.OpenMenu(screen.Menu{Title: m.T("unsaved sessions"), Items: func(*screen.Model) []screen.Item { return items }})
}

// rescuedItem describes a session by its task, or else by its last command. Parsing it could take too long.
func rescuedItem(m *screen.Model, f rescued.File) screen.Item {
	const maxColumns = 50
	it := screen.Item{Does: f.Label(), About: f.Path(), Act: func(m *screen.Model) { m.Open(screen.Options{Script: f.Path(), KeepsRaft: true}) }}
	_, text, err := script.ReadFile(f.Path(), nil)
	commands := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return line == "" || line[0] == '#' })
	switch task := grade.ParseHeader(text).Task; {
	case err != nil:
		it.Disabled = m.T("it cannot be read")
	case len(commands) == 0:
		it.Disabled = m.T("it has no commands")
	case f.NeedsProgram():
		it.Disabled = m.T("open it with raftviz debug --script")
	case !strings.Contains(text, "\n# end: "):
		it.Line = m.T("the file is incomplete")
	case task.Number > 0:
		it.Line = m.F("lesson %s, task %d", task.Lesson, task.Number)
	default:
		it.Line = m.F("%d commands, up to %s", len(commands), commands[len(commands)-1])
	}
	it.Line = grid.Clip(it.Line, maxColumns)
	return it
}

// listedRescues limits the files that the list reads.
const listedRescues = 30
