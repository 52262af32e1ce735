package diagnose

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// The incidents and notes in this file come from data directories. They have no times.

// hasUnreadWAL reports whether the last entries and the last term of a member are unknown.
func hasUnreadWAL(d *evidence.Data) bool { return d.Etcd != nil && d.Etcd.UnreadWAL }

func hasLostWAL(d *evidence.Data) bool {
	return d.Etcd.LacksWAL() && !d.Etcd.LacksPart() && !d.Unusable
}

// damagedData returns an incident for each member that cannot start from its files.
func damagedData(h *history) (all []Incident) {
	for _, m := range h.Members {
		d := m.Data
		if d == nil || !showsDamage(d) && !hasLostWAL(d) {
			continue
		}
		in := Incident{
			Cause: DamagedFiles, Member: m.ID, weight: lasting,
			Headline:    say.New("%v cannot start from its data directory: the files are damaged or incomplete", m.ID),
			Explanation: say.New("raftviz can read the entries up to %s. Files are damaged if a host loses power, if a disk fails or is full, or if files are copied while the member runs", position(d.Log.Term(d.Log.Last()), d.Log.Last())),
		}
		if hasLostWAL(d) || hasUnreadWAL(d) && d.Etcd.Doubt != nil {
			in.Headline = say.New("%v must not start from its data directory: the WAL is damaged or lost", m.ID)
		} else if !d.Unusable {
			in.Cause = DataLost
			in.Headline = say.New("%v cannot start from its data directory: its log has lost entries that it had saved", m.ID)
			in.Explanation = say.New("the log ends at index %d, but the member knew that index %d is committed. This happens after a power loss, or if files were deleted or copied one by one", d.Log.Last(), d.Hard.Commit)
		}
		if d.Committed() > max(d.Log.Last(), d.Applied, d.Hard.Commit) {
			in.Because = []Reason{{Text: say.New("it has a snapshot file of index %d, so its WAL lacks committed entries", d.Committed())}}
		}
		in.Fix = askForDirectories(h.Evidence)
		h.replace(&in, m.ID)
		for _, p := range h.Problems {
			if p.Member == m.ID && p.Unusable {
				in.Because = append(in.Because, Reason{p.Text, []view.Source{{File: p.File, Offset: p.Offset}}})
			}
		}
		all = append(all, in)
	}
	return all
}

// shortWALs returns an incident for each member that can start, although its WAL ends before its other files do.
func shortWALs(h *history) (all []Incident) {
	for _, m := range h.Members {
		d := m.Data
		isShort := d != nil && canStart(d) && !d.Etcd.LacksWAL() && d.Committed() > d.Log.Last()
		if !isShort || h.holdsStranded(m.ID) {
			continue
		}
		all = append(all, Incident{
			Cause: DataLost, Probable: true, Member: m.ID, weight: harmful,
			Headline: say.New("the WAL of %v ends at index %d, but its other files reach index %d: probably, it has lost entries", m.ID, d.Log.Last(), d.Committed()),
			LookAt:   texts(say.New("whether the copy is complete, and the log of %v. A member must not vote without entries that it has acknowledged", m.ID)),
		})
	}
	return all
}

// entry says which entry a member has at an index. It has the place of the entry in the member's files.
func (h *history) entry(d *evidence.Data, index uint64) Reason {
	return Reason{say.New("%v has %s", d.Member, view.SayEntry(d.Log.Entry(index))), h.saved(d, index)}
}

// saved returns the place of the last WAL record with an entry, nil if there is none.
func (h *history) saved(d *evidence.Data, index uint64) []view.Source {
	for _, r := range slices.Backward(d.Records) {
		if n := len(r.Entries); n > 0 && r.Entries[0].Index <= index && index <= r.Entries[n-1].Index {
			return []view.Source{{File: h.Files[r.File].Path, Offset: r.Offset}}
		}
	}
	return nil
}

