package diagnose

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// loneRestores finds the restored members that follow a leader of the old cluster. The evidence is that of restores.
// The logs do not show whether the data differs.
func loneRestores(h *history) (all []Incident) {
	for _, r := range h.LoneRestores {
		in, l := h.describeRestore([]*facts.Life{r.Life}), &h.Lines[r.Followed]
		in.Member = l.Member
		in.Because = append(in.Because, Reason{say.New("%v then followed %v in term %d", l.Member, l.Peer, l.Term), h.source(r.Followed)})
		warnOfPartialRestore(&in, []view.NodeID{l.Peer})
		if line := h.dataReplaced(r.Life); line != facts.None {
			in.End, in.status, in.weight, in.LookAt, in.Fix = h.Time(line), over, warning, nil, nil
			in.Because = append(in.Because, Reason{say.New("the restored data was no longer used from %v on", h.at(line)), h.source(line)})
		}
		all = append(all, in)
	}
	return all
}

// dataReplaced returns the line from which a member no longer used the database that a process began with, or None.
func (h *history) dataReplaced(first *facts.Life) int {
	for p := first; p != nil; p = p.Next {
		if p != first && h.HasNewFiles(p) {
			return p.Lines[0]
		}
		if line := h.First(p.Lines, evidence.RestoredSnapshot); line != facts.None {
			return line
		}
		if p.Successor != nil {
			return p.Successor.Lines[0]
		}
	}
	return h.removal(first.History, first.Member)
}

// notRestored returns the members that still run with their old data and the same cluster ID beside a restored history.
func (h *history) notRestored(restored *facts.History) []view.NodeID {
	runs := func(p *facts.Life) bool { return p != nil && p.Ending() == facts.None && p.Successor == nil }
	newest := last(restored.Restored)
	if p := h.LifeAt(newest.Member, facts.Forever); !runs(p) || p.History != restored {
		return nil
	}
	return h.sorted(func(id view.NodeID) bool {
		p := h.LifeAt(id, facts.Forever)
		hasOlderLog := h.LifeAt(id, restored.Restored[0].From) != nil
		return runs(p) && hasOlderLog && p.To > newest.From && p.History != restored && !p.History.Excludes(restored.Cluster)
	})
}

// warnOfPartialRestore turns the incident of a restore into a warning, because other members have kept their data.
func warnOfPartialRestore(in *Incident, others []view.NodeID) {
	in.span = facts.Span{From: in.Begin, To: in.End}
	in.End, in.status, in.weight, in.clause = 0, unsettled, grave, nil
	in.Headline = say.New("%s, but no log shows a restore on %s: their data can differ", in.Headline, say.Join(others, ", "))
	in.Explanation = say.New("a restore with the same flags keeps the cluster ID, so the others accept the member. It can then apply their old entries a second time, and raft does not notice this")
	in.LookAt = texts(say.New("the revisions in `etcdctl endpoint status --cluster -w json`. Members with the same applied index must have the same revision"), compareHashes)
	in.Fix, in.suspects = texts(keepAllCopies), in.involved
}
