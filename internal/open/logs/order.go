package logs

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// minClockDifference is the smallest difference between clocks that Order corrects. Smaller differences do not matter.
const minClockDifference = 10 * time.Millisecond

// Order merges the lines of all logs. Line.File becomes the index of the log.
//
// The lines of one member keep their order. Its files can be given in any order, for example if they were rotated. If
// several files have the same line, the result has it only once. The lines of different members are sorted by time. But
// the line about a received message always comes after the line about sending it.
//
// ahead has the members whose clocks differ from the others: see evidence.Member.ClockAhead.
//
// There can be millions of lines, so Order uses the memory of the logs. Their Lines must not be used after it.
func Order(logs []*Log) (lines []evidence.Line, ahead map[view.NodeID]int64) {
	members := map[view.NodeID][]evidence.Line{}
	for _, part := range parts(logs) {
		id := part[0].Member
		members[id] = appendPart(members[id], part)
	}
	ahead = clocks(members, sameHosts(logs, members))
	return merge(members, ahead), ahead
}

// parts returns the lines of each member in each log as a list of its own. The lists are sorted by the times of their
// first lines.
func parts(logs []*Log) (all [][]evidence.Line) {
	for file, log := range logs {
		count := map[view.NodeID]int{}
		for i := range log.Lines {
			log.Lines[i].File = int32(file)
			count[log.Lines[i].Member]++
		}
		if len(count) == 1 {
			all = append(all, log.splitJoined(log.Lines)...)
			continue
		}
		byMember := map[view.NodeID][]evidence.Line{}
		for id, n := range count {
			byMember[id] = make([]evidence.Line, 0, n)
		}
		for _, l := range log.Lines {
			byMember[l.Member] = append(byMember[l.Member], l)
		}
		for _, lines := range byMember {
			all = append(all, log.splitJoined(lines)...)
		}
	}
	slices.SortFunc(all, func(a, b []evidence.Line) int {
		return cmp.Or(cmp.Compare(a[0].Time, b[0].Time), cmp.Compare(a[0].File, b[0].File), cmp.Compare(a[0].Number, b[0].Number))
	})
	return all
}

// appendPart appends the lines of another file of the same member. If both files have the same lines, it appends them
// only once.
func appendPart(lines, part []evidence.Line) []evidence.Line {
	if len(lines) == 0 {
		return part
	}
	// Only the lines from the beginning of the part on can be in both.
	n := len(lines)
	for n > 0 && lines[n-1].Time >= part[0].Time-int64(time.Second) {
		n--
	}
	merged, lines := lines[:n], slices.Clone(lines[n:])
	// A line can occur several times in one file, so the lines are counted.
	known := map[evidence.Line]int{}
	for _, l := range lines {
		known[withoutPlace(l)]++
	}
	part = slices.DeleteFunc(part, func(l evidence.Line) bool {
		key := withoutPlace(l)
		known[key]--
		return known[key] >= 0
	})
	for len(lines) > 0 && len(part) > 0 {
		from := &lines
		if part[0].Time < lines[0].Time {
			from = &part
		}
		merged = append(merged, (*from)[0])
		*from = (*from)[1:]
	}
	return append(append(merged, lines...), part...)
}

// withoutPlace returns a line without its place in a file. Two copies of a line are equal then.
func withoutPlace(l evidence.Line) evidence.Line {
	l.File, l.Offset, l.Number, l.Text = 0, 0, 0, nil
	return l
}

// messageID identifies a message between two members by what the logs say about it.
type messageID struct {
	// to is 0 for the first message of a new leader, which goes to all members.
	from, to view.NodeID
	kind     raftpb.MessageType
	// term is 0 for messages that can be repeated in one term, such as MsgPreVote.
	term uint64
}

// sent returns the message that a member sent when it wrote a line. The second result is false if there is none.
func sent(l *evidence.Line) (messageID, bool) {
	m, ok := facts.Sent(l)
	return idOf(&m), ok
}

// received returns the message that a member received before it wrote a line. The second result is false if there is
// none.
func received(l *evidence.Line) (messageID, bool) {
	m, ok := facts.Received(l)
	return idOf(&m), ok
}

func idOf(m *view.Message) messageID {
	id := messageID{m.From, m.To, m.Type, m.Term}
	switch m.Type {
	case raftpb.MsgPreVote, raftpb.MsgPreVoteResp:
		id.term = 0
	case raftpb.MsgApp:
		id.to = 0
	}
	return id
}