// neverStarted returns an incident for each voter that was added but has never written its name. Each member of etcd
// does this when it starts for the first time.
func neverStarted(h *history) (all []Incident) {
	d := h.Newest()
	if d == nil || d.Config == nil || d.Names[d.Member] == "" || hasUnreadWAL(d) && d.Applied > d.Log.Last() {
		return nil // the names are not known
	}
	voters := len(d.Config.Voters)
	quorum := view.Quorum(voters)
	var never []view.NodeID
	for _, id := range d.Config.Voters {
		if m := h.Member(id); d.Names[id] == "" && m.Data == nil && !m.HasLog {
			never = append(never, id)
		}
	}
	for _, id := range never {
		in := Incident{
			Cause: NeverStarted, Probable: true, Member: id, weight: harmful,
			Headline:    say.New("probably, %v was added but never started, and now %d of %d members must run", id, quorum, voters),
			Explanation: say.New("a member counts for the quorum as soon as it is added. %d members have started, and if one of them fails, the cluster has no leader", voters-len(never)),
			Fix: []*say.Text{
				say.New("start %v, or remove it with `etcdctl member remove %v`. For both, %d members must run", id, id, quorum),
				say.New("if fewer members can run, try a repair on copies of the files: `raftviz open --lab DIR...`"),
			},
		}
		if spare := voters - len(never) - quorum; spare > 0 {
			in.Explanation = say.New("a member counts for the quorum as soon as it is added. %d members have started. If more than %d of them fail, the cluster has no leader", voters-len(never), spare)
		}
		at := addedAt(d, id)
		if at > 0 {
			in.Because = append(in.Because, Reason{say.New("entry %s added %v", position(d.Log.Term(at), at), id), h.saved(d, at)})
		}
		in.Because = append(in.Because, Reason{Text: say.New("a member writes its name when it starts for the first time, but the data has no name of %v", id)})
		if at > 0 && at == d.Log.Last() {
			in.Because = append(in.Because, Reason{Text: say.New("this is the last entry. So the cluster has had no quorum since then, or the files were copied at that time")})
		}
		all = append(all, in)
	}
	return all
}

// addedAt returns the index of the last entry that adds a member, 0 if the log has none.
func addedAt(d *evidence.Data, id view.NodeID) (found uint64) {
	for i := d.Log.NextConfChange(0); i > 0; i = d.Log.NextConfChange(i + 1) {
		change, err := view.DecodeConfChange(d.Log.Entry(i))
		if cc, ok := change.(raftpb.ConfChange); err == nil && ok && cc.Type != raftpb.ConfChangeRemoveNode && view.NodeID(cc.NodeID) == id {
			found = i
		}
	}
	return found
}

// dataNotes says what the data directories show together. It says less if there are logs, because the incidents explain
// more then.
func dataNotes(e *evidence.Evidence, copies []Copy) (all []*say.Text) {
	best := e.Newest()
	if best == nil {
		return nil
	}
	if awaitsFiles(e) {
		return append(agreement(e), revisionNotes(copies)...)
	}
	if hasTwoHistories(e) {
		return revisionNotes(copies) // the first incident compares them
	}
	if len(e.Lines) == 0 {
		all = overview(e, len(copies) == 1)
	}
	all = append(all, revisionNotes(copies)...)
	lacking := say.Each(copies, func(c Copy) repair.Loss { return lacks(e, e.Member(c.Member).Data) })
	for i, c := range copies {
		if note := compareWithNewest(e, c, lacking[i]); note != nil {
			all = append(all, note)
		}
	}
	all = append(all, whichToKeep(e, copies)...)
	for i, c := range copies {
		if c.cannotForce != nil {
			all = append(all, say.New("%v: %s", c.Member, c.cannotForce))
		}
		d := e.Member(c.Member).Data
		isOnlyBehind := d != best && !hasDamagedWAL(d) && c.differing == 0
		if writes := lacking[i].Writes; len(writes.Keys) > 0 && isOnlyBehind {
			all = append(all, say.New("the files of %v lack the last writes of %s: %v was behind, or its files were copied earlier than the others", c.Member, writes, c.Member))
		}
	}
	return all
}

// overview says whether the members can elect a leader, and whether their databases agree. For a single data directory,
// it says what that has.
func overview(e *evidence.Evidence, single bool) (all []*say.Text) {
	best := e.Newest()
	if best.Config != nil {
		all = election(e, best.Config)
	}
	if single && best.Log.Last() > best.Log.Compacted {
		all = append(all, say.New("the log of %v has the entries %d to %d", best.Member, best.Log.First(), best.Log.Last()))
	}
	if single && best.Keys != nil {
		all = append(all, say.New("the database of %v has %v keys", best.Member, atLeast(best.Keys.Len(), best.Keys.Database().Partial)))
	}
	return append(all, agreement(e)...)
}

// compareWithNewest says how the log of a copy differs from the newest one, nil if there is nothing to say.
func compareWithNewest(e *evidence.Evidence, c Copy, lacking repair.Loss) *say.Text {
	d, best := e.Member(c.Member).Data, e.Newest()
	at := differsAt(d.Log, best.Log)
	writes := atLeast(lacking.Writes.Count, lacking.Unread > 0)
	if lacking.Unread > 0 && lacking.Writes.Count == 0 {
		writes = say.New("an unknown number")
	}
	switch {
	case at > best.Committed():
		return say.New("the logs of %v and %v differ from index %d on: %s and %s. No file shows that these entries were committed. All members will get those of the next leader",
			best.Member, c.Member, at, position(best.Log.Term(at), at), position(d.Log.Term(at), at))
	case at > d.Committed():
		return say.New("the logs of %v and %v differ from index %d on: %s and %s. %v will replace its entries by those of the next leader",
			best.Member, c.Member, at, position(best.Log.Term(at), at), position(d.Log.Term(at), at), c.Member)
	case findStranded(e).revives(): // it catches up after the restart of all members
	case c.differing > 0, best.Config != nil && !best.Config.Has(c.Member): // it must not catch up
	case at == 0 && lacking.Entries > 0 && c.Last < best.Committed() && isIntact(d) && len(e.Lines) == 0:
		return say.New("%v lacks the last %d committed entries, of which %v are writes. If it had acknowledged them before, do not start it from this copy while the others run. Replace it by a new member. If it was only down, and these are its latest files, start it: it catches up", c.Member, lacking.Entries, writes)
	}
	return nil
}

