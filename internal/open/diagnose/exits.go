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

// failedProcesses finds the processes that ended with an error. The error is certain evidence if it is the fatal line.
// Another error just before the exit is probable evidence, unless it is the last line.
func failedProcesses(h *history) (all []Incident) {
	for _, p := range h.Lives {
		if line := h.failureLine(p); line != facts.None {
			all = append(all, h.failedProcess(p, line))
		}
	}
	return all
}

// failedProcess returns the incident of a process that ended with the error in a line.
func (h *history) failedProcess(p *facts.Life, line int) Incident {
	in := Incident{Cause: Exited, Member: p.Member, Begin: h.Time(line), Because: []Reason{h.quote(line)}}
	in.untimed, in.fatal = h.isUntimed(line), true
	in.outlived, in.ranUntil = h.outlivedBy(p), p.To
	h.untilRunning(&in, cmp.Or(p.Beside, p))
	dir, hasOtherDir := h.otherDirs[p]
	switch f := h.failureAt(line); {
	case h.Is(line, evidence.CommitLost) && h.hasTwin(line):
		in.Cause, in.Because[0].Text = Panicked, h.lostCommit(line)
		in.Headline = say.New("%v panicked at %v: probably, the other process with its ID had acknowledged entries that it lacks", p.Member, h.clockOf(&in))
	case h.Is(line, evidence.CommitLost) && h.RefutesLoss(line) != facts.None:
		h.describeFalseCommit(&in, line)
	case h.Is(line, evidence.CommitLost) && hasOtherDir:
		in.Because[0].Text = h.lostCommit(line)
		h.describeOtherDir(&in, dir)
	case f != nil && f.ofEmptyDir && hasOtherDir:
		h.describeOtherDir(&in, dir)
	case h.missesWALDir(line, f):
		h.describeMissingWAL(&in, line)
	case h.Is(line, evidence.CommitLost):
		h.describeLostCommit(&in, line)
	case f != nil:
		h.describeFailure(&in, line, f)
	default:
		h.describeUnknownFailure(&in, line)
	}
	return in
}

// isUntimed reports whether the time of a fatal line is unknown. A line of Go's runtime has no timestamp, so it gets the
// time of the line before it. That time is good enough during a start, if the log also has the lines of level info.
func (h *history) isUntimed(line int) bool {
	l, p := &h.Lines[line], h.LifeOf(line)
	hasEarlierTime := l.Untimed && l.Time != 0
	isInStart := p.Begun && !p.Ran && p.Verbose && l.Detail != evidence.BadFlags
	return hasEarlierTime && !isInStart
}

func (h *history) describeUnknownFailure(in *Incident, line int) {
	p := h.LifeOf(line)
	in.Headline = say.New("%v ended at %v with an error that raftviz does not know: %s", p.Member, h.clock(in.Begin), h.reason(line))
	if in.untimed {
		in.Headline = say.New("%v ended after %v with an error that raftviz does not know: %s", p.Member, h.clock(in.Begin), h.reason(line))
	}
	in.LookAt = texts(h.forProgram(say.New("the lines before this one, and etcd's issues with the same text"), say.New("the lines before this one")))
	if h.Is(line, evidence.Panicked) && (p.Ran || !p.Begun) {
		in.Cause = Panicked
	}
}

// failureAt returns the known failure of the process that wrote a line, nil if there is none.
func (h *history) failureAt(line int) *failure {
	if i := h.First(h.LifeOf(line).Lines, evidence.WrongVersion); i != facts.None && strings.Contains(h.Text(line).Reason, incompatible) {
		return wrongVersion(h.Text(i).Reason)
	}
	f := failureOf(h.Text(line).Reason)
	if strings.Contains(h.Text(line).Reason, unknownRemoval) {
		return cmp.Or(h.replayedRemoval(h.LifeOf(line)), f)
	}
	switch {
	case f == nil, f.ofOwnProgram && !h.OtherProgram:
		return nil
	case h.OtherProgram && !f.general && !f.ofOwnProgram:
		return &failure{cause: f.cause, clause: f.clause, probable: f.probable}
	}
	return f
}

