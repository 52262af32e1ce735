package spacetime

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// maxTracks limits the number of tracks on one side of a lane.
const maxTracks = 16

// assignTracks gives each bundle in the window the free track that is nearest to its lane. A track
// is free if no other bundle uses it in the same rows. If none is free, the bundle shares the last
// track.
func (p *picture) assignTracks() {
	last := min(max((p.gap-2)/2, 1), maxTracks-1)
	free := make([][2][maxTracks]int, len(p.lanes)) // the first row in which a track is free again
	for i := range p.bundles {
		b := &p.bundles[i]
		b.track = 0
		if b.start >= p.hi || b.end < p.lo || b.end <= b.start {
			continue
		}
		tracks := &free[b.lane][(b.side+1)/2]
		b.track = 1
		for b.track < last && tracks[b.track] > max(b.start, 0) {
			b.track++
		}
		tracks[b.track] = max(tracks[b.track], b.end+1)
	}
}

// trackColumn returns the column of an arrow's track.
func (p *picture) trackColumn(a *arrow) int {
	b := &p.bundles[a.bundle]
	return p.x[b.lane] + b.side*(1+max(b.track, 1))
}

// drawTrack draws the vertical part of an arrow, from the sender's lane to the row in which the
// arrow ends. If the message was sent in that row, there is no such part.
func (p *picture) drawTrack(a *arrow, style grid.Style) {
	if a.sent == a.end {
		return
	}
	x, side := p.trackColumn(a), a.direction()
	toLane, toReceiver := left, right
	if side < 0 {
		toLane, toReceiver = right, left
	}
	if a.sent >= p.lo {
		for c := p.x[a.from] + side; c != x; c += side {
			p.line(c, p.y(a.sent), left|right, style)
		}
		p.line(x, p.y(a.sent), toLane|down, style)
	}
	for r := max(a.sent+1, p.lo); r < min(a.end, p.hi); r++ {
		p.line(x, p.y(r), up|down, style)
	}
	if a.end < p.hi {
		p.line(x, p.y(a.end), up|toReceiver, style)
	}
}

// reach returns the ends of the horizontal part of an arrow: the column next to the sender's lane
// or to the track, and the column of the tip.
func (p *picture) reach(a *arrow) (from, tip int) {
	side := a.direction()
	from = p.x[a.from] + side
	if a.sent != a.end {
		from = p.trackColumn(a) + side
	}
	if !a.breaksOff() {
		return from, p.x[a.to] - side
	}
	return from, p.x[a.from] + side*(p.breakLength()-p.arrows[a.first].others+a.place)
}

// breakLength returns the length of an arrow that breaks off.
func (d *diagram) breakLength() int {
	if d.gap > 24 {
		return d.gap * 2 / 3
	}
	return d.gap
}

// drawArrow draws the horizontal part of an arrow and its tip: a head, or a cross for a lost
// message.
func (p *picture) drawArrow(a *arrow, style grid.Style) {
	from, tip := p.reach(a)
	side, y := a.direction(), p.y(a.end)
	for x := from; (a.place == 0 || a.atReceiver) && (tip-x)*side > 0; x += side {
		p.line(x, y, left|right, style)
	}
	head := '▶'
	switch {
	case a.outcome == leftProcess && side < 0:
		head = '←'
	case a.outcome == leftProcess:
		head = '→'
	case a.outcome != delivered:
		head, style = '╳', paint.LossStyle(&p.f.Step(max(a.endStep, p.f.Oldest)).View, a.Message)
	case side < 0:
		head = '◀'
	}
	p.put(tip, y, head, style)
}

// highlight makes a selected arrow stand out from the arrows that it crosses.
func (p *picture) highlight(a *arrow) {
	const style = paint.AccentStrong | grid.Highlight
	if a.sent >= p.hi || a.end < p.lo {
		return
	}
	p.drawTrack(a, style)
	if a.end >= p.hi {
		p.line(p.trackColumn(a), p.y(p.hi-1), 0, style)
		return
	}
	from, tip := p.reach(a)
	for x := min(from, tip); x <= max(from, tip); x++ {
		p.line(x, p.y(a.end), 0, style)
	}
}

// drawOpenTracks marks the tracks that continue after the last visible row, and writes which messages are in flight.
func (p *picture) drawOpenTracks() {
	for i := range p.arrows {
		a := &p.arrows[i]
		if b := p.bundles[a.bundle]; b.start < p.hi-1 && b.end >= p.hi {
			if c := p.at(p.trackColumn(a), p.y(p.hi-1)); c != nil && c.sides == up|down && c.r == 0 {
				c.r = '↓'
			}
		}
	}
	now := p.lo + slices.IndexFunc(p.rows[p.lo:p.hi], func(r row) bool { return r.kind == present })
	if now < p.lo {
		return
	}
	hasUnlabelledSnapshot := func(a arrow) bool { return a.Snapshot != nil && a.sent < now && a.end >= p.hi }
	needsList := slices.ContainsFunc(p.arrows, hasUnlabelledSnapshot)
	if now == p.hi-1 {
		row := p.cells[p.y(now)*p.w:][:p.w]
		before := slices.Clone(row)
		if needsList = !p.labelTracks(); needsList {
			copy(row, before)
		}
	}
	if needsList {
		p.listInFlight(now)
	}
}

// listInFlight writes the messages in flight across all lanes of the row of the current step, the most important first.
func (p *picture) listInFlight(now int) {
	flying := say.Each(p.rows[now].after.Messages, func(m view.InFlight) *view.Message { return m.Message })
	const titleWidth = len(" in flight:  ")
	words := grid.ClipWords(p.f.F("in flight: %s", notate.Of(p.f).Messages(flying, nil, p.w-titleWidth).String()), p.w-2)
	p.write((p.w-grid.Width(words))/2-1, p.y(now), paint.Text, " ", words, " ")
}

// labelTracks writes the messages in flight beside their senders in the last row. It reports whether all have room.
func (p *picture) labelTracks() bool {
	for lane := range p.lanes {
		for _, side := range []int{1, -1} {
			isLabelled := slices.ContainsFunc(trackLabelWidths[:], func(width int) bool {
				words, style := p.messagesOnTracks(lane, side, width)
				return words == "" || p.writeBeside(lane, p.hi-1, style, words, side)
			})
			if !isLabelled {
				return false
			}
		}
	}
	return true
}

// trackLabelWidths are the widths that the labels of the messages in flight get, the first one if it has room.
var trackLabelWidths = [...]int{26, 13, 9}

// messagesOnTracks lists the messages in flight on the tracks at one side of a lane, by their
// labels. Consecutive messages with the same label have it once, with their number.
func (p *picture) messagesOnTracks(lane, side, width int) (words string, style grid.Style) {
	labels := make([]string, 0, 8)
	last, count := "", 0
	for i := range p.arrows {
		a := &p.arrows[i]
		if a.from != lane || a.direction() != side || a.sent >= p.hi || a.end < p.hi {
			continue
		}
		if len(labels) == 0 {
			style = paint.MessageStyle(a.Message)
		}
		if own := p.fitLabel(a, width); own != last {
			last, count, labels = own, 0, append(labels, own)
		}
		if count += a.followers + 1; count > 1 {
			all := *a
			all.followers = count - 1
			labels[len(labels)-1] = p.fitLabel(&all, width)
		}
	}
	return strings.Join(labels, p.f.T(", ")), style
}
