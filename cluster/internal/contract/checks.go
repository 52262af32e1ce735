package contract

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// process is the state of a node since its start.
type process struct {
	work
	threads
	// ended is set if the program has stopped the node, so that its last records are not missing.
	ended bool
	// hard is the last HardState from raft.
	hard raftpb.HardState
	// applied is the last applied index, 0 if a recording has not shown it yet. snapshot is the index of the last
	// snapshot in a Ready.
	applied, snapshot uint64
	// changes are the committed ConfChanges that are not applied yet.
	changes []change
	// showsSaves is set once a save is known, so that a missing one counts in a recording too.
	showsSaves bool
	// lastInThread is the index of the last Applied event of an apply thread.
	lastInThread uint64
}

type change struct {
	entry *raftpb.Entry
	ready int
}

// work says how far a node is with its last Ready.
type work struct {
	rd *view.Ready
	// saved and appended are the numbers of its entries in the WAL and in the Storage.
	saved, appended int
	// unsent are the messages that are not sent yet.
	unsent []*view.Message
	// voteUnsaved is set if the unsaved HardState has a new term or vote.
	hardUnsaved, voteUnsaved           bool
	snapshotUnsaved, snapshotUnapplied bool
	advanced                           bool
	// commitUnsynced is set if a stepped program has only buffered the commit index of the Ready's snapshot.
	commitUnsynced bool
	// atAdvance is the node after Advance, if a ConfChange of the Ready was not applied then. It is nil in a recording.
	atAdvance *view.Node
	// lastEntry is the index of the last Applied event.
	lastEntry uint64
}

// promises has the last vote of a node, and the last index that it has acknowledged, with the numbers of their Readies.
type promises struct {
	vote                  *view.Message
	index, term           uint64
	voteReady, indexReady int
	// voteLine and indexLine have sent them, in a stepped program.
	voteLine, indexLine *view.Source
}

func (m *member) started(e *view.Event) {
	n, p := m.now, m.promised
	if m.recorded() && !m.ended && n.Term > p.term { // in missing records, a later leader may have replaced entries
		p.index = min(p.index, m.hard.Commit)
		m.promised = p
	}
	m.process = process{hard: raftpb.HardState{Term: n.Term, Vote: uint64(n.Vote)}}
	switch v := p.vote; {
	case e.StartedAs(view.StartAlone), e.StartedAs(view.StartToJoin): // it is a new member
		m.promised = promises{}
	case e.Index < p.index && e.KnowsLastIndex() && !n.Unknown.Has(view.FactLog):
		m.line = p.indexLine
		m.breachIn(p.indexReady, rule.KeepPromises, say.New("it acknowledged index %d, and restarted with a log that ends at %d", p.index, e.Index))
	case v != nil && (n.Term < v.Term || n.Term == v.Term && n.Vote != v.To) && !n.Unknown.Has(view.FactTerm):
		m.line = p.voteLine
		m.breachIn(p.voteReady, rule.KeepPromises, say.New("it voted for %v in term %d, and restarted without this vote", v.To, v.Term))
	}
}

func (m *member) took(rd *view.Ready) {
	if rd.Async {
		m.enqueue(rd)
	}
	m.beginToSave(rd)
	if !m.recorded() {
		m.applied, m.changes, m.showsSaves = m.now.Applied, nil, true
	}
	m.awaitChanges(rd, m.applied)
}

// beginToSave makes a Ready the one that the node must save next.
func (m *member) beginToSave(rd *view.Ready) {
	m.work = work{rd: rd, unsent: rd.Messages}
	if !raft.IsEmptyHardState(rd.Hard) {
		m.hardUnsaved, m.voteUnsaved = true, rd.MustSync && raft.MustSync(rd.Hard, m.hard, 0)
		m.hard = rd.Hard
	}
	// A leader can replace acknowledged entries.
	if rd.Snapshot != nil {
		m.snapshotUnsaved, m.snapshotUnapplied, m.snapshot = true, !m.recorded(), rd.Snapshot.Index
		m.promised.index = min(m.promised.index, m.snapshot)
	}
	if len(rd.Entries) > 0 {
		m.promised.index = min(m.promised.index, rd.Entries[0].Index-1)
	}
}