func (h *history) describeLostCommit(in *Incident, line int) {
	id, l := in.Member, &h.Lines[line]
	in.Cause = DataLost
	in.Headline = say.New("%v panicked at %v: it has lost data that it had acknowledged, or was restored from an old copy", id, h.clock(in.Begin))
	if in.untimed {
		in.Headline = say.New("%v panicked after %v: it has lost data that it had acknowledged, or was restored from an old copy", id, h.clock(in.Begin))
	}
	in.Explanation = say.New("%v had acknowledged entries up to index %d or more, but now its log ends at index %d. A member must never lose entries that it has acknowledged", id, l.Index, l.Count)
	in.Because[0].Text = h.lostCommit(line)
	if d := h.Member(id).Data; in.status == unsettled && d != nil && d.Log.Last() == l.Count {
		in.status = ongoing // its files are still the same
	}
	if h.replace(in, id) {
		in.Fix = append(in.Fix, say.New("do not restart the other members to end the panic. It would stop, but the data would still be lost"))
	}
}

// describeFalseCommit describes a panic for missing entries that the member cannot have lost: see RefutesLoss.
func (h *history) describeFalseCommit(in *Incident, line int) {
	id, l, proof := in.Member, &h.Lines[line], h.RefutesLoss(line)
	leader := say.New("the leader")
	if known, _ := h.LeaderOf(h.LifeOf(line), facts.Forever); known != 0 && known != id {
		leader = say.New("%v", known)
	}
	in.Cause, in.Because[0].Text = Panicked, h.lostCommit(line)
	in.Headline = say.New("%v panicked at %v: %s says that index %d is committed, but the log of %v ends at index %d", id, h.clockOf(in), leader, l.Index, id, l.Count)
	in.Explanation = say.New("%v has run since before this leader was elected, so no restart has cost it entries that it had acknowledged. A damaged message or a second process with its ID is more likely", id)
	reason := say.New("%v answered a request for a vote in term %d at %v", id, h.Lines[proof].Term, h.at(proof))
	if h.Is(proof, evidence.BecameLeader) {
		reason = say.New("%v was the leader at %v", id, h.at(proof))
	} else if h.Is(proof, evidence.ElectedLeader, evidence.ChangedLeader) {
		in.Explanation = say.New("%v had a leader for some time, and did not restart before its first panic. If it had started without acknowledged entries, it would have panicked at once. A damaged message or a second process with its ID is more likely", id)
		reason = say.New("%v had a leader from %v on", id, h.at(proof))
	}
	in.Because = append(in.Because, Reason{reason, h.source(proof)})
	in.LookAt = texts(say.New("whether another process runs with the ID of %v, as from a copy of its data directory or its machine, and the log of the leader", id))
	in.Fix = texts(say.New("first keep a copy of the data directory of %v", id))
}

// lostCommit returns what a line of kind CommitLost says.
func (h *history) lostCommit(line int) *say.Text {
	l := &h.Lines[line]
	return say.New("the leader says that index %d is committed, but the last index of %v is %d", l.Index, l.Member, l.Count)
}

func (h *history) describeFailure(in *Incident, line int, f *failure) {
	id, at, l, p := in.Member, h.clock(in.Begin), &h.Lines[line], h.LifeOf(line)
	exitFollows := p.End != facts.None && h.Lines[p.End].Number-l.Number <= 1
	in.Probable = f.probable || l.Detail == evidence.UnknownError && !exitFollows
	in.Cause, in.Explanation, in.LookAt, in.Fix = f.cause, f.explanation, f.lookAt, f.fix
	if h.OtherProgram {
		in.LookAt = slices.Concat(f.lookAt, f.ownLookAt)
	}
	switch {
	case in.untimed && l.Detail == evidence.BadFlags:
		in.Headline = say.New("%v did not start after %v: %s", id, at, f.clause)
	case in.untimed:
		in.Headline = say.New("%v ended after %v: %s", id, at, in.hedged(f.clause))
	case p.End == facts.None && l.Detail == evidence.Blocked && p.To-h.Time(line) > facts.Moment: // lines that are not understood follow
		in.Headline = say.New("the start of %v was delayed at %v: %s", id, at, in.hedged(f.clause))
		if in.status == ongoing {
			in.status = unsettled
		}
	case p.End == facts.None:
		in.Headline = say.New("%v did not finish its start at %v: %s", id, at, in.hedged(f.clause))
	case in.Begin == 0: // the lines have no times
		in.Headline = say.New("%v ended: %s", id, in.hedged(f.clause))
	default:
		in.Headline = say.New("%v ended at %v: %s", id, at, in.hedged(f.clause))
	}
	if f.replace {
		h.replace(in, id)
	}
}

