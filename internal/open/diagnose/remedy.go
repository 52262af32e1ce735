package diagnose

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// This file chooses one repair for the whole cluster. A rule only says whose files it doubts, because the right commands
// depend on all faults together. `make repairs` follows these sentences on real etcd, after two faults at once.

var (
	keepAllCopies = say.New("keep a copy of the data directories of all members")
	seeAbove      = say.New("the advice for all members is above. After a repair, open the files again")
	examineFirst  = say.New("examine the copy with `raftviz open DIR` before you change anything")
	noSafeWay     = say.New("raftviz knows no safe way to repair this. First copy the data directories of all members. Then try a repair on the copies with `raftviz open --lab DIR...`")
)

// suspect notes that the files of a member are in doubt. isUnfit is set if it is certain that they must not be used.
func (in *Incident) suspect(id view.NodeID, isUnfit bool) {
	in.suspects = append(in.suspects, id)
	if isUnfit {
		in.unfit = append(in.unfit, id)
	}
}

// remedy has all that decides about the repair.
type remedy struct {
	*history
	state state
	// suspects and unfit are those of all incidents that are not over.
	suspects, unfit []view.NodeID
	// isDisputed is set if members have different data, or one ID.
	isDisputed bool
	// best is the best copy that is not in doubt, and config has the members. Each can be nil.
	best   *evidence.Data
	config *view.Config
	// givesUpBetter is set if the first of all copies has another history than best.
	givesUpBetter bool
	// fork is nil if the members have one history.
	fork *fork
}

// adviseRepair gives the repair to the first incident about bad files, and removes all advice that competes with it.
func (h *history) adviseRepair(all []Incident, copies []Copy, s state) {
	r := h.remedyFor(all, copies, s)
	isStranded := slices.ContainsFunc(all, func(in Incident) bool { return in.isStranded })
	if h.OtherProgram || r.suspects == nil && !isStranded {
		return
	}
	steps, destructive := r.steps(isStranded)
	var first *Incident
	for i := range all {
		in := &all[i]
		hasOwnRepair := in.isStranded || in.Cause == InconsistentData && in.suspects == nil
		switch {
		case in.Cause == Killed, in.Cause == QuorumLost, hasOwnRepair && r.isDisputed:
			in.Fix = nil
		case in.status == over || !slices.ContainsFunc(in.suspects, r.isMember):
		case steps != nil && (first == nil || first.likeness() == in.likeness()):
			first, in.Fix = in, slices.Concat(in.Fix, steps)
		default:
			in.Fix = append(in.Fix, seeAbove)
		}
		if in.status != over && slices.Contains(in.unfit, in.Member) && r.isMember(in.Member) {
			in.destructive = destructive
		}
	}
}

// protectWrites withdraws the advice of all other incidents if the first one is about writes that the leader can lack.
func protectWrites(all []Incident) {
	if len(all) == 0 || !all[0].endangersWrites {
		return
	}
	for i := range all[1:] {
		if in := &all[1+i]; in.Fix != nil {
			in.Fix, in.destructive = texts(seeAbove), nil
		}
	}
}

func (h *history) remedyFor(all []Incident, copies []Copy, s state) *remedy {
	r := &remedy{history: h, state: s, config: h.main.Config(facts.Forever), fork: findFork(h.Evidence)}
	for _, in := range all {
		if in.status != over && in.suspects != nil {
			r.suspects, r.unfit = append(r.suspects, in.suspects...), append(r.unfit, in.unfit...)
			r.isDisputed = r.isDisputed || in.Cause != DamagedFiles && in.Cause != DataLost
		}
	}
	if i := slices.IndexFunc(copies, func(c Copy) bool { return c.flaw() == 0 && !r.isSuspect(c.Member) }); i >= 0 {
		r.best = h.Member(copies[i].Member).Data
		r.givesUpBetter = divergesAt(h.Evidence, h.Member(copies[0].Member).Data, r.best) > 0
	}
	if d := cmp.Or(r.best, h.Newest()); d != nil {
		r.config = cmp.Or(d.Config, r.config)
	}
	r.suspects = h.sorted(func(id view.NodeID) bool { return r.isSuspect(id) && r.isMember(id) })
	return r
}

func (r *remedy) isSuspect(id view.NodeID) bool { return slices.Contains(r.suspects, id) }

// isMember is false only if it is known that the cluster does not have a member.
func (r *remedy) isMember(id view.NodeID) bool {
	if r.best == nil || r.config == nil || hexID(id) == "" {
		return r.removal(r.main, id) == facts.None
	}
	return r.config.Has(id)
}

// runs reports whether the logs show that a member runs at their end.
func (r *remedy) runs(id view.NodeID) bool {
	return slices.ContainsFunc(r.state.members, func(m memberState) bool { return m.id == id && m.state == running && !m.probable })
}

