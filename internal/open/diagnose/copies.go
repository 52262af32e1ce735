package diagnose

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// Copy says what a member's data directory has, and what would be lost if it were the only one left.
type Copy struct {
	Member view.NodeID
	// Last is the index of the last entry, Term is its term, and Committed is the last index that the member knew to be
	// committed.
	Term, Last, Committed uint64
	// Applied is the last index that was applied to the member's database, 0 if it is unknown.
	Applied uint64
	// SavedTerm is the term in the member's last HardState.
	SavedTerm uint64
	// Damaged is set if the member cannot start from its files.
	Damaged bool
	// Lost is the number of committed entries that a new cluster from this copy (--force-new-cluster) lacks. Writes
	// has those of them that write keys, as far as a log or a database shows them. If the database of the copy is
	// newer than its log, both are for a restore of that database.
	Lost   int
	Writes view.Writes

	loss repair.Loss
	// cannotForce says why no new cluster starts from files that are not Damaged, nil if one does.
	cannotForce *say.Text
	// differing is the number of databases from which that of the member differs.
	differing int
	// revision is that of the database, 0 if it is unknown.
	revision int64
}

// canStart reports whether a member can start from its files.
func canStart(d *evidence.Data) bool { return d.CannotStart() == nil }

// showsDamage reports whether the given files prevent a start, regardless of those that were not given.
func showsDamage(d *evidence.Data) bool {
	if f := d.Etcd; f.LacksPart() {
		hasBadRecord := f.WAL.State == repair.Broken && f.UnreadWAL
		return !canStart(d) && (hasBadRecord || f.Database.State == repair.Broken)
	}
	return !canStart(d)
}

func sourceOf(d *evidence.Data) repair.Source {
	return repair.Source{ID: d.Member, Log: d.Log, Committed: d.Committed(), Config: d.Config, Files: d.Etcd, Damaged: !canStart(d)}
}

// sourcesOf returns the data of all members, also of those whose directories were not opened.
func sourcesOf(e *evidence.Evidence) (sources []repair.Source) {
	best := e.Newest()
	for _, m := range e.Members {
		if d := m.Data; d != nil {
			sources = append(sources, sourceOf(d))
		} else if best != nil && best.Config != nil && best.Config.Has(m.ID) {
			sources = append(sources, repair.Source{ID: m.ID})
		}
	}
	return sources
}

// compareCopies compares the data directories. The best one to keep is first: one from which a new cluster can start,
// whose database agrees with the most others, which loses the fewest entries, and which has the newest last entry. Only
// databases that have more than this copy come before it.
func compareCopies(e *evidence.Evidence) (copies []Copy) {
	sources := sourcesOf(e)
	for _, s := range sources {
		if d := e.Member(s.ID).Data; d != nil {
			loss := repair.Kept{Files: s.Files, Log: s.Forced()}.Lacks(sources)
			c := Copy{
				Member: s.ID, Last: d.Log.Last(), Term: d.Log.Term(d.Log.Last()), Committed: d.Committed(), Applied: d.Applied,
				SavedTerm: d.Hard.Term, Damaged: s.Damaged, Lost: loss.Entries, Writes: loss.Writes, loss: loss, differing: len(differingFrom(e, d)),
				revision: d.Etcd.Revision(),
			}
			if d.Etcd.LacksPart() {
				c.Damaged, c.cannotForce = showsDamage(d), say.New("some of its files were not given")
			} else if d.Etcd.LacksWAL() && !s.Damaged {
				c.cannotForce = say.New("no record of its WAL was read")
			} else if d.Etcd != nil && !s.Damaged {
				c.cannotForce = repair.CannotForce(s.ID, d.Config, d.Applied, c.Last)
			}
			copies = append(copies, c)
		}
	}
	isForked := hasTwoHistories(e)
	slices.SortStableFunc(copies, func(a, b Copy) int {
		writes := 0
		if isForked { // the longer history can have fewer writes
			writes = a.Writes.Count - b.Writes.Count
		}
		return cmp.Or(a.flaw()-b.flaw(), a.differing-b.differing, writes, cmp.Compare(a.Lost, b.Lost), cmp.Compare(b.Term, a.Term), cmp.Compare(b.Last, a.Last))
	})
	if len(copies) > 0 {
		forced := copies[0]
		slices.SortStableFunc(copies, func(a, b Copy) int { return cmp.Compare(b.gainOver(forced), a.gainOver(forced)) })
	}
	return copies
}

