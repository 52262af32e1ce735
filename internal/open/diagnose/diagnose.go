// Package diagnose finds out what went wrong in a real cluster, and why. Independent rules read the facts of the logs
// and the data directories: see rules.go. A statement is certain only if a member's own line or file says it, or etcd
// has measured it. A conclusion from silence, from the complaints of others or by excluding causes is probable.
package diagnose

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// Cause is the cause of an incident. The JSON report contains the values, so they must not change.
type Cause string

// The causes. docs/open-reference.md lists them.
const (
	StalledProcess    Cause = "stalled-process"
	SlowDisk          Cause = "slow-disk"
	NetworkCut        Cause = "network-cut"
	NetworkOneWay     Cause = "network-one-way"
	Killed            Cause = "killed"
	Stopped           Cause = "stopped"
	Panicked          Cause = "panicked"
	Restarted         Cause = "restarted"
	Transferred       Cause = "transferred"
	HigherTerm        Cause = "higher-term"
	Lease             Cause = "lease"
	SplitVotes        Cause = "split-votes"
	QuorumLost        Cause = "quorum-lost"
	NeverStarted      Cause = "never-started"
	DataLost          Cause = "data-lost"
	RemovedMember     Cause = "removed-member"
	MixedClusters     Cause = "mixed-clusters"
	DamagedFiles      Cause = "damaged-files"
	InconsistentData  Cause = "inconsistent-data"
	WrongSettings     Cause = "wrong-settings"
	Certificates      Cause = "certificates"
	SlowRequests      Cause = "slow-requests"
	NoSpace           Cause = "no-space"
	ClockDiffers      Cause = "clock-differs"
	ForcedNewCluster  Cause = "forced-new-cluster"
	SplitBrain        Cause = "split-brain"
	Restored          Cause = "restored"
	MembershipChanged Cause = "membership-changed"
	Unreachable       Cause = "unreachable"
	Exited            Cause = "exited"
	Unknown           Cause = "unknown"
)

// Incident is something that an operator should know about.
type Incident struct {
	Cause Cause
	// Probable is set if the evidence also allows another cause.
	Probable bool
	// Begin and End are times as in evidence.Line. End is 0 if the incident lasts until the end of the logs.
	Begin, End int64
	// Member is the member that caused the incident. It is 0 if no single member did, or if it is unknown.
	Member view.NodeID
	// Leader is the leader before the incident, and Term its term. NewLeader and NewTerm are those of the next leader.
	// They are 0 if there was none.
	Leader, NewLeader view.NodeID
	Term, NewTerm     uint64
	// Headline says in one line what happened and why.
	Headline *say.Text
	// Explanation says more about the cause. It is nil if the headline says everything.
	Explanation *say.Text
	// Because has the evidence.
	Because []Reason
	// LookAt says what the operator should examine, and Fix what they should do.
	LookAt, Fix []*say.Text
	// involved has other members that the incident concerns.
	involved []view.NodeID
	// observer is the member that has the symptom, if that is not Member. Otherwise it is 0.
	observer view.NodeID
	// weight says how important the incident is.
	weight weight
	status status
	// span is the time in which the incident can explain others. If it is zero, it is the time from Begin to End.
	span facts.Span
	// explainsUntil extends span for the symptoms of the incident, but not for finding its own cause.
	explainsUntil int64
	// affected has further members whose symptoms the incident explains, and deposes the leaders whose loss it explains
	// in addition to those of Member and involved.
	affected, deposes []view.NodeID
	// clause names the cause after a sentence about a lost leader. If it is nil, the headline stays as it is.
	clause *say.Text
	// destructive is the sentence of Fix that replaces the data of Member, nil for none.
	destructive *say.Text
	// suspects has the members whose files are in doubt, and unfit those of them whose files must not be used.
	suspects, unfit []view.NodeID
	// isStranded is set for the incident of strandedData, which has a repair of its own.
	isStranded bool
	// endangersWrites is set if some members can have acknowledged writes that the leader lacks. No other incident gives
	// advice then.
	endangersWrites bool
	// hasTwoConfigs is set for the incident of conflictingConfigs.
	hasTwoConfigs bool
	// outlived has the symptoms of Member that the end of its process does not explain, if they began by the time ranUntil.
	outlived symptom
	ranUntil int64
	// confirmed is set if independent lines support a probable finding. A weaker finding does not explain it.
	confirmed bool
	// symptoms has the symptoms that the rule of the incident explains or is.
	symptoms symptom
	// untimed is set if Begin is only a time before the incident.
	untimed bool
	// fatal is set for the error with which a process ended.
	fatal bool
	// noticedLate is set if a leadership had ended long before Begin.
	noticedLate bool
	// recorded is set for a finding in a recording.
	recorded bool
	// explainedErrors has the lines of kind UnknownError that the incident explains.
	explainedErrors []int
	// firstSign says what the line of the first reason shows, if that reason is the lost leadership. Otherwise it is nil.
	firstSign *say.Text
	// repeats says how often and when the same happened, if the report is folded.
	repeats *say.Text
}