// steps returns the repair, and its sentence that replaces data. Both are nil if the incident about stranded data has it.
func (r *remedy) steps(isStranded bool) (steps []*say.Text, destructive *say.Text) {
	isCertain := !slices.ContainsFunc(r.suspects, func(id view.NodeID) bool { return !slices.Contains(r.unfit, id) })
	lacksSoundCopy := r.isDisputed && r.best == nil && r.Newest() != nil
	switch {
	case isStranded && !r.isDisputed:
		return nil, nil
	case !isCertain && r.Newest() == nil:
		return texts(examineFirst), nil
	case isStranded, !isCertain, lacksSoundCopy, r.givesUpBetter, r.restIsInDoubt(): // no safe way
	case r.hasDiverged() && r.keptHistoryCanLead():
		return r.replacement()
	case r.hasDiverged() && r.best.Etcd != nil:
		return r.forcedStart()
	case r.fork != nil: // no safe way
	case r.othersAreQuorum(r.suspects), len(r.suspects) == 1 && !r.isDisputed:
		return r.replacement()
	case !r.isDisputed && r.othersAreQuorum(r.beyondRevival()):
		return r.replacement()
	}
	return texts(noSafeWay), nil
}

func (r *remedy) othersAreQuorum(ids []view.NodeID) bool {
	return r.config == nil || r.config.Majority(func(id view.NodeID) bool { return !slices.Contains(ids, id) })
}

// restIsInDoubt reports whether the repair would start a further member that has lost entries, or give up a twin's entries.
func (r *remedy) restIsInDoubt() bool {
	hasLostEntries := func(m *evidence.Member) bool {
		isStarted := r.isMember(m.ID) && !r.isSuspect(m.ID) && !r.runs(m.ID)
		return isStarted && m.Data != nil && !isIntact(m.Data)
	}
	isAhead := func(t repair.Twin) bool { return t.Log != nil && r.best != nil && t.Log.NewerThan(r.best.Log) }
	return slices.ContainsFunc(r.Members, hasLostEntries) || slices.ContainsFunc(r.Twins, isAhead)
}

// hasDiverged reports whether there are two histories, and best has the one that the repair keeps.
func (r *remedy) hasDiverged() bool {
	return r.fork != nil && r.best != nil && r.config != nil && slices.Contains(sideOf(r.Evidence, r.fork.kept, r.fork.at), r.best)
}

// keptHistoryCanLead reports whether the sound members of the kept history are a quorum, and no member that stays can have
// the other one. A member that was not opened can.
func (r *remedy) keptHistoryCanLead() bool {
	side := sideOf(r.Evidence, r.best, r.fork.at)
	return askForDirectories(r.Evidence) == nil && r.config.Majority(func(id view.NodeID) bool {
		return !r.isSuspect(id) && slices.ContainsFunc(side, func(d *evidence.Data) bool { return d.Member == id })
	})
}

// beyondRevival returns the suspects that must be replaced.
func (r *remedy) beyondRevival() []view.NodeID {
	return slices.DeleteFunc(slices.Clone(r.suspects), func(id view.NodeID) bool { return r.alternativeTo(id) != nil })
}

// replacement removes the suspects, and adds new members. If the quorum needs it, it first revives those that it can.
func (r *remedy) replacement() (steps []*say.Text, destructive *say.Text) {
	steps, replaced := r.loss(), r.suspects
	otherwise := say.New("if they have no quorum, or if there is no other member, %s. The last resort is a backup, restored into a new directory", noSafeWay)
	switch revivals := slices.Concat(say.Each(r.suspects, r.alternativeTo)...); {
	case r.isDisputed:
		steps = append(askForDirectories(r.Evidence), steps...)
	case !r.othersAreQuorum(r.suspects):
		steps, replaced = revivals, r.beyondRevival()
	case len(r.suspects) == 1 && len(revivals) == 1:
		otherwise = say.New("if they have no quorum: %s", revivals[0])
	}
	if len(replaced) == 0 {
		return steps, nil
	}
	condition := say.New("if the others have a quorum")
	if r.canVoteMeanwhile(replaced) {
		condition = say.New("if the cluster has a quorum")
	} else {
		steps = append(steps, say.New("stop %s", say.Join(replaced, ", ")))
	}
	steps = append(steps, r.forgetTwins()...)
	if missing := r.mayBeDown(); missing != nil {
		steps = append(steps, say.New("start each of these members that is down: %s. If one cannot start, and the cluster has a quorum, remove it first with `etcdctl member remove`", r.withIDs(missing)))
	}
	destructive = say.New("%s: remove %s with `etcdctl member remove`. Add one member at a time again with `etcdctl member add`, and start it with an empty data directory and --initial-cluster-state=existing", condition, r.withIDs(replaced))
	return append(steps, say.New("wait 10 s after each start, because etcd refuses changes while a member is missing or has just connected"), destructive, otherwise), destructive
}

