package copies

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// State says which members are down at the start of a lab. If it is empty, all members restart together.
type State struct {
	// Restored has the members whose data directories were restored from old copies while the others kept running. They
	// are down, and the others remember what they had acknowledged.
	Restored []view.NodeID
	// Ended has the members whose processes did not run any more at the end of the evidence.
	Ended []view.NodeID
	// Leader is the member that led with a quorum at the end of the evidence, 0 for none.
	Leader view.NodeID
	// NoStrictCheck is set if the members run with --strict-reconfig-check=false.
	NoStrictCheck bool
}

// Logged returns the state of the cluster at the end of the logs. It is empty if there are no logs, or if no member with
// an opened data directory was still running.
func Logged(e *evidence.Evidence) (s State) {
	var running []view.NodeID
	ended := diagnose.Ended(e)
	s.Leader = diagnose.Leader(e)
	panics := lossPanics(e)
	for _, m := range e.Members {
		switch {
		case m.Data == nil:
		case lacksAcknowledged(panics, m):
			s.Restored = append(s.Restored, m.ID)
		case slices.Contains(ended, m.ID):
			s.Ended = append(s.Ended, m.ID)
		case m.Data.CannotStart() == nil:
			running = append(running, m.ID)
		}
	}
	if len(running) == 0 {
		return State{}
	}
	runs := func(id view.NodeID) bool { return slices.Contains(running, id) }
	if c := e.Newest().Config; len(s.Restored) > 0 && (c == nil || !c.Majority(runs)) {
		// Without a quorum, there is no leader that remembers what the restored members had acknowledged.
		s.Restored, s.Ended = nil, append(s.Ended, s.Restored...)
	}
	return s
}

// unmodelled has the causes that files do not have, so that a lab from copies runs without them.
var unmodelled = []diagnose.Cause{diagnose.Certificates, diagnose.WrongSettings, diagnose.NetworkCut, diagnose.NetworkOneWay, diagnose.Lease}

// lastingFault returns the headline of an incident with an unmodelled cause that lasts until the end of the logs. It
// returns nil if there is none.
func lastingFault(e *evidence.Evidence) *say.Text {
	if len(e.Lines) == 0 {
		return nil
	}
	for _, in := range diagnose.Of(e).Incidents {
		if in.End == 0 && slices.Contains(unmodelled, in.Cause) {
			return in.Headline
		}
	}
	return nil
}

// lossPanics returns the panics for missing entries, without those that the member's own log shows to be no loss.
func lossPanics(e *evidence.Evidence) (lines []evidence.Line) {
	f := facts.Only(e, 0)
	for _, i := range f.All(evidence.CommitLost) {
		if f.RefutesLoss(i) == facts.None {
			lines = append(lines, e.Lines[i])
		}
	}
	return lines
}

// lacksAcknowledged reports whether a member panicked because it lacks entries that it had acknowledged, and whether
// its data directory still lacks them.
func lacksAcknowledged(lines []evidence.Line, m *evidence.Member) bool {
	return slices.ContainsFunc(lines, func(l evidence.Line) bool {
		return l.Kind == evidence.CommitLost && l.Member == m.ID && m.Data.Log.Last() < l.Index
	})
}

// Note says which members are down and why, nil if all members restart.
func (s State) Note() *say.Text {
	restored := say.New("the logs show that old files were restored on %s while the others kept running", say.Join(s.Restored, ", "))
	ended := say.New("these members are down, because their processes had ended at the end of the logs: %s", say.Join(s.Ended, ", "))
	switch {
	case len(s.Restored) > 0 && len(s.Ended) > 0:
		return say.New("%s; %s", restored, ended)
	case len(s.Restored) > 0:
		return restored
	case len(s.Ended) > 0:
		return ended
	}
	return nil
}