// hasDamagedWAL is hasUnreadWAL for each program. Only etcd has a database that can be damaged instead.
func hasDamagedWAL(d *evidence.Data) bool { return hasUnreadWAL(d) || d.Etcd == nil && d.Unusable }

// whichToKeep names the best copy, if it is good and the copies are not all alike.
func whichToKeep(e *evidence.Evidence, copies []Copy) (all []*say.Text) {
	keep := copies[0]
	switch s := findStranded(e); {
	case s.revives():
		return nil
	case s != nil && !s.restorable:
		return texts(say.New("keep all data directories: none of them can restore all the data alone"))
	case keep.flaw() > 0 && keep.revision > 0 && keep.differing == 0:
		return databaseToKeep(e, copies, s)
	}
	isWorse := func(c Copy) bool { return c.flaw() > 0 || c.Lost > 0 || c.Last != keep.Last || c.Term != keep.Term }
	if keep.flaw() > 0 || keep.differing > 0 || !slices.ContainsFunc(copies, isWorse) {
		return nil
	}
	all = texts(say.New("if you can keep only one data directory, keep that of %v", keep.Member))
	if how := keep.loss.HowToKeep(sourcesOf(e)); how != nil {
		all = append(all, say.New("%s has newer writes than --force-new-cluster keeps. %s", keep.loss.File(), how))
	}
	if isEtcd := e.Member(keep.Member).Data.Etcd != nil; isEtcd && (keep.loss.AtLeast() || keep.Writes.Count > 0) {
		all = append(all, say.New("with --force-new-cluster on %v, %s", keep.Member, keep.loss.Text()))
	}
	return all
}

// databaseToKeep names the best copy if only its database can be used. s can be nil.
func databaseToKeep(e *evidence.Evidence, copies []Copy, s *stranded) (all []*say.Text) {
	d := e.Member(copies[0].Member).Data
	if s != nil {
		d = s.holder
	}
	switch {
	case len(copies) > 1:
		all = texts(say.New("if you can keep only one data directory, keep that of %v, and restore its database", d.Member))
	case canStart(d):
		return nil
	default:
		all = texts(say.New("the database of %v is intact, at revision %d. Restore it only if no other member has this revision", d.Member, d.Etcd.Revision()))
	}
	if s != nil && (!canStart(d) || len(e.Lines) == 0) {
		return all // the first incident says how
	}
	return append(all, howToRestore(e, d)...)
}

// election says how many members the cluster needs, and whether the members can elect a leader if they start from their
// data directories.
func election(e *evidence.Evidence, config *view.Config) []*say.Text {
	starts := func(id view.NodeID) *evidence.Data {
		if m := e.Member(id); m != nil && m.Data != nil && canStart(m.Data) && !m.Data.Etcd.LacksWAL() {
			return m.Data
		}
		return nil
	}
	able, leaders := 0, []view.NodeID(nil)
	for _, m := range e.Members { // sorted by name
		candidate := starts(m.ID)
		if candidate == nil || !config.IsVoter(m.ID) {
			continue
		}
		able++
		if config.Majority(func(voter view.NodeID) bool {
			d := starts(voter)
			return d != nil && !d.Log.NewerThan(candidate.Log)
		}) {
			leaders = append(leaders, m.ID)
		}
	}
	voters := len(config.Voters)
	size := say.New("the cluster has %d voters, and a leader needs the votes of %d", voters, view.Quorum(voters))
	if config.Joint() {
		size = say.New("the configuration is joint: a leader needs a majority of %s, and a majority of %s", say.Join(config.Voters, ", "), say.Join(config.Outgoing, ", "))
	}
	switch {
	case able == 0:
		return []*say.Text{size, say.New("none of them can start from these data directories")}
	case len(leaders) == 0:
		return []*say.Text{size, say.New("only %d of them can start from these data directories, which is not enough to elect a leader", able)}
	case slices.ContainsFunc(leaders, func(id view.NodeID) bool { return findStranded(e).includes(starts(id)) }):
		return []*say.Text{size} // the first incident warns against that start
	}
	return []*say.Text{size, say.New("if the members start from these data directories, they can elect a leader: %s", say.Join(leaders, " or "))}
}
