package raftrec

import (
	"slices"
	"time"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// These are the answers of the storage threads of AsyncStorageWrites. raft 3.5 has no names for them.
const msgStorageAppendResp, msgStorageApplyResp raftpb.MessageType = 20, 22

func fromStorage(m *Message) bool {
	return m.Type == msgStorageAppendResp || m.Type == msgStorageApplyResp
}

func (p *player) addStage(m *member, r *Record, s view.Stage) {
	p.addStep(m, r, view.Step{Kind: view.KindStage, Stage: s})
}

// last returns the position of the last entry that the Ready asks to save, or of its snapshot.
func (rd *Ready) last() raftlog.Position {
	if n := len(rd.Entries); n > 0 {
		return raftlog.At(rd.Entries[n-1].Term, rd.Entries[n-1].Index)
	}
	if s := rd.Snapshot; s != nil {
		return raftlog.At(s.Term, s.Index)
	}
	return raftlog.Position{}
}

// hasData reports whether an entry is for the state machine. A program need not report other entries.
func hasData(e raftpb.Entry) bool { return e.Type == raftpb.EntryNormal && len(e.Data) > 0 }

// await notes what the program has to do for a new Ready.
func (p *player) await(m *member, r *Record) {
	rd := r.Ready
	rd.took, rd.appending, rd.applying = r.Time, rd.last().Index > 0, rd.LastCommitted > 0
	m.taken++
	if m.has[didSave] && (rd.appending || !raft.IsEmptyHardState(rd.Hard)) {
		m.unsaved = append(m.unsaved, rd)
	}
	if rd.Snapshot != nil {
		m.unapplied = nil
	}
	if m.has[didApply] && slices.ContainsFunc(rd.CommittedEntries, hasData) {
		m.unapplied = append(m.unapplied, rd)
	}
	for i := range rd.CommittedEntries {
		if e := &rd.CommittedEntries[i]; e.Type != raftpb.EntryNormal {
			m.changes = append(m.changes, change{e, r.Time})
		}
	}
	if m.async && !rd.appending && !rd.applying {
		p.finish(m, r, rd)
	} else {
		m.open = append(m.open, rd)
	}
}

// advance handles a call of Advance.
func (p *player) advance(m *member, r *Record) {
	if n := len(m.open); n > 0 {
		rd := m.open[n-1]
		if m.open = nil; !m.has[didSave] {
			m.markSaved(rd)
		}
		p.finish(m, r, rd)
	}
}

// finish adds the last step of a Ready. Without the optional calls, the applied index is the one that raft has.
func (p *player) finish(m *member, r *Record, rd *Ready) {
	n := &m.now
	if s := rd.Snapshot; s != nil {
		n.Applied = max(n.Applied, s.Index)
	}
	if len(m.unapplied) == 0 {
		n.Applied = max(n.Applied, rd.LastCommitted)
	}
	if n.Ready = nil; len(m.open) > 0 {
		n.Ready = &m.open[0].Ready
	}
	m.longest = max(m.longest, time.Duration(r.Time-rd.took))
	p.emit(view.AdvancedEvent(n.ID, rd.Number, m.async))
	p.addStage(m, r, view.Advance)
}

// markSaved moves the end of the saved log, unless raft has replaced the Ready's entries meanwhile.
func (m *member) markSaved(rd *Ready) {
	if n, last := &m.now, rd.last(); last.Index > 0 && n.Log.Term(last.Index) == last.Term {
		disk := &view.Disk{Last: last.Index, Snapshot: n.Disk.Snapshot}
		if rd.Snapshot != nil {
			disk.Snapshot = rd.Snapshot.Index
		}
		n.Disk, n.Overwritten = disk, 0
	}
}

// storageAnswered handles the answer of a storage thread. A thread works in order, so it has also done earlier Readies.
func (p *player) storageAnswered(m *member, r *Record) {
	x, appended := r.Message, r.Type == msgStorageAppendResp
	i := slices.IndexFunc(m.open, func(rd *Ready) bool {
		if appended {
			return rd.appending && (rd.last() == raftlog.At(x.LogTerm, x.Index) || x.Index == 0 && len(rd.Entries) == 0)
		}
		return rd.applying && len(x.Runs) > 0 && rd.FirstCommitted == x.Runs[0].Index
	})
	for _, rd := range slices.Clone(m.open[:i+1]) {
		e, stage := view.Event{Kind: view.Logged, Node: m.now.ID, Index: uint64(rd.Number)}, view.Publish
		switch {
		case appended && rd.appending:
			if rd.appending, stage = false, view.SaveWAL; !m.has[didSave] {
				m.markSaved(rd)
			}
			e.Reason = say.New("the append thread has saved up to index %d (MsgStorageAppendResp)", rd.last().Index)
		case !appended && rd.applying:
			rd.applying = false
			e.Reason = say.New("the apply thread has applied up to index %d (MsgStorageApplyResp)", rd.LastCommitted)
		default:
			continue
		}
		p.emit(e)
		p.addStage(m, r, stage)
		if at := slices.Index(m.open, rd); !rd.appending && !rd.applying {
			if m.open = slices.Delete(m.open, at, at+1); at == 0 {
				m.finished = r.Time
			}
			p.finish(m, r, rd)
		}
	}
}

// saved handles a call of Saved.
func (p *player) saved(m *member, r *Record) {
	i := slices.IndexFunc(m.unsaved, func(rd *Ready) bool { return rd.Hard == r.done.Hard && rd.last() == r.done.last() })
	if i < 0 {
		return
	}
	rd := m.unsaved[i]
	m.unsaved = m.unsaved[i+1:]
	m.markSaved(rd)
	m.saves = true
	e := view.Event{Kind: view.SavedWAL, Node: m.now.ID, Count: int32(len(rd.Entries))}.About(&rd.Ready)
	if rd.Snapshot != nil {
		e.Reason = say.New("snapshot %d/%d", rd.Snapshot.Term, rd.Snapshot.Index)
	} else if !raft.IsEmptyHardState(rd.Hard) {
		e.Reason = say.New("HardState")
	}
	p.emit(e)
	p.addStage(m, r, view.SaveWAL)
}

// applied handles a call of Applied.
func (p *player) applied(m *member, r *Record) {
	n := &m.now
	for _, run := range r.Runs {
		last := run.Index + run.Count - 1
		if run.Count == 0 || m.run[0].Lost > 0 && last > n.Commit {
			continue // the Ready is missing
		}
		p.emit(view.Event{Kind: view.Published, Node: n.ID, Count: int32(run.Count), Term: run.Term, Index: last})
		for i := max(run.Index, n.Applied+1, n.Log.First()); i <= min(last, n.Log.Last()); i++ {
			if e := n.Log.Entry(i); hasData(*e) {
				p.emit(view.Event{Kind: view.Applied, Node: n.ID, Index: i}.About(e))
			}
		}
		n.Applied, m.applied = max(n.Applied, last), r.Time
	}
	for ; len(m.unapplied) > 0; m.unapplied = m.unapplied[1:] {
		es := m.unapplied[0].CommittedEntries
		if slices.ContainsFunc(es[min(max(n.Applied+1, es[0].Index)-es[0].Index, uint64(len(es))):], hasData) {
			break
		}
	}
	p.addStage(m, r, view.Publish)
}

// configure handles a call of ApplyConfChange. The record has only its result, so the change is the first one that
// fits this result. If none does, the program has cancelled the oldest one.
func (p *player) configure(m *member, r *Record) {
	n, config := &m.now, r.Config
	n.Removed = n.Config.Has(n.ID) && !config.Has(n.ID)
	n.Config, n.Learner = config, slices.Contains(config.Learners, n.ID)
	e := view.Event{Kind: view.ConfigSwitched, Node: n.ID, Reason: say.New("%v", config)}
	if len(m.changes) > 0 {
		i := max(slices.IndexFunc(m.changes, func(c change) bool { return fits(c.entry, config) }), 0)
		e.Kind, e.Index = view.ConfigChanged, m.changes[i].entry.Index
		e.SetSubject(m.changes[i].entry)
		m.changes = slices.Delete(m.changes, i, i+1)
	}
	p.emit(e)
	p.addStage(m, r, view.Publish)
}

// fits reports whether a configuration can be the result of the change in an entry.
func fits(e *raftpb.Entry, c *view.Config) bool {
	cc, err := view.DecodeConfChange(e)
	if err != nil {
		return false
	}
	return !slices.ContainsFunc(cc.AsV2().Changes, func(x raftpb.ConfChangeSingle) bool {
		id := view.NodeID(x.NodeID)
		return x.Type != raftpb.ConfChangeUpdateNode && (slices.Contains(c.Voters, id) != (x.Type == raftpb.ConfChangeAddNode) ||
			slices.Contains(slices.Concat(c.Learners, c.LearnersNext), id) != (x.Type == raftpb.ConfChangeAddLearnerNode))
	})
}