// slowStarts finds the processes that waited for their database, and then went on. A lock is probable.
func slowStarts(h *history) (all []Incident) {
	for _, i := range h.All(evidence.Blocked) {
		p, f := h.LifeOf(i), failureOf(h.Text(i).Reason)
		if f == nil || !f.probable || h.failureLine(p) == i {
			continue
		}
		in := Incident{Cause: f.cause, Probable: true, Member: p.Member, Begin: p.From, End: h.Time(i), weight: warning, status: over}
		in.Headline = say.New("the start of %v was delayed at %v: %s", p.Member, h.clock(in.Begin), in.hedged(f.clause))
		in.Explanation, in.Because = f.explanation, []Reason{h.quote(i)}
		if next := h.afterWait(i); next != facts.None {
			in.Because = append(in.Because, Reason{say.New("it still waited at %v, and had gone on by %v", h.at(i), h.at(next)), h.source(next)})
		}
		all = append(all, in)
	}
	return all
}

// knownErrors finds known failures in errors after which the log shows no exit: a full disk, or the last line of a
// process that never ran. They are probable.
func knownErrors(h *history) (all []Incident) {
	for _, p := range h.Lives {
		at := slices.IndexFunc(p.Lines, func(i int) bool {
			return h.Is(i, evidence.UnknownError) && (i == p.Last() && !p.Ran || strings.Contains(h.Text(i).Reason, "no space left"))
		})
		if at < 0 || h.failureLine(p) != facts.None {
			continue
		}
		i := p.Lines[at]
		if f := h.failureAt(i); f != nil && f.cause != Certificates {
			in := Incident{Cause: f.cause, Probable: true, Member: p.Member, Begin: h.Time(i), weight: harmful, Explanation: f.explanation, LookAt: f.lookAt, Fix: f.fix}
			in.Headline, in.Because = say.New("%v logged an error at %v: %s", p.Member, h.clock(in.Begin), in.hedged(f.clause)), []Reason{h.quote(i)}
			all = append(all, in)
		}
	}
	return all
}

// failureLine returns the line that says why a process failed, or None if it did not fail.
func (h *history) failureLine(p *facts.Life) int {
	switch {
	case p.Removed != facts.None:
		return facts.None
	case p.Fatal != facts.None && h.Is(p.Stop, evidence.Signal) && strings.Contains(h.Text(p.Fatal).Reason, "stop"):
		return facts.None // a listener can fail while the server stops
	case p.Fatal != facts.None:
		return p.Fatal
	}
	exit := facts.None
	if h.Is(p.End, evidence.Exited) && p.Stop == facts.None && !h.bySignal(p.End) {
		exit = p.End
	}
	for _, i := range slices.Backward(p.Lines) {
		if h.Is(i, evidence.Blocked, evidence.UnknownError) && failureOf(h.Text(i).Reason) != nil && h.endsProcess(i, exit) {
			return i
		}
	}
	return exit
}

// endsProcess reports whether a process did not get past a known error. exit is systemd's line about its failure, or None.
func (h *history) endsProcess(line, exit int) bool {
	p := h.LifeOf(line)
	if h.Is(line, evidence.Blocked) {
		waitsForLock := strings.Contains(h.Text(line).Reason, "lock")
		if !waitsForLock || !p.Ran && h.afterWait(line) == facts.None {
			return true
		}
	}
	exitFollows := exit != facts.None && h.Time(exit)-h.Time(line) <= facts.Shutdown
	endsStart := line == p.Last() && p.Begun && !p.Ran
	closeFollows := h.closedInStart(p) && line < p.Stop && h.Time(p.Stop)-h.Time(line) <= facts.Moment
	return exitFollows || endsStart || closeFollows
}

