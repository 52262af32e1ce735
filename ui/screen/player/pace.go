package player

import (
	"slices"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/eventlook"
)

// Pace says how long each step of a recorded passage is shown. Events pass slowly, and idle ticks and heartbeats
// quickly.
type Pace struct {
	// from is the step before the passage. steps has the steps after it, but not the last one, which stays on the screen.
	from  int
	steps []interest
	// each has the time of one step of each interest, at the normal speed.
	each [interests]time.Duration
	// headlines has the steps whose news can be read while the passage plays.
	headlines []int
}

// Subject says what a passage is about.
type Subject struct {
	// Stages is set if the screen shows the stages of a Ready.
	Stages bool
	// Node is the node whose stages are shown, 0 for the one that acts.
	Node view.NodeID
	// Messages has the types of the messages that the text points at, such as "MsgVote".
	Messages []string
	// Entries has the indexes of the entries that the text points at.
	Entries []uint64
	// eachMessage is set if so few messages arrive that each one is an event.
	eachMessage bool
}

// interest is how much a step has to show.
type interest uint8

const (
	idle     interest = iota // a tick without an effect, or a stage of a Ready that has only heartbeats
	beat                     // a heartbeat or its answer travels
	routine                  // a stage of a Ready that the screen does not show, or a tick shortly before a timeout
	moving                   // a message travels, a stage runs on the screen, or a follower learns of a commit
	event                    // a request, a commit, a snapshot
	decisive                 // a vote, a refusal, a fault, or a message that the text is about
	interests
)

// interestOfPace has the interest that an event gives to its step.
var interestOfPace = [...]interest{eventlook.Idle: idle, eventlook.Brief: moving, eventlook.Notable: event, eventlook.Decisive: decisive}

// A passage takes between shortest and longest, unless it has so few steps that each one would need more than
// maxStretch in addition. leadIn is the time for the picture before it.
const (
	shortest   = 3 * time.Second
	longest    = 8 * time.Second
	maxStretch = 800 * time.Millisecond
	leadIn     = 500 * time.Millisecond
)

// allowance is the time for the steps of one interest.
type allowance struct {
	// usual is the time of one step. All these steps together take no longer than most.
	usual, most time.Duration
	// kept is the time that they keep together in a passage that is too long. The kept times add up to longest.
	kept time.Duration
}

// ofOne returns the time for one of n steps.
func (a allowance) ofOne(n int) time.Duration { return min(a.usual, a.most/time.Duration(max(n, 1))) }

var allowances = [interests]allowance{
	idle:     {usual: 25 * time.Millisecond, most: 1500 * time.Millisecond, kept: 400 * time.Millisecond},
	beat:     {usual: 300 * time.Millisecond, most: 1500 * time.Millisecond, kept: 500 * time.Millisecond},
	routine:  {usual: 100 * time.Millisecond, most: longest, kept: 400 * time.Millisecond},
	moving:   {usual: 450 * time.Millisecond, most: longest, kept: 1500 * time.Millisecond},
	event:    {usual: 700 * time.Millisecond, most: longest, kept: 1200 * time.Millisecond},
	decisive: {usual: 800 * time.Millisecond, most: longest, kept: 4000 * time.Millisecond},
}

// NewPace returns the pace for the steps after from, up to and including to. It needs from < to.
func NewPace(read func(step int) *view.Step, from, to int, about Subject) *Pace {
	about.eachMessage = deliveriesIn(read, from, to) <= fewMessages
	steps, counts := about.interestsOf(read, from, to)
	p := &Pace{from: from, steps: steps, each: share(counts)}
	p.headlines = p.chooseHeadlines(read)
	return p
}

// fewMessages is the size of one exchange: a request, its answer, and what follows from that.
const fewMessages = 3

// deliveriesIn counts the messages that arrive between from and to, without heartbeats.
func deliveriesIn(read func(step int) *view.Step, from, to int) (count int) {
	for i := from + 1; i < to; i++ {
		if s := read(i); s.Kind == view.KindDeliver && !s.Message.IsPlainHeartbeat() {
			count++
		}
	}
	return count
}

// interestsOf returns the interest of each step between from and to, and the number of steps with each interest.
func (about Subject) interestsOf(read func(step int) *view.Step, from, to int) (steps []interest, counts [interests]int) {
	seen := gists{}
	for i := from + 1; i < to; i++ {
		in := about.interestOf(read(i-1), read(i))
		if in >= event && seen.repeats(read(i)) {
			in = moving
		}
		steps = append(steps, in)
		counts[in]++
	}
	return steps, counts
}

// share returns the time for one step of each interest, in a passage with so many steps of each. If the passage is too
// long, the least interesting steps lose their time first.
func share(counts [interests]int) (each [interests]time.Duration) {
	var total time.Duration
	steps := 0
	for in, n := range counts {
		each[in] = allowances[in].ofOne(n)
		total += each[in] * time.Duration(n)
		steps += n
	}
	for in, n := range counts {
		all := each[in] * time.Duration(n)
		if cut := min(total-longest, all-allowances[in].kept); cut > 0 {
			each[in], total = (all-cut)/time.Duration(n), total-cut
		}
	}
	if steps > 0 && total < shortest {
		for in := range each {
			each[in] += min((shortest-total)/time.Duration(steps), maxStretch)
		}
	}
	return each
}

