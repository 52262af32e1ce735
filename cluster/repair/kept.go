package repair

import (
	"slices"

	"raftviz/cluster/view"
)

// This file finds out which of the old data a rehearsal keeps.

// lineage follows the data from one leader to the next.
type lineage struct {
	// files has the files from which each member has started. They are nil for a member that started without files.
	files map[view.NodeID]*Files
	// logs has the log of each leader since the origin, at its election.
	logs []*view.Log
	// origin has the files and the log of the last leader that did not get its database from another one.
	origin Kept
	forced bool
}

// lineageUpTo follows the actions before a step.
func (r *Rehearsal) lineageUpTo(step int) *lineage {
	l := &lineage{files: map[view.NodeID]*Files{}}
	for _, s := range r.Sources {
		l.files[s.ID] = s.Files
	}
	if leader := r.Begin.Node(r.Begin.Leader()); leader != nil {
		l.follow(leader)
	}
	for _, a := range r.Actions {
		switch {
		case a.Before.Step >= step:
		case a.Kind == Wipe, a.Kind == Restore:
			l.files[a.Member] = a.Files
		case a.Kind == Elected:
			l.follow(a.Before.Node(a.Member))
		case a.Kind == Force && a.Refused == nil:
			l.follow(a.After.Node(a.Member))
			l.forced = true
		}
	}
	return l
}

// follow notes that the cluster goes on with the data of a member.
func (l *lineage) follow(n *view.Node) {
	f := l.files[n.ID]
	hasOwnDatabase := f != nil && n.Log.First() <= f.Keys.Database().Applied+1
	if hasOwnDatabase || len(l.logs) == 0 {
		l.origin, l.logs = Kept{f, n.Log}, nil
	}
	l.logs = append(l.logs, n.Log)
}

// lossAt returns what the repair has lost at the view end. Without a leader, it is nil unless the repair has given up
// newer data already.
func (r *Rehearsal) lossAt(end *view.View) *Loss {
	l := r.lineageUpTo(end.Step)
	hasOldFiles := func(s Source) bool { return l.files[s.ID] == s.Files }
	if leader := end.Node(end.Leader()); leader != nil {
		l.follow(leader)
		return r.lossOf(l, r.Sources, func(s Source) bool { return hasOldFiles(s) && runs(end, s.ID) && leader.Config.Has(s.ID) })
	}
	givenUp := r.Sources
	if !l.forced {
		givenUp = slices.DeleteFunc(slices.Clone(givenUp), hasOldFiles)
		l.follow(longestLog(end))
	}
	if loss := r.lossOf(l, givenUp, func(Source) bool { return false }); loss.Discards() != nil {
		return loss
	}
	return nil
}

// lossOf compares a lineage with sources. inUse reports whether the cluster still has the database of a source.
func (r *Rehearsal) lossOf(l *lineage, sources []Source, inUse func(Source) bool) *Loss {
	kept := Kept{l.origin.Files, r.oldPart(l.origin.Log)}
	loss := lostEntries(sources, kept.last(), l.logs...)
	loss.compareDatabases(kept, slices.DeleteFunc(slices.Clone(sources), inUse))
	return &loss
}

// oldPart returns a log without the entries that the lab has added.
func (r *Rehearsal) oldPart(log *view.Log) *view.Log {
	for last := log.Last(); last >= log.First(); last-- {
		has := func(f *Files) bool { return f != nil && same(f.Log.Entry(last), log.Entry(last)) }
		if slices.ContainsFunc(r.Sources, func(s Source) bool { return has(s.Files) }) || slices.ContainsFunc(r.Actions, func(a *Action) bool { return has(a.Files) }) {
			return log.UpTo(last)
		}
	}
	return view.NewLog(log.First()-1, 0)
}

func longestLog(v *view.View) (longest *view.Node) {
	for _, n := range v.Nodes {
		if longest == nil || n.Log.Last() > longest.Log.Last() {
			longest = n
		}
	}
	return longest
}
