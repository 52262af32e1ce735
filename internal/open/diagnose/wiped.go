package diagnose

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// wipe is a first start of a member that had run before under the same ID.
type wipe struct {
	life *facts.Life
	// start is the line of the first start, and before a line that shows the member earlier.
	start, before int
}

// wipedMembers finds the members that started with an empty data directory under their old ID. It is certain if their own
// logs have both processes, and probable if only another member saw the earlier one. A start that failed, or that had another
// --data-dir, has an incident of its own, and counts here only if the member voted.
func wipedMembers(h *history) (all []Incident) {
	wipes := h.wipes()
	for _, w := range wipes {
		p, vote := w.life, h.voteWithoutData(w.life)
		_, hasOtherDir := h.otherDirs[p]
		hasOwnIncident := hasOtherDir || vote == facts.None && h.failureLine(p) != facts.None
		if hasOwnIncident && !h.Is(vote, evidence.GrantedVote) {
			continue
		}
		in := h.describeWipe(w)
		if vote != facts.None {
			h.describeVote(&in, w, vote)
			h.protectOthers(&in, w, wipes)
		}
		all = append(all, in)
	}
	return all
}

func (h *history) wipes() (all []wipe) {
	for _, first := range h.Lives {
		if first.Previous != nil {
			continue
		}
		before := h.seenBefore(first)
		for p := first; p != nil; p = p.Next {
			if before != facts.None && h.LifeOf(before).History.Excludes(p.Cluster) {
				before = facts.None
			}
			if start := h.First(p.Lines, evidence.StartedMember); start != facts.None && before != facts.None {
				all = append(all, wipe{p, start, before})
			}
			if line := h.hadData(p); line != facts.None {
				before = line
			}
		}
	}
	return all
}

// bootstrapTerm is the term of the entries that a first start writes itself.
const bootstrapTerm = 1

// hadData returns a line which shows that a process had a leader, or entries of one. It returns None if there is none.
func (h *history) hadData(p *facts.Life) int {
	if created := h.First(p.Lines, evidence.Created); created != facts.None && h.Lines[created].LogTerm > bootstrapTerm {
		return created
	}
	return h.First(p.Lines, evidence.ElectedLeader, evidence.ChangedLeader, evidence.SavedSnapshot, evidence.Compacted)
}

// seenBefore returns a line in which a member with data was connected to another one before the log of that one begins, or None.
func (h *history) seenBefore(first *facts.Life) int {
	for _, i := range h.All(evidence.StreamEstablished, evidence.PeerActive) {
		witness := h.LifeOf(i)
		isEarlier := func(line int) bool { return line != facts.None && h.Latest(line) < first.From-settling }
		if h.Lines[i].Peer == first.Member && h.SameClock(witness.Member, first.Member) && isEarlier(i) && isEarlier(h.hadData(witness)) {
			return i
		}
	}
	return facts.None
}

// voteWithoutData returns the line in which a wiped member voted or won an election before it had an entry of a leader,
// or None.
func (h *history) voteWithoutData(first *facts.Life) int {
	hadLeader := false
	for p := first; p != nil && (p == first || !h.HasNewFiles(p)); p = p.Next {
		for _, i := range p.Lines {
			l := &h.Lines[i]
			voted := l.Kind == evidence.GrantedVote && l.Message == raftpb.MsgVote && l.LogTerm <= bootstrapTerm
			if voted || l.Kind == evidence.BecameLeader && !hadLeader {
				return i
			}
			hadLeader = hadLeader || l.Kind == evidence.ElectedLeader
		}
	}
	return facts.None
}

func (h *history) describeWipe(w wipe) Incident {
	p, witness := w.life, h.Lines[w.before].Member
	in := Incident{
		Cause: DataLost, Probable: witness != p.Member, Member: p.Member, Begin: p.From, weight: harmful,
		Explanation: say.New("the member has run before, and does not find its files now: the directory was deleted, a container has no volume, or --data-dir is wrong"),
		Because: []Reason{
			{say.New("the log of %v shows that %v ran at %v", witness, p.Member, h.at(w.before)), h.source(w.before)},
			{say.New("%v started as a new member with the same ID at %v", p.Member, h.at(w.start)), h.source(w.start)},
		},
	}
	if p.Published != facts.None {
		in.End, in.status = h.Time(p.Published), over
	}
	in.Headline = in.hedged(say.New("%v started without its data at %v", p.Member, h.clock(in.Begin)))
	return in
}

func (h *history) describeVote(in *Incident, w wipe, vote int) {
	l, candidate := &h.Lines[vote], h.Lines[vote].Peer
	if l.Kind == evidence.BecameLeader {
		candidate = l.Member
	}
	in.End, in.status, in.weight = 0, unsettled, grave
	in.Headline = say.New("%s, and then voted for %v: acknowledged writes may be missing", in.Headline, candidate)
	in.Explanation = say.New("a member without its data directory has forgotten which writes it had acknowledged. Its vote can elect a leader that lacks them, and no line of etcd shows this")
	in.Because = append(in.Because, Reason{say.New("%v voted for %v in term %d with an empty log", l.Member, candidate, l.Term), h.source(vote)})
	if old := w.life.Previous; old != nil {
		if leader, line := h.LeaderOf(old, facts.Forever); leader != 0 {
			in.Because = append(in.Because, Reason{say.New("%v was the leader before", leader), h.source(line)})
		}
	}
}

// protectOthers asks for the data directories that can still have the writes.
func (h *history) protectOthers(in *Incident, w wipe, wipes []wipe) {
	config := w.life.History.Config(facts.Forever)
	holders := h.sorted(func(id view.NodeID) bool {
		wasWiped := slices.ContainsFunc(wipes, func(other wipe) bool { return other.life.Member == id })
		return !wasWiped && (config == nil || config.Has(id))
	})
	isUnopened := func(id view.NodeID) bool { return h.Member(id).Data == nil }
	switch {
	case h.beganAnewAfter(w.life):
		in.End, in.status, in.weight = h.began(h.main), over, harmful
	case slices.ContainsFunc(holders, isUnopened):
		in.endangersWrites = true
		in.Fix = texts(stopClients, say.New("keep the data directories of %s as they are. Open the copies of all members together with the logs: the report then says which writes each one has", say.Join(holders, ", ")))
	case !hasTwoHistories(h.Evidence) && overwrittenHistories(h) == nil:
		in.LookAt = texts(say.New("whether the cluster has the last writes from before %v. These files cannot show it, because a leader's snapshot can replace a whole log", h.clock(in.Begin)))
	}
}

// beganAnewAfter reports whether the cluster was forced or restored after a process had started.
func (h *history) beganAnewAfter(p *facts.Life) bool {
	return h.main != p.History && !h.twoHistoriesRun && h.began(h.main) > p.From
}
