package diagnose

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// restores finds the clusters that were restored from a snapshot. The first line of raft is certain evidence if an
// earlier process or the revision shows that there was data before.
func restores(h *history) (all []Incident) {
	for _, history := range h.Histories {
		if history.Restored == nil {
			continue
		}
		in := h.describeRestore(history.Restored)
		if others := h.notRestored(history); others != nil {
			warnOfPartialRestore(&in, others)
		}
		all = append(all, in)
	}
	return all
}

func (h *history) describeRestore(restored []*facts.Life) Incident {
	in := Incident{Cause: Restored, Probable: true, Begin: restored[0].From, End: last(restored).From, status: over}
	for _, p := range restored {
		revision := h.First(p.Lines, evidence.Revision)
		in.Probable = in.Probable && p.Previous == nil && (revision == facts.None || h.Lines[revision].Index <= 1)
		in.involved = append(in.involved, p.Member)
		in.Because = append(in.Because, Reason{say.New("%v started from a snapshot of term 1", p.Member), h.source(h.First(p.Lines, evidence.Created))})
	}
	in.Explanation = say.New("terms and indexes begin again. Writes after the snapshot are lost")
	h.name(&in, say.New("a snapshot was restored on %s", say.Join(in.involved, ", ")))
	return in
}

// differentSnapshots finds members that were restored from different snapshots. It is certain: they began the same log
// with different revisions.
func differentSnapshots(h *history) (all []Incident) {
	for _, history := range h.Histories {
		in := Incident{Cause: InconsistentData, weight: grave}
		revisions, inUse := map[uint64]bool{}, map[uint64]bool{}
		for _, p := range history.Restored {
			if i := h.First(p.Lines, evidence.Revision); i != facts.None {
				revisions[h.Lines[i].Index], in.Begin = true, cmp.Or(in.Begin, p.From)
				if h.dataReplaced(p) == facts.None {
					inUse[h.Lines[i].Index] = true
				}
				in.Because = append(in.Because, Reason{say.New("%v began with revision %d", p.Member, h.Lines[i].Index), h.source(i)})
			}
		}
		if len(revisions) < 2 {
			continue
		}
		in.Headline = say.New("the members have different data: they were restored from different snapshots at %v", h.clock(in.Begin))
		in.Explanation = say.New("raft does not notice this. Each member answers reads from its own data")
		in.Fix = texts(keepAllCopies, say.New("all members need the same snapshot, restored into new directories"))
		if history != h.main || len(inUse) < 2 {
			in.status, in.weight, in.Fix = over, harmful, nil
		}
		all = append(all, in)
	}
	return all
}

// forcedClusters finds the starts with --force-new-cluster. The line is certain evidence.
func forcedClusters(h *history) (all []Incident) {
	for _, history := range h.Histories {
		if history.Forced == facts.None {
			continue
		}
		l, p := &h.Lines[history.Forced], h.LifeOf(history.Forced)
		in := Incident{
			Cause: ForcedNewCluster, Member: l.Member, Begin: p.From, End: p.From, weight: harmful, status: over, span: facts.Span{From: p.From, To: facts.Forever},
			Explanation: h.explainForced(p),
			Because:     []Reason{{say.New("the log of %v says this", l.Member), h.source(history.Forced)}},
		}
		mayRun := h.sorted(func(id view.NodeID) bool {
			old := h.LifeAt(id, h.End)
			return old != nil && old.Successor == nil && old.History == history.Parent && !h.Absent(id, h.End, h.End)
		})
		if len(mayRun) > 0 {
			in.LookAt = texts(say.New("whether %s still run in the old cluster. If they have a quorum, two clusters accept writes", say.Join(mayRun, ", ")))
		}
		if h.twoHistoriesRun || len(mayRun) > 0 {
			in.status = unsettled
		}
		if p.Next != nil {
			in.span.To = p.Next.From
		}
		if !h.startedAgain(p) {
			in.Fix = texts(say.New("remove this flag before the next start"))
		}
		if history == h.main && in.status == over {
			in.Fix = append(in.Fix, h.howToGrow()...)
		}
		in.Headline = say.New("%v was started alone with --force-new-cluster, at %v", l.Member, h.clock(in.Begin))
		all = append(all, in)
	}
	return all
}

// startedAgain reports whether a later process of a member has read its files. Its line shows whether it had the flag.
func (h *history) startedAgain(forced *facts.Life) bool {
	for p := forced.Next; p != nil; p = p.Next {
		if h.First(p.Lines, evidence.Restarted, evidence.ForcedNew) != facts.None {
			return true
		}
	}
	return false
}

