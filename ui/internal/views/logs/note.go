package logs

import (
	"slices"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/logconflict"
	"raftviz/ui/internal/pane/majority"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// note returns a sentence about the selected entry. If no entry is selected, the sentence is about
// the first of these that exists: a conflict, an entry that is held back, the leader's commit
// index. If there is no leader, the sentence says so.
func (s *sheet) note() []paint.Piece {
	if s.f.HasOpenQuestion {
		return nil
	}
	if s.chosen() >= 0 {
		return s.explain(s.f.Selected, s.f.Cursors[frame.LogsPane].Number)
	}
	if !s.f.LessonDetail.HasReady() {
		return nil
	}
	if s.differ > 0 {
		a, b := s.differing[0], s.differing[1]
		return []paint.Piece{paint.In(paint.Bad, "≠ "), paint.Label(s.f.F("index %d is the first at which two logs differ: %v has %s, and %v has %s",
			s.differ, a.ID, view.SayEntry(a.Log.Entry(s.differ)), b.ID, view.SayEntry(b.Log.Entry(s.differ))))}
	}
	for _, col := range s.columns {
		if at := logconflict.First(s.f.View(), col.Node, s.lead); at > 0 {
			return s.explain(col.ID, at)
		}
	}
	if s.lead == nil && !s.f.View().RunsRaft() {
		return nil
	}
	if s.lead == nil && s.f.Unknown().Has(view.FactRole) {
		return []paint.Piece{paint.Label(s.f.T("Data directories do not say who leads. A node votes only for a candidate whose log is at least as up to date as its own (§5.4.1)."))}
	}
	if s.lead == nil {
		return []paint.Piece{paint.Label(s.f.T("There is no leader. A node votes only for a candidate whose log is at least as up to date as its own (§5.4.1)."))}
	}
	l := s.lead
	switch waiting := l.Log.Last() - l.Commit; {
	case !logconflict.ShowsLog(l):
		return []paint.Piece{paint.In(paint.Strong, s.f.Node(l.ID)+" "), paint.Label(s.f.T("its entries are unknown"))}
	case s.held > 0:
		return s.explain(l.ID, s.held)
	case waiting > 0 && !s.waitsForMajority():
		return s.explain(l.ID, l.Commit+1)
	case waiting == 1:
		return []paint.Piece{paint.Label(s.f.F("leader %v has committed up to %v; 1 more entry waits for a majority", l.ID, raftlog.At(l.Log.Term(l.Commit), l.Commit)))}
	case waiting > 0:
		return []paint.Piece{paint.Label(s.f.F("leader %v has committed up to %v; %d more entries wait for a majority", l.ID, raftlog.At(l.Log.Term(l.Commit), l.Commit), waiting))}
	}
	return []paint.Piece{paint.Label(s.f.F("leader %v has committed all of its log, up to %v", l.ID, raftlog.At(l.Log.Term(l.Commit), l.Commit)))}
}

// waitsForMajority reports whether the entry after the leader's commit index still needs acknowledgements.
func (s *sheet) waitsForMajority() bool {
	next := s.lead.Commit + 1
	return !s.f.View().IsCommitted(s.lead, next) && majority.Of(s.lead).Index < next
}

// explain returns a sentence about a node's entry at an index.
func (s *sheet) explain(id view.NodeID, i uint64) []paint.Piece {
	k := slices.IndexFunc(s.columns, func(col column) bool { return col.ID == id })
	if k < 0 {
		return nil
	}
	col := &s.columns[k]
	name := paint.In(paint.Strong, s.f.Node(col.ID)+" ")
	e := col.Log.Entry(i)
	switch {
	case col.Unknown.Has(view.FactLog):
		return []paint.Piece{name, paint.Label(s.f.T("its entries are unknown"))}
	case e == nil && i <= col.Log.Compacted:
		return []paint.Piece{name, paint.Label(s.f.F("has compacted its log up to %v: entry %d is in its snapshot", raftlog.At(col.Log.CompactedTerm, col.Log.Compacted), i))}
	case e == nil:
		return []paint.Piece{name, paint.Label(s.f.F("has no entry %d: its log ends at %v", i, raftlog.At(col.Log.Term(col.Log.Last()), col.Log.Last())))}
	}
	position := paint.In(paint.Term(e.Term), notate.Position(e.Term, i)+" ")
	content := paint.Plain(notate.Of(s.f).Content(e, notate.Whole).String())
	if span := s.folds.Around(i); span.Len() > 1 {
		content = paint.Plain(s.f.F("(one of %s)", view.EmptyEntries(span.Len())))
	}
	if v := s.f.View(); v.RunsRaft() && logconflict.At(v, col.Node, s.lead, i) {
		return []paint.Piece{paint.In(paint.Bad, "✗ "), name, position, content, paint.Label(" " + s.resolution(col, i))}
	}
	if logconflict.IsSuperseded(s.f.View(), col.Node, i) {
		return []paint.Piece{name, position, content, paint.Label(" " + s.loss(col, i))}
	}
	return []paint.Piece{name, position, content, paint.Label(" " + s.status(col, i))}
}

// resolution returns what happens to an entry that conflicts.
func (s *sheet) resolution(col *column, i uint64) string {
	l := s.lead
	if !logconflict.WithLeader(s.f.View(), col.Node, l, i) {
		return s.loss(col, i)
	}
	term := l.Log.Term(i) // 0 after the end of the log
	switch committed := i <= col.Commit; {
	case logconflict.Differs(col.Node, l, i):
		return s.f.F("differs from %v's %v, although the terms are equal. This violates log-matching, and no MsgApp repairs it", l.ID, raftlog.At(term, i))
	case committed && term == 0:
		return s.f.F("is missing in leader %v's log, although %v has committed it. raft never overwrites a committed entry", l.ID, col.ID)
	case committed:
		return s.f.F("conflicts with %v's %v, although %v has committed it. raft never overwrites a committed entry", l.ID, raftlog.At(term, i), col.ID)
	case s.f.View().IsCommitted(col.Node, i): // the node can still learn that from another one, and keep the entry
		return s.f.F("was committed, but leader %v does not have it, and will try to overwrite it", l.ID)
	case term == 0:
		return s.f.F("is after the end of leader %v's log: it is removed when %v replicates its log", l.ID, l.ID) + s.obstacle(col)
	}
	return s.f.F("conflicts with %v's %v: it is overwritten when %v replicates its log", l.ID, raftlog.At(term, i), l.ID) + s.obstacle(col)
}

// obstacle returns the end of a sentence that says why the leader cannot replicate its log to a node, "" if it can.
func (s *sheet) obstacle(col *column) string {
	why := s.f.View().Exchange(s.lead.ID, col.ID).Text()
	if c := s.lead.Config; c != nil && !s.lead.Unknown.Has(view.FactConfig) && !c.Has(col.ID) {
		why = say.New("%v is not in the configuration of %v", col.ID, s.lead.ID)
	}
	if why == nil {
		return ""
	}
	return s.f.F(", but %s", why)
}

// loss returns which committed entry excludes an entry. If the node still leads, it also says why the node
// cannot overwrite the committed one. After a violation both can be committed, and then either can be lost.
func (s *sheet) loss(col *column, i uint64) string {
	v := s.f.View()
	term, index := v.SupersededBy(col.Log.Term(i), i)
	hasCommitted := func(other column) bool { return other.Commit >= i && other.Log.Term(i) == col.Log.Term(i) }
	if k := slices.IndexFunc(s.columns, hasCommitted); k >= 0 {
		return s.f.F("is committed on %v, but %v was committed too. No log can have both", s.columns[k].ID, raftlog.At(term, index))
	}
	text := s.f.F("is lost: %s", view.SaySuperseded(term, index, i))
	if col.Role == view.Leader && col.Term < v.Term() {
		text += s.f.F(". %v leads an older term, so the nodes at term %d ignore its MsgApps", col.ID, v.Term())
	}
	return text
}

// status returns whether an entry is committed and applied. If it is not committed, status also
// returns which nodes have it.
func (s *sheet) status(col *column, i uint64) string {
	var holders []view.NodeID
	for _, other := range s.columns {
		if other.Log.Entry(i) != nil && other.Log.Term(i) == col.Log.Term(i) {
			holders = append(holders, other.ID)
		}
	}
	holds := func(id view.NodeID) bool { return slices.Contains(holders, id) }
	var text string
	switch committed, held := s.f.View().IsCommitted(col.Node, i), s.f.View().RunsRaft() && s.isHeldBack(col, i); {
	case i <= col.Commit && !knowsMark(s.f.View(), col.Node, applied):
		text = s.f.T("is committed")
	case i <= col.Applied && i > col.Commit:
		text = s.f.T("is applied, but the node does not know that it is committed")
	case i <= col.Applied:
		text = s.f.T("is committed and applied")
	case i <= col.Commit:
		text = s.f.T("is committed, but not applied yet")
	case committed && held:
		return s.f.F("is committed, but leader %v does not know it yet: it counts only entries of its own term %d (§5.4.2)", col.ID, col.Term)
	case committed:
		text = s.f.T("is committed, but the node does not know it")
	case held && col.Config.Majority(holds):
		return s.f.F("is on a majority (%s), but not committed: leader %v counts only entries of its own term %d (§5.4.2, figure 8)",
			s.f.NodeList(holders, " "), s.lead.ID, s.lead.Term)
	default:
		text = s.withoutCommit(i, holders)
	}
	if i > col.marks[disk] && knowsMark(s.f.View(), col.Node, disk) {
		text += s.f.T(", not on disk yet")
	}
	return text
}

// withoutCommit returns the status of an entry that is not known to be committed. holders have it in their logs.
func (s *sheet) withoutCommit(i uint64, holders []view.NodeID) string {
	v, names := s.f.View(), s.f.NodeList(holders, " ")
	switch {
	case !v.RunsRaft() && v.CommittedTerm(i) != 0: // a node can have committed both, and have crashed since
		return s.f.F("is in the logs of %s; another entry is committed at this index", names)
	case v.CommitIsUnclear(i):
		return s.f.F("may be committed; it is in the logs of %s", names)
	}
	return s.f.F("is not committed; it is in the logs of %s", names)
}