// clockLimit is a limit for the difference between two clocks. It comes from a message. nanos is the time of the
// receiver's line minus the time of the sender's line. A message cannot be received before it was sent, so the clock of
// the receiver is ahead of the clock of the sender by at most nanos.
type clockLimit struct {
	from, to view.NodeID
	term     uint64
	nanos    int64
}

// sameHosts returns limits that give one clock to the members that wrote the same file under the same name.
func sameHosts(logs []*Log, members map[view.NodeID][]evidence.Line) (all []clockLimit) {
	for a, old := range members {
		for b, next := range members {
			file := next[0].File
			if names := logs[file].Names; a != b && old[len(old)-1].File == file && names[a] != "" && names[a] == names[b] {
				all = append(all, clockLimit{from: a, to: b}, clockLimit{from: b, to: a})
			}
		}
	}
	return all
}

// clocks finds out how far the clocks differ. If somebody set a clock while the logs were written, no difference agrees
// with all messages. Then clocks ignores the older half of the messages, and tries again.
func clocks(members map[view.NodeID][]evidence.Line, known []clockLimit) map[view.NodeID]int64 {
	all := clockLimits(members)
	all = slices.Concat(all, known, connectionLimits(members, all))
	slices.SortFunc(all, func(a, b clockLimit) int {
		return cmp.Or(cmp.Compare(a.term, b.term), cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to), cmp.Compare(a.nanos, b.nanos))
	})
	ahead, ok := solveLimits(all, len(members))
	for !ok {
		all = all[(len(all)+1)/2:]
		ahead, ok = solveLimits(all, len(members))
	}
	// The messages show only how much the clocks differ, not which one is right. So the median clock is taken as right.
	var sorted []int64
	for id := range members {
		if slices.ContainsFunc(all, func(l clockLimit) bool { return l.from == id || l.to == id }) {
			sorted = append(sorted, ahead[id])
		}
	}
	if len(sorted) == 0 {
		return nil
	}
	slices.Sort(sorted)
	right := sorted[len(sorted)/2]
	for id := range members {
		ahead[id] -= right
	}
	for _, id := range slices.Sorted(maps.Keys(members)) {
		// Each clock differs only by as much as the limits demand.
		least, most := int64(math.MinInt64), int64(math.MaxInt64)
		for _, l := range all {
			switch id {
			case l.from:
				least = max(least, ahead[l.to]-l.nanos)
			case l.to:
				most = min(most, ahead[l.from]+l.nanos)
			}
		}
		ahead[id] = min(max(0, least), most)
	}
	maps.DeleteFunc(ahead, func(id view.NodeID, d int64) bool { return id == 0 || time.Duration(d).Abs() < minClockDifference })
	return ahead
}

// clockLimits returns the limits from all messages that have a term. Other messages can be repeated, so it is not
// certain which line is about sending them.
func clockLimits(members map[view.NodeID][]evidence.Line) (all []clockLimit) {
	sentAt := map[messageID]int64{}
	for _, lines := range members {
		asked := false // a leader that has asked nobody can be the only member of another cluster
		for i := range lines {
			asked = asked && lines[i].Kind != evidence.Created || lines[i].Kind == evidence.SentVoteRequest
			if m, ok := sent(&lines[i]); ok && m.term != 0 && (asked || m.to != 0) {
				if _, again := sentAt[m]; !again {
					sentAt[m] = lines[i].Time
				}
			}
		}
	}
	for _, lines := range members {
		lines = lastHistory(lines)
		for i := range lines {
			l := &lines[i]
			m, ok := received(l)
			if at := sentAt[m]; ok && at != 0 && l.Time != 0 {
				all = append(all, clockLimit{m.from, l.Member, m.term, latest(l.Time) - at})
			}
		}
	}
	return all
}

// connectionLimits returns limits from the connections, which both members log at the same moment. Without them, a
// member that has only received messages could have a clock that is ahead by any time. The last lines of two logs need
// not be about the same connection, so a message or an earlier connection must show the same difference, or both logs
// must begin with the first start.
func connectionLimits(members map[view.NodeID][]evidence.Line, messages []clockLimit) (all []clockLimit) {
	const tolerance = 300 * time.Millisecond
	opened, isNew := map[facts.Link]facts.Span{}, map[facts.Link]bool{}
	for id, lines := range members {
		started := false
		for i := range lines {
			l := &lines[i]
			switch link := (facts.Link{Member: id, Peer: l.Peer}); l.Kind {
			case evidence.StartedMember, evidence.Restarted:
				started = l.Kind == evidence.StartedMember
			case evidence.StreamEstablished:
				if l.Untimed {
					continue
				}
				opened[link], isNew[link] = facts.Span{From: cmp.Or(opened[link].From, l.Time), To: l.Time}, isNew[link] || started
			}
		}
	}
	for link, a := range opened {
		back := facts.Link{Member: link.Peer, Peer: link.Member}
		b, ok := opened[back]
		ahead := b.To - a.To
		same := func(d int64) bool { return time.Duration(d-ahead).Abs() < tolerance }
		if ok && (same(0) || same(b.From-a.From) && (a.Length() > facts.Second || isNew[link] && isNew[back]) || slices.ContainsFunc(messages, func(m clockLimit) bool {
			return m.from == link.Member && m.to == link.Peer && same(m.nanos)
		})) {
			all = append(all, clockLimit{link.Peer, link.Member, 0, int64(tolerance/3) - ahead})
			if same(0) {
				all[len(all)-1].nanos = max(int64(tolerance/3)-ahead, 0)
			}
		}
	}
	return all
}

