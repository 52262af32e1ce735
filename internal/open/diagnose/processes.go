package diagnose

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

const (
	// quickRestart is the longest time without a process that counts as a restart, and not as a stop.
	quickRestart = 3 * facts.Second
	// instantRestart is the same for a process that ended suddenly. No supervisor reacts to a crash so fast.
	instantRestart = facts.Second / 4
)

// endedProcesses finds the processes that ended without an error. A stop is certain if the process logged it. A kill is
// certain if systemd logged it. Both are probable if only the connections of the others show them.
func endedProcesses(h *history) (all []Incident) {
	mayBeRemoved := len(h.All(evidence.CutConfig)) > 0
	for _, d := range h.Downs {
		if h.hasOtherCause(d) {
			continue
		}
		in := h.howEnded(d)
		if in.Cause == "" {
			continue
		}
		in.Member, in.Begin, in.affected = d.Member, d.From, h.everyone()
		in.span = facts.Span{From: d.From - facts.Moment, To: d.To}
		in.End, in.status = h.endOf(d, mayBeRemoved)
		sudden := in.Cause == Killed
		if p := d.Life; p != nil {
			in.span.From = min(in.span.From, p.To)
			in.outlived, in.ranUntil = h.outlivedBy(p), p.To
			h.addRestart(&in, d)
		}
		h.describeEnd(&in, h.EndOf(d), sudden)
		all = append(all, in)
	}
	return all
}

// hasOtherCause reports whether another rule explains a Down: a member that never started, a restore, a removal or a failure.
func (h *history) hasOtherCause(d *facts.Down) bool {
	p := d.Life
	if p == nil {
		return d.Outage == nil
	}
	restored := p.Next != nil && slices.Contains(p.Next.History.Restored, p.Next)
	endedForRestore := restored && p.Ending() == facts.None && d.Length() < quickRestart
	return endedForRestore || p.Removed != facts.None || h.failureLine(p) != facts.None
}

// outlivedBy returns the symptoms that a process has survived up to its last line. Only a stop takes time, and can cause them.
func (h *history) outlivedBy(p *facts.Life) symptom {
	switch leader, _ := h.LeaderOf(p, facts.Forever); {
	case p.Stop != facts.None:
		return 0
	case leader != 0 && leader != p.Member:
		return delays | lostLeader | handover
	}
	return delays | handover
}

// witness returns the connection that shows the end of a process. It is the zero value for none.
func witness(d *facts.Down) *facts.Break {
	if d.Life == nil {
		return &d.Outage.Break
	}
	return cmp.Or(d.Life.Witness, &facts.Break{})
}

// howEnded returns an incident with the cause of a Down and its evidence. The cause is "" if nothing shows one.
func (h *history) howEnded(d *facts.Down) Incident {
	switch p, w := d.Life, witness(d); {
	case p != nil && p.Stop != facts.None:
		return h.howClosed(p)
	case p != nil && h.Is(p.End, evidence.Ended):
		ended := Reason{say.New("its supervisor says that the process of %v ended at %v", d.Member, h.at(p.End)), h.source(p.End)}
		return Incident{Cause: Killed, Probable: true, confirmed: true, Because: []Reason{ended}}
	case p != nil && p.End != facts.None:
		if status := h.Text(p.End).Reason; strings.HasPrefix(status, "9") || strings.HasPrefix(status, "137") { // SIGKILL
			return Incident{Cause: Killed, Because: []Reason{h.quote(p.End)}}
		}
		return Incident{Cause: Stopped, Because: []Reason{h.quote(p.End)}}
	case w.How == facts.Aborted:
		return Incident{Cause: Killed, Probable: true, confirmed: d.Confirmed, Because: []Reason{h.broke(w.Line)}}
	case w.How == facts.Closed:
		return Incident{Cause: Stopped, Probable: true, Because: []Reason{h.broke(w.Line)}}
	case p == nil || p.Next == nil:
	case h.wouldShowStop(p):
		return Incident{Cause: Killed, Probable: true}
	case p.Next.History == p.History:
		return Incident{Cause: Restarted}
	}
	return Incident{}
}

// howClosed is howEnded for a process that closed its server. Only a signal proves a stop: etcd writes the same lines after a
// failed start, and after its removal.
func (h *history) howClosed(p *facts.Life) Incident {
	if h.First(p.Lines, evidence.Signal) != facts.None {
		return Incident{Cause: Stopped, Because: []Reason{{say.New("%v was asked to stop at %v", p.Member, h.at(p.Stop)), h.source(p.Stop)}}}
	}
	in := Incident{Cause: Stopped, Probable: true, confirmed: true}
	if h.closedInStart(p) && p.Begun {
		in = Incident{Cause: Exited, weight: harmful}
	}
	in.Because = []Reason{{say.New("%v closed its server at %v, and no line shows a signal", p.Member, h.at(p.Stop)), h.source(p.Stop)}}
	return in
}

// wouldShowStop reports whether one file has all lines from a process to the start of the next one.
func (h *history) wouldShowStop(p *facts.Life) bool {
	file := h.Lines[p.Last()].File
	isComplete := p.Verbose && h.Files[file].UnassignedEnd == 0
	return isComplete && p.Ran && p.Next.Begun && file == h.Lines[p.Next.Lines[0]].File
}

// endOf returns when a member was no longer missed, 0 for never, and whether that is known. mayBeRemoved is set if the
// logs can lack a removal.
func (h *history) endOf(d *facts.Down, mayBeRemoved bool) (end int64, s status) {
	gone, c := h.removal(h.LifeOf(d.Line).History, d.Member), h.main.Config(facts.Forever)
	switch {
	case d.To != facts.Forever:
		return d.To, over
	case gone != facts.None:
		return max(h.Time(gone), d.From), over
	case !d.Confirmed || mayBeRemoved || c != nil && !c.Has(d.Member):
		return 0, unsettled
	}
	return 0, ongoing
}

