package diagnose

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// cuts finds the times in which messages between running members did not arrive. That the network is the reason is
// only probable, because wrong certificates and addresses look the same. One direction is named only if the other one worked meanwhile.
func cuts(h *history) (all []Incident) {
	betweenElections := h.LongestTimeout() + h.Timeout/2 // each election of a member that is cut off shows a gap
	for _, gaps := range facts.Episodes(append(h.requestGaps(), h.connectionGaps()...), betweenElections, func(g gap) (bool, facts.Span) { return true, g.Span }) {
		if h.showsCut(gaps) {
			all = append(all, h.describeCut(gaps))
		}
	}
	return all
}

// showsCut reports whether gaps show more than one silent receiver, which can as well have stood still.
func (h *history) showsCut(gaps []gap) bool {
	return slices.ContainsFunc(gaps, func(g gap) bool {
		keptLeading := g.From-gaps[0].From > h.LongestTimeout() && h.leads(g.Peer, g.From)
		return g.awake || g.Peer != gaps[0].Peer || keptLeading
	})
}

// minProofs is the number of gaps that confirm a cut. A single message can get lost in a healthy network.
const minProofs = 2

func (h *history) describeCut(gaps []gap) Incident {
	in := Incident{Cause: NetworkCut, Probable: true, Begin: gaps[0].From, weight: warning, affected: h.everyone()}
	proofs := 0
	for _, g := range gaps {
		in.End = max(in.End, g.To)
		if g.awake && g.kind != unheard && h.SameClock(g.Member, g.Peer) {
			proofs++
		}
	}
	in.confirmed, in.span = proofs >= minProofs, facts.Span{From: in.Begin - h.ElectionTime(), To: in.End + h.Timeout}
	clause := h.sides(&in, gaps)
	awake := slices.IndexFunc(gaps, func(g gap) bool { return g.awake })
	in.Because = h.proofOf(gaps[max(awake, 0)])
	if oneWay := h.oneWayGaps(gaps); len(oneWay) > 0 {
		clause = h.describeOneWay(&in, oneWay)
	}
	in.Explanation = explainCut(&in, awake >= 0)
	if h.healed(gaps) {
		in.status = over
	} else {
		in.End, in.span.To = 0, in.span.To+aftermath
	}
	in.LookAt = texts(say.New("the network between these members at %v: firewall rules, interface errors, a full queue", h.clock(in.Begin)))
	in.LookAt = append(in.LookAt, h.forProgram(say.New("their peer URLs in `etcdctl member list`, and their peer certificates. A wrong one looks the same"), comparePeerURLs))
	h.name(&in, clause)
	return in
}

