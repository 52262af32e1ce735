package diagnose

import (
	"cmp"
	"maps"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// knownWarning is a kind of line that a rule can pass over, because it is too rare or too short for an incident.
type knownWarning struct {
	// text says what the line means.
	text *say.Text
	// A line is explained by an incident with this cause, or by one that explains this symptom.
	cause Cause
	is    symptom
}

var (
	failedConnection = knownWarning{say.New("a connection to another member failed"), Unreachable, unanswered | lostMessages}
	withoutLeader    = knownWarning{say.New("a request failed, because there was no leader"), QuorumLost, leaderless}
	waitingForLeader = knownWarning{say.New("a read waited for the leader"), SlowRequests, delays}
)

// knownWarnings has each warning of the table of messages that does not always lead to an incident.
var knownWarnings = map[evidence.Kind]knownWarning{
	evidence.PeerInactive:       failedConnection,
	evidence.StreamLost:         failedConnection,
	evidence.PeerUnreachable:    failedConnection,
	evidence.DroppedProposal:    withoutLeader,
	evidence.NoLeader:           withoutLeader,
	evidence.SlowRead:           waitingForLeader,
	evidence.ReadTimedOut:       waitingForLeader,
	evidence.DroppedMessage:     {say.New("messages were dropped, because a buffer was full"), Unreachable, unanswered | lostMessages},
	evidence.UnknownPeer:        {say.New("a connection of an unknown member was refused"), MixedClusters, unanswered},
	evidence.RemovedPeer:        {say.New("a message of a removed member was refused"), RemovedMember, unanswered},
	evidence.RejectedConnection: {say.New("a connection was refused during its TLS handshake"), Certificates, 0},
	evidence.SteppedDown:        {say.New("a leader stepped down, because no quorum answered"), QuorumLost, lostLeader},
	evidence.CannotCampaign:     {say.New("a member could not start an election"), "", leaderless},
	evidence.MissedTick:         {say.New("raft was blocked for so long that it missed ticks"), "", delays},
	evidence.SlowApply:          {say.New("a request was slow"), SlowRequests, delays},
	evidence.SlowHeartbeat:      {say.New("a heartbeat was late"), SlowDisk, delays},
	evidence.SlowDisk:           {say.New("a write to the disk was slow"), SlowDisk, 0},
	evidence.ClockDiffers:       {say.New("the clock of another member differed"), ClockDiffers, delays},
	evidence.NotPublished:       {say.New("a member could not announce itself to the cluster"), QuorumLost, leaderless},
	evidence.SnapshotNotSent:    {say.New("a snapshot could not be sent"), failedSnapshot, unanswered | lostMessages},
	evidence.Blocked:            {say.New("a start had to wait"), WrongSettings, 0},
	evidence.WrongVersion:       {say.New("the version of the cluster did not fit"), WrongSettings, 0},
}

// coverage finds out whether an incident explains a line.
type coverage struct {
	spans facts.Index[covered, bool]
}

// covered is a cause or a single symptom of a member. The member is 0 for an incident that blames none.
type covered struct {
	member view.NodeID
	cause  Cause
	is     symptom
}

func coverageOf(incidents []Incident) *coverage {
	c := &coverage{}
	for _, in := range incidents {
		span := facts.Span{From: in.span.From - aftermath, To: in.span.To + aftermath}
		if in.Member == 0 {
			c.spans.Add(covered{cause: in.Cause}, span, true)
		}
		for _, id := range slices.Concat(in.blamed(), in.affected, in.deposes) {
			c.spans.Add(covered{member: id, cause: in.Cause}, span, true)
			explains := in.symptoms
			if !slices.Contains(in.blamed(), id) && explains&lostMessages == 0 {
				explains &^= unanswered // the fault of one member does not silence another
			}
			for is := range explains.each {
				c.spans.Add(covered{member: id, is: is}, span, true)
			}
		}
	}
	return c
}

// each yields the single symptoms of a set.
func (s symptom) each(yield func(symptom) bool) {
	for one := symptom(1); one != 0; one <<= 1 {
		if s&one != 0 && !yield(one) {
			return
		}
	}
}

// has reports whether an incident of a member explains a warning at a time.
func (c *coverage) has(w knownWarning, id view.NodeID, t int64) bool {
	for is := range w.is.each {
		if c.spans.Has(covered{member: id, is: is}, t, t) {
			return true
		}
	}
	return c.spans.Has(covered{member: id, cause: w.cause}, t, t)
}

// unexplainedWarnings returns the known warnings that no incident explains, one for each meaning, sorted by time.
func (h *history) unexplainedWarnings(incidents []Incident) []unexplained {
	c, byText := coverageOf(incidents), map[*say.Text]unexplained{}
	for _, i := range h.All(slices.Collect(maps.Keys(knownWarnings))...) {
		l, t := &h.Lines[i], h.Time(i)
		w := knownWarnings[l.What()]
		if h.LifeOf(i).EndsAt(i) || c.has(w, l.Member, t) || c.has(w, l.Peer, t) {
			continue
		}
		count := 1
		if l.What().Merged() {
			count = int(l.Count)
		}
		byText[w.text] = unexplained{Count: byText[w.text].Count + count, last: i, meaning: w.text}
	}
	all := slices.SortedFunc(maps.Values(byText), func(a, b unexplained) int { return cmp.Compare(a.last, b.last) })
	for i, u := range all {
		if reason := h.reason(u.last); reason != "" {
			all[i].meaning = say.New("%s: %s", u.meaning, say.Cut(reason, width))
		}
		all[i].Text, all[i].Line = all[i].meaning.String(), h.source(u.last)[0].String()
	}
	return all
}

// warningNotes lists the known warnings that no incident explains, and counts the harmless ones.
func (r *Report) warningNotes() (notes []*say.Text) {
	if len(r.warnings) > 0 {
		notes = texts(say.New("These warnings belong to no incident. Each line has the last one of its kind:"))
	}
	for _, w := range r.warnings {
		notes = append(notes, say.New("%d× %s (%s)", w.Count, w.meaning, w.Line))
	}
	count, first := 0, view.Source{}
	for _, f := range r.Evidence.Files {
		if count == 0 {
			first = view.Source{File: f.Path, Line: f.FirstHarmless}
		}
		count += f.Harmless
	}
	if count > 0 {
		notes = append(notes, say.New("Warnings that healthy members write too: %d, such as %s.", count, first.String()))
	}
	return notes
}
