package readycause

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file chooses the reasons of several steps for a caption. flow.go finds those of one step.

// Reason says why raft has changed a progress, or has skipped a rule for a transfer.
type Reason struct {
	Text *say.Text
	// ExplainsMessage is set if the text names a message that raft has queued.
	ExplainsMessage bool
}

// Reasons returns the reasons of the steps after `from`, the most important first. Each peer has at most one, and each text
// is still true at the finder's step.
func (f Finder) Reasons(from int) []Reason {
	return f.chooseReasons(from, f.at, func(finding) bool { return true })
}

// Reports is Reasons for the reports of the transport alone. They add nothing to a Ready.
func (f Finder) Reports(from int) []Reason {
	return f.chooseReasons(from, f.at, func(x finding) bool { return x.isReport })
}

// ReasonsOfReady is Reasons for the calls that have filled the Ready which a step has taken.
func (f Finder) ReasonsOfReady(take int) []Reason {
	if f.h == nil {
		return nil
	}
	id, previous := f.h.Step(take).Node, take-1
	isTake := func(s *view.Step) bool { return s.Kind == view.KindTake && s.Node == id }
	for previous > max(f.h.Oldest(), take-recentSteps) && !isTake(f.h.Step(previous)) {
		previous--
	}
	return f.chooseReasons(previous, take, func(x finding) bool { return x.node == id && !x.isReport })
}

// chooseReasons keeps the most important finding about each peer, and of equal ones the newest.
func (f Finder) chooseReasons(from, to int, isWanted func(finding) bool) []Reason {
	if f.unobserved(0) != nil {
		return nil
	}
	var found []finding
	for step := to; step > max(from, f.h.Oldest(), to-recentSteps); step-- {
		before := &f.h.Step(step - 1).View
		for _, n := range f.h.Step(step).Nodes {
			if n != before.Node(n.ID) { // views share a node that has not changed
				found = append(found, effectOf(f.h, step, n.ID).findings()...)
			}
		}
	}
	now := &f.h.Step(f.at).View
	found = slices.DeleteFunc(found, func(x finding) bool { return !isWanted(x) || !x.holdsIn(now) })
	slices.SortStableFunc(found, func(a, b finding) int { return cmp.Compare(a.rank, b.rank) })
	var chosen []finding
	for _, x := range found {
		if !slices.ContainsFunc(chosen, func(other finding) bool { return other.peer == x.peer }) {
			chosen = append(chosen, x)
		}
	}
	return mergeFindings(chosen)
}

// mergeFindings returns one reason for all findings that differ only in their peer.
func mergeFindings(all []finding) (reasons []Reason) {
	for len(all) > 0 {
		first := all[0]
		var peers []view.NodeID
		all = slices.DeleteFunc(all, func(x finding) bool {
			isAlike := x.text.Format == first.text.Format && slices.Equal(x.argsWith(nil), first.argsWith(nil))
			if isAlike {
				peers = append(peers, x.peer)
			}
			return isAlike
		})
		slices.Sort(peers)
		text := first.text
		if len(peers) > 1 {
			text = &say.Text{Format: text.Format, Args: first.argsWith(say.Join(peers, ", "))}
		}
		reasons = append(reasons, Reason{text, first.explainsMessage})
	}
	return reasons
}

// argsWith returns the arguments of the text, with a value in place of the peer.
func (x finding) argsWith(peers any) []any {
	return say.Each(x.text.Args, func(arg any) any {
		if arg == x.peer {
			return peers
		}
		return arg
	})
}

// sayFlow says why the step of a call has queued its messages. sayReasons and sayLacks have the other findings.
func sayFlow(e *effect) []say.Sayer {
	found := slices.DeleteFunc(e.findings(), func(x finding) bool {
		return x.rank == backtrackRank || !x.explainsMessage && x.rank != transferRank
	})
	return say.Each(mergeFindings(found), func(r Reason) say.Sayer { return r.Text })
}
