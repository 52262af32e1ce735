package diagnose

import (
	"cmp"
	"slices"

	"raftviz/cluster/evidence/internal/facts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// symptom is a set of the kinds of findings that can be consequences of others.
type symptom uint8

const (
	lostLeader   symptom = 1 << iota // a leader lost its leadership
	handover                         // a leader transferred its leadership
	leaderless                       // a member knew no leader
	unanswered                       // a member did not answer
	lostMessages                     // messages between running members did not arrive
	delays                           // requests, heartbeats or probes took long
	silence                          // a process wrote nothing
	slowRead                         // a read waited for the leader

	absence = lostLeader | leaderless | unanswered | delays
)

// rule finds the incidents of one cause. Its comment names the evidence that makes them certain or probable. A rule
// reads only facts, and never the findings of another rule.
type rule struct {
	find func(*history) []Incident
	// is says which symptom the findings are. Findings that are none are always reported.
	is symptom
	// explains says which symptoms of the same members at the same time are folded into a finding.
	explains symptom
}

// rules are all rules. If several findings explain a symptom, it is folded into the one whose rule comes first.
var rules = []rule{
	{find: restores, explains: absence},
	{find: differentSnapshots},
	{find: forcedClusters, explains: absence | lostMessages},
	{find: splitBrains},
	{find: failedProcesses, explains: absence},
	{find: knownErrors},
	{find: slowStarts, explains: absence &^ lostLeader},
	{find: removedMembers, explains: absence | lostMessages | handover},
	{find: membershipChanges, explains: lostLeader | unanswered},
	{find: endedProcesses, explains: absence | handover},
	{find: mixedClusters, explains: leaderless | unanswered | lostMessages},
	{find: certificates, explains: leaderless | unanswered | lostMessages},
	{find: alarms},
	{find: transfers, is: handover, explains: lostLeader},
	{find: higherTerms, explains: lostLeader | leaderless},
	{find: slowDisks, explains: absence | silence},
	{find: stalls, is: silence, explains: absence},
	{find: missingMembers, explains: unanswered},
	{find: lostQuorums, explains: lostLeader | leaderless | delays},
	{find: splitVotes, explains: leaderless | delays},
	{find: cuts, is: lostMessages, explains: absence},
	{find: isolatedMembers, is: unanswered, explains: absence},
	{find: ignoredCandidates, is: unanswered, explains: unanswered},
	{find: unheardFollowers, is: lostMessages | unanswered, explains: unanswered | delays},
	{find: lateHeartbeats, is: delays, explains: lostLeader | delays},
	{find: lostLeaders, is: lostLeader, explains: leaderless | delays},
	{find: searches, is: leaderless, explains: delays},
	{find: unpublished, is: leaderless},
	{find: unreachable, is: unanswered},
	{find: slowRequests, is: delays, explains: slowRead},
	{find: slowReads, is: delays | slowRead},
	{find: clocks, is: delays},
}

// dataRules read the data directories. Their findings have no times.
var dataRules = []func(*history) []Incident{damagedData, differentData, differentDatabases, storedAlarms, neverStarted, campaignedAlone}

// applyRules returns the findings of all rules, without those that others explain.
func (h *history) applyRules() (all []Incident) {
	var kept []*Incident
	found := make([]facts.Index[view.NodeID, *Incident], len(rules))
	for n, r := range rules {
		for _, in := range r.find(h) {
			if in.span == (facts.Span{}) {
				in.span = facts.Span{From: in.Begin, To: cmp.Or(in.End, facts.Forever)}
			}
			if cause := causeOf(&in, r.is, found[:n]); cause != nil {
				cause.absorb(&in, r.is)
				continue
			}
			kept = append(kept, &in)
			for _, id := range slices.Concat(in.blamed(), in.affected, in.deposes) {
				found[n].Add(id, in.span, &in)
			}
		}
	}
	for _, in := range kept {
		h.addLeader(in)
	}
	all = say.Each(kept, func(in *Incident) Incident { return *in })
	for _, find := range dataRules {
		for _, in := range find(h) {
			same := slices.IndexFunc(all, func(other Incident) bool {
				return other.Cause == in.Cause && other.Member == in.Member && other.Begin != 0 && other.status != over
			})
			if same < 0 || all[same].Probable && in.destructive != nil {
				all = append(all, in)
			} else {
				all[same].Because = append(all[same].Because, in.Because...)
			}
		}
	}
	return all
}

// causeOf returns the finding that explains a symptom, nil for none. found has the findings of the first rules.
func causeOf(in *Incident, is symptom, found []facts.Index[view.NodeID, *Incident]) *Incident {
	for n := range found {
		if rules[n].explains&is == 0 {
			continue
		}
		for _, cause := range found[n].During(in.Member, in.span.From, in.span.To) {
			direct := slices.Contains(cause.blamed(), in.Member)
			switch {
			case is == lostLeader && !direct && !slices.Contains(cause.deposes, in.Member):
			case is&(unanswered|handover|silence|lostMessages) != 0 && !direct && rules[n].explains&lostMessages == 0 && !cause.isOfNetwork():
			case is != lostLeader && (in.span.From < cause.span.From-aftermath || in.span.To > cause.span.To+aftermath):
				// A short fault does not explain a long symptom.
			case cause.Probable && !in.Probable && is&(lostMessages|silence) != 0:
			default:
				return cause
			}
		}
	}
	return nil
}

// aftermath is the time by which a symptom can be logged earlier or later than its cause: etcd's timeout of a request.
const aftermath = 7 * facts.Second

func (in *Incident) isOfNetwork() bool {
	return in.Cause == NetworkCut || in.Cause == NetworkOneWay || in.Cause == Lease
}

// maxReasons is the number of reasons from which on an incident does not list further symptoms.
const maxReasons = 8

// absorb folds a symptom into its cause. The lost leader and the measured times stay visible.
func (in *Incident) absorb(other *Incident, is symptom) {
	switch {
	case is == lostLeader && in.Leader == 0:
		in.Leader, in.Term, in.NewLeader, in.NewTerm = other.Leader, other.Term, other.NewLeader, other.NewTerm
		if in.weight == warning {
			in.weight = harmful
		}
		if in.clause != nil {
			in.Headline = say.New("%s: %s", other.Because[0].Text, in.clause)
			in.Because = append(in.Because, other.Because[1:]...)
			return
		}
		fallthrough
	case len(in.Because) < maxReasons && is&(lostLeader|handover|delays|silence) != 0:
		in.Because = append(in.Because, other.Because[0])
	}
}
