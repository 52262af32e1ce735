// Package facts derives what the logs of a cluster show: the lives of the processes, the configurations, the leaders,
// the messages, the broken connections and the alarms. It names no causes and has no sentences. The report and the
// screen read the same facts.
//
// A line is its index in Evidence.Lines, or None. Times and durations are nanoseconds, corrected for clocks that differ.
package facts

import (
	"cmp"
	"math"
	"slices"
	"time"

	"raftviz/cluster/evidence"
	"raftviz/cluster/view"
)

const (
	// None stands for a line that the logs do not have.
	None = -1
	// Forever is the end of a Span that lasts beyond the logs. A duration can be added to it.
	Forever = int64(math.MaxInt64 / 4 * 3)
	// Second is one second.
	Second = int64(time.Second)
)

// Facts are the facts of one Evidence. They are immutable.
type Facts struct {
	*evidence.Evidence
	// Timeout is the election timeout. A voter that hears no leader starts an election after one to two timeouts.
	Timeout int64
	// End is the time of the last line of all logs.
	End int64
	// Lives, Histories, Leaders, Searches, Breaks, Changes and Alarms are in the order of their first lines.
	Lives     []*Life
	Histories []*History
	Leaders   []*Leadership
	Searches  []*Search
	Breaks    []*Break
	Changes   []int // the first line about each added, promoted or removed member
	Alarms    []*Alarm
	Messages  *Messages
	Outages   []*Outage
	Downs     []*Down
	Stalls    []*Stall

	// timeoutKnown is set unless Timeout is only the default of etcd.
	timeoutKnown bool

	times   []int64
	lifeOf  []*Life
	byKind  [math.MaxUint8][]int
	lives   map[view.NodeID][]*Life
	breaks  Index[view.NodeID, *Break] // by Peer
	absent  Index[view.NodeID, bool]
	contact map[view.NodeID]int
	// clock has the same value for members whose clocks are known to agree.
	clock map[view.NodeID]view.NodeID
}

// Of derives the facts.
func Of(e *evidence.Evidence) *Facts {
	f := &Facts{Evidence: e, Timeout: Second}
	f.index()
	f.findLives()
	f.estimateTimeout()
	f.findHistories()
	f.findConfigs()
	f.findLeaders()
	f.findMessages()
	f.compareClocks()
	f.findBreaks()
	f.findDowns()
	f.findStalls()
	f.findAlarms()
	return f
}

func (f *Facts) index() {
	ahead, last := map[view.NodeID]int64{}, map[view.NodeID]int64{}
	for _, m := range f.Members {
		ahead[m.ID] = m.ClockAhead
	}
	f.times = make([]int64, len(f.Lines))
	for i := range f.Lines {
		l := &f.Lines[i]
		f.byKind[l.What()] = append(f.byKind[l.What()], i)
		if (l.Kind == evidence.Starting || l.Kind == evidence.Named) && l.Took > 0 {
			f.Timeout, f.timeoutKnown = l.Took, true
		}
		if l.Time == 0 {
			continue
		}
		t := l.Time - ahead[l.Member]
		if before := last[l.Member]; t < before && before-t < Second {
			t = before // in etcd 3.4, only raft's lines have whole seconds
		}
		f.times[i], last[l.Member], f.End = t, t, max(f.End, t)
	}
	for _, file := range f.Files {
		if file.Member != 0 && file.Last != 0 {
			f.End = max(f.End, file.Last-ahead[file.Member])
		}
	}
}

// estimateTimeout estimates a timeout that no line has. A candidate repeats its election after one to two timeouts.
func (f *Facts) estimateTimeout() {
	shortest, repeats, began := Forever, 0, map[*Life]int{}
	for _, i := range f.All(evidence.StartedElection, evidence.BecameFollower, evidence.BecameLeader) {
		if before, ok := began[f.LifeOf(i)]; ok && f.Is(i, evidence.StartedElection) && f.Is(before, evidence.StartedElection) {
			shortest, repeats = min(shortest, f.Latest(i)-f.Time(before)), repeats+1
		}
		began[f.LifeOf(i)] = i
	}
	if !f.timeoutKnown && repeats > 2 && shortest > 3*Second && shortest < 20*Second {
		f.Timeout = shortest * 3 / 4
	}
	f.timeoutKnown = f.timeoutKnown || shortest <= 2*f.Timeout
}

// Time returns the time of a line, 0 if it has none.
func (f *Facts) Time(line int) int64 { return f.times[line] }

// Latest returns the latest time at which a line can have been written. Some logs have only whole seconds.
func (f *Facts) Latest(line int) int64 {
	if f.Lines[line].Time%Second == 0 {
		return f.times[line] + Second
	}
	return f.times[line]
}

// All returns the lines of these kinds in their order.
func (f *Facts) All(kinds ...evidence.Kind) (lines []int) {
	for _, k := range kinds {
		lines = append(lines, f.byKind[k]...)
	}
	slices.Sort(lines)
	return lines
}

// Is reports whether a line exists and has one of the kinds.
func (f *Facts) Is(line int, kinds ...evidence.Kind) bool {
	return line != None && slices.Contains(kinds, f.Lines[line].What())
}

// Text returns the texts of a line. They can have secrets: see Mask.
func (f *Facts) Text(line int) *evidence.Text { return cmp.Or(f.Lines[line].Text, &noText) }

var noText evidence.Text

// compareClocks finds the members that logged the same event at the same time: a message or a new connection.
func (f *Facts) compareClocks() {
	f.clock = map[view.NodeID]view.NodeID{}
	for id := range f.lives {
		f.clock[id] = id
	}
	compare := func(first, second int) {
		a, b := f.clock[f.Lines[first].Member], f.clock[f.Lines[second].Member]
		if a == b || f.Time(first) == 0 || f.Time(second)-f.Time(first) > Second/5 {
			return
		}
		for id := range f.clock {
			if f.clock[id] == a {
				f.clock[id] = b
			}
		}
	}
	for _, r := range f.Messages.Requests {
		if r.Read != None && f.isVote(r.Sent) { // a MsgPreVote is repeated, so it can fit by chance
			compare(r.Sent, r.Read)
		}
	}
	opened := map[Link]int{}
	for _, i := range f.All(evidence.StreamEstablished) {
		l := &f.Lines[i]
		if other, ok := opened[Link{l.Peer, l.Member}]; ok {
			compare(other, i)
		}
		opened[Link{l.Member, l.Peer}] = i
	}
}

// SameClock reports whether the logs prove that the times of two members can be compared.
func (f *Facts) SameClock(a, b view.NodeID) bool { return f.clock[a] == f.clock[b] }