// gainOver returns the number of revisions that a restore of the database keeps, and --force-new-cluster on another copy
// does not.
func (c Copy) gainOver(forced Copy) int64 {
	switch newer := forced.loss.Newer; {
	case c.differing > 0:
	case forced.flaw() > 0:
		return c.revision
	case newer != nil && newer.Continues:
		return max(c.revision-newer.Kept, 0)
	}
	return 0
}

// flaw is 0 if a new cluster can start from the copy, and higher for worse copies.
func (c Copy) flaw() int {
	switch {
	case c.Damaged:
		return 2
	case c.cannotForce != nil:
		return 1
	}
	return 0
}

// atLeast returns a number, with "at least" if it can be higher.
func atLeast(n int, higher bool) any {
	if higher {
		return say.New("at least %v", n)
	}
	return n
}

// lacks returns the committed data of all members that is neither in the log nor in the database of d.
func lacks(e *evidence.Evidence, d *evidence.Data) repair.Loss {
	return repair.Kept{Files: d.Etcd, Log: d.Log}.Lacks(sourcesOf(e))
}

// differsAt returns the first index at which two logs have different entries. It returns 0 if one log is the beginning
// of the other.
func differsAt(a, b *view.Log) uint64 {
	first, end := max(a.First(), b.First()), min(a.Last(), b.Last())+1
	at := end
	for at > first && !isSame(a, b, at-1) {
		at--
	}
	if at >= end {
		return 0
	}
	return at
}

func isSame(a, b *view.Log, index uint64) bool {
	x, y := a.Entry(index), b.Entry(index)
	return x.Term == y.Term && x.Type == y.Type && bytes.Equal(x.Data, y.Data)
}

// Table returns a table of the data directories, the best one to keep first. It also has the members whose data
// directories were not opened. The table is empty if no data directory was read.
func (r *Report) Table() *say.Table {
	var t say.Table
	if len(r.Copies) == 0 {
		return &t
	}
	if len(r.Copies) == 1 {
		t.Head("member", "last entry", "committed", "applied", "term")
	} else {
		t.Head("member", "last entry", "committed", "applied", "term", "writes that would be lost")
	}
	for _, c := range r.Copies {
		row := []any{c.Member, position(c.Term, c.Last), c.Committed, c.Applied, c.SavedTerm}
		if d := r.Evidence.Member(c.Member).Data; d.Etcd.LacksWAL() {
			row[1], row[4] = "—", "—"
		} else if hasUnreadWAL(d) {
			row[4] = "—"
		}
		if c.Applied == 0 {
			row[3] = "—"
		}
		switch lost := c.loss.Count(); {
		case len(r.Copies) == 1: // only other copies can show what it lacks
		case r.Evidence.Member(c.Member).Data.Etcd.LacksPart():
			row = append(row, c.cannotForce)
		case c.Damaged:
			row = append(row, say.New("%v; the member cannot start from these files", lost))
		case c.differing > 0:
			row = append(row, say.New("%v; its database differs", lost))
		case c.cannotForce != nil:
			row = append(row, say.New("%v; it cannot start a new cluster", lost))
		default:
			row = append(row, lost)
		}
		t.Row(row...)
	}
	if config := r.Evidence.Newest().Config; config != nil {
		for _, m := range r.Evidence.Members {
			if hasCopiedDirectory(r.Evidence, m.ID) {
				t.Row(m.ID, say.New("the data directory has the ID of another member"))
			} else if m.Data == nil && config.Has(m.ID) {
				t.Row(m.ID, say.New("the data directory was not opened"))
			}
		}
	}
	return &t
}

// position returns the term and the index of an entry: "2/29".
func position(term, index uint64) string { return fmt.Sprintf("%d/%d", term, index) }
