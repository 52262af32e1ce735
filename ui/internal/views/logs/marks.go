package logs

import (
	"strconv"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// mark is a sign beside an entry.
type mark struct {
	// sign is drawn beside the entry. It is 0 if the word is drawn instead.
	sign rune
	// word is a say.Word, or a string if it is the same in every language.
	word  any
	style grid.Style
}

// The marks that a node's log has at one index only, in the order in which they are drawn: the most important first.
const (
	snapshot = iota
	commit
	applied
	match
	next
	disk
	marks
)

var markOf = [marks]mark{
	commit:   {word: say.Word("commit"), style: paint.Good},
	applied:  {word: say.Word("applied"), style: paint.Accent},
	disk:     {word: say.Word("disk"), style: paint.Dim},
	snapshot: {word: say.Word("snapshot"), style: paint.Snapshot},
	match:    {word: "match", style: paint.Append},
	next:     {word: "next", style: paint.Append},
}

// The marks that several entries of a log can have. They are drawn before the others.
var (
	conflict   = mark{'✗', say.Word("✗ conflict"), paint.Bad}
	coming     = mark{'→', say.Word("→ in flight"), paint.Append}
	difference = mark{'≠', say.Word("≠ first difference"), paint.Bad}
	heldBack   = mark{'!', say.Word("! held back"), paint.Warn}
)

// marksOf returns the index of each mark of a node, 0 if the node does not have the mark. match and
// next are from the progress that the leader keeps for the node.
func marksOf(v *view.View, n, lead *view.Node) (at [marks]uint64) {
	at[commit], at[applied] = n.Commit, n.Applied
	if n.Disk != nil {
		at[disk], at[snapshot] = n.Saved(), n.Disk.Snapshot
	}
	if lead != nil && lead != n {
		if p := lead.ProgressOf(n.ID); p.ID != 0 {
			at[match], at[next] = p.Match, p.Next
		}
	}
	for m := range at {
		if !knowsMark(v, n, m) {
			at[m] = 0
		}
	}
	return at
}

// factOfMark has the fact on which a mark depends, besides the log.
var factOfMark = [marks]view.Facts{applied: view.FactApplied, snapshot: view.FactDisk}

func knowsMark(v *view.View, n *view.Node, m int) bool {
	if m == disk {
		return v.KnowsSaved(n)
	}
	return !n.Unknown.Has(factOfMark[m])
}

// minLinedWidth is the least width of a column whose heading ends with a line.
const minLinedWidth = 20

// drawTitle draws the node of a column, with its role and term.
func (s *sheet) drawTitle(col *column, c grid.Canvas) {
	name, line, markWidth := paint.Strong, paint.Faint, 1
	isLined := s.width >= minLinedWidth
	if isLined {
		markWidth = len("> ")
	}
	if col.ID == s.f.Selected {
		name, line = paint.AccentStrong, paint.Accent
		c.Text(col.x-markWidth, 0, name, "▸")
	}
	title := c.Sub(grid.Rect{X: col.x, W: s.width - markWidth, H: 1})
	left := title.W() - grid.Width(s.f.Node(col.ID)) - len("*")
	term := grid.Fit(left-1, " "+s.f.F("term %d", col.Term), "")
	if term == "" {
		digits := strconv.FormatUint(col.Term, 10)
		term = grid.Fit(left, " t"+digits, "t"+digits, "")
	}
	if col.HidesTerm() {
		term = ""
	}
	x := title.Within(0, 0, title.W(), name, s.f.Node(col.ID))
	state := paint.StateOf(col.Node)
	x = title.Text(x, 0, state.Style, s.role(state, title.W()-x-grid.Width(term)))
	x = title.Text(x, 0, paint.Term(col.Term), term)
	if length := title.W() - x - 2; isLined && length > 3 {
		title.Repeat(x+1, 0, length, line, '─')
	}
}

// heading draws the heading of a column: its title, and the indexes of its marks.
func (s *sheet) heading(col *column, c grid.Canvas) {
	s.drawTitle(col, c)
	room := s.room(col, c)
	if col.Unknown.Has(view.FactLog) {
		room.Text(0, 1, paint.Faint, grid.Fit(room.W(), s.f.T("its entries are unknown"), s.f.T("unknown")))
		return
	}
	if col.Unobserved() && col.Remote {
		return
	}
	for y, row := range s.headings {
		x := 0
		for _, m := range row {
			lacksProgress := (m == match || m == next) && col.marks[next] == 0
			if lacksProgress || !knowsMark(s.f.View(), col.Node, m) {
				continue
			}
			if !s.labelled {
				x = room.Text(x, 1+y, markOf[m].style, s.f.Say(markOf[m].word)) + 1
			}
			index := strconv.FormatUint(col.marks[m], 10)
			hasEnded := m == applied && col.Down() // the index has ended with the process
			if col.marks[m] == 0 && (hasEnded || m == snapshot) {
				index = "–"
			}
			x = room.Within(x, 1+y, room.W()-x, paint.Strong, index) + 1
		}
	}
	if !col.Up {
		room.Restyle(paint.Fade)
	}
}

// role returns the sign and the word of a state after a blank, or as much of them as fits in room columns.
func (s *sheet) role(state paint.State, room int) string {
	if word := state.Word(s.f.Language, room-len(" * ")); word != "" {
		return " " + state.Glyph + " " + word
	}
	return grid.Fit(room, " "+state.Glyph, state.Glyph, "")
}

// headingMarks returns the marks of each row of the headings, for a pane of that height. If two words do not fit in a
// column, each row has one mark, and labelled is set: its word is left of all columns.
func (s *sheet) headingMarks(height int) (rows [][]int, labelled bool) {
	if !s.f.LessonDetail.HasReady() {
		return nil, false
	}
	fit := func(of ...int) bool {
		width := -1
		for _, m := range of {
			width += grid.Width(s.f.Say(markOf[m].word)) + max(len(strconv.FormatUint(s.last+1, 10)), usualIndex) + 2
		}
		return width <= s.width-2
	}
	if s.f.Kind() == view.SteppedProgram {
		if fit(commit) && fit(match, next) {
			return [][]int{{commit}, {match, next}}, false
		}
		return [][]int{{commit}, {match}, {next}}, true
	}
	switch pairs, tall := fit(commit, applied) && fit(match, next), height >= minNoteHeight; {
	case pairs && fit(commit, applied, disk):
		return [][]int{{commit, applied, disk}, {match, next}}, false
	case pairs && fit(disk, match, next):
		return [][]int{{commit, applied}, {disk, match, next}}, false
	case pairs && tall:
		return [][]int{{commit, applied}, {disk}, {match, next}}, false
	case pairs:
		return [][]int{{commit, applied}, {match, next}}, false
	case tall:
		return [][]int{{snapshot}, {commit}, {applied}, {disk}, {match}, {next}}, true
	}
	return [][]int{{commit}, {match}}, true
}