// lastHistory returns the lines of a member since its terms began again: with empty files, after a restore, or alone.
func lastHistory(lines []evidence.Line) []evidence.Line {
	for i := len(lines) - 1; i > 0; i-- {
		if l := &lines[i]; l.Kind == evidence.ForcedNew || l.Kind == evidence.Created && l.Term <= 1 {
			return lines[i:]
		}
	}
	return lines
}

// solveLimits finds out by how much each clock is ahead, so that all limits hold. The second result is false if this is
// impossible. It uses the algorithm of Bellman and Ford for the shortest paths in a graph: the members are the nodes,
// and the limits are the edges.
func solveLimits(all []clockLimit, members int) (map[view.NodeID]int64, bool) {
	ahead := map[view.NodeID]int64{}
	for range members + 1 {
		changed := false
		for _, l := range all {
			if most := ahead[l.from] + l.nanos; ahead[l.to] > most {
				ahead[l.to] = most
				changed = true
			}
		}
		if !changed {
			return ahead, true
		}
	}
	return ahead, false
}

// latest returns the latest real time for a time in a log. Many formats leave out the last digits, so the real time can
// be later.
func latest(t int64) int64 {
	for _, unit := range []time.Duration{time.Second, time.Millisecond, time.Microsecond} {
		if t%int64(unit) == 0 {
			return t + int64(unit) - 1
		}
	}
	return t
}

// merge merges the lines of the members by their corrected times. A line about a received message waits for the line
// about sending it.
func merge(members map[view.NodeID][]evidence.Line, ahead map[view.NodeID]int64) []evidence.Line {
	ids := slices.Sorted(maps.Keys(members))
	total := 0
	// senders has, for each message, the indexes of the lines about sending it that are not merged yet.
	senders := map[messageID][]int{}
	for _, lines := range members {
		total += len(lines)
		for i := range lines {
			if m, ok := sent(&lines[i]); ok {
				senders[m] = append(senders[m], i)
			}
		}
	}
	merged := make([]evidence.Line, 0, total)
	next := map[view.NodeID]int{}
	// arrived has the messages that were sent and not received yet, with the time of sending.
	arrived := map[messageID]int64{}
	corrected := func(l *evidence.Line) int64 { return l.Time - ahead[l.Member] }
	waits := func(l *evidence.Line) bool {
		m, ok := received(l)
		sentAt, isSent := arrived[m]
		isLost := m.term == 0 && corrected(l)-sentAt > 2*facts.Moment
		if !ok || isSent && !isLost || len(senders[m]) == 0 {
			return false
		}
		// A message without a term can be a later one of the same kind.
		return m.term != 0 || corrected(&members[m.from][senders[m][0]]) <= latest(l.Time)-ahead[l.Member]+int64(minClockDifference)
	}
	for len(merged) < total {
		// If the next lines of all members wait, a log is incomplete. Then the earliest of them is chosen.
		var first, firstWaiting *evidence.Line
		firstTime, firstWaitingTime := int64(math.MaxInt64), int64(math.MaxInt64)
		for _, id := range ids {
			if next[id] == len(members[id]) {
				continue
			}
			l := &members[id][next[id]]
			at := corrected(l)
			if at >= firstTime {
				continue
			}
			if !waits(l) {
				first, firstTime = l, at
			} else if at < firstWaitingTime {
				firstWaiting, firstWaitingTime = l, at
			}
		}
		if first == nil {
			first = firstWaiting
		}
		if m, ok := received(first); ok && m.term == 0 {
			delete(arrived, m)
		}
		if m, ok := sent(first); ok {
			arrived[m] = corrected(first)
			senders[m] = senders[m][1:]
		}
		next[first.Member]++
		merged = append(merged, *first)
	}
	return merged
}
