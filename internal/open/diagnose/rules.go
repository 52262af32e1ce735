package diagnose

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/facts"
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
	// needs has the facts that find reads, besides the lines, the lives and the histories.
	needs facts.Set
	// is says which symptom the findings are. Findings that are none are always reported.
	is symptom
	// explains says which symptoms of the same members at the same time are folded into a finding.
	explains symptom
}

// rules are all rules. If several findings explain a symptom, it is folded into the one whose rule comes first.
var rules = []rule{
	{find: conflictingConfigs, needs: facts.Configs, explains: absence | lostMessages},
	{find: restores, explains: absence},
	{find: loneRestores, needs: facts.Configs},
	{find: differentSnapshots, needs: facts.Configs},
	{find: forcedClusters, needs: facts.Configs | facts.Stalls, explains: absence | lostMessages},
	{find: splitBrains, needs: facts.Leaders | facts.Breaks | facts.Stalls},
	{find: failedProcesses, needs: facts.Configs | facts.Leaders | facts.Breaks, explains: absence},
	{find: duplicateStarts, needs: facts.Configs | facts.Leaders | facts.Downs},
	{find: emptyStarts},
	{find: wipedMembers, needs: facts.Configs | facts.Leaders | facts.Traffic},
	{find: knownErrors},
	{find: slowStarts, explains: absence &^ lostLeader},
	{find: removedMembers, needs: facts.Configs | facts.Traffic, explains: absence | lostMessages | handover},
	{find: restartsAfterRemoval, needs: facts.Configs, explains: absence},
	{find: bootstrappedJoiners, needs: facts.Configs},
	{find: refusedChanges, needs: facts.Configs},
	{find: membershipChanges, needs: facts.Configs | facts.Barriers, explains: lostLeader | unanswered},
	{find: endedProcesses, needs: facts.Configs | facts.Leaders | facts.Downs, explains: absence | handover},
	{find: twinProcesses, explains: absence | lostMessages},
	{find: mixedClusters, explains: leaderless | unanswered | lostMessages},
	{find: certificates, needs: facts.Leaders | facts.Barriers, explains: absence | lostMessages},
	{find: wrongAddresses, needs: facts.Barriers, explains: absence | lostMessages},
	{find: defragmentations, explains: delays | slowRead},
	{find: alarms, needs: facts.Alarms},
	{find: fullDatabases, needs: facts.Alarms},
	{find: transfers, needs: facts.Leaders, is: handover, explains: lostLeader},
	{find: endedTransfers, is: handover},
	{find: higherTerms, needs: facts.Leaders | facts.Stalls, explains: lostLeader | leaderless},
	{find: slowDisks, explains: absence | silence},
	{find: stalls, needs: facts.Leaders | facts.Stalls, is: silence, explains: absence},
	{find: missingMembers, needs: facts.Configs | facts.Downs, explains: unanswered},
	{find: lostQuorums, needs: facts.Leaders | facts.Breaks | facts.Downs | facts.Stalls, explains: lostLeader | leaderless | delays},
	{find: splitVotes, needs: facts.Configs | facts.Leaders, explains: leaderless | delays},
	{find: cuts, needs: facts.Traffic | facts.Breaks | facts.Stalls, is: lostMessages, explains: absence},
	{find: isolatedMembers, needs: facts.Leaders | facts.Breaks | facts.Stalls, is: unanswered, explains: absence},
	{find: ignoredCandidates, needs: facts.Leaders | facts.Stalls, is: unanswered, explains: absence &^ lostLeader},
	{find: unheardFollowers, needs: facts.Leaders | facts.Stalls, is: lostMessages | unanswered, explains: unanswered | delays},
	{find: lateHeartbeats, is: delays, explains: lostLeader | delays},
	{find: cutOffLeaders, needs: facts.Leaders | facts.Breaks | facts.Stalls, is: lostLeader, explains: absence &^ lostLeader},
	{find: unreachableQuorums, needs: facts.Leaders | facts.Breaks, is: leaderless, explains: absence},
	{find: lostLeaders, needs: facts.Leaders | facts.Breaks | facts.Stalls, is: lostLeader, explains: leaderless | delays},
	{find: searches, needs: facts.Leaders | facts.Breaks, is: leaderless, explains: delays},
	{find: unnamedLeaders, needs: facts.Leaders, is: leaderless},
	{find: lateLeaders, needs: facts.Leaders},
	{find: skippedTerms, is: leaderless},
	{find: startsDuringDownloads, is: leaderless},
	{find: unpublished, needs: facts.Leaders, is: leaderless},
	{find: unreachable, needs: facts.Breaks | facts.Stalls, is: unanswered},
	{find: stuckFollowers},
	{find: failedSnapshots, is: unanswered},
	{find: slowRequests, is: delays, explains: slowRead},
	{find: slowReads, is: delays | slowRead},
	{find: clocks, is: delays},
}

// dataRules read the data directories. Their findings have no times.
var dataRules = []func(*history) []Incident{twoHistories, overwrittenHistories, twinDirectories, strandedData, damagedData, shortWALs, differentDatabases, storedAlarms, neverStarted}

