package ringview

import (
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file divides the rows below the logs between the quorum, the messages, the clients and the notes.

// drawList draws the quorum and the list. The faults of the network stand in the title, as far as it has room. The other
// notes use the row of the quorum while that is free, and then the end of the list. The ring shows a partition, so its text
// takes no row from a message.
func (p *picture) drawList(clients []traffic.Client, partition paint.Piece, notes []paint.Piece) {
	hasQuorumRow := !p.plan.Quorum.Empty()
	if hasQuorumRow && !p.drawJointQuorum() {
		notes = p.drawQuorumRow(notes)
	}
	c := p.c.Sub(p.plan.List)
	rows, width := c.H()-1, c.W()-1
	var inTitle []paint.Piece
	if hasNoRow := rows == 0 || rows == 1 && len(p.View().Messages) > 0 && !p.MarksKind(frame.Operation); hasNoRow && clients != nil {
		inTitle, clients = append(inTitle, paint.In(clients[0].Style(), p.clientTags(clients[0])[0])), nil
	}
	if !hasQuorumRow {
		inTitle = append(inTitle, p.formatQuorums(width/2)...)
	}
	if len(p.trips) == 0 {
		p.drawQuietList(c, clients, partition, slices.Concat(inTitle, p.networkNotes(), notes))
		return
	}
	waves := p.findWaves(rows)
	urgent := len(slices.DeleteFunc(slices.Clone(waves), func(w wave) bool { return !w.isUrgent() }))
	if p.MarksKind(frame.Operation) { // a marked message also has its lane
		urgent = min(urgent, max(rows-len(clients), 0))
	}
	inTitle = append(inTitle, p.networkNotes()...)
	worst := shareRows(rows, rowCounts{waves: urgent, clients: len(clients), notes: len(flowNotes(slices.Concat(inTitle, notes), width))})
	if partition.Text != "" {
		inTitle = append(inTitle, partition)
	}
	title, rest := p.formatTitle(inTitle, waves[:worst.waves])
	if urgent+len(clients)+len(flowNotes(slices.Concat(rest, notes), width)) > rows {
		rest = slices.DeleteFunc(rest, func(note paint.Piece) bool { return note == partition })
	}
	lines := flowNotes(append(rest, notes...), width)

	share := shareRows(rows, rowCounts{waves: urgent, clients: len(clients), notes: len(lines)})
	waves = waves[:min(len(waves), rows-share.clients-share.notes)]
	paint.Heading(c, p.Focus == frame.MessagesPane, p.addEnded(title, waves), p.formatUnlisted(waves)...)
	y := 1 + p.drawRows(c.Sub(grid.Rect{Y: 1, W: c.W(), H: rows}), waves, clients, share.clients)
	drawNotes(c.Sub(grid.Rect{Y: y, W: c.W(), H: share.notes}), lines)
}

// drawQuietList draws the clients and the notes while there is no message. Then the list has no title.
func (p *picture) drawQuietList(c grid.Canvas, clients []traffic.Client, partition paint.Piece, notes []paint.Piece) {
	lines := flowNotes(notes, c.W()-1)
	if all := flowNotes(append([]paint.Piece{partition}, notes...), c.W()-1); partition.Text != "" && len(clients)+len(all) <= c.H() {
		lines = all
	}
	share := shareRows(c.H(), rowCounts{clients: len(clients), notes: len(lines)})
	y := p.drawRows(c, nil, clients, share.clients)
	drawNotes(c.Sub(grid.Rect{Y: y, W: c.W(), H: share.notes}), lines)
}

// drawNotes draws as many lines as fit. The last one ends in a cut sign if there are more.
func drawNotes(c grid.Canvas, lines [][]paint.Piece) {
	for y, line := range lines[:c.H()] {
		if y == c.H()-1 && c.H() < len(lines) {
			line = slices.Concat(line, []paint.Piece{separator}, lines[y+1])
		}
		paint.Write(c, 1, y, c.W(), line...)
	}
}

// drawJointQuorum draws the old and the new voters of a joint quorum in two rows, and reports whether it has. It takes the
// second row from the list.
func (p *picture) drawJointQuorum() bool {
	const leastList = 2
	if len(p.gauges) != 1 || p.gauges[0].Halves == nil || p.plan.List.H <= leastList {
		return false
	}
	g, place := p.gauges[0], p.plan.Quorum
	place.H++
	p.plan.List.Y, p.plan.List.H = p.plan.List.Y+1, p.plan.List.H-1
	c := p.c.Sub(place)
	x := c.Text(1, 0, g.Style, g.title) + 1
	for y, half := range g.Halves() {
		end := c.Text(x, y, half.Style, grid.Fit(c.W()-x, half.Forms...))
		p.Locate(c, grid.Rect{X: x, Y: y, W: end - x, H: 1}, frame.Item{Kind: frame.Entry, Number: g.Index})
	}
	return true
}

// drawQuorumRow draws the quorums, or else the first notes. It returns the other notes.
func (p *picture) drawQuorumRow(notes []paint.Piece) []paint.Piece {
	c := p.c.Sub(p.plan.Quorum)
	quorums := p.formatQuorums(c.W() - 1)
	line, rest := fillLine(nil, append(quorums, notes...), c.W()-1)
	paint.Write(c, 1, 0, c.W(), line...)
	return rest
}

// formatTitle returns the title of the list with the first notes, and the notes for which it has no room. It keeps room for
// the count of the messages that are not listed.
func (p *picture) formatTitle(notes []paint.Piece, listed []wave) (title, rest []paint.Piece) {
	title = []paint.Piece{paint.In(paint.Title, p.F("%d in flight", len(p.View().Messages)))}
	return fillLine(title, notes, paint.TitleRoom(p.plan.List.W, p.formatUnlisted(listed)))
}

// addEnded counts in the title the listed messages that are lost or have arrived, as far as it has room for that.
func (p *picture) addEnded(title []paint.Piece, waves []wave) []paint.Piece {
	lost, arrived := 0, 0
	for _, w := range waves {
		switch {
		case w.isLost():
			lost += len(w.peers)
		case !w.isFlying():
			arrived += len(w.peers)
		}
	}
	counts := []string{p.F("%d arrived", arrived), p.F("%d lost", lost)}
	if p.Tick != nil { // its rows stand for several messages
		counts = []string{p.T("some arrived"), p.T("some lost")}
	}
	room := paint.TitleRoom(p.plan.List.W, p.formatUnlisted(waves)) - paint.Width(title)
	text := ""
	for i, count := range [...]int{arrived, lost} {
		if count > 0 {
			text += p.T(", ") + counts[i]
		}
	}
	if grid.Width(text) > room {
		return title
	}
	return slices.Insert(title, 1, paint.Label(text))
}

// formatUnlisted counts the messages that some waves lack: those in flight, the lost ones and the refusals. It returns nil if
// there is none, or if the list is only a title.
func (p *picture) formatUnlisted(waves []wave) []paint.Piece {
	count := 0
	for i := range p.trips {
		if p.trips[i].isCounted() {
			count++
		}
	}
	for _, w := range waves {
		if w.isCounted() {
			count -= len(w.peers)
		}
	}
	if count == 0 || p.plan.List.H == 1 {
		return nil
	}
	return []paint.Piece{paint.Label(p.F("%d more", count))}
}

// isCounted reports whether the list must have a message, or count it.
func (t *trip) isCounted() bool { return t.isFlying() || t.isLost() || t.Reject }

type rowCounts struct{ waves, clients, notes int }

// shareRows gives rows to the clients, the messages and the notes in turn, as long as they want more.
func shareRows(rows int, wanted rowCounts) (got rowCounts) {
	give := func(has *int, wants int) {
		if rows > 0 && *has < wants {
			*has++
			rows--
		}
	}
	for range rows {
		give(&got.clients, wanted.clients)
		give(&got.waves, wanted.waves)
		give(&got.notes, wanted.notes)
	}
	return got
}

// drawRows draws the waves and the first clients in two columns, and returns the number of their rows.
func (p *picture) drawRows(c grid.Canvas, waves []wave, clients []traffic.Client, clientRows int) int {
	const margins, usualRoute = 3, 10
	sortByAge(waves)
	x := usualRoute
	for _, w := range waves {
		x = max(x, grid.Width(p.formatRoute(w)))
	}
	for _, client := range clients[:clientRows] {
		x = max(x, grid.Width(p.F("client at %v", client.Node)))
	}
	x = min(x+margins, c.W()*2/5)
	for y, w := range waves {
		p.drawWave(c.Row(y), x, w)
	}
	for i, client := range clients[:clientRows] {
		others := 0
		if i == clientRows-1 {
			others = len(clients) - clientRows
		}
		p.drawClient(c.Row(len(waves)+i), x, client, others)
	}
	return len(waves) + clientRows
}

var separator = paint.Plain("  ")

// fillLine appends notes to a line as long as they fit in width columns, and returns the others.
func fillLine(line, notes []paint.Piece, width int) (filled, rest []paint.Piece) {
	for i, note := range notes {
		next := []paint.Piece{separator, note}
		if line == nil {
			next = next[1:]
		}
		if paint.Width(line)+paint.Width(next) > width {
			return line, notes[i:]
		}
		line = append(line, next...)
	}
	return line, nil
}

// flowNotes breaks notes into lines. Only a note that is longer than a line is split.
func flowNotes(notes []paint.Piece, width int) (lines [][]paint.Piece) {
	for len(notes) > 0 {
		line, rest := fillLine(nil, notes, width)
		if line == nil {
			lines, notes = append(lines, paint.Lines(width, notes[0])...), notes[1:]
			continue
		}
		lines, notes = append(lines, line), rest
	}
	return lines
}
