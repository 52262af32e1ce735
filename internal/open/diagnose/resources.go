package diagnose

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// measured returns an incident for lines of one member that have durations, and the line with the longest one. The
// incident is over if the log goes on for some time without such lines.
func (h *history) measured(cause Cause, lines []int) (in Incident, worst int) {
	first, end := lines[0], last(lines)
	in = Incident{Cause: cause, Member: h.Lines[first].Member, Begin: h.Time(first), End: h.Time(end), weight: warning, untimed: h.CanBeLater(first)}
	in.span = facts.Span{From: in.Begin - h.Lines[first].Took, To: h.Latest(end)}
	if h.LifeAt(in.Member, facts.Forever).To > in.End+longQuiet {
		in.status = over
	}
	return in, slices.MaxFunc(lines, func(a, b int) int { return cmp.Compare(h.Lines[a].Took, h.Lines[b].Took) })
}

// keepMinor reports whether delays that healthy members have too are worth a notice, and makes the incident one. They
// are if the logs have little else, because then somebody has picked these lines.
func (h *history) keepMinor(in *Incident, lines []int) bool {
	in.weight = notice
	return 2*len(lines) >= len(h.Lines)
}

// slowDisks finds slow writes of the WAL. They are certain, because etcd has measured them. But a single one can also
// mean that the whole process was paused during the write.
func slowDisks(h *history) (all []Incident) {
	for _, lines := range h.episodes(h.All(evidence.SlowDisk), maxQuiet) {
		in, worst := h.measured(SlowDisk, lines)
		id := in.Member
		in.affected = h.everyone()
		in.Explanation = say.New("a leader that waits for its disk sends no heartbeats. If this lasts for an election timeout, the others elect a new leader")
		in.Because = []Reason{{say.New("a write to %v's disk took %v", id, rounded(h.Lines[worst].Took)), h.source(worst)}}
		if len(lines) > 1 {
			in.Because = append(in.Because, Reason{say.New("number of slow writes in the log of %v: %d", id, len(lines)), h.source(lines[0], last(lines))})
		}
		in.LookAt = h.forEtcd(say.New("disk latency of %v's host; etcd_disk_wal_fsync_duration_seconds should stay below 10 ms at the 99th percentile", id))
		in.LookAt = append(in.LookAt, say.New("other programs that write to the same disk"))
		h.name(&in, say.New("%v's disk was slow", id))
		all = append(all, in)
	}
	return all
}

// lateHeartbeats finds leaders whose heartbeats were late by half an election timeout in all. A slow disk is probable.
func lateHeartbeats(h *history) (all []Incident) {
	const severalBeats = 2 * facts.Moment // closer lines can be about the same heartbeat
	for _, lines := range h.episodes(h.All(evidence.SlowHeartbeat), maxQuiet) {
		in, worst := h.measured(SlowDisk, lines)
		var total int64
		for _, i := range lines {
			if i == worst || in.End-in.Begin >= severalBeats && h.Lines[i].Peer == h.Lines[worst].Peer { // each follower has its own line
				total += h.Lines[i].Took
			}
		}
		if total < h.Timeout/2 && !h.keepMinor(&in, lines) {
			continue
		}
		in.Probable, in.affected = true, h.everyone()
		in.Explanation = say.New("the leader sent its heartbeats late, because its disk was slow or it had too little processor time")
		in.Because = []Reason{{say.New("%v sent a heartbeat %v late", in.Member, rounded(h.Lines[worst].Took)), h.source(worst)}}
		in.LookAt = texts(say.New("disk latency and processor time of %v's host at %v", in.Member, h.clock(in.Begin)))
		h.name(&in, say.New("%v's disk or processor was overloaded", in.Member))
		all = append(all, in)
	}
	return all
}