// addRestart adds the start of the next process, if a log has it. A quick start makes the incident a restart.
func (h *history) addRestart(in *Incident, d *facts.Down) {
	p := d.Life
	if p.Next == nil {
		return
	}
	if h.nextGood[p] == nil && p.Next.Removed == facts.None {
		in.status = unsettled // all later starts failed
	}
	start := p.Next.Lines[0]
	in.Because = append(in.Because, Reason{say.New("a new process of %v started at %v", d.Member, h.at(start)), h.source(start)})
	quick := d.Length() < quickRestart
	if in.Cause == Killed {
		quick = witness(d).How == facts.Aborted && d.Length() < instantRestart
	}
	quick = quick && h.Time(start) != 0 // lines without times show no length
	if quick && h.nextGood[p] == p.Next && p.Next.History == p.History && !h.HasNewFiles(p.Next) {
		in.Cause, in.Probable = Restarted, false
	}
	if in.Cause == Restarted && !p.Verbose { // a log with only warnings lacks the first lines of a process
		in.Probable = true
	}
}

// describeEnd adds the sentences about a process that ended within a time.
func (h *history) describeEnd(in *Incident, ended facts.Span, sudden bool) {
	id, when := in.Member, say.New("at %v", h.clock(in.Begin))
	if in.Cause != Restarted && ended.Length() > facts.Moment {
		in.Begin, in.untimed, when = ended.From, true, h.within(ended)
	}
	in.LookAt = texts(say.New("who stopped %v, if this was not planned", id))
	if in.Cause == Exited {
		in.LookAt = texts(say.New("the next lines of its log. etcd writes the error of a failed start last"))
	}
	if sudden {
		in.weight = warning
		in.Explanation = h.forProgram(
			say.New("no line says why the process ended. Usually it was killed, the system ran out of memory, or the host failed"),
			say.New("no line says why the process ended. It can have been killed, or stopped with ctrl-c, which raftexample does not log"))
		in.LookAt = texts(say.New("the system log of %v's host %s: out of memory, restarts, a failed health check", id, when))
	}
	if !h.Member(id).HasLog {
		in.LookAt = append(in.LookAt, say.New("the log of %v %s; open it together with the others", id, when))
	}
	isMissing := in.End == 0 && in.status != over
	if sudden && isMissing && !h.wasForcedOut(id) {
		in.weight, in.Fix = harmful, texts(say.New("start %v, if it does not run yet", id))
	}
	in.clause = in.hedged(map[Cause]*say.Text{
		Stopped: say.New("%v was stopped", id), Killed: say.New("%v's process ended suddenly", id), Restarted: say.New("%v was restarted", id),
		Exited: say.New("%v ended during its start", id),
	}[in.Cause])
	in.Headline = say.New("%s, %s", in.clause, when)
}

// within returns the limits of an unknown time.
func (h *history) within(s facts.Span) *say.Text {
	if s.To == facts.Forever {
		return say.New("at %v", orLater(true, h.clock(s.From)))
	}
	return say.New("between %v and %v", h.clock(s.From), h.clock(s.To))
}

// stalls finds the processes that stood still. This is concluded from silence, so it is probable.
func stalls(h *history) (all []Incident) {
	for _, s := range h.Stalls {
		id := s.Life.Member
		in := Incident{
			Cause: StalledProcess, Probable: true, confirmed: s.Confirmed, Member: id, Begin: s.From, End: s.To, weight: warning, status: over,
			span: facts.Span{From: s.From - h.LongestTimeout(), To: s.To + h.LongestTimeout()}, affected: h.everyone(),
			Explanation: say.New("a slow disk, a paused machine, or no processor time"),
			LookAt:      texts(say.New("disk latency and processor time of %v's host at %v", id, h.clock(s.From))),
		}
		if r := s.Late; r != nil {
			in.Because = []Reason{{say.New("%v asked %v for its vote at %v, and %v read this at %v", h.Lines[r.Sent].Member, id, h.at(r.Sent), id, h.at(r.Read)), h.source(r.Sent, r.Read)}}
		} else if l := &h.Lines[s.Since]; l.Kind == evidence.SlowHeartbeat {
			in.Because = []Reason{{say.New("%v sent a heartbeat %v late", id, rounded(l.Took)), h.source(s.Since)}}
		} else if h.Is(s.Since, evidence.Compacted) {
			in.Because = []Reason{{say.New("%v applied a compaction at %v, but %v did not", l.Member, h.at(s.Since), id), h.source(s.Since)}}
		} else if h.Lines[s.Since].Kind >= evidence.PeerActive {
			in.Because = []Reason{h.broke(s.Since)}
		}
		in.Because = append(in.Because, Reason{say.New("%v did not react until %v. If only its network had failed, it would have logged this", id, h.at(s.Woke)), h.source(s.Woke)})
		if i := h.First(h.During(s.Life, s.To, s.To+aftermath), evidence.RestoredSnapshot); i != facts.None {
			in.Because = append(in.Because, Reason{say.New("%v was so far behind that it needed a snapshot", id), h.source(i)})
		}
		h.name(&in, say.New("%v's process stood still for at least %v", id, rounded(s.Length()-h.Latest(s.Since)+h.Time(s.Since))))
		if leader, _ := h.LeaderOf(s.Life, s.From); leader == id && h.Lines[s.Since].Member != id {
			waited := h.Timeout * 4 / 3 // on average, the first of two followers gives up the leader after this time
			h.name(&in, say.New("%v's process stood still for about %v", id, rounded(time.Duration(s.Length()+waited).Round(time.Second))))
		}
		all = append(all, in)
	}
	return all
}