// awaitChanges notes the committed ConfChanges of a Ready that follow the index applied.
func (m *member) awaitChanges(rd *view.Ready, applied uint64) {
	for i := range rd.CommittedEntries {
		if e := &rd.CommittedEntries[i]; e.Type != raftpb.EntryNormal && e.Index > applied {
			m.changes = append(m.changes, change{e, rd.Number})
		}
	}
}

// unsaved names the first part of the Ready up to an index that is not saved, nil for none. hard says whether the
// HardState counts.
func (w *work) unsaved(index uint64, hard bool) *say.Text {
	switch rd := w.rd; {
	case w.snapshotUnsaved && rd.Snapshot.Index <= index:
		return w.saySnapshot()
	case w.saved < len(rd.Entries) && rd.Entries[w.saved].Index <= index:
		return sayEntry(&rd.Entries[w.saved])
	case w.hardUnsaved && hard:
		return say.New("the HardState")
	}
	return nil
}

func (w *work) saySnapshot() *say.Text {
	return say.New("snapshot %d/%d", w.rd.Snapshot.Term, w.rd.Snapshot.Index)
}

func sayEntry(e *raftpb.Entry) *say.Text { return say.New("entry %d/%d", e.Term, e.Index) }

// written returns how many of the Ready's entries a log has, which had `had`, after a write of count entries up to the
// index last. A write removes the entries after it. A gap before it breaches o.
func (m *member) written(o rule.Obligation, had, count int, last uint64) int {
	has := int(last-m.rd.Entries[0].Index) + 1
	if has-count > had {
		m.breach(o, say.New("it skipped %s", sayEntry(&m.rd.Entries[had])))
	}
	return has
}

func (m *member) savedWAL(e *view.Event) {
	part, hard := e.Ready(), e.SavedHardState()
	if m.recorded() {
		m.queued = slices.DeleteFunc(m.queued, func(w work) bool { return w.rd.Number <= part.Number })
		if m.showsSaves = true; part.Number == m.rd.Number {
			m.saved, m.hardUnsaved, m.voteUnsaved, m.snapshotUnsaved = len(m.rd.Entries), false, false, false
		}
		return
	}
	if m.snapshotUnsaved {
		m.breach(rule.SaveInOrder, say.New("it wrote to the WAL before it saved %s", m.saySnapshot()))
	}
	if !e.Synced && (e.EntryCount() > 0 || hard && m.voteUnsaved) {
		m.breach(m.saveObligation(), say.New("it did not call fsync, although MustSync is true"))
	}
	if k := len(part.Entries); k > 0 {
		m.saved = m.written(rule.SaveInOrder, m.saved, k, part.Entries[k-1].Index)
	}
	if hard {
		m.hardUnsaved, m.voteUnsaved = false, false
		if what := m.unsaved(part.Hard.Commit, false); what != nil {
			m.breach(rule.SaveInOrder, say.New("it saved the commit index %d before %s", part.Hard.Commit, what))
		}
	}
}

func (m *member) appendedStorage(e *view.Event) {
	if e.EntryCount() > 0 && !m.recorded() {
		m.needSnapshot(view.AppendStorage)
		m.appended = m.written(rule.AppendBeforeAdvance, m.appended, e.EntryCount(), e.Index)
	}
}

// needSnapshot checks a stage that works on the entries after the Ready's snapshot.
func (m *member) needSnapshot(s view.Stage) {
	if m.snapshotUnapplied {
		m.breach(rule.SnapshotFirst, say.New("it ran %v before it applied %s", s, m.saySnapshot()))
	}
}