// howToGrow says how the old members join the main history, which is a forced one. It is nil once a member was added.
func (h *history) howToGrow() []*say.Text {
	config, before := h.main.Config(facts.Forever), h.main.Parent.Config(facts.Forever)
	old := h.sorted(func(id view.NodeID) bool { return h.wasForcedOut(id) && (before == nil || before.Has(id)) })
	if old == nil || len(config.Voters)+len(config.Learners) > 1 {
		return nil
	}
	return texts(say.New("these are no longer members: %s. Do not start them with their old data, but keep it. Add one at a time with `etcdctl member add`, and start it with a new, empty --data-dir and --initial-cluster-state=existing", say.Join(old, ", ")))
}

// splitBrains finds old clusters that kept a leader while a forced new cluster had one too. It is certain if the old
// cluster elected that leader meanwhile, and the clocks agree. It is probable if the old leader only did not step down, or
// went on without the member until shortly before.
func splitBrains(h *history) (all []Incident) {
	for _, r := range h.Leaders {
		if r.History.Forced == facts.None || h.LifeOf(r.History.Forced) != h.LifeOf(r.Line) {
			continue
		}
		for _, m := range h.Members {
			if line, certain := h.ledOldCluster(m.ID, r); line != facts.None {
				all = append(all, h.describeSplitBrain(r, line, certain))
				break
			}
		}
	}
	return all
}

// ledOldCluster returns a line that a member wrote as the leader of the old cluster during the forced leadership r, or
// shortly before. It returns None if there is none.
func (h *history) ledOldCluster(id view.NodeID, r *facts.Leadership) (line int, certain bool) {
	begin := h.Time(r.Line)
	p := h.LifeAt(id, h.LifeOf(r.Line).To)
	if p == nil || p.History != r.History.Parent {
		p = h.LifeAt(id, begin)
	}
	if p == nil || p.History != r.History.Parent {
		return facts.None, false
	}
	for _, i := range h.During(p, begin+h.LongestTimeout(), facts.Forever) {
		leader, since := h.LeaderOf(p, h.Time(i)+h.Timeout)
		if leader == id && !p.EndsAt(i) && !h.Absent(r.Leader, h.Time(i), h.Time(i)) {
			return i, since > r.Line && h.SameClock(id, r.Leader)
		}
	}
	ledRecently := h.leads(id, begin) && !h.Absent(id, begin, begin) && begin-p.To < maxQuiet
	if ledRecently && h.ledWithout(p, r.Leader) {
		return p.Last(), false
	}
	return facts.None, false
}

func (h *history) describeSplitBrain(r *facts.Leadership, line int, certain bool) Incident {
	old := h.LifeOf(line)
	in := Incident{
		Cause: SplitBrain, Probable: !certain, Member: r.Leader, Begin: h.Time(r.Line), weight: grave,
		Explanation: say.New("%v was started with --force-new-cluster while the others had a quorum. Both clusters accept writes, and raft cannot merge them", r.Leader),
		Because: []Reason{
			{say.New("%v was the leader at %v", r.Leader, h.at(r.Line)), h.source(r.Line)},
			{say.New("%v was the leader at %v", old.Member, h.at(line)), h.source(line)},
		},
		Fix: texts(keepAllCopies, say.New("send all clients to one of the clusters. Then compare the keys of both, and copy the missing writes")),
	}
	stillRuns := func(p *facts.Life) bool { return p.Next == nil && !h.Absent(p.Member, h.End, h.End) }
	if stillRuns(old) && stillRuns(h.LifeOf(r.Line)) {
		in.status = ongoing
	}
	in.Headline = in.hedged(say.New("split brain since %v: %v and %v lead two clusters with the same ID", h.clock(in.Begin), r.Leader, old.Member))
	return in
}

// ledWithout reports whether a leader was cut off from a member at the end of its log: the member looked for a leader in
// vain meanwhile, or the last line is a timeout of the connection to it.
func (h *history) ledWithout(leader *facts.Life, id view.NodeID) bool {
	if h.SameClock(leader.Member, id) && slices.ContainsFunc(h.Searches, func(s *facts.Search) bool {
		return s.Life.Member == id && s.Life.History == leader.History && s.Found == facts.None && s.From+h.LongestTimeout() < leader.To
	}) {
		return true
	}
	end := leader.Last()
	return h.Lines[end].Peer == id && h.Is(end, evidence.PeerUnreachable, evidence.PeerInactive, evidence.StreamLost, evidence.DroppedMessage) &&
		!slices.ContainsFunc(h.BreaksTo(id, leader.To-aftermath, leader.To), func(b *facts.Break) bool { return b.WasRefused || b.How == facts.Closed })
}