// oneWayGaps returns the gaps in which a leader was not heard, and whose other direction lost nothing.
func (h *history) oneWayGaps(gaps []gap) []gap {
	lost := map[facts.Link]bool{}
	for _, g := range gaps {
		if g.kind == lostRequest || g.kind == bothBroke && evidence.IsClosed(h.Text(g.line).Reason) {
			lost[g.Link] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(gaps), func(g gap) bool { return g.kind != unheard || lost[facts.Link{Member: g.Peer, Peer: g.Member}] })
}

// describeOneWay makes a cut one of a single direction, and returns its clause.
func (h *history) describeOneWay(in *Incident, gaps []gap) *say.Text {
	g := gaps[0]
	repeats := last(gaps).From-g.From >= h.LongestTimeout() && h.SameClock(g.Member, g.Peer)
	in.Cause, in.confirmed, in.Because = NetworkOneWay, repeats, h.proofOf(g)
	in.Member, in.involved = g.Peer, nil
	if !repeats && !h.leads(g.Member, g.From+h.LongestTimeout()) {
		in.Member = g.Member // the others did not hear the leader either
	} else if h.Is(g.proof, evidence.IgnoredVote) {
		in.Cause = Lease
	}
	return say.New("messages from %v to %v did not arrive, but those in the other direction did", g.Member, g.Peer)
}

// explainCut returns the explanation of an incident that cuts has found. awake is set if lines prove that the members at
// both ends of a gap ran.
func explainCut(in *Incident, awake bool) *say.Text {
	switch {
	case in.Cause == Lease:
		return say.New("members ignore a candidate while they receive heartbeats from their leader. So %v got no votes and no new entries", in.Member)
	case in.Cause == NetworkOneWay:
		return say.New("both processes ran, and the leader received the member's requests. But the member did not hear the leader")
	case awake:
		return say.New("the processes ran, but messages between them did not arrive in time")
	}
	return say.New("messages between the members did not arrive in time. No line proves that the receivers ran meanwhile")
}

func (h *history) proofOf(g gap) []Reason {
	switch {
	case g.kind == bothBroke:
		return []Reason{h.broke(g.line), h.broke(g.proof)}
	case g.kind == unheard:
		return []Reason{{say.New("%v did not hear the leader %v, but its request for a vote at %v arrived there at once", g.Peer, g.Member, h.at(g.line)), h.source(g.line, g.proof)}}
	}
	return []Reason{{say.New("%v asked %v for its vote at %v. %v did not receive this in time", g.Member, g.Peer, h.at(g.line), g.Peer), h.source(g.line)}}
}

// healed reports whether a message or a new connection passed one of the gaps after the last of them began, and the
// candidate of that one found a leader.
func (h *history) healed(gaps []gap) bool {
	seen, from := map[facts.Link]bool{}, last(gaps).From
	if leader, since := h.LeaderOf(h.LifeOf(last(gaps).line), facts.Forever); leader == 0 && since != facts.None && h.End-from < h.LongestTimeout() {
		return false
	}
	for _, g := range slices.Backward(gaps) {
		if !seen[g.Link] && slices.ContainsFunc(h.During(h.LifeAt(g.Peer, g.To), max(from+1, g.To), max(from, g.To)+maxQuiet), func(i int) bool {
			return h.Lines[i].Peer == g.Member && (h.Is(i, evidence.StreamEstablished) || g.kind != bothBroke && h.Messages.Received[i] != nil)
		}) {
			return true
		}
		seen[g.Link] = true
	}
	return false
}

// sides sets the members of a cut, and returns its clause. It blames a side only if the other one has a quorum, or a
// leader that stays.
func (h *history) sides(in *Incident, gaps []gap) *say.Text {
	apart := map[facts.Link]bool{}
	for _, g := range gaps {
		apart[g.Link], apart[facts.Link{Member: g.Peer, Peer: g.Member}] = true, true
	}
	across := func(side []view.NodeID) []view.NodeID {
		return h.sorted(func(id view.NodeID) bool {
			return slices.ContainsFunc(side, func(other view.NodeID) bool { return apart[facts.Link{Member: id, Peer: other}] })
		})
	}
	large := across(across(across([]view.NodeID{h.Lines[gaps[0].line].Member})))
	small, everyone := across(large), across(h.everyone())
	in.deposes = everyone
	if len(small)+len(large) != len(everyone) || slices.Contains(small, large[0]) {
		// A member that stood still would look like another cut.
		if proven := slices.DeleteFunc(slices.Clone(gaps), func(g gap) bool { return !g.awake }); 0 < len(proven) && len(proven) < len(gaps) {
			return h.sides(in, proven)
		}
		in.weight = harmful
		return say.New("the network was cut in several places between %s", say.Join(everyone, ", "))
	}
	if len(small) > len(large) {
		small, large = large, small
	}
	if len(small) > 1 {
		in.weight = harmful
	}
	// The members of which nothing is known could make the small side the larger one.
	c := cmp.Or(h.LifeOf(gaps[0].line).History.Config(in.Begin), &view.Config{Voters: h.everyone()})
	hasQuorum := len(small) < len(large) && c.Majority(func(id view.NodeID) bool { return slices.Contains(large, id) })
	keepsLeader := len(everyone) == 2 && h.leads(large[0], in.End) && in.End-in.Begin > h.ElectionTime()
	if hasQuorum || keepsLeader {
		in.Member, in.involved, in.deposes = small[0], small, nil
	}
	return say.New("the network was cut between %s on one side and %s on the other", say.Join(small, ", "), say.Join(large, ", "))
}

// ignoredCandidates finds the members that kept asking for votes while the others had a leader. It is probable that the
// leader's messages did not reach them.
func ignoredCandidates(h *history) (all []Incident) {
	for _, lines := range facts.Episodes(h.All(evidence.IgnoredVote), h.ElectionTime(), func(i int) (view.NodeID, facts.Span) {
		return h.Lines[i].Peer, facts.Span{From: h.Time(i), To: h.Time(i)}
	}) {
		first, end, id := lines[0], last(lines), h.Lines[lines[0]].Peer
		leader, _ := h.LeaderOf(h.LifeOf(first), h.Time(first))
		oneElection := h.Time(end)-h.Latest(first) < 2*h.Noticeable()
		if oneElection || h.Barred(id, h.Time(first), h.Time(end)) || h.Absent(cmp.Or(leader, h.Lines[first].Member), h.Time(first), h.Time(end)) {
			continue
		}
		in := Incident{
			Cause: NetworkCut, Probable: true, Member: id, Begin: h.Time(first), End: h.Time(end), weight: warning,
			Explanation: say.New("members ignore a candidate while they receive heartbeats from their leader. So the cluster kept its leader, but %v got no new entries", id),
			Because:     []Reason{{say.New("the others ignored %d requests of %v until %v", len(lines), id, h.at(end)), h.source(first, end)}},
			LookAt:      texts(say.New("the log of %v, and the network between it and the leader", id)),
		}
		h.name(&in, say.New("the messages of the leader did not reach %v", id))
		all = append(all, in)
	}
	return all
}

// unheardFollowers finds the voters whose reads got no answer, although they heard their leader. If no log shows a slow
// member, and the reads of the others did not wait, it is probable that their messages did not reach the leader.
func unheardFollowers(h *history) (all []Incident) {
	for _, lines := range h.episodes(h.All(evidence.SlowRead), readRetries) {
		first, end, p := lines[0], last(lines), h.LifeOf(lines[0])
		span := facts.Span{From: h.Time(first), To: h.Time(end)}
		leader, since := h.LeaderOf(p, span.To+h.Timeout)
		keptFollowing := since <= first && leader != p.Member && h.Votes(p, span.From)
		leaderRan := h.leads(leader, span.To) && h.present(p, h.LifeAt(leader, span.From), span)
		if span.Length() < h.twoElections() || !keptFollowing || !leaderRan {
			continue
		}
		if slices.ContainsFunc(h.everyone(), func(id view.NodeID) bool {
			return id != p.Member && !h.Absent(id, span.From, span.To) && h.First(h.During(h.LifeAt(id, span.From), span.From, span.To), evidence.SlowRead) != facts.None
		}) {
			continue
		}
		in := Incident{
			Cause: NetworkOneWay, Probable: true, Member: p.Member, Begin: span.From, End: span.To, weight: warning,
			Explanation: say.New("%v started no election, so it heard the leader. A member that applies its entries very slowly can look the same", p.Member),
			Because:     []Reason{h.waited(lines)},
			LookAt:      texts(say.New("the network between these members at %v: firewall rules, interface errors, a full queue", h.clock(span.From))),
		}
		h.name(&in, say.New("messages from %v to %v did not arrive, but those in the other direction did", p.Member, leader))
		all = append(all, in)
	}
	return all
}

// unreachable finds the members that others could not reach. It claims no cause.
func unreachable(h *history) (all []Incident) {
	for _, o := range h.Outages {
		if o.Length() < facts.Moment && (o.How == facts.Unanswered && !o.Inactive || h.Absent(o.Member, o.From-facts.Moment, o.From)) {
			continue
		}
		in := Incident{
			Cause: Unreachable, Member: o.Peer, Begin: o.From, span: o.Span, weight: warning, untimed: h.CanBeLater(o.Line),
			Explanation: say.New("its process stood still, its host was off, or the network was cut"),
			Because:     []Reason{h.broke(o.Line)},
			LookAt:      h.whyUnreachable(o),
		}
		in.Probable = h.mayBeOwnFault(o)
		if o.How == facts.Unresolved {
			in.Explanation = say.New("the host name in its peer URL has no address. In Kubernetes, a pod that does not run or is not ready has none")
		} else if strings.Contains(h.Text(o.Line).Reason, "no route") {
			in.Explanation, in.Probable = say.New("its host was off, its address is wrong, or a firewall rejected the connection"), false
		} else if o.How == facts.Aborted {
			in.Explanation = say.New("the stream broke in the middle. So its process died, or a proxy or a firewall closed the connection")
		} else if o.How == facts.Closed {
			in.Explanation = say.New("the peer closed the connection, as a member does when it stops")
		} else if o.WasRefused {
			in.Explanation = say.New("the connection was refused. So no process listened at the peer address, or a firewall rejected it")
		}
		if o.Back != facts.None {
			in.End, in.status = o.To, over
		}
		likeRestart := o.How == facts.Closed || o.How == facts.Refused || o.How == facts.Unanswered && o.Stream
		if likeRestart && o.Length() < maxQuiet {
			in.weight = notice
		}
		h.name(&in, say.New("%v could not reach %v", o.Member, o.Peer))
		all = append(all, in)
	}
	return all
}

// mayBeOwnFault reports whether the member that logs an outage can be its cause, and not the peer.
func (h *history) mayBeOwnFault(o *facts.Outage) bool {
	// A member that has stood still itself logs timeouts too, but only at the moment when it goes on.
	mayHaveStoodStill := o.How == facts.TimedOut && o.Length() < facts.Moment
	// A member that stops loses its streams too, and a log with only warnings does not show the stop.
	mayHaveStopped := o.How == facts.Unanswered && !o.Inactive && !h.LifeOf(o.Line).Verbose
	return mayHaveStoodStill || mayHaveStopped
}

// whyUnreachable says where to look for the cause of an outage.
func (h *history) whyUnreachable(o *facts.Outage) []*say.Text {
	all := texts(say.New("the log of %v, whether its process ran, and whether other members reached it", o.Peer))
	if h.OtherProgram && o.Back == facts.None {
		all = append(all, comparePeerURLs)
	}
	return all
}
