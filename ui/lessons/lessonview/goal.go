package lessonview

import (
	"slices"

	"raftviz/cluster/grade"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
	"raftviz/walkthrough"
)

// The rows that the parts of a goal may take, so that the hints and the buttons stay visible.
const (
	goalRowsAbove  = 4
	goalRowsBeside = 10
)

// partState is the state of a part of a goal. A reader needs the lowest one most.
type partState int

const (
	broken partState = iota
	missing
	held
)

var (
	partSigns  = [...]string{broken: "✗ ", missing: "○ ", held: "✓ "}
	partStyles = [...]grid.Style{broken: paint.Warn, missing: paint.Text, held: paint.Good}
)

type part struct {
	state partState
	words string
}

func partsOf(in lang.Language, t *walkthrough.Task, now grade.Held) (parts []part) {
	for i, sentence := range t.Parts() {
		switch words := in.Say(sentence); {
		case now.Has(i):
			parts = append(parts, part{held, words})
		case i < len(t.Checks):
			parts = append(parts, part{missing, words})
		default:
			parts = append(parts, part{broken, in.F("Take a move back. This must hold %s", words)})
		}
	}
	return parts
}

// Goal returns a line for each part of a task's goal, with its sign.
func Goal(in lang.Language, t *walkthrough.Task, now grade.Held) (lines []string) {
	for _, part := range partsOf(in, t, now) {
		lines = append(lines, partSigns[part.state]+part.words)
	}
	return lines
}

// goal adds the parts of the goal. If they need too many rows, it adds those that the reader needs most, and a count.
func (p *page) goal() {
	now := p.Task.Held
	if p.Task.Branch == "" { // no attempt has begun, so nothing is reached or broken
		now = ^grade.Held(0) << len(p.Step.Task.Checks)
	}
	parts, first, room := partsOf(p.Language, p.Step.Task, now), len(p.rows), goalRowsAbove
	if p.loose {
		room = goalRowsBeside
	}
	if p.partsWithin(room, parts) {
		return
	}
	p.rows = p.rows[:first]
	slices.SortStableFunc(parts, func(a, b part) int { return int(a.state - b.state) })
	p.partsWithin(room-1, parts)
	p.countOfParts(parts)
}

// partsWithin adds the first part, and the next ones while they fit into so many rows. It reports whether it has added all.
func (p *page) partsWithin(rows int, parts []part) bool {
	end := len(p.rows) + rows
	for i, part := range parts {
		from := len(p.rows)
		p.wrap("  "+partSigns[part.state], paint.In(partStyles[part.state], part.words))
		if i > 0 && len(p.rows) > end {
			p.rows = p.rows[:from]
			return false
		}
	}
	return true
}

// countOfParts adds how many parts hold, and the key that shows all of them.
func (p *page) countOfParts(parts []part) {
	holding := slices.DeleteFunc(slices.Clone(parts), func(one part) bool { return one.state != held })
	count := p.F("parts that hold: %d of %d", len(holding), len(parts))
	from := len(p.rows)
	p.wrap("  ", paint.Label(count+" · "), paint.In(paint.Key, p.CommandsKey), paint.Label(" "+p.Within("key", "show")))
	for r := from; r < len(p.rows); r++ {
		p.rows[r].item = frame.Item{Kind: frame.Press, Name: keyaction.LessonChecks.Name()}
	}
}
