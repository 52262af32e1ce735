package facts

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/internal/open/evidence"
)

// RefutesLoss checks a line of kind CommitLost against the member's own log. It returns a line which shows that no restart
// has cost the entries that the leader counts as acknowledged, or None.
//
// A leader forgets all acknowledgements when it is elected. So a process has made them all itself if it took part in that
// election or won an earlier one, or if it had a leader for longer than a first heartbeat takes. Its restart with the same log changes nothing.
func (f *Facts) RefutesLoss(line int) int {
	for p := f.LifeOf(line); ; p, line = p.Previous, p.Previous.Fatal {
		lines := p.Lines[:slices.Index(p.Lines, line)+1]
		if election := f.electionIn(lines); election != None {
			return election
		}
		if led := f.lastingLeader(lines); led != None {
			return led
		}
		repeats := p.Previous != nil && f.Is(p.Previous.Fatal, evidence.CommitLost) && f.Lines[p.Previous.Fatal].Count <= f.Lines[line].Count
		if !repeats {
			return None
		}
	}
}

// electionIn returns the line in which a process won an election, or answered a MsgVote of the last term in its lines. It
// returns None if there is none.
func (f *Facts) electionIn(lines []int) int {
	term := uint64(0)
	for _, i := range slices.Backward(lines) {
		switch l := &f.Lines[i]; l.Kind {
		case evidence.BecameFollower, evidence.ElectedLeader, evidence.ChangedLeader:
			term = max(term, l.Term)
		case evidence.BecameLeader:
			return i
		case evidence.HigherTerm:
			term = max(term, l.LogTerm)
		case evidence.GrantedVote, evidence.RejectedVote:
			if l.Message == raftpb.MsgVote && l.Term >= term {
				return i
			}
		}
	}
	return None
}

// lastingLeader returns the last line from which a process had a leader for longer than an election takes, or None.
func (f *Facts) lastingLeader(lines []int) int {
	end := lines[len(lines)-1]
	for _, i := range slices.Backward(lines) {
		if f.Is(i, evidence.ElectedLeader, evidence.ChangedLeader) && f.Time(i) != 0 && f.Time(end)-f.Time(i) > f.ElectionTime() {
			return i
		}
		if f.Is(i, evidence.LostLeader, evidence.StartedElection, evidence.SteppedDown) {
			end = i
		}
	}
	return None
}
