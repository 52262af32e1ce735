package spacetime

import (
	"cmp"
	"slices"
	"time"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/eventlook"
)

// builder adds steps to a diagram. It adds a step to the last row if there is room for it, so that
// the messages of a broadcast and their answers are side by side. Otherwise it begins a new row.
type builder struct {
	diagram
	wordy     bool       // there is room for words between two lanes
	maxBreaks int        // how many lost messages can share an arrow
	previous  *view.View // the cluster after the previous step
	tick      int        // the tick of the last row
	recorded  bool       // the steps are from a recording
	time      int64      // the wall-clock time of the last row of a recording, 0 if it is unknown
	inFlight  []int      // the messages in flight, as indexes of arrows
	// early has the IDs of messages that arrived before the step that sent them: the steps of
	// another process can be late.
	early []int
	folds folds
	// rounds is the number of folded rounds of heartbeats since the last row, and lastRound the Ready of the last one.
	rounds    int
	lastRound readyID

	// The other fields describe the last row.

	// gaps has a bit for each gap that has no room left. Gap i is the space left of lane i. crossed
	// has a bit for each lane that an arrow crosses.
	gaps, crossed uint64
	// on has the content of each lane.
	on []content
}

// content is what the last row has on one lane.
type content struct {
	arrived, sent bool   // a message arrived, or was sent
	turns         uint64 // bits of the gaps in which an arrow leaves a track of this lane
	mark          int    // index in marks, plus 1; 0 for no mark
}

// taken reports whether there is anything on the lane.
func (c content) taken() bool { return c.arrived || c.sent || c.mark > 0 }

// wordyGap is the smallest gap between two lanes that has room for words.
const wordyGap = 11

// build returns the diagram of a range of steps, for a sheet of the given width.
func build(f *frame.Frame, from, to, width int) *diagram {
	last, jumps := f.Step(to), jumpsIn(f, from, to)
	size := max((to-from-unreadIn(jumps))/stepsPerRow, 128)
	b := &builder{diagram: diagram{
		from: from, to: to, newest: to == f.Newest,
		rows: make([]row, 0, size), marks: make([]mark, 0, 64), arrows: make([]arrow, 0, size), bundles: make([]bundle, 0, 128),
	}}
	for _, n := range f.Sorted(last.Nodes) {
		b.lanes = append(b.lanes, n.ID)
	}
	b.placeLanes(width)
	b.folds = foldsOf(f, from, to, jumps)
	b.recorded = f.Recorded()
	b.wordy, b.maxBreaks, b.on = b.gap >= wordyGap, max(b.gap-4, 1), make([]content, len(b.lanes))
	if from > 0 {
		s := f.Step(max(from-1, f.Oldest))
		b.tick, b.time, b.previous = s.Tick, s.Time(), &s.View
		for _, m := range s.Messages {
			b.launchUnseen(m.Message)
		}
	}
	for i, rounds := range stepsWithout(from, to, jumps, func(j jump) span { return j.undrawn }) {
		b.rounds += rounds
		s := f.Step(i)
		b.add(s, i > 0 && i == f.Oldest)
		if i == f.At {
			b.newRow(s, present)
		}
		b.previous = &s.View
	}
	if !b.recorded {
		b.addQuiet(last, last.Tick-b.tick)
	}
	for _, i := range b.inFlight {
		b.bundles[b.arrows[i].bundle].end = never
	}
	return &b.diagram
}

// add adds a step. oldest is set for the oldest step in memory. It is not known which messages were
// in flight before this step, so add leaves out its messages.
func (b *builder) add(s *view.Step, oldest bool) {
	switch {
	case s.Kind == view.KindDeliver && !oldest && !b.folds.hides(s.Message):
		b.deliver(s)
	case s.Kind == view.KindNetwork && !oldest:
		b.changeMessage(s)
	default:
		if maySend(s) && !oldest {
			b.send(s)
		}
		b.markChanges(s)
	}
	for i := range s.Events {
		if e := &s.Events[i]; isBanner(e) {
			b.newRow(s, banner)
			b.row().event = e
		}
	}
}

// isBanner reports whether an event concerns the network or all nodes.
func isBanner(e *view.Event) bool {
	switch e.Kind {
	case view.LinksChanged, view.RuleBroken, view.RuleObeyed, view.LoopChanged, view.Noted, view.Violated:
		return true
	}
	return false
}

// current returns the index of the last row.
func (b *builder) current() int { return len(b.rows) - 1 }

func (b *builder) row() *row { return &b.rows[b.current()] }

// sameMoment is the longest time between two steps of a recording in one row.
const sameMoment = 20 * time.Millisecond

// open reports whether the last row has steps of the same tick as s, or in a recording of the same
// moment. Only then can s be in that row.
func (b *builder) open(s *view.Step) bool {
	if len(b.rows) == 0 || b.rounds > 0 {
		return false
	}
	return b.row().kind == eventful && b.row().after.Tick == s.Tick && b.since(s) <= sameMoment
}

// since returns the time from the last row to step s of a recording. It is 0 if this is unknown.
func (b *builder) since(s *view.Step) time.Duration {
	if s.Time() == 0 || b.time == 0 {
		return 0
	}
	return time.Duration(s.Time() - b.time)
}

