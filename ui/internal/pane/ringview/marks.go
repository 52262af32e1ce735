package ringview

import (
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
	"raftviz/walkthrough"
)

// This file brings into the picture what the text of a lesson points at.

// isStillPage reports whether a lesson rests at the beginning or the end of a page. The message that happened to end last
// says nothing there.
func (p *picture) isStillPage() bool {
	l := p.Lesson
	if l == nil || p.Playing {
		return false
	}
	return !l.Away && !l.UsesTimeline && l.Task.Moves == 0
}

// isMarked reports whether the text points at the type of a message.
func (p *picture) isMarked(t *trip) bool {
	namesIt := func(m walkthrough.Mark) bool { return m.Kind == "message" && m.Name == t.Type.String() }
	return p.Lesson != nil && slices.ContainsFunc(p.Lesson.Marks, namesIt)
}

// appendRecalled appends the marked messages that have ended on this page of a lesson: one of each type for each direction
// of a link. While others of its type are in flight, the text is about those, and only a lost one is added.
func (p *picture) appendRecalled(all []trip) []trip {
	if !p.MarksKind(frame.Message) || p.Tick != nil {
		return all
	}
	for _, t := range p.recall() {
		isOfType := func(other trip) bool { return other.Fate == traffic.Flying && other.Type == t.Type }
		if t.Fate != traffic.Delivered || !slices.ContainsFunc(all, isOfType) {
			all = slices.DeleteFunc(all, func(other trip) bool { return other.Fate != traffic.Flying && t.isLike(other) })
			all = append(all, t)
		}
	}
	return all
}

// recall returns one of the marked messages that are like each other: the last with the most weight in the highest term.
func (p *picture) recall() (all []trip) {
	for step := range traffic.StepsOfPage(p.Frame) {
		for _, ended := range traffic.EndedIn(nil, step) {
			t := trip{Trip: ended}
			seemsToCrossCut := t.Fate == traffic.Delivered && !traffic.IsOpen(p.View().Links, t.From, t.To)
			switch i := slices.IndexFunc(all, t.isLike); {
			case !p.isMarked(&t) || seemsToCrossCut:
			case i < 0:
				all = append(all, t)
			case t.Term > all[i].Term || t.weight() >= all[i].weight():
				all[i] = t
			}
		}
	}
	return all
}

// isLike reports whether two messages have the same type, sender and receiver.
func (t *trip) isLike(other trip) bool {
	return t.Type == other.Type && t.From == other.From && t.To == other.To
}

// weight says how much a message tells: a loss or a refusal most, and then entries.
func (t *trip) weight() (weight int) {
	if t.Fate != traffic.Delivered || t.Reject {
		weight += 2
	}
	if len(t.Entries) > 0 {
		weight++
	}
	return weight
}

// locateEnded lets a lesson point at a message that can no longer be selected.
func (p *picture) locateEnded(c grid.Canvas, place grid.Rect, t *trip) {
	p.Locate(c, place, frame.Item{Kind: frame.Message, Name: t.Type.String()})
}

// marksOf returns the marks of a kind that the text has.
func (p *picture) marksOf(kind string) []walkthrough.Mark {
	if p.Lesson == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(p.Lesson.Marks), func(m walkthrough.Mark) bool { return m.Kind != kind })
}

// locateKeys lets a lesson point at the pairs of nodestate.Node.Keys, which a canvas has.
func (p *picture) locateKeys(c grid.Canvas, keys []paint.Piece) {
	const piecesOfPair = 3 // the key, "=" and the value; a blank follows
	x := 0
	for pair := range slices.Chunk(keys, piecesOfPair+1) {
		if len(pair) >= piecesOfPair {
			p.Locate(c, grid.Rect{X: x, W: paint.Width(pair[:piecesOfPair]), H: 1}, frame.Item{Kind: frame.Key, Name: pair[0].Text})
		}
		x += paint.Width(pair)
	}
}