// sent checks the messages that promise something. An inferred event proves no order.
func (m *member) sent(e *view.Event) {
	part := e.Ready()
	if part == m.rd {
		m.unsent = nil
	} else {
		m.unsent = slices.DeleteFunc(slices.Clone(m.unsent), func(x *view.Message) bool { return slices.Contains(part.Messages, x) })
	}
	ordered := m.showsSaves && !e.IsInferred()
	for _, x := range part.Messages {
		switch {
		case x.Reject:
		case x.Type == raftpb.MsgApp && ordered && part.Number == m.rd.Number:
			m.sentCommit(x)
		case x.Type == raftpb.MsgVote && m.voteUnsaved && !m.recorded():
			m.candidacy = candidacy{request: x, ready: part.Number}
		case x.Type == raftpb.MsgVoteResp:
			m.promised.vote, m.promised.voteReady, m.promised.voteLine = x, part.Number, m.line
			if ordered && m.findWork(part.Number, func(w *work) bool { return w.voteUnsaved }) != nil {
				m.breachIn(part.Number, rule.SaveBeforeSend, say.New("it sent its vote for %v before it saved the HardState", x.To))
			}
		case x.Type == raftpb.MsgAppResp:
			if x.Term >= m.hard.Term && x.Index > m.promised.index { // a later leader may have replaced the entry
				m.promised.index, m.promised.term, m.promised.indexReady = x.Index, x.Term, part.Number
				m.promised.indexLine = m.line
			}
			// A restart uses a snapshot only up to the saved commit index.
			what := func(w *work) *say.Text { return w.unsaved(x.Index, w.voteUnsaved || w.rd.Snapshot != nil) }
			if w := m.findWork(part.Number, func(w *work) bool { return what(w) != nil }); ordered && w != nil {
				m.breachIn(part.Number, rule.SaveBeforeSend, say.New("it sent %v an acknowledgement of index %d before it saved %s", x.To, x.Index, what(w)))
			}
		}
	}
}

// sentCommit checks the commit index in a MsgApp. A leader can send entries while it saves them (Raft thesis, section
// 10.2.1). But in raft 3.5 the only voter commits an entry at once, so the MsgApp also says that it is committed. etcd saves
// first in this case (shouldWaitWALSync in server/etcdserver/raft.go).
func (m *member) sentCommit(x *view.Message) {
	savedEarlier := m.now.Unknown == 0 && m.now.Saved() >= x.Commit // without Advance, raft returns saved entries again
	if what := m.unsaved(x.Commit, false); what != nil && !savedEarlier {
		m.breach(rule.SaveBeforeSend, say.New("it sent %v the commit index %d before any node had saved %s", x.To, x.Commit, what))
	}
}

func (m *member) published(e *view.Event) {
	m.needSnapshot(view.Publish)
	first := e.Index + 1 - uint64(e.EntryCount())
	ready := m.rd.Number
	if es := m.rd.CommittedEntries; m.recorded() && (len(es) == 0 || e.Index < es[0].Index) {
		ready = 0 // the entry is from an earlier one
	}
	switch {
	case e.Index > m.now.Commit && m.now.Up:
		m.breachIn(ready, rule.ApplyInOrder, say.New("it applied index %d, which is not committed", e.Index))
	case e.EntryCount() == 0, m.recorded() && m.applied == 0:
	case first <= m.applied:
		m.breachIn(ready, rule.ApplyInOrder, say.New("it applied index %d again", first))
	case first > m.nextToApply(first):
		m.breachIn(ready, rule.ApplyInOrder, say.New("it applied index %d before index %d", first, m.nextToApply(first)))
	case m.showsSaves && m.now.Role == view.Leader: // a follower's committed entries are on the disks of others
		if what := m.unsaved(e.Index, false); what != nil && len(m.rd.Entries) > 0 && e.Term == m.now.Term {
			m.breach(rule.SaveBeforeApply, say.New("it applied %s before any node had saved it", what))
		}
	}
	m.applied = max(m.applied, e.Index)
}