// applyRules returns the findings of all rules, without those that others explain.
func (h *history) applyRules() []Incident {
	var kept []*Incident
	found := make([]facts.Index[view.NodeID, *Incident], len(rules))
	for n, r := range rules {
		for _, in := range r.find(h) {
			in.symptoms = r.explains | r.is
			if in.span == (facts.Span{}) {
				in.span = facts.Span{From: in.Begin, To: cmp.Or(in.End, facts.Forever)}
			}
			if cause := causeOf(&in, r.is, found[:n]); cause != nil {
				cause.absorb(&in, r.is)
				continue
			}
			in.span.To = max(in.span.To, in.explainsUntil)
			kept = append(kept, &in)
			for _, id := range slices.Concat(in.blamed(), in.affected, in.deposes) {
				found[n].Add(id, in.span, &in)
			}
		}
	}
	for _, in := range kept {
		h.addLeader(in)
	}
	return h.applyDataRules(say.Each(kept, func(in *Incident) Incident { return *in }))
}

// applyDataRules adds the findings in the data directories. One that the logs show too only adds its evidence.
func (h *history) applyDataRules(all []Incident) []Incident {
	for _, find := range dataRules {
		for _, in := range find(h) {
			same := slices.IndexFunc(all, func(other Incident) bool {
				return other.Cause == in.Cause && other.Member == in.Member && other.Begin != 0 && other.status != over
			})
			if same < 0 || all[same].Probable && in.unfit != nil {
				all = append(all, in)
			} else {
				all[same].Because = append(all[same].Because, in.Because...)
				all[same].suspects, all[same].unfit = append(all[same].suspects, in.suspects...), append(all[same].unfit, in.unfit...)
			}
		}
	}
	return all
}

// causeOf returns the finding that explains a symptom, nil for none. found has the findings of the first rules.
func causeOf(in *Incident, is symptom, found []facts.Index[view.NodeID, *Incident]) *Incident {
	id := cmp.Or(in.observer, in.Member)
	for n := range found {
		if rules[n].explains&is == 0 {
			continue
		}
		for _, cause := range found[n].During(id, in.span.From, in.span.To) {
			if rules[n].reaches(cause, id, is) && cause.suffices(in, is) {
				return cause
			}
		}
	}
	return nil
}

// reaches reports whether a finding of the rule can cause a symptom of a member.
func (r *rule) reaches(cause *Incident, id view.NodeID, is symptom) bool {
	switch {
	case slices.Contains(cause.blamed(), id):
		return true
	case is == lostLeader:
		return slices.Contains(cause.deposes, id)
	case is&(unanswered|handover|silence|lostMessages) != 0: // the fault of one member does not silence another
		return r.explains&lostMessages != 0 || cause.isOfNetwork()
	}
	return true
}

// suffices reports whether a finding is long and certain enough to explain a symptom.
func (in *Incident) suffices(other *Incident, is symptom) bool {
	covers := other.span.From >= in.span.From-aftermath && other.span.To <= in.span.To+aftermath
	weaker := in.isWeak() && !other.isWeak() && is&(lostMessages|silence) != 0
	ranOnAfterIt := is&in.outlived != 0 && other.Member == in.Member && other.Begin <= in.ranUntil
	observedItAlive := other.observer != 0 && other.observer == in.Member && other.Begin <= in.ranUntil
	ledAfterIt := in.Cause == ForcedNewCluster && is == lostLeader && other.Begin > in.Begin+settling
	isOutOfOrder := ranOnAfterIt || observedItAlive || ledAfterIt
	return (covers || is == lostLeader) && !weaker && !isOutOfOrder
}

func (in *Incident) isWeak() bool { return in.Probable && !in.confirmed }

func (in *Incident) isOfNetwork() bool {
	return in.Cause == NetworkCut || in.Cause == NetworkOneWay || in.Cause == Lease
}

// maxReasons is the number of reasons from which on an incident does not list further symptoms.
const maxReasons = 8

// absorb folds a symptom into its cause. The lost leader and the measured times stay visible.
func (in *Incident) absorb(other *Incident, is symptom) {
	switch {
	case in.hasTwoConfigs: // the leaders of two clusters do not follow each other
	case is == lostLeader && in.Leader == 0:
		in.Leader, in.Term, in.NewLeader, in.NewTerm = other.Leader, other.Term, other.NewLeader, other.NewTerm
		if in.weight == warning {
			in.weight = harmful
		}
		if in.clause != nil && !other.noticedLate {
			needsHedge := other.Begin == 0 && !in.Probable // without times, the two can be hours apart
			in.Headline = say.New("%s: %s", other.Because[0].Text, hedged(needsHedge, in.clause))
			in.Because = append(in.Because, other.Because[1:]...)
			return
		}
		fallthrough
	case len(in.Because) < maxReasons && is&(lostLeader|handover|delays|silence) != 0:
		in.Because = append(in.Because, other.Because[0])
	case len(in.Because) < maxReasons && in.keptFromLeader(other, is):
		in.Because = append(in.Because, other.Because[0])
	}
}

// keptFromLeader reports whether a symptom is the search of the member that an incident has cut off.
func (in *Incident) keptFromLeader(other *Incident, is symptom) bool {
	isSearch := is == leaderless && other.Cause == Unknown
	return isSearch && (other.Member == in.observer || other.Member == in.Member && in.isOfNetwork())
}
