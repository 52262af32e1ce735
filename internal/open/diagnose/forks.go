package diagnose

import (
	"cmp"
	"slices"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// This file compares the raft logs of the members. They have two histories if one member has committed an entry that
// another one does not have and will never get.

var (
	whyTwoHistories = say.New("raft does not repair this. Either a member lost its data or got an old copy, and then voted, or a member was started alone as a new cluster (--force-new-cluster)")
	stopClients     = say.New("stop the clients now. Then copy the data directories of all members, and keep the copies. Do not start, remove or add a member before that: a leader can overwrite writes that it lacks")
	openAgain       = say.New("if clients have written since these files were copied, open the new copies, and follow that report")
)

// divergesAt returns the first index from which two members have different histories, 0 if they have one. The second
// history need not have a saved commit index, because etcd saves it late.
func divergesAt(e *evidence.Evidence, a, b *evidence.Data) uint64 {
	at := differsAt(a.Log, b.Log)
	if at > 0 && (at <= min(a.Committed(), b.Committed()) || outvotes(e, a, b, at) || outvotes(e, b, a, at)) {
		return at
	}
	return 0
}

// outvotes reports whether the log of rival is newer than each log with the entry that holder has committed at an index.
// Otherwise rival only has the entries of a former leader, which the next one replaces.
func outvotes(e *evidence.Evidence, rival, holder *evidence.Data, at uint64) bool {
	return at <= holder.Committed() && !slices.ContainsFunc(sideOf(e, holder, at), func(d *evidence.Data) bool {
		return !rival.Log.NewerThan(d.Log)
	})
}

// sideOf returns the members that have the same entry at an index as d, also d itself.
func sideOf(e *evidence.Evidence, d *evidence.Data, at uint64) []*evidence.Data {
	return dataWhere(e, func(other *evidence.Data) bool {
		if at < other.Log.First() { // it has compacted the entry
			return other.Log.CompactedTerm != 0 && d.Log.Term(other.Log.Compacted) == other.Log.CompactedTerm
		}
		return at <= other.Log.Last() && isSame(d.Log, other.Log, at)
	})
}

// rivalsOf returns the members that have another history than d.
func rivalsOf(e *evidence.Evidence, d *evidence.Data) []*evidence.Data {
	return dataWhere(e, func(other *evidence.Data) bool { return other != d && divergesAt(e, d, other) > 0 })
}

func hasOtherHistory(e *evidence.Evidence, d *evidence.Data) bool { return rivalsOf(e, d) != nil }

func hasTwoHistories(e *evidence.Evidence) bool {
	return dataWhere(e, func(d *evidence.Data) bool { return hasOtherHistory(e, d) }) != nil
}

// dataWhere returns the opened data directories for which `is` is true, sorted by name.
func dataWhere(e *evidence.Evidence, is func(*evidence.Data) bool) (all []*evidence.Data) {
	for _, m := range e.Members {
		if m.Data != nil && is(m.Data) {
			all = append(all, m.Data)
		}
	}
	return all
}

// fork is the place at which two histories part.
type fork struct {
	at uint64
	// kept is the member whose history lacks the fewest writes, and rival the best member of another history.
	kept, rival *evidence.Data
}

// findFork returns nil if the members have one history.
func findFork(e *evidence.Evidence) *fork {
	if !hasTwoHistories(e) {
		return nil
	}
	copies := compareCopies(e)
	slices.SortStableFunc(copies, func(a, b Copy) int { return cmp.Or(a.Writes.Count-b.Writes.Count, a.Lost-b.Lost) })
	ranked := say.Each(copies, func(c Copy) *evidence.Data { return e.Member(c.Member).Data })
	kept := ranked[slices.IndexFunc(ranked, func(d *evidence.Data) bool { return hasOtherHistory(e, d) })]
	rival := ranked[slices.IndexFunc(ranked, func(d *evidence.Data) bool { return divergesAt(e, kept, d) > 0 })]
	return &fork{divergesAt(e, kept, rival), kept, rival}
}

// isCertain reports whether the files rule out that one side only has entries of a former leader. That is possible if the
// present leader's entries are only on members that were not opened: see figure 8 of the Raft paper.
func (f *fork) isCertain(e *evidence.Evidence) bool {
	hasWholeLog := func(id view.NodeID) bool {
		m := e.Member(id)
		return m != nil && m.Data != nil && !hasDamagedWAL(m.Data)
	}
	bothCommitted := f.at <= min(f.kept.Committed(), f.rival.Committed())
	return bothCommitted || f.kept.Config != nil && f.kept.Config.Majority(hasWholeLog)
}

// mayBeEarlier reports whether the histories can have parted before the first entry that both logs have. The lost writes
// cannot be counted then.
func (f *fork) mayBeEarlier() bool { return f.kept.Log.Term(f.at-1) != f.rival.Log.Term(f.at-1) }

// twoHistories returns an incident if the members have two histories. It blames those of the history with fewer writes.
func twoHistories(h *history) []Incident {
	f := findFork(h.Evidence)
	if f == nil {
		return nil
	}
	in := Incident{
		Cause: InconsistentData, Probable: !f.isCertain(h.Evidence), Member: f.rival.Member, weight: grave, endangersWrites: true,
		Explanation: h.forProgram(whyTwoHistories,
			say.New("this cannot happen in a healthy cluster. Perhaps a new member was started without --join, the first members got different lists of peers, or a member with old files has voted")),
		Because: []Reason{h.entry(f.kept, f.at), h.entry(f.rival, f.at), h.onlyIn(f.kept, f.rival, f), h.onlyIn(f.rival, f.kept, f)},
		Fix:     slices.Concat(texts(stopClients, openAgain), askForDirectories(h.Evidence)),
	}
	in.Headline = in.hedged(h.describeFork(f))
	for _, d := range rivalsOf(h.Evidence, f.kept) {
		in.involved = append(in.involved, d.Member)
		in.suspect(d.Member, !in.Probable && !f.mayBeEarlier())
	}
	if h.OtherProgram {
		in.Fix = append(in.Fix, say.New("decide which data you want to keep, and replace the other members by ones with new IDs"))
	} else if c := f.kept.Config; c != nil && !slices.ContainsFunc(in.involved, c.Has) { // they are two clusters
		in.Fix = append(in.Fix, noSafeWay)
	}
	return []Incident{in}
}

// describeFork says what the member lacks that leads or would lead.
func (h *history) describeFork(f *fork) *say.Text {
	leader := h.stateAtEnd().leader
	runs := func(d *evidence.Data) bool {
		return slices.ContainsFunc(sideOf(h.Evidence, d, f.at), func(same *evidence.Data) bool { return same.Member == leader })
	}
	leading, other := f.kept, f.rival
	if runs(other) || !runs(leading) && other.Log.NewerThan(leading.Log) {
		leading, other = other, leading
	}
	text := say.New("the members have two histories from index %d on", f.at)
	if f.mayBeEarlier() {
		text = say.New("the members have two histories from index %d or an earlier one on", f.at)
	}
	lacked := writesOnlyIn(other, leading)
	if lacked.Writes.Count == 0 {
		return text
	}
	count := atLeast(lacked.Writes.Count, lacked.Unread > 0 || f.mayBeEarlier())
	if runs(leading) {
		return say.New("%s, and the running cluster lacks committed writes of %v: %v", text, other.Member, count)
	}
	return say.New("%s, and the newest log, that of %v, lacks committed writes of %v: %v", text, leading.Member, other.Member, count)
}

// onlyIn says which writes the history of d has, and that of another member lacks.
func (h *history) onlyIn(d, other *evidence.Data, f *fork) Reason {
	side, only := membersOf(sideOf(h.Evidence, d, f.at)), writesOnlyIn(d, other)
	text := say.New("the history of %s has no known committed write that the other one lacks", side)
	if only.Writes.Count > 0 {
		text = say.New("committed writes that only the history of %s has: %v (%s)", side, atLeast(only.Writes.Count, only.Unread > 0 || f.mayBeEarlier()), only.Writes)
	}
	if only.Perhaps.Count > 0 {
		text = say.New("%s; %d more may have been acknowledged (%s)", text, only.Perhaps.Count, only.Perhaps)
	}
	return Reason{Text: text}
}

// writesOnlyIn returns the entries of d that the log of another member lacks.
func writesOnlyIn(d, other *evidence.Data) repair.Loss {
	return repair.Lost([]repair.Source{sourceOf(d)}, other.Log)
}