// Reason is a sentence with the lines that prove it.
type Reason struct {
	Text  *say.Text
	Lines []view.Source
}

// weight says how important an incident is. The report begins with the highest weight.
type weight uint8

const (
	planned  weight = iota // an operator caused it, and nothing went wrong
	notice                 // the logs do not show whether it was planned
	warning                // it has done no harm yet
	harmful                // clients noticed it, but the cluster recovered
	repeated               // clients noticed it several times, or for a long time
	lasting                // a member or the cluster did not recover
	grave                  // data is in danger, or the cluster refuses writes
)

// status says whether an incident is over at the end of the logs.
type status uint8

const (
	unsettled status = iota // the logs do not say it
	over
	ongoing
)

// Report is the diagnosis of a cluster.
type Report struct {
	Evidence *evidence.Evidence
	// Incidents are sorted by importance, the most important one first, and then by time. The findings of
	// Evidence.Program come before all others, and elections without a known cause come last.
	Incidents []Incident
	// Copies compares the data directories. The best one to keep is first.
	Copies []Copy
	// DataNotes say what the data directories show together. They are most important if there are no logs.
	DataNotes []*say.Text
	// Problems has the problems of the evidence that are not a part of an incident.
	Problems []evidence.Problem

	state state
	// unexplained has unknown errors, and warnings the known ones that no incident explains.
	unexplained, warnings []unexplained
}

// Of returns the diagnosis of a cluster.
func Of(e *evidence.Evidence) *Report {
	needs := stateNeeds
	for _, r := range rules {
		needs |= r.needs
	}
	h := historyOf(withWholeLogs(e), needs)
	all := h.applyRules()
	slices.SortStableFunc(all, func(a, b Incident) int {
		return cmp.Or(cmp.Compare(a.group(), b.group()), cmp.Compare(b.weight, a.weight), cmp.Compare(a.Begin, b.Begin))
	})
	for i := range all {
		all[i].citeFirstSign()
	}
	unknownErrors := h.absorbFailedRequests(all)
	r := &Report{Evidence: e, Copies: compareCopies(h.Evidence), state: h.stateAtEnd(), unexplained: h.unexplainedErrors(unknownErrors, all)}
	if slices.ContainsFunc(all, func(in Incident) bool { return in.hasTwoConfigs && in.status == ongoing }) {
		r.state.quorum, r.state.leader, r.state.term = unknown, 0, 0 // each of the clusters can have its own
	}
	h.adviseRepair(all, r.Copies, r.state)
	protectWrites(all)
	r.Incidents = withProgram(e, askFirst(e, slices.Clone(all)))
	r.warnings = h.unexplainedWarnings(all)
	r.DataNotes = dataNotes(h.Evidence, r.Copies)
	for _, p := range e.Problems {
		if !slices.ContainsFunc(all, func(in Incident) bool { return in.explains(&p) }) {
			r.Problems = append(r.Problems, p)
		}
	}
	return r
}

// The groups of incidents, in the order of the report. The weight decides within a group.
const (
	endangeredWrites = iota
	knownFaults
	unexplainedWithoutLeader
	knownEvents
	unexplainedElections
)

// group puts an incident with a known cause before an election without one. If the logs show no new leader, only faults
// come first.
func (in *Incident) group() int {
	switch {
	case in.endangersWrites:
		return endangeredWrites
	case in.Cause == Unknown && in.status == over:
		return unexplainedElections
	case in.Cause == Unknown:
		return unexplainedWithoutLeader
	case in.weight >= warning:
		return knownFaults
	}
	return knownEvents
}

// explains reports whether the incident has a problem as its evidence.
func (in *Incident) explains(p *evidence.Problem) bool {
	return slices.ContainsFunc(in.Because, func(r Reason) bool { return r.Text == p.Text })
}