// afterWait returns the first line that shows that a start went on after it had waited for its database, or None.
func (h *history) afterWait(blocked int) int {
	lines := h.LifeOf(blocked).Lines
	return h.First(lines[slices.Index(lines, blocked):], evidence.Named, evidence.Revision, evidence.StartedMember, evidence.Restarted,
		evidence.ForcedNew, evidence.Created, evidence.SimpleTokens)
}

// closedInStart reports whether etcd closed its server without a signal, and before it had run. It does so if its start fails.
func (h *history) closedInStart(p *facts.Life) bool {
	return !p.Ran && h.Is(p.Stop, evidence.Stopping) && h.First(p.Lines, evidence.Signal) == facts.None
}

// bySignal reports whether the status in a line of systemd is a signal from outside, or no error.
func (h *history) bySignal(exit int) bool {
	code, _, _ := strings.Cut(h.Text(exit).Reason, "/")
	return slices.Contains([]string{"0", "9", "15", "137", "143"}, code)
}

// untilRunning lets the incident of a process last until the member works again.
func (h *history) untilRunning(in *Incident, p *facts.Life) {
	in.weight, in.status, in.span = lasting, ongoing, facts.Span{From: in.Begin - facts.Moment, To: facts.Forever}
	if next := cmp.Or(p.Next, p.Successor); next != nil {
		in.span.To = next.From
	}
	good, newest, removal := h.nextGood[p], h.LifeAt(p.Member, facts.Forever), h.removal(p.History, p.Member)
	switch {
	case good != nil && !h.gotPastStart(good):
		in.status = unsettled
	case good != nil:
		in.weight, in.status, in.End = harmful, over, good.From
	case removal != facts.None && h.Time(removal) < p.From+facts.Moment:
		in.status = unsettled // a start that fails logs no ID, so this can be a new member with the old name
	case removal != facts.None:
		in.weight, in.status, in.End = harmful, over, h.Time(removal)
	case h.heardLater(newest), h.wroteAfterEnd(newest):
		in.status = unsettled
	}
}

// gotPastStart reports whether a process has run for long enough to show that it does not fail like the one before it.
func (h *history) gotPastStart(p *facts.Life) bool {
	return p.Ran && (p.Published != facts.None || h.End-p.RanFrom > facts.Moment)
}

// wroteAfterEnd reports whether the log of a process goes on after its end. It then lacks the start of the next one.
func (h *history) wroteAfterEnd(p *facts.Life) bool {
	wroteKnownLine := p.End != facts.None && h.WroteBetween(p.Member, h.Time(p.End)+facts.Shutdown, facts.Forever) != facts.None
	return wroteKnownLine || h.WarnedAfter(p) != facts.Forever
}

// replace notes that the data of a member is bad, and reports whether that is certain. Only then does the report advise giving
// it up: see remedy.go.
func (h *history) replace(in *Incident, id view.NodeID) bool {
	if in.status == over {
		return false
	}
	_, filesAreElsewhere := h.otherDirs[h.LifeAt(id, facts.Forever)]
	mayBeOver := in.Begin != 0 && in.status != ongoing
	isCertain := !in.Probable && !mayBeOver && !h.twoHistoriesRun && !filesAreElsewhere
	in.suspect(id, isCertain && !h.holdsStranded(id))
	in.Fix = append(slices.Clip(in.Fix), say.New("first keep a copy of the data directory of %v", id))
	switch {
	case h.holdsStranded(id):
		in.Fix = append(in.Fix, say.New("do not replace %v yet: it has data that no intact data directory here has", id))
	case h.OtherProgram && isCertain:
		in.destructive = say.New("if the others have a quorum: remove %v, and add a member with a new ID and no files. In raftexample, these are the requests DELETE and POST, and a start with --join", id)
		in.Fix = append(in.Fix, in.destructive)
	case h.OtherProgram:
		in.Fix = append(in.Fix, examineFirst)
	}
	return in.unfit != nil
}
