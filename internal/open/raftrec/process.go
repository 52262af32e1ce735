package raftrec

import (
	"bytes"
	"slices"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// patience is how long something must be undone at the end of a process to be a finding.
const patience = 3 * time.Second

// process is the state of a member from one start, or from missing records, to the next.
type process struct {
	// run has all records of the process.
	run []Record
	// has says which kinds they have.
	has   [idle + 1]bool
	async bool
	// open are the Readies that raft waits for. unsaved and unapplied are those for which a call of Saved or Applied is
	// due.
	open, unsaved, unapplied []*Ready
	// unsent are the messages that the program will not report, as long as no step has them.
	unsent []*Message
	// changes are the committed configuration changes that are not applied yet.
	changes []change
	// ticked, finished and applied are the times of the last tick, of the last finished storage work, and of the last call
	// of Applied.
	ticked, finished, applied int64
	ticks                     uint64
}

type change struct {
	entry *raftpb.Entry
	took  int64
}

// begins reports whether the record is the first one of a process.
func (r Record) begins() bool { return r.Kind == Started || r.Gap || r.Lost > 0 }

// newProcess returns the process that begins with the first record.
func newProcess(records []Record) process {
	p := process{run: records, ticked: records[0].Time}
	if i := slices.IndexFunc(records[1:], Record.begins); i >= 0 {
		p.run = records[:i+1]
	}
	readies, work := 0, false
	for _, r := range p.run {
		p.has[r.Kind] = true
		if r.Kind == Took {
			readies++
			work = work || r.MustSync || r.LastCommitted > 0
		}
		p.async = p.async || r.Kind == Took && r.Async || r.Kind == Stepped && fromStorage(r.Message)
	}
	p.async = p.async || readies > 1 && !work && !p.has[Advanced] // an idle node does not use its storage threads
	if p.has[didSend] {
		p.findReported()
	}
	return p
}

// start sets the state of a node that was started, or whose earlier records are missing.
func (p *player) start(m *member, r *Record) {
	n := &m.now
	again := n.Unknown.Foreign() && !r.Gap
	if again && n.Up {
		m.killed = true
		p.emit(view.StoppedEvent(n.ID, view.StoppedByFailure, say.New("the program ended without stopping the node")))
	}
	e := view.Event{Kind: view.Started, Node: n.ID}.About(view.StartRecorded)
	last, exact := m.lastIndex()
	if again {
		n.Log = n.Log.UpTo(max(min(n.Saved(), n.Log.Last()), n.Log.Compacted))
	}
	if !again || exact && last < n.Log.Compacted {
		n.Log = view.NewLog(0, 0)
	} else if exact {
		n.Log = n.Log.UpTo(min(last, n.Log.Last()))
	}
	n.Log = m.withStored(n.Log, last)
	e.SetLastIndex(last, exact)
	if exact && last == 0 {
		e.SetSubject(view.StartWiped)
	}
	if again && r.Kind == Started {
		if m.restarts++; !exact {
			p.notChecked(say.New("the entries of %v after its restart: its last index is not recorded; open raft's log too", n.ID))
		}
	}
	if r.Kind == Continued || r.Gap {
		e = view.Event{Kind: view.Watched, Node: n.ID}
	}
	p.emit(e)
	n.Kind = view.RecordedProgram
	n.Up, n.Unknown, n.Overwritten = true, unknown, 0
	n.Term, n.Vote, n.Commit = r.Hard.Term, view.NodeID(r.Hard.Vote), r.Hard.Commit
	n.Role, n.Lead, n.Applied = view.Role(r.Soft.RaftState), view.NodeID(r.Soft.Lead), r.Applied
	n.Disk = &view.Disk{Last: n.Log.Last()}
	n.Config, n.Learner = r.Config, slices.Contains(r.Config.Learners, n.ID)
	m.readies = 0
}

// lastIndex returns the last index of the log at the start of the process. If it is not exact, it is a lower bound.
func (m *member) lastIndex() (last uint64, exact bool) {
	first := m.run[0].State
	if first.nextIndex > 0 {
		return first.nextIndex - 1, true
	}
	last = max(first.Hard.Commit, first.Applied)
	for _, r := range m.run {
		rd := r.Ready
		switch {
		case rd == nil:
			continue
		case rd.Snapshot != nil:
			return last, false
		case len(rd.Entries) > 0: // raft does not ask to save an entry that the storage has
			e := &rd.Entries[0]
			return e.Index - 1, e.Index == 1 || e.Index > m.now.Log.Last() && m.now.Unknown.Foreign() && !m.now.Up || m.now.Log.Term(e.Index) == e.Term
		}
		for _, x := range rd.Messages {
			if x.Type == raftpb.MsgVote || x.Type == raftpb.MsgPreVote {
				return min(x.Index, maxIndex), true
			}
		}
		last = max(last, rd.Hard.Commit, rd.LastCommitted)
	}
	return last, false
}

// withStored adds the entries that the process has read from its storage. The result reaches at least the index last.
func (m *member) withStored(log *view.Log, last uint64) *view.Log {
	for _, r := range m.run {
		for i := 0; r.Ready != nil && i < len(r.Stored); i++ {
			if had, e := log.Entry(r.Stored[i].Index), r.Stored[i]; had == nil || had.Term != e.Term || !bytes.Equal(had.Data, e.Data) {
				log = appendEntry(log, e)
			}
		}
	}
	if log.Last() < last { // the entries up to it are not recorded
		return view.NewLog(last, m.termAt(last))
	}
	return log
}

// termAt returns the term of an entry that was not recorded, 0 if no message mentions it.
func (m *member) termAt(index uint64) uint64 {
	follows := func(m *Message) bool { return m.Type == raftpb.MsgApp && m.Index == index }
	for _, r := range m.run {
		if r.Message != nil && follows(r.Message) {
			return r.LogTerm
		}
		if r.Ready != nil {
			if i := slices.IndexFunc(r.Messages, follows); i >= 0 {
				return r.Messages[i].LogTerm
			}
		}
	}
	return 0
}

// appendEntry appends an entry to a log. If entries before e are missing, the result begins with e.
func appendEntry(log *view.Log, e raftpb.Entry) *view.Log {
	if e.Index < log.First() || e.Index > log.Last()+1 {
		log = view.NewLog(max(e.Index, 1)-1, 0)
	}
	return log.Append(e)
}

// end tells the checker what the process has left undone for too long, at its last record.
func (p *player) end(m *member, r *Record) {
	late := false
	overdue := func(o rule.Obligation, since int64) bool {
		waited := time.Duration(r.Time - since)
		if waited >= patience {
			p.recording.Overdue(m.now.ID, o, waited.Round(100*time.Millisecond))
			late = true
		}
		return waited >= patience
	}
	m.judged = m.judged || time.Duration(r.Time-m.run[0].Time) >= patience
	// A loop that hangs explains everything else.
	hangs := len(m.open) > 0 && overdue(rule.AdvanceEach, max(m.open[0].took, m.finished)) ||
		len(m.unapplied) > 0 && overdue(rule.ApplyInOrder, max(m.unapplied[0].took, m.applied))
	if !hangs && len(m.changes) > 0 {
		overdue(rule.ApplyConfChanges, m.changes[0].took)
	}
	// A node that has ticked must have missed ten ticks.
	if !hangs && float64(r.Time-m.ticked)*float64(m.ticks) >= 10*float64(m.ticked-m.run[0].Time) {
		overdue(rule.Tick, m.ticked)
	}
	if late {
		p.emit(view.Event{Kind: view.Logged, Node: m.now.ID, Reason: say.New("this is the last record of its process")})
		p.addStep(m, r, view.Step{Kind: view.KindNote})
	}
}