// enter adds a step to the last row if room is set and the row is open. Otherwise it adds a new
// row.
func (b *builder) enter(s *view.Step, room bool) {
	if room && b.open(s) {
		b.row().last, b.row().after = s.View.Step, &s.View
		b.row().lastCommand, b.time = int(s.Command), cmp.Or(s.Time(), b.time)
	} else {
		b.newRow(s, eventful)
	}
}

// newRow adds a row for a step, and before it a quiet row for the ticks of the clock that changed nothing.
func (b *builder) newRow(s *view.Step, kind rowKind) {
	ticks := s.Tick - b.tick - 1
	if kind == present {
		ticks++
	}
	switch {
	case !b.recorded:
		b.addQuiet(s, ticks)
	case kind != present:
		b.addPause(s)
		b.time = cmp.Or(s.Time(), b.time)
	}
	b.rows = append(b.rows, row{kind: kind, first: s.View.Step, last: s.View.Step, command: int(s.Command), lastCommand: int(s.Command), after: &s.View})
	b.tick = s.Tick
	b.gaps, b.crossed = 0, 0
	clear(b.on)
}

// addQuiet adds a row that stands for the ticks before step s, which changed nothing. It adds none
// for fewer than two ticks, unless they have folded rounds of heartbeats.
func (b *builder) addQuiet(s *view.Step, ticks int) {
	if ticks <= 1 && b.rounds == 0 || b.previous == nil {
		return
	}
	first := b.from
	if len(b.rows) > 0 {
		first = b.row().last + 1
	}
	b.rows = append(b.rows, row{kind: quiet, first: min(first, s.View.Step), last: max(first, s.View.Step-1), after: b.previous, ticks: ticks, rounds: b.rounds})
	b.rounds = 0
}

// longPause is the shortest time without steps that a recording shows as a row.
const longPause = time.Second

// addPause adds a row that stands for the time before step s if nothing was logged for long, or only folded rounds of
// heartbeats.
func (b *builder) addPause(s *view.Step) {
	if pause := b.since(s); (pause >= longPause || b.rounds > 0) && b.previous != nil {
		b.rows = append(b.rows, row{kind: quiet, first: s.View.Step, last: s.View.Step, after: b.previous, pause: pause, rounds: b.rounds})
		b.rounds = 0
	}
}

// markChanges adds a mark for each node that a step has changed.
func (b *builder) markChanges(s *view.Step) {
	if !hasGlyph(s) {
		return
	}
	for lane, id := range b.lanes {
		if g := glyphAt(s, id); g.Rank > 0 {
			b.markChange(s, lane, g)
		}
	}
}

// markChange adds a mark for a step that changed a lane's node. The stages of a Ready share the
// mark of the message that caused them.
func (b *builder) markChange(s *view.Step, lane int, g eventlook.Glyph) {
	p, stage := b.on[lane], s.Kind == view.KindStage
	free := b.crossed&(1<<lane) == 0
	if free && stage && p.mark > 0 && b.open(s) && b.marks[p.mark-1].add(s, g) {
		b.enter(s, true)
		return
	}
	sides := []int{1, -1}
	if s.Kind == view.KindDeliver { // the words of a folded message are where those of its arrow would be
		sides = []int{directionTo(b.laneOf(s.Message.From), lane)}
	}
	// A request, a crash or a timeout begins a row, which then has its number and its command. A recording has too many.
	mayJoin := stage || b.recorded || len(b.rows) > 0 && b.row().first == s.View.Step
	laneIsFree := p.mark == 0 && !p.arrived && (stage || !p.sent)
	markFits := free && mayJoin && laneIsFree
	b.enter(s, markFits && (b.freeSide(lane, sides) != 0 || !b.wordy))
	b.mark(s, lane, g, b.freeSide(lane, sides))
}

// mark adds a mark to the last row, and reserves the gap on one side for its words.
func (b *builder) mark(s *view.Step, lane int, g eventlook.Glyph, side int) {
	if b.wordy && side != 0 {
		b.gaps |= gapBeside(lane, side)
	}
	b.marks = append(b.marks, mark{row: b.current(), lane: lane, steps: [3]*view.Step{s}, glyph: g, side: side})
	b.on[lane].mark = len(b.marks)
}

// add adds a later step to a mark. It reports false if the mark already has three steps.
func (m *mark) add(s *view.Step, g eventlook.Glyph) bool {
	i := slices.Index(m.steps[:], nil)
	if i < 0 {
		return false
	}
	m.steps[i] = s
	if g.Rank > m.glyph.Rank {
		m.glyph = g
	}
	return true
}

// freeSide returns the first of some sides of a lane on which the last row has room for words, 0 if there is none.
func (b *builder) freeSide(lane int, sides []int) int {
	for _, side := range sides {
		if b.gaps&gapBeside(lane, side) == 0 {
			return side
		}
	}
	return 0
}

// gapBeside returns the bit of the gap on one side of a lane: -1 is left, 1 is right. Gap i is left
// of lane i.
func gapBeside(lane, side int) uint64 { return 1 << (lane + (side+1)/2) }
