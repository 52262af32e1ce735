package logs

import (
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// maxJoined is the maximum number of files that splitJoined finds in one. Merging them can need a pass for each.
const maxJoined = 200

// splitJoined splits the lines of a member where an older file follows a newer one, as after `cat etcd.log etcd.log.1`
// or `kubectl logs POD; kubectl logs --previous POD`. It corrects the times that the file covers.
func (log *Log) splitJoined(lines []evidence.Line) (all [][]evidence.Line) {
	begin, at := 0, forwardLength(lines)
	for before := lines[:at]; at < len(lines) && len(all) < maxJoined; {
		after := lines[at : at+forwardLength(lines[at:])]
		if isOlderFile(before, after) {
			all, begin = append(all, lines[begin:at:at]), at
			log.File.First, log.File.Last = log.period.From, log.period.To
		}
		before, at = after, at+len(after)
	}
	return append(all, lines[begin:])
}

// forwardLength returns the number of lines before the time goes back.
func forwardLength(lines []evidence.Line) int {
	for i := 1; i < len(lines); i++ {
		if lines[i].Time < lines[i-1].Time-facts.Moment {
			return i
		}
	}
	return len(lines)
}

// isOlderFile reports whether the time goes back between two runs of lines because the second one was written first.
// A clock that is set back looks alike, but the counters of the member go on.
func isOlderFile(before, after []evidence.Line) bool {
	end := before[len(before)-1].Time
	was, is := countersOf(before, end), countersOf(after, end) // a still newer file can follow the older one
	if after[0].Time < before[0].Time {
		return was.restored || !is.exceed(was)
	}
	return was.exceed(is) && !is.exceed(was) && !is.restored
}

// counters has the highest values of what only grows in the log of a member. 0 is unknown.
type counters struct {
	term, revision, snapshot uint64
	// restored is set if the counters began again, because a snapshot was restored.
	restored bool
}

// countersOf returns the counters in the lines up to a time.
func countersOf(lines []evidence.Line, until int64) (c counters) {
	for i := 0; i < len(lines) && lines[i].Time <= until+facts.Moment; i++ {
		l := &lines[i]
		c.term = max(c.term, l.Term)
		switch l.What() {
		case evidence.Compacted:
			c.revision = max(c.revision, l.Index)
		case evidence.SavedSnapshot:
			c.snapshot = max(c.snapshot, l.Index)
		case evidence.Created:
			if l.Term == 1 {
				c = counters{term: 1, restored: true}
			}
		}
	}
	return c
}

// exceed reports whether one of the counters is known to be higher than in other.
func (c counters) exceed(other counters) bool {
	higher := func(a, b uint64) bool { return b != 0 && a > b }
	return higher(c.term, other.term) || higher(c.revision, other.revision) || higher(c.snapshot, other.snapshot)
}
