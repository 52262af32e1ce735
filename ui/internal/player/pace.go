package player

import (
	"slices"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// Pace says how long each step of a recorded passage is shown. Events pass slowly, and idle ticks and heartbeats
// quickly.
type Pace struct {
	// from is the step before the passage. times has the time of each step from there on, at the normal speed.
	from  int
	times []time.Duration
}

// Subject says what a passage is about.
type Subject struct {
	// Stages is set if the screen shows the stages of a Ready.
	Stages bool
	// Node is the node whose stages are shown, 0 for the one that acts.
	Node view.NodeID
}

// interest is how much a step has to show.
type interest uint8

const (
	idle    interest = iota // a tick without an effect, or a part of a heartbeat
	routine                 // a stage of a Ready that the screen does not show
	moving                  // a message travels, or a stage runs on the screen
	event                   // a vote, a commit, a fault, a request
	interests
)

// A passage takes between shortest and longest, unless it has so few steps that each one would stand still for more
// than maxStay. leadIn is the time for the picture before it.
const (
	shortest = 3 * time.Second
	longest  = 8 * time.Second
	maxStay  = 1200 * time.Millisecond
	leadIn   = 500 * time.Millisecond
)

// allowances has for each interest the usual time of a step, and the time that all these steps together keep in a
// passage that is too long. The kept times add up to longest.
var allowances = [interests]struct{ usual, kept time.Duration }{
	idle:    {25 * time.Millisecond, 1000 * time.Millisecond},
	routine: {100 * time.Millisecond, 500 * time.Millisecond},
	moving:  {450 * time.Millisecond, 2500 * time.Millisecond},
	event:   {700 * time.Millisecond, 4000 * time.Millisecond},
}

// NewPace returns the pace for the steps after from, up to and including to. It needs from < to.
func NewPace(read func(step int) *view.Step, from, to int, about Subject) *Pace {
	var between []interest // the last step stays on the screen, so it needs no time
	var counts [interests]int
	for i := from + 1; i < to; i++ {
		in := about.interestOf(read(i-1), read(i))
		between = append(between, in)
		counts[in]++
	}
	p, each := &Pace{from: from, times: []time.Duration{leadIn}}, share(counts)
	for _, in := range between {
		p.times = append(p.times, each[in])
	}
	p.times = append(p.times, maxStay)
	return p
}

// share returns the time for one step of each interest, in a passage with so many steps of each. If the passage is too
// long, the least interesting steps lose their time first.
func share(counts [interests]int) (each [interests]time.Duration) {
	var total time.Duration
	for in, n := range counts {
		each[in] = allowances[in].usual
		total += each[in] * time.Duration(n)
	}
	for in, n := range counts {
		all := each[in] * time.Duration(n)
		if cut := min(total-longest, all-allowances[in].kept); cut > 0 {
			each[in], total = (all-cut)/time.Duration(n), total-cut
		}
	}
	if 0 < total && total < shortest {
		for in := range each {
			each[in] = min(each[in]*shortest/total, maxStay)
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
	last := p.from + len(p.times) - 1
	for passed := time.Duration(0); passed < frame && step < last; passed += p.time(step, speed) {
		step++
	}
	return step
}

func (p *Pace) time(step int, speed Speed) time.Duration {
	return p.times[step-p.from] * time.Duration(Normal) / time.Duration(speed)
}

// interestOf returns the interest of the step s, which follows the step before.
func (about Subject) interestOf(before, s *view.Step) interest {
	switch {
	case slices.ContainsFunc(s.Events, isNews):
		return event
	case s.Kind == view.KindTick, s.Kind == view.KindNote, isHeartbeat(s.Message):
		return idle
	case s.Kind == view.KindDeliver:
		return moving
	case s.Kind != view.KindTake && s.Kind != view.KindStage:
		return event // a command has caused it
	}
	rd := readyOf(before, s)
	sends := s.Kind == view.KindStage && s.Stage == view.Send && rd != nil && len(rd.Messages) > 0
	switch {
	case rd != nil && hasOnlyHeartbeats(rd):
		return idle
	case sends, about.Stages && (about.Node == 0 || about.Node == s.Node):
		return moving
	}
	return routine
}

// isNews reports whether a reader must have the time to see an event.
func isNews(e view.Event) bool {
	switch e.Kind {
	case view.Voted, view.SavedSnapshot, view.AppliedSnapshot, view.Compacted, view.ReadConfirmed:
		return true
	case view.Lost, view.Unreachable: // behind a broken link, they come with each heartbeat
		return false
	}
	return e.Kind.Weight() >= view.Notable
}

// readyOf returns the Ready that a step has taken or processed, nil if it is not known.
func readyOf(before, s *view.Step) *view.Ready {
	for _, v := range []*view.View{&s.View, &before.View} {
		if n := v.Node(s.Node); n != nil && n.Ready != nil {
			return n.Ready
		}
	}
	return nil
}

func hasOnlyHeartbeats(rd *view.Ready) bool {
	changesState := rd.Soft != nil || rd.Hard != (raftpb.HardState{}) || rd.Snapshot != nil
	hasData := len(rd.Entries)+len(rd.CommittedEntries)+len(rd.ReadStates) > 0
	sendsMore := slices.ContainsFunc(rd.Messages, func(m *view.Message) bool { return !isHeartbeat(m) })
	return !rd.IsStart() && !changesState && !hasData && !sendsMore
}

// isHeartbeat reports whether m is a heartbeat or its answer, and confirms no read. m can be nil.
func isHeartbeat(m *view.Message) bool {
	return m != nil && m.Context == "" && (m.Type == raftpb.MsgHeartbeat || m.Type == raftpb.MsgHeartbeatResp)
}
