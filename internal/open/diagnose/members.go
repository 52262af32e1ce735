package diagnose

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// membershipChanges finds the members that were added, promoted, moved or removed. The lines are certain evidence.
func membershipChanges(h *history) (all []Incident) {
	moves := say.Each(h.Moves, func(i int) facts.Change {
		return facts.Change{Kind: evidence.UpdatedMember, Member: h.Lines[i].Peer, Line: i}
	})
	for _, c := range slices.Concat(h.Changes, moves) {
		i := c.Line
		in := Incident{Cause: MembershipChanged, Member: c.Member, Begin: h.Time(i), End: h.Time(i), status: over}
		in.Because = []Reason{{say.New("the log of %v says this", h.Lines[i].Member), h.source(i)}}
		switch id, at := hexID(c.Member), h.clock(in.Begin); c.Kind {
		case evidence.AddedMember:
			in.Headline = say.New("%v (ID %s) was added at %v", c.Member, id, at)
		case evidence.UpdatedMember:
			in.Headline = say.New("%v (ID %s) got the peer URL %s at %v", c.Member, id, facts.Mask(h.Text(i).Addresses), at)
		case evidence.Promoted:
			in.Headline = say.New("%v (ID %s) became a voter at %v", c.Member, id, at)
		default:
			in.Headline = say.New("%v (ID %s) was removed at %v", c.Member, id, at)
		}
		if p := h.LifeOf(i); !p.Begun && in.Begin-p.From < facts.Moment {
			in.Probable, in.Explanation = true, say.New("the log begins here. A member that starts writes the same line for old changes")
			in.Headline = in.hedged(in.Headline)
		}
		in.span = facts.Span{From: in.Begin - facts.Moment, To: in.End + h.LongestTimeout()}
		all = append(all, in)
	}
	return all
}

// wrongAddresses finds the members that run with another peer URL than the cluster has for them. It is certain: the lines
// have both URLs.
func wrongAddresses(h *history) (all []Incident) {
	for _, w := range h.WrongAddresses {
		id, own, stored := w.Life.Member, facts.Mask(h.Text(w.Own).Advertised), facts.Mask(h.Text(w.Stored).Addresses)
		in := Incident{
			Cause: WrongSettings, Member: id, Begin: w.From, weight: harmful, status: ongoing, span: w.Span,
			Headline:    say.New("%v has the peer URL %s, but since %v the others look for it at %s", id, own, h.clock(w.From), stored),
			Explanation: say.New("the cluster stores the peer URL of each member, and a new flag does not change it. The member can still get messages through the connections that it opens itself"),
			Because: []Reason{
				{say.New("%v was started with %s", id, own), h.source(w.Own)},
				{say.New("the cluster has %s for %v", stored, id), h.source(w.Stored)},
				h.broke(w.Complaint),
			},
			Fix: texts(say.New("if %s is right, run `etcdctl member update %s --peer-urls=%[1]s`. Otherwise start %[3]v with the stored URL", own, hexID(id), id)),
		}
		if w.To != facts.Forever {
			in.End, in.status, in.Fix = w.To, over, nil
		}
		all = append(all, in)
	}
	return all
}

// missingMembers finds the voters that were added, and to which no member ever had a connection. It is only probable
// that they never started, because they may run behind a firewall.
func missingMembers(h *history) (all []Incident) {
	for _, d := range h.Downs {
		c := h.LifeOf(d.Line).History.Config(facts.Forever)
		isNoVoter := c != nil && !slices.Contains(c.Voters, d.Member) || h.wasForcedOut(d.Member)
		if d.Life != nil || d.Outage != nil || isNoVoter || !h.hadTimeToStart(d) {
			continue
		}
		id := d.Member
		all = append(all, Incident{
			Cause: NeverStarted, Probable: true, Member: id, Begin: d.From, weight: lasting, status: ongoing,
			Headline:    say.New("%v was added at %v: probably, it never started", id, h.clock(d.From)),
			Explanation: say.New("a voter counts for the quorum as soon as it is added. A learner does not, so add members as learners first"),
			Because:     []Reason{{say.New("%v was added at %v, and no log shows a connection to it", id, h.at(d.Line)), h.source(d.Line)}},
			Fix:         texts(say.New("start %v, if it does not run yet", id)),
		})
	}
	return all
}

// hadTimeToStart reports whether the logs go on for some time after a member was added. If their last lines have no
// time, a failed probe shows this, because rafthttp waits before its first one.
func (h *history) hadTimeToStart(d *facts.Down) bool {
	isLateProbe := func(i int) bool { return h.Lines[i].Peer == d.Member && h.CanBeLater(i) }
	return h.End-d.From >= settling || slices.ContainsFunc(h.All(evidence.PeerUnreachable), isLateProbe)
}

