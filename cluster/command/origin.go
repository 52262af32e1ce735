package command

import (
	"slices"

	"raftviz/cluster/internal/givenlogs"
	"raftviz/cluster/internal/proof"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// addOrigin adds to the table of "check" whether a run of Raft can produce given logs, and the terms of such a run.
func addOrigin(t *say.Table, s givenlogs.State) {
	name, origin := say.New("  %s", say.Word("given logs")), s.Arises()
	switch origin.Verdict {
	case proof.Possible:
		t.Row(name, say.New("can arise in a run of Raft; the given terms and votes are not judged"))
	case proof.Impossible:
		t.Row(name, say.New("cannot arise. %s", origin.Reason))
	default:
		t.Row(name, say.New("not decided: no run was found, and the search is exact only up to five nodes"))
	}
	for _, term := range origin.History {
		t.Row(say.New("    in term %d", term.Number), sayTerm(s, term))
	}
}

// sayTerm says who leads a term, with whose votes, and where its entries go.
func sayTerm(s givenlogs.State, t proof.Term) say.Sayer {
	parts := []*say.Text{say.New("%v wins with the votes of %s", s.Member(t.Leader), say.Join(say.Each(t.Voters, s.Member), ", "))}
	switch first, last := t.Appended(); {
	case first == last:
		parts = append(parts, say.New("it appends %d/%d", t.Number, last))
	case first < last:
		parts = append(parts, say.New("it appends %d/%d to %d/%d", t.Number, first, t.Number, last))
	}
	for _, end := range slices.Backward(slices.Compact(slices.Sorted(slices.Values(t.Copies)))) {
		if end > 0 {
			parts = append(parts, say.New("it copies its log up to %d/%d to %s", t.Log[end-1], end, say.Join(receivers(s, t, end), ", ")))
		}
	}
	return say.Join(parts, "; ")
}

// receivers returns the nodes that get the leader's log up to an index.
func receivers(s givenlogs.State, t proof.Term, end int) (ids []view.NodeID) {
	for position, copied := range t.Copies {
		if copied == end {
			ids = append(ids, s.Member(position))
		}
	}
	return ids
}
