package diagnose

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// This file keeps apart the statements about clusters that run at the same time.

// areUnrelated reports whether two histories have different cluster IDs, and neither replaces the other by a restore.
func areUnrelated(a, b *facts.History) bool {
	return a.Excludes(b.Cluster) && a.Restored == nil && b.Restored == nil
}

// failedBeside reports whether a new cluster never had a leader, but an unrelated older one did. older can be nil.
func (h *history) failedBeside(newer, older *facts.History) bool {
	return older != nil && areUnrelated(newer, older) && !h.hadLeader(newer) && h.hadLeader(older)
}

// hadLeader reports whether a line names a leader of a history.
func (h *history) hadLeader(in *facts.History) bool {
	return slices.ContainsFunc(h.All(evidence.BecameLeader, evidence.ElectedLeader), func(i int) bool { return h.LifeOf(i).History == in })
}

// outsider is a member of another cluster.
type outsider struct {
	line int
	// certain is set if the line is from the time in question.
	certain bool
}

// outsiders returns the members that were in another cluster than a process during a time. The ID 0 stands for one that
// its line does not name.
func (h *history) outsiders(p *facts.Life, during facts.Span) map[view.NodeID]outsider {
	all := map[view.NodeID]outsider{}
	for _, m := range h.Members {
		if other := h.LifeAt(m.ID, during.From); other != nil && h.runsApart(other, p.History, during.From) {
			all[m.ID] = outsider{other.Lines[0], other.To >= during.From}
		}
	}
	for _, i := range h.During(p, during.From-aftermath, during.To) {
		if h.Is(i, evidence.WrongCluster) {
			all[h.Lines[i].Peer] = outsider{i, true}
		}
	}
	return all
}

// runsApart reports whether a process is in another cluster than a history, and no line shows its end by a time.
func (h *history) runsApart(p *facts.Life, from *facts.History, t int64) bool {
	hasEnded := p.Ending() != facts.None && h.Time(p.Ending()) <= t
	return !hasEnded && (p.History.Excludes(from.Cluster) || p.History.WasForcedFrom(from))
}

// blameOutsiders returns the voters in other clusters, and adds them as evidence to a lost quorum. It returns nil if the
// other voters are a quorum.
func (h *history) blameOutsiders(in *Incident, config *view.Config, outsiders map[view.NodeID]outsider) []view.NodeID {
	voters := h.sorted(func(id view.NodeID) bool {
		_, isOutside := outsiders[id]
		return isOutside && config.IsVoter(id)
	})
	if !needsOneOf(config, voters) {
		return nil
	}
	for _, id := range voters {
		o := outsiders[id]
		in.Probable = in.Probable || !o.certain
		in.Because = append(in.Because, Reason{hedged(!o.certain, say.New("%v belongs to another cluster", id)), h.source(o.line)})
	}
	return voters
}

// mainAmongSeveral returns a member of the main history if another cluster runs at the end of the logs, and otherwise 0.
func (h *history) mainAmongSeveral() view.NodeID {
	for _, m := range h.Members {
		p := h.LifeAt(m.ID, facts.Forever)
		if p == nil || p.History != h.main {
			continue
		}
		if len(h.outsiders(p, facts.Span{From: h.End, To: h.End})) > 0 {
			return m.ID
		}
	}
	return 0
}