// forgetTwins removes the traces of copies from the running members.
func (r *remedy) forgetTwins() []*say.Text {
	originals := r.sorted(func(id view.NodeID) bool {
		wasCopied := slices.ContainsFunc(r.Twins, func(t repair.Twin) bool { return t.ID == id && t.Host != 0 })
		return wasCopied && r.isMember(id) && !r.isSuspect(id)
	})
	if originals == nil {
		return nil
	}
	return texts(say.New("restart the leader, if there is one. It then forgets what the copy has acknowledged"),
		say.New("restart %s, unless it is down. The copy can have changed its name in the cluster", say.Join(originals, ", ")))
}

// canVoteMeanwhile reports whether the quorum needs a member that only has a wrong database, and follows a sound leader.
func (r *remedy) canVoteMeanwhile(replaced []view.NodeID) bool {
	follows := len(replaced) == 1 && r.runs(replaced[0]) && r.state.quorum == yes && r.state.leader != replaced[0]
	hasRightLog := r.isDisputed && r.Twins == nil && r.fork == nil
	return follows && hasRightLog && !r.othersAreQuorum(append(r.mayBeDown(), replaced...))
}

// mayBeDown returns the other members of which no log shows that they run.
func (r *remedy) mayBeDown() []view.NodeID {
	return r.sorted(func(id view.NodeID) bool {
		isKnownMember := r.isMember(id) && (r.config == nil || r.config.Has(id))
		return isKnownMember && !r.isSuspect(id) && !r.runs(id)
	})
}

// forcedStart keeps a history that has no quorum of its own. A new member would copy that of the leader.
func (r *remedy) forcedStart() (steps []*say.Text, destructive *say.Text) {
	others := r.sorted(func(id view.NodeID) bool { return r.config.Has(id) && id != r.best.Member })
	if r.best.Etcd.NeedsRestore(len(others)) {
		return append(r.loss(), howToRestore(r.Evidence, r.best)...), nil
	}
	flags, why := r.best.Etcd.ForceFlags()
	start := say.New("start %v once with %s. When it takes writes, restart it with its usual flags", r.best.Member, strings.Join(flags, " "))
	if why != nil {
		start = say.New("%s. %s", start, why)
	}
	destructive = say.New("add %s again, one at a time and 10 s apart: run `etcdctl member add`, and start the member with an empty data directory and --initial-cluster-state=existing. If etcd answers \"unhealthy cluster\", wait and repeat the command", say.Join(others, ", "))
	return append(r.loss(), say.New("stop all members"), start, destructive), destructive
}

// loss says which writes of members with other data the repair gives up, nil for none.
func (r *remedy) loss() []*say.Text {
	if r.best == nil || !r.isDisputed {
		return nil
	}
	loss := repair.Kept{Files: r.best.Etcd, Log: sourceOf(r.best).Forced()}.Lacks(sourcesOf(r.Evidence))
	if r.fork != nil {
		return r.choice(loss)
	}
	if loss.File() == "" {
		return nil
	}
	return texts(say.New("decide which data you want to keep. These steps keep that of %v; %s. First stop the clients, and export what you need from %s: use `etcdctl get` there, or the screen of `raftviz open --values --view logs DIR`",
		r.best.Member, loss.Text(), say.Join(r.suspects, " or ")))
}

// choice leaves the choice between two histories to the operator, and says what the steps lose.
func (r *remedy) choice(loss repair.Loss) []*say.Text {
	rival := r.fork.rival.Member
	steps := texts(say.New("choose one history. These steps keep that of %v, because it lacks the fewest committed writes; %s. To keep that of %v instead, run `raftviz open --lab DIR...` on the copies. There, `stop` each member that runs, and type `restart %v alone`, `run 50` and `plan`",
		r.best.Member, loss.Text(), rival, rival))
	if loss.File() == "" {
		return steps
	}
	return append(steps, say.New("export the lost keys now, and write them again after the repair. `etcdctl get` on %v prints their values. Its entries are on the screen of `raftviz open --values --view logs DIR`, which cuts long values. --json lists only the committed keys, as lostKeys of %v", rival, r.best.Member))
}

func (r *remedy) withIDs(ids []view.NodeID) say.Sayer {
	return say.Join(say.Each(ids, func(id view.NodeID) *say.Text {
		if hexID(id) == "" {
			return say.New("%v (the log lacks its ID: see `etcdctl member list`)", id)
		}
		return say.New("%v (ID %s)", id, hexID(id))
	}), ", ")
}