// bootstrappedJoiners finds the members that were added to a running cluster, but started as one of the first members.
// It is certain: the lines show both.
func bootstrappedJoiners(h *history) (all []Incident) {
	for _, p := range h.Lives {
		added := slices.IndexFunc(h.Changes, func(c facts.Change) bool { return c.Member == p.Member && c.Kind == evidence.AddedMember })
		wasRemovedLater := slices.ContainsFunc(h.Changes, func(c facts.Change) bool {
			return c.Member == p.Member && c.Kind == evidence.RemovedMember && c.Line > p.Lines[0]
		})
		if !h.OtherProgram || added < 0 || wasRemovedLater || !h.Bootstraps(p) {
			continue
		}
		id, line := p.Member, h.Changes[added].Line
		all = append(all, Incident{
			Cause: WrongSettings, Member: id, Begin: p.From, weight: grave,
			Headline:    say.New("%v was added to a running cluster, but started at %v as one of the first members", id, h.clock(p.From)),
			Explanation: say.New("raft.StartNode wrote entries of its own and marked them as committed. They differ from the leader's, so %v cannot catch up. A new member needs raft.RestartNode, in raftexample with --join", id),
			Because: []Reason{
				{say.New("%v (ID %s) was added at %v", id, hexID(id), h.at(line)), h.source(line)},
				{say.New("%v began with an empty log, and wrote a configuration before it knew a leader", id), h.source(h.First(p.Lines, evidence.Created))},
			},
			Fix: texts(say.New("remove %v, and add a member with a new ID that starts with --join", id)),
		})
	}
	return all
}

// removedMembers finds the members that ran after their removal. It is certain if the member logged it. Each removed
// member runs for a moment, so it is a fault only if it was started again, or if the others refused it for some time.
func removedMembers(h *history) (all []Incident) {
	if h.OtherProgram {
		return nil // see restartsAfterRemoval
	}
	lines := slices.DeleteFunc(h.All(evidence.SelfRemoved, evidence.RemovedPeer), func(i int) bool {
		return h.Is(i, evidence.RemovedPeer) && (h.LifeOf(i).History.Forced != facts.None || h.Lines[i].Peer == 0)
	})
	removed := func(i int) view.NodeID { return cmp.Or(h.Lines[i].Peer, h.Lines[i].Member) }
	for _, lines := range facts.Episodes(lines, facts.Forever, func(i int) (view.NodeID, facts.Span) { return removed(i), facts.Span{From: h.Time(i), To: h.Time(i)} }) {
		first, end, id := lines[0], last(lines), removed(lines[0])
		own, removal := h.First(lines, evidence.SelfRemoved), h.removal(h.LifeOf(first).History, id)
		in := Incident{
			Cause: RemovedMember, Probable: own == facts.None && removal == facts.None, Member: id, Begin: h.Time(first), weight: notice,
			span:        facts.Span{From: h.Time(first) - facts.Moment, To: facts.Forever},
			Explanation: say.New("a removed member can never join again with its old ID. Its process ends after each start. A member that was started with --force-new-cluster also takes all others as removed"),
			Because:     []Reason{{say.New("%v refused a message of %v at %v", h.Lines[first].Member, id, h.at(first)), h.source(first)}},
			LookAt:      texts(say.New("whether `etcdctl member list` of the other members has %v", id)),
			Fix:         texts(say.New("to use its host again, add a new member with `etcdctl member add` while all others run, and give it a new --data-dir")),
		}
		in.Headline = in.hedged(say.New("%v was removed from the cluster, and cannot run with its old data", id))
		if own != facts.None {
			in.Because[0] = Reason{say.New("%v found out at %v that it was removed", id, h.at(own)), h.source(own)}
		}
		h.noteNewID(&in)
		since, p := first, h.LifeAt(id, facts.Forever)
		if removal != facts.None {
			since = removal
		}
		wasStartedAgain := slices.ContainsFunc(lines, func(i int) bool { return h.Lines[i].Member == id && h.startedAsRemoved(h.LifeOf(i)) })
		if wasStartedAgain || h.Time(end)-h.Time(since) > settling && h.SameClock(h.Lines[end].Member, h.Lines[since].Member) {
			in.weight = harmful
		} else if removal != facts.None {
			continue
		}
		if p != nil && p.Successor != nil {
			in.End, in.status, in.LookAt, in.Fix = p.Successor.From, over, nil, nil
		}
		all = append(all, in)
	}
	return all
}

// noteNewID changes the advice for a removed member if the others ask its last process for an ID without a log. A new member
// with its address has been added then.
func (h *history) noteNewID(in *Incident) {
	p := h.LifeAt(in.Member, facts.Forever)
	if p == nil {
		return
	}
	asksForNewID := func(i int) bool {
		l := &h.Lines[i]
		return l.Member == in.Member && facts.IsIDMismatch(l) && h.LifeAt(l.Peer, facts.Forever) == nil
	}
	at := slices.IndexFunc(p.Lines, asksForNewID)
	if at < 0 {
		return
	}
	line, newID := p.Lines[at], hexID(h.Lines[p.Lines[at]].Peer)
	in.explainedErrors = slices.DeleteFunc(h.All(evidence.UnknownError), func(i int) bool { return !asksForNewID(i) })
	in.Explanation = say.New("%v was added again with the ID %s, but starts with the data directory of its old ID", in.Member, newID)
	in.Because = append(in.Because, Reason{say.New("the others ask for the ID %s at the address of %v", newID, in.Member), h.source(line)})
	in.LookAt = texts(say.New("whether `etcdctl member list` of the other members has the ID %s", newID))
	in.Fix = texts(say.New("do not add it again. Move the data directory of %v away, and start it with --initial-cluster-state=existing", in.Member))
}

