package proof

import (
	"slices"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/parser"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// Refute proves that a condition never holds, or never before another one. It returns the reason, nil if it has no proof.
// before can be "". It can prove that a node is not the next leader, and that an entry is not overwritten.
//
// The caller must know that the cluster has always followed the Raft paper: no node has broken a rule or lost its disk, and
// no ID was used twice.
func Refute(v *view.View, settings *setting.Settings, wanted, before string) *say.Text {
	goal, err := parser.Parse(wanted)
	f, sources := futureOf(v)
	if err != nil || f == nil {
		return nil
	}
	allowed := scopeOf(settings)
	knowsCandidates := allowed&aboutLeader != 0 && len(v.Leaders()) == 0 // a leader can give its log to any node
	if end, err := parser.Parse(before); err == nil && knowsCandidates {
		if reason := f.refuteLeader(v, goal.Node, end.Node); reason != nil {
			return reason
		}
	}
	if allowed&aboutEntry == 0 {
		return nil
	}
	f.afterElections(sources)
	return f.refuteEntry(v, goal.Node)
}

// HoldsIfLeads reports whether a condition is known to ask for no more than that a node is the leader.
func HoldsIfLeads(v *view.View, condition string, id view.NodeID) bool {
	tree, err := parser.Parse(condition)
	s := &states{nodes: idsOf(v), leader: id, knowsLeader: true}
	return err == nil && !s.valuesOf(tree.Node).canBe(false)
}

func idsOf(v *view.View) []view.NodeID { return v.Where(func(*view.Node) bool { return true }) }

// refuteLeader proves that each possible result of the next election ends the question with "no".
func (f *Future) refuteLeader(v *view.View, wanted, before ast.Node) *say.Text {
	ledBy := func(id view.NodeID) *states { return &states{nodes: idsOf(v), leader: id, knowsLeader: true} }
	if ledBy(0).valuesOf(wanted).canBe(true) {
		return nil
	}
	var reasons []*say.Text
	for _, n := range f.nodes {
		isWanted, s := ledBy(n.id).valuesOf(wanted).canBe(true), ledBy(n.id)
		ends := slices.Equal(s.valuesOf(before), truth(true, false)) && !s.guessed
		switch canWin := f.canWin(n, n.newest()); {
		case canWin && (isWanted || !ends):
			return nil
		case isWanted:
			reasons = append(reasons, f.whyNotElected(n))
		}
	}
	if reasons == nil {
		return nil
	}
	return say.New("%s", say.Join(reasons, " "))
}

// whyNotElected says why a node cannot win the next election.
func (f *Future) whyNotElected(candidate *node) *say.Text {
	if !f.config.IsVoter(candidate.id) {
		return say.New("%v is not a voter, and only a leader can change that.", candidate.id)
	}
	newest := candidate.newest()
	refusers := f.refusers(candidate, newest)
	ids := say.Each(refusers, func(n *node) view.NodeID { return n.id })
	ends := say.Each(refusers, (*node).oldest)
	if slices.MinFunc(ends, raftlog.Position.Compare) == slices.MaxFunc(ends, raftlog.Position.Compare) {
		ends = ends[:1]
	}
	canChange := newest != candidate.log || slices.ContainsFunc(refusers, func(n *node) bool { return n.oldest() != n.log })
	switch {
	case canChange:
		return say.New("%v lacks the votes of %s. Crashes and the messages in flight leave them at least %s, and give %v at most %v.",
			candidate.id, and(ids), and(ends), candidate.id, newest)
	case len(ids) == 1:
		return say.New("%v would refuse its vote. Its log ends at %v, and that of %v at %v.", ids[0], ends[0], candidate.id, newest)
	}
	return say.New("%s would refuse their votes. Their logs end at %s, and that of %v at %v.", and(ids), and(ends), candidate.id, newest)
}

// refuteEntry proves that no possible terms of the entries make a condition true.
func (f *Future) refuteEntry(v *view.View, wanted ast.Node) *say.Text {
	var reasons []*say.Text
	s := &states{nodes: idsOf(v)}
	s.entry = func(id view.NodeID, index uint64, field string) values {
		if isRemoved := f.node(id) == nil; isRemoved {
			return s.unknown()
		}
		e := f.fateOf(f.node(id), index)
		reason := e.say(index)
		if !slices.ContainsFunc(reasons, func(other *say.Text) bool { return other.String() == reason.String() }) {
			reasons = append(reasons, reason)
		}
		switch now := entryOf(v, index, e); {
		case field == "term":
			return e.values()
		case field == "data" && now != "":
			return values{now}
		}
		return s.unknown()
	}
	if s.valuesOf(wanted).canBe(true) || reasons == nil {
		return nil
	}
	return say.New("%s", say.Join(reasons, " "))
}

// entryOf returns the data of the only entry that is possible at an index, "" if several are or no log has it.
func entryOf(v *view.View, index uint64, e fate) string {
	for _, n := range v.Nodes {
		if entry := n.Log.Entry(index); entry != nil && e.isSettled() && entry.Term == e.terms[0] {
			return view.DescribeData(entry)
		}
	}
	return ""
}

// values returns all terms that the entry can have.
func (e fate) values() (vs values) {
	for _, term := range e.terms {
		vs = append(vs, int(term))
	}
	if e.newFrom != 0 {
		vs = append(vs, atLeast(e.newFrom))
	}
	return vs
}

func (e fate) say(index uint64) *say.Text {
	switch {
	case e.isSettled():
		return say.New("each log that can win an election has the entry %v, and nothing can bring another one.", raftlog.At(e.terms[0], index))
	case len(e.terms) == 0 && e.newFrom == 0:
		return say.New("entry %d is compacted, and nothing can bring it back.", index)
	case len(e.terms) == 0:
		return say.New("only a new leader can bring an entry %d, and its term is at least %d.", index, e.newFrom)
	case e.newFrom == 0:
		return say.New("the logs and messages that can reach the node have only these terms at index %d: %s.", index, say.Join(e.terms, ", "))
	}
	return say.New("the logs and messages that can reach the node have only these terms at index %d: %s. A new leader's term is at least %d.",
		index, say.Join(e.terms, ", "), e.newFrom)
}