// slowRequests finds requests that took very long, or long in many seconds. Healthy members have some slow ones too.
func slowRequests(h *history) (all []Incident) {
	const (
		many     = 10               // seconds with a slow request; a compaction or a large read causes fewer
		veryLong = 2 * facts.Second // Kubernetes' readiness check fails then; a heavy load can cause one second
	)
	for _, lines := range h.episodes(h.All(evidence.SlowApply), longQuiet) {
		in, worst := h.measured(SlowRequests, lines)
		if len(lines) < many && h.Lines[worst].Took < veryLong && !h.keepMinor(&in, lines) {
			continue
		}
		id, took := in.Member, rounded(h.Lines[worst].Took)
		if len(lines) < many {
			in.span = facts.Span{From: h.Time(worst) - int64(took), To: h.Time(worst)}
			if !h.LifeOf(worst).Verbose {
				in.weight = notice // a log with only warnings lacks the lines of a defragmentation
			}
		}
		in.Headline = say.New("%v executed requests slowly, one in %v at %v", id, took, h.clock(h.Time(worst)))
		in.Explanation = say.New("the usual reasons are an overloaded disk or processor, a missing leader, and clients that read too much at once")
		in.Because = []Reason{{say.New("a request to %v took %v", id, took), h.source(worst)}}
		in.LookAt = texts(say.New("the 99th percentiles of etcd_disk_backend_commit_duration_seconds, which should stay below 25 ms, and of etcd_disk_wal_fsync_duration_seconds, which should stay below 10 ms"))
		all = append(all, in)
	}
	return all
}

// defragmentations finds the defragmentations that clients can have noticed. The member has logged their times.
func defragmentations(h *history) (all []Incident) {
	const noticeable = facts.Second / 10 // etcd warns of slower requests
	begun := map[*facts.Life]int{}
	for _, i := range h.All(evidence.Defragmenting, evidence.Defragmented) {
		p, end := h.LifeOf(i), h.Time(i)
		first, ok := begun[p]
		if h.Is(i, evidence.Defragmenting) {
			begun[p] = i
			continue
		}
		delete(begun, p)
		if !ok {
			first = i
		}
		begin := min(h.Time(first), end-h.Lines[i].Took)
		if end-begin < noticeable {
			continue
		}
		all = append(all, Incident{
			Cause: SlowRequests, Member: p.Member, Begin: begin, End: end, status: over,
			Headline:    say.New("%v was defragmented at %v, which blocked its requests for %v", p.Member, h.clock(begin), rounded(end-begin)),
			Explanation: say.New("a member answers no request while it rewrites its database. Defragment one member at a time, and send its clients to the others"),
			Because:     []Reason{{say.New("the log of %v says this", p.Member), h.source(first, i)}},
		})
	}
	return all
}

// waited returns lines about slow reads as evidence.
func (h *history) waited(lines []int) Reason {
	first, end := lines[0], last(lines)
	return Reason{say.New("reads of %v waited for the leader's answer %s", h.Lines[first].Member, h.periodOf(lines)), h.source(first, end)}
}

// slowReads finds linearizable reads that waited for their ReadIndex. One retry is normal when the leader changes.
func slowReads(h *history) (all []Incident) {
	for _, lines := range h.episodes(h.All(evidence.SlowRead, evidence.ReadTimedOut), readRetries) {
		in, _ := h.measured(SlowRequests, lines)
		if in.End-in.Begin < settling && h.First(lines, evidence.ReadTimedOut) == facts.None && !h.keepMinor(&in, lines) {
			continue
		}
		in.Explanation = say.New("the leader confirms each linearizable read with a quorum. So there was no leader, a member was slow, or messages were lost")
		in.Because = []Reason{h.waited(lines)}
		in.LookAt = texts(say.New("the logs of the other members, which say whether they had a leader"))
		h.name(&in, say.New("the reads of %v were slow", in.Member))
		all = append(all, in)
	}
	return all
}

// clocks finds clocks that differ. A delayed probe looks the same, so it is certain only if it lasts.
func clocks(h *history) (all []Incident) {
	for _, lines := range h.episodes(h.All(evidence.ClockDiffers), facts.SameMistake) {
		in, worst := h.measured(ClockDiffers, lines)
		l := &h.Lines[worst]
		in.Member = l.Peer
		in.Probable = in.End-in.Begin < longQuiet || l.Took-h.Lines[last(lines)].Took > facts.Moment
		in.Headline = in.hedged(say.New("the clocks of %v and %v differ by %v", l.Member, l.Peer, rounded(l.Took)))
		in.Explanation = say.New("raft does not need equal clocks, so this causes no election. But certificates can be refused, and logs are harder to read")
		in.Because = []Reason{{say.New("%v received a time from %v that was %v old", l.Member, l.Peer, rounded(l.Took)), h.source(worst)}}
		in.LookAt = texts(say.New("the time synchronisation (NTP) of both hosts"))
		all = append(all, in)
	}
	return all
}