// startedAsRemoved reports whether a process learned of its removal as soon as it had started.
func (h *history) startedAsRemoved(p *facts.Life) bool {
	const firstAnswer = 2 * facts.Second // the others refuse its first message
	return p.Begun && p.Removed != facts.None && p.Published == facts.None && h.Time(p.Removed)-p.From < firstAnswer
}

// restartsAfterRemoval finds the removed members of another program than etcd that were started again. Such a program
// keeps no list of removed members, so it does not refuse their messages. It is certain: the lines show both.
func restartsAfterRemoval(h *history) (all []Incident) {
	for _, p := range h.Lives {
		id, removal := p.Member, h.removal(p.History, p.Member)
		if !h.OtherProgram || !p.Begun || removal == facts.None || !h.startedAfter(p, removal) {
			continue
		}
		in := Incident{
			Cause: RemovedMember, Member: id, Begin: p.From, weight: harmful, deposes: h.everyone(), affected: h.everyone(),
			Headline:    say.New("%v was removed from the cluster, and cannot run with its old data", id),
			Explanation: say.New("it ends when it applies its removal again. If it has not saved that this entry is committed, it starts elections instead. Without PreVote, these make the leader step down"),
			Because: []Reason{
				{say.New("the log of %v has the removal of %v", h.Lines[removal].Member, id), h.source(removal)},
				{say.New("a new process of %v started at %v", id, h.at(p.Lines[0])), h.source(p.Lines[0])},
			},
			Fix: texts(say.New("stop it. To use its host again, add a member with a new ID")),
		}
		if p.Ending() != facts.None {
			in.span = facts.Span{From: p.From, To: p.To}
		}
		all = append(all, in)
	}
	return all
}

// startedAfter reports whether a process started after the removal of its member: the line is older, or the process
// wrote it for an old entry.
func (h *history) startedAfter(p *facts.Life, removal int) bool {
	if h.LifeOf(removal) == p {
		return h.Replays(removal)
	}
	return removal < p.Lines[0]
}

// mixedClusters finds members of different clusters that talk to each other. A refused cluster ID is certain evidence.
// A member is blamed only if it is alone in its cluster, and several members are in the other one.
func mixedClusters(h *history) (all []Incident) {
	for _, lines := range facts.Episodes(h.All(evidence.WrongCluster), facts.SameMistake, func(i int) (bool, facts.Span) { return true, facts.Span{From: h.Time(i), To: h.Time(i)} }) {
		in, _ := h.measured(MixedClusters, lines)
		l, t := &h.Lines[lines[0]], h.Text(lines[0])
		in.Member, in.weight, in.affected = 0, lasting, h.everyone()
		in.Headline = say.New("members of two clusters have sent each other messages since %v", h.clock(in.Begin))
		in.Explanation = say.New("a member always belongs to the cluster with which it started first. The usual reasons are: an old cluster still runs and uses the addresses of the new one; a member was added, but started with --initial-cluster-state=new; the members were started with different values of --initial-cluster or --initial-cluster-token")
		in.Because = []Reason{{say.New("%v refuses requests of another cluster", l.Member), h.source(lines[0])}}
		if t.Cluster != 0 && t.OtherCluster != 0 {
			in.Because[0].Text = say.New("%v belongs to cluster %x, and received a message from a member of cluster %x", l.Member, t.Cluster, t.OtherCluster)
		}
		in.Fix = texts(say.New("stop the member that does not belong to the cluster"), say.New("to use its host again, add a new member with `etcdctl member add` while all others run, and give it a new --data-dir"))
		in.LookAt = texts(say.New("the cluster_id of each member in `etcdctl endpoint status -w json`. Usually the member that differs from most others is the wrong one"))
		if h.OtherProgram {
			in.Explanation, in.LookAt, in.Fix = nil, nil, in.Fix[:1]
		}
		inMain := func(want bool) []view.NodeID {
			return h.sorted(func(id view.NodeID) bool {
				p := h.LifeAt(id, in.End)
				return p != nil && p.Cluster != 0 && p.To >= in.Begin && (p.History == h.main) == want
			})
		}
		if foreign := inMain(false); len(foreign) == 1 && len(inMain(true)) > 1 {
			in.Member, in.Headline = foreign[0], say.New("%s: %v does not belong to the cluster of the others", in.Headline, foreign[0])
		}
		all = append(all, in)
	}
	return all
}