func (m *member) appliedEntry(e *raftpb.Entry) {
	if e.Index < m.lastEntry {
		m.breach(rule.ApplyInOrder, say.New("it applied index %d before index %d", m.lastEntry, e.Index))
	}
	m.lastEntry = e.Index
}

func (m *member) tookSnapshot(index uint64) {
	if index > m.applied && m.now.Unknown == 0 {
		m.breach(rule.SnapshotApplied, say.New("it took a snapshot at index %d, but had applied only index %d", index, m.applied))
	}
}

// advance checks a call of Advance. Sending and applying can follow it, but see changes.go.
func (m *member) advance() {
	if m.advanced {
		m.breach(rule.AdvanceEach, say.New("it called Advance twice, which blocks raft.Node"))
	}
	m.advanced = true
	if len(m.changes) > 0 && !m.recorded() {
		m.atAdvance = m.now
	}
	if what := m.unsaved(^uint64(0), m.voteUnsaved || m.now.Unknown == 0); what != nil && m.showsSaves {
		m.breach(rule.SaveBeforeAdvance, say.New("it called Advance, but had not saved %s", what))
	}
	switch {
	case m.snapshotUnapplied:
		m.breach(rule.AppendBeforeAdvance, say.New("it called Advance, but had not applied %s", m.saySnapshot()))
	case m.appended < len(m.rd.Entries) && !m.recorded():
		m.breach(rule.AppendBeforeAdvance, say.New("it called Advance, but had not appended %s", sayEntry(&m.rd.Entries[m.appended])))
	}
}

// stoppedIn checks a stage that has stopped the node, and so has no event of its own.
func (m *member) stoppedIn(s view.Stage) {
	rest, committed := m.rd.Entries[m.appended:], m.rd.CommittedEntries
	switch {
	case s == view.Advance && !m.advanced:
		m.advance()
	case s == view.AppendStorage && !m.snapshotUnapplied && len(rest) > 0:
		m.breach(rule.AppendBeforeAdvance, say.New("it left a gap in the Storage"))
	case s == view.AppendStorage, s == view.Publish:
		m.needSnapshot(s)
	case s == view.TriggerSnapshot && len(committed) > 0:
		m.checkAppended(committed[len(committed)-1].Index)
	}
}

// checkAppended checks a node that has failed to take a snapshot at an index.
func (m *member) checkAppended(index uint64) {
	if rest := m.rd.Entries[m.appended:]; len(rest) > 0 && rest[0].Index <= index && !m.recorded() {
		m.breach(rule.SnapshotApplied, say.New("it took a snapshot before it appended %s", sayEntry(&rest[0])))
	}
}

// mustSend reports whether a message of the Ready is needed. Of several MsgAppResp, only the last one is: etcd drops the
// others (processMessages in server/etcdserver/raft.go).
func (w *work) mustSend(x *view.Message) bool {
	isResponse := func(x *view.Message) bool { return x.Type == raftpb.MsgAppResp }
	later := w.rd.Messages[slices.Index(w.rd.Messages, x)+1:]
	return !isResponse(x) || !slices.ContainsFunc(later, isResponse)
}

// finished checks that a node of raftviz has left nothing undone when it waits for the next Ready.
func (m *member) finished() {
	if m.rd == nil {
		return
	}
	if !m.advanced {
		m.breach(rule.AdvanceEach, say.New("it did not call Advance"))
	}
	if i := slices.IndexFunc(m.unsent, m.mustSend); i >= 0 {
		m.breach(rule.SendAll, say.New("it did not send the %v to %v", m.unsent[i].Type, m.unsent[i].To))
	}
	if es := m.rd.CommittedEntries; len(es) > 0 && es[len(es)-1].Index > m.applied && !m.stepped() {
		m.breach(rule.ApplyInOrder, say.New("it did not apply the committed index %d", m.applied+1))
	} else if len(m.changes) > 0 {
		m.breach(rule.ApplyConfChanges, say.New("it did not call ApplyConfChange for %s", view.SayEntry(m.changes[0].entry)))
	}
	m.work = work{}
}
