package diagnose

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/evidence"
	"raftviz/cluster/internal/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// stranded is data that is newer than that of each member with intact files.
type stranded struct {
	holder *evidence.Data
	// restorable is set if the database of holder is intact, and has newer data.
	restorable bool
	// intact is the newest member with intact files, nil if there is none. loss is what it lacks.
	intact *evidence.Data
	loss   repair.Loss
}

// isIntact reports whether a member can start, and its log has all entries that it has applied.
func isIntact(d *evidence.Data) bool {
	return canStart(d) && !d.Etcd.LacksWAL() && d.Applied <= d.Log.Last()
}

// findStranded returns nil if there is no such data, or only one data directory.
func findStranded(e *evidence.Evidence) *stranded {
	s, opened, flawed := &stranded{}, 0, false
	for _, m := range e.Members {
		switch d := m.Data; {
		case d == nil:
			continue
		case !isIntact(d):
			flawed = true
		case s.intact == nil || isNewer(d.Log, s.intact.Log):
			s.intact = d
		}
		opened++
	}
	if !flawed || opened < 2 {
		return nil
	}
	newest := repair.NewestDatabase(sourcesOf(e))
	if s.intact == nil {
		s.restorable = newest.Files != nil && len(differingFrom(e, e.Member(newest.ID).Data)) == 0
	} else {
		s.loss = lacks(e, s.intact)
		s.restorable = s.loss.Newer != nil && s.loss.Newer.Continues
	}
	if s.holder = e.Newest(); s.restorable {
		s.holder = e.Member(newest.ID).Data
	}
	hasUnknownEntries := s.loss.Unread > 0 && s.holder.Etcd.Revision() == 0
	hasNewerEntries := !canStart(s.holder) && (s.loss.Writes.Count > 0 || hasUnknownEntries)
	if s.includes(s.holder) && (s.restorable || hasNewerEntries) {
		return s
	}
	return nil
}

// includes reports whether a data directory has some of the data. s and d can be nil.
func (s *stranded) includes(d *evidence.Data) bool {
	return s != nil && d != nil && !isIntact(d) && (s.intact == nil || d.Committed() > s.intact.Log.Last())
}

// holdsStranded reports whether replacing a member would discard data that no intact member has.
func (h *history) holdsStranded(id view.NodeID) bool {
	m := h.Member(id)
	return m != nil && m.Data != nil && !isIntact(m.Data) && findStranded(h.Evidence).includes(m.Data)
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
		Cause: DamagedFiles, involved: []view.NodeID{d.Member}, weight: grave,
		Headline: say.New("the newest data in these files is that of %v, which cannot start", d.Member),
		Because:  []Reason{{Text: say.New("%v knew that index %d is committed, and its log can be read up to index %d", d.Member, d.Committed(), d.Log.Last())}},
		LookAt:   texts(say.New("whether a member that still runs, or another data directory, has this data too: compare the revisions (`etcdctl endpoint status -w json`). If so, repair the cluster from that member")),
		Fix:      texts(say.New("keep a copy of the data directories of all members")),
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
	if s.restorable {
		in.Headline = say.New("the newest data in these files is the database of %v, at revision %d; no member can start with it as it is", d.Member, d.Etcd.Revision())
		in.Fix = append(in.Fix, howToRestore(h.Evidence, d)...)
	} else {
		in.Fix = append(in.Fix, say.New("no intact database has this data. After a repair, write it again: `raftviz open --values DIR` shows the entries and keys that can be read"))
	}
	return []Incident{in}
}

// howToRestore says how to start a new cluster from the database of a member, and what that loses. `make repairs` runs the
// command.
func howToRestore(e *evidence.Evidence, d *evidence.Data) []*say.Text {
	command := "snapshot restore FILE --skip-hash-check --data-dir=NEW_DIR --name=NAME --initial-advertise-peer-urls=PEER_URL --initial-cluster=MEMBERS --initial-cluster-token=NEW_TOKEN"
	program := "etcdutl "
	if minor := d.Etcd.Minor; minor > 0 && minor < 5 {
		program = "ETCDCTL_API=3 etcdctl "
	}
	path := d.Dir
	for _, f := range e.Files {
		if f.Member == d.Member && f.Lines == 0 && strings.HasSuffix(f.Path, "db") {
			path = f.Path // the last one counts: it can be a database that the leader has sent
		}
	}
	return texts(
		say.New("to restore the database of %v, stop all members, and copy %s to each host. Run `%s` there, with the same MEMBERS (NAME=PEER_URL,...) and NEW_TOKEN. Then start each member from its NEW_DIR", d.Member, path, program+command),
		say.New("a database can lack the last writes before a crash. With that of %v, %s", d.Member, repair.Kept{Files: d.Etcd}.Lacks(sourcesOf(e)).Text()),
	)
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