// Stay returns how long a step of the passage is shown at a speed. It is at least frame.
func (p *Pace) Stay(step int, speed Speed, frame time.Duration) time.Duration {
	return max(p.time(step, speed), frame)
}

// Next returns the step that is shown after another one, which must not be the last. It skips steps that together take
// less than frame.
func (p *Pace) Next(step int, speed Speed, frame time.Duration) int {
	last := p.from + len(p.steps) + 1
	for passed := time.Duration(0); passed < frame && step < last; passed += p.time(step, speed) {
		step++
	}
	return step
}

// LastEvent returns the latest step of the passage up to step that has an event for the reader, 0 for none.
func (p *Pace) LastEvent(step int) int {
	for i, in := range slices.Backward(p.steps[:min(step-p.from, len(p.steps))]) {
		if in >= event {
			return p.from + 1 + i
		}
	}
	return 0
}

func (p *Pace) time(step int, speed Speed) time.Duration {
	usual := leadIn
	if i := step - p.from - 1; 0 <= i && i < len(p.steps) {
		usual = p.each[p.steps[i]]
	}
	return usual * time.Duration(Normal) / time.Duration(speed)
}

// HasNews reports whether a step has an event that a reader must not miss.
func HasNews(s *view.Step) bool { return interestOfEvents(s) >= event }

// interestOfEvents returns the highest interest of the events of a step.
func interestOfEvents(s *view.Step) (most interest) {
	for i := range s.Events {
		most = max(most, interestOfPace[eventlook.PaceOf(s, &s.Events[i])])
	}
	return most
}

// News returns the events that say best what has happened in a step.
func News(s *view.Step) (news []view.Event) {
	most := idle
	for i, e := range s.Events {
		switch in := interestOfPace[eventlook.PaceOf(s, &s.Events[i])]; {
		case in < event && s.Kind == view.KindDeliver && news != nil: // the message says more than a follower's commit
		case in > most, news == nil:
			most, news = in, []view.Event{e}
		case in == most && in > idle:
			news = append(news, e)
		}
	}
	return news
}

// interestOf returns the interest of the step s, which follows the step before.
func (about Subject) interestOf(before, s *view.Step) interest {
	return max(about.interestOfKind(before, s), interestOfEvents(s))
}

// interestOfKind returns the interest of a step without its events.
func (about Subject) interestOfKind(before, s *view.Step) interest {
	switch {
	case s.Kind == view.KindDeliver && about.names(s.Message):
		return decisive
	case s.Kind == view.KindTick && timeoutIsNear(s.View.Node(s.Node)):
		return routine
	case s.Kind == view.KindTick, s.Kind == view.KindNote:
		return idle
	case s.Message.IsPlainHeartbeat() && !timeoutIsNear(before.View.Node(s.Node)):
		return beat
	case s.Kind == view.KindDeliver && about.eachMessage && !s.Message.IsPlainHeartbeat():
		return event
	case s.Kind == view.KindDeliver:
		return moving
	case s.Kind.IsWork():
		return about.interestOfStage(before, s)
	}
	return event // a command has caused it
}

// timeoutIsNear reports whether more than half of a node's election timeout has passed. n can be nil.
func timeoutIsNear(n *view.Node) bool {
	return n != nil && n.Role != view.Leader && 2*n.ElectionElapsed > n.ElectionTimeout
}

// interestOfStage returns the interest of a step in which a node takes a Ready, or runs one of its stages.
func (about Subject) interestOfStage(before, s *view.Step) interest {
	rd := readyOf(before, s)
	sends := slices.ContainsFunc(s.Events, func(e view.Event) bool { return e.MessageCount() > 0 })
	beats := rd != nil && rd.OnlyHeartbeats()
	switch {
	case beats && sends:
		return beat
	case beats:
		return idle
	case sends, about.Stages && (about.Node == 0 || about.Node == s.Node):
		return moving
	}
	return routine
}

// names reports whether the text points at messages like m, or at one of its entries. m can be nil.
func (about Subject) names(m *view.Message) bool {
	isNamed := func(e raftpb.Entry) bool { return slices.Contains(about.Entries, e.Index) }
	return m != nil && (slices.Contains(about.Messages, m.Type.String()) || slices.ContainsFunc(m.Entries, isNamed))
}

// readyOf returns the Ready that a step has taken or processed, nil if it is not known.
func readyOf(before, s *view.Step) *view.Ready {
	if rd := s.AsyncReady(&before.View); rd != nil {
		return rd
	}
	for _, v := range []*view.View{&s.View, &before.View} {
		if n := v.Node(s.Node); n != nil && n.Ready != nil {
			return n.Ready
		}
	}
	return nil
}
