// Package facts derives what the logs of a cluster show: the lives of the processes, the configurations, the leaders,
// the messages, the broken connections and the alarms. It names no causes and has no sentences. The report and the
// screen read the same facts. detectors.go lists the detectors, and each has a file of its own.
//
// A line is its index in Evidence.Lines, or None. Times and durations are nanoseconds, corrected for clocks that differ.
package facts

import (
	"cmp"
	"math"
	"slices"
	"time"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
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
	// OtherProgram is set if the members are known not to run etcd.
	OtherProgram bool
	// Lives, Histories, Leaders, Searches, Breaks, Changes and Alarms are in the order of their first lines.
	Lives     []*Life
	Histories []*History
	Leaders   []*Leadership
	Searches  []*Search
	Breaks    []*Break
	Changes   []Change
	Alarms    []*Alarm
	Messages  *Messages
	Outages   []*Outage
	Downs     []*Down
	Stalls    []*Stall
	// TLSFaults and WrongAddresses are the settings that kept members apart. Moves has a line for each change of a peer URL.
	TLSFaults      []*TLSFault
	WrongAddresses []*WrongAddress
	Moves          []int
	// LoneRestores are not in History.Restored, because they began no history.
	LoneRestores []LoneRestore

	// timeoutKnown is set unless Timeout is only the default of etcd.
	timeoutKnown bool

	times []int64
	// nextTime has the time of the member's next line with a time, or Forever, for each line that has none.
	nextTime map[int]int64
	lifeOf   []*Life
	byKind   [math.MaxUint8][]int
	lives    map[view.NodeID][]*Life
	breaks   Index[view.NodeID, *Break] // by Peer
	absent   Index[view.NodeID, bool]
	barred   Index[view.NodeID, bool]
	// withdrawn has the lines that name a member as the leader which did not lead.
	withdrawn map[int]bool
	contact   map[view.NodeID]int
	// clock has the same value for members whose clocks are known to agree.
	clock map[view.NodeID]view.NodeID
	// skew has the estimated time by which the first clock of a Link is ahead of the second. The keys are values of clock.
	skew map[Link]int64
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
	f.findNextTimes()
	for _, file := range f.Files {
		if file.Member != 0 && file.Last != 0 {
			f.End = max(f.End, file.Last-ahead[file.Member])
		}
	}
}

// findNextTimes sets nextTime. raftexample writes the lines of rafthttp and the WAL without a time. They have that of the
// line before, which can be hours earlier.
func (f *Facts) findNextTimes() {
	f.nextTime = map[int]int64{}
	next := map[view.NodeID]int64{}
	for i := len(f.Lines) - 1; i >= 0; i-- {
		l := &f.Lines[i]
		if !l.Untimed {
			next[l.Member] = f.Latest(i)
		} else if l.Time != 0 {
			f.nextTime[i] = cmp.Or(next[l.Member], Forever)
		}
	}
}

// Time returns the time of a line, 0 if it has none.
func (f *Facts) Time(line int) int64 { return f.times[line] }

// Latest returns the latest time at which a line can have been written. Some logs have only whole seconds.
func (f *Facts) Latest(line int) int64 {
	if next, ok := f.nextTime[line]; ok {
		return next
	}
	if f.Lines[line].Time%Second == 0 {
		return f.times[line] + Second
	}
	return f.times[line]
}

// CanBeLater reports whether a line can have been written much later than its Time.
func (f *Facts) CanBeLater(line int) bool { return f.Latest(line)-f.Time(line) > 2*Moment }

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
