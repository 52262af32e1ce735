package truth

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// This file reads a drawn space-time diagram as a user does: the names above the lanes, and the steps left of the rows.

// diagramRow is a row of a drawn diagram.
type diagramRow struct {
	// text is the row without the panel.
	text string
	// The row can show the steps first..last. A row without a number has those between the numbers around it.
	first, last int
	lanes       []diagramLane
	// commandColumn is where the gutter has the user's command, which can look like the words of a mark.
	commandColumn int
}

type diagramLane struct {
	id     view.NodeID
	column int
}

var (
	laneName = regexp.MustCompile(`n(\d)`)
	// rowNumber matches the gutter of a row with a step, and rowTicks that of a row for ticks.
	rowNumber = regexp.MustCompile(`^ [ ▸] {0,8}(\d+)[ +]`) // a number further right is a term
	rowTicks  = regexp.MustCompile(`^ [ ▸] *\d+ ticks`)
	// keyRow matches the rows below the diagram, which have the faults of the network and the signs.
	keyRow = regexp.MustCompile(`^   [^ \d]`)
	// panelTitle matches the beginning of a panel: its heading with a step or a message.
	panelTitle = regexp.MustCompile(`── (step \d|#\d)`)
)

// diagramRows returns the rows of the diagram that the statement is a part of, without the banners.
func (s *statement) diagramRows() (rows []diagramRow) {
	lines := s.rowsWith("")
	header, width := lines[1], grid.Width(lines[1])
	if at := panelTitle.FindStringIndex(header); at != nil {
		header = header[:at[0]]
		width = grid.Width(header)
	}
	var lanes []diagramLane
	for _, at := range laneName.FindAllStringSubmatchIndex(header, -1) {
		lanes = append(lanes, diagramLane{view.NodeID(header[at[2]] - '0'), grid.Width(header[:at[0]]) + 1})
	}
	first, open := 0, 0 // the rows from open on wait for the next number
	for _, line := range lines[2:] {
		if at := panelTitle.FindStringIndex(line); at != nil && at[0] == 0 || keyRow.MatchString(line) {
			break
		}
		if number := rowNumber.FindStringSubmatch(line); number != nil && !rowTicks.MatchString(line) {
			first, _ = strconv.Atoi(number[1])
			for ; open < len(rows); open++ {
				rows[open].last = s.lastStepBefore(rows[open].first, first, strings.Contains(line, " now "))
			}
		}
		line, _, _ = strings.Cut(line, "in flight: ") // the notation has its own judges
		if !strings.Contains(line, "╌") {
			text := string([]rune(line)[:min(width, len([]rune(line)))])
			rows = append(rows, diagramRow{text: text, first: first, last: s.at, lanes: lanes, commandColumn: strings.Index(header, "tick") + len("tick  ")})
		}
	}
	return rows
}

// lastStepBefore returns the last step that a row can show, from its own number and that of the next row. The next row's
// step is among them only if it can have several rows.
func (s *statement) lastStepBefore(first, next int, isPresent bool) int {
	events := s.step(next).Events
	severalRows := slices.ContainsFunc(events, func(e view.Event) bool {
		return e.Node != events[0].Node || e.Kind == view.Lost || e.Kind == view.Violated
	})
	if first == next || isPresent || severalRows {
		return next
	}
	return next - 1
}

// isInCommand reports whether a column is within the command at the left of a row. A gap ends that.
func (r diagramRow) isInCommand(column int) bool {
	if column < r.commandColumn {
		return false
	}
	before := string([]rune(r.text)[r.commandColumn:column])
	return !strings.HasPrefix(before, " ") && !strings.Contains(before, "  ")
}

// lanesBeside returns, for each place in which the row has words as those of a mark, the nodes left and right of it.
func (r diagramRow) lanesBeside(words string) (places [][]view.NodeID) {
	if !strings.Contains(r.text, words) {
		return nil // most rows, for which the pattern would take much longer
	}
	const edge = `[^\w ]|  ` // a line, a sign, a comma or a gap: no further word
	pattern := regexp.MustCompile(`(?:` + edge + `) ?(` + regexp.QuoteMeta(words) + `)(?: ?$| ?(?:` + edge + `))`)
	for _, at := range pattern.FindAllStringSubmatchIndex(r.text, -1) {
		column := grid.Width(r.text[:at[2]])
		isInCommand := r.isInCommand(column) || strings.HasSuffix(r.text[:at[2]], "-") // as in send-snapshot
		if isInCommand {
			continue
		}
		right, _ := slices.BinarySearchFunc(r.lanes, column, func(l diagramLane, column int) int { return l.column - column })
		var beside []view.NodeID
		for _, l := range r.lanes[max(right-1, 0):min(right+1, len(r.lanes))] {
			beside = append(beside, l.id)
		}
		places = append(places, beside)
	}
	return places
}
