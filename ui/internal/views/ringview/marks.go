package ringview

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/walkthrough"
)

// This file brings into the picture what the text of a lesson points at.

// isBeforePage reports whether a lesson rests where an earlier page has ended, so that the last tick belongs to that page.
func (p *picture) isBeforePage() bool { return p.isStillPage() && p.At <= p.Lesson.Since }

// isStillPage reports whether a lesson rests at the beginning or the end of a page. The message that happened to end last
// says nothing there.
func (p *picture) isStillPage() bool {
	l := p.Lesson
	if l == nil || p.Playing {
		return false
	}
	return !l.Away && !l.UsesTimeline && l.Task.Moves == 0
}

// isToldByText reports whether a lesson without numbers decides when to tell of details, such as an entry that is not saved.
func (p *picture) isToldByText() bool {
	return !p.hasNumbers() && (p.Lesson != nil || isPlain(p.Frame))
}

// isMarked reports whether the text points at a message.
func (p *picture) isMarked(t *trip) bool {
	return p.Lesson != nil && slices.ContainsFunc(p.Lesson.Marks, t.isNamedBy)
}

// haveSameMarks reports whether no mark tells two messages apart, so that they can share a row or a word.
func (p *picture) haveSameMarks(a, b *trip) bool {
	separates := func(m walkthrough.Mark) bool { return a.isNamedBy(m) != b.isNamedBy(m) }
	return p.Lesson == nil || !slices.ContainsFunc(p.Lesson.Marks, separates)
}

func (t *trip) isNamedBy(m walkthrough.Mark) bool {
	switch {
	case t.isFlying():
		return m.NamesMessage(t.Message, "flying")
	case t.isLost():
		return m.NamesMessage(t.Message, "lost")
	}
	return m.NamesMessage(t.Message, "arrived")
}

// appendRecalled appends the marked messages that have ended on this page of a lesson: one of each mark for each direction
// of a link. While others of its mark are in flight, the text is about those, and only a lost one is added.
func (p *picture) appendRecalled(all []trip) []trip {
	if p.Tick != nil {
		return all
	}
	for _, m := range p.marksOf("message") {
		hasFlying := slices.ContainsFunc(all, func(t trip) bool { return t.isFlying() && t.isNamedBy(m) })
		for _, t := range dropEarlierElections(p.recall(m)) {
			if t.isLost() || !hasFlying {
				all = slices.DeleteFunc(all, func(other trip) bool { return !other.isFlying() && t.isLike(other) && other.isNamedBy(m) })
				all = append(all, t)
			}
		}
	}
	return all
}

// dropEarlierElections keeps only the requests and the votes of the last term.
func dropEarlierElections(all []trip) []trip {
	var last uint64
	for _, t := range all {
		last = max(last, t.Term)
	}
	return slices.DeleteFunc(all, func(t trip) bool {
		return t.Term < last && (t.Type == raftpb.MsgVote || t.Type == raftpb.MsgVoteResp)
	})
}

// recall returns one of the marked messages that are like each other: the last with the most weight in the highest term.
func (p *picture) recall(m walkthrough.Mark) (all []trip) {
	for step := range traffic.StepsOfPage(p.Frame) {
		for _, ended := range traffic.EndedIn(nil, step) {
			t := trip{Trip: ended}
			seemsToCrossCut := t.Fate == traffic.Delivered && !traffic.IsOpen(p.View().Links, t.From, t.To)
			switch i := slices.IndexFunc(all, t.isLike); {
			case !t.isNamedBy(m) || seemsToCrossCut:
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

// locateTrip lets a lesson point at a message, also if it can no longer be selected.
func (p *picture) locateTrip(c grid.Canvas, place grid.Rect, t *trip) {
	switch {
	case !p.isMarked(t):
	case t.isFlying():
		p.Locate(c, place, t.Item(p.Frame))
	case t.ID != 0:
		p.Locate(c, place, frame.Item{Kind: frame.Message, Number: uint64(t.ID), Step: t.Ended})
	default: // it stands for several messages of a tick
		for _, m := range p.Lesson.Marks {
			if t.isNamedBy(m) {
				p.Locate(c, place, frame.Item{Kind: frame.Message, Name: m.String()})
			}
		}
	}
}

// locateLanes lets a lesson point at the words and the lines of its messages.
func (p *picture) locateLanes(lanes []lane) {
	for _, l := range lanes {
		if !p.isMarked(l.trip) {
			continue
		}
		p.locateTrip(p.c, l.place, l.trip)
		for _, cell := range l.path {
			if *p.cellAt(cell.X, cell.Y) == l.occupant() && !l.isLost() {
				p.locateTrip(p.c, rectOf(cell), l.trip)
			}
		}
	}
}

// markedIndexes returns the indexes of the marked entries. The first one of each mark comes before the others.
func (p *picture) markedIndexes() []uint64 {
	var first, others []uint64
	for _, m := range p.marksOf("entry") {
		first = append(first, m.Number)
		for index := m.Last; index > m.Number; index-- {
			others = append(others, index)
		}
	}
	return append(first, others...)
}

// marksOf returns the marks of a kind that the text has.
func (p *picture) marksOf(kind string) []walkthrough.Mark {
	if p.Lesson == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(p.Lesson.Marks), func(m walkthrough.Mark) bool { return m.Kind != kind })
}

// marksOldEntry reports whether a lesson points at an entry before the two newest ones, which have room anyway.
func (p *picture) marksOldEntry() bool {
	return slices.ContainsFunc(p.marksOf("entry"), func(m walkthrough.Mark) bool {
		return slices.ContainsFunc(p.nodes, func(n *view.Node) bool { return n.Log.Last() > m.Number+1 })
	})
}
