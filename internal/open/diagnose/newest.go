package diagnose

import (
	"cmp"
	"slices"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// stranded is data that is newer than that of each member with intact files.
type stranded struct {
	holder *evidence.Data
	// restorable is set if the database of holder is intact, and has newer data.
	restorable bool
	// revival is the repair that keeps the WAL of holder, nil if none is known or a restore keeps more.
	revival *revival
	// intact is the newest member with intact files, nil if there is none. loss is what it lacks.
	intact *evidence.Data
	loss   repair.Loss
}

// isIntact reports whether a member can start, and its log has all entries that it has applied.
func isIntact(d *evidence.Data) bool {
	return sourceOf(d).Holds(nil).Way == repair.AsItIs
}

// findStranded returns nil if there is no such data, if files were not given, or if there is only one data directory.
func findStranded(e *evidence.Evidence) *stranded {
	s, opened := &stranded{}, 0
	for _, m := range e.Members {
		switch d := m.Data; {
		case d == nil:
			continue
		case isIntact(d):
			s.intact = withNewerLog(s.intact, d)
		case s.holder == nil || lastKnown(d) > lastKnown(s.holder):
			s.holder = d
		}
		opened++
	}
	if s.holder == nil || opened < 2 || awaitsFiles(e) {
		return nil
	}
	if s.intact != nil {
		s.loss = lacks(e, s.intact)
	}
	database, r := s.newerDatabase(e), revivalOf(e)
	switch {
	case s.includes(r.newest) && s.lacksEntries() && (database == nil || r.reach() >= database.Applied):
		s.holder, s.revival = r.newest, &r
	case database != nil:
		s.holder, s.restorable = database, true
	case !s.includes(s.holder) || !s.isLeftBehind():
		return nil
	}
	return s
}

// lastKnown returns the last index that the files of a member show.
func lastKnown(d *evidence.Data) uint64 { return max(d.Committed(), d.Log.Last()) }

// newerDatabase returns the member whose database is worth a restore, nil for none.
func (s *stranded) newerDatabase(e *evidence.Evidence) *evidence.Data {
	newest := repair.NewestDatabase(sourcesOf(e))
	if newest.Files == nil {
		return nil
	}
	d := e.Member(newest.ID).Data
	isUndisputed := s.intact == nil && len(differingFrom(e, d)) == 0
	continuesIntact := s.loss.Newer != nil && s.loss.Newer.Continues
	if s.includes(d) && (isUndisputed || continuesIntact) {
		return d
	}
	return nil
}

// lacksEntries reports whether the intact members lack writes that are in a log, and can have been acknowledged.
func (s *stranded) lacksEntries() bool {
	return s.intact == nil || s.loss.Writes.Count+s.loss.Perhaps.Count > 0
}

// isLeftBehind reports whether holder cannot start, and has or had entries that matter.
func (s *stranded) isLeftBehind() bool {
	hasNoDatabase := s.holder.Etcd.Revision() == 0
	if s.intact == nil {
		return !canStart(s.holder) && hasNoDatabase
	}
	return !canStart(s.holder) && (s.lacksEntries() || s.loss.Unread > 0 && hasNoDatabase)
}

// revives reports whether the advice is a revival. s can be nil.
func (s *stranded) revives() bool { return s != nil && s.revival != nil }

// includes reports whether a data directory has some of the data. s and d can be nil.
func (s *stranded) includes(d *evidence.Data) bool {
	if s == nil || d == nil || isIntact(d) {
		return false
	}
	return s.intact == nil || d.Committed() > s.intact.Log.Last() || s.lacksEntries() && d.Log.NewerThan(s.intact.Log)
}

// holdsStranded reports whether replacing a member would discard data that no intact member has.
func (h *history) holdsStranded(id view.NodeID) bool {
	m := h.Member(id)
	return m != nil && m.Data != nil && findStranded(h.Evidence).includes(m.Data)
}

// strandedData returns an incident if the newest data is only in damaged or incomplete files. It has no Member, so that it
// stays apart from the incident about the damage.
func strandedData(h *history) []Incident {
	s := findStranded(h.Evidence)
	if s == nil {
		return nil
	}
	d := s.holder
	in := Incident{
		Cause: DamagedFiles, involved: []view.NodeID{d.Member}, weight: grave, isStranded: true,
		Headline: say.New("the newest data in these files is that of %v, which cannot start", d.Member),
		Because:  []Reason{{Text: say.New("%v knew that index %d is committed, and its log can be read up to index %d", d.Member, d.Committed(), d.Log.Last())}},
		LookAt:   texts(say.New("whether a member that still runs, or another data directory, has this data too: compare the revisions (`etcdctl endpoint status -w json`). If so, repair the cluster from that member")),
		Fix:      append(askForDirectories(h.Evidence), keepAllCopies),
	}
	if canStart(d) {
		if h.stateAtEnd().quorum == yes {
			return nil // the cluster works, so only the copy is incomplete
		}
		in.Explanation = say.New("its WAL lacks entries that its database has applied. The WAL is damaged, or it was copied in part or before the database")
		in.Fix = append(in.Fix, say.New("do not start %v from these files: it would skip new entries up to index %d", d.Member, d.Applied))
	}
	if s.intact != nil {
		in.Because = append(in.Because, Reason{Text: say.New("%v has the newest intact files. With them, %s", s.intact.Member, s.loss.Text())})
	}
	switch {
	case s.revives():
		in.Headline = say.New("the newest data that a repair can keep is in the WAL of %v, which is whole: %s", d.Member, d.Etcd.WAL.Path)
		in.Fix = slices.Concat(in.Fix, leftOut(h.Evidence, repair.Kept{Files: d.Etcd, Log: d.Log.UpTo(s.revival.reach())}), s.revival.advice())
	case s.restorable:
		in.Headline = say.New("the newest data in these files is the database of %v, at revision %d; no member can start with it as it is", d.Member, d.Etcd.Revision())
		if file := (repair.Kept{Files: d.Etcd}).Lacks(sourcesOf(h.Evidence)).File(); file != "" {
			in.Headline = say.New("the newest data is in %s; the newest intact database is that of %v, at revision %d", file, d.Member, d.Etcd.Revision())
		}
		in.Fix = append(in.Fix, howToRestore(h.Evidence, d)...)
	default:
		file := cmp.Or(s.loss.File(), d.Dir)
		in.Because[0].Lines = h.saved(d, d.Log.Last())
		in.Fix = append(in.Fix, repair.NoWayToKeep(file))
	}
	return []Incident{in}
}

// leftOut names the file with newer data than the best known repair keeps, nil for none.
func leftOut(e *evidence.Evidence, kept repair.Kept) []*say.Text {
	if file := kept.Lacks(sourcesOf(e)).File(); file != "" {
		return texts(repair.NoWayToKeep(file))
	}
	return nil
}

// howToRestore says how to start a new cluster from the database of a member, and what that loses. `make repairs` runs the
// command.
func howToRestore(e *evidence.Evidence, d *evidence.Data) []*say.Text {
	command := "snapshot restore FILE --skip-hash-check --data-dir=NEW_DIR --name=NAME --initial-advertise-peer-urls=PEER_URL --initial-cluster=MEMBERS --initial-cluster-token=NEW_TOKEN"
	program := "etcdutl "
	if minor := d.Etcd.Minor; minor > 0 && minor < 5 {
		program = "ETCDCTL_API=3 etcdctl "
	}
	var separateWAL *say.Text
	if repair.HasSeparateWAL(sourcesOf(e)) {
		command += " --wal-dir=NEW_WAL_DIR"
		separateWAL = say.New("NEW_WAL_DIR must not exist before the restore. Start each member with it as --wal-dir, never with its old WAL")
	}
	restored := repair.Kept{Files: d.Etcd}
	if d.Log.Entry(d.Applied) != nil { // the log shows which history the database has
		restored.Log = d.Log.UpTo(d.Applied)
	}
	advice := append(leftOut(e, repair.Kept{Files: d.Etcd}),
		say.New("to restore the database of %v, stop all members, and copy %s to each host. Run `%s` there, with the same MEMBERS (NAME=PEER_URL,...) and NEW_TOKEN. Then start each member from its NEW_DIR", d.Member, d.Etcd.Database.Path, program+command),
		separateWAL,
		say.New("a database can lack the last writes before a crash. With that of %v, %s", d.Member, restored.Lacks(sourcesOf(e)).Text()),
		unreadRecords(e),
	)
	return slices.DeleteFunc(advice, func(t *say.Text) bool { return t == nil })
}

// unreadRecords names the WALs that were read only up to a damaged record, nil for none.
func unreadRecords(e *evidence.Evidence) *say.Text {
	var paths []string
	for _, s := range sourcesOf(e) {
		if s.Damaged && s.Files != nil && s.Files.UnreadWAL {
			paths = append(paths, s.Files.WAL.Path)
		}
	}
	if paths == nil {
		return nil
	}
	return say.New("later writes can be behind the damage in %s. raftviz knows no way to read them, so keep these files", say.Join(paths, ", "))
}

// revisionNotes lists the revisions of the databases, the highest one first, unless they are all equal.
func revisionNotes(copies []Copy) []*say.Text {
	sorted := slices.SortedStableFunc(slices.Values(copies), func(a, b Copy) int { return cmp.Compare(b.revision, a.revision) })
	if sorted[0].revision == last(sorted).revision {
		return nil
	}
	return texts(say.New("the revisions of the databases: %s", say.Join(say.Each(sorted, func(c Copy) *say.Text {
		if c.revision == 0 {
			return say.New("%v %v", c.Member, say.New("unknown"))
		}
		return say.New("%v %v", c.Member, c.revision)
	}), ", ")))
}
